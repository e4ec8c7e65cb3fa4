// Finds the external steps of a plan that did not happen in a run, failed or had no effect.
//
//   for (const std::string& sentence : ReviewSteps(plan, trace, PlanService::kSimulated).missed)
//   // "step 2, set by a peer, failed: CS_ERR_ACCESS; ..."
//   // "step 3, set by a peer, was never reached: the run ended earlier"
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "sim/core/time.h"
#include "sim/plan/plan.h"

namespace cmapsim {
inline namespace review {

// The service against which a plan was run. That decides which parts can have an effect.
enum class PlanService : uint8_t { kSimulated, kRealOfLibrary, kRealOfProgram, kOfServe };

// Optional steps, and steps in a reaction, are left out.
struct StepReview {
  std::vector<std::string> missed;
  std::vector<std::string> failed_reads;  // they have happened, as a read is to change nothing
  std::vector<std::string> too_late;      // from `until_ns` on, where the user has ended the run
};
[[nodiscard]] StepReview ReviewSteps(const Plan& plan, std::string_view trace, PlanService service,
                                     std::optional<Nanos> until_ns = {});

// Appends at most ten sentences, and then one such as "3 more WHAT".
void AppendNotesUpToLimit(std::vector<std::string>& notes,
                          const std::vector<std::string>& of_a_kind, std::string_view what);
[[nodiscard]] std::string NoteOfNoEffect(const std::string& what, std::string_view why);
// "step 2, set by a peer"
[[nodiscard]] std::string DescribeStep(const Step& step);

}  // namespace review
}  // namespace cmapsim
