// Runs an expectation's evidence plan on a target, for the tests of evidence.
//
//   std::vector<Observation> seen = ObserveEvidence(e.evidence, *target, {.live = false});
//   Shows(e, seen)
#pragma once

#include <algorithm>
#include <string>
#include <vector>

#include "conformance/judge/judge.h"
#include "conformance/spec/clause.h"
#include "conformance/spec/expectations.h"
#include "conformance/targets/simulated/test_support.h"
#include "conformance/written/error_codes.h"
#include "conformance/written/errors.h"

namespace cmapsim {
inline namespace search {

// Runs the plan in this file over the target's transport, and returns the judge's observations.
// Returns none if the target cannot run the plan.
inline std::vector<Observation> ObserveEvidence(const std::string& path, Target& target,
                                                const JudgeOptions& options) {
  Plan plan = ReadPlan(path);
  plan.transport = target.info().transport;
  const auto trace = target.Run(plan, options.live ? TraceLevel::kApi : TraceLevel::kHost);
  if (!trace) {
    EXPECT_FALSE(plan.faults.empty()) << path << ": " << trace.error();
    return {};
  }
  std::vector<Observation> seen = Judge(plan, *trace, options);
  for (const FunctionErrorCode& pair : ErrorPairs()) {
    for (const ErrorWitness& witness : pair.witnesses) {
      if (witness.path != path) continue;
      const WrittenCase shown = JudgeErrorWitness(pair, witness, *trace);
      if (shown.seen) seen.push_back(*shown.seen);
    }
  }
  return seen;
}

// Tells whether an observation has the expectation's clause, its situation and an accepted outcome.
inline bool Shows(const Expectation& e, const std::vector<Observation>& seen) {
  return std::any_of(seen.begin(), seen.end(), [&](const Observation& o) {
    return e.Covers(o.clause, o.situation) && e.Accepts(o.outcome);
  });
}

// Tells whether the expectation is about a broken promise, and not about undocumented behaviour.
inline bool IsDeparture(const Expectation& e) {
  return !e.calls.empty() ||
         ClauseRegister::Get().Find(e.clause)->level != ClauseLevel::kUndocumented;
}

// Returns the expectations that have no `since_libqb`, because this machine's libqb may be older.
inline std::vector<Expectation> ExpectationsOfEachLibqb() {
  std::vector<Expectation> all = CorosyncExpectations().list();
  std::erase_if(all, [](const Expectation& e) { return !e.since_libqb.empty(); });
  return all;
}

// Returns "clause [situation] in evidence", for the messages of tests.
inline std::string Describe(const Expectation& e) {
  return e.clause + " [" + e.situation.Id() + "] in " + e.evidence;
}

}  // namespace search
}  // namespace cmapsim
