// Runs the suite against one target: searches, shrinks and reproduces findings, and makes the
// report.
//
//   RunnerOptions options;
//   options.open = ...;
//   auto report = CheckTarget(AllProperties(), options);
//   for (const Result& r : report->results) ...
//
// Each shard runs its share of the cases. The first shard also runs the written cases, and reports
// the results that have no case.
//
// A check has these phases:
//   search      runs all cases on several threads. The findings depend on the seed alone; live runs
//               depend on the daemon too.
//   steering    generates more cases for clauses that lack evidence (evidence.h).
//   repeating   only in real time: runs failing cases again, alone (real_time/repeat.h).
//   shrinking   makes each finding's plan small, within a time limit.
//   reproducing runs the small plan once more, in new processes.
// If the machine fails in a phase (a worker is killed, a disk is full), later phases are left out.
// The report then has the findings until that point, and its problem.
#pragma once

#include <chrono>
#include <cstdint>
#include <functional>
#include <memory>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "conformance/fixed_cases/written_case.h"
#include "conformance/generate/suite.h"
#include "conformance/search/search.h"
#include "conformance/search/target_report.h"
#include "conformance/spec/expectations.h"
#include "conformance/targets/target.h"
#include "sim/core/error_or.h"

namespace cmapsim {
inline namespace search {

// The settings of a check of one target: how to open it, what to run, and where the output goes.
struct RunnerOptions : CaseOptions {
  using Open = std::function<ErrorOr<std::unique_ptr<Target>>()>;
  Open open;  // called once for each thread
  // Opens a target that waits longer before it decides that a client makes no progress. Repeated
  // cases use it. Empty: they use `open`.
  Open open_patient;
  // Opens the library with the simulated service, to aim faults and to measure how it waits. Empty:
  // no faults are added to the cases.
  Open open_simulated;
  const Expectations* expectations = nullptr;
  int64_t cases = 10'000;  // spread over the properties
  // Properties whose cases are enumerated, and run besides these. They need `open_simulated`.
  std::span<const Property> enumerated = {};
  double enumerated_share = 1;  // of their cases, and of a driver's written ones
  // The maximum number of further cases, for clauses or parts that were seen too rarely
  // (evidence.h). 0: exactly `cases` are run. With several shards only the first one generates
  // them. It goes by its own evidence, because it does not know that of the others.
  int64_t steered_cases = 0;
  // The glob selects the clauses to report. search_jobs.h says which cases run for them.
  std::string clause_glob = "*";
  int threads = 2;
  std::chrono::milliseconds shrink_limit{10'000};  // for all findings of the target together
  // Shrinking ends at this time, even if the limit is not reached.
  std::chrono::steady_clock::time_point shrink_deadline =
      std::chrono::steady_clock::time_point::max();
  bool fails_fast = false;  // the search ends at the first finding
  // The first failing case is shrunk and shown while the search goes on. Not in real time, where a
  // finding counts only after it has been repeated on an idle machine.
  bool shows_first_cause = false;
  bool keeps_one_plan = false;  // that of the first cause, and not one for each failing clause
  std::string findings_directory = "cmapsim-findings";
  // Runs after the search, on one target object. Empty: there are no written cases.
  WrittenCasesFn written_cases;
  // Returns the lines that say where a plan crashes, if it does. Empty: nobody asks.
  std::function<std::vector<std::string>(Target&, const Plan&)> crash_stack;
  // Prints findings for the user as soon as they are made.
  std::function<void(const std::string& line)> announce = [](const std::string&) {};
  // Prints all other notes.
  std::function<void(const std::string& line)> say = [](const std::string&) {};
  // Prints each of the first causes after shrinking: its failure (findings/failure.h), and the
  // command that replays it. With `shows_first_cause`, another thread calls it too.
  std::function<void(const std::string& text)> show = [](const std::string&) {};
};

// The problem of a report whose search has ended because of `fails_fast`.
inline constexpr std::string_view kEndedAtFirstFailure = "it ended at the first failure";

class Rehearsals;

// An open target, on which several checks can run one after the other.
class TargetChecker {
 public:
  [[nodiscard]] static ErrorOr<TargetChecker> Open(const RunnerOptions& options);

  // The options given to Open, completed with the target's features and its measured waits.
  [[nodiscard]] const RunnerOptions& options() const { return options_; }
  [[nodiscard]] const TargetInfo& info() const { return targets_[0]->info(); }
  // As CheckTarget. `options` are a copy of options(), which may ask for other cases.
  [[nodiscard]] ErrorOr<TargetReport> Check(const std::vector<Property>& properties,
                                            const RunnerOptions& options);

 private:
  RunnerOptions options_;
  std::vector<std::unique_ptr<Target>> targets_;  // one for each thread
  std::shared_ptr<Rehearsals> rehearsals_;
};

// Runs all phases of a check. An error means that a target could not be opened. If the check is
// interrupted, its report has what was found so far, and its problem is kInterrupted.
[[nodiscard]] ErrorOr<TargetReport> CheckTarget(const std::vector<Property>& properties,
                                                const RunnerOptions& options);

}  // namespace search
}  // namespace cmapsim
