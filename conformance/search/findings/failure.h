// What the author of a library is shown of one failure, by `check`, `cmap_test` and `replay`.
//
//   Failure failure = FailureOf(plan, trace, seen, target.Output());
//   std::cout << failure.headline << "\n" << failure.Text("  ");
//
//   cmap_dec crashes with SIGABRT
//     steps:
//       - {op: initialize, connection: 0}  # CS_OK handle=h1
//     > - {op: dec, connection: 0, key: test.a}  # crash SIGABRT
//       ^ the run ended in dec: crash SIGABRT; expected the call to return
//     last output:
//       cmap.c:12: adjust: Assertion `step > 0' failed.
//
// `replay` prints it on standard error, for the clause for which the plan was saved, or otherwise
// for the first failure that is no known departure.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "conformance/judge/judge.h"

namespace cmapsim {
inline namespace search {

struct Failure {
  std::string headline = {};             // the call and its result; empty: nothing is known
  std::string promise = {};              // the text of the clause, if it adds something
  std::vector<std::string> steps = {};   // the plan around the failing step, with the results
  size_t marked = 0;                     // the line of that step; the next says what was expected
  std::vector<std::string> output = {};  // the last lines that were printed
  std::vector<std::string> stack = {};   // of a crash

  // Tells whether both are crashes with the same innermost frames, and the same output.
  [[nodiscard]] bool CrashesAtSamePlaceAs(const Failure& other) const;
  // Returns all but the headline. `is_brief`: with only the failing step, and fewer frames.
  [[nodiscard]] std::string Text(std::string_view indent, bool is_brief = false) const;
};

// `seen` is an observation of such a run, which has printed `output`.
[[nodiscard]] Failure FailureOf(const Plan& plan, std::string_view trace, const Observation& seen,
                                std::string_view output);

}  // namespace search
}  // namespace cmapsim
