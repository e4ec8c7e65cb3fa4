#include "conformance/judge/sequential/terminations.h"

#include <fmt/format.h>

#include <string>

#include "conformance/spec/clause_ids.h"
#include "sim/plan/trace/ending.h"

namespace cmapsim {
inline namespace judge {
namespace {

std::vector<Observation> JudgeCancellation(const Operation& call, const TraceEnding& ending) {
  const bool has_returned = call.returned != kNotReturned;
  const std::string_view outcome =
      has_returned ? call.outputs->Field("thread") : EndingName(ending.kind);
  // A dispatch that returns at the request also lets its thread end, and one that has returned
  // before shows nothing.
  if (outcome.empty() || outcome == "returned") return {};
  const std::string_view effect = outcome == "cancelled" ? "ends"
                                  : outcome == "waits"   ? "does not end"
                                                         : "breaks the process";
  return {{id::undocumented_dispatch_cancelled,
           {},
           std::string(outcome),
           Conformity::kUndocumented,
           call.step->id,
           fmt::format("a thread in cmap_dispatch({}) {} after pthread_cancel",
                       DispatchModeName(call.step->mode), effect)}};
}

Observation JudgeShutdown(const Step& step, const TraceEnding& ending) {
  const std::string outcome(ending.service_ended.empty() ? "exits" : ending.service_ended);
  return {id::undocumented_shutdown,
          {},
          outcome,
          Conformity::kUndocumented,
          step.id,
          outcome == "hang"    ? "the service does not exit after SIGTERM"
          : outcome == "exits" ? "the service exits after SIGTERM"
                               : "after SIGTERM, the service ends with " + outcome};
}

}  // namespace

std::optional<std::vector<Observation>> JudgeTermination(const History& history,
                                                         std::string_view trace,
                                                         const JudgeOptions& options) {
  for (const Operation& operation : history.operations) {
    const Step& step = *operation.step;
    if (step.op != Op::kCancelDispatch && !(step.orderly && options.live)) continue;
    const auto ending = EndingOf(trace);
    // A client that breaks down or blocks after a shutdown is judged as after the service's death.
    if (!ending || (step.orderly && ending->kind != EndingKind::kFinished)) return std::nullopt;
    return step.orderly ? std::vector{JudgeShutdown(step, *ending)}
                        : JudgeCancellation(operation, *ending);
  }
  return std::nullopt;
}

}  // namespace judge
}  // namespace cmapsim
