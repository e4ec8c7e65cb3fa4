// Plans as text.
//
//   auto plan = ParsePlan(text, "a.yaml");
//   if (!plan) std::cerr << plan.error();   // a.yaml:7:12: unknown operation dispatsh; did you ...
//   std::string text = FormatPlan(*plan);   // ParsePlan(FormatPlan(p)) == p
//
// Grammar: docs/reference/plans.md. Every mistake is an error: an unknown, missing or forbidden
// field, a wrong type, a number out of range, or an undefined fault. Reports the first one with
// file, line and column.
#pragma once

#include <string>
#include <string_view>

#include "sim/core/error_or.h"
#include "sim/plan/plan.h"

namespace cmapsim {
inline namespace plan {

// Returns the version of the machine's corosync, or why there is none.
using InstalledVersion = ErrorOr<std::string> (*)();

// Parses a plan. `installed` is called only for `corosync: installed`, which is an error without
// it. The plan gets the version that was found, so its text means the same on other machines.
[[nodiscard]] ErrorOr<Plan> ParsePlan(std::string_view text, std::string_view file_name,
                                      InstalledVersion installed = nullptr);

// Whether a text begins with the comment "# finding:". Stored findings without the field
// `generated` begin so, and count as generated.
[[nodiscard]] bool BeginsAsFinding(std::string_view text);

// Writes one step per line, with only the fields that differ from their defaults or that the
// operation needs.
[[nodiscard]] std::string FormatPlan(const Plan& plan);
// The same with `generated: true`, for a plan that a search or a fuzzer saves or prints.
[[nodiscard]] std::string FormatGeneratedPlan(Plan plan);

}  // namespace plan
}  // namespace cmapsim
