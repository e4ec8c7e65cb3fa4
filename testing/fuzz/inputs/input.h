// Makes a plan of a fuzzer's bytes.
//
//   InputDecoder decoder(target);
//   decoder.Decode(bytes, plan);
//
// An input is a header (input_header.h) and a sequence of actions, such as a change of a key or a
// fault. Each begins with one byte, which has its kind and the time since the action before.
// Missing bytes count as zeros, so every input is valid. Values are the input's own bytes, because
// a fuzzer looks for the operands of the client's comparisons in its input.
//
// Format 2 has other actions on keys (key_actions.h), and can make allocations fail.
// Format 3 also has actions on the cluster (cluster_actions.h), and format 4 has more of them.
//
// Users store inputs, so the meaning of the bytes must never change. input_test.cc holds it to
// fixtures/stored/fuzz, and other tests do that for the later formats.
#pragma once

#include <cstdint>
#include <span>
#include <string>

#include "sim/plan/fairness/possible_changes.h"
#include "sim/plan/plan.h"
#include "sim/service/cmap/store.h"
#include "testing/fuzz/inputs/cluster_actions.h"
#include "testing/fuzz/inputs/fuzz_target.h"
#include "testing/fuzz/inputs/key_actions.h"

namespace cmapsim {
inline namespace fuzz {

// The rest of a longer input is ignored.
inline constexpr size_t kMostActions = 128;
inline constexpr size_t kMostFaults = 64;
inline constexpr size_t kMostNewKeys = 8;
// In format 1 a lower byte ends a string. If only a zero did, most random strings would take the
// rest of the input.
inline constexpr uint8_t kLeastTextByte = 8;

// What an input asks for beside the steps and faults of its plan.
struct InputExtras {
  bool has_impossible_changes = false;  // they were left out of the plan
  ChangedKeys first_keys;
  std::vector<int64_t> failing_allocations;  // by their numbers, from 1
  std::vector<ClusterAction> cluster_actions;
};

// Where an action lies in an input. It may end behind the input's last byte.
struct ActionPlace {
  enum class Ending : uint8_t { kFixed, kTerminator, kLengthBefore };  // of the value

  size_t begin = 0;
  size_t end = 0;
  size_t value = 0;  // where the value begins, which lasts to `end`; 0: the action has none
  Ending ending = Ending::kFixed;
  bool repeats = false;                  // this action repeats the one before it
  bool is_reserved = false;              // this action has no effect on this target
  size_t fields = 0;                     // how many bytes follow the verb of a cluster action
  std::optional<ClusterVerb> verb = {};  // of a cluster action, unless its byte is reserved
  const FirstKey* key = nullptr;         // from format 2 on: its hash follows the first byte
};

class InputDecoder {
 public:
  explicit InputDecoder(const FuzzTarget& target);
  // Leaves the first keys of the plan as they are, because most inputs have the same. Changes that
  // PossibleChanges forbids are left out, except in the replay of an input without a header.
  InputExtras Decode(std::span<const uint8_t> bytes, Plan& plan, const InputUse& use = {}) const;
  [[nodiscard]] std::vector<ActionPlace> PlacesIn(std::span<const uint8_t> actions,
                                                  InputFormat format, size_t most) const;
  // Translates actions into the newest format. Those of format 1 may get another time, and a
  // shorter value.
  [[nodiscard]] std::string InNewestFormat(std::span<const uint8_t> actions,
                                           InputFormat format) const;
  // Gives a plan the target's first keys, with these changes.
  void SetFirstKeys(const ChangedKeys& changed, Plan& plan) const;
  [[nodiscard]] cmap::KeyTable FirstKeysWith(const ChangedKeys& changed) const;
  [[nodiscard]] const FuzzTarget& target() const { return target_; }

 private:
  const FuzzTarget& target_;
  Plan first_;
  cmap::KeyTable first_keys_;
  KeyValues first_values_;
  HashedKeys hashed_;
  PossibleChanges possible_;
};

// The first byte of a cluster action, with the same time as the action that begins with `byte`.
[[nodiscard]] uint8_t AsClusterAction(uint8_t byte);

// The bytes of an action of format 2 that sets a key, or deletes it: before the start, or a second
// after the last action. A key whose type is unknown becomes a number.
[[nodiscard]] std::string ActionThatChanges(std::string_view key,
                                            std::optional<std::string_view> value, bool is_first);

}  // namespace fuzz
}  // namespace cmapsim
