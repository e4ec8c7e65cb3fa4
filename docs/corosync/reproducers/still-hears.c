/* A process leaves a group, and then its child sends to that group. */
#include <corosync/cpg.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/wait.h>
#include <unistd.h>

#define MUST(call) if ((call) != CS_OK) exit(2)

static void deliver(cpg_handle_t cpg, const struct cpg_name* group, uint32_t node, uint32_t pid,
                    void* message, size_t size) {
  if (pid == getpid()) _exit(0); /* The sender ends at its own message. */
  puts("the connection that has left gets a message");
}

int main(void) {
  cpg_callbacks_t callbacks = {.cpg_deliver_fn = deliver};
  struct cpg_name group = {4, "test"};
  cpg_handle_t cpg;
  MUST(cpg_initialize(&cpg, &callbacks));
  MUST(cpg_join(cpg, &group));
  MUST(cpg_leave(cpg, &group));
  if (fork() == 0) {
    MUST(cpg_initialize(&cpg, &callbacks));
    MUST(cpg_join(cpg, &group));
    MUST(cpg_mcast_joined(cpg, CPG_TYPE_AGREED, &(struct iovec){"x", 1}, 1));
    _exit(cpg_dispatch(cpg, CS_DISPATCH_BLOCKING));
  }
  int status;
  if (wait(&status) < 0 || status != 0) return 2;
  printf("cpg_join returns %s\n", cs_strerror(cpg_join(cpg, &group)));
  MUST(cpg_dispatch(cpg, CS_DISPATCH_ALL));
}
