// Groups the findings about a program by their cause, which is the defect behind them.
//
//   CauseTable table;
//   table.Add(index, finding, outcome, trial);   // in any order
//   for (ProgramCause& cause : table.Take()) ...        // the worst first
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <string>
#include <utility>
#include <vector>

#include "conformance/programs/judges/judge_program.h"
#include "conformance/programs/runs/call_site.h"
#include "conformance/programs/situations/further_reaction.h"
#include "conformance/search/findings/finding.h"

namespace cmapsim {
inline namespace programs {

// The texts that describe a cause in a result file, in place of its plan and its runs.
struct CauseTexts {
  std::string sentence = {};
  std::string plan = {};
  std::string again = {};   // the command that shows it
  std::string output = {};  // how it differs from that without a fault
  std::vector<std::string> trace = {};
  std::string injected_in = {};  // function, file and line; empty: unknown
  std::string wrong_in = {};
  std::string debug = {};  // the command that opens it in gdb
};

// Findings that come from one defect. NameCauses (program_report.h) gives the cause its id.
// One that is read from a result file has no trials, plan, runs or places.
struct ProgramCause : Finding {
  std::string kind;  // the name of `finding.kind`; a sweep of a library has names of its own
  ProgramFinding finding;
  CallSite site;                          // where the fault was injected
  std::map<std::string, int64_t> faults;  // by text: the number of runs with this fault
  std::string named_after;                // the fault in its id; empty: the first of `faults`
  Trial trial;                            // of the first run that shows the defect
  std::map<std::string, std::pair<size_t, Trial>> first_trials;  // by fault: its first run
  Plan plan;  // the baseline's plan with the trial
  ProgramOutcome run;
  ProgramOutcome baseline;  // of the plan without the trial
  RunStacks places;         // source_places.h
  // In each of its runs, a request of CMAP got CS_ERR_TRY_AGAIN, which corosync never answers.
  bool needs_unsent_reply = false;
  bool repeated = false;  // a second run showed the finding again
  // SortOut decides by these fields which causes are one defect, so it needs no run.
  std::string key;                // CauseKey of its runs
  std::string shrunk_key;         // only for a pair: CauseKey of its smallest trial
  std::string disturbance_kind;   // "error", "late", "signal", "service" or "peer"
  bool is_race = false;           // only the moment of a change matters
  std::vector<std::string> keys;  // after SortOut: its own, and those that were joined into it
  std::string function_in_id;     // what a crash adds to its id: "-in-print_key"
  std::string calling_function;   // of the program, which has the defect; empty: unknown
  bool id_lacks_call = false;     // ids must not change, so they have only names from call stacks
  CauseTexts texts;

  [[nodiscard]] const std::string& fault_in_id() const {
    return named_after.empty() ? faults.begin()->first : named_after;
  }
  // Counts the run with this number. Returns whether it is the first.
  bool AddRun(size_t index, const Trial& with, const ProgramOutcome& in);
  void SetExample(ProgramFinding found, ProgramOutcome in, Trial with);
};

inline constexpr char kUnsentReply[] =
    "the real corosync never sends CS_ERR_TRY_AGAIN to a connected CMAP client; the finding still "
    "counts, because the manual pages allow this reply";

// Collects the findings of a search's runs, as one ProgramCause for each CauseKey.
class CauseTable {
 public:
  // `index`: the number of the run. The first run of each cause is kept. Returns whether the
  // cause is new.
  bool Add(size_t index, const ProgramFinding& finding, const ProgramOutcome& run,
           const Trial& trial);
  [[nodiscard]] std::vector<ProgramCause> Take();

 private:
  std::map<std::string, ProgramCause> causes_;  // by CauseKey
};

// The causes of a search: the program's, the libraries', and those that a second run did not show.
struct SortedCauses {
  std::vector<ProgramCause> causes;        // the worst first
  std::vector<ProgramCause> of_libraries;  // defects of libcmap and libqb, which affect any program
  std::vector<ProgramCause> not_repeated;
  int64_t of_one = 0;  // runs of pairs that show what an earlier pair shows
};
// Joins the causes that are one defect of the program, seen after different disturbances: they have
// the same effect, or come from an error of the same call. Of the libraries' defects it removes
// those that show such a defect, too. The ranks of `confirmed` decide, and not their order.
[[nodiscard]] SortedCauses SortOut(std::vector<ProgramCause> confirmed);

// The intermediate results of one shard, which the merge of all shards needs. Which causes are one
// defect, and so their ids, can be decided only over all shards.
struct ProgramShare {
  std::vector<ProgramCause> causes = {};  // before SortOut
  std::vector<LateChangeRun> further = {};
  bool needs_further = true;  // false: the program is known not to react
};

// Returns a text that is equal for findings of the same cause.
[[nodiscard]] std::string CauseKey(const ProgramFinding& finding, const ProgramOutcome& run,
                                   const Trial& trial);

}  // namespace programs
}  // namespace cmapsim
