// Tells a leak that grows with the number of events from what a daemon merely holds. After the
// steps of an input, it undoes and repeats them, for as long as something keeps growing.
//
//   LeakProbe probe(plan, first_keys, stack_end);
//   while (probe.NeedsAnotherRound(host)) ...   // run probe.round(), and wait until all is quiet
//   probe.Finding();
#pragma once

#include <array>
#include <optional>
#include <string>
#include <vector>

#include "sim/host/machine/virtual_host.h"
#include "sim/runtime/calls/handle_record.h"
#include "testing/fuzz/inputs/key_changes.h"
#include "testing/fuzz/stacks/frames.h"

namespace cmapsim {
inline namespace fuzz {

class LeakProbe {
 public:
  // The client's frames on the main thread lie below `stack_end`.
  LeakProbe(const Plan& plan, const cmap::KeyTable& first_keys, char* stack_end);
  [[nodiscard]] bool NeedsAnotherRound(VirtualHost& host);
  [[nodiscard]] const std::vector<Step>& round() const { return round_; }
  // Empty if nothing has kept growing. For lost memory it first prints where that was allocated.
  [[nodiscard]] std::string Finding() const;
  // Where what has kept growing was allocated or opened.
  [[nodiscard]] Frames Origin() const;

 private:
  enum Kind : uint8_t { kConnections, kIterators, kTrackers, kBlocks, kKinds };

  [[nodiscard]] std::optional<OpenHandle> LeakedHandle() const;

  std::vector<Step> round_;
  char* const stack_end_;
  unsigned rounds_ = 0;
  std::array<size_t, kKinds> first_ = {};
  std::array<size_t, kKinds> last_ = {};
  std::array<bool, kKinds> grows_ = {true, true, true, true};
  void* newest_block_ = nullptr;
};

}  // namespace fuzz
}  // namespace cmapsim
