// Puts the results of a sweep or a fuzzing into a record (recorded_search.h), and derives from the
// record the report's last line, the exit status and JUnit XML.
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

#include "conformance/programs/findings/causes.h"
#include "conformance/programs/findings/program_report.h"
#include "conformance/programs/report/recorded_search.h"
#include "conformance/sweep/sweep.h"

namespace cmapsim {
inline namespace report {

// Copies the program's causes, with their texts, and the libraries' causes into the record.
void RecordCauses(const SortedCauses& sorted, const ProgramCommand& command,
                  RecordedSearch& search);
// Stores in the record what a merge of shards needs: intermediate results and known findings.
void RecordShare(const ProgramShare& share, const KnownFindings& known, RecordedSearch& search);
// Copies the findings of a library's sweep into the record, with what a merge of shards needs.
void RecordSweep(const LibrarySweepReport& report, const TargetInfo& target,
                 RecordedSearch& search);
// Returns the numbers of points, faults and runs, under the names that result files use.
[[nodiscard]] NamedCounts CountsOfSweep(const SweepResult& swept, int64_t not_in_sample);

// Returns the count with this name, or 0 if there is none.
[[nodiscard]] int64_t CountIn(const NamedCounts& counts, std::string_view name);

// Returns the search's last line and exit status. `with_problem`: the line also says why the search
// is not complete.
[[nodiscard]] Outcome OutcomeOf(const RecordedSearch& search, bool with_problem = true);
// Formats the record as a JUnit <testsuite> element.
[[nodiscard]] std::string SuiteOfSearch(const RecordedSearch& search);

}  // namespace report
}  // namespace cmapsim
