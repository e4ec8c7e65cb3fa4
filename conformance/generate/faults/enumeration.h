// Enumerates the cases of small plans: one for each fault that the judge covers (contract.h), at
// each fault point of one step. No random number is used, so every seed has the same cases.
//
//   const Enumeration cases(property.small_plans(options), options);
//   cases.size()          // 412
//   cases.CaseOf(17)      // the first plan, with host.poll.errno EACCES nth=3
//
// Rehearsals (rehearsal.h) find the places, so they are the calls that this library makes.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <vector>

#include "conformance/generate/suite.h"

namespace cmapsim {
inline namespace generate {

// How many faults the step of a small plan gets.
enum class Coverage : uint8_t {
  kNone,      // the plan runs only as it is
  kOneErrno,  // each call that waits or receives fails with SmallPlan::error
  kDelays,    // each call of the C library begins late
  kSilences,  // the same for long, and in that time another client makes a request
  kLong,      // as kEachKind, but only the first and the last of many like calls get faults
  kEachKind,  // each place gets one fault of each kind
  kAll,       // each place gets each errno and each error code
};

// A short plan, and the step of it into which faults are injected systematically.
struct SmallPlan {
  Plan plan;
  size_t step = 0;  // the place of the step into which faults are injected
  Coverage coverage = Coverage::kAll;
  int error = 0;
};

// Returns a plan of these steps that runs only as it is.
[[nodiscard]] SmallPlan AsWritten(const GenerateOptions& options, std::vector<Step> steps);

// The numbered list of all cases that some small plans give.
class Enumeration {
 public:
  // The options must have a rehearsal.
  Enumeration(std::vector<SmallPlan> plans, const GenerateOptions& options);

  [[nodiscard]] int64_t size() const { return std::ssize(cases_); }
  // The plan's seed is `index`.
  [[nodiscard]] Plan CaseOf(int64_t index) const;

  // What one case adds to its plan.
  struct Injection {
    std::optional<Fault> fault = {};
    std::vector<Step> before = {};  // signals and actions of the service, just before the step
  };

 private:
  struct Case {
    size_t plan = 0;
    Injection injection;
  };

  std::vector<SmallPlan> plans_;
  std::vector<Case> cases_;
  WaitLimits waits_;
  bool watches_process_;  // a real daemon would show nothing more of it
};

}  // namespace generate
}  // namespace cmapsim
