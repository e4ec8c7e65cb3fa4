#include "tools/commands/program/plan_notes.h"

#include <algorithm>
#include <cstddef>
#include <map>
#include <set>
#include <utility>

#include "conformance/spec/releases/known_releases.h"
#include "sim/core/text.h"
#include "sim/plan/corosync/read_only_keys.h"
#include "sim/plan/fault.h"
#include "sim/plan/trace/line.h"
#include "sim/plan/trace/trace.h"
#include "sim/service/cmap/store.h"
#include "sim/world/corosync/build.h"

namespace cmapsim {
inline namespace tools {
namespace {

constexpr size_t kMostOfAKind = 10;

using Notes = std::vector<std::string>;

void AppendNotesUpToLimit(Notes& notes, const Notes& of_a_kind, std::string_view what) {
  const size_t listed = std::min(of_a_kind.size(), kMostOfAKind);
  notes.insert(notes.end(), of_a_kind.begin(), of_a_kind.begin() + static_cast<ptrdiff_t>(listed));
  if (listed < of_a_kind.size())
    notes.push_back(std::to_string(of_a_kind.size() - listed) + " more " + std::string(what));
}

std::string NoteOfNoEffect(const std::string& what, std::string_view why) {
  return what + " had no effect: " + std::string(why);
}

std::string DescribeStep(const Step& step) {
  std::string text = "step " + std::to_string(step.id) + ", " + std::string(OpName(step.op));
  if (step.by == Actor::kPeer) text += " by a peer";
  if (step.by == Actor::kService) text += " by the service";
  return text;
}

// The results of others' steps, by step.
std::map<int64_t, std::string_view> ResultsOfOtherActors(std::string_view trace) {
  std::map<int64_t, std::string_view> results;
  while (!trace.empty()) {
    const TraceLine line = TakeLine(trace);
    if (line.mark != '@') continue;
    std::string_view rest = line.rest;
    const auto step = ParseNumber<int64_t>(TakeWord(rest));
    TakeWord(rest);  // skip the operation's name
    if (step) results[*step] = TakeWord(rest);
  }
  return results;
}

// Advice for a step of others that was refused; empty if there is none.
std::string AdviceOnRefusedStep(const Step& step, std::string_view result, const PlanUse& use) {
  if (result != "CS_ERR_ACCESS" || !step.key || !ServiceMay(step.op)) return {};
  if (use.service == PlanUse::kRealOfLibrary || use.service == PlanUse::kRealOfProgram)
    return "; with a real corosync, a client performs this step, and clients cannot change " +
           *step.key;
  if (step.by != Actor::kPeer) return {};
  return "; clients cannot change " + *step.key + ", so use `by: service`";
}

bool EndsOrStopsService(const FaultRow* row) {
  using enum FaultMeaning;
  constexpr FaultMeaning kOfProcess[] = {kKills, kRestarts, kStops, kPauses};
  return row != nullptr && std::ranges::count(kOfProcess, row->meaning) > 0;
}

// Follows the service through a trace, while only steps change its state.
class ServiceLife {
 public:
  explicit ServiceLife(const PlanUse& use) : is_real_(use.service == PlanUse::kRealOfProgram) {}

  void ObserveLine(const TraceLine& line) {
    if (line.mark == '*' && EndsOrStopsService(FindFaultRow(line.Word(1)))) is_known_ = false;
    if (line.mark != '|' || line.Word(0) != "corosync") return;
    const std::string_view word = line.Word(1);
    if ((word == "dies" && state_ != kDead) || (word == "stops" && state_ != kStopped) ||
        (word == "starts" && state_ == kDead)) {
      is_known_ = false;
    }
  }

  // Returns why the step has no effect. Empty: it may have one.
  std::string_view WhyStepHasNoEffect(const Step& step) {
    // Record whether a reload adds a node, because that node does not run until a step starts it.
    for (const FirstKey& one : step.keys) adds_nodes_ = adds_nodes_ || one.key.ends_with(".nodeid");
    if (step.op == Op::kMember && is_real_) {
      const bool changes =
          step.joined ? left_.erase(step.node) > 0 : left_.insert(step.node).second;
      if (changes || !is_known_ || has_acted_ || adds_nodes_) return {};
      return step.joined ? "the node was already running" : "the node had already left";
    }
    if (step.op != Op::kService) return {};
    has_acted_ = true;
    const State before = std::exchange(state_, StateAfter(step.action));
    if (state_ != before || !is_known_) return {};
    if (state_ == kRunning) return "the service was already running";
    return state_ == kStopped ? "the service was already stopped" : "the service was not running";
  }

 private:
  enum State : uint8_t { kRunning, kStopped, kDead };

  [[nodiscard]] State StateAfter(ServiceAction action) const {
    if (action == ServiceAction::kStart) return state_ == kDead ? kRunning : state_;
    if (action == ServiceAction::kKill || state_ == kDead) return kDead;
    return action == ServiceAction::kStop ? kStopped : kRunning;
  }

  const bool is_real_;
  State state_ = kRunning;
  bool is_known_ = true;
  bool has_acted_ = false;  // on the first node, whose id the plan does not have
  bool adds_nodes_ = false;
  std::set<uint32_t> left_;
};

Notes NotesOnIneffectiveSteps(const Plan& plan, std::string_view trace, const PlanUse& use) {
  const std::vector<const Step*> steps = StepsById(plan);
  std::set<int32_t> outside_reactions;
  for (const Step& step : plan.steps) outside_reactions.insert(step.id);
  Notes notes;
  ServiceLife life(use);
  while (!trace.empty()) {
    const TraceLine line = TakeLine(trace);
    life.ObserveLine(line);
    if (line.mark != '@') continue;
    const size_t id = ParseNumber<size_t>(line.Word(0)).value_or(steps.size());
    if (id >= steps.size()) continue;
    const Step& step = *steps[id];
    const std::string_view why = life.WhyStepHasNoEffect(step);
    if (!why.empty() && !step.optional && outside_reactions.contains(step.id))
      notes.push_back(NoteOfNoEffect(DescribeStep(step) + ",", why));
  }
  return notes;
}

// A real corosync has the keys of its own configuration, which the plan does not show.
Notes NotesOnIneffectiveDeletions(const Plan& plan, const PlanUse& use) {
  const auto deletes = [](const Step& step) { return !step.deleted.empty(); };
  if (use.service == PlanUse::kRealOfProgram) return {};
  Notes notes;
  for (const std::string& name : cmap::IdleRemovals(plan))
    notes.push_back(
        NoteOfNoEffect(name + " in `removed_keys`", "a newly started corosync has no such key"));
  if (std::ranges::none_of(plan.steps, deletes)) return notes;
  std::set<std::string> keys;
  cmap::FirstKeysOf(plan).ForEach(
      [&keys](std::string_view key, const auto&) { keys.emplace(key); });
  for (const Step* const step : StepsById(plan)) {
    if (step->key) keys.insert(*step->key);
    for (const FirstKey& added : step->keys) keys.insert(added.key);
  }
  for (const Step& step : plan.steps) {
    for (const std::string& name : step.deleted) {
      const auto next = keys.lower_bound(name);
      if (next != keys.end() && (name.ends_with('.') ? next->starts_with(name) : *next == name))
        continue;
      notes.push_back(NoteOfNoEffect("deleting " + name + " in " + DescribeStep(step) + ",",
                                     "there is no such key"));
    }
  }
  return notes;
}

Notes NotesOnIneffectiveSwitches(const Schedule& schedule, std::string_view trace) {
  std::multiset<std::pair<int64_t, int64_t>> taken;  // the task, and the call
  bool has_any = false;
  while (!trace.empty()) {
    const TraceLine line = TakeLine(trace);
    if (line.mark != '|' || line.Word(0) != "switch") continue;
    const int64_t at = NumberIn(line.rest, "at").value_or(Switch::kAtCreation);
    taken.emplace(NumberIn(line.rest, "to").value_or(-1), at);
    has_any = has_any || at != Switch::kAtCreation;
  }
  Notes notes;
  if (schedule.one_in > 0 && !has_any)
    notes.push_back(NoteOfNoEffect("`schedule.one_in`", "the run never switched threads"));
  for (size_t i = 0; i < schedule.switches.size(); ++i) {
    const Switch& wanted = schedule.switches[i];
    // Accept a later call too, because a switch is postponed if another happens at the same call.
    const auto found = taken.lower_bound({wanted.task, wanted.at});
    if (found != taken.end() && found->first == wanted.task) {
      taken.erase(found);
      continue;
    }
    notes.push_back(NoteOfNoEffect("thread switch " + std::to_string(i) + " in `schedule`",
                                   "task " + std::to_string(wanted.task) +
                                       " was not runnable at that call, or the run ended earlier"));
  }
  return notes;
}

// What a real corosync beside a program cannot do.
Notes NotesOnWhatRealCorosyncIgnores(const Plan& plan) {
  Notes notes;
  const std::vector<FirstKey>& keys = plan.keys ? *plan.keys : plan.added_keys;
  if (plan.keys && (keys.empty() || std::ranges::count(keys, kIcmap, &FirstKey::map) > 0)) {
    notes.emplace_back(
        "`keys` cannot replace the initial keys of a real corosync; use `added_keys`");
  }
  for (const FirstKey& first : keys) {
    if (first.map != kIcmap) {
      notes.push_back("the statistic " + first.key +
                      " was not set: a real corosync computes its own statistics");
    } else if (first.read_only && !IsReadOnlyInCorosync(first, plan.corosync)) {
      notes.push_back(NoteOfNoEffect("`read_only` for " + first.key,
                                     "a real corosync decides which keys are read-only"));
    }
  }
  for (const Step& step : plan.steps) {
    if (step.name.empty()) continue;
    const bool is_member = step.op == Op::kMember;
    notes.push_back(
        NoteOfNoEffect((is_member ? "`address` in " : "`name` in ") + DescribeStep(step) + ",",
                       is_member ? "a real node gets its address from --config"
                                 : "a real corosync uses the actual process name"));
  }
  return notes;
}

Notes IgnoredSettings(const Plan& plan, const PlanUse& use) {
  Notes notes;
  if (plan.clock_jumps && use.service != PlanUse::kRealOfLibrary) {
    notes.push_back(
        NoteOfNoEffect("`clock.jumps`", "it applies only to library tests with a real service"));
  }
  const bool is_of_library = !std::ranges::all_of(plan.steps, &IsOtherStep);
  if (plan.watch_process && !is_of_library)
    notes.push_back(NoteOfNoEffect("`watch_process`", "it applies only to library tests"));
  if (plan.schedule.at_copies && (!is_of_library || use.service != PlanUse::kSimulated))
    notes.push_back(NoteOfNoEffect("`at_copies`",
                                   "it applies only to library tests with the simulated service"));
  if (use.service == PlanUse::kSimulated) return notes;
  const bool is_served = use.service == PlanUse::kOfServe;
  if (!is_served && plan.corosync != kUsualRelease &&
      FindRelease(JudgedVersion(
          CorosyncVersion(use.build.daemon, use.build.libraries).value_or(""))) != plan.corosync) {
    notes.push_back(NoteOfNoEffect("`corosync: " + std::string(RowOf(plan.corosync).version) + "`",
                                   "only the simulated service can emulate a version"));
  }
  if (use.service == PlanUse::kRealOfProgram) {
    AppendNotesUpToLimit(notes, NotesOnWhatRealCorosyncIgnores(plan), "settings had no effect");
    return notes;
  }
  const std::string_view why = is_served
                                   ? "`serve` uses the real clock"
                                   : "library tests support it only with the simulated service";
  if (plan.clock_reading_ns.value_or(0) > 0) notes.push_back(NoteOfNoEffect("`clock`", why));
  if (plan.horizon_ns > 0) notes.push_back(NoteOfNoEffect("`horizon`", why));
  return notes;
}

}  // namespace

PlanUse PlanUseForProgram(const std::optional<CorosyncSetup>& corosync) {
  if (!corosync) return {.shows_switches = true};
  return {.service = PlanUse::kRealOfProgram, .build = corosync->build, .shows_switches = true};
}

PlanReview ReviewPlan(const Plan& plan, std::string_view trace, const PlanUse& use,
                      std::optional<Nanos> until_ns) {
  Notes never;
  for (const size_t i : NeverInjected(trace, plan.faults.size())) {
    if (plan.faults[i].optional) continue;
    never.push_back(
        "fault " + std::to_string(i) + ", " + FaultName(plan.faults[i]) +
        ", was never injected: the run did not reach it, or it would have had no effect");
  }
  const std::map<int64_t, std::string_view> results = ResultsOfOtherActors(trace);
  Notes failed;
  Notes failed_reads;  // they have happened, because a read is not meant to change anything
  Notes unreached;
  Notes too_late;
  for (const Step& step : plan.steps) {
    if (!IsOtherStep(step) || step.optional) continue;
    const auto result = results.find(step.id);
    if (result == results.end()) {
      Notes& list = until_ns && step.after_ns >= until_ns ? too_late : unreached;
      list.push_back(DescribeStep(step) + ", was never reached: the run ended earlier");
    } else if (result->second != "CS_OK") {
      Notes& list = EffectOf(step.op) == OpEffect::kReads ? failed_reads : failed;
      list.push_back(DescribeStep(step) + ", failed: " + std::string(result->second) +
                     AdviceOnRefusedStep(step, result->second, use));
    }
  }
  Notes missed;
  AppendNotesUpToLimit(missed, never, "faults were never injected");
  AppendNotesUpToLimit(missed, failed, "steps failed");
  AppendNotesUpToLimit(missed, NotesOnIneffectiveSteps(plan, trace, use), "steps had no effect");
  AppendNotesUpToLimit(missed, unreached, "steps were never reached");
  Notes notes = IgnoredSettings(plan, use);
  AppendNotesUpToLimit(notes, failed_reads, "read steps failed");
  AppendNotesUpToLimit(notes, NotesOnIneffectiveDeletions(plan, use), "deletions had no effect");
  AppendNotesUpToLimit(notes, too_late, "steps are scheduled after --until");
  if (use.shows_switches && plan.schedule != Schedule())
    AppendNotesUpToLimit(notes, NotesOnIneffectiveSwitches(plan.schedule, trace),
                         "switches had no effect");
  return {std::move(missed), std::move(notes)};
}

std::vector<std::string> PlanNotes(const Plan& plan, std::string_view trace, const PlanUse& use) {
  const PlanReview review = ReviewPlan(plan, trace, use);
  Notes notes = review.notes;
  notes.insert(notes.end(), review.missed.begin(), review.missed.end());
  return notes;
}

}  // namespace tools
}  // namespace cmapsim
