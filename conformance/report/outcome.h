// Sums up a check in one line and one exit status.
//
//   const Outcome outcome = OutcomeOf(reports, {.clause_glob = "cmap_set.*"});
//   outcome.line      // "conforms in what was asked: 40 of 42 selected clauses tested, ..."
//   outcome.status    // 0
//
// Each first word has one meaning and one status:
//   conforms          0  no clause fails, and each that can be judged has enough evidence
//                        (conformance/search/evidence.h)
//   no difference     0  the user asked for too few cases for evidence, and none fails
//   does not conform  1  a clause fails, whatever else could not be done
//   nothing           2  no run can judge what the user asked for
//   inconclusive      2  evidence is lacking
//   flaky             2  a failure was not seen again
//   not complete      2  the check ended early, or a target or a case could not be run
#pragma once

#include <cstdint>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "conformance/report/identity.h"
#include "conformance/search/search.h"
#include "conformance/search/target_report.h"

namespace cmapsim {
inline namespace report {

// The user's options that limit what the check can prove.
struct CheckScope {
  std::string clause_glob = "*";
  // The number of --cases, if some target would run more without this option. Otherwise 0.
  int64_t few_cases = 0;
  // Only the first shard reports lacking evidence.
  Shard shard = {};
  // What could not be done outside of the reports, such as a target that did not start. Empty:
  // nothing.
  std::string undone = {};
};

// The results of a whole check, with all its targets: the input of every report format.
struct CheckResults {
  std::vector<TargetReport> reports = {};
  // What was not done, each with the reason: "live: skipped: no corosync found; ..."
  std::vector<std::string> skipped = {};
  CheckScope scope = {};
  Identity identity = {};
};

// Returns a line that says that waits were shortened because the library keeps waking, or else "".
[[nodiscard]] std::string NoteOnShortenedWaits(const TargetReport& report);

// Returns a line for each reason why cases were left out, with their number.
[[nodiscard]] std::vector<std::string> DescribeOmittedCases(const TargetReport& report);

// The conclusion of a check or a search: its exit status, and the last line of its report.
struct Outcome {
  // 0: the target conforms, at least in what was asked for. 1: it does not. 2: nothing was judged,
  // evidence is lacking, a clause is flaky, or the check is not complete.
  int status = 0;
  std::string line;
};

// Returns 1 for a finding, even in an incomplete search; else 0 if complete, and 2 if not.
[[nodiscard]] constexpr int ExitStatusOf(bool has_finding, bool is_complete) {
  return has_finding ? 1 : is_complete ? 0 : 2;
}

[[nodiscard]] Outcome OutcomeOf(std::span<const TargetReport> reports, const CheckScope& scope);

// Describes a clause that lacks evidence: "cmap_get.value: tested in 1 case, needs 3", or
// "cmap_set.key_limits: too few cases for: 3 characters". Names at most `parts` of its parts (0:
// all), and counts the others.
[[nodiscard]] std::string DescribeMissingEvidence(const search::ClauseLackingEvidence& lacking,
                                                  size_t parts);

// A line for each of the first `clauses` that lack evidence, and one that counts the others.
[[nodiscard]] std::string ListMissingEvidence(const TargetReport& report, std::string_view indent,
                                              size_t clauses, size_t parts);

// Which situations occurred in no case of a check, so that it proves nothing about them. Those that
// only departures name are left out, because they never occur with a correct library. A situation
// with a parameter has occurred if it has with any value.
struct SituationCoverage {
  size_t all = 0;                            // the number of situations that the check can meet
  std::vector<std::string_view> unmet = {};  // ids of situations.inc, in its order
};
[[nodiscard]] SituationCoverage CoverageOf(const std::vector<TargetReport>& reports);

}  // namespace report
}  // namespace cmapsim
