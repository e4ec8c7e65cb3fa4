#include "conformance/cluster/judge/cluster_judge.h"

#include <algorithm>
#include <array>
#include <utility>

#include "conformance/cluster/pacemaker/stand_ins.h"
#include "sim/cluster/trace/corosync_log.h"
#include "sim/core/lists.h"
#include "sim/core/text.h"

namespace cmapsim {
inline namespace cluster {

ClusterJudge::ClusterJudge(ClusterCase judged) : all_{std::move(judged)} {
  const ClusterPlan& plan = case_.plan;
  for (const PlannedNode& node : plan.nodes) trace_.names.push_back(node.name);
  for (JudgeMaker* const make :
       {MakeRealTimeJudge, MakeDaemonJudge, MakeCommandJudge, MakeCallJudge, MakeReloadJudge,
        MakeMembersJudge, MakeVotesJudge, MakeTimeJudge, MakeStatusJudge, MakeLinkJudge,
        MakeJoinJudge, MakePowerJudge, MakeGrowthJudge, MakeQuorumtoolJudge})
    judges_.push_back(make(all_));
  if (plan.talk == ProbeTraffic::kNone)
    verdicts_.Suspend(0, "group.*", "the plan has `talk: none`");
  if (plan.cib.empty()) {
    verdicts_.Suspend(0,
                      plan.once.empty()
                          ? "resource.*,fencing.fails"
                          : "resource.nowhere,resource.place,resource.outage,fencing.fails",
                      "the plan has no CIB");
  } else {
    judges_.push_back(MakeResourceJudge(all_));
  }
}

void ClusterJudge::Read(std::string_view lines) {
  while (!lines.empty() && !problem()) {
    auto event = ReadEvent(case_.plan, TakeTo(lines, "\n"));
    if (!event) continue;
    is_over_ = is_over_ || event->kind == EventKind::kOver;
    if (event->kind == EventKind::kKeys) {
      event->at = now_;
    } else if (is_over_) {
      continue;
    }
    now_ = event->at;
    // Only store CPG messages: they are most of the events, and only JudgeGroup reads them.
    if (event->kind == EventKind::kGot) {
      trace_.events.push_back(std::move(*event));
      continue;
    }
    TakeEvent(*event);
    TakeSimulatedEffects(*event);
    const auto* const log = event->If<ev::Log>();
    const auto says = log ? MeaningOfLog(log->line) : std::nullopt;
    if (const auto* const bad = event->If<ev::BadFile>()) has_bad_file_ = bad->is_in_place;
    // Hide the reload of a bad file from the judges, so that they still expect the old settings.
    constexpr std::array kOfReload = {LogMeaning::kReloads, LogMeaning::kRefusesReload,
                                      LogMeaning::kIgnoresSetting};
    if (says && !(has_bad_file_ && IsListed(says->meaning, kOfReload))) TakeEvent({*event, *says});
  }
}

void ClusterJudge::TakeEvent(const ClusterEvent& event) {
  if (IsOfService(event.If<ev::Output>(), Service::kSimulation)) {
    scheduler_output_ += event.As<ev::Output>().line;
  } else if (event.kind != EventKind::kKeys) {
    AddToTrace(event);
  }
  all_.recoveries.TakeEvent(event, all_.cluster);
  for (const auto& judge : judges_) judge->BeforeEvent(event);
  all_.cluster.TakeEvent(event);
  for (const auto& judge : judges_) judge->TakeEvent(event);
  for (ClusterEvent& verdict : verdicts_.TakeNew()) AddToTrace(std::move(verdict));
}

// In real time, the effects of commands come from a simulated run. Each is taken right at the step
// before it, which is safe because an effect only excuses later events.
void ClusterJudge::TakeSimulatedEffects(const ClusterEvent& event) {
  const auto* const step = event.If<ev::Step>();
  if (step == nullptr && event.kind != EventKind::kFormed) return;
  for (auto [at, end] = case_.simulated_effects.equal_range(step ? step->index + 1 : 0); at != end;
       ++at) {
    ClusterEvent effect = at->second;
    effect.at = event.at;
    TakeEvent(effect);
  }
}

void ClusterJudge::Finish(const RunEnding& ending) {
  using enum EventKind;
  const auto has = [&](EventKind kind) { return trace_.First(kind) != nullptr; };
  const bool whole = std::ranges::any_of(std::array{kCalm, kRestless, kUnjudged}, has);
  if (ending.status == 0 && !whole && !has(kStorm)) {
    verdicts_.GiveUp(
        {"the run has too many events for a trace; shorten the plan, or reduce `talk`"});
  }
  for (const auto& judge : judges_) judge->Finish(now_, whole && !problem());
  if (case_.plan.talk != ProbeTraffic::kNone) JudgeGroup(trace_, all_.recoveries, verdicts_);
  const auto leave_rest = [&](const std::string& why) {
    verdicts_.LeaveOut({now_}, NotJudgedReason::kAsked, "*", "the rest of the run", why);
  };
  if (problem()) {
    leave_rest(problem()->line);
  } else if (ending.status != 0) {
    verdicts_.FindIn(AnyNode::kEndsWorld, {now_}, "run.ends",
                     "the simulation ends early (" + ending.text + ")");
    leave_rest("the simulation ended early");
  } else if (has(kStorm)) {
    leave_rest("a datagram storm ended the run");
  }
  for (ClusterEvent& verdict : verdicts_.TakeNew()) AddToTrace(std::move(verdict));
}

// The judges read the original event, but the trace that users see must not contain secrets.
void ClusterJudge::AddToTrace(ClusterEvent event) {
  if (!case_.secrets.empty())
    event.ChangeTexts([&](std::string& text) { text = WithoutSecrets(text, case_.secrets); });
  trace_.events.push_back(std::move(event));
}

std::optional<ClusterProblem> ClusterJudge::problem() const {
  const std::optional<ClusterProblem>& raw = verdicts_.problem();
  if (!raw) return raw;
  return ClusterProblem{WithoutSecrets(raw->line, case_.secrets),
                        WithoutSecrets(raw->details, case_.secrets)};
}

}  // namespace cluster
}  // namespace cmapsim
