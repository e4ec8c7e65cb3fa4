// What a check of one target found. All reports are made from it, and a result file has the same
// types (conformance/report/record/recorded_check.h).
//
//   if (IsBad(report)) ...
//   for (const ClauseResults& clause : ClausesOf(report)) if (IsBad(report, clause.sum)) ...
//
// Clauses and situations are stored as ids, because files of other versions may have other ones.
#pragma once

#include <algorithm>
#include <chrono>
#include <cstdint>
#include <map>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "conformance/fixed_cases/written_case.h"
#include "conformance/judge/verdict.h"
#include "conformance/search/findings/failure.h"
#include "conformance/targets/target.h"

namespace cmapsim {
inline namespace search {

using NamedCounts = std::vector<std::pair<std::string, int64_t>>;

// The different suspects of the cases in which a clause fails in one way.
using SuspectsOfCases = std::vector<Suspects>;

inline constexpr char kUsualSituation[] = "usual";

// What one property showed of one clause.
struct Result {
  std::string clause = {};
  std::string property = {};               // empty: no property exercises the clause
  Verdict verdict = Verdict::kNotReached;  // documented
  Verdict compatible = Verdict::kNotReached;
  int64_t cases = 0;  // observations
  // Of the first observation with the worst verdict, unless it passed.
  std::string situation = kUsualSituation;
  std::string detail = {};  // of the same observation: what was expected, and what was seen
  std::string reason = {};  // why the failure was expected; empty: it was not
  std::string plan = {};    // path of a plan that shows it; empty: none
  // For a clause without a property: the clause whose result this is.
  std::string judged_as = {};
  // How often each part of the clause was seen (parts.h). Empty: the clause has no parts, or none
  // was seen.
  std::vector<int64_t> parts = {};
  // What came out in `plan`, if `detail` is of this very plan. Otherwise empty.
  std::string outcome = {};
  size_t steps = 0;       // of `plan`, if it was made smaller
  std::string note = {};  // on repetitions and expectations; `detail` ends with it
  int64_t unknown =
      0;  // observations that are neither right nor wrong; `cases` does not count them
  Suspects suspects = {};  // of `outcome`

  // Returns the detail as a result file stores it, which has no separate field for the reason.
  [[nodiscard]] std::string DetailWithReason() const {
    return reason.empty() ? detail : detail + " (known: " + reason + ")";
  }
};

// What all properties saw of one situation of one clause. Situations are the coverage of a check: a
// clause with two situations that passes in one of them is only half tested.
struct SituationSummary {
  // The maximum number of different outcomes that are kept. Later ones are dropped.
  static constexpr size_t kOutcomes = 8;

  std::string clause;
  std::string situation = kUsualSituation;
  Verdict verdict = Verdict::kSkipped;  // documented
  Verdict compatible = Verdict::kSkipped;
  int64_t cases = 0;                             // a case whose outcome is unknown counts too
  int64_t failing = 0;                           // cases with a finding
  NamedCounts outcomes = {};                     // the cases of each
  std::map<std::string, Verdict> findings = {};  // the outcomes that were findings
  // The reason that an expectation gives. Empty: there is no expectation, or none of its outcomes
  // was seen.
  std::string known = {};
  // An expectation says that the target breaks the clause here, but every case kept it.
  bool mended = false;
  std::map<std::string, SuspectsOfCases> suspects = {};  // of the findings

  [[nodiscard]] std::map<std::string, int64_t> CasesByOutcome() const {
    return {outcomes.begin(), outcomes.end()};
  }
};

// Failures that probably have one defect behind them (tally/causes.h).
struct CheckCause {
  std::string clause;  // the clause that failed first
  std::string situation = kUsualSituation;
  int64_t cases = 0;  // cases in which it failed first
  int64_t of = 0;     // cases that judged it in this situation
  // From a result that fails as the clause mostly does: what was expected and seen, the
  // plan that shows it, and the property that generated it.
  std::string detail = {};
  std::string plan = {};
  std::string property = {};
  std::vector<std::string> also = {};  // other clauses that fail by it
  // Its kind of fault with the effect (tally/fault_blame.h). Empty: it needs no fault.
  std::string fault = {};
  // Result files do not have these two.
  std::vector<std::string> failed_calls = {};  // of the C library, which have had that effect
  Failure failure = {};                        // in its plan

  // It is the same for the same defect on each target.
  [[nodiscard]] const std::string& Key() const { return fault.empty() ? clause : fault; }
};

// The number of causes that a report shows.
inline constexpr size_t kCausesShown = 5;

// A clause that can be judged and has less evidence than it needs (evidence.h).
struct ClauseLackingEvidence {
  std::string clause;
  int64_t cases = 0;               // cases that told something about the clause
  std::vector<std::string> parts;  // parts with too few observations; empty: the clause lacks cases
};

// The verdicts and counts of one dispatch mode for one kind of fault or one error code.
struct DispatchCellSummary {
  std::string row;                         // "signal", "CS_ERR_ACCESS"
  Verdict verdict = Verdict::kNotReached;  // documented
  Verdict compatible = Verdict::kNotReached;
  int64_t cases = 0;    // that were judged there
  int64_t forged = 0;   // of these: the code came for an errno that no kernel gives there
  int64_t unknown = 0;  // cases whose outcome the pages leave open

  void Add(const DispatchCellSummary& other) {
    verdict = Worse(verdict, other.verdict);
    compatible = Worse(compatible, other.compatible);
    cases += other.cases;
    forged += other.forged;
    unknown += other.unknown;
  }
};

// What the dispatches of one mode returned (conformance/spec/dispatch_errors.h).
struct DispatchModeSummary {
  std::string mode;            // "ONE"
  NamedCounts generated = {};  // cases, for each listed error code that was returned
  NamedCounts written = {};    // the same for the errno matrix and the plans of error codes
  int64_t errnos = 0;          // cells of the errno matrix that were compared with corosync's
  int64_t errnos_differing = 0;
  std::vector<DispatchCellSummary> cells = {};  // those that a case has reached
};

struct TargetReport {
  TargetInfo target;
  uint64_t seed = 0;
  bool claims_compatibility = true;
  int64_t cases = 0;             // plans that the search ran
  int64_t cases_enumerated = 0;  // further plans, which are the same at every seed
  int64_t cases_written = 0;     // further plans, which come with cmapsim
  int64_t cases_not_asked = 0;   // such plans beyond a driver's share of them
  int64_t cases_steered = 0;     // further plans, run because evidence was lacking
  int64_t cases_left_out = 0;    // after others that crashed, hung, or cost a new daemon
  int64_t cases_injected = 0;    // in which a signal or an error was injected into a call
  // The longest waits for an event and for a reply, if the library wakes so often that it got
  // shorter ones than usual. Otherwise 0.
  int64_t longest_wait_ms = 0;
  int64_t longest_reply_ms = 0;
  std::vector<Result> results;               // by clause in the register's order, then by property
  std::vector<SituationSummary> situations;  // those that were met, by clause
  std::vector<CheckCause> causes;            // of the failures; the likeliest first
  std::vector<ClauseLackingEvidence>
      lacking;                      // clauses that need more evidence; only in the first shard
  bool evidence_owed = true;        // false: fewer cases were asked for than are usual
  std::vector<std::string> tables;  // of written cases, for people
  std::vector<PlanTrace> traces;    // of the written plans; simulated targets only
  // For each of the four modes. Empty: the check did not ask for errors of cmap_dispatch.
  std::vector<DispatchModeSummary> dispatch_modes;
  // What a caller of cmap_dispatch gets by each known departure that a case has shown.
  std::vector<std::string> dispatch_departures;
  // Why the check is not complete: what was missing or in the way. Empty: it is.
  std::string problem;
  // A case that was left out because the service refused its first keys, and why. Empty: none.
  std::string unprepared;
  std::chrono::milliseconds search_time{0};
  std::chrono::milliseconds shrink_time{0};
};

// Returns the worse of the two verdicts. Here and below, `judged` is a Result or a
// SituationSummary.
[[nodiscard]] Verdict WorstOf(const auto& judged) {
  return Worse(judged.verdict, judged.compatible);
}
// Tells whether both verdicts of a Result or a SituationSummary are passes.
[[nodiscard]] bool Passes(const auto& judged) {
  return judged.verdict == Verdict::kPass && judged.compatible == Verdict::kPass;
}
// The verdict that counts: only the documented one, if the target does not claim compatibility.
[[nodiscard]] Verdict VerdictFor(const TargetReport& report, const auto& judged) {
  return report.claims_compatibility ? WorstOf(judged) : judged.verdict;
}
// Tells whether this Result or SituationSummary alone means that the target does not conform.
[[nodiscard]] bool IsBad(const TargetReport& report, const auto& judged) {
  return IsFinding(VerdictFor(report, judged));
}

// Tells whether the target does not conform: a clause fails or passes unexpectedly.
[[nodiscard]] bool IsBad(const TargetReport& report);

// Tells whether the target has no finding except differences in undocumented behaviour.
[[nodiscard]] inline bool KeepsManualPages(const TargetReport& report) {
  return std::ranges::none_of(report.results,
                              [](const Result& one) { return IsFinding(one.verdict); });
}
// What a user is told if all targets keep the manual pages, and still do not conform.
inline constexpr std::string_view kOnlyUndocumentedDiffers =
    "In the cases that ran, the target conforms to the manual pages, and differs from corosync "
    "only "
    "in undocumented behaviour. To allow this, put `compatible: no` in your expectations file.";

// Tells whether `a` is strictly worse than `b`.
[[nodiscard]] inline bool IsGraver(Verdict a, Verdict b) { return a != b && Worse(a, b) == a; }

// Adds a result to a sum of results. The sum has the worst verdicts and all cases, and the words
// and the plan of the first of the gravest results.
void AddResult(const Result& result, Result& sum);

// The results of all properties for one clause, and their sum.
struct ClauseResults {
  Result sum;
  std::span<const Result> all;  // in the report
};
// Groups the report's results by clause.
[[nodiscard]] std::vector<ClauseResults> ClausesOf(const TargetReport& report);

// The cause of a flaky finding, for messages.
inline constexpr std::string_view kNotTheTargets =
    "the likely cause is machine load or a bug in cmapsim, not the target";

}  // namespace search
}  // namespace cmapsim
