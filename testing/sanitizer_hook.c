/* The sanitizers' hook for all text that they print, whatever their options and wherever the text
 * goes. clang links a weak definition into the program, so this one must be in the program too.
 *
 * The libraries for tests and for fuzzers both contain this file. It is a member of its own, so a
 * program that is linked with both gets one definition. */
#include "testing/sanitizer_hook.h"

#include <stddef.h>

__attribute__((weak)) void cmapsim_fuzz_printed_1(const char* text);

void (*cmapsim_on_sanitizer_output)(const char* text);

/* NOLINTNEXTLINE(bugprone-reserved-identifier): the sanitizers choose the name */
void __sanitizer_on_print(const char* text) {
  if (cmapsim_on_sanitizer_output != NULL) cmapsim_on_sanitizer_output(text);
  if (cmapsim_fuzz_printed_1 != NULL) cmapsim_fuzz_printed_1(text);
}
