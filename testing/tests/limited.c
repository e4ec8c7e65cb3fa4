/* limited HOW BODY [MEBIBYTES]: runs a body as a unit test, as a property's case or as a program.
 * The bodies use memory or CPU time, or change files. */
#ifdef PROGRAM
#define CMAPSIM_CHECK(condition) ((condition) ? (void)0 : abort())
#else
#include <cmapsim/test.h>
#endif
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/wait.h>
#include <time.h>
#include <unistd.h>

char cmapsim_has_properties; /* as in cmapsim/rapidcheck.hpp; it loads the virtual host */

static size_t g_mebibytes;

/* Takes real time, in which cmapsim measures the memory. A negative count means no end. */
static void make_calls(long count) {
  for (long i = 0; count < 0 || i < count; ++i) {
    for (volatile int step = 0; step < 1000000; ++step) continue;
    usleep(1000);
  }
}

static void fill(void) {
  static char* volatile block;
  block = malloc(g_mebibytes << 20);
  if (block == NULL) _exit(3);
  memset(block, 1, g_mebibytes << 20);
}

static void holds(void* unused) {
  (void)unused;
  fill();
  make_calls(-1);
}

static void holds_briefly(void* unused) {
  (void)unused;
  fill();
  make_calls(200);
}

static void fork_three(void (*child)(void*)) {
  for (int i = 0; i < 3; ++i) {
    if (fork() != 0) continue;
    child(NULL);
    _exit(0);
  }
  while (wait(NULL) > 0) continue;
}

static void children_hold(void* unused) {
  (void)unused;
  fork_three(holds);
}

static void only_calls(void* unused) {
  (void)unused;
  make_calls(100);
}

static void children_share(void* unused) {
  (void)unused;
  fill();
  fork_three(only_calls);
}

/* Overwrites each file in $FILES. The file `made` must not be left from an earlier case. */
static void writes(void* unused) {
  (void)unused;
  char* const names = strdup(getenv("FILES"));
  CMAPSIM_CHECK(access("made", F_OK) != 0);
  for (const char* name = strtok(names, " "); name != NULL; name = strtok(NULL, " ")) {
    FILE* const file = fopen(name, "w");
    CMAPSIM_CHECK(file != NULL && fputs("changed\n", file) >= 0 && fclose(file) == 0);
  }
  free(names);
}

static long g_steps; /* of three CPU seconds */

static void compute(long steps) {
  for (volatile long step = 0; step < steps; ++step) continue;
}

/* Call this outside the test, where the clock is real. */
static void measure_speed(void) {
  enum { kSteps = 1000000 };
  const clock_t begin = clock();
  for (; clock() - begin < CLOCKS_PER_SEC / 10; g_steps += 30 * kSteps) compute(kSteps);
}

static void computes(void* unused) {
  (void)unused;
  compute(g_steps);
}

int main(int argc, char** argv) {
  const struct {
    const char* name;
    void (*run)(void*);
  } bodies[] = {{"holds", holds},
                {"holds_briefly", holds_briefly},
                {"children_hold", children_hold},
                {"children_share", children_share},
                {"computes", computes},
                {"writes", writes}};
  size_t i = 0;
  while (strcmp(bodies[i].name, argv[2]) != 0) ++i;
  g_mebibytes = argc > 3 ? (size_t)atoi(argv[3]) : 0;
  if (bodies[i].run == computes) measure_speed();
#ifdef PROGRAM
  bodies[i].run(NULL);
  return 0;
#else
  const int is_case = strcmp(argv[1], "case") == 0;
  for (int round = 0; round <= is_case; ++round) {
    const struct cmapsim_result* result =
        (is_case ? cmapsim_run_case : cmapsim_run)(argv[2], bodies[i].run, NULL);
    puts(result->message);
    if (!result->passed) return 1;
  }
  return 0;
#endif
}
