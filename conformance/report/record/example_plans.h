// Chooses the plans for a result file: the shortest one for each clause that has plans. Each comes
// with its text, its trace and the command that runs it again.
//
//   for (const ExamplePlan& plan : ExamplePlans(report, read)) ...
//
// `read` reads the plans of findings from files. The written plans are compiled in.
#pragma once

#include <functional>
#include <string>
#include <vector>

#include "conformance/search/target_report.h"

namespace cmapsim {
inline namespace report {

// Returns the text of a file. Empty: there is none.
using ReadTextFn = std::function<std::string(const std::string& path)>;

// A plan that shows some clauses, as a result file stores it: with its text, trace and command.
struct ExamplePlan {
  std::string plan;                  // its path
  std::vector<std::string> clauses;  // clauses that the plan shows, in the report's order
  std::string text;
  std::string replay;  // the command that runs it again
  std::vector<std::string>
      trace;              // the API level; the written plans have it in TargetReport::traces
  std::string c_program;  // empty: only cmapsim can run this plan
};

// The maximum size of a text or a trace. Longer texts are left out, and longer traces are cut.
inline constexpr size_t kMostExampleBytes = size_t{32} << 10;

[[nodiscard]] std::vector<ExamplePlan> ExamplePlans(const TargetReport& report,
                                                    const ReadTextFn& read);

}  // namespace report
}  // namespace cmapsim
