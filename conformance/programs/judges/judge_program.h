// Finds what a program did wrong in a run with a fault, by comparing it with the baseline run.
//
//   if (const auto finding = JudgeProgram(baseline, trial, outcome)) {
//     finding->kind == FindingKind::kWrongAnswer;
//     finding->detail;    // "it ends with status 0 and says nothing, but did not print \"...\""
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
  X(kCrash,       "crash",             "A signal ends it, or a sanitizer or a traceback shows an error.") \
  X(kWrongAnswer, "wrong answer",      "It keeps running or ends with status 0, but its output lacks, cuts or repeats what it should print, or is out of date.") \
  X(kLostChange,  "lost change",       "It ends with status 0 and reports no error, but the service's map lacks what it should have changed.") \
  X(kEmptied,     "emptied file",      "It reports an error, and leaves a file empty that has content otherwise.") \
  X(kUnexpected,  "not as expected",   "A run breaks an --expect-* option or --check.")    \
  X(kStopped,     "silently stopped",  "It does not react to a change any more.")                             \
  X(kNoRecovery,  "cannot recover",    "The service comes back, but the program does not notice its changes any more.") \
  X(kGivesUp,     "gives up",          "It does not repeat a request that corosync refuses while it synchronises.") \
  X(kVouches,     "misses a standstill", "It keeps sending heartbeats while corosync is frozen.") \
  X(kOrphans,     "children left behind", "It ends, and its children keep running.")                           \
  X(kMultiplies,  "retries multiply",  "While something is down, it tries more and more often.")        \
  X(kHasty,       "retries without a pause", "It gives up connecting after many attempts between which it does not wait.") \
  X(kNoEnd,       "no end after signal", "It keeps running after the signal that ends it otherwise.")         \
  X(kHang,        "hang",              "It computes, or sleeps, without any call.")                     \
  X(kSpins,       "livelock",          "It makes calls without end, and waits for nothing.")            \
  X(kFloods,      "output without end", "It prints more and more.")                                     \
  X(kForks,       "processes without end", "It starts more and more processes.")                        \
  X(kWaits,       "waits for ever",    "It is blocked for ever.")                                \
  X(kMisuses,     "handle used after finalize", "It calls libcmap with a handle that it has finalized.")         \
  X(kUnknownHandle, "unknown handle",  "It calls libcmap with a handle that no cmap_initialize has returned to it.") \
  X(kGrows,       "memory grows",      "It leaks memory each time the same event occurs.")              \
  X(kLeftOpen,    "left open",         "It has leaked connections, descriptors, files, iterators or trackers.") \
  X(kLeaks,       "memory leak",       "LeakSanitizer reports a leak that the run without faults does not have.")
// clang-format on

// The ways in which a program can go wrong, as the table above lists them.
enum class FindingKind : uint8_t {
#define CMAPSIM_X(enumerator, name, sentence) enumerator,
  CMAPSIM_PROGRAM_FINDINGS(CMAPSIM_X)
#undef CMAPSIM_X
};
[[nodiscard]] std::span<const FindingKind> AllFindingKinds();
[[nodiscard]] std::string_view FindingKindName(FindingKind kind);
// Returns the sentence that explains the kind to users, such as "It is blocked for ever."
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
