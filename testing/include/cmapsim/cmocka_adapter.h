/* Part of cmapsim/cmocka.h: runs a cmocka test in a world, and repeats its result in the program.
 *
 * Only cmocka's runner can check mock values and allocated blocks, and only its output has the
 * message of a failed assertion. The test's process therefore starts a second runner for this one
 * test, and reads that runner's XML.
 */
#ifndef CMAPSIM_CMOCKA_ADAPTER_H
#define CMAPSIM_CMOCKA_ADAPTER_H

#include <cmapsim/test.h>
#include <cmapsim/unwrapped.h>
#include <setjmp.h>
#include <signal.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#ifdef __cplusplus
extern "C" {
#endif
#include <cmocka.h> /* needs the headers above */

/* This function appends to the message of the current test. cmocka 1.1.5 does not declare it. */
#ifdef cm_print_error
#define cmapsim_cmocka_print cmocka_print_error
#else
void cmapsim_cmocka_print(const char* format, ...) __asm__("cm_print_error");
#endif

#ifndef __USE_XOPEN2K8 /* as with -std=c11 */
FILE* fmemopen(void* buffer, size_t size, const char* mode);
#endif
#ifndef __USE_XOPEN2K
int setenv(const char* name, const char* value, int overwrite);
int unsetenv(const char* name);
#endif
#ifdef __cplusplus
}
#endif

/* Is added to the address of a test function. struct CMUnitTest has no member to spare, and a
 * pointer to a compound literal would not work in a static array, in a loop or in C++. */
#define CMAPSIM_CMOCKA_TAG ((uintptr_t)1 << 62)

/* The bytes of the note that the test's process writes. The last one is the phase in which the test
 * has failed. cmocka counts a failure in a fixture as an error. */
enum cmapsim_cmocka_event {
  CMAPSIM_CMOCKA_SETUP = 's',
  CMAPSIM_CMOCKA_TEST = 't',
  CMAPSIM_CMOCKA_TEARDOWN = 'd',
  CMAPSIM_CMOCKA_NO_RETURN = 'n', /* from the test function */
  CMAPSIM_CMOCKA_BLOCKS_REMAIN = 'b'
};

struct cmapsim_cmocka_group {
  const char* file;
  int line;
  CMFixtureFunction setup;
  CMFixtureFunction teardown;
  void* state;
  size_t count;
  struct CMUnitTest* stand_ins; /* what the program's runner gets */
  const struct cmapsim_result* result;
  char phase; /* an enum cmapsim_cmocka_event */

  /* The remaining members are used in the test's process. */
  const struct CMUnitTest* test;
  int has_test_returned;
  char* output; /* of the second runner */
  FILE* output_stream;
  FILE* real_streams[2];
};
static struct cmapsim_cmocka_group cmapsim_cmocka;

/* The test's process -------------------------------------------------------------------------- */

static inline void cmapsim_cmocka_note(char event) {
  cmapsim_note(CMAPSIM_NOTE_FRAMEWORK, &event, 1);
}

/* cmocka's signal handlers would hide the stack of a crash. They are kept only in the teardown of a
 * failed test, whose message would otherwise be lost. */
static inline void cmapsim_cmocka_enter(char phase) {
  const int crashes[] = {SIGFPE, SIGILL, SIGSEGV, SIGBUS, SIGSYS};
  size_t i;
  cmapsim_cmocka.phase = phase;
  cmapsim_cmocka_note(phase);
  if (phase != CMAPSIM_CMOCKA_TEARDOWN || cmapsim_cmocka.has_test_returned) {
    for (i = 0; i < sizeof crashes / sizeof *crashes; ++i)
      CMAPSIM_UNWRAPPED(signal)(crashes[i], SIG_DFL);
  }
  cmapsim_count_calls(1);
}

/* The runner reads the clock and allocates memory, which must not reach the test's faults. */
static inline int cmapsim_cmocka_leave(int result) {
  cmapsim_count_calls(0);
  return result;
}

static inline int cmapsim_cmocka_call_setup(void** state) {
  cmapsim_cmocka_enter(CMAPSIM_CMOCKA_SETUP);
  return cmapsim_cmocka_leave(cmapsim_cmocka.test->setup_func(state));
}

static inline void cmapsim_cmocka_call_test(void** state) {
  cmapsim_cmocka_enter(CMAPSIM_CMOCKA_TEST);
  cmapsim_cmocka.test->test_func(state);
  cmapsim_count_calls(0);
  cmapsim_cmocka.has_test_returned = 1;
}

static inline int cmapsim_cmocka_call_teardown(void** state) {
  if (!cmapsim_cmocka.has_test_returned) cmapsim_cmocka_note(CMAPSIM_CMOCKA_NO_RETURN);
  cmapsim_cmocka_enter(CMAPSIM_CMOCKA_TEARDOWN);
  return cmapsim_cmocka_leave(cmapsim_cmocka.test->teardown_func(state));
}

/* The teardown of the second runner's group, which is followed by the XML. */
static inline int cmapsim_cmocka_capture(void** state) {
  (void)state;
  cmapsim_cmocka.real_streams[0] = stdout;
  cmapsim_cmocka.real_streams[1] = stderr;
  stdout = stderr = cmapsim_cmocka.output_stream;
  return 0;
}

/* Returns the start of the last `part` in `text`, or NULL. */
static inline char* cmapsim_cmocka_last(char* text, const char* part) {
  char* last = NULL;
  while ((text = strstr(text, part)) != NULL) last = text++;
  return last;
}

/* Ends the capture, and returns the message in the XML, or NULL if the test has not failed. */
static inline char* cmapsim_cmocka_read_message(void) {
  const char start[] = "<failure><![CDATA[";
  char* const failure = strstr(cmapsim_cmocka.output, "<failure");
  char* const end = cmapsim_cmocka_last(cmapsim_cmocka.output, "]]></failure>");
  stdout = cmapsim_cmocka.real_streams[0];
  stderr = cmapsim_cmocka.real_streams[1];
  if (failure == NULL) {
    if (strstr(cmapsim_cmocka.output, "<skipped/>")) cmapsim_report(CMAPSIM_SKIPPED, "", 0, "skip");
    return NULL;
  }
  if (end != NULL) *end = '\0';
  if (strncmp(failure, start, sizeof start - 1) != 0) return strcpy(failure, "Unknown error");
  return failure + sizeof start - 1;
}

static inline void cmapsim_cmocka_send_result(int has_failed) {
  const char* const output = cmapsim_cmocka.output;
  const char* const message = cmapsim_cmocka_read_message();
  const int is_error = strstr(output, " failures=\"0\" errors=\"1\"") != NULL;
  /* There is no XML if the test has selected another output format. */
  if (message != NULL || (has_failed && strstr(output, "<testcase") == NULL))
    cmapsim_report(CMAPSIM_FATAL, "", 0, message != NULL ? message : "Unknown error");
  if (strncmp(output, "[  ERROR   ]", 12) == 0) cmapsim_cmocka_note(CMAPSIM_CMOCKA_BLOCKS_REMAIN);
  cmapsim_cmocka_note(is_error ? cmapsim_cmocka.phase : (char)CMAPSIM_CMOCKA_TEST);
}

static inline void cmapsim_cmocka_fail_now(void** state) {
  (void)state;
  _fail("", 0);
}

/* cmocka calls exit if a block is corrupt at the end of the group, or if an assertion fails in
 * another thread, such as that of cmapsim_after. In the second case it keeps the message, and puts
 * it before that of the thread's next failure. */
static inline void cmapsim_cmocka_at_exit(void) {
  const struct CMUnitTest test = {cmapsim_cmocka.test->name, cmapsim_cmocka_fail_now, NULL, NULL,
                                  NULL};
  char *message, *own;
  if (stdout == cmapsim_cmocka.output_stream) {
    cmapsim_cmocka_send_result(1);
    cmapsim_end();
  }
  if (cmapsim_cmocka.output[0] != '\0') return; /* the test is over */
  cmapsim_count_calls(0);
  _cmocka_run_group_tests("cmapsim", &test, 1, NULL, cmapsim_cmocka_capture);
  cmapsim_count_calls(1);
  message = cmapsim_cmocka_read_message();
  if (message == NULL) cmapsim_end(); /* the thread has called skip() */
  own = cmapsim_cmocka_last(message, ":0: error: Failure!");
  if (own == NULL || own == message) return;
  *own = '\0';
  cmapsim_fail("", 0, message);
}

static inline void cmapsim_cmocka_body(void* context) {
  enum { kOutputSize = 1 << 19 };
  const struct CMUnitTest* const given = (const struct CMUnitTest*)context;
  const struct CMUnitTest test = {
      given->name, cmapsim_cmocka_call_test, given->setup_func ? cmapsim_cmocka_call_setup : NULL,
      given->teardown_func ? cmapsim_cmocka_call_teardown : NULL,
      cmapsim_cmocka.state != NULL ? cmapsim_cmocka.state : given->initial_state};
  char* const xml_file = CMAPSIM_UNWRAPPED(getenv)("CMOCKA_XML_FILE");
  cmapsim_count_calls(0);
  cmapsim_cmocka.test = given;
  /* These are allocated first, because the test may make allocations fail. */
  cmapsim_cmocka.output = (char*)CMAPSIM_UNWRAPPED(calloc)(kOutputSize + 1, 1);
  cmapsim_cmocka.output_stream =
      CMAPSIM_UNWRAPPED(fmemopen)(cmapsim_cmocka.output, kOutputSize, "w");
  if (cmapsim_cmocka.output_stream == NULL) cmapsim_fail("", 0, "out of memory");
  CMAPSIM_UNWRAPPED(setvbuf)(cmapsim_cmocka.output_stream, NULL, _IONBF, 0);
  /* cmocka 2 has kept this pointer. Without a valid name, the XML goes to stderr. */
  if (xml_file != NULL) *xml_file = '\0';
  CMAPSIM_UNWRAPPED(unsetenv)("CMOCKA_MESSAGE_OUTPUT");
  cmocka_set_message_output(CM_OUTPUT_XML);
  atexit(cmapsim_cmocka_at_exit);
  cmapsim_cmocka_send_result(
      _cmocka_run_group_tests("cmapsim", &test, 1, NULL, cmapsim_cmocka_capture) != 0);
}

/* With CMAPSIM_NO_FORK, the program's own runner checks the mock values and the blocks. A failed
 * assertion aborts, so that a debugger stops there. */
static inline void cmapsim_cmocka_body_without_fork(void* context) {
  const struct CMUnitTest* const test = (const struct CMUnitTest*)context;
  void* state = cmapsim_cmocka.state != NULL ? cmapsim_cmocka.state : test->initial_state;
  CMAPSIM_UNWRAPPED(setenv)("CMOCKA_TEST_ABORT", "1", 1);
  if (test->setup_func != NULL) assert_int_equal(test->setup_func(&state), 0);
  test->test_func(&state);
  if (test->teardown_func != NULL) assert_int_equal(test->teardown_func(&state), 0);
}

/* The test program ---------------------------------------------------------------------------- */

/* Appends to cmocka's message. cmocka drops the last byte of a long piece, and does not escape the
 * end of a CDATA section in its XML. */
static inline void cmapsim_cmocka_append(const char* text, const char* end) {
  while (text < end) {
    int size = 0;
    while (size < 200 && text + size < end && strncmp(text + size, "]]>", 3) != 0) ++size;
    if (size == 0) {
      cmapsim_cmocka_print("]]\\x3e");
      size = 3;
    } else {
      cmapsim_cmocka_print("%.*s", size, text);
    }
    text += size;
  }
}

/* Returns the end of `text` without this suffix, if it has it. */
static inline const char* cmapsim_cmocka_before(const char* text, const char* suffix) {
  const size_t size = strlen(text), rest = size - strlen(suffix);
  return text + (rest <= size && strcmp(text + rest, suffix) == 0 ? rest : size);
}

/* An allowed _exit in the teardown ends the process before cmocka prints the test's failure. */
static inline const struct cmapsim_result* cmapsim_cmocka_with_lost_failure(
    const struct cmapsim_result* result) {
  static struct cmapsim_result failed;
  size_t size;
  const char* const events = cmapsim_noted(CMAPSIM_NOTE_FRAMEWORK, &size);
  if (!result->passed || result->skipped || size == 0 ||
      events[size - 1] != CMAPSIM_CMOCKA_TEARDOWN ||
      memchr(events, CMAPSIM_CMOCKA_NO_RETURN, size) == NULL)
    return result;
  failed = *result;
  failed.passed = 0;
  failed.summary = failed.message =
      "The test failed or called skip(), and its teardown exited before cmocka could report that.";
  return &failed;
}

static inline void cmapsim_cmocka_run(const struct CMUnitTest* test) {
  const struct cmapsim_result* const result =
      cmapsim_run(test->name,
                  CMAPSIM_UNWRAPPED(getenv)("CMAPSIM_NO_FORK") ? cmapsim_cmocka_body_without_fork
                                                               : cmapsim_cmocka_body,
                  (void*)(uintptr_t)test);
  size_t size;
  const char* const events = cmapsim_noted(CMAPSIM_NOTE_FRAMEWORK, &size);
  cmapsim_cmocka.result = cmapsim_cmocka_with_lost_failure(result);
  cmapsim_cmocka.phase = result->passed || size == 0 ? (char)CMAPSIM_CMOCKA_TEST : events[size - 1];
  /* Blocks that no check of the test has found, such as those of a setup, fail the whole group. */
  if (memchr(events, CMAPSIM_CMOCKA_BLOCKS_REMAIN, size)) (void)_test_malloc(1, test->name, 0);
  if (result->passed) return;
  /* The summary goes to cmocka, which may print only its first kilobyte. */
  if (strlen(result->summary) < 900) {
    fprintf(stderr, "%s failed.%s\n", test->name, result->message + strlen(result->summary));
  } else {
    fprintf(stderr, "%s failed.\n%s\n", test->name, result->message);
  }
}

/* Returns the result of a fixture. cmocka appends the suffix itself. */
static inline int cmapsim_cmocka_repeat_fixture(char phase, const char* suffix) {
  const char* const message = cmapsim_cmocka.result->summary;
  if (cmapsim_cmocka.phase != phase) return 0;
  cmapsim_cmocka_append(message, cmapsim_cmocka_before(message, suffix));
  if (!*cmapsim_cmocka_before(message, suffix)) cmapsim_cmocka_print("\n");
  return -1;
}

static inline int cmapsim_cmocka_repeat_setup(void** state) {
  cmapsim_cmocka_run((const struct CMUnitTest*)*state);
  return cmapsim_cmocka_repeat_fixture(CMAPSIM_CMOCKA_SETUP, "Test setup failed");
}

static inline int cmapsim_cmocka_repeat_teardown(void** state) {
  (void)state;
  return cmapsim_cmocka_repeat_fixture(CMAPSIM_CMOCKA_TEARDOWN, "Test teardown failed");
}

/* _fail appends "FILE:LINE: error: Failure!". If the message has no such last line of its own, the
 * location is that of the group. */
static inline void cmapsim_cmocka_fail_with(const char* message) {
  char file[201];
  int line, size = 0;
  const char* const end = message + strlen(message);
  const char* last = end;
  while (last > message && last[-1] != '\n') --last;
  if (sscanf(last, "%200[^:>]:%d: error: Failure!%n", file, &line, &size) == 2 && size > 0 &&
      last + size == end) {
    cmapsim_cmocka_append(message, last);
    _fail(file, line);
  }
  cmapsim_cmocka_append(message, end);
  if (last != end) cmapsim_cmocka_print("\n");
  _fail(cmapsim_cmocka.file, cmapsim_cmocka.line);
}

static inline void cmapsim_cmocka_repeat_test(void** state) {
  const struct CMUnitTest* const test = (const struct CMUnitTest*)*state;
  /* cmocka measures only the duration of this function, so the test runs here if possible. */
  if (test->setup_func == NULL) cmapsim_cmocka_run(test);
  if (cmapsim_cmocka.phase != CMAPSIM_CMOCKA_TEST) return;
  if (!cmapsim_cmocka.result->passed) cmapsim_cmocka_fail_with(cmapsim_cmocka.result->summary);
  if (cmapsim_cmocka.result->skipped) _skip(cmapsim_cmocka.file, cmapsim_cmocka.line);
}

/* The group's state is kept from the runner, which would pass it instead of each test's own. */
static inline int cmapsim_cmocka_group_setup(void** state) {
  const int result = cmapsim_cmocka.setup(&cmapsim_cmocka.state);
  size_t i;
  (void)state;
  for (i = 0; i < cmapsim_cmocka.count && cmapsim_cmocka.state != NULL; ++i) {
    if (cmapsim_cmocka.stand_ins[i].test_func != cmapsim_cmocka_repeat_test)
      cmapsim_cmocka.stand_ins[i].initial_state = cmapsim_cmocka.state;
  }
  return result;
}

static inline int cmapsim_cmocka_group_teardown(void** state) {
  (void)state;
  return cmapsim_cmocka.teardown(&cmapsim_cmocka.state);
}

static inline int cmapsim_cmocka_run_group(const char* file, int line, const char* name,
                                           const struct CMUnitTest* tests, size_t count,
                                           CMFixtureFunction setup, CMFixtureFunction teardown) {
  const struct cmapsim_cmocka_group outer = cmapsim_cmocka; /* a test may run a group */
  struct CMUnitTest* const copies =
      (struct CMUnitTest*)CMAPSIM_UNWRAPPED(calloc)(2 * count + 1, sizeof *tests);
  const char* const xml_file = CMAPSIM_UNWRAPPED(getenv)("CMOCKA_XML_FILE");
  int failed;
  size_t i;
  if (copies == NULL) return -1;
  /* Each test's process empties this value, which after putenv may be a constant. */
  if (xml_file != NULL) CMAPSIM_UNWRAPPED(setenv)("CMOCKA_XML_FILE", xml_file, 1);
  cmapsim_cmocka.file = file;
  cmapsim_cmocka.line = line;
  cmapsim_cmocka.setup = setup;
  cmapsim_cmocka.teardown = teardown;
  cmapsim_cmocka.state = NULL;
  cmapsim_cmocka.count = count;
  cmapsim_cmocka.stand_ins = copies;
  for (i = 0; i < count; ++i) {
    struct CMUnitTest* const given = &copies[count + i];
    const uintptr_t address = (uintptr_t)tests[i].test_func;
    copies[i] = *given = tests[i];
    if (address < CMAPSIM_CMOCKA_TAG) continue;
    given->test_func = (CMUnitTestFunction)(address - CMAPSIM_CMOCKA_TAG);
    copies[i].test_func = cmapsim_cmocka_repeat_test;
    if (given->setup_func != NULL) copies[i].setup_func = cmapsim_cmocka_repeat_setup;
    if (given->teardown_func != NULL) copies[i].teardown_func = cmapsim_cmocka_repeat_teardown;
    copies[i].initial_state = given;
  }
  failed = _cmocka_run_group_tests(name, copies, count, setup ? cmapsim_cmocka_group_setup : NULL,
                                   teardown ? cmapsim_cmocka_group_teardown : NULL);
  CMAPSIM_UNWRAPPED(free)(copies);
  cmapsim_cmocka = outer;
  return failed;
}

static inline void cmapsim_cmocka_wrong_use(const char* message) { fail_msg("%s", message); }
__attribute__((constructor)) static void cmapsim_cmocka_begin(void) {
  cmapsim_on_wrong_use(cmapsim_cmocka_wrong_use);
}

#endif /* CMAPSIM_CMOCKA_ADAPTER_H */
