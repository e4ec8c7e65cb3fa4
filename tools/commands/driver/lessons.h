// First tests for a new driver: a short plan for each group of functions, and the expected answers.
//
//   for (const DriverTest& lesson : DriverLessons()) {
//     const auto problem = Try(lesson, *target);     // kAsExpected, or what differs
//   }
//
// These are not conformance cases, which `cmapsim check` has. lessons_test.cc runs them with the
// genuine library.
#pragma once

#include <string>
#include <vector>

#include "conformance/targets/target.h"
#include "sim/core/error_or.h"

namespace cmapsim {
inline namespace tools {

// One such test: a short plan that calls some functions, and the answers that it must get.
struct DriverTest {
  std::string functions;  // "cmap_set, cmap_get"
  std::string steps;      // of the plan, in YAML
  std::string answers;    // the trace's returns and callbacks, one on each line
};

// All tests of `cmapsim driver-test`.
[[nodiscard]] const std::vector<DriverTest>& DriverLessons();

// The result of one DriverTest, with the first answer that differs from the expected one.
struct DriverTestResult {
  enum Outcome { kAsExpected, kNotOffered, kOtherwise };
  Outcome outcome = kAsExpected;
  std::string step;      // the call that differed, as in the trace
  std::string expected;  // the expected answer
  std::string got;
};
// Runs the lesson's plan on the target and compares the answers. Fails if the target cannot be run.
[[nodiscard]] ErrorOr<DriverTestResult> Try(const DriverTest& lesson, Target& target);

}  // namespace tools
}  // namespace cmapsim
