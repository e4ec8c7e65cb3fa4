/* Tests that fail with text that XML does not allow, for the framework that a macro selects. */
#include <stdio.h>
#include <string.h>
#include <unistd.h>

static const char kBytes[] = "Schl\xfcssel \x01 <& ]]> \xef\xbf\xbe \xed\xa0\x80 end";

/* One of two offsets makes any cut fall within a character. */
static const char* long_text(size_t size, size_t offset) {
  static char text[(2 << 20) + 3];
  size_t i;
  memset(text, 'x', size + 2 * offset);
  for (i = 0; i < size; i += 2) memcpy(text + offset + i, "\xc3\xbc", 2);
  return text;
}

#if defined(WITH_CMOCKA)
#include <cmapsim/cmocka.h>
#define CASE(name, code) static void name(void** state) { (void)state, code; }
#elif defined(WITH_CHECK)
#include <cmapsim/check.h>
#define CASE(name, code) CMAPSIM_START_TEST(name) { code; } END_TEST
#else
#include <cmapsim/gtest.hpp>
#define CASE(name, code) CMAPSIM_TEST(Bytes, name) { code; }
#endif

#define ALL(X)                                                      \
  X(reports, cmapsim_fail("f\xfc.c", 1, kBytes))                    \
  X(prints, (fputs(kBytes, stderr), _exit(3)))                      \
  X(prints_much, (fputs(long_text(6000, 0), stderr), _exit(3)))     \
  X(prints_more, (fputs(long_text(6000, 1), stderr), _exit(3)))     \
  X(reports_much, cmapsim_fail("", 0, long_text(2 << 20, 0)))       \
  X(reports_more, cmapsim_fail("", 0, long_text(2 << 20, 1)))
ALL(CASE)

#if defined(WITH_CMOCKA)
#define ADD(name, code) cmapsim_unit_test(name),
int main(void) {
  const struct CMUnitTest tests[] = {ALL(ADD)};
  return cmocka_run_group_tests(tests, NULL, NULL) > 0;
}
#elif defined(WITH_CHECK)
#define ADD(name, code) tcase_add_test(tests, name);
int main(void) {
  Suite* const suite = suite_create("bytes");
  SRunner* const runner = srunner_create(suite);
  TCase* const tests = tcase_create("bytes");
  tcase_set_timeout(tests, 0);
  ALL(ADD)
  suite_add_tcase(suite, tests);
  srunner_run_all(runner, CK_SILENT);
  return srunner_ntests_failed(runner) > 0;
}
#endif
