/* Check tests that have a simulated corosync. This header includes cmapsim/test.h.
 *
 *   #include <cmapsim/check.h>
 *
 *   CMAPSIM_START_TEST(follows_the_target) {
 *     cmapsim_set("room.target", "uint32:21");
 *     ck_assert_int_eq(thermostat_target(), 21);
 *   }
 *   END_TEST
 *
 * Add the test as usual, also as a loop, exit or signal test. A test case may have ordinary tests
 * too. Failed assertions are reported with their file and line, and the end of the trace is printed
 * on standard error. Both CK_FORK=yes (the default) and CK_FORK=no work.
 *
 * Checked fixtures run in the test's world, and unchecked ones run outside the simulation. Check
 * measures its timeouts in real time.
 */
#ifndef CMAPSIM_CHECK_H
#define CMAPSIM_CHECK_H

#include <cmapsim/check_adapter.h>

#define CMAPSIM_START_TEST(name)                                         \
  static void name##_cmapsim_test(int _i);                               \
  START_TEST(name) { cmapsim_check_run(name, name##_cmapsim_test, _i); } \
  END_TEST                                                               \
  __attribute__((constructor)) static void name##_cmapsim_mark(void) {   \
    cmapsim_check_add(NULL, 0)->test = *name;                            \
  }                                                                      \
  static void name##_cmapsim_test(int _i __attribute__((unused)))

/* All of Check's macros that add a test expand to _tcase_add_test. */
#define _tcase_add_test cmapsim_check_add_test
#define tcase_add_checked_fixture cmapsim_check_add_fixture
#define tcase_create cmapsim_check_create_case

#endif /* CMAPSIM_CHECK_H */
