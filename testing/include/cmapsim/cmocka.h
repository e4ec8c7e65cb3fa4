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
 * Each cmocka_unit_test* macro has an equivalent cmapsim_unit_test*, and a group may have both
 * kinds of test. The source file that runs the group must include this header.
 *
 * A test runs in a separate process, together with its own setup and teardown. The setup and
 * teardown of a group run outside the simulation, and each test gets a copy of the group's state.
 * cmocka keeps the values of will_return and expect_* for each thread, so a function that is passed
 * to cmapsim_after cannot use those of the test body.
 */
#ifndef CMAPSIM_CMOCKA_H
#define CMAPSIM_CMOCKA_H

#include <cmapsim/cmocka_adapter.h>

/* Selects the simulation for the member `test_func` of a struct CMUnitTest. */
#define cmapsim_test_function(function) \
  ((CMUnitTestFunction)((uintptr_t)(1 ? (function) : (CMUnitTestFunction)0) + CMAPSIM_CMOCKA_TAG))

/* clang-format off */
#define cmapsim_unit_test_prestate_setup_teardown(function, setup, teardown, state) \
  {#function, cmapsim_test_function(function), setup, teardown, state}
#define cmapsim_unit_test_prestate(function, state) \
  {#function, cmapsim_test_function(function), NULL, NULL, state}
#define cmapsim_unit_test_setup_teardown(function, setup, teardown) \
  {#function, cmapsim_test_function(function), setup, teardown, NULL}
#define cmapsim_unit_test_setup(function, setup) \
  {#function, cmapsim_test_function(function), setup, NULL, NULL}
#define cmapsim_unit_test_teardown(function, teardown) \
  {#function, cmapsim_test_function(function), NULL, teardown, NULL}
#define cmapsim_unit_test(function) \
  {#function, cmapsim_test_function(function), NULL, NULL, NULL}
/* clang-format on */

/* Like skip(), but it also works in a function that is passed to cmapsim_run. */
#define cmapsim_skip()                                           \
  do {                                                           \
    cmapsim_report(CMAPSIM_SKIPPED, __FILE__, __LINE__, "skip"); \
    _skip(__FILE__, __LINE__);                                   \
  } while (0)

/* cmocka_run_group_tests and cmocka_run_group_tests_name expand to this call. */
#define _cmocka_run_group_tests(...) cmapsim_cmocka_run_group(__FILE__, __LINE__, __VA_ARGS__)

#endif /* CMAPSIM_CMOCKA_H */
