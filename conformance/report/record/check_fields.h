// The JSON keys of a check's record in a result file.
//
// Each Fields(field, x) calls `field(key, member)` for each JSON key of x, in the file's order.
// `field` is the visitor that writes the JSON, reads it, or makes its schema (fields.h). AsWord
// wraps an enumerator, so that the JSON has its name.
#pragma once

#include <algorithm>
#include <string>
#include <vector>

#include "conformance/judge/parts.h"
#include "conformance/report/record/fields.h"
#include "conformance/report/record/recorded_check.h"
#include "conformance/report/words.h"
#include "sim/core/text.h"
#include "sim/core/words.h"

namespace cmapsim {
inline namespace report {

inline Word<Verdict> AsWord(Verdict& verdict) {
  return {verdict, kAllVerdicts, &VerdictName, "verdict"};
}

inline Word<Transport> AsWord(Transport& transport) {
  static constexpr Transport kAll[] = {Transport::kShm, Transport::kSocket};
  return {transport, kAll, &TransportName, "transport"};
}

// Returns how often each part of the result's clause (conformance/judge/parts.h) was observed.
// Empty: the clause has no parts, or no property exercises it.
inline NamedCounts PartsSeen(const Result& result) {
  NamedCounts counts;
  if (result.property.empty()) return counts;
  for (const std::string& part : PartsOf(result.clause)) {
    const size_t i = counts.size();
    counts.emplace_back(part, i < result.parts.size() ? result.parts[i] : 0);
  }
  return counts;
}

// Returns a function that lists, as JSON keys, how many results have each verdict in `which`.
inline auto CountsOf(const std::vector<Result>& results, Verdict Result::*which) {
  return [&results, which](auto& field) {
    for (const Verdict verdict : kAllVerdicts) {
      field(VerdictName(verdict), std::ranges::count(results, verdict, which), Key::kSpare);
    }
  };
}

// Results of clusters lack many of the keys below that are marked kSpare.

// Lists the keys of a file that the check loaded or ran.
void Fields(auto& field, FileIdentity& file) {
  field("role", file.role);
  field("path", file.path);
  field("version", file.version);
  field("sha256", file.sha256);
}

// Lists the keys that say which shard of which search a record is.
void Fields(auto& field, ShardIdentity& shard) {
  field("search", shard.search);
  field("index", shard.index);
  field("count", shard.count);
  field("inputs", shard.inputs);
  field("unfinished", shard.unfinished, Key::kIfSet);
  field("command", shard.command, Key::kIfSet);
  field("directory", shard.directory, Key::kIfSet);
  field("program", shard.program, Key::kIfSet);
}

// Lists the keys that say what was checked, and by which version and command.
void Fields(auto& field, Identity& identity) {
  field("files", identity.files);
  field("kernel", identity.kernel);
  field("cmapsim", identity.version);
  field("commit", identity.commit, Key::kSpare);
  field("command", identity.command);
  field("shard", identity.shard, Key::kLater);
}

// Lists the keys of what one property showed of one clause.
void Fields(auto& field, Result& result) {
  field("clause", result.clause);
  field("property", result.property, Key::kSpare);
  field("verdict", AsWord(result.verdict));
  field("compatible", AsWord(result.compatible));
  field("cases", result.cases);
  field("unknown", result.unknown, Key::kIfSet);
  field("situation", result.situation, Key::kSpare);
  std::string detail = result.DetailWithReason();
  field("detail", kReads<decltype(field)> ? result.detail : detail);
  field("plan", OrNull{result.plan});
  field("outcome", result.outcome, Key::kIfSet);
  if constexpr (kReads<decltype(field)>) {
    NamedCounts seen;
    field("parts", seen, Key::kIfSet);
    for (const std::string& part : PartsOf(result.clause)) {
      const auto at = std::ranges::find(seen, part, &NamedCounts::value_type::first);
      result.parts.push_back(at == seen.end() ? 0 : at->second);
    }
  } else {
    field("parts", PartsSeen(result), Key::kIfSet);
  }
}

// Lists the keys of the verdicts and outcomes of one clause in one situation.
void Fields(auto& field, SituationSummary& met) {
  field("clause", met.clause);
  field("situation", met.situation);
  field("verdict", AsWord(met.verdict));
  field("compatible", AsWord(met.compatible));
  field("cases", met.cases);
  field("failing", met.failing);
  field("outcomes", met.outcomes);
  field("known", met.known, Key::kIfSet);
  field("mended", met.mended, Key::kIfSet);
}

// Lists the keys of a group of failures that probably come from one defect.
void Fields(auto& field, CheckCause& cause) {
  field("clause", cause.clause);
  field("situation", cause.situation);
  field("cases", cause.cases);
  field("of", cause.of);
  field("detail", cause.detail);
  field("plan", OrNull{cause.plan}, Key::kSpare);
  field("property", cause.property, Key::kSpare);
  field("also", cause.also);
  field("fault", cause.fault, Key::kIfSet);
}

// Lists the keys of a clause that lacks evidence.
void Fields(auto& field, search::ClauseLackingEvidence& lacking) {
  field("clause", lacking.clause);
  field("cases", lacking.cases, Key::kSpare);
  field("parts", lacking.parts, Key::kSpare);
}

// Lists the keys of a cell in the table of cmap_dispatch: one mode with one fault or error code.
void Fields(auto& field, DispatchCellSummary& cell) {
  field("row", cell.row);
  field("verdict", AsWord(cell.verdict));
  field("compatible", AsWord(cell.compatible));
  field("cases", cell.cases);
  field("forged", cell.forged);
  field("unknown", cell.unknown);
}

// Lists the keys of what cmap_dispatch returned in one mode, such as CS_DISPATCH_ONE.
void Fields(auto& field, DispatchModeSummary& met) {
  field("mode", met.mode);
  field("generated", met.generated);
  field("fixed", met.written);
  field("errnos", met.errnos);
  field("errnos_differing", met.errnos_differing);
  field("cells", met.cells, Key::kLater);
}

void Fields(auto& field, PlanTrace& trace) {
  field("plan", trace.plan);
  field("digest", trace.digest);
  field("trace", trace.lines);
}

void Fields(auto& field, ExamplePlan& plan) {
  field("plan", plan.plan);
  field("clauses", plan.clauses);
  field("text", plan.text);
  field("replay", plan.replay);
  field("trace", plan.trace);
  field("c_program", OrNull{plan.c_program});
}

// Lists the keys of one target's record. `more_fields` lists those that a derived record adds.
void FieldsOfCheck(auto& field, RecordedCheck& report, const auto& more_fields) {
  field("format", report.format, Key::kSpare);
  const bool whole = report.format > 0;
  if (whole) {
    field("identity", report.identity);
    field("summary", [&report](auto& inner) {
      inner("outcome", report.outcome.line);
      inner("status", report.outcome.status);
      inner("failing", report.causes.size(), Key::kSpare);
      inner("cases", int64_t{report.cases}, Key::kSpare);
    });
  }
  field("target", [&target = report.target, whole](auto& inner) {
    inner("name", target.name);
    inner("library", target.library);
    inner("sha256", target.library_sha256);
    inner("version", target.version);
    if (!whole) return;
    inner("service", target.service);
    inner("transport", AsWord(target.transport));
    inner("calls_without_row", target.calls_without_row, Key::kLater);
    std::vector<std::string> not_offered = target.not_offered();
    inner("not_offered", not_offered, Key::kLater);
    if constexpr (kReads<decltype(inner)>) {
      for (const std::string& name : not_offered)
        (name.starts_with("cmap_") ? target.lacking_functions : target.lacking_features)
            .push_back(name);
    }
  });
  field("seed", report.seed);
  field("claims_compatibility", report.claims_compatibility, Key::kLater);
  field("outcome", std::string(report.outcome.line), Key::kLater);
  if (whole) field("lacking", report.lacking);
  field("cases", report.cases, Key::kSpare);
  field("cases_enumerated", report.cases_enumerated, Key::kIfSet);
  field("cases_written", report.cases_written, Key::kIfSet);
  field("cases_not_asked", report.cases_not_asked, Key::kIfSet);
  field("cases_steered", report.cases_steered, Key::kLater);
  field("cases_left_out", report.cases_left_out, Key::kLater);
  field("cases_struck", report.cases_injected, Key::kLater);
  field("longest_wait_ms", report.longest_wait_ms, Key::kIfSet);
  field("longest_reply_ms", report.longest_reply_ms, Key::kIfSet);
  field("trouble", OrNull{report.problem}, Key::kSpare);
  field("results", report.results);
  field("situations", report.situations, Key::kSpare);
  if (whole) field("causes", report.causes);
  field("traces", report.traces, Key::kSpare);
  if (!whole) return;
  field("dispatch_modes", report.dispatch_modes, Key::kLater);
  field("dispatch_departures", report.dispatch_departures, Key::kIfSet);
  field("plans", report.plans);
  field(
      "asked",
      [&report](auto& inner) {
        inner("clause", report.scope.clause_glob);
        inner("few_cases", report.scope.few_cases);
        inner("evidence", report.evidence_owed);
      },
      Key::kLater);
  field("unprepared", report.unprepared, Key::kIfSet);
  more_fields();
  field("counts", CountsOf(report.results, &Result::verdict), Key::kSpare);
  field("compatible_counts", CountsOf(report.results, &Result::compatible), Key::kSpare);
  field("wall",
        NamedCounts{{"search_ms", report.search_time.count()},
                    {"shrink_ms", report.shrink_time.count()}},
        Key::kSpare);
}

void Fields(auto& field, RecordedCheck& report) {
  FieldsOfCheck(field, report, [] {});
}

}  // namespace report
}  // namespace cmapsim
