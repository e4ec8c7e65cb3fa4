/* Part of cmapsim/check.h: runs a Check test and its checked fixtures in a world.
 *
 * Check would call a checked fixture outside the world, and a fixture cannot find out which test
 * comes next. This adapter therefore keeps the fixtures, and calls them itself for every test.
 * Assertions need no adapter, because they write to a file that the test's process inherits.
 */
#ifndef CMAPSIM_CHECK_ADAPTER_H
#define CMAPSIM_CHECK_ADAPTER_H

#include <check.h>
#include <cmapsim/test.h>
#include <cmapsim/unwrapped.h>
#include <pthread.h>
#include <setjmp.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

/* A fixture or a test of a test case. An entry without a test case marks its test as simulated. */
struct cmapsim_check_entry {
  struct cmapsim_check_entry* earlier;
  const TCase* tcase;
  SFun setup;
  SFun teardown;
  TTest test;
  TTest stand_in; /* what Check gets; its name is stored directly behind the entry */
  int signal;
  int exit_status;
  pid_t runner;
};

struct cmapsim_check_state {
  struct cmapsim_check_entry* last;
  const struct cmapsim_check_entry* running;
  int needs_teardown;
  pid_t body; /* the process of a simulated test, unlike its children */
};
extern struct cmapsim_check_state cmapsim_check;
__attribute__((weak)) struct cmapsim_check_state cmapsim_check; /* one for all source files */

/* Two internals of Check. They are null if the library is shared and does not export them. */
extern jmp_buf cmapsim_check_jump __asm__("error_jmp_buffer") __attribute__((weak));
void cmapsim_check_send_context(enum ck_result_ctx context) __asm__("send_ctx_info")
    __attribute__((weak));

/* Fixtures ------------------------------------------------------------------------------------ */

static inline void cmapsim_check_call_fixture(SFun function, enum ck_result_ctx context) {
  if (function == NULL) return;
  if (cmapsim_check_send_context != NULL) cmapsim_check_send_context(context);
  function();
}

/* Calls the setups of the running test, up to this entry, in the order in which they were added. */
static inline void cmapsim_check_set_up_to(const struct cmapsim_check_entry* entry) {
  while (entry != NULL && (entry->tcase != cmapsim_check.running->tcase || entry->setup == NULL))
    entry = entry->earlier;
  if (entry == NULL) return;
  cmapsim_check_set_up_to(entry->earlier);
  cmapsim_check_call_fixture(entry->setup, CK_CTX_SETUP);
}

static inline void cmapsim_check_set_up(void) {
  const struct cmapsim_check_entry* const running = cmapsim_check.running;
  if (running == NULL) return; /* the test was added without this header */
  cmapsim_check_set_up_to(cmapsim_check.last);
  tcase_fn_start(running->stand_in.name, running->test.file, running->test.line);
  cmapsim_check.needs_teardown = 1;
}

static inline void cmapsim_check_tear_down(void) {
  const struct cmapsim_check_entry* entry;
  if (!cmapsim_check.needs_teardown) return;
  cmapsim_check.needs_teardown = 0;
  for (entry = cmapsim_check.last; entry != NULL; entry = entry->earlier) {
    if (entry->tcase == cmapsim_check.running->tcase)
      cmapsim_check_call_fixture(entry->teardown, CK_CTX_TEARDOWN);
  }
}

/* Calls a test between its fixtures. With CK_FORK=no, a failed assertion jumps to Check's buffer.
 * The teardowns then still run, and the result is 0. */
static inline int cmapsim_check_call(void (*test)(int iteration), int iteration) {
  static pthread_t thread;
  jmp_buf of_check; /* with CMAPSIM_NO_FORK, this process goes on to report leaks */
  thread = pthread_self();
  if (cmapsim_check_jump != NULL) {
    memcpy(of_check, cmapsim_check_jump, sizeof of_check);
    if (setjmp(cmapsim_check_jump) != 0) {
      if (pthread_equal(thread, pthread_self())) cmapsim_check_tear_down();
      return 0;
    }
  }
  cmapsim_check_set_up();
  test(iteration);
  cmapsim_check_tear_down();
  if (cmapsim_check_jump != NULL) memcpy(cmapsim_check_jump, of_check, sizeof of_check);
  return 1;
}

static inline void cmapsim_check_at_exit(void) {
  if (cmapsim_check.running != NULL) return;
  fputs(
      "cmapsim: a test ran without its checked fixtures; include <cmapsim/check.h> in the source "
      "file that adds the test\n",
      stderr);
  _exit(2);
}

/* The checked setup that Check gets. */
static inline void cmapsim_check_expect_test(void) {
  static int has_handler;
  if (!has_handler) has_handler = atexit(cmapsim_check_at_exit) == 0;
  cmapsim_check.running = NULL;
}

/* Simulated tests ----------------------------------------------------------------------------- */

struct cmapsim_check_arguments {
  void (*test)(int iteration);
  int iteration;
  int expects_exit;
};

/* Whether Check has forked a process for the running test, and will judge how that ends. */
static inline int cmapsim_check_judges_exit(void) {
  return cmapsim_check.running != NULL &&
         cmapsim_check.running->runner != CMAPSIM_UNWRAPPED(getpid)();
}

static inline void cmapsim_check_note_exit(void) {
  if (CMAPSIM_UNWRAPPED(getpid)() == cmapsim_check.body)
    cmapsim_note(CMAPSIM_NOTE_FRAMEWORK, "x", 1);
}

/* Ends this process as the test's process has ended, if that was an allowed exit. */
static inline void cmapsim_check_repeat_allowed_exit(const TTest* test, const char* ending) {
  int status;
  size_t has_run_handlers;
  if (sscanf(ending, "exit %d", &status) != 1) return;
  if (cmapsim_check_judges_exit() && status == cmapsim_check.running->exit_status)
    CMAPSIM_UNWRAPPED(exit)(status);
  /* A failed assertion calls _exit(1), which cmapsim_allow_exit(1) must not excuse. */
  cmapsim_noted(CMAPSIM_NOTE_FRAMEWORK, &has_run_handlers);
  if (status == 1 && !has_run_handlers)
    _ck_assert_failed(test->file, test->line, "Failed", "The test called _exit(1).");
}

static inline void cmapsim_check_body(void* context) {
  const struct cmapsim_check_arguments* const given = (struct cmapsim_check_arguments*)context;
  cmapsim_check.body = CMAPSIM_UNWRAPPED(getpid)();
  if (CMAPSIM_UNWRAPPED(getenv)("CMAPSIM_NO_FORK") == NULL) atexit(cmapsim_check_note_exit);
  if (given->expects_exit) cmapsim_allow_exit(cmapsim_check.running->exit_status);
  if (!cmapsim_check_call(given->test, given->iteration))
    cmapsim_fail("", 0, "An assertion failed.");
}

static inline void cmapsim_check_run(const TTest* test, void (*body)(int iteration),
                                     int iteration) {
  const char* const name = test->name;
  const struct cmapsim_check_entry* const entry = cmapsim_check.running;
  struct cmapsim_check_arguments call = {body, iteration,
                                         cmapsim_check_judges_exit() && !entry->signal};
  const struct cmapsim_result* const result = cmapsim_run(name, cmapsim_check_body, &call);
  /* If Check has forked, this process ends as the test's process did, and Check judges that. */
  const int repeats = cmapsim_check_judges_exit() && (result->signal || result->exit_status >= 0);
  const int is_expected = repeats && entry->signal && result->signal == entry->signal;
  if (result->passed) {
    cmapsim_check_repeat_allowed_exit(test, result->ending);
    return;
  }
  /* Check keeps only the first message of a test, and limits its length. */
  if (is_expected) {
    fputs(result->errors, stderr);
  } else if (result->exit_status >= 0) { /* as after a failed assertion */
    fprintf(stderr, "%s%s failed.%s\n", result->errors, name,
            result->message + strlen(result->summary));
  } else {
    fprintf(stderr, "%s failed.\n%s\n", name, result->message);
  }
  if (repeats && result->signal) {
    CMAPSIM_UNWRAPPED(signal)(result->signal, SIG_DFL);
    CMAPSIM_UNWRAPPED(raise)(result->signal);
  } else if (repeats) {
    _exit(result->exit_status);
  }
  _ck_assert_failed(test->file, test->line, "Failed", "%.2000s", result->summary);
}

/* Adding tests and fixtures ------------------------------------------------------------------- */

static inline struct cmapsim_check_entry* cmapsim_check_add(const TCase* tcase, size_t extra) {
  struct cmapsim_check_entry* const entry =
      (struct cmapsim_check_entry*)CMAPSIM_UNWRAPPED(calloc)(1, sizeof *entry + extra);
  if (entry == NULL) abort();
  entry->earlier = cmapsim_check.last;
  entry->tcase = tcase;
  return cmapsim_check.last = entry;
}

/* The function of every stand-in. */
static inline void cmapsim_check_start(int iteration) {
  const struct cmapsim_check_entry* const entry =
      (const struct cmapsim_check_entry*)(const void*)tcase_name() - 1;
  const struct cmapsim_check_entry* mark = cmapsim_check.last;
  while (mark != NULL && (mark->tcase != NULL || mark->test.fn != entry->test.fn))
    mark = mark->earlier;
  cmapsim_check.running = entry;
  cmapsim_check.needs_teardown = 0;
  if (mark != NULL) {
    entry->test.fn(iteration);
  } else {
    cmapsim_check_call(entry->test.fn, iteration);
  }
}

static inline void cmapsim_check_add_test(TCase* tcase, const TTest* test, int signal_number,
                                          int exit_status, int start, int end) {
  struct cmapsim_check_entry* entry;
  if (tcase == NULL || test == NULL) return;
  entry = cmapsim_check_add(tcase, strlen(test->name) + 1);
  entry->test = entry->stand_in = *test;
  entry->stand_in.name = strcpy((char*)(entry + 1), test->name);
  entry->stand_in.fn = cmapsim_check_start;
  entry->signal = signal_number;
  entry->exit_status = exit_status & 0xff;
  entry->runner = CMAPSIM_UNWRAPPED(getpid)();
  _tcase_add_test(tcase, &entry->stand_in, signal_number, exit_status, start, end);
}

static inline void cmapsim_check_add_fixture(TCase* tcase, SFun setup, SFun teardown) {
  struct cmapsim_check_entry* const entry = cmapsim_check_add(tcase, 0);
  entry->setup = setup;
  entry->teardown = teardown;
  /* Check forgets the location of a fixture's failure when it starts a teardown of its own. */
  tcase_add_checked_fixture(tcase, cmapsim_check_expect_test,
                            cmapsim_check_jump == NULL ? cmapsim_check_tear_down : NULL);
}

/* A new test case may have the address of one that was freed. */
static inline TCase* cmapsim_check_create_case(const char* name) {
  TCase* const tcase = tcase_create(name);
  struct cmapsim_check_entry* entry;
  for (entry = cmapsim_check.last; entry != NULL; entry = entry->earlier) {
    if (entry->tcase == tcase) entry->setup = entry->teardown = NULL;
  }
  return tcase;
}

static inline void cmapsim_check_wrong_use(const char* message) { ck_abort_msg("%s", message); }
__attribute__((constructor)) static void cmapsim_check_begin(void) {
  cmapsim_on_wrong_use(cmapsim_check_wrong_use);
}

#endif /* CMAPSIM_CHECK_ADAPTER_H */
