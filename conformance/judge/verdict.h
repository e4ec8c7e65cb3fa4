// Weighs observations, and gives them verdicts.
//
// Every clause and property gets two verdicts: `documented` (does the target keep the clause?) and
// `compatible` (does it do what corosync 3.1 does?).
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "conformance/judge/judge.h"
#include "conformance/spec/expectations.h"

namespace cmapsim::inline judge {

enum class Verdict {
  kPass,
  kFail,
  kExpectedFail,    // departs from the clause in a way that an expectation accepts
  kUnexpectedPass,  // keeps a clause that an expectation says this version does not keep
  kInconclusive,    // a fault made several outcomes right
  kNotReached,      // the situation cannot arise on this target
  kSkipped,         // something is missing: the detail says what
  // Seen once and not again: a defect of cmapsim or of this machine's load, never the target's.
  kFlaky,
};
[[nodiscard]] std::string_view VerdictName(Verdict verdict);  // "pass", "expected fail", ...

// Tells whether the verdict counts against the target.
[[nodiscard]] inline bool IsFinding(Verdict verdict) {
  return verdict == Verdict::kFail || verdict == Verdict::kUnexpectedPass;
}
// Turns the verdict of a finding that was not seen again into kFlaky. Other verdicts stay.
[[nodiscard]] inline Verdict FlakyIfFinding(Verdict verdict) {
  return IsFinding(verdict) ? Verdict::kFlaky : verdict;
}

// The two verdicts of one observation.
struct Judgement {
  Verdict documented;
  Verdict compatible;
};
[[nodiscard]] Judgement Weigh(const Observation& observation, const Expectations& expectations,
                              const TestedVersions& build);

// One line of the matrix.
struct Result {
  std::string clause;
  std::string property;
  Verdict verdict = Verdict::kNotReached;  // documented
  Verdict compatible = Verdict::kNotReached;
  int64_t cases = 0;         // observations
  Situation situation = {};  // of the first observation with the worst verdict, unless it passed
  std::string detail = {};   // of the same observation: what was expected, and what was seen
  std::string reason = {};   // why the failure was expected; empty: it was not
  std::string plan = {};     // path of a plan that shows it; empty: none
  // For a clause without a property: the clause whose result this is.
  std::string judged_as = {};
  // How often each part of the clause was seen (parts.h). Empty: the clause has no parts, or none
  // was seen.
  std::vector<int64_t> parts = {};
  // What came out in `plan`, if `detail` is of this very plan. Otherwise empty.
  std::string outcome = {};
  size_t steps = 0;  // of `plan`, if it was made smaller
};

// Returns the worse of two verdicts: fail > unexpected pass > flaky > expected fail > inconclusive
// > pass > not reached > skipped.
[[nodiscard]] Verdict Worse(Verdict a, Verdict b);

}  // namespace cmapsim::judge
