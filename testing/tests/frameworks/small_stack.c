/* A thread with the smallest stack opens a file twice, and forgets to close it once. */
#include <cmapsim/test.h>
#include <fcntl.h>
#include <pthread.h>
#include <stdio.h>
#include <unistd.h>

static void* open_twice(void* unused) {
  char path[4000] = "/etc/passwd";
  close(open(path, O_RDONLY));
  open(path, O_RDONLY);
  return unused;
}

static void body(void* unused) {
  pthread_attr_t attributes;
  pthread_t thread;
  pthread_attr_init(&attributes);
  CMAPSIM_CHECK(pthread_attr_setstacksize(&attributes, 16 << 10) == 0);
  CMAPSIM_CHECK(pthread_create(&thread, &attributes, open_twice, unused) == 0);
  pthread_join(thread, NULL);
  pthread_attr_destroy(&attributes);
}

int main(void) {
  const struct cmapsim_result* const result = cmapsim_run("small stack", body, NULL);
  puts(result->message);
  return !result->passed;
}
