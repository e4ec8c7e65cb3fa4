#include "conformance/cluster/run/regressions/repeats.h"

#include <algorithm>
#include <utility>

#include "conformance/cluster/generate/variations.h"
#include "conformance/cluster/judge/spec/clauses.h"
#include "conformance/cluster/plan/plan_text.h"
#include "conformance/cluster/report/compare_ids.h"
#include "conformance/cluster/run/in_processes.h"
#include "conformance/cluster/run/node_configuration.h"
#include "conformance/report/progress.h"
#include "conformance/targets/interruption.h"
#include "sim/core/lists.h"

namespace cmapsim {
inline namespace cluster {
namespace {

constexpr int64_t kRepeats = 8;
constexpr int64_t kVariations = 24;
constexpr int64_t kMostVariations = 96;

// Variation 0 is the plan itself.
ClusterPlan WithOtherDelays(ClusterPlan plan, int64_t variation) {
  plan.seed += static_cast<uint64_t>(variation);
  if (variation != 0 && plan.jitter == 0) {
    plan.jitter = plan.latency / 2;
    plan.ordered = true;
  }
  return plan;
}

// The plan saved with a finding of old results. Empty: its text cannot be parsed.
std::vector<ClusterPlan> SavedPlanOf(const ClusterFinding& finding) {
  const auto plan = ParseClusterPlan(
      finding.plan, finding.id,
      [](const std::string&) -> ErrorOr<std::vector<std::string>> { return Error(""); });
  return plan ? std::vector{*plan} : std::vector<ClusterPlan>();
}

// Whether a run without the finding could have shown it.
bool CouldHaveShownFinding(const ClusterFinding& finding, const ClusterRun& run) {
  const auto was_judged = [](const ClauseResult& result) {
    return result.is_judged() || (result.verdict != Verdict::kSkipped && result.judged_until > 0);
  };
  return !run.problem && run.trace.findings("daemon.crash").empty() &&
         std::ranges::any_of(ResultsOfClauses(run.trace, std::string(ClauseOfId(finding.id))),
                             was_judged);
}

}  // namespace

RunsOnBoth CountOnBoth(const VariationCounter& build, const VariationCounter& reference,
                       bool is_common) {
  RunsOnBoth both = {build(0, kVariations), reference(0, kVariations)};
  if (!both.are_compared() || (both.on_build.showing == 0 && !is_common) ||
      both.on_reference.showing > 0 || both.on_build.Exceed(both.on_reference))
    return both;
  const auto add = [](const VariationCounter& count, RepeatedRuns& sum) {
    const RepeatedRuns more = count(kVariations, kMostVariations);
    sum = {sum.runs + more.runs, sum.showing + more.showing};
  };
  add(build, both.on_build);
  add(reference, both.on_reference);
  return both;
}

// Returns which ids count as this finding in a repetition. The part of an id after its clause
// varies with the timing, so any id of the clause does. A known defect matches only itself, because
// both builds have it, and it would hide a new one.
Repeater::IdFilter Repeater::IdFilterFor(const ClusterFinding& finding) const {
  return [this, own = finding.id](const std::string& id) {
    return id == own ||
           (ClauseOfId(id) == ClauseOfId(own) && !expected_.IsKnown(id) && !expected_.IsKnown(own));
  };
}

RepeatedRuns Repeater::CountRuns(int64_t runs, const std::function<ClusterPlan(int64_t)>& plan_of,
                                 const ClusterFinding& finding, const IdFilter& counts,
                                 const Builds& builds) {
  RepeatedRuns repeats;
  if (!done_ || WasInterrupted()) return repeats;
  const auto run_one = [&](int64_t i) {
    const auto run = RunCluster(plan_of(i), builds);
    const bool shows = run && std::ranges::any_of(run->trace.findings(), counts, &ev::Finding::id);
    const Verdict verdict = shows                                         ? Verdict::kFail
                            : run && CouldHaveShownFinding(finding, *run) ? Verdict::kPass
                                                                          : Verdict::kSkipped;
    // The verdict is one byte. The id of a new crash may follow it.
    std::string result(1, static_cast<char>(verdict));
    for (const ev::Finding& one : run ? run->trace.findings() : std::vector<ev::Finding>()) {
      if (IsIdOfCrash(one.id) && !expected_.IsKnown(one.id)) return result + one.id;
    }
    return result;
  };
  Progress progress(stderr);
  progress.BeginPhase(&builds == &builds_ ? "repeating" : "repeating on the reference");
  done_ = InProcesses(runs, jobs_, run_one, [&](int64_t i, const std::string& result) {
    const bool has_crash = !result.empty() && IsIdOfCrash(result.substr(1));
    const Verdict verdict =
        result.size() == 1 || has_crash ? static_cast<Verdict>(result[0]) : Verdict::kSkipped;
    if (has_crash && &builds == &builds_) crashes_.emplace(result.substr(1), plan_of(i));
    repeats.runs += verdict != Verdict::kSkipped ? 1 : 0;
    repeats.showing += verdict == Verdict::kFail ? 1 : 0;
    progress.Update(i + 1, runs);
    return true;
  });
  return repeats;
}

// Both the moment and the delays vary. Otherwise a build that is only a little slower could lose
// the same race each time.
VariationCounter Repeater::Variations(std::vector<ClusterPlan> plans, const ClusterFinding& finding,
                                      const Builds& builds) {
  return [this, all = std::move(plans), &finding, &builds](int64_t first, int64_t end) {
    const auto plan_of = [&](int64_t i) {
      const int64_t variation = first + i + 1;
      const ClusterPlan& plan = all[static_cast<size_t>(variation) % all.size()];
      const Timing timing = RulesOf(plan, ConfigurationFor(plan, builds_).value_or("")).timing;
      return VariedPlan(WithOtherDelays(plan, variation), timing, variation);
    };
    return CountRuns(all.empty() ? 0 : end - first, plan_of, finding, IdFilterFor(finding), builds);
  };
}

RepeatedRuns Repeater::CountWithDelays(const ClusterFinding& finding, int64_t first,
                                       const Builds& builds) {
  const std::vector<ClusterPlan> plans = SavedPlanOf(finding);
  return CountRuns(
      plans.empty() ? 0 : kRepeats,
      [&](int64_t i) { return WithOtherDelays(plans.front(), first + i); }, finding,
      [&](const std::string& id) { return id == finding.id; }, builds);
}

bool Repeater::IsInReferenceToo(const ClusterFinding& finding) {
  const Builds& reference = reference_->builds;
  if (reference.sha256 == builds_.sha256 && reference.first.libraries == builds_.first.libraries)
    return false;
  // Only a reference that the user has named can excuse a finding, and only one that is no crash
  // and comes from written plans alone. If the reference is the build of the old results, the
  // comparison with those results decides instead.
  if (!reference_->is_named || reference_->comes_from_old_results || IsIdOfCrash(finding.id) ||
      finding.runs != std::ssize(finding.written_plans) ||
      finding.runs != std::ssize(finding.numbers) || !done_) {
    return false;
  }
  const auto words_on = [&](const Builds& builds, int64_t i) {
    const auto run =
        RunCluster(search_.plan_of(finding.numbers[static_cast<size_t>(i)] - 1), builds);
    std::string words;
    for (const ev::Finding& one : run ? run->trace.findings() : std::vector<ev::Finding>()) {
      if (one.id == finding.id) words += one.text;
    }
    return words;
  };
  const auto common_id = [&](int64_t i) {
    const std::string words = words_on(reference, i);
    return !words.empty() && words == words_on(builds_, i) ? finding.id : "";
  };
  int64_t same = 0;
  done_ = InProcesses(finding.runs, jobs_, common_id, [&](int64_t, const std::string& id) {
    same += id == finding.id ? 1 : 0;
    return id == finding.id;
  });
  return same == finding.runs;
}

void Repeater::Compare(ClusterFinding& finding) {
  if (!reference_ || !expected_.Counts(finding)) return;
  if (IsInReferenceToo(finding)) {
    finding.known =
        "The reference build fails in the same way on " + Few(finding.written_plans, 3) + ".";
    finding.is_expected = true;
  }
  if (expected_.AlwaysCounts(finding)) return;
  std::vector<ClusterPlan> plans;
  for (const int64_t number : finding.numbers) plans.push_back(search_.plan_of(number - 1));
  const RunsOnBoth both =
      CountOnBoth(Variations(plans, finding, builds_),
                  Variations(plans, finding, reference_->builds), !finding.is_rare());
  if (!done_ || WasInterrupted()) return;
  lacks_reference_ |= !both.on_reference.are_enough();
  if (!both.are_compared()) return;
  finding.repeats = both;
  expected_.MarkIfByChance(finding);
}

void Repeater::RepeatPresentFinding(ClusterFinding& finding) {
  const bool is_written = !finding.written_plans.empty();
  if (finding.is_expected) {
    // Repeat a known defect only for a written plan, because no other can show that it is back.
    if (!is_written || old_builds() == nullptr) return;
    finding.repeats = CountOnBoth(Variations(SavedPlanOf(finding), finding, builds_),
                                  Variations(SavedPlanOf(finding), finding, *old_builds()));
    return;
  }
  if (finding.is_rare()) finding.repeats.on_build = CountWithDelays(finding, 1, builds_);
  if (old_builds() != nullptr)
    finding.repeats.on_reference = CountWithDelays(finding, 0, *old_builds());
  expected_.MarkIfByChance(finding);
}

RunsOnBoth Repeater::RepeatAbsentFinding(const ClusterFinding& old) {
  const VariationCounter on_build = Variations(SavedPlanOf(old), old, builds_);
  if (old_builds() == nullptr) return {on_build(0, kVariations)};
  const RunsOnBoth swapped =
      CountOnBoth(Variations(SavedPlanOf(old), old, *old_builds()), on_build);
  return {swapped.on_reference, swapped.on_build};
}

void Repeater::Finish(RecordedTarget& results, const RecordedTarget* old) {
  ClusterTally& tally = results.clusters;
  tally.lacks_reference = lacks_reference_;
  if (reference_) tally.reference = reference_->builds.first.daemon;
  if (old_builds() != nullptr) tally.old_build_sha256 = old_builds()->sha256;
  for (ClusterFinding& finding : tally.findings) {
    const bool is_old = old != nullptr && FindingWithId(*old, finding.id) != nullptr;
    if (!is_old && !finding.repeats.are_compared()) RepeatPresentFinding(finding);
  }
  for (size_t i = 0; old != nullptr && i < old->clusters.findings.size(); ++i) {
    const ClusterFinding& earlier = old->clusters.findings[i];
    const bool is_judged = tally.clauses.contains(std::string(ClauseOfId(earlier.id)));
    if (is_judged && FindingWithId(results, earlier.id) == nullptr)
      tally.absent[earlier.id] = RepeatAbsentFinding(earlier);
  }
  if (!done_) results.problem = done_.error();
}

void Repeater::AddCrashes(ClusterSearchSettings settings, RecordedTarget& results) const {
  const std::string glob = settings.clause;
  settings.limits = {};
  settings.compare = [](ClusterFinding&) {};
  for (const auto& crash : crashes_) {
    settings.clause = crash.first;
    if (!MatchesId(glob, crash.first) || FindingWithId(results, crash.first) != nullptr) continue;
    const ClusterSearch once = {.runs = 1, .plan_of = [&](int64_t) { return crash.second; }};
    RecordedTarget again = RunClusterSearch(settings, builds_, once).results;
    if (again.clusters.findings.empty()) results.problem = crash.first + " is flaky";
    if (!again.problem.empty()) results.problem = again.problem;
    for (ClusterFinding& finding : again.clusters.findings) {
      finding.numbers.clear();  // the variation is not a run of the search
      finding.example = 0;
      results.clusters.Add(finding);
      results.clusters.Add(std::string(ClauseOfId(finding.id)), {.failing = 1});
    }
  }
}

}  // namespace cluster
}  // namespace cmapsim
