// Makes a plan of a fuzzer's bytes.
//
//   InputDecoder decoder(target);
//   decoder.Decode(bytes, plan);
//
// An input is a sequence of actions, such as a change of a key or a fault. Each begins with one
// byte, which has its kind and the time since the action before. Missing bytes count as zeros, so
// every input is valid. Values are the input's own bytes, because a fuzzer looks for the operands
// of the client's comparisons in its input.
//
// Users store inputs, so the meaning of the bytes must never change. input_test.cc holds it to
// fixtures/stored/fuzz.
#pragma once

#include <cstdint>
#include <span>

#include "sim/cmap/store.h"
#include "sim/fuzz/fuzz_target.h"
#include "sim/plan/plan.h"

namespace cmapsim {
inline namespace fuzz {

// The rest of a longer input is ignored.
inline constexpr size_t kMostActions = 128;
inline constexpr size_t kMostSteps = 256;
inline constexpr size_t kMostFaults = 64;
inline constexpr size_t kMostNewKeys = 8;

class InputDecoder {
 public:
  explicit InputDecoder(const FuzzTarget& target);

  // Leaves the first keys of the plan as they are, because they are the same for all inputs.
  void Decode(std::span<const uint8_t> bytes, Plan& plan) const;
  [[nodiscard]] const cmap::KeyTable& first_keys() const { return first_keys_; }

 private:
  const FuzzTarget& target_;
  cmap::KeyTable first_keys_;
};

}  // namespace fuzz
}  // namespace cmapsim
