/* For cmocka: cmapsim/test.h, and unit tests that have a simulated corosync.
 *
 *   #include <cmapsim/cmocka.h>
 *
 *   static void follows_the_target(void **state) {
 *     cmapsim_set("room.target", "uint32:21");
 *     assert_int_equal(thermostat_target(), 21);
 *   }
 *
 *   int main(void) {
 *     const struct CMUnitTest tests[] = {cmapsim_unit_test(follows_the_target)};
 *     return cmocka_run_group_tests(tests, NULL, NULL);
 *   }
 *
 * Each body runs in a process of its own. Its assertions are printed as those of other cmocka
 * tests. In a body write cmapsim_skip() for skip(). `*state` is NULL. Setup and teardown of a
 * group run on the real host.
 */
#ifndef CMAPSIM_CMOCKA_H
#define CMAPSIM_CMOCKA_H

/* cmocka.h needs the others before it. */
/* clang-format off */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>

#include <cmocka.h>
/* clang-format on */

#include <cmapsim/test.h>

struct cmapsim_unit {
  const char* name;
  void (*body)(void** state);
  const char* file;
  int line;
};

/* In a body, in place of skip(). */
#define cmapsim_skip()                                           \
  do {                                                           \
    cmapsim_report(CMAPSIM_SKIPPED, __FILE__, __LINE__, "skip"); \
    _skip(__FILE__, __LINE__);                                   \
  } while (0)

static inline void cmapsim_cmocka_wrong_use(const char* message) { fail_msg("%s", message); }
__attribute__((constructor)) static void cmapsim_cmocka_begin(void) {
  cmapsim_on_wrong_use(cmapsim_cmocka_wrong_use);
}

static inline void cmapsim_cmocka_body(void* context) {
  void* state = NULL;
  /* An assertion then prints its message and aborts. Otherwise it jumps to cmocka's runner, which
   * is in another process. */
  setenv("CMOCKA_TEST_ABORT", "1", 1);
  ((const struct cmapsim_unit*)context)->body(&state);
}

static inline void cmapsim_cmocka_test(void** state) {
  const struct cmapsim_unit* unit = (const struct cmapsim_unit*)*state;
  const struct cmapsim_result* result = cmapsim_run(unit->name, cmapsim_cmocka_body, *state);
  if (result->skipped) _skip(unit->file, unit->line);
  if (result->passed) return;
  fprintf(stderr, "%s\n", result->message); /* cmocka's own functions cut long texts */
  _fail(unit->file, unit->line);
}

#define cmapsim_unit_test(function)                                                   \
  {                                                                                   \
#function, cmapsim_cmocka_test, NULL, NULL, (void*)&(const struct cmapsim_unit) { \
#function, function, __FILE__, __LINE__                                         \
    }                                                                                 \
  }

#endif /* CMAPSIM_CMOCKA_H */
