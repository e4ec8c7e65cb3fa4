#include "conformance/cluster/table/compare_rows.h"

#include <fmt/format.h>

#include <algorithm>

#include "sim/core/lists.h"

namespace cmapsim {
inline namespace cluster {
namespace {

std::string DescribeRow(const FailureRow* row) {
  if (row == nullptr) return "no such row";
  return fmt::format("{}; outage: {}; {}", row->CountedVerdict(), row->outage, row->course);
}

bool HasNewClause(const FailureRow& now, const FailureRow& old) {
  return std::ranges::any_of(now.clauses,
                             [&](auto& clause) { return !IsListed(clause, old.clauses); });
}

// Whether the outage of `one` is clearly longer. A tenth and a second are tolerated, because any
// change of a CIB shifts the timing of a run a little.
bool HasLongerOutage(const FailureRow& one, const FailureRow& other) {
  if (one.outage_lasts || other.outage_lasts) return !other.outage_lasts;
  return one.longest_outage_ms > other.longest_outage_ms * 11 / 10 + 1000;
}

}  // namespace

void CompareRows(const RecordedTarget& before, const RecordedTarget& after, Comparison& out) {
  using enum Change::Kind;
  const auto find = [](const RecordedTarget& target, const FailureRow& row) {
    const auto found = std::ranges::find(target.clusters.table.rows, row.id(), &FailureRow::id);
    return found == target.clusters.table.rows.end() ? nullptr : &*found;
  };
  for (const FailureRow& now : after.clusters.table.rows) {
    const FailureRow* old = find(before, now);
    // Fall back to a row of the same kind, because a changed CIB may select other nodes for it.
    for (const FailureRow& other : before.clusters.table.rows) {
      if (old == nullptr && other.kind == now.kind && find(after, other) == nullptr) old = &other;
    }
    const bool was_judged = old != nullptr && old->severity != Severity::kNotJudged;
    // The row is known to have passed only if the old table has made one of the runs that now get
    // the worst verdict. That is certain if it had more runs than now have a better verdict.
    const bool passed_before = was_judged && old->runs > now.runs - now.worst_runs;
    const auto add = [&](Change::Kind kind, const std::string& detail) {
      out.changes.push_back({kind, after.target.name, now.id(), "", DescribeRow(old),
                             DescribeRow(&now), detail, now.path, passed_before});
    };
    const Severity was = was_judged ? old->severity : Severity::kOk;
    if (now.severity == Severity::kNotJudged) {
      add(kNotReached, "");
      out.problem = "the new table has a row that is not judged";
    } else if (now.severity > was ||
               (old != nullptr &&
                (HasNewClause(now, *old) || (old->is_advisory && now.fails_if_strict()) ||
                 (old->needs_strict && now.always_fails())))) {
      const bool is_excused =
          (now.needs_guess || now.needs_strict) && !after.clusters.table.is_strict;
      add(now.is_allowed || now.is_advisory || is_excused ? kOutcomeChanged : kNewlyFailing,
          "the row became worse");
    } else if (now.severity < was) {
      // The row is not called fixed if it had fewer runs now, which may only have missed a race.
      add(old->worst_runs < old->runs && now.runs < old->runs ? kByChance : kFixed, "");
    } else if (old != nullptr && now.worst_runs == now.runs && now.runs > 1 &&
               was != Severity::kOk && 2 * old->worst_runs <= old->runs) {
      add(kOutcomeChanged, "the row became worse: this verdict now occurs in every run");
    } else if (old != nullptr && HasLongerOutage(now, *old)) {
      add(kOutcomeChanged, "the row became worse: the outage is longer");
    } else if (old != nullptr && HasLongerOutage(*old, now)) {
      add(kOutcomeChanged, "the outage is shorter");
    }
  }
  std::vector<std::string> gone;
  for (const FailureRow& old : before.clusters.table.rows) {
    if (find(after, old) == nullptr) gone.push_back(old.failure());
  }
  if (!gone.empty()) out.notes.push_back("only in the old table: " + Few(gone, 8));
}

}  // namespace cluster
}  // namespace cmapsim
