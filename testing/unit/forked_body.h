// Runs a test's body in a new world, in a process of its own, and returns how it ended.
//
//   const BodyEnd end = RunBody(function, context);
//   end.ending.waits_in == "poll"; end.errors;            // what it wrote on standard error
//
// The world has bounds, which end only bodies that hang. Processes that the body leaves running are
// killed. With CMAPSIM_NO_FORK set, this process itself runs the body, so that a debugger sees it.
#pragma once

#include <string>
#include <vector>

#include "sim/plan/ending/run_ending.h"
#include "sim/runtime/sanitizers/reports.h"
#include "testing/unit/reports.h"

namespace cmapsim {
inline namespace unit {

// The outcome of a test's body: how it ended, its trace, and all that it reported.
struct BodyEnd {
  RunEnding ending;
  std::string trace;  // with its ending
  std::string errors;
  std::vector<SanitizerReport> sanitizer_reports;
  int status = 0;  // of its process, as from wait(2)
  std::vector<Report> reports;
  Notes notes;
  std::vector<std::string> places;         // where it crashed, the innermost function first
  std::vector<std::string> stuck_threads;  // lines with their stacks, at a deadlock, hang or spin
  bool has_copy = false;                   // Reports::MarkChildReturnedFromBody
  bool is_refused = false;                 // Reports::MarkRefused
  ExitStatuses allowed_exits;
};

[[nodiscard]] BodyEnd RunBody(void (*body)(void* context), void* context);
// Like RunBody, but the body writes to an overlay (case_files.h).
[[nodiscard]] BodyEnd RunBodyOfCase(void (*body)(void* context), void* context);
// Like RunBodyOfCase, with a short CPU limit, because shrinking a hang runs it many times.
[[nodiscard]] BodyEnd RunBodyAfterHang(void (*body)(void* context), void* context);

}  // namespace unit
}  // namespace cmapsim
