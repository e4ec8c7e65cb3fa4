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
 * Add the test with tcase_add_test, as usual. Failed assertions are reported with their file and
 * line, and the end of the trace is printed on standard error. Both CK_FORK=yes (the default) and
 * CK_FORK=no work.
 */
#ifndef CMAPSIM_CHECK_H
#define CMAPSIM_CHECK_H

#include <check.h>
#include <cmapsim/test.h>
#include <stdio.h>
#include <string.h>

static inline void cmapsim_check_wrong_use(const char* message) { ck_abort_msg("%s", message); }
__attribute__((constructor)) static void cmapsim_check_begin(void) {
  cmapsim_on_wrong_use(cmapsim_check_wrong_use);
}

/* Prints the trace of a failed test, and returns the length of the message that precedes it. Check
 * itself keeps only the first message of a test, and limits its length. */
static inline int cmapsim_check_show_trace(const char* name, const char* message) {
  const char* trace = strstr(message, "\nEarlier faults, changes and errors:");
  if (trace == NULL) trace = strstr(message, "\nThe end of the trace:");
  const size_t length = trace != NULL ? (size_t)(trace - message) : strlen(message);
  fprintf(stderr, "%s failed.%s\n", name, trace != NULL ? trace : "");
  return length < 2000 ? (int)length : 2000;
}

#define CMAPSIM_START_TEST(name)                                                              \
  static void name##_cmapsim_test(int _i);                                                    \
  static void name##_cmapsim_body(void* number) { name##_cmapsim_test(*(const int*)number); } \
  START_TEST(name) {                                                                          \
    const struct cmapsim_result* result = cmapsim_run(#name, name##_cmapsim_body, &_i);       \
    if (!result->passed) {                                                                    \
      const int length = cmapsim_check_show_trace(#name, result->message);                    \
      ck_abort_msg("%.*s", length, result->message);                                          \
    }                                                                                         \
  }                                                                                           \
  END_TEST                                                                                    \
  static void name##_cmapsim_test(int _i __attribute__((unused)))

#endif /* CMAPSIM_CHECK_H */
