/* The part of cmapsim/fuzz.h that is linked into the program itself. The sanitizers have weak
 * definitions of these hooks there, which would win over those of a shared library. */
#define _GNU_SOURCE
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/auxv.h>
#include <unistd.h>

#include "testing/fuzz/engine/host.h"
#include "testing/sanitizer_hook.h"

int cmapsim_fuzz(const uint8_t* data, size_t size, const struct cmapsim_fuzz_target* target) {
  cmapsim_fuzz_input_1(data, size, target);
  return 0;
}

int cmapsim_fuzz_format_2(const uint8_t* data, size_t size,
                          const struct cmapsim_fuzz_target* target) {
  cmapsim_fuzz_input_2(data, size, target);
  return 0;
}

__attribute__((weak)) size_t LLVMFuzzerMutate(uint8_t* data, size_t size, size_t most);

/* It is weak, so that a target's own mutator wins. */
__attribute__((weak)) size_t LLVMFuzzerCustomMutator(uint8_t* data, size_t size, size_t most,
                                                     unsigned seed) {
  return cmapsim_fuzz_mutate_1(data, size, most, seed, LLVMFuzzerMutate);
}

/* With these options, AddressSanitizer would continue after a report, outside the simulation, or
 * exit with 0. It reads its options only at the start, so the program is executed again. */
__attribute__((constructor(101))) static void make_reports_fatal(int argc, char** argv) {
  static const char* const harmful[] = {"halt_on_error=0", "halt_on_error=false",
                                        "halt_on_error=no", "exitcode=0"};
  static const char forced[] = ":halt_on_error=1:exitcode=1";
  const char* const options = getenv("ASAN_OPTIONS");
  if (argc == 0 || options == NULL || strstr(options, forced) != NULL) return;
  for (size_t i = 0; i < sizeof harmful / sizeof *harmful; ++i) {
    char* changed = NULL;
    if (strstr(options, harmful[i]) == NULL) continue;
    if (asprintf(&changed, "ASAN_OPTIONS=%s%s", options, forced) > 0 && putenv(changed) == 0)
      execv((const char*)getauxval(AT_EXECFN), argv); /* NOLINT(performance-no-int-to-ptr) */
    perror("cmapsim: cannot restart the fuzzer to change ASAN_OPTIONS");
    _exit(2);
  }
}

/* NOLINTBEGIN(bugprone-reserved-identifier): the sanitizers choose the names */

void __asan_on_error(void) { cmapsim_fuzz_report_1("AddressSanitizer's report follows"); }

/* libFuzzer hides this function from shared libraries. Without it, the command at the end of a
 * report comes before the input is saved, and cannot name that file. */
__attribute__((weak)) void death_callback_of_libfuzzer(void) __asm__(
    "_ZN6fuzzer6Fuzzer19StaticDeathCallbackEv");

/* LeakSanitizer has no hook of its own. It looks after an input, and when the process ends. */
void __sanitizer_report_error_summary(const char* summary) {
  cmapsim_fuzz_summary_1(summary, death_callback_of_libfuzzer);
}

/* Links the hook that calls cmapsim_fuzz_printed_1. */
__attribute__((used)) static const void* const g_hook = &cmapsim_on_sanitizer_output;

__attribute__((weak)) void __ubsan_get_current_report_data(const char** kind, const char** message,
                                                           const char** file, unsigned* line,
                                                           unsigned* column, char** address);

/* By default UndefinedBehaviorSanitizer lets the program go on, and the fuzzer would not notice. */
void __ubsan_on_report(void) {
  const char* kind = "";
  const char* message = "";
  const char* file = "";
  unsigned line = 0;
  unsigned column = 0;
  char* address = NULL;
  char finding[1024];
  if (__ubsan_get_current_report_data != NULL)
    __ubsan_get_current_report_data(&kind, &message, &file, &line, &column, &address);
  snprintf(finding, sizeof finding, "runtime error: %s (UndefinedBehaviorSanitizer: %s)", message,
           kind);
  cmapsim_fuzz_fail_1(kind, file, (int)line, finding);
}

/* UndefinedBehaviorSanitizer tests the pointer to a table of virtual functions by writing it into a
 * pipe, with a raw system call. The linker's option --wrap leads the client's checks here. */
#define OUTSIDE(name)                                                  \
  __attribute__((weak)) void __real_##name(void* a, void* b, void* c); \
  void __wrap_##name(void* a, void* b, void* c) { cmapsim_fuzz_outside_1(__real_##name, a, b, c); }
OUTSIDE(__ubsan_handle_dynamic_type_cache_miss)
OUTSIDE(__ubsan_handle_dynamic_type_cache_miss_abort)

/* NOLINTEND(bugprone-reserved-identifier) */
