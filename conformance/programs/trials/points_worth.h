// Finds the fault points of a program that are not worth a run.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string_view>
#include <vector>

#include "conformance/judge/baseline/run_record.h"
#include "sim/plan/fault.h"
#include "sim/plan/host_calls.h"

namespace cmapsim {
inline namespace programs {

// Finds fault points of a long run that are like earlier ones. A program that looks for events each
// second repeats the same calls thousands of times.
//
//   const AlikePoints alike(baseline.run.trace, counts);
//   if (alike.Has(fault)) ...      // the same fault strikes at two points like this one
//
// Two points are alike if the calls before them were the same, with outcomes of the same kind. The
// last points before a step of the peer or of the service always count as different. A trace does
// not show some calls, such as allocations; of these the first, the last and some between them are
// struck.
class AlikePoints {
 public:
  AlikePoints(std::string_view trace, const Occurrences& counts);
  [[nodiscard]] bool Has(const Fault& fault) const;
  // Takes this call for different from all others.
  void Keep(LibcCall call, int64_t nth);
  // Returns how many points are like others.
  [[nodiscard]] int64_t count() const;

 private:
  // By the index of the occurrence, from 0.
  std::array<std::vector<bool>, kLibcCallCount> calls_;
  std::vector<bool> requests_;
  std::vector<bool> readings_;
};

// Finds the calls that an interpreter makes before its script first calls libcmap. Faults there
// would only test how the interpreter starts.
//
//   const auto early = EarlyCallsIn(baseline.run.trace);   // nothing: there are few
//   if (early && early->Has(fault)) ...
struct EarlyCalls {
  int64_t count = 0;
  std::array<int64_t, kLibcCallCount> of_each{};
  std::array<bool, kLibcCallCount> traced{};

  // Tells whether the fault strikes one of these calls. A trace does not show some calls, such as
  // allocations. All of those count as early.
  [[nodiscard]] bool Has(const Fault& fault) const;
};

[[nodiscard]] std::optional<EarlyCalls> EarlyCallsIn(std::string_view trace);

}  // namespace programs
}  // namespace cmapsim
