/* leaked_memory HOW BODY: runs a body as a unit test or as a property's case. The test program has
 * leaked a block, and its second thread has the only pointer to another one. */
#include <cmapsim/test.h>
#include <pthread.h>
#include <semaphore.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/eventfd.h>
#include <unistd.h>

char cmapsim_has_properties; /* as in cmapsim/rapidcheck.hpp; it loads the virtual host */

static void* volatile g_block;
static sem_t g_is_ready;

static void* keep_block(void* unused) {
  void* volatile block = malloc(30);
  sem_post(&g_is_ready);
  while (block != NULL) pause();
  return unused;
}

static void lose_block(size_t size) {
  g_block = malloc(size);
  g_block = NULL;
}

static void body(void* name) {
  if (strcmp(name, "reallocates") == 0) {
    /* LSan has no quarantine, so a dangling pointer may hide the first block. */
    for (int i = 0; i < 10; ++i) {
      g_block = realloc(g_block, 7777);
      g_block = NULL;
    }
    return;
  }
  if (strcmp(name, "allows_memory") == 0) cmapsim_allow_leaks_of(CMAPSIM_LEAK_MEMORY);
  if (strcmp(name, "allows_descriptors") == 0) {
    cmapsim_allow_leaks_of(CMAPSIM_LEAK_DESCRIPTORS);
    eventfd(0, 0);
  }
  if (strcmp(name, "keeps") != 0) lose_block(77);
  g_block = malloc(10);
}

int main(int argc, char** argv) {
  (void)argc;
  pthread_t thread;
  sem_init(&g_is_ready, 0, 0);
  pthread_create(&thread, NULL, keep_block, NULL);
  sem_wait(&g_is_ready);
  lose_block(20);
  const struct cmapsim_result* result =
      (strcmp(argv[1], "case") == 0 ? cmapsim_run_case : cmapsim_run)(argv[2], body, argv[2]);
  puts(result->message);
  fflush(stdout);
  _exit(!result->passed); /* exit would report the program's own leak */
}
