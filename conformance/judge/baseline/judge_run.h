// Judges a run with faults by the baseline run, which is the same plan without faults. Finds wrong
// behaviour of the library that no fault excuses.
//
//   const BaselineJudge judge(plan, baseline);
//   for (const RunFinding& finding : judge.Judge(faults, run)) ...
//   // {"event lost", "cmap_dispatch ONE", "the tracker of step 1 was never told of ..."}
//
// The findings, and what excuses them:
//   crash, exit, hang, spins   nothing
//   waits                      a request to a service that stays stopped; a dispatch that has no
//                              event left to tell of, on an intact connection
//   left open: WHAT            a failed call that should have closed or removed it; for files and
//                              connections, a stopped service
//   damages files              kill(2) reported the service's process as gone
//   event lost, event doubled, events disordered
//                              an error that reports the loss (CS_ERR_LIBRARY, CS_ERR_BAD_HANDLE),
//                              if nothing works after it; a run that ends before the queue was
//                              seen empty; a change that failed (delivery_diff.h)
// Findings without an excuse of their own:
//   handle lost                cmap_finalize failed, and no later one finalized the connection
//   handle kept                a call succeeds with a finalized handle
//   wrong value                a call returns CS_OK with a value or key that never existed
//   stays broken               a later connection fails although the service is up
// A fault that no correct service causes excuses all findings but crash, exit, hang and spins.
//
// The clauses (judge.h) cannot replace this comparison. They do not judge events, values or waits
// after a fault outside the contract (host.*.short, .end, .ready). They leave open the order of
// events after a failed system call, and damage to the service's files after any fault of the
// host. And they blame the call that shows a defect, while users' files of known findings name the
// call that had the fault.
#pragma once

#include <map>
#include <set>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "conformance/judge/baseline/run_record.h"
#include "conformance/judge/trace_lines.h"
#include "conformance/spec/expectations.h"
#include "sim/plan/plan.h"

namespace cmapsim {
inline namespace judge {

// One wrong behaviour of the library in a run with faults.
struct RunFinding {
  std::string kind;      // as above
  std::string function;  // "cmap_dispatch ONE": the call that showed it, or had the fault
  std::string detail;    // for people; findings that differ only here are the same
  const Expectation* of_corosync =
      nullptr;  // the known departure that it is, if it breaks a clause
};

// Returns kLibcmap if each fault of the run has hit a call that libcmap made itself.
[[nodiscard]] CallingLibrary CallerOfFaults(const RunRecord& run);

class BaselineJudge {
 public:
  // `plan`, `baseline` and the text of its trace must outlive the judge.
  BaselineJudge(const Plan& plan, const RunRecord& baseline);

  [[nodiscard]] std::vector<RunFinding> Judge(std::span<const Fault> faults,
                                              const RunRecord& run) const;

 private:
  friend class RunJudging;
  const RunRecord& baseline_;
  PlanSteps steps_;
  // For each key, all values that it may have, and their types and lengths. Written as in traces.
  std::map<std::string, std::set<std::string>, std::less<>> values_;
  std::map<std::string, std::set<std::string>, std::less<>> sizes_;
  std::set<std::string, std::less<>> counters_;  // keys of inc and dec: any value is correct
};

}  // namespace judge
}  // namespace cmapsim
