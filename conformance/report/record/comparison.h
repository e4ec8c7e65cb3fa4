// What has changed between old and new results of any kind, and the exit status that follows.
#pragma once

#include <algorithm>
#include <cstdint>
#include <string>
#include <utility>
#include <vector>

#include "conformance/report/outcome.h"

namespace cmapsim {
inline namespace report {

// One difference between the old and the new results, for one clause or finding of one target.
struct Change {
  enum class Kind : uint8_t {
    kNewlyFailing,
    kFixed,
    kDepartureGone,   // the clause's cases no longer show a known departure
    kNewDeparture,    // the clause's cases now show a known departure
    kNotReached,      // judged before, but not now
    kOutcomeChanged,  // both pass, but with other outcomes
    kByChance,        // the choice of the cases may explain the difference
    kNotRetested,     // no longer seen, but the new search has left out what may have found it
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

// One of the written plans that both checks ran, with different traces.
struct TraceChange {
  std::string target;
  std::string plan;
  size_t line = 0;  // the first different line, from 1
  // The line before the difference and the lines after it, in pairs: old and new. An empty text:
  // that trace has ended.
  std::vector<std::pair<std::string, std::string>> rows;
};

// All differences between the old and the new results.
struct Comparison {
  std::vector<Change> changes;           // by target, by kind, in the register's order
  std::vector<TraceChange> traces = {};  // plans whose traces differ, by target
  std::vector<std::string> notes;        // how the checks differ, and what could not be compared
  // Why the absence of new failures proves nothing: no target is in both, or a search was not
  // complete.
  std::string problem = {};

  [[nodiscard]] int64_t Count(Change::Kind kind) const {
    return std::ranges::count(changes, kind, &Change::kind);
  }
  [[nodiscard]] int status() const {
    return ExitStatusOf(Count(Change::Kind::kNewlyFailing) > 0, problem.empty());
  }
};

}  // namespace report
}  // namespace cmapsim
