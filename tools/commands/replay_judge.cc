#include "tools/commands/replay_judge.h"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <utility>

#include "conformance/debug/crash_stack.h"
#include "conformance/fixed_cases/written_cases.h"
#include "conformance/search/findings/failure.h"
#include "conformance/search/judged_case.h"
#include "conformance/search/tally/situations_met.h"
#include "conformance/sweep/report.h"
#include "conformance/sweep/sweep.h"
#include "sim/core/text.h"
#include "sim/plan/trace/ending.h"
#include "tools/commands/core/search/expectations_file.h"

namespace cmapsim {
inline namespace tools {
namespace {

// Returns the text of a line "# LABEL: TEXT" in the head of a saved plan (FindingHead).
std::string_view FactInHead(std::string_view text, std::string_view label) {
  while (text.starts_with("# ")) {
    std::string_view line = TakeTo(text, "\n").substr(2);
    if (TakeTo(line, ":") == label) return Trimmed(line, " \r");
  }
  return {};
}

bool BreaksDown(const TraceEnding& ending) {
  using enum EndingKind;
  return ending.kind == kCrash || ending.kind == kHang || ending.kind == kLivelock ||
         ending.kind == kExit || !ending.service_ended.empty();
}

// Returns the known departure that explains why the run has broken down, or null.
const Observation* KnownBreakdownIn(const std::vector<Observation>& all, const TraceEnding& ending,
                                    const ObservationJudge& judge) {
  const auto known = std::ranges::find_if(all, [&](const Observation& seen) {
    // An effect of a failed call has an outcome of aftermath.h.
    const std::array<std::string_view, 3> outcomes = {EndingName(ending.kind), "crash",
                                                      "never returns"};
    const bool is_of_ending = ending.service_ended.empty()
                                  ? BeginsWithOneOf(seen.outcome, outcomes)
                                  : seen.outcome.ends_with(ending.service_ended);
    return is_of_ending && judge.ExpectationFor(seen) != nullptr;
  });
  return known == all.end() ? nullptr : &*known;
}

}  // namespace

ErrorOr<ReplayJudge> ReplayJudge::For(const std::string& text, const Plan& plan,
                                      const PlanOptions& options, const std::string& expectations) {
  ReplayJudge judge;
  judge.plan_ = plan;
  judge.clause_ = FactInHead(text, "clause");
  std::string_view property = FactInHead(text, "property");
  judge.property_ = property.empty() ? PropertyOfPlanText(text) : TakeTo(property, ",");
  judge.is_of_sweep_ = !FactInHead(text, "finding").empty();
  // The files of `check` and of `sweep` have different formats.
  auto of_check = ReadExpectations(judge.is_of_sweep_ ? "" : expectations,
                                   !options.target.service_command.empty());
  if (!of_check) return Error(of_check.error());
  auto of_sweep = ReadSweepExpectations(judge.is_of_sweep_ ? expectations : "");
  if (!of_sweep) return Error(of_sweep.error());
  judge.expectations_ = std::move(*of_check);
  judge.of_sweep_ = std::move(*of_sweep);
  return judge;
}

ErrorOr<ReplayVerdict> ReplayJudge::VerdictOn(Target& target, const std::string& trace) const {
  if (is_of_sweep_) {
    const auto swept = JudgeAsSweep(target);
    if (!swept) return Error(swept.error());
    if (*swept) return **swept;
  }
  auto verdict = JudgeAsCheck(target, trace);
  if (verdict && verdict->is_finding && target.info().starts_threads)
    return Error(std::string(kCannotJudgeThreads));
  return verdict;
}

ErrorOr<std::optional<ReplayVerdict>> ReplayJudge::JudgeAsSweep(Target& target) const {
  if (plan_.faults.empty() || target.info().live()) return std::nullopt;
  auto report = RepeatSweptPlan(plan_, target, of_sweep_.is_corosync);
  if (!report) return Error(report.error());
  if (!*report) return std::nullopt;
  MarkKnown(**report, of_sweep_.findings);
  ReplayVerdict verdict;
  for (const auto& [id, found] : (*report)->found) {
    if (!verdict.is_finding) verdict = {found.known.empty(), id + "\n  " + found.detail};
  }
  if (!verdict.description.empty()) {
    for (const std::string& line : CrashStackOf(target, plan_))
      verdict.description += "\n    " + line;
  }
  return verdict;
}

std::vector<Observation> ReplayJudge::Observe(Target& target, std::string_view trace,
                                              const ObservationJudge& judge) const {
  const LostDaemons lost = target.AwaitCleanUp();
  JudgeOptions options = JudgeOptionsOf(target.info(), expectations_);
  options.blocks_without_faults = BlocksWithoutFaults(target, plan_);
  std::vector<Observation> all = Judge(plan_, trace, options);
  AddLostService(plan_, lost, target.info().in_world(), judge, all);
  return all;
}

const Observation* ReplayJudge::FailureIn(const std::vector<Observation>& all,
                                          const ObservationJudge& judge) const {
  const Observation* first = nullptr;
  for (const Observation& seen : all) {
    if (!judge.Fails(judge.Of(seen))) continue;
    if (seen.clause == clause_) return &seen;
    if (first == nullptr) first = &seen;
  }
  return first;
}

ErrorOr<ReplayVerdict> ReplayJudge::JudgeAsCheck(Target& target, const std::string& trace) const {
  const TargetInfo& info = target.info();
  const ObservationJudge judge(expectations_, {info.version, info.libqb}, info.real_time);
  const std::string output = target.Output();
  const auto ending = EndingOf(trace);
  const bool breaks_down = ending && BreaksDown(*ending);
  const auto describe = [&](const Observation& seen) {
    Failure failure = FailureOf(plan_, trace, seen, output);
    if (breaks_down) failure.stack = CrashStackOf(target, plan_);
    return fmt::format("{}: {}\n{}", seen.clause, failure.headline,
                       Trimmed(failure.Text("  "), "\n"));
  };
  const std::vector<Observation> all = Observe(target, trace, judge);
  if (const Observation* const failure = FailureIn(all, judge)) {
    if (judge.MustRepeat(*failure, judge.Of(*failure))) {
      const auto again = ErrorOr<std::string>(target.Run(plan_, TraceLevel::kApi));
      if (!again) return Error(again.error());
      if (FailureIn(Observe(target, *again, judge), judge) == nullptr)
        return Error("flaky: a second run in real time did not repeat " + describe(*failure));
    }
    return ReplayVerdict{true, describe(*failure)};
  }
  const auto compared = RunComparingCases(target, property_);
  if (!compared) return Error(compared.error());
  for (const WrittenCase& one : *compared) {
    if (one.seen && judge.Fails(JudgementOf(one, judge)))
      return ReplayVerdict{true, one.clause + ": " + one.detail};
  }
  if (!breaks_down) return ReplayVerdict();
  if (const Observation* const known = KnownBreakdownIn(all, *ending, judge))
    return ReplayVerdict{false, describe(*known)};
  // No clause applies after a fault that is outside the contract, but sweeps know such crashes.
  const auto swept = JudgeAsSweep(target);
  if (!swept) return Error(swept.error());
  if (*swept && !(*swept)->description.empty()) return **swept;
  ReplayVerdict verdict = {true, "the run ended with " + std::string(ending->words)};
  for (const std::string& line : CrashStackOf(target, plan_)) verdict.description += "\n  " + line;
  return verdict;
}

}  // namespace tools
}  // namespace cmapsim
