#include "conformance/cluster/judge/cluster_judge.h"

#include <algorithm>
#include <array>
#include <utility>

#include "conformance/cluster/clauses.h"
#include "conformance/cluster/pacemaker/stand_ins.h"
#include "sim/core/text.h"

namespace cmapsim {
inline namespace cluster {

ClusterJudge::ClusterJudge(ClusterCase judged)
    : case_(std::move(judged)), trace_(ReadEvents(case_.plan, {})) {
  judges_.push_back(MakeDaemonJudge(case_, verdicts_));
  judges_.push_back(MakeCommandJudge(case_, verdicts_));
  judges_.push_back(MakeCallJudge(case_, verdicts_));
  judges_.push_back(MakeReloadJudge(case_, verdicts_));
  judges_.push_back(MakeMembersJudge(case_, trace_, recoveries_, verdicts_));
  judges_.push_back(MakeVotesJudge(case_, trace_, verdicts_));
  judges_.push_back(MakeTimeJudge(case_, trace_, recoveries_, verdicts_));
  judges_.push_back(MakePowerJudge(case_, trace_, verdicts_));
  if (!case_.plan.cib.empty()) judges_.push_back(MakeResourceJudge(case_, trace_, verdicts_));
}

void ClusterJudge::Read(std::string_view lines) {
  while (!lines.empty() && !trouble()) {
    auto event = ReadEvent(case_.plan, TakeTo(lines, "\n"));
    if (!event) continue;
    is_over_ = is_over_ || event->kind == EventKind::kOver;
    if (event->kind == EventKind::kKeys) {
      event->at = now_;
    } else if (is_over_) {
      continue;
    } else {
      now_ = event->at;
      if (event->kind == EventKind::kGot) {
        trace_.events.push_back(std::move(*event));
        continue;
      }
      Keep(*event);
    }
    recoveries_.Take(*event);
    for (const auto& judge : judges_) judge->Take(*event);
    AddVerdicts();
  }
}

void ClusterJudge::Finish(const std::string& ending) {
  using enum EventKind;
  const auto has = [&](EventKind kind) { return trace_.First(kind) != nullptr; };
  const bool whole = std::ranges::any_of(std::array{kCalm, kRestless, kUnjudged}, has);
  if (ending == "exit 0" && !whole && !has(kStorm)) {
    verdicts_.GiveUp(
        {"the run has more events than a trace holds; expected a shorter plan, or less talk"});
  }
  for (const auto& judge : judges_) judge->Finish(now_, whole && !trouble());
  if (case_.plan.talk != Talk::kNone) JudgeGroup(trace_, recoveries_, verdicts_);
  if (trouble()) {
    verdicts_.LeaveOut({now_}, kRestOfRun, trouble()->line);
  } else if (ending != "exit 0") {
    verdicts_.FindIn(kEndOfWorld, {now_}, "run.ends", "the world ends with " + ending);
    verdicts_.LeaveOut({now_}, kRestOfRun, "the world has ended");
  } else if (has(kStorm)) {
    verdicts_.LeaveOut({now_}, kRestOfRun, "a storm of datagrams ends the run");
  }
  AddVerdicts();
}

void ClusterJudge::AddVerdicts() {
  for (ClusterEvent& event : verdicts_.Take()) {
    const std::string id = event.text.substr(0, event.text.find(' '));
    const auto allows = [&](const std::string& glob) { return MatchesId(glob, id); };
    if (event.kind == EventKind::kFinding && std::ranges::any_of(case_.plan.allow, allows)) {
      event = {event.at, event.node, EventKind::kRemark, {}, "allowed: " + event.text};
    }
    Keep(std::move(event));
  }
}

// The judges read an event as it is, but nobody else does.
void ClusterJudge::Keep(ClusterEvent event) {
  const bool is_ours = event.kind == EventKind::kStep || event.kind == EventKind::kResource;
  if (!case_.secrets.empty() && !is_ours) {
    const size_t id = event.kind == EventKind::kFinding ? event.text.find(' ') : 0;
    event.text = event.text.substr(0, id) + WithoutSecrets(event.text.substr(id), case_.secrets);
  }
  trace_.events.push_back(std::move(event));
}

std::optional<ClusterTrouble> ClusterJudge::trouble() const {
  const std::optional<ClusterTrouble>& raw = verdicts_.trouble();
  if (!raw) return raw;
  return ClusterTrouble{WithoutSecrets(raw->line, case_.secrets),
                        WithoutSecrets(raw->details, case_.secrets)};
}

}  // namespace cluster
}  // namespace cmapsim
