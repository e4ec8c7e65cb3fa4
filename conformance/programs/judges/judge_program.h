// Finds what a program did wrong in a run with a fault, by comparing it with the baseline run.
//
//   if (const auto finding = JudgeProgram(baseline, trial, outcome)) {
//     finding->kind == FindingKind::kWrongAnswer;
//     finding->detail;    // "the program exits with status 0 and reports no error, but ..."
//   }
//
// A program may report an error, by a message and an exit status that is not 0. It may print other
// lines too.
#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>

#include "conformance/programs/runs/baseline.h"
#include "conformance/programs/runs/outcome.h"
#include "conformance/programs/trials/trials.h"

namespace cmapsim {
inline namespace programs {

// From the worst to the least bad. Reports, file names and users' scripts contain the names.
// clang-format off
#define CMAPSIM_PROGRAM_FINDINGS(X)                                                                     \
  X(kCrash,       "crash",             "The program is killed by a signal, triggers a sanitizer report, or raises an uncaught exception that indicates a bug.") \
  X(kWrongAnswer, "wrong answer",      "The program keeps running or exits with status 0, but its output is wrong, incomplete, repeated or stale.") \
  X(kLostChange,  "lost change",       "The program does not update a key that it sets, deletes or restores in the run without faults.") \
  X(kEmptied,     "emptied file",      "The program fails and leaves a file empty. In the run without faults, it writes data to that file.") \
  X(kUnexpected,  "not as expected",   "The run violates an --expect-* option, or the --check command fails.") \
  X(kStopped,     "silently stopped",  "The program stops reacting to changes, or exits early, without reporting an error.") \
  X(kNoRecovery,  "cannot recover",    "The program does not resume its work after the service is back.") \
  X(kGivesUp,     "gives up",          "The program does not retry a request that corosync refuses with CS_ERR_TRY_AGAIN.") \
  X(kVouches,     "misses a standstill", "The program keeps sending heartbeats while corosync is frozen.") \
  X(kOrphans,     "children left behind", "The program exits after losing corosync, but leaves its child processes running.") \
  X(kMultiplies,  "retries multiply",  "During an outage, the program retries at an increasing rate.") \
  X(kHasty,       "retries without a pause", "The program tries to connect ten or more times without pausing, and then gives up.") \
  X(kNoEnd,       "no end after signal", "The program keeps running after the signal that should terminate it.") \
  X(kHang,        "hang",              "The program hangs without making any call that cmapsim intercepts, or the run exceeds the real-time limit.") \
  X(kSpins,       "livelock",          "The program is stuck in a busy loop: it keeps making system or library calls, but never waits.") \
  X(kFloods,      "output without end", "The program writes more output than --output-limit allows.") \
  X(kForks,       "processes without end", "The program keeps starting processes or threads until it reaches the limit.") \
  X(kWaits,       "waits for ever",    "The program is blocked forever.") \
  X(kMisuses,     "handle used after finalize", "The program calls libcmap with a handle that was already finalized.") \
  X(kUnknownHandle, "unknown handle",  "The program calls libcmap with a handle that it did not get from cmap_initialize.") \
  X(kGrows,       "memory grows",      "The program leaks memory each time the same event occurs.") \
  X(kLeftOpen,    "left open",         "The program leaks connections, descriptors, files, iterators or trackers.") \
  X(kLeaks,       "memory leak",       "LeakSanitizer reports a leak that does not occur in the run without faults.") \
  X(kExhausts,    "memory exhausted",  "The program uses more memory than --memory-limit allows.")
// clang-format on

// The ways in which a program can go wrong, as the table above lists them.
enum class FindingKind : uint8_t {
#define CMAPSIM_X(enumerator, name, sentence) enumerator,
  CMAPSIM_PROGRAM_FINDINGS(CMAPSIM_X)
#undef CMAPSIM_X
};
[[nodiscard]] std::span<const FindingKind> AllFindingKinds();
[[nodiscard]] std::string_view FindingKindName(FindingKind kind);
// Returns the sentence that explains the kind to users, such as "The program is blocked forever."
[[nodiscard]] std::string_view FindingKindSentence(FindingKind kind);

// What a program did wrong in one run.
struct ProgramFinding {
  FindingKind kind;
  std::string detail;
  // Distinguishes findings of one kind if the run's call stacks do not.
  std::string place = {};
  // Why this is a defect of the client libraries or tools, whatever the program does. Empty: it is
  // the program's.
  std::string library = {};
  bool of_tool = false;      // `library` names a defect of a tool of corosync that the program runs
  int64_t line = 0;          // of the trace, from 1, if one call is the mistake
  int64_t earlier_line = 0;  // of the call with which `detail` ends
  std::string shown = {};    // the line of the program that is wrong, if there is one
  Nanos later_end_ns = 0;    // it shows in a run whose daemon gets its signal only then
};
using MaybeFinding = std::optional<ProgramFinding>;

// Makes a finding of the kind kWrongAnswer.
[[nodiscard]] ProgramFinding WrongAnswer(std::string detail, std::string place = {},
                                         std::string shown = {});

// Tells whether the program has said anything about a failure: on standard error, by words of an
// error on standard output, or by a new line that no map causes.
[[nodiscard]] bool ReportsErrorOrFailure(const Baseline& baseline, const Trial& trial,
                                         const ProgramOutcome& run);

// Judges `run`, which is a run of the baseline's plan with `trial`.
[[nodiscard]] MaybeFinding JudgeProgram(const Baseline& baseline, const Trial& trial,
                                        const ProgramOutcome& run);

}  // namespace programs
}  // namespace cmapsim
