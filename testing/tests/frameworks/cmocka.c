/* Tests with cmocka: one passes, one is skipped, four fail. */
#include <cmapsim/cmocka.h>
#include <corosync/cmap.h>

static void passes(void** state) {
  cmap_handle_t handle;
  (void)state;
  assert_int_equal(cmap_initialize(&handle), CS_OK);
  assert_int_equal(cmap_finalize(handle), CS_OK);
}
static void skips(void** state) {
  (void)state;
  cmapsim_skip();
}
static void fails(void** state) {
  (void)state;
  assert_int_equal(1, 2);
}
static void fail_now(void* unused) { assert_non_null(unused); }
static void fails_later(void** state) {
  (void)state;
  cmapsim_after(CMAPSIM_SECOND, fail_now, NULL);
  cmapsim_advance(CMAPSIM_MINUTE);
}
static void waits(void** state) {
  cmap_handle_t handle;
  (void)state;
  assert_int_equal(cmap_initialize(&handle), CS_OK);
  cmap_dispatch(handle, CS_DISPATCH_BLOCKING);
}

static void has_no_body(void** state) {
  (void)state;
  cmapsim_set("test.a", "uint8:1");
}

int main(void) {
  const struct CMUnitTest tests[] = {
      cmapsim_unit_test(fails), cmapsim_unit_test(fails_later), cmapsim_unit_test(skips),
      cmapsim_unit_test(waits), cmocka_unit_test(has_no_body),  cmapsim_unit_test(passes),
  };
  return cmocka_run_group_tests(tests, NULL, NULL);
}
