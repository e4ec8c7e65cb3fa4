// Gives observations their verdicts.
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

namespace cmapsim {
inline namespace judge {

enum class Verdict {
  kPass,
  kFail,
  kExpectedFail,    // departs from the clause in a way that an expectation accepts
  kUnexpectedPass,  // keeps a clause that an expectation says this version does not keep
  kInconclusive,    // nothing was seen that decides it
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
// Returns the target's own entry for the observation: that for its clause and situation, or one
// that accepts it as the effect of a fault in the same call. Null: there is none.
[[nodiscard]] const Expectation* ExpectationOf(const Observation& seen, const Expectations& known);
// Tells whether such an entry accepts the observation, whatever the version.
[[nodiscard]] bool Excuses(const Expectation& entry, const Observation& seen);
// Returns both verdicts of an observation, given the known departures and the target's version.
[[nodiscard]] Judgement JudgementOf(const Observation& observation,
                                    const Expectations& expectations, const TestedVersions& build);

// Returns the worse of two verdicts: fail > unexpected pass > flaky > expected fail > pass >
// inconclusive > not reached > skipped.
[[nodiscard]] Verdict Worse(Verdict a, Verdict b);

}  // namespace judge
}  // namespace cmapsim
