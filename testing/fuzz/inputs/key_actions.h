// The actions on keys from format 2 on (input.h). These follow the first byte, unless it is a
// reload:
//
//   4 bytes   the hash of a key's name; if no key has it, the next higher hash counts
//   1 byte    the type, if the action chooses one, and whether the input has made the key
//   1 byte    the length to which a text grows, and for a new key how its name is made
//   1 byte    how many bytes follow, below 64
//   ...       the value; for a new key a part of its name comes first, and for a copy its number
//
// So no field depends on the list of keys, and a further key changes no input that names others.
#pragma once

#include <span>
#include <string>
#include <vector>

#include "testing/fuzz/inputs/fuzz_target.h"
#include "testing/fuzz/inputs/key_changes.h"

namespace cmapsim {
inline namespace fuzz {

inline constexpr size_t kLongestOperand = 63;
// From these values of `choice` on, an action applies to the last copy, or to the last new key.
inline constexpr uint8_t kOfCopy = 0x80;
inline constexpr uint8_t kOfNewKey = 0xc0;

// No bytes encode kAddNodes. Cluster actions imply it, and its `choice` is a number of nodes.
enum class KeyVerb : uint8_t { kSet, kSetAnyType, kAdd, kDelete, kCopy, kReload, kAddNodes };

struct KeyAction {
  KeyVerb verb = KeyVerb::kSet;
  Nanos at_ns = kBeforeStart;
  uint32_t hash = 0;
  uint8_t choice = 0;
  uint8_t form = 0;
  std::string operand;
};

[[nodiscard]] uint32_t HashOfKey(std::string_view key);
// Makes a new name by changing a part of `like`, so that the client's trackers are likely to see
// the new key: app.node.1.id gives app.node.1.x, app.node.x, app.node.x.id or app.node.1.idx.
[[nodiscard]] std::string DeriveKeyName(const std::string& like, unsigned how,
                                        const std::string& part);
[[nodiscard]] bool IsNameByte(uint8_t byte);
// Gives a value other bytes, because corosync announces only changes.
void ChangeBytes(std::string& bytes, bool is_text);

// The keys of a target, by their hashes.
class HashedKeys {
 public:
  explicit HashedKeys(const std::vector<FirstKey>& keys);
  [[nodiscard]] const FirstKey& Find(uint32_t hash) const;
  // Carries out the actions, which are in the order of their times.
  void Apply(std::span<const KeyAction> actions, KeyChanges& changes) const;

 private:
  std::map<uint32_t, FirstKey> keys_;
};

}  // namespace fuzz
}  // namespace cmapsim
