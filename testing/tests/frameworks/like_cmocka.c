/* Ordinary features of cmocka, without corosync. like_cmocka_test.sh builds this file with and
 * without PLAIN, and the results must be equal. The argument selects a group. */
#ifdef PLAIN
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>
#define UNIT(kind) cmocka_unit_##kind
#else
#include <cmapsim/cmocka.h>
#define UNIT(kind) cmapsim_unit_##kind
#endif
#include <stdio.h>
#include <string.h>

#define TEST(name) static void name(void** state __attribute__((unused)))
#define FIXTURE(name) static int name(void** state __attribute__((unused)))

static int event(const char* what, void** state) {
  printf("event %s: %s\n", what, *state != NULL ? (const char*)*state : "no state");
  fflush(stdout);
  return 0;
}

static int mocked(int number) {
  function_called();
  check_expected(number);
  return (int)mock();
}

TEST(passes) { event("test", state); }
TEST(fails) {
  assert_string_equal("red", "green");
  event("after a failure", state);
}
TEST(fails_at_length) {
  char text[3000] = "";
  memset(text, 'x', sizeof text - 1);
  text[sizeof text - 2] = '\n';
  assert_string_equal(text, "green");
}
TEST(fails_with_a_message) { fail_msg("number %d", 7); }
TEST(skips) { skip(); }
TEST(expects_an_assertion) { expect_assert_failure(mock_assert(0, "false", __FILE__, __LINE__)); }
TEST(uses_its_mock) {
  expect_function_call(mocked);
  expect_value(mocked, number, 1);
  will_return(mocked, 2);
  assert_int_equal(mocked(1), 2);
}
TEST(passes_a_wrong_argument) {
  expect_function_call(mocked);
  expect_value(mocked, number, 1);
  mocked(2);
}
TEST(leaves_a_value) { will_return(mocked, 2); }
TEST(leaves_an_optional_value) { will_return_maybe(mocked, 2); }
TEST(leaves_an_argument) { expect_value(mocked, number, 1); }
TEST(leaves_a_call) { expect_function_call(mocked); }
TEST(leaks_a_block) { assert_non_null(test_malloc(1)); }
TEST(overruns_a_block) {
  char* const block = (char*)test_malloc(1);
  *(volatile char*)(block + 1) = 0;
  test_free(block);
}
TEST(changes_its_state) { *(char*)*state = 'A'; }

FIXTURE(allocates) {
  event("setup", state);
  *state = strcpy((char*)test_malloc(10), "allocated");
  return 0;
}
FIXTURE(frees) {
  event("teardown", state);
  test_free(*state);
  return 0;
}
FIXTURE(looks) { return event("fixture", state); }
FIXTURE(returns_an_error) { return -1; }
FIXTURE(asserts) {
  assert_int_equal(1, 2);
  return 0;
}
FIXTURE(leaves_a_mock) {
  will_return(mocked, 2);
  return 0;
}

static char g_prestate[] = "prestate";

static const struct CMUnitTest kBodies[] = {
    UNIT(test)(passes),
    UNIT(test)(fails),
    UNIT(test)(fails_at_length),
    UNIT(test)(fails_with_a_message),
    UNIT(test)(skips),
    UNIT(test)(expects_an_assertion),
    UNIT(test)(uses_its_mock),
    UNIT(test)(passes_a_wrong_argument),
    UNIT(test)(leaves_a_value),
    UNIT(test)(leaves_an_optional_value),
    UNIT(test)(leaves_an_argument),
    UNIT(test)(leaves_a_call),
    UNIT(test)(leaks_a_block),
    cmocka_unit_test(fails),
    UNIT(test_prestate)(passes, g_prestate),
    UNIT(test_setup)(passes, looks),
    UNIT(test_teardown)(passes, looks),
    UNIT(test_setup_teardown)(changes_its_state, allocates, frees),
    UNIT(test_prestate_setup_teardown)(passes, allocates, frees, g_prestate),
    UNIT(test_setup_teardown)(fails, allocates, frees),
    UNIT(test_setup_teardown)(skips, allocates, frees),
    UNIT(test_setup_teardown)(passes, allocates, looks),
    UNIT(test_setup_teardown)(passes, returns_an_error, looks),
    UNIT(test_setup_teardown)(passes, asserts, looks),
    UNIT(test_setup_teardown)(passes, leaves_a_mock, looks),
    UNIT(test_teardown)(passes, returns_an_error),
    UNIT(test_teardown)(skips, asserts),
};

int main(int argc, char** argv) {
  const struct CMUnitTest with_state[] = {
      UNIT(test)(passes),
      cmocka_unit_test(passes),
      UNIT(test_prestate)(passes, g_prestate),
      UNIT(test_setup_teardown)(passes, allocates, frees),
  };
  const struct CMUnitTest leaking[] = {UNIT(test_setup)(passes, allocates), UNIT(test)(passes)};
  const struct CMUnitTest overrunning[] = {UNIT(test)(overruns_a_block)};
  static char names[][7] = {"first", "second"};
  struct CMUnitTest table[2];
  int i;
  if (argc != 2) return 99;
  if (strcmp(argv[1], "bodies") == 0) return cmocka_run_group_tests(kBodies, NULL, NULL);
  if (strcmp(argv[1], "state") == 0) return cmocka_run_group_tests(with_state, allocates, frees);
  if (strcmp(argv[1], "broken") == 0) return cmocka_run_group_tests(with_state, asserts, looks);
  if (strcmp(argv[1], "leaking") == 0) return cmocka_run_group_tests(leaking, NULL, NULL);
  if (strcmp(argv[1], "overrunning") == 0) return cmocka_run_group_tests(overrunning, NULL, NULL);
  for (i = 0; i < 2; ++i) {
    const struct CMUnitTest row = UNIT(test_prestate)(passes, names[i]);
    table[i] = row;
    table[i].name = names[i];
  }
  cmocka_set_test_filter("s*");
  return cmocka_run_group_tests_name("filtered", table, looks, NULL);
}
