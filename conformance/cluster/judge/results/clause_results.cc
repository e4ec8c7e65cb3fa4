#include "conformance/cluster/judge/results/clause_results.h"

#include <algorithm>

#include "conformance/cluster/judge/results/cluster_trace.h"
#include "conformance/cluster/judge/spec/clauses.h"
#include "sim/core/lists.h"

namespace cmapsim {
inline namespace cluster {
namespace {

// Of two results of a clause, that with the higher rank counts, or else the earlier one.
int RankOfVerdict(Verdict verdict) {
  using enum Verdict;
  return verdict == kFail           ? 4
         : verdict == kSkipped      ? 3
         : verdict == kExpectedFail ? 2
         : verdict == kPass         ? 0
                                    : 1;
}

std::string WordsOfResult(const ClauseResult& result) {
  if (result.verdict == Verdict::kExpectedFail) return "violated, but allowed";
  if (result.is_judged()) return result.verdict == Verdict::kPass ? "held" : "violated";
  const Nanos until = result.judged_until;
  return "not judged" + (until > 0 ? " after " + FormatTenths(until) : "") + ": " + result.why;
}

}  // namespace

std::vector<ClauseResult> ResultsOfClauses(const ClusterTrace& trace, const std::string& glob) {
  std::vector<ClauseResult> results;
  for (const ClusterClause& clause : ClausesMatching(glob)) results.push_back({clause.id});
  const auto give = [&](std::string_view clauses, Verdict verdict, Nanos at,
                        const std::string& why) {
    for (ClauseResult& result : results) {
      if (RankOfVerdict(verdict) > RankOfVerdict(result.verdict) &&
          NamesClause(clauses, result.clause))
        result = {result.clause, verdict, at, why};
    }
  };
  for (const ev::Finding& finding : trace.findings(glob))
    give(ClauseOfId(finding.id), Verdict::kFail, 0, {});
  for (const ClusterEvent& event : trace.events) {
    if (const auto* allowed = event.If<ev::Allowed>(); allowed && MatchesId(glob, allowed->id))
      give(ClauseOfId(allowed->id), Verdict::kExpectedFail, 0, {});
    if (const auto* left = event.If<ev::LeftOut>()) {
      const Verdict verdict = left->omission == NotJudgedReason::kAsked     ? Verdict::kSkipped
                              : left->omission == NotJudgedReason::kPartial ? Verdict::kInconclusive
                                                                            : Verdict::kNotReached;
      give(left->clauses, verdict, event.at - trace.formed(), left->why);
    }
  }
  return results;
}

Verdict VerdictOfRun(const std::vector<ClauseResult>& results) {
  for (const Verdict verdict : {Verdict::kFail, Verdict::kSkipped}) {
    if (std::ranges::count(results, verdict, &ClauseResult::verdict) != 0) return verdict;
  }
  return std::ranges::any_of(results, &ClauseResult::is_judged) ? Verdict::kPass
                                                                : Verdict::kSkipped;
}

std::vector<std::string> FormatClauseResults(const std::vector<ClauseResult>& results,
                                             std::string_view glob) {
  InOrder<std::string, std::string> clauses;
  for (const ClauseResult& result : results)
    AddListed(clauses[WordsOfResult(result)], SelectedId(result.clause, glob));
  std::vector<std::string> lines;
  for (auto& [words, ids] : clauses) lines.push_back(ids.append(": ").append(words));
  return lines;
}

std::string FormatOmissions(const ClusterTrace& trace, const std::vector<ClauseResult>& results) {
  std::string text;
  for (const ClusterEvent& event : trace.events) {
    if (event.kind == EventKind::kLeftOut && !RemarkIn(event).empty())
      AddListed(text, RemarkIn(event), "; ");
  }
  if (std::ranges::count(results, Verdict::kNotReached, &ClauseResult::verdict) ==
      std::ssize(results))
    AddListed(text, "none of the selected clauses was judged: " + results.at(0).why, "; ");
  return text;
}

}  // namespace cluster
}  // namespace cmapsim
