// Makes the baseline: a run of the program without faults, with which all others are compared.
//
//   const auto baseline = MakeBaseline(plan, runner, {});
//   if (!baseline) ...                        // "it differs from run to run: first in ..."
//   baseline->plan                            // with additions for a program that waits for ever
//
// A program that does not end by itself gets three things that its plan does not have: changes of
// the keys that it tracks or reads again and again, SIGTERM an hour later, and a horizon.
// A change at which it fails is left out of the baseline, and becomes a trial.
//
// Beside the real corosync such a program is a daemon, and has less time (trials/daemon_trials.h).
//
// Output that changes if all replies are late is not compared, unless the program has read other
// values because of that.
#pragma once

#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "conformance/programs/judges/expected.h"
#include "conformance/programs/runs/daemon_life.h"
#include "conformance/programs/runs/lines.h"
#include "conformance/programs/runs/outcome.h"
#include "conformance/programs/runs/responses.h"
#include "conformance/programs/runs/statements.h"
#include "conformance/programs/runs/vocabulary.h"
#include "conformance/programs/trials/possible_changes.h"
#include "conformance/programs/trials/race_windows.h"
#include "conformance/programs/trials/skipped_points.h"
#include "sim/core/error_or.h"
#include "sim/plan/plan.h"

namespace cmapsim {
inline namespace programs {

struct BaselineOptions {
  std::vector<std::string> command;  // the program and its arguments
  IgnoredLines ignored;
  ProgramExpectations expected;  // applies to the baseline run and all others
  bool needs_service = true;     // reject a program that never asks corosync
  bool real_corosync = false;    // the runs use it, with the plan's transport
  // Says which parts of the user's plan had no effect in the baseline run.
  std::function<std::vector<std::string>(const ProgramOutcome& run)> plan_notes;
};

// A program's run without faults, its plan, and all that the judges have learned about the program.
struct Baseline {
  Plan plan;
  ProgramOutcome run;
  IgnoredLines ignored;
  ProgramExpectations expected;
  // Like `ignored`, plus numbers that the program counts by itself, such as its connections.
  IgnoredLines ignored_in_responses;
  Vocabulary words;
  MapDependentLines statements;       // which lines are about the map
  LineCounts lines;                   // of standard output, which every correct run prints
  LineCounts errors;                  // of standard error
  std::vector<RacingChange> between;  // moments at which a change can mislead the program
  std::vector<Step> harmful;          // changes that it would get, but does not survive
  std::vector<int> survived;          // signals after which the program goes on
  std::vector<Response> responses;    // what the program does for changes of keys
  std::string steady_keys;  // the map at the end, without keys that differ from run to run
  Nanos change_ns = -1;     // when the last change comes; -1: none does
  Nanos signal_ns = -1;     // when the signal comes that ends the program; -1: none does
  bool waits = false;       // not even the signal ends the program
  bool real_corosync = false;
  std::optional<DaemonSummary> daemon;  // only for a daemon: its life until the signal
  std::vector<FirstCallAtSite> places;  // call sites; only a sweep finds them
  PointSimilarity likeness = PointSimilarity::kLoopsOverKeys;  // which points are skipped as alike
  std::vector<std::string> told;                               // notes for the user

  [[nodiscard]] PossibleChanges possible_changes() const {
    return PossibleChangesIn(plan, run, real_corosync);
  }
  // Returns the lines of a run's standard output and files, without what is ignored.
  [[nodiscard]] LineCounts OutputLines(const ProgramOutcome& one) const {
    return CountLines(OutputAndFilesOf(one), ignored);
  }
  // Tells whether a run has said more on standard error than the baseline run.
  [[nodiscard]] bool SaysMore(const ProgramOutcome& one) const {
    return !MissingLines(CountLines(OwnErrorOutputOf(one), ignored), errors).empty();
  }
  // Returns what a run did, without what is ignored in responses.
  [[nodiscard]] LineCounts LinesDoneIn(const ProgramOutcome& one) const {
    return DoneIn(one, ignored_in_responses);
  }
};

// Runs the program several times to make its baseline. The error says why it cannot have one.
[[nodiscard]] ErrorOr<Baseline> MakeBaseline(const Plan& plan, ProgramRunner& runner,
                                             const BaselineOptions& options);

// Says what a program does not do if these lines are missing: "does not print \"a\"". The lines are
// those of DoneIn (responses.h).
[[nodiscard]] std::string TextOfOmission(const Baseline& baseline,
                                         const std::vector<std::string>& lacking);

}  // namespace programs
}  // namespace cmapsim
