// The validated form of the `struct cmapsim_fuzz_target` with which a user describes a client.
//
//   const auto target = ReadTarget(given);    // keys[1], "app.b=1", has no type; expected ...
#pragma once

#include <array>
#include <vector>

#include "sim/core/error_or.h"
#include "sim/plan/fairness/fair_faults.h"
#include "sim/plan/plan.h"
#include "testing/fuzz/inputs/input_header.h"
#include "testing/include/cmapsim/fuzz.h"

namespace cmapsim {
inline namespace fuzz {

inline constexpr size_t kMostGivenKeys = 10'000;
// With at most so many, one byte chooses among them and the new keys, and otherwise two bytes do.
inline constexpr size_t kMostKeysOfAByte = 248;

// Which of corosync's other services a client imports.
struct UsedServices {
  bool cfg = false;
  bool cpg = false;
  bool quorum = false;  // or votequorum, or only the keys of that

  [[nodiscard]] bool any() const { return cfg || cpg || quorum; }
};

// A client to fuzz: its initial keys, the groups of faults to inject, and its entry points.
struct FuzzTarget {
  InputFormat format = InputFormat::kFormat1;  // of inputs without a header
  Plan first;                                  // has the first keys, and corosync's release
  // The keys that inputs change. A program's key need not exist, its type may be unset, and the
  // value here is a string with which the program compares that key's value.
  std::vector<FirstKey> keys;
  // The signals that inputs send. A byte of the input is the index.
  std::array<int, 8> signals = {kInterruptingSignal, kInterruptingSignal, kInterruptingSignal,
                                kRestartingSignal,   kInterruptingSignal, kInterruptingSignal,
                                kInterruptingSignal, kRestartingSignal};
  Nanos begin_ns = 0;                // the times of an input count from here
  unsigned faults = kAllFaultKinds;  // an input's header may leave out some of these
  bool is_main = false;              // `run` calls a program's main
  bool connects = true;              // the program has connected in a learning run
  bool has_cluster_keys = false;     // see cluster_keys.h
  UsedServices services = {};        // see cluster_actions.h
  Nanos quiet_ns = 0;
  void (*run)() = nullptr;
  void (*settled)() = nullptr;
};

// The first keys of the empty input.
[[nodiscard]] Plan FirstPlanOf(const FuzzTarget& target);

// Validates and converts the user's struct. The error names what is wrong.
[[nodiscard]] ErrorOr<FuzzTarget> ReadTarget(const cmapsim_fuzz_target& given,
                                             InputFormat format = InputFormat::kFormat1);

}  // namespace fuzz
}  // namespace cmapsim
