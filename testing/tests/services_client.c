/* Small clients of CPG and votequorum for services_test.sh. The argument chooses one. */
#include <corosync/cpg.h>
#include <corosync/votequorum.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/wait.h>
#include <unistd.h>

enum { kLongMessage = 3000000 };

static int g_is_child;
static size_t g_members;

static void on_message(cpg_handle_t handle, const struct cpg_name* group, uint32_t node,
                       uint32_t pid, void* message, size_t size) {
  (void)handle, (void)group, (void)node, (void)pid;
  if (!g_is_child) printf("message of %zu bytes, ends with %c\n", size, ((char*)message)[size - 1]);
}

static void on_change(cpg_handle_t handle, const struct cpg_name* group,
                      const struct cpg_address* members, size_t count,
                      const struct cpg_address* left, size_t left_count,
                      const struct cpg_address* joined, size_t joined_count) {
  (void)handle, (void)group, (void)members, (void)joined_count;
  g_members = count;
  if (!g_is_child) printf("%zu members, reason %u\n", count, (left_count ? left : joined)->reason);
}

static cpg_handle_t join(void) {
  cpg_callbacks_t callbacks = {on_message, on_change};
  const struct cpg_name group = {1, "g"};
  cpg_handle_t handle = 0;
  if (cpg_initialize(&handle, &callbacks) != CS_OK || cpg_join(handle, &group) != CS_OK) exit(3);
  return handle;
}

/* The child sends a long message, and exits without leaving the group. */
static int talk_in_pair(void) {
  g_is_child = fork() == 0;
  if (g_is_child) sleep(1);
  const cpg_handle_t handle = join();
  while (g_members < 2) cpg_dispatch(handle, CS_DISPATCH_ONE);
  if (g_is_child) {
    static char bytes[kLongMessage];
    bytes[kLongMessage - 1] = 'z';
    const struct iovec part = {bytes, sizeof bytes};
    if (cpg_mcast_joined(handle, CPG_TYPE_AGREED, &part, 1) != CS_OK) return 3;
    return (int)sleep(1);
  }
  while (g_members > 1) cpg_dispatch(handle, CS_DISPATCH_ONE);
  int status = 0;
  return wait(&status) < 0 || status != 0 || cpg_finalize(handle) != CS_OK;
}

int main(int argc, char** argv) {
  if (strcmp(argv[argc - 1], "pair") == 0) return talk_in_pair();
  if (strcmp(argv[argc - 1], "zero-copy") == 0) {
    void* buffer = NULL;
    return cpg_zcb_alloc(join(), 1, &buffer) != CS_OK;
  }
  votequorum_handle_t votes = 0;
  const cs_error_t result = votequorum_initialize(&votes, NULL);
  printf("votequorum_initialize returns %d\n", result);
  return result != CS_OK;
}
