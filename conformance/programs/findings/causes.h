// Folds findings of programs by their cause.
//
//   CauseTable table;
//   table.Add(index, finding, outcome, trial);   // in any order
//   for (ProgramCause& cause : table.Take()) ...        // the worst first
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "conformance/programs/findings/call_site.h"
#include "conformance/programs/judge_program.h"

namespace cmapsim::inline programs {

// Findings that come from one defect.
struct ProgramCause {
  ProgramFinding finding;
  CallSite site;                          // where the fault struck
  std::map<std::string, int64_t> faults;  // by text: the number of runs with this fault
  Trial trial;                            // of the first run that shows the defect
  Plan plan;                              // the baseline's plan with the trial
  ProgramOutcome run;
  ProgramOutcome baseline;  // of the plan without the trial
  bool repeated = false;    // a second run showed the finding again

  [[nodiscard]] int64_t count() const;
};

class CauseTable {
 public:
  // `index`: the number of the run. The first run of each cause is kept. Returns whether the
  // cause is new.
  bool Add(size_t index, const ProgramFinding& finding, const ProgramOutcome& run,
           const Trial& trial);
  [[nodiscard]] std::vector<ProgramCause> Take();

 private:
  struct Entry {
    size_t index;
    ProgramCause cause;
  };
  std::map<std::string, Entry> entries_;  // by CauseKey
};

// Puts the worst first. Causes of one kind keep their order.
void SortByKind(std::vector<ProgramCause>& causes);

// Returns a text that is equal for findings of the same cause.
[[nodiscard]] std::string CauseKey(const ProgramFinding& finding, const ProgramOutcome& run,
                                   const Trial& trial);

}  // namespace cmapsim::programs
