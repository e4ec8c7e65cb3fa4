#include "tools/commands/program/plan_notes.h"

#include <algorithm>
#include <cstddef>
#include <set>
#include <utility>

#include "conformance/spec/releases/known_releases.h"
#include "sim/core/text.h"
#include "sim/plan/corosync/read_only_keys.h"
#include "sim/plan/fault.h"
#include "sim/plan/trace/line.h"
#include "sim/plan/trace/trace.h"
#include "sim/service/cmap/store.h"
#include "sim/service/model/configured_keys.h"
#include "sim/world/corosync/build.h"

namespace cmapsim {
inline namespace tools {
namespace {

using Notes = std::vector<std::string>;

// A real corosync has the keys of its own configuration, which the plan does not show.
Notes NotesOnIneffectiveDeletions(const Plan& plan, const PlanUse& use) {
  const auto deletes = [](const Step& step) { return !step.deleted.empty(); };
  if (use.service == PlanService::kRealOfProgram) return {};
  Notes notes;
  for (const std::string& name : cmap::IdleRemovals(plan))
    notes.push_back(
        NoteOfNoEffect(name + " in `removed_keys`", "a newly started corosync has no such key"));
  if (std::ranges::none_of(plan.steps, deletes)) return notes;
  std::set<std::string> keys;
  model::FirstKeysWithCluster(plan).ForEach(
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
  if (plan.clock_jumps && use.service != PlanService::kRealOfLibrary) {
    notes.push_back(
        NoteOfNoEffect("`clock.jumps`", "it applies only to library tests with a real service"));
  }
  if (use.service != PlanService::kRealOfLibrary &&
      std::ranges::any_of(StepsById(plan), &Step::orderly)) {
    notes.push_back(
        NoteOfNoEffect("`orderly`", "it applies only to library tests with a real service"));
  }
  const bool is_of_library = !std::ranges::all_of(plan.steps, &IsOtherStep);
  if (plan.watch_process && !is_of_library)
    notes.push_back(NoteOfNoEffect("`watch_process`", "it applies only to library tests"));
  if (plan.schedule.at_copies && (!is_of_library || use.service != PlanService::kSimulated))
    notes.push_back(NoteOfNoEffect("`at_copies`",
                                   "it applies only to library tests with the simulated service"));
  if (use.service == PlanService::kSimulated) return notes;
  const bool is_served = use.service == PlanService::kOfServe;
  if (!is_served && plan.corosync != kUsualRelease &&
      FindRelease(JudgedVersion(
          CorosyncVersion(use.build.daemon, use.build.libraries).value_or(""))) != plan.corosync) {
    notes.push_back(NoteOfNoEffect("`corosync: " + std::string(RowOf(plan.corosync).version) + "`",
                                   "only the simulated service can emulate a version"));
  }
  if (use.service == PlanService::kRealOfProgram) {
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
  return {.service = PlanService::kRealOfProgram, .build = corosync->build, .shows_switches = true};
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
  Notes missed;
  AppendNotesUpToLimit(missed, never, "faults were never injected");
  const StepReview steps = ReviewSteps(plan, trace, use.service, until_ns);
  missed.insert(missed.end(), steps.missed.begin(), steps.missed.end());
  Notes notes = IgnoredSettings(plan, use);
  AppendNotesUpToLimit(notes, steps.failed_reads, "read steps failed");
  AppendNotesUpToLimit(notes, NotesOnIneffectiveDeletions(plan, use), "deletions had no effect");
  AppendNotesUpToLimit(notes, steps.too_late, "steps are scheduled after --until");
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
