#include "testing/fuzz/inputs/key_actions.h"

#include <algorithm>
#include <array>

#include "sim/core/fnv.h"
#include "sim/core/random.h"
#include "sim/service/cmap/rules.h"
#include "testing/fuzz/inputs/corosync_keys.h"

namespace cmapsim {
inline namespace fuzz {
namespace {

// The sizes to which a value is padded, indexed by the lower bits of `form`. Apart from 0, most are
// just too large for a buffer of a usual size.
constexpr std::array<size_t, 32> kGrownSizes = {0,  0,  0,  0,  0,   0,   0,   0,    0,    0,     0,
                                                0,  0,  0,  0,  0,   0,   0,   0,    0,    0,     0,
                                                16, 32, 64, 65, 128, 255, 256, 1024, 4096, 16'383};

// Returns the key's name in `subtree` if that is a sibling of the key's own subtree: "a.1.b" and
// "a.2." give "a.2.b". Otherwise it returns the key itself.
std::string NameInSubtree(const std::string& key, const std::string& subtree) {
  const auto parent = [](std::string_view of) {
    return of.substr(0, of.rfind('.', of.size() - 2));
  };
  const std::string_view own = SubtreeOf(key);
  return own.empty() || parent(own) != parent(subtree) ? key : subtree + key.substr(own.size());
}

Value ValueFor(ValueType type, std::string bytes, uint8_t form) {
  if (type == ValueType::kString) bytes.resize(cmap::BeforeNul(bytes).size());
  if (FixedValueSize(type) == 0)
    bytes.resize(std::max(bytes.size(), kGrownSizes[form % kGrownSizes.size()]), 'x');
  return {type, std::move(bytes)};
}

}  // namespace

uint32_t HashOfKey(std::string_view key) { return static_cast<uint32_t>(Random(Fnv(key)).Next()); }

std::string DeriveKeyName(const std::string& like, unsigned how, const std::string& part) {
  size_t dot = like.rfind('.');
  for (unsigned further = how % 4; further > 1 && dot != like.find('.'); --further)
    dot = like.rfind('.', dot - 1);
  const size_t begin = dot == like.npos || (how & 0x1c) == 0x1c ? like.size() : dot + 1;
  const std::string rest =
      (how & 0x20) != 0 ? like.substr(std::min(like.find('.', begin), like.size())) : "";
  std::string name = like.substr(0, begin) + part + rest;
  if (how >= 0xe0 || name.size() > cmap::kMaxKeyName) name.resize(cmap::kMaxKeyName, 'x');
  return name;
}

bool IsNameByte(uint8_t byte) {
  return cmap::IsKeyName(std::string(cmap::kMinKeyName, static_cast<char>(byte)));
}

void ChangeBytes(std::string& bytes, bool is_text) {
  if (bytes.empty()) bytes = "a";
  char& changed = is_text ? bytes.back() : bytes.front();
  changed = static_cast<char>(is_text && changed == '\xff' ? 'a' : changed + 1);
}

HashedKeys::HashedKeys(const std::vector<FirstKey>& keys) {
  for (const FirstKey& key : keys) {
    uint32_t hash = HashOfKey(key.key);
    while (!keys_.emplace(hash, key).second) ++hash;
  }
  if (keys_.empty()) keys_[HashOfKey("fuzz.a")].key = "fuzz.a";
}

const FirstKey& HashedKeys::Find(uint32_t hash) const {
  const auto at = keys_.lower_bound(hash);
  return (at == keys_.end() ? keys_.begin() : at)->second;
}

void HashedKeys::Apply(std::span<const KeyAction> actions, KeyChanges& changes) const {
  constexpr unsigned kTypes = 12;
  std::string copy;
  FirstKey added;
  unsigned additions = 0;
  for (const KeyAction& action : actions) {
    const FirstKey& chosen =
        action.choice >= kOfNewKey && !added.key.empty() ? added : Find(action.hash);
    const std::string key = action.choice >= kOfCopy ? NameInSubtree(chosen.key, copy) : chosen.key;
    const auto any_type = static_cast<ValueType>(1 + action.choice % kTypes);
    const ValueType usual = chosen.value.type;
    const bool is_free = usual == ValueType::kUnset && SourceOf(key) == KeySource::kClients;
    const ValueType type = is_free ? any_type : usual;
    const std::string& bytes = action.operand;
    changes.At(action.at_ns);
    // corosync adds and deletes these statistics with a connection, so a peer connects or leaves.
    if (key.starts_with("stats.ipcs.")) {
      if (action.verb == KeyVerb::kAdd || action.verb == KeyVerb::kCopy) changes.Connect(bytes);
      if (action.verb == KeyVerb::kDelete) changes.Disconnect();
    }
    switch (action.verb) {
      case KeyVerb::kSet:
        changes.Set(key, ValueFor(type, bytes, action.form));
        break;
      case KeyVerb::kSetAnyType:
        changes.SetAsClient(key, ValueFor(any_type, bytes, action.form), usual);
        break;
      case KeyVerb::kAdd: {
        const std::string part(bytes.begin(), std::ranges::find_if_not(bytes, &IsNameByte));
        const std::string name =
            DeriveKeyName(key, action.form, part.empty() ? std::to_string(additions++) : part);
        if (changes.Find(name) != nullptr || name.ends_with('.') ||
            SourceOf(name) > KeySource::kFile)
          break;
        added = {
            name,
            {action.choice / kTypes % 2 == 0 && type != ValueType::kUnset ? type : any_type, {}}};
        changes.SetAsClient(
            name, {added.value.type, bytes.substr(std::min(part.size() + 1, bytes.size()))},
            ValueType::kUnset);
        break;
      }
      case KeyVerb::kDelete:
        changes.Delete(key);
        break;
      case KeyVerb::kCopy: {
        constexpr std::array<uint32_t, 4> kMasks = {0xf, 0xf, 0xff, UINT32_MAX};
        const bool is_missing = changes.Find(key) == nullptr && !SubtreeOf(key).empty();
        if (is_missing) changes.Set(key, {type, "1"});
        copy = changes.Copy(key, cmap::NumberOf(bytes) & kMasks[action.form % kMasks.size()]);
        break;
      }
      case KeyVerb::kReload:
        changes.Reload();
        break;
      case KeyVerb::kAddNodes:
        changes.GrowSingleNodeTo(action.choice);
    }
  }
}

}  // namespace fuzz
}  // namespace cmapsim
