// Splits the output of sanitizers into their reports.
//
//   for (const SanitizerReport& report : SanitizerReportsIn(SanitizerOutputIn(run.notes)))
//     report.summary;     // "AddressSanitizer: heap-use-after-free client.c:12:5 in main"
//
// Pass only text that a sanitizer has written, and never a program's standard error: a report may
// go elsewhere, and a log line may look like one. In a world, the kernel collects that text
// (sim/world/kernel/files/sanitizer_output.h). Elsewhere a hook does (testing/sanitizer_hook.c).
#pragma once

#include <string>
#include <string_view>
#include <vector>

namespace cmapsim {
inline namespace sanitizers {

struct SanitizerReport {
  std::string text;     // all of its lines, without colours
  std::string summary;  // one line, which begins with the tool's name or with UBSan's place
  bool is_leak = false;
};

// Returns what sanitizers have written in a world, given the notes of its run.
[[nodiscard]] std::string SanitizerOutputIn(std::string_view notes);

// Warnings and verbose output are not reports.
[[nodiscard]] std::vector<SanitizerReport> SanitizerReportsIn(std::string_view output);

}  // namespace sanitizers
}  // namespace cmapsim
