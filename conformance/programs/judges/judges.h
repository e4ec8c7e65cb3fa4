// The rules by which JudgeProgram and ProgramJudge judge `run`, a run of a program with `trial`.
// Each Judge function returns a finding if the program breaks its rule, and otherwise nothing.
// `told`: the program printed something about an error.
#pragma once

#include <string>
#include <string_view>

#include "conformance/programs/judges/judge_program.h"

namespace cmapsim {
inline namespace programs {

// Values of ProgramFinding::place that more than one rule uses.
inline constexpr const char* kNeverReads = "never reads";  // after it has connected again
inline constexpr const char* kReadsBeforeTracks = "reads before it tracks";
inline constexpr const char* kLostWakeUp = "lost wake-up";
inline constexpr const char* kOtherState = "state";  // differs from that after a new start
inline constexpr const char* kValueNotRead = "value without a read";
inline constexpr const char* kStatusZero = "status 0 after an error";

// --- judge_responses.cc

// The program must respond as in its baseline run to each change whose event it got. Once the
// disturbance is over, it must also respond to the last change of each key, which it learns by an
// event or by reading the map again.
[[nodiscard]] MaybeFinding JudgeResponses(const Baseline& baseline, const Trial& trial,
                                          const ProgramOutcome& run, bool told);

// --- judge_misread.cc

// Finds a program that misunderstands a key that another client deletes, or gives another type.
[[nodiscard]] MaybeFinding JudgeMisread(const Baseline& baseline, const Trial& trial,
                                        const ProgramOutcome& run);
// Judges the baseline run itself, because a program can be wrong without any fault. It may print
// the value that a key had before a change, or the rest of a longer text behind a shorter one.
[[nodiscard]] MaybeFinding JudgeShownValues(const Baseline& baseline);

// --- judge_races.cc

// Finds a program that goes wrong when another client changes a key between two of its calls.
[[nodiscard]] MaybeFinding JudgeChangeBetweenCalls(const Baseline& baseline, const Trial& trial,
                                                   const ProgramOutcome& run, bool told);
// Finds a program that follows a key, and never shows the value that the key gets between two
// calls. It shows it if the change comes before its start, and if it comes a little later.
[[nodiscard]] MaybeFinding JudgeLostValue(const Baseline& baseline, const Trial& trial,
                                          const ProgramOutcome& run,
                                          const ControlRunner& control_runs);

// Finds a program that takes an interrupted call for the end of its work. It has a handler for the
// signal, and goes on if the signal comes while it does not wait.
[[nodiscard]] MaybeFinding JudgeInterrupted(const Baseline& baseline, const Trial& trial,
                                            const ProgramOutcome& run);

// --- judge_own_keys.cc

// Finds a program that sets a key when it starts, and not again when corosync has come back with an
// empty map. Only a program that has connected again knows that the service was away.
[[nodiscard]] MaybeFinding JudgeForgottenKey(const Baseline& baseline, const Trial& trial,
                                             const ProgramOutcome& run);
// Finds a program that fails at its work, and leaves in the map what it had set for the time of
// that work: a lock, or a flag such as alerts.muted. A program that tries to take the key back has
// done what it could.
[[nodiscard]] MaybeFinding JudgeUnrestoredKey(const Baseline& baseline, const Trial& trial,
                                              const ProgramOutcome& run);

// --- judge_memory.cc

// Finds a program that drops an event because it has no memory for it, and goes on as if nothing
// were missing. It got the same events as in the baseline run, at the same times, and did not ask
// again. So it must print the same, or say what is missing. No other order of changes excuses it.
[[nodiscard]] MaybeFinding JudgeDroppedEvent(const Baseline& baseline, const Trial& trial,
                                             const ProgramOutcome& run);
// Finds a program that keeps more memory each time that a trial of AddRepetitions repeats its
// event. Memory that is kept only once is no finding, because the kernel frees it at the end.
[[nodiscard]] MaybeFinding JudgeMemoryGrowth(const Baseline& baseline, const Trial& trial,
                                             const ProgramOutcome& run);
// Finds a leak that LeakSanitizer reports in this run, but not in the baseline run.
[[nodiscard]] MaybeFinding JudgeLeaks(const Baseline& baseline, const ProgramOutcome& run);

// --- judge_status.cc

// Finds a program that prints an error in place of its answer, and ends with status 0. A program
// that works in rounds may report that one of them failed, and go on.
[[nodiscard]] MaybeFinding JudgeStatus(const Baseline& baseline, const Trial& trial,
                                       const ProgramOutcome& run);

// Returns the finding for a run that has reported an error and exited with 0. `missing`: what it
// has not done. Returns nothing if the user expects that message.
[[nodiscard]] MaybeFinding FindingOfStatusZero(const Baseline& baseline, const ProgramOutcome& run,
                                               const std::string& missing);
// Tells whether the program has exited long before it does without the disturbance.
[[nodiscard]] bool ExitsEarly(const Baseline& baseline, const Trial& trial,
                              const ProgramOutcome& run);

// Finds a program that takes a refused multicast for sent: it says nothing, sends none again, and
// ends as usual.
[[nodiscard]] MaybeFinding JudgeLostMulticast(const Baseline& baseline, const Trial& trial,
                                              const ProgramOutcome& run);

// --- judge_threads.cc

// Says which requests of two threads overlap on one handle, if one of them then has an outcome
// that it never has in the baseline run. libcmap has no lock between a request and its reply.
[[nodiscard]] std::optional<std::string> SharedHandleIn(const Baseline& baseline,
                                                        const Trial& trial,
                                                        const ProgramOutcome& run);
// If SharedHandleIn finds an overlap, makes that the finding's cause in place of any other.
void BlameSharedHandle(const Baseline& baseline, const Trial& trial, const ProgramOutcome& run,
                       ProgramFinding& finding);

// --- judge_values.cc: values that the map does not have

// Finds a program that silently shows a wrong value when it could not read a key that changes:
// the one that it shows without the key, one that the key never had, or the last one that it read.
[[nodiscard]] MaybeFinding JudgeFailedRead(const Baseline& baseline, const Trial& trial,
                                           const ProgramOutcome& run,
                                           const ControlRunner& control_runs);

// Finds a program that has added its trackers again, and counts each change once for each.
[[nodiscard]] MaybeFinding JudgeCountedTwice(const Baseline& baseline, const Trial& trial,
                                             const ProgramOutcome& run,
                                             const ControlRunner& control_runs);

// --- judge_reports.cc: what a program or its runtime prints about errors

// Returns the run's first sanitizer report that the run `usual` does not have, or else its first
// one. Null: there is none. After a report the program ends with an error status, or goes on. Both
// look as if the program had reported an error itself. JudgeLeaks judges leaks.
[[nodiscard]] const SanitizerReport* SanitizerErrorOf(const ProgramOutcome& run,
                                                      const ProgramOutcome& usual = {});
// Tells whether the report only tells of a signal that would have ended the program anyway. Even a
// build for coverage has the runtime that prints such reports.
[[nodiscard]] bool IsReportOfSignal(const SanitizerReport& report);
// Returns the call stack of a report of this run, in the form of ProgramOutcome::where.
[[nodiscard]] std::string StackOfReport(const SanitizerReport& report, const ProgramOutcome& run);

// Finds a script whose callback ends with an exception. ctypes and cffi print it, and go on, so
// that the script loses the change.
[[nodiscard]] MaybeFinding JudgeCallback(const Baseline& baseline, const Trial& trial,
                                         const ProgramOutcome& run);
// Finds a traceback or a hang at a change that any client may make (Baseline::harmful).
[[nodiscard]] MaybeFinding JudgeHarmfulChange(const Baseline& baseline, const Trial& trial,
                                              const ProgramOutcome& run);
// Finds an error of programming that a script has not caught (runs/script_errors.h), unless
// `usual` has it too. `when` is as for JudgeTraceback.
[[nodiscard]] MaybeFinding JudgeUncaught(const ProgramOutcome& usual, const ProgramOutcome& run,
                                         const std::string& when = {});
// Finds a traceback, unless the baseline run has one too. `when`: " when app.limit changes".
[[nodiscard]] MaybeFinding JudgeTraceback(const Baseline& baseline, const ProgramOutcome& run,
                                          const std::string& when);

// --- judge_daemon.cc

// Judges a run of a daemon (trials/daemon_trials.h) in which JudgeProgram has found nothing, by its
// requests to corosync and by its processes. Its output is not used: real daemons log elsewhere,
// and differently in each run. A daemon may end with an error when it loses corosync: its
// supervisor starts it again. `runner` makes more runs to confirm a suspicion.
[[nodiscard]] MaybeFinding JudgeDaemon(const Baseline& baseline, const Trial& trial,
                                       const ProgramOutcome& run, ProgramRunner& runner);

// --- expected.cc

// Checks the user's expectations, for any trial. It does not blame a program that a signal ended
// early, or for what it has not done yet while it waits. Nor does it check keys that another client
// changed or that were lost with the service.
[[nodiscard]] MaybeFinding JudgeExpected(const Baseline& baseline, const Trial& trial,
                                         const ProgramOutcome& run,
                                         const ControlRunner& control_runs);

}  // namespace programs
}  // namespace cmapsim
