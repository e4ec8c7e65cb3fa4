// Makes the trials with which `sweep --again` looks for a finding at other points. A fault names
// its point by a count of calls, so any edit of the program can shift it.
//
//   const MovedTrials moved(baseline, counts);
//   for (const Trial& trial : moved.Of(earlier.trial)) ...    // the same faults, with other `nth`
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "conformance/programs/runs/baseline.h"
#include "conformance/sweep/engine.h"
#include "sim/plan/occurrences.h"

namespace cmapsim {
inline namespace programs {

// A finding of an earlier search.
struct EarlierFinding {
  Trial trial;
  // The function of libcmap into which the first fault was injected. Empty: it was injected outside
  // libcmap. No value: it is not known.
  std::optional<std::string> function = {};
};

class MovedTrials {
 public:
  // `counts`: the fault points of the baseline's run.
  MovedTrials(const Baseline& baseline, const Occurrences& counts);

  // Returns the trial at each other point where it applies. Several faults are moved independently,
  // and so only to the points near their old ones.
  [[nodiscard]] std::vector<Trial> Of(const Trial& trial) const;

 private:
  [[nodiscard]] int64_t LastPointOf(const Fault& fault) const;
  [[nodiscard]] std::vector<Trial> Combinations(const Trial& trial) const;

  std::vector<Trial> all_;  // of a sweep
  int64_t calls_;           // in the baseline's run
};

// Returns the function to which the search for an earlier finding is limited. No value: the whole
// run is searched, because the function is not known, or the program no longer calls it.
[[nodiscard]] std::optional<std::string> FunctionToSearch(const EarlierFinding& earlier,
                                                          const Baseline& baseline);

}  // namespace programs
}  // namespace cmapsim
