// The JSON keys that a search of clusters adds to a check's record in a result file. Each overload
// of Fields lists the keys of one type by calling `field(key, member)`, where `field` is a JSON
// writer, reader or schema generator (conformance/report/record/fields.h).
#pragma once

#include <algorithm>
#include <string>
#include <vector>

#include "conformance/cluster/report/cluster_layout.h"
#include "conformance/report/record/check_fields.h"
#include "sim/core/text.h"

namespace cmapsim {
inline namespace report {

// Restores a row's kind, severity and clauses from its JSON values "failure" and "verdict".
inline void ReadWordsOfRow(const std::string& failure, const std::string& verdict,
                           FailureRow& row) {
  row.kind = failure;
  if (const size_t at = (" " + failure + " ").find(" " + row.node + " ");
      !row.node.empty() && at != failure.npos)
    row.kind.replace(at, row.node.size(), "{}");
  row.severity =
      static_cast<Severity>(std::ranges::find(kVerdictsOfRows, verdict) - kVerdictsOfRows.begin());
  if (row.severity != Severity::kFinding) return;
  for (const std::string_view clause : SplitAt(verdict, ' ')) row.clauses.emplace_back(clause);
}

// How often a finding was repeated on one build, and how often it showed.
void Fields(auto& field, RepeatedRuns& runs) {
  field("runs", runs.runs);
  field("showing", runs.showing);
}

// A finding as an element of "ids". The lists "causes" and "plans" have its other members.
void Fields(auto& field, ClusterFinding& finding) {
  field("id", finding.id);
  field("known", OrNull{finding.known});
  field("expected", finding.is_expected);
  field("fixed_plans", finding.written_plans);
  field("fixed_plan", finding.written_plan, Key::kIfSet);
  field("promise", finding.promise, Key::kIfSet);
  field("repeats", finding.repeats.on_build);
  field("on_baseline", finding.repeats.on_reference);
  field("by_chance", finding.is_by_chance, Key::kLater);
  field("guessed", finding.is_guessed, Key::kIfSet);
  field("needs_strict", finding.needs_strict, Key::kIfSet);
  field("runs", finding.numbers, Key::kLater);
  field("example", finding.example, Key::kLater);
  field("rank", finding.rank, Key::kLater);
}

// A row of the failure table.
void Fields(auto& field, FailureRow& row) {
  std::string failure = row.id();
  std::string name = row.other_id.empty() ? "" : row.failure();
  std::string verdict = row.verdict();
  field("number", row.number);
  field("failure", failure);
  field("name", name, Key::kIfSet);
  field("node", row.node, Key::kIfSet);
  field("duration_ms", row.duration_ms, Key::kIfSet);
  field("happened", row.course);
  field("outage", row.outage);
  field("longest_outage_ms", row.longest_outage_ms, Key::kLater);
  field("outage_lasts", row.outage_lasts, Key::kLater);
  field("verdict", verdict);
  if constexpr (kReads<decltype(field)>) {
    ReadWordsOfRow(name.empty() ? failure : name, verdict, row);
    if (!name.empty()) row.other_id = failure;
  }
  field("ok", row.severity == Severity::kOk);
  field("has_finding", row.severity == Severity::kFinding);
  field("allowed", row.is_allowed, Key::kIfSet);
  field("advisory", row.is_advisory, Key::kIfSet);
  field("needs_guess", row.needs_guess, Key::kIfSet);
  field("needs_strict", row.needs_strict, Key::kIfSet);
  field("runs", row.runs, Key::kLater);
  field("worst_runs", row.worst_runs, Key::kLater);
  field("short_runs", row.short_runs, Key::kIfSet);
  field("remedies", row.remedies, Key::kIfSet);
  field("advice", row.advice, Key::kIfSet);
  field("plan", row.path);
  field("text", row.plan);
  field("replay", row.replay);
  field("trace", row.trace, Key::kLater);
}

// A proposed change of the user's files, with the result of trying it.
void Fields(auto& field, Remedy& remedy) {
  field("id", remedy.id);
  field("cause", remedy.cause);
  field("pcs", remedy.pcs);
  field("crm", remedy.crm);
  field("lines", remedy.lines);
  field("runs", remedy.runs);
  field("failing_runs", remedy.failing_runs);
  field("outcome", remedy.outcome);
  field("subjects", remedy.subjects, Key::kIfSet);
}

// How long a fault can last without fencing.
void Fields(auto& field, Margin& margin) {
  field("what", margin.what);
  field("safe_ms", margin.safe_ms);
  field("fenced_ms", margin.fenced_ms);
}

// Lists the keys that a search of clusters has beyond those of a check.
void FieldsOfClusters(auto& field, RecordedTarget& report) {
  const Key of_clusters = IsClusterRecord(report) ? Key::kLater : Key::kIfSet;
  ClusterTally& clusters = report.clusters;
  std::vector<ClusterFinding> ids;
  if (report.has_ids) ids = ListOfIds(clusters);
  field("ids", ids, of_clusters);
  if (kReads<decltype(field)> && IsClusterRecord(report)) ReadClusterLayout(ids, report);
  field("fixed_plans", clusters.written_plans, of_clusters);
  field("reference", clusters.reference, Key::kIfSet);
  field("lacks_reference", clusters.lacks_reference, Key::kIfSet);
  field("skipped_plans", clusters.skipped_plans, Key::kIfSet);
  field("lacks_memory", clusters.lacks_memory, Key::kIfSet);
  field("baseline_sha256", clusters.old_build_sha256, Key::kIfSet);
  field("cases_partial", clusters.partial, Key::kIfSet);
  field("cases_skipped", clusters.skipped, Key::kIfSet);
  field("omitted", clusters.omitted, Key::kIfSet);
  field("rows", clusters.table.rows, Key::kIfSet);
  field("remedies", clusters.table.remedies, Key::kIfSet);
  field("margins", clusters.table.margins, Key::kIfSet);
  field("notes", clusters.table.notes, Key::kIfSet);
  field("cluster_name", clusters.table.cluster, Key::kIfSet);
  field("spares", clusters.table.spares, Key::kIfSet);
  field("lacks_cib", clusters.table.lacks_cib, Key::kIfSet);
  field("strict", clusters.table.is_strict, Key::kIfSet);
}

// A whole record: the keys of a check, and those of clusters.
void Fields(auto& field, RecordedTarget& report) {
  FieldsOfCheck(field, report, [&] { FieldsOfClusters(field, report); });
}

}  // namespace report
}  // namespace cmapsim
