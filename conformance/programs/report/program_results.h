// The results of a sweep or a fuzzing as a record (recorded_search.h), and what follows from it:
// the last line, the exit status and JUnit XML.
//
//   RecordedSearch record = {.search = "sweep", .program = {"corosync-cmapctl"}, ...};
//   RecordCauses(sorted, command, record);
//   Concluded(record).outcome
//
// The XML has one suite with a test case for each kind of finding, so that the names stay the same
// from run to run. The case "complete" is an error if a part of the search is missing.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "conformance/programs/findings/program_report.h"
#include "conformance/programs/findings/share.h"
#include "conformance/programs/report/recorded_search.h"
#include "conformance/sweep/sweep.h"

namespace cmapsim {
inline namespace report {

void RecordCauses(const SortedCauses& sorted, const ProgramCommand& command,
                  RecordedSearch& search);
void RecordShare(const ProgramShare& share, const KnownFindings& known, RecordedSearch& search);
// Records the findings and the share of a library's sweep.
void RecordSweep(const UnitReport& report, const TargetInfo& target, RecordedSearch& search);
[[nodiscard]] NamedCounts CountsOfSweep(const SweepResult& swept, int64_t not_in_sample);

// 0 if there is no such count.
[[nodiscard]] int64_t CountIn(const NamedCounts& counts, std::string_view name);

// `with_problem`: the line also says why the search is not complete.
[[nodiscard]] Outcome OutcomeOf(const RecordedSearch& search, bool with_problem = true);
[[nodiscard]] std::string SuiteOfSearch(const RecordedSearch& search);

}  // namespace report
}  // namespace cmapsim
