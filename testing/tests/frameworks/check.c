/* Tests with Check: three pass, six fail. */
#include <cmapsim/check.h>
#include <corosync/cmap.h>
#include <sys/wait.h>

CMAPSIM_START_TEST(passes) {
  cmap_handle_t handle;
  ck_assert_int_eq(cmap_initialize(&handle), CS_OK);
  ck_assert_int_eq(cmap_finalize(handle), CS_OK);
}
END_TEST

CMAPSIM_START_TEST(fails) {
  cmapsim_allow_exit(1);
  if (fork() == 0) exit(0);
  wait(NULL);
  ck_assert_int_eq(1, 2);
}
END_TEST

CMAPSIM_START_TEST(may_exit) {
  cmapsim_allow_exit(1);
  exit(1);
}
END_TEST

CMAPSIM_START_TEST(exits_before_its_fault) {
  cmapsim_inject("service.process.kill", 1);
  exit(0);
}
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

CMAPSIM_START_TEST(crashes) { *(volatile int*)NULL = 1; }
END_TEST

static cmap_handle_t g_handle;
static void connect_client(void) {
  cmapsim_set("test.a", "uint8:1");
  ck_assert_int_eq(cmap_initialize(&g_handle), CS_OK);
}
static void disconnect_client(void) { ck_assert_int_eq(cmap_finalize(g_handle), CS_OK); }
CMAPSIM_START_TEST(uses_its_connection) {
  uint8_t value;
  ck_assert_int_eq(cmap_get_uint8(g_handle, "test.a", &value), CS_OK);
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
  tcase_add_test(tests, may_exit);
  tcase_add_test(tests, exits_before_its_fault);
  tcase_add_test(tests, crashes);
  tcase_set_timeout(tests, 0);
  suite_add_tcase(suite, tests);
  tests = tcase_create("connected");
  tcase_add_checked_fixture(tests, connect_client, disconnect_client);
  tcase_add_test(tests, uses_its_connection);
  suite_add_tcase(suite, tests);
  SRunner* runner = srunner_create(suite);
  srunner_run_all(runner, CK_NORMAL);
  const int failed = srunner_ntests_failed(runner);
  srunner_free(runner);
  return failed;
}
