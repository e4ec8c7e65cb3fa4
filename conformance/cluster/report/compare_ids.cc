#include "conformance/cluster/report/compare_ids.h"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <set>

#include "conformance/cluster/judge/spec/clauses.h"
#include "conformance/cluster/report/cluster_results.h"
#include "sim/core/lists.h"
#include "sim/core/text.h"

namespace cmapsim {
inline namespace report {
namespace {

// The bound is far lower than kSignificance, because a search tests dozens of ids at once, and does
// so with the same runs in which it has found them.
bool IsFarMoreOften(const RepeatedRuns& one, const RepeatedRuns& other) {
  return one.ChanceBeside(other) < 1e-6;
}

std::vector<std::string> WrittenPlansShowing(const RecordedTarget& report, const std::string& id) {
  const std::vector<ClusterFinding>& all = report.clusters.findings;
  const auto found = std::ranges::find(all, id, &Finding::id);
  return found == all.end() ? std::vector<std::string>() : found->written_plans;
}

// Whether the other search has run one of the finding's written plans without showing its id.
bool HasCleanPlanIn(const RecordedTarget& other, const ClusterFinding& finding) {
  const std::vector<std::string> theirs = WrittenPlansShowing(other, finding.id);
  return std::ranges::any_of(finding.written_plans, [&](const std::string& plan) {
    return IsListed(plan, other.clusters.written_plans) && !IsListed(plan, theirs);
  });
}

std::string ShareOf(const RecordedTarget& report, const std::string& id, const RepeatedRuns& more) {
  const ClusterFinding* const finding = FindingWithId(report, id);
  std::string text =
      fmt::format("in {} of {}", finding ? finding->runs : 0, Count(report.cases, "run"));
  for (const std::string& plan : WrittenPlansShowing(report, id)) text += ", in " + plan;
  if (more.runs == 0) return text;
  return text +
         fmt::format("; its plan reproduces it in {} of {}", more.showing, Count(more.runs, "run"));
}

Change::Kind ChangeKindOfNewFinding(const ClusterFinding& finding, const RepeatedRuns& on_old,
                                    bool was_clean) {
  using enum Change::Kind;
  if (was_clean && !finding.is_expected) return kNewlyFailing;
  const RepeatedRuns& repeats = finding.repeats.on_build;
  if (finding.is_expected && repeats.Exceed(on_old)) return kNewlyFailing;
  if (on_old.showing > 0) return kByChance;
  if (finding.is_expected) return was_clean ? kNewDeparture : kByChance;
  return finding.is_rare() && repeats.are_clean() && on_old.runs == 0 ? kByChance : kNewlyFailing;
}

void ComparePresentFinding(const RecordedTarget& before, const RecordedTarget& after,
                           const ClusterFinding& finding, std::vector<Change>& changes) {
  const std::string& id = finding.id;
  const bool has_old_build = after.clusters.old_build_sha256 == before.target.library_sha256;
  const RepeatedRuns on_old = has_old_build ? finding.repeats.on_reference : RepeatedRuns();
  const ClusterFinding* const old = FindingWithId(before, id);
  const bool was_clean = HasCleanPlanIn(before, finding);
  Change change = {Change::Kind::kNewlyFailing,
                   after.target.name,
                   id,
                   {},
                   ShareOf(before, id, on_old),
                   ShareOf(after, id, finding.repeats.on_build)};
  const bool has_risen =
      IsFarMoreOften({after.cases, finding.runs}, {before.cases, old ? old->runs : 0});
  change.passed_before = has_risen || was_clean || on_old.runs > 0;
  if (!has_risen && finding.repeats.are_compared() && !finding.is_expected) {
    // If the old results have this id too, a comparison with some other reference does not show
    // that it has become worse. It then must not have counted before, and must show more often now.
    const bool is_worse =
        old == nullptr || has_old_build ||
        (!old->counts() && finding.repeats.on_build.Exceed(old->repeats.on_build));
    if (old != nullptr && !(finding.counts() && is_worse)) return;
    if (!finding.counts()) change.kind = Change::Kind::kByChance;
  } else if (!has_risen) {
    if (old != nullptr && (finding.is_expected || !was_clean)) return;
    if (old == nullptr) change.kind = ChangeKindOfNewFinding(finding, on_old, was_clean);
  }
  if (finding.counts_only_if_strict()) change.kind = Change::Kind::kOutcomeChanged;
  if (change.kind == Change::Kind::kNewlyFailing) {
    change.detail = finding.detail;
    change.plan = finding.path;
  }
  changes.push_back(std::move(change));
}

void CompareAbsentFinding(const RecordedTarget& before, const RecordedTarget& after,
                          const ClusterFinding& old, std::vector<Change>& changes) {
  const std::string& id = old.id;
  if (std::ranges::count(after.results, ClauseOfId(id), &Result::clause) == 0) return;
  const auto& absent = after.clusters.absent;
  auto [repeats, on_old] = absent.contains(id) ? absent.at(id) : RunsOnBoth();
  if (after.clusters.old_build_sha256 != before.target.library_sha256 || on_old.runs == 0)
    on_old = old.repeats.on_build;
  // One clean run of a written plan is enough, unless repeats have shown that the plan fails only
  // at times, or it has met a known defect.
  const bool was_steady = on_old.runs > 0 ? on_old.showing == on_old.runs : old.counts();
  const bool is_gone = (repeats.are_clean() || !absent.contains(id)) &&
                       (on_old.Exceed(repeats) || (was_steady && HasCleanPlanIn(after, old)) ||
                        IsFarMoreOften({before.cases, old.runs}, {after.cases, 0}));
  changes.push_back({is_gone ? Change::Kind::kFixed : Change::Kind::kByChance,
                     after.target.name,
                     id,
                     {},
                     ShareOf(before, id, on_old),
                     ShareOf(after, id, repeats)});
}

// Runs that have not judged the id's clause are no evidence.
RepeatedRuns RunsWithId(const RecordedTarget& results, const std::string& id) {
  const auto found = std::ranges::find(results.clusters.findings, id, &Finding::id);
  return {RunsOfClause(results, ClauseOfId(id)).judged,
          found == results.clusters.findings.end() ? 0 : found->runs};
}

}  // namespace

const ClusterFinding* FindingWithId(const RecordedTarget& report, const std::string& id) {
  // Match an id with or without the function of a crash, which only a build with symbols adds.
  const auto has_function = [](const std::string& whole, const std::string& plain) {
    return plain.find('/') != plain.npos && whole.starts_with(plain + "/");
  };
  const std::vector<ClusterFinding>& all = report.clusters.findings;
  auto found = std::ranges::find(all, id, &Finding::id);
  if (found == all.end()) {
    found = std::ranges::find_if(all, [&](const Finding& one) {
      return has_function(id, one.id) || has_function(one.id, id);
    });
  }
  return found == all.end() ? nullptr : &*found;
}

std::vector<Change> CompareIds(const RecordedTarget& before, const RecordedTarget& after) {
  std::vector<Change> changes;
  for (const ClusterFinding& now : after.clusters.findings)
    ComparePresentFinding(before, after, now, changes);
  for (const ClusterFinding& old : before.clusters.findings) {
    if (FindingWithId(after, old.id) == nullptr) CompareAbsentFinding(before, after, old, changes);
  }
  return changes;
}

std::string FormatBothCounts(const RecordedTarget& build, const RecordedTarget& reference) {
  if (build.cases == 0 || reference.cases == 0) return "the builds could not be compared\n";
  std::map<std::string_view, std::set<std::string>> clauses;
  for (const RecordedTarget* const results : {&build, &reference}) {
    for (const Finding& one : results->clusters.findings)
      clauses[ClauseOfId(one.id)].insert(one.id);
  }
  std::string text;
  bool differ = false;
  const auto add = [&](std::string_view name, const RepeatedRuns& own, const RepeatedRuns& other) {
    differ = differ || own.Exceed(other) || other.Exceed(own);
    text +=
        fmt::format("{}: in {} of {}, and in {} of {} on the reference build ({}, p = {:.2g})\n",
                    name, own.showing, Count(own.runs, "run"), other.showing, other.runs,
                    own.Exceed(other)   ? "more often"
                    : other.Exceed(own) ? "less often"
                                        : "no significant difference",
                    std::min(own.ChanceBeside(other), other.ChanceBeside(own)));
  };
  for (const auto& [clause, ids] : clauses) {
    for (const std::string& id : ids) add(id, RunsWithId(build, id), RunsWithId(reference, id));
    if (ids.size() == 1) continue;
    const ClauseRuns own = RunsOfClause(build, clause);
    const ClauseRuns other = RunsOfClause(reference, clause);
    add(fmt::format("any finding of {}", clause), {own.judged, own.failing},
        {other.judged, other.failing});
  }
  if (clauses.empty()) {
    text = fmt::format("findings: in 0 of {}, and in 0 of {} on the reference build\n",
                       Count(build.cases, "run"), reference.cases);
  }
  if (differ) return text + "the builds differ\n";
  return text + fmt::format("these runs show no significant difference (the threshold is p < {})\n",
                            kSignificance);
}

void AddReferenceCounts(const RecordedTarget& reference, RecordedTarget& build) {
  const auto both = [&](const std::string& id) {
    return RunsOnBoth{RunsWithId(build, id), RunsWithId(reference, id)};
  };
  for (ClusterFinding& one : build.clusters.findings) one.repeats = both(one.id);
  for (const Finding& one : reference.clusters.findings) {
    if (RunsWithId(build, one.id).showing == 0) build.clusters.absent[one.id] = both(one.id);
  }
  const std::string why = WhyNotComplete(reference);
  if (!why.empty() && build.problem.empty()) build.problem = "on the reference build, " + why;
}

}  // namespace report
}  // namespace cmapsim
