// Tells the user which parts of a plan did not happen in a run. Such a run may not show what the
// plan was written for.
//
//   for (const std::string& note : PlanNotes(plan, trace)) ...
//   // "fault 0, service.reply.delay, was never injected: the run did not reach it, ..."
//   // "step 2, set by a peer, failed: CS_ERR_ACCESS; ..."
//   // "step 3, set by a peer, was never reached: the run ended before"
//   // "`read_only` of app.a had no effect: ..."
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "sim/core/time.h"
#include "sim/plan/plan.h"
#include "sim/plan/review/missed_steps.h"
#include "sim/world/corosync/setup.h"

namespace cmapsim {
inline namespace tools {

// How a plan was run.
struct PlanUse {
  PlanService service = PlanService::kSimulated;
  CorosyncBuild build = {};     // of a real corosync
  bool shows_switches = false;  // the trace has the thread switches
};
// The PlanUse for a program's run, with this real corosync or else with the simulated service.
[[nodiscard]] PlanUse PlanUseForProgram(const std::optional<CorosyncSetup>& corosync);

// What had no effect in a run. Optional faults and steps, and steps in a reaction, are left out.
// At most ten of a kind are listed; the others are counted.
struct PlanReview {
  std::vector<std::string> missed;  // the faults and the steps of others that never happened
  std::vector<std::string> notes;   // all else, such as settings
};
// Follows the list `missed` if that is why a command fails.
inline constexpr char kPartNotTested[] =
    "part of the plan was not tested; fix each fault or step above, or mark it `optional: true`";
// A step from `until_ns` on, where the user has ended the run, gets only a note.
[[nodiscard]] PlanReview ReviewPlan(const Plan& plan, std::string_view trace, const PlanUse& use,
                                    std::optional<Nanos> until_ns = {});
// Both lists of ReviewPlan in one.
[[nodiscard]] std::vector<std::string> PlanNotes(const Plan& plan, std::string_view trace,
                                                 const PlanUse& use = {});

}  // namespace tools
}  // namespace cmapsim
