// Judges a run of a program, and accepts every answer that is right for it.
//
//   ProgramJudge judge(baseline);
//   const auto finding = judge.Find(trial, run, runner);
//
// A disturbance can change the order of events without any mistake of the program: a delay moves it
// past a change of a key, and a restarted service has lost earlier changes. Before it blames the
// program, the judge therefore runs it in the same order without a disturbance: a *control run*. In
// a control run each change comes while the program waits, so that a program that loses a change
// between two calls still differs from it.
#pragma once

#include <map>
#include <memory>
#include <mutex>
#include <string>

#include "conformance/programs/judges/judge_program.h"
#include "conformance/programs/runs/baseline.h"
#include "conformance/programs/runs/outcome.h"
#include "conformance/programs/trials/trials.h"

namespace cmapsim {
inline namespace programs {

// Judges runs against one baseline, and caches the control runs that it needs. Thread-safe.
class ProgramJudge {
 public:
  explicit ProgramJudge(const Baseline& baseline) : baseline_(baseline) {}

  // `runner`: runs the control runs.
  [[nodiscard]] MaybeFinding Find(const Trial& trial, const ProgramOutcome& run,
                                  ProgramRunner& runner);
  // The note for a run without a finding that could not be judged. Empty: it was judged.
  [[nodiscard]] std::string_view WhyNotJudged(const Trial& trial, const ProgramOutcome& run,
                                              ProgramRunner& runner);

 private:
  [[nodiscard]] MaybeFinding FindAny(const Trial& trial, const ProgramOutcome& run,
                                     ProgramRunner& runner);
  [[nodiscard]] MaybeFinding JudgeWithControlRuns(const Trial& trial, const ProgramOutcome& run,
                                                  ProgramRunner& runner);
  // Returns the baseline of a control run. Null: the program could not be run.
  [[nodiscard]] std::shared_ptr<const Baseline> ControlRunOf(const Plan& order,
                                                             ProgramRunner& runner);

  const Baseline& baseline_;
  std::mutex mutex_;
  std::map<std::string, std::shared_ptr<const Baseline>> control_runs_;  // by plan
};

}  // namespace programs
}  // namespace cmapsim
