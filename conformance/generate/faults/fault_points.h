// Finds what the library does in one step of a plan, and chooses a fault to inject there.
//
//   const auto before = RehearseSteps(plan, aim.step, options);       // 1 poll
//   const auto after = RehearseSteps(plan, aim.step + 1, options);    // 3 polls
//   const ChosenFaults chosen = ChooseFault(script, plan, aim, {*before, *after});
//   // host.poll.errno ENOMEM nth=3
#pragma once

#include <initializer_list>
#include <optional>
#include <utility>
#include <vector>

#include "conformance/generate/script.h"

namespace cmapsim {
inline namespace generate {
namespace suite {

// The fault points of one step, given by two rehearsals: of the plan before the step, and with it.
struct StepPoints {
  Rehearsal before;
  Rehearsal after;

  // Returns how many points of such a fault lie before the step, and how many in it.
  [[nodiscard]] std::pair<int64_t, int64_t> RangeOf(const Fault& fault) const;
};

// Rehearses the first `steps` of the plan. Nothing: the run breaks down.
[[nodiscard]] std::optional<Rehearsal> RehearseSteps(const Plan& plan, size_t steps,
                                                     const GenerateOptions& options);

// The faults or the signal to inject into a step. Both are empty if it has no fitting fault point.
struct ChosenFaults {
  std::vector<Fault> faults;
  std::optional<Nanos> signal_after_ns;  // from the step's beginning, so that it comes in a wait
};

// Generates faults of the kind that `aim` asks for, at fault points of the aim's step.
[[nodiscard]] ChosenFaults ChooseFault(Script& script, const Plan& plan, const AimedFault& aim,
                                       const StepPoints& points);

// Returns the faults of the service that have one of these meanings, in the order of their table.
[[nodiscard]] std::vector<FaultKind> ServiceFaults(std::initializer_list<FaultMeaning> meanings);

// Returns each error that the service can answer. Those common to the manual pages come first.
[[nodiscard]] const std::vector<int32_t>& AllAnswers();

}  // namespace suite
}  // namespace generate
}  // namespace cmapsim
