// Seeded randomness: integers only, the same on every machine and compiler.
//
//   Random r(seed);
//   uint64_t n = r.Below(10);        // 0..9, unbiased
//
// Whatever can reach a trace takes its random numbers from a seed: the generators of plans, faults
// with a chance, and client code that asks for random bytes. The kernel keeps its states in shared
// memory, and calls NextRandom.
#pragma once

#include <cstdint>

namespace cmapsim {
inline namespace core {

// SplitMix64 (Steele, Lea, Flood 2014).
inline uint64_t NextRandom(uint64_t& state) {
  state += 0x9E3779B97F4A7C15ULL;
  uint64_t z = state;
  z = (z ^ (z >> 30)) * 0xBF58476D1CE4E5B9ULL;
  z = (z ^ (z >> 27)) * 0x94D049BB133111EBULL;
  return z ^ (z >> 31);
}

class Random {
 public:
  explicit Random(uint64_t seed) : state_(seed) {}

  uint64_t Next() { return NextRandom(state_); }

  // Uniform in [0, bound). Requires bound > 0.
  uint64_t Below(uint64_t bound) {
    const uint64_t reject_below = (0 - bound) % bound;
    for (;;) {
      const uint64_t random_number = Next();
      if (random_number >= reject_below) return random_number % bound;
    }
  }

 private:
  uint64_t state_;
};

// The generator for the nth item of a series, such as a run. It does not depend on earlier items.
inline Random NthRandom(uint64_t seed, uint64_t nth) { return Random(Random(seed).Next() + nth); }

}  // namespace core
}  // namespace cmapsim
