/* Tests with Check: one passes, four fail. */
#include <cmapsim/check.h>
#include <corosync/cmap.h>

CMAPSIM_START_TEST(passes) {
  cmap_handle_t handle;
  ck_assert_int_eq(cmap_initialize(&handle), CS_OK);
  ck_assert_int_eq(cmap_finalize(handle), CS_OK);
}
END_TEST

CMAPSIM_START_TEST(fails) { ck_assert_int_eq(1, 2); }
END_TEST

CMAPSIM_START_TEST(waits) {
  cmap_handle_t handle;
  ck_assert_int_eq(cmap_initialize(&handle), CS_OK);
  cmap_dispatch(handle, CS_DISPATCH_BLOCKING);
}
END_TEST

static void fail_now(void* unused) { ck_assert_ptr_nonnull(unused); }
CMAPSIM_START_TEST(fails_later) {
  cmapsim_after(CMAPSIM_SECOND, fail_now, NULL);
  cmapsim_advance(CMAPSIM_MINUTE);
}
END_TEST

START_TEST(has_no_body) { cmapsim_set("test.a", "uint8:1"); }
END_TEST

int main(void) {
  Suite* suite = suite_create("client");
  TCase* tests = tcase_create("client");
  tcase_add_test(tests, fails);
  tcase_add_test(tests, fails_later);
  tcase_add_test(tests, waits);
  tcase_add_test(tests, has_no_body);
  tcase_add_test(tests, passes);
  suite_add_tcase(suite, tests);
  SRunner* runner = srunner_create(suite);
  srunner_run_all(runner, CK_NORMAL);
  const int failed = srunner_ntests_failed(runner);
  srunner_free(runner);
  return failed;
}
