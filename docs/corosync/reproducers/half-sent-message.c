/* Prints the number of the first message that it gets once its group has three members. With an
 * argument, it also sends messages of 500 kB as fast as corosync takes them. */
#include <corosync/cpg.h>
#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

static size_t members;

static void deliver(cpg_handle_t cpg, const struct cpg_name* group, uint32_t node, uint32_t pid,
                    void* message, size_t size) {
  if (members < 3) return;
  printf("%d\n", *(int*)message);
  exit(0);
}

static void change(cpg_handle_t cpg, const struct cpg_name* group, const struct cpg_address* all,
                   size_t all_count, const struct cpg_address* left, size_t left_count,
                   const struct cpg_address* joined, size_t joined_count) {
  members = all_count;
}

int main(int argc, char** argv) {
  static int message[125000];
  struct iovec whole = {message, sizeof message};
  cpg_callbacks_t callbacks = {deliver, change};
  cpg_handle_t cpg;
  if (cpg_initialize(&cpg, &callbacks) != CS_OK) return 2;
  if (cpg_join(cpg, &(struct cpg_name){4, "test"}) != CS_OK) return 2;
  while (cpg_dispatch(cpg, CS_DISPATCH_ALL) == CS_OK) {
    if (argc > 1 && cpg_mcast_joined(cpg, CPG_TYPE_AGREED, &whole, 1) == CS_OK) message[0]++;
    else usleep(1000);
  }
  return 2;
}
