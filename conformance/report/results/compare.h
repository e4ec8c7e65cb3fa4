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
// the chance that all failing cases are in one check would be below one in a million. If the other
// check has no failure at all, every failure counts. If both generated the same cases, every
// difference counts. Differences that do not count are reported as kByChance. So is a failure that
// the missing runs of an unfinished old search may have had too.
#pragma once

#include <cstdint>
#include <string>
#include <utility>
#include <vector>

#include "conformance/report/results/result_file.h"

namespace cmapsim {
inline namespace report {

struct Change {
  enum class Kind : uint8_t {
    kNewlyFailing,
    kFixed,
    kDepartureGone,   // the clause's cases no longer show a known departure
    kNewDeparture,    // the clause's cases now show a known departure
    kNotReached,      // judged before, but not now
    kOutcomeChanged,  // both pass, but with other outcomes
    kByChance,        // the choice of the cases may explain the difference
  };
  Kind kind = Kind::kByChance;
  std::string target;
  std::string clause;
  std::string situation;  // empty: the clause as a whole
  std::string before;     // "pass in 160 cases"
  std::string after;      // "fail in 156 of 160 cases"
  std::string detail = {};
  std::string plan = {};
  bool passed_before = false;  // runs of the old search would have shown this failure
};

// One of the project's plans that both checks ran, with different traces.
struct TraceChange {
  std::string target;
  std::string plan;
  size_t line = 0;  // the first different line, from 1
  // The line before the difference and the lines after it, in pairs: old and new. An empty text:
  // that trace has ended.
  std::vector<std::pair<std::string, std::string>> rows;
};

struct Comparison {
  std::vector<Change> changes;           // by target, by kind, in the register's order
  std::vector<TraceChange> traces = {};  // plans whose traces differ, by target
  std::vector<std::string> notes;        // how the checks differ, and what could not be compared
  // Why the absence of new failures proves nothing: no target is in both, or a search was not
  // complete.
  std::string problem = {};

  [[nodiscard]] int64_t Count(Change::Kind kind) const;
  [[nodiscard]] int status() const {
    return ExitStatusOf(Count(Change::Kind::kNewlyFailing) > 0, problem.empty());
  }
};

[[nodiscard]] Comparison Compare(const std::vector<RecordedTarget>& before,
                                 const std::vector<RecordedTarget>& after);

// The name by which an old and a new result are paired, such as "sweep corosync-cmapctl".
[[nodiscard]] std::string ComparedName(const RecordedSearch& search);
[[nodiscard]] inline std::string ComparedName(const RecordedTarget& one) { return one.target.name; }

// Also compares sweeps and fuzzing, by the ids of their findings.
[[nodiscard]] Comparison CompareFiles(const ResultFile& before, const ResultFile& after);

// Formats the comparison for people. The last line has the counts: "2 newly failing, 0 fixed, ...".
[[nodiscard]] std::string FormatComparison(const Comparison& comparison);

}  // namespace report
}  // namespace cmapsim
