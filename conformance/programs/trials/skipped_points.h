// Finds the fault points of a program that are not worth a run.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string_view>
#include <vector>

#include "conformance/judge/baseline/run_record.h"
#include "conformance/programs/trials/listings.h"
#include "sim/plan/fault.h"
#include "sim/plan/host_calls.h"

namespace cmapsim {
inline namespace programs {

// Which fault points AlikePoints treats as repetitions. Each value includes the one before it.
enum class PointSimilarity : uint8_t { kNone, kSameKeys, kLoopsOverKeys };

// Finds fault points of a long run that are like earlier ones. A program that looks for events each
// second repeats the same calls thousands of times.
//
//   const AlikePoints alike(baseline.run.trace, counts, PointSimilarity::kLoopsOverKeys);
//   if (alike.Has(fault)) ...      // the same fault is injected at two points like this one
//
// Two points are alike if the calls before them were the same, with outcomes of the same kind. The
// last points before a step of the peer or of the service always count as different. A trace does
// not show some calls, such as allocations; of these the first, the last and some between them are
// tried.
//
// In a loop over keys (listings.h), the first of alike calls and the last key get all faults. The
// other keys get one error of the service.
class AlikePoints {
 public:
  AlikePoints(std::string_view trace, const Occurrences& counts, PointSimilarity likeness);
  [[nodiscard]] bool Has(const Fault& fault) const;
  // Gives all faults to this call, and in a loop over keys to the whole libcmap call around it.
  void Keep(LibcCall call, int64_t nth);
  // Returns how many points are like others.
  [[nodiscard]] int64_t count() const;

 private:
  enum class Worth : uint8_t { kAllFaults, kOneError, kNone };
  struct Point {
    Worth worth = Worth::kAllFaults;
    size_t in_loop = 0;  // the number of its libcmap call; 0: in no loop over keys
  };
  // Indices into points_, after the lists of the C library's functions.
  enum : size_t { kRequests = kLibcCallCount, kReadings, kLists };

  [[nodiscard]] static std::vector<Point> SampleOfPoints(int64_t count);
  void Read(std::string_view trace, const std::vector<LoopRole>& roles);

  std::array<std::vector<Point>, kLists> points_;  // by the index of the occurrence, from 0
};

// Counts the calls that an interpreter makes before its script first calls libcmap. Faults there
// would only test how the interpreter starts.
//
//   const auto early = EarlyCallsIn(baseline.run.trace);   // nothing: there are few
//   if (early && early->Has(fault)) ...
struct EarlyCalls {
  int64_t count = 0;
  std::array<int64_t, kLibcCallCount> of_each{};
  std::array<bool, kLibcCallCount> traced{};

  // Tells whether the fault hits one of these calls. A trace does not show some calls, such as
  // allocations. All of those count as early.
  [[nodiscard]] bool Has(const Fault& fault) const;
};

// Counts the interposed calls before the first call of libcmap. Returns nothing if there are too
// few for an interpreter, or if libcmap is never called.
[[nodiscard]] std::optional<EarlyCalls> EarlyCallsIn(std::string_view trace);

}  // namespace programs
}  // namespace cmapsim
