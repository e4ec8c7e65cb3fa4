// Finds the moments in a program's run at which a change by others can mislead it.
//
//   const auto moments = FindRacingChanges(run, {&plan, change_ns, signal_ns}, possible, runner,
//                                          ignored);
//   moments->front().calls      // BetweenCalls::kLength: it has asked how long a value is
//   moments->front().change()   // the value gets shorter before it asks for the value
//
// A program may ask for the length of a value and then for the value, list keys and then read
// them, or read a key and then track it. Another client can change the key in between, or
// while the program has no connection.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "conformance/programs/runs/lines.h"
#include "conformance/programs/runs/outcome.h"
#include "conformance/programs/trials/possible_changes.h"
#include "sim/core/error_or.h"
#include "sim/plan/fault.h"
#include "sim/plan/plan.h"

namespace cmapsim {
inline namespace programs {

// The two actions of a program between which another client changes a key.
enum class BetweenCalls : uint8_t {
  kLength,   // it asks for the length of a value, and then for the value
  kListed,   // it lists a key, and then reads it
  kAgain,    // it reads a value, and later reads it again
  kTracked,  // it reads a key, and then tracks it
  kRaces,    // one thread reads a key, and another tracks it
  kAway,     // the service restarts: it loses its connection, and connects again
  kWaits,    // it tracks a key, and waits
};

// One moment at which a change can mislead the program, with the faults and steps that cause it.
struct RacingChange {
  BetweenCalls calls;
  std::vector<Fault> faults;  // makes the reply to the first call late, or the second call
  std::vector<Step> steps;    // the last one changes the key
  std::string old_text;       // the old value if a text; kWaits: the key tracked as a prefix
  LineCounts from_start;      // what the program prints if the key is so from the start

  [[nodiscard]] const Step& change() const { return steps.back(); }
};

// The baseline's plan, with the times at which others last change a key and signal the program.
struct PlanWithLastChanges {
  const Plan* plan;
  Nanos change_ns;  // when the last change comes; -1: none does
  Nanos signal_ns;  // when the signal comes that ends the program; -1: none does
};

// Returns these moments for the baseline's `run`. The error says why the program could not be run.
[[nodiscard]] ErrorOr<std::vector<RacingChange>> FindRacingChanges(
    const ProgramOutcome& run, const PlanWithLastChanges& others, const PossibleChanges& possible,
    ProgramRunner& runner, const IgnoredLines& ignored);

// Finds the signals after which the program goes on, if they come while it does not wait. Such a
// signal does not ask it to end.
[[nodiscard]] ErrorOr<std::vector<int>> FindSurvivedSignals(const ProgramOutcome& run,
                                                            const Plan& plan,
                                                            ProgramRunner& runner);

// Tells whether these faults and steps are those of a change between two calls.
[[nodiscard]] bool IsChangeBetweenCalls(const std::vector<Fault>& faults,
                                        const std::vector<Step>& steps);

// Returns the number of the first `send`, such as send(2) or writev(2), of the call of libcmap with
// this index. 0: it makes none.
[[nodiscard]] int64_t SendOf(std::string_view trace, size_t index, LibcCall send);

}  // namespace programs
}  // namespace cmapsim
