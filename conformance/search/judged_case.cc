#include "conformance/search/judged_case.h"

#include <algorithm>

#include "sim/trace/ending.h"

namespace cmapsim {
inline namespace search {
namespace {

// Returns how the service broke down where no trace shows it. Empty: it did not. In real time a
// daemon that does not answer may only be slow.
std::string_view LostBy(const Upkeep& upkeep, bool in_world) {
  if (upkeep.ended_by[0] != '\0') return upkeep.ended_by.data();
  return in_world && upkeep.daemons_stuck > 0 ? EndingName(EndingKind::kHang) : "";
}

}  // namespace

ErrorOr<JudgedCase> RunCase(Target& target, const Plan& plan, TraceLevel level,
                            const CaseOptions& options, const Weighing& weighing) {
  const GenerateOptions& where = options.generate;
  const auto trace = target.Run(plan, level);
  if (!trace && target.unprepared().empty()) return Error(trace.error());
  JudgedCase judged;
  if (trace) {
    judged.trace = *trace;
    judged.observations =
        options.judge(plan, *trace, {.live = where.live, .in_world = where.in_world});
  } else {
    judged.unprepared = target.unprepared();
  }
  judged.upkeep = target.AwaitUpkeep();
  if (options.interrupted()) return Error(std::string(kInterrupted));
  const std::string_view how = LostBy(judged.upkeep, where.in_world);
  // A lost service is reported only if the trace shows no failure, which would be nearer the cause.
  const auto fails = [&](const Observation& seen) { return weighing.Fails(weighing.Of(seen)); };
  if (!how.empty() && std::ranges::none_of(judged.observations, fails)) {
    judged.observations.push_back(JudgeLostService(plan, how));
  }
  return judged;
}

}  // namespace search
}  // namespace cmapsim
