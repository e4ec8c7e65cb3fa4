/* cmocka tests that have a simulated corosync. This header includes cmapsim/test.h.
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
 * Each test runs in a separate process, and its failed assertions are printed as usual. Use
 * cmapsim_skip() instead of skip(). `*state` is NULL. Unused values of will_return and expect_* are
 * not reported. The setup and teardown functions of a group run outside the simulation.
 */
#ifndef CMAPSIM_CMOCKA_H
#define CMAPSIM_CMOCKA_H

/* cmocka.h must be included after these headers. */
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

/* Use this instead of skip() in a test body. */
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
  /* Make a failed assertion print its message and abort. By default it would jump to cmocka's
   * runner, which is in another process. */
  setenv("CMOCKA_TEST_ABORT", "1", 1);
  ((const struct cmapsim_unit*)context)->body(&state);
}

static inline void cmapsim_cmocka_test(void** state) {
  const struct cmapsim_unit* unit = (const struct cmapsim_unit*)*state;
  const struct cmapsim_result* result = cmapsim_run(unit->name, cmapsim_cmocka_body, *state);
  if (result->skipped) _skip(unit->file, unit->line);
  if (result->passed) return;
  fprintf(stderr, "%s\n", result->message); /* cmocka's own functions truncate long messages */
  _fail(unit->file, unit->line);
}

#define cmapsim_unit_test(function)                                                   \
  {                                                                                   \
#function, cmapsim_cmocka_test, NULL, NULL, (void*)&(const struct cmapsim_unit) { \
#function, function, __FILE__, __LINE__                                         \
    }                                                                                 \
  }

#endif /* CMAPSIM_CMOCKA_H */
