// Chooses a sample of faults for a daemon's sweep, because all of them would take hours.
//
//   const Sample sample = KeepSample(baseline, trials);
//   sample.of == 7561 && trials.size() == 612
#pragma once

#include <cstddef>
#include <vector>

#include "conformance/programs/runs/baseline.h"
#include "conformance/sweep/engine.h"

namespace cmapsim {
inline namespace programs {

// Counts that tell how much of a sweep the sample covers.
struct Sample {
  size_t of = 0;      // the number of all trials; 0: none is left out
  size_t places = 0;  // pairs of a kind of fault and a place in the program
  size_t met = 0;     // how many of these pairs the sample has
};

// Reduces `trials` to a sample. It keeps all outages, and each kind of fault at each call site
// (Baseline::places), as far as that takes no more than some minutes. It fills up with faults that
// are spread over all kinds and points.
[[nodiscard]] Sample KeepSample(const Baseline& baseline, std::vector<Trial>& trials);

}  // namespace programs
}  // namespace cmapsim
