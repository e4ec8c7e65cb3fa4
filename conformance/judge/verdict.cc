#include "conformance/judge/verdict.h"

#include <algorithm>

namespace cmapsim {
inline namespace judge {
namespace {

// What an expectation says about the tested build.
struct Known {
  bool accepted = false;  // the observed departure is known, and not mended in this build
  bool required = false;  // this build is known to depart
};

Known KnownOf(const Expectation* expectation, const Observation& seen,
              const TestedVersions& build) {
  if (expectation == nullptr) return {};
  const bool accepted = Excuses(*expectation, seen);
  const bool mended = expectation->IsAbsentFrom(build);
  return {.accepted = accepted && !mended, .required = !mended && expectation->IsRequiredOf(build)};
}

Verdict DocumentedVerdictOf(const Observation& seen, const Known& own) {
  switch (seen.conformity) {
    case Conformity::kDeparts:
      return own.accepted ? Verdict::kExpectedFail : Verdict::kFail;
    case Conformity::kConforms:
      return own.required && !own.accepted ? Verdict::kUnexpectedPass : Verdict::kPass;
    default:
      return Verdict::kPass;  // nothing is promised, so nothing is broken
  }
}

// `own`: known departures of the target. `corosync`: those of corosync 3.1. `recorded`: one of the
// two has an expectation for the situation.
Verdict CompatibleVerdictOf(const Observation& seen, const Known& own, const Known& corosync,
                            bool recorded) {
  if (corosync.accepted) return Verdict::kPass;
  const Verdict failure = own.accepted ? Verdict::kExpectedFail : Verdict::kFail;
  switch (seen.conformity) {
    case Conformity::kDeparts:
      return failure;
    case Conformity::kConforms:
      // Keeping a promise is unexpected only if both corosync's expectations and the target's own
      // say that this build breaks it.
      return corosync.required && own.required ? Verdict::kUnexpectedPass : Verdict::kPass;
    default:
      // If nobody recorded what corosync does in this situation, there is no verdict.
      return recorded ? failure : Verdict::kInconclusive;
  }
}

// From the best to the worst verdict. An observation that decides something outweighs those that
// decide nothing, so a clause is inconclusive only if no observation decided.
constexpr Verdict kByGravity[] = {
    Verdict::kSkipped,      Verdict::kNotReached, Verdict::kInconclusive,   Verdict::kPass,
    Verdict::kExpectedFail, Verdict::kFlaky,      Verdict::kUnexpectedPass, Verdict::kFail};

}  // namespace

std::string_view VerdictName(Verdict verdict) {
  switch (verdict) {
    case Verdict::kPass:
      return "pass";
    case Verdict::kFail:
      return "fail";
    case Verdict::kExpectedFail:
      return "expected fail";
    case Verdict::kUnexpectedPass:
      return "unexpected pass";
    case Verdict::kInconclusive:
      return "inconclusive";
    case Verdict::kNotReached:
      return "not reached";
    case Verdict::kFlaky:
      return "flaky";
    default:
      return "skipped";
  }
}

bool Excuses(const Expectation& entry, const Observation& seen) {
  if (!entry.NamesFault() || seen.situation.IsFault()) return entry.Accepts(seen.outcome);
  // Match only effects within the failed call. Effects on later calls, and entries with `in` or
  // `after`, need the history, so AttributeToFailedCalls has handled them.
  return std::ranges::any_of(seen.suspects, [&entry](const FaultEffect& effect) {
    return effect.is_in_call && entry.in.empty() && entry.after.empty() &&
           entry.Accepts(effect.outcome) && entry.Covers(effect.clause, effect.fault) &&
           entry.CoversCallsOf(effect.caller);
  });
}

const Expectation* ExpectationOf(const Observation& seen, const Expectations& known) {
  const Expectation* const own = known.Find(seen.clause, seen.situation, seen.outcome);
  if (seen.suspects.empty() || seen.situation.IsFault() || (own != nullptr && Excuses(*own, seen)))
    return own;
  const auto of_fault = std::ranges::find_if(known.list(), [&seen](const Expectation& entry) {
    return entry.NamesFault() && !entry.is_shipped && Excuses(entry, seen);
  });
  return of_fault != known.list().end() ? &*of_fault : own;
}

Judgement JudgementOf(const Observation& observation, const Expectations& expectations,
                      const TestedVersions& tested) {
  if (observation.conformity == Conformity::kUnknown) {
    return {Verdict::kInconclusive, Verdict::kInconclusive};
  }
  const Expectation* own = ExpectationOf(observation, expectations);
  const Expectation* corosync =
      CorosyncExpectations().Find(observation.clause, observation.situation, observation.outcome);
  const bool recorded = own != nullptr || corosync != nullptr;
  TestedVersions build;
  if (recorded) {
    build.corosync = tested.corosync.empty() ? expectations.version : tested.corosync;
    build.libqb = tested.libqb.empty() ? expectations.libqb : tested.libqb;
  }
  Known known = KnownOf(own, observation, build);
  known.required = known.required && !own->is_shipped;
  return {DocumentedVerdictOf(observation, known),
          CompatibleVerdictOf(observation, known, KnownOf(corosync, observation, build), recorded)};
}

Verdict Worse(Verdict a, Verdict b) {
  const auto* const begin = std::begin(kByGravity);
  const auto* const end = std::end(kByGravity);
  return std::find(begin, end, a) < std::find(begin, end, b) ? b : a;
}

}  // namespace judge
}  // namespace cmapsim
