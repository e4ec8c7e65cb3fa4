// A simulated service on which a generator tries its steps, to learn what they would do to a real
// daemon.
//
//   ScratchService scratch(Transport::kShm);
//   scratch.CarryOut(step);
//   if (scratch.has_used_freed_memory()) ...
//
// It begins with kConnections connections. A step `finalize` closes one and opens it again.
#pragma once

#include <cstdint>
#include <map>

#include "sim/plan/plan.h"
#include "sim/service/cmap/service.h"

namespace cmapsim {
inline namespace differential {

inline constexpr int kConnections = 3;

class ScratchService {
 public:
  using Handles = std::map<int32_t, uint64_t>;  // by the slots of a plan

  explicit ScratchService(Transport transport);

  // Goes back to the initial state.
  void Restart();
  cmap::CsError CarryOut(const Step& step);

  // Whether a real daemon would have used freed memory. It must not get these steps.
  [[nodiscard]] bool has_used_freed_memory() const { return service_.FreedUnderIterator() > 0; }
  [[nodiscard]] const Handles& iterators() const { return iterators_; }
  [[nodiscard]] const Handles& trackers() const { return trackers_; }

 private:
  Transport transport_;
  cmap::Service service_;
  Handles iterators_;
  Handles trackers_;
};

}  // namespace differential
}  // namespace cmapsim
