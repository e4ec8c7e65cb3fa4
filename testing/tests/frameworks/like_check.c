/* Ordinary features of Check, without corosync. like_check_test.sh builds this file with and
 * without PLAIN, and the results must be equal. */
#ifdef PLAIN
#include <check.h>
#define CMAPSIM_START_TEST START_TEST
#else
#include <cmapsim/check.h>
#endif
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

static int g_state;

static void event(const char* what) { fprintf(stderr, "event %s: %d\n", what, g_state); }

static void first_setup(void) {
  g_state = 1;
  event("first setup");
}
static void second_setup(void) { event("second setup"); }
static void first_teardown(void) {
  event("first teardown");
  g_state = 0;
}
static void second_teardown(void) {
  event("second teardown");
  ck_assert_int_ne(g_state, 3);
}
static void unchecked_setup(void) { fputs("event unchecked setup\n", stderr); }
static void unchecked_teardown(void) { fputs("event unchecked teardown\n", stderr); }
static void failing_setup(void) { ck_abort_msg("in the setup"); }

/* clang-format off */
CMAPSIM_START_TEST(passes) { event(tcase_name()); } END_TEST
CMAPSIM_START_TEST(fails) { event("before a failure"); ck_assert_str_eq("red", "green"); } END_TEST
CMAPSIM_START_TEST(has_odd_bytes) { ck_abort_msg("<&]]> \xfc\x01"); } END_TEST
CMAPSIM_START_TEST(loops) { g_state = _i; ck_assert_int_ne(_i, 2); } END_TEST
START_TEST(is_ordinary) { g_state = _i; ck_assert_int_ne(_i, 2); } END_TEST
CMAPSIM_START_TEST(exits) { event("before exit"); exit(_i); } END_TEST
CMAPSIM_START_TEST(raises) { mark_point(); raise(_i); } END_TEST
CMAPSIM_START_TEST(computes) { for (;;) {} } END_TEST
CMAPSIM_START_TEST(forks) {
  const pid_t child = check_fork();
  if (child == 0) ck_assert_int_eq(_i, 0);
  check_waitpid_and_exit(child);
} END_TEST
/* clang-format on */

static TCase* add_case(Suite* suite, const char* name) {
  TCase* const tests = tcase_create(name);
  tcase_set_timeout(tests, 0);
  suite_add_tcase(suite, tests);
  return tests;
}

/* These tests work only if Check forks. */
static void add_endings(Suite* suite) {
  TCase* tests = add_case(suite, "endings");
  tcase_add_checked_fixture(tests, NULL, first_teardown);
  tcase_add_loop_test(tests, exits, 0, 2);
  tcase_add_loop_exit_test(tests, exits, 3, 2, 4);
  tcase_add_exit_test(tests, passes, 3);
  tcase_add_loop_test(tests, raises, SIGSEGV, SIGSEGV + 1);
  tcase_add_loop_test_raise_signal(tests, raises, SIGUSR1, SIGUSR1, SIGUSR2 + 1);
  tcase_add_test_raise_signal(tests, passes, SIGABRT);
  tcase_add_loop_test(tests, forks, 0, 2);

  tests = add_case(suite, "timeout");
  tcase_set_timeout(tests, 1);
  tcase_add_test(tests, computes);

  /* Without a fork, Check reports this failure under the name checked_setup. */
  tests = add_case(suite, "failing checked setup");
  tcase_add_checked_fixture(tests, failing_setup, first_teardown);
  tcase_add_test(tests, passes);
  tcase_add_test(tests, is_ordinary);
}

int main(void) {
  Suite* const suite = suite_create("suite");
  SRunner* const runner = srunner_create(suite);
  int failed;
  TCase* tests = add_case(suite, "fixtures");
  tcase_add_unchecked_fixture(tests, unchecked_setup, unchecked_teardown);
  tcase_add_checked_fixture(tests, first_setup, first_teardown);
  tcase_add_test(tests, passes);
  tcase_add_test(tests, fails);
  tcase_add_loop_test(tests, loops, 1, 4);
  tcase_add_loop_test(tests, is_ordinary, 1, 4);
  tcase_add_checked_fixture(tests, second_setup, second_teardown);

  tests = add_case(suite, "no fixtures");
  tcase_add_test(tests, has_odd_bytes);

  tests = add_case(suite, "failing unchecked setup");
  tcase_add_unchecked_fixture(tests, failing_setup, unchecked_teardown);
  tcase_add_test(tests, passes);

  if (srunner_fork_status(runner) == CK_FORK) add_endings(suite);
  srunner_run_all(runner, CK_VERBOSE);
  failed = srunner_ntests_failed(runner);
  srunner_free(runner);
  return failed;
}
