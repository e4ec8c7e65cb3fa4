// Learns from the baseline what a program does for each change of a key. A run with a fault must do
// the same.
//
//   const auto responses = FindResponses(plan, run, runner, ignored);
//   responses->front().key;      // "totem.token"
//   responses->front().lines;    // {"token 5000": 1}
//
// This counts what the program prints, and what it changes in the service's map.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "conformance/programs/runs/lines.h"
#include "conformance/programs/runs/outcome.h"
#include "sim/core/error_or.h"
#include "sim/plan/plan.h"

namespace cmapsim {
inline namespace programs {

// What the program prints, or changes in the map, in reaction to one change of a key.
struct Response {
  std::string key;     // empty: a change of many keys
  Nanos at_ns = 0;     // when the key changes
  Nanos until_ns = 0;  // when it changes next; INT64_MAX: this is the last change
  int64_t heard = 0;   // callbacks with this change
  LineCounts lines;    // what the program does only because of this change
  // What the program does for this change if it starts after all changes. Empty: it only prints
  // events, and does not read the map.
  LineCounts late;
  // What the program does for this change if the key did not change before. After a fault the
  // program may not know the earlier changes. Empty: the same as `lines`.
  LineCounts alone;
  // What the program prints only if this change does not come, with its own numbers: "3 changes".
  LineCounts instead;

  [[nodiscard]] bool last() const { return until_ns == INT64_MAX; }
};

// Finds the responses to the last change of each key, and to earlier changes if there are few. The
// error says why the program could not be run.
[[nodiscard]] ErrorOr<std::vector<Response>> FindResponses(const Plan& plan,
                                                           const ProgramOutcome& run,
                                                           ProgramRunner& runner,
                                                           const IgnoredLines& ignored);

// Returns what the program did: lines of both outputs, and changes of the service's map.
[[nodiscard]] LineCounts DoneIn(const ProgramOutcome& run, const IgnoredLines& ignored);
// Postpones the steps that end the program by `delay_ns`, so that a delayed program can finish.
void PostponeEndBy(Plan& plan, Nanos delay_ns);

}  // namespace programs
}  // namespace cmapsim
