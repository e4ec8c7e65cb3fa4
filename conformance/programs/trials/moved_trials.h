// Makes the trials with which `sweep --again` looks for a finding at other points. A fault names
// its point by a count of calls, so any edit of the program can shift it.
//
//   const MovedTrials moved(baseline, counts);
//   for (const Trial& trial : moved.Of(earlier.trial)) ...    // the same faults, with other `nth`
#pragma once

#include <map>
#include <mutex>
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

// The state of `--again`. A finding's own trial runs first, and is moved if it does not show the
// finding. `order` is RunPosition::order. Jobs may call IsJudged and NoteRun at the same time.
class RepeatedFindings {
 public:
  RepeatedFindings(const std::vector<EarlierFinding>& earlier, const Baseline& baseline,
                   const Occurrences& counts)
      : earlier_(earlier), baseline_(baseline), counts_(counts) {}

  // False if the fault was moved into another function, where it can show only other defects.
  [[nodiscard]] bool IsJudged(size_t order, const ProgramOutcome& run) const;
  // `not_taken` is that of TrialResult.
  void NoteRun(size_t order, const Trial& trial, const ProgramOutcome& run, bool has_finding,
               std::string not_taken);
  // Returns the moved trials, which get the orders from `first_order` on.
  [[nodiscard]] std::vector<Trial> MoveTrials(size_t first_order);
  // Removes the runs that missed their points from the counts. A finding whose faults were injected
  // in no run counts as not taken.
  void CountMisses(SweepCounts& counts) const;

 private:
  struct Search {
    Trial trial;
    std::optional<std::string> function;  // of FunctionToSearch
    std::string not_taken;                // empty: a run had all the faults
    int64_t misses = 0;
  };

  const std::vector<EarlierFinding>& earlier_;
  const Baseline& baseline_;
  const Occurrences counts_;
  std::mutex mutex_;
  std::map<size_t, Search> searches_;     // by the order of the finding's own trial
  std::map<size_t, Search*> search_for_;  // by the order of a moved trial
};

}  // namespace programs
}  // namespace cmapsim
