// Finds what changed between two checks, for example before a release.
//
//   const Comparison comparison = Compare(old_targets, new_targets);
//   std::cout << FormatComparison(comparison);
//   return comparison.status();
//
// Targets are matched by name, their results by clause and situation. If one of the two has no
// situations, because an earlier version wrote it, they are matched by clause alone, and a note
// says so. Searches of clusters are matched by the ids of their findings (compare_ids.h).
//
// Two checks with different seeds generate different cases. So a rare defect can show in one check
// and not in the other. A difference counts only if chance does not explain it: for equal builds,
// the chance that all failing cases are in one check would be below one in a million. If the old
// check has no failure at all, every new failure counts. If both generated the same cases, every
// difference counts. Differences that do not count are reported as kByChance. So is a failure that
// the missing runs of an unfinished old search may have had too.
//
// Nothing is fixed unless the new search could have shown it (omissions.h). A target that only the
// old results have is a problem of the comparison.
#pragma once

#include <string>
#include <vector>

#include "conformance/compare/result_file.h"
#include "conformance/report/record/comparison.h"

namespace cmapsim {
inline namespace compare {

// Returns the changes from the old results of checks or searches of clusters to the new ones.
[[nodiscard]] Comparison Compare(const std::vector<RecordedTarget>& before,
                                 const std::vector<RecordedTarget>& after);

// The name by which an old and a new result are paired, such as "sweep corosync-cmapctl".
[[nodiscard]] std::string ComparedName(const RecordedSearch& search);
[[nodiscard]] inline std::string ComparedName(const RecordedTarget& one) { return one.target.name; }

// Like Compare, for whole files. It also compares sweeps and fuzzing, by the ids and calling
// functions of their findings.
[[nodiscard]] Comparison CompareFiles(const ResultFile& before, const ResultFile& after);

// Formats the comparison for people. The last line has the counts: "2 newly failing, 0 fixed, ...".
[[nodiscard]] std::string FormatComparison(const Comparison& comparison);

}  // namespace compare
}  // namespace cmapsim
