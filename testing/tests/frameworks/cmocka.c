/* Tests with cmocka: four pass, one is skipped, ten fail. */
#include <cmapsim/cmocka.h>
#include <corosync/cmap.h>
#include <time.h>
#include <unistd.h>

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

static void crashes(void** state) { *(volatile int*)*state = 1; }

static int connect_client(void** state) {
  static cmap_handle_t handle;
  *state = &handle;
  cmapsim_set("test.a", "uint8:1");
  return cmap_initialize(&handle) != CS_OK;
}
static int disconnect_client(void** state) {
  return cmap_finalize(*(cmap_handle_t*)*state) != CS_OK;
}
static void uses_its_connection(void** state) {
  uint8_t value;
  assert_int_equal(cmap_get_uint8(*(cmap_handle_t*)*state, "test.a", &value), CS_OK);
}
static void leaks_its_connection(void** state) { (void)state; }
static int wait_in_setup(void** state) {
  waits(state);
  return 0;
}
static void follows_a_deadlock(void** state) { (void)state; }

static void has_no_body(void** state) {
  (void)state;
  cmapsim_set("test.a", "uint8:1");
}

static void hides_the_xml(void** state) {
  (void)state;
  setenv("CMOCKA_MESSAGE_OUTPUT", "TAP", 1);
  fail();
}

static int request_jump(void** state) {
  (void)state;
  cmapsim_inject("host.clock.jump, jump: 1h", 2);
  return 0;
}
static void sees_the_jump(void** state) {
  struct timespec before, after;
  (void)state;
  clock_gettime(CLOCK_REALTIME, &before);
  clock_gettime(CLOCK_REALTIME, &after);
  assert_true(after.tv_sec - before.tv_sec >= 3600);
}
static void reaches_no_fault(void** state) {
  (void)state;
  cmapsim_inject("host.clock.jump, jump: 1h", 1);
  cmapsim_inject("host.signal, signal: SIGURG", 1);
  cmapsim_inject("host.malloc.errno, errno: ENOMEM", 1);
}

static void fails_before_exit(void** state) { fails(state); }
static void passes_before_exit(void** state) { (void)state; }
static int exit_at_once(void** state) {
  (void)state;
  cmapsim_allow_exit(3);
  _exit(3);
}

/* The test is linked with --wrap=signal, and the adapter must not call this mock. */
void __wrap_signal(void) { abort(); }

int main(void) {
  putenv("CMOCKA_XML_FILE=a constant");
  const struct CMUnitTest tests[] = {
      cmapsim_unit_test(fails), cmapsim_unit_test(fails_later), cmapsim_unit_test(skips),
      cmapsim_unit_test(waits), cmocka_unit_test(has_no_body),  cmapsim_unit_test(passes),
      cmapsim_unit_test(crashes), cmapsim_unit_test(hides_the_xml),
      cmapsim_unit_test_setup_teardown(uses_its_connection, connect_client, disconnect_client),
      cmapsim_unit_test_setup(leaks_its_connection, connect_client),
      cmapsim_unit_test_setup(follows_a_deadlock, wait_in_setup),
      cmapsim_unit_test_setup(sees_the_jump, request_jump), cmapsim_unit_test(reaches_no_fault),
      cmapsim_unit_test_teardown(fails_before_exit, exit_at_once),
      cmapsim_unit_test_teardown(passes_before_exit, exit_at_once),
  };
  return cmocka_run_group_tests(tests, NULL, NULL);
}
