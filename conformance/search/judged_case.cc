#include "conformance/search/judged_case.h"

#include <algorithm>

#include "conformance/judge/sequential/walk.h"
#include "sim/plan/trace/ending.h"
#include "sim/plan/trace/line.h"

namespace cmapsim {
inline namespace search {
namespace {

// Returns how the daemon broke down after the trace had ended. Empty: it did not. A daemon that
// does not answer counts as hanging only in a world, because in real time it may just be slow.
std::string_view HowServiceWasLost(const LostDaemons& lost_daemons, bool in_world) {
  if (lost_daemons.ended_by[0] != '\0') return lost_daemons.ended_by.data();
  return in_world && lost_daemons.daemons_stuck > 0 ? EndingName(EndingKind::kHang) : "";
}

bool AnyFails(const std::vector<Observation>& observations,
              const ObservationJudge& observation_judge) {
  return std::ranges::any_of(observations, [&](const Observation& seen) {
    return observation_judge.Fails(observation_judge.Of(seen));
  });
}

}  // namespace

void AddLostService(const Plan& plan, const LostDaemons& lost, bool in_world,
                    const ObservationJudge& observation_judge,
                    std::vector<Observation>& observations) {
  const std::string_view how = HowServiceWasLost(lost, in_world);
  if (!how.empty() && !AnyFails(observations, observation_judge))
    observations.push_back(JudgeLostService(plan, how));
}

JudgeOptions JudgeOptionsOf(const TargetInfo& target, const Expectations& known) {
  return {.live = target.live(),
          .in_world = target.in_world(),
          .is_driver = target.is_driver,
          .is_other_service = target.is_other_service(),
          .daemon_version = target.daemon_version,
          .known = &known};
}

std::optional<int64_t> BlocksWithoutFaults(Target& target, const Plan& plan) {
  const auto allocates = [](const Fault& fault) { return Allocates(fault.call); };
  if (target.info().live() || target.info().is_driver || !HasOneCallerAtATime(plan) ||
      std::ranges::none_of(plan.faults, allocates))
    return {};
  Plan without = plan;
  const auto blocks = [&]() -> std::optional<int64_t> {
    const auto trace = target.Run(without, TraceLevel::kHost);
    const auto ending = trace ? EndingOf(*trace) : std::nullopt;
    if (!ending || ending->kind != EndingKind::kFinished) return {};
    return NumberIn(SummaryIn(*trace, "left"), "heap_blocks");
  };
  // The plan's other faults may change how many heap blocks the library leaves allocated. So run
  // the plan with and without those faults, and return the larger number.
  std::erase_if(without.faults, allocates);
  const auto with_others = blocks();
  if (!with_others || without.faults.empty()) return with_others;
  without.faults.clear();
  const auto with_none = blocks();
  return with_none ? std::max(with_none, with_others) : std::nullopt;
}

ErrorOr<JudgedCase> RunCase(Target& target, const Plan& plan, TraceLevel level,
                            const CaseOptions& options, const ObservationJudge& observation_judge) {
  const GenerateOptions& where = options.generate;
  JudgeOptions judging = JudgeOptionsOf(target.info(), observation_judge.expectations());
  judging.blocks_without_faults = BlocksWithoutFaults(target, plan);
  const auto trace = target.Run(plan, level);
  if (!trace && target.unprepared().empty()) return Error(trace.error());
  JudgedCase judged;
  if (trace) {
    judged.trace = *trace;
    judged.observations = options.judge(plan, *trace, judging);
  } else {
    judged.unprepared = target.unprepared();
  }
  judged.lost_daemons = target.AwaitCleanUp();
  if (options.interrupted()) return Error(std::string(kInterrupted));
  AddLostService(plan, judged.lost_daemons, where.in_world, observation_judge, judged.observations);
  if (target.info().starts_threads && AnyFails(judged.observations, observation_judge))
    return Error(std::string(kCannotJudgeThreads));
  return judged;
}

}  // namespace search
}  // namespace cmapsim
