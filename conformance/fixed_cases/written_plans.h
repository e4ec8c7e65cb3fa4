// The written plans, as texts that are compiled in.
//
//   for (const auto& [file, plan] : ParseAll(PlansIn("recorded"))) ...
//   FindWrittenPlan("fixtures/plans/scenarios/whole.yaml")
#pragma once

#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "sim/core/error_or.h"
#include "sim/plan/plan.h"

namespace cmapsim {
inline namespace fixed_cases {

// A file of fixtures/plans that is compiled in.
struct WrittenPlan {
  std::string path;  // "fixtures/plans/expectations/one-deleted-tracker.yaml"
  std::string_view text;

  [[nodiscard]] std::string stem() const;  // "one-deleted-tracker"
};

// Returns the plans of a directory of fixtures/plans, in the order of their names.
[[nodiscard]] std::vector<WrittenPlan> PlansIn(std::string_view directory);

// Returns the plans of fixtures/plans/{scenarios,expectations,tasks,errors}, in this order.
[[nodiscard]] const std::vector<WrittenPlan>& WrittenPlans();

using ParsedPlans = std::vector<std::pair<WrittenPlan, Plan>>;
// Returns each file with its parsed plan. Aborts if a file is not a valid plan.
[[nodiscard]] ParsedPlans ParseAll(const std::vector<WrittenPlan>& files);

// Returns null if no plan has this path.
[[nodiscard]] const WrittenPlan* FindWrittenPlan(std::string_view path);

// Like ReadFile, but also finds the plans that are compiled in, and those that have a new name.
[[nodiscard]] ErrorOr<std::string> ReadPlanFile(const std::string& path);

// Returns the text of the written plan with this path, or else of the file. Empty: there is none.
[[nodiscard]] std::string TextOfPlan(const std::string& path);

}  // namespace fixed_cases
}  // namespace cmapsim
