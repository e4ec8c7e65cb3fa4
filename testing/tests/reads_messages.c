/* Receives one CPG message. Its callback also reads the byte behind the message. With AS_TEST, it
 * is a unit test whose peer is on the node that the argument names. */
#include <cmapsim/test.h>
#include <corosync/cpg.h>
#include <stdio.h>
#include <stdlib.h>

static int g_messages;

static void on_message(cpg_handle_t handle, const struct cpg_name* group, uint32_t node,
                       uint32_t pid, void* message, size_t size) {
  (void)handle, (void)group, (void)pid;
  const char* const text = message;
  printf("node %u says %.*s, then %d\n", node, (int)size, text, text[size]);
  ++g_messages;
}

static void receive(void* node) {
  cpg_handle_t handle = 0;
  cpg_callbacks_t callbacks = {on_message, NULL};
  const struct cpg_name group = {1, "g"};
#ifdef AS_TEST
  cmapsim_use_cluster(2, 0);
#endif
  if (cpg_initialize(&handle, &callbacks) != CS_OK) exit(1);
  if (cpg_join(handle, &group) != CS_OK) abort();
#ifdef AS_TEST
  const size_t size = getenv("EMPTY") == NULL ? 4 : 0;
  cmapsim_peer_send(cmapsim_peer_join((uint32_t)atoi(node), "g", 1), "vote", size);
#endif
  while (g_messages == 0) {
    if (cpg_dispatch(handle, CS_DISPATCH_ONE) != CS_OK) exit(1);
  }
  cpg_finalize(handle);
  (void)node;
}

int main(int argc, char** argv) {
#ifdef AS_TEST
  const struct cmapsim_result* const result = cmapsim_run("receive", receive, argv[argc - 1]);
  puts(result->message);
  return !result->passed;
#else
  receive(argv[argc - 1]);
  return 0;
#endif
}
