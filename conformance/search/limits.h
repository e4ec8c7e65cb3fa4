// What bounds every search: its jobs, its shard and its time.
//
//   for (int64_t i = 0; i < limits.shard.Count(0, runs) && !limits.Stops(); ++i)
//     Run(limits.shard.Nth(i));
#pragma once

#include <algorithm>
#include <cstdint>
#include <string>

#include "conformance/targets/interruption.h"
#include "sim/core/real_machine.h"
#include "sim/core/time.h"

namespace cmapsim {
inline namespace search {

// One share of a search's numbered runs. The shards take the runs in turns, so all shards together
// have each run once.
struct Shard {
  int64_t index = 0;
  int64_t total = 1;
  int64_t block = 1;  // the runs that a shard takes in its turn

  [[nodiscard]] bool Has(int64_t number) const { return number / block % total == index; }
  // The number of this shard's run `nth`, both from 0.
  [[nodiscard]] int64_t Nth(int64_t nth) const {
    return (nth / block * total + index) * block + nth % block;
  }
  // Counts the numbers of this shard among `count` numbers from `first` on.
  [[nodiscard]] int64_t Count(int64_t first, int64_t count) const {
    return Below(first + count) - Below(first);
  }
  // Returns the first number from `number` on that belongs to this shard.
  [[nodiscard]] int64_t From(int64_t number) const { return Nth(Below(number)); }

 private:
  [[nodiscard]] int64_t Below(int64_t end) const {
    const int64_t round = total * block;
    return end / round * block + std::clamp<int64_t>(end % round - index * block, 0, block);
  }
};

// How many runs a search makes at once, which shard it runs, and how long it may take.
struct SearchLimits {
  int jobs = 2;
  Shard shard = {};
  Nanos duration = 0;  // of real time; 0: no bound
  Nanos begin = RealNow();

  [[nodiscard]] bool IsLate() const { return duration > 0 && RealNow() - begin >= duration; }
  [[nodiscard]] bool Stops() const { return WasInterrupted() || IsLate(); }
  // Returns the message for a search that has ended because Stops() held.
  [[nodiscard]] static std::string WhyStopped() {
    if (WasInterrupted()) return std::string(kInterrupted);
    return "the time limit expired; increase --for, or split the work with --shard";
  }
};

}  // namespace search
}  // namespace cmapsim
