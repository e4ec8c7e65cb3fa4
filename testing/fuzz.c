/* The part of cmapsim/fuzz.h that is linked into the program itself. The sanitizers have weak
 * definitions of these hooks there, which would win over those of a shared library. */
#include <stdio.h>

#include "testing/fuzz/host.h"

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

void __sanitizer_on_print(const char* text) { cmapsim_fuzz_printed_1(text); }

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
