// The judges' model of the map, as cmap_set(3), cmap_delete(3), cmap_inc(3) and cmap_get(3)
// describe it. It shares no code with sim/service/cmap.
//
//   MapModel map(plan, /*live=*/false);
//   map.RefusalOf(set)            // kNone: the set has to succeed
//   const KeyChange change = map.ApplyStep(set);
//   change.event == kTrackAdd     // what trackers of the key are told
//   map.ApplyStep(set).unchanged  // the same value again is no change
//
// The model knows nothing about a key that corosync may have made itself, until a plan uses the
// key.
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "conformance/spec/keys/read_only_keys.h"
#include "sim/core/value.h"
#include "sim/plan/plan.h"
#include "sim/plan/trace/trace.h"

namespace cmapsim {
inline namespace judge {

// A value as the map stores it, and as callbacks and cmap_get return it. A string includes its
// final NUL.
struct HeldValue {
  ValueType type = ValueType::kUnset;
  std::string bytes;
  auto operator<=>(const HeldValue&) const = default;
};

// Tells whether the map must accept the value. The pages do not say what happens if its length does
// not fit its type, or is very large.
[[nodiscard]] bool ValueFits(const Value& value);
// Returns how the map stores a value that is passed to cmap_set. Nothing: the value does not fit.
[[nodiscard]] std::optional<HeldValue> StoredValueOf(const Value& value);

// Limits of key names in cmap_set(3).
inline constexpr size_t kLongestKey = 255;  // CMAP_KEYNAME_MAXLEN
// Tells whether cmap_set(3) allows a key name of this length.
[[nodiscard]] bool KeyLengthFits(std::string_view key);
// Tells whether the name has the least or the greatest allowed length.
[[nodiscard]] bool IsAtLimitOfLength(std::string_view key);
// Tells whether the name has only characters that cmap_set(3) allows.
[[nodiscard]] bool KeyCharactersFit(std::string_view key);

// Returns the text that the trace must show in "value" after a successful cmap_get.
[[nodiscard]] std::string ShownByGet(const Step& get, const HeldValue& held);
// Tells whether all outputs of the cmap_get fit the stored value.
[[nodiscard]] bool GetShows(const Step& get, const TraceEvent& outputs, const HeldValue& held);

// What a call did to a key, as callbacks report it.
struct KeyChange {
  int32_t event = 0;       // kTrackAdd, kTrackDelete or kTrackModify; 0: none, or not known
  bool unchanged = false;  // the map stays as it was
  bool certain = true;     // false: the map may have stayed as it was
  std::string key;         // key and values are written as in traces; empty: unknown
  std::string new_text;
  std::string old_text;
  size_t bytes = 0;  // of both values
  auto operator<=>(const KeyChange&) const = default;
};

// Why a call that changes a key may fail, or must fail.
enum class RefusalReason : uint8_t {
  kNone,  // the call must succeed
  // The call may succeed or fail.
  kValue,    // its length does not fit its type, or the map has no space for it
  kUnknown,  // it is unknown whether the key exists or may be changed
  // The call must fail.
  kNull,
  kReadOnly,
  kLength,
  kCharacters,
  kNotExist,
  kUnusualName,  // the key does not exist, and no key can have this name
  kNotInteger,
};
[[nodiscard]] constexpr bool HasToFail(RefusalReason refusal) {
  return refusal >= RefusalReason::kNull;
}

// Tells whether the key, or the value to set, is NULL.
[[nodiscard]] bool LacksArgument(const Step& step);

// The keys and the kinds of change that a tracker covers.
struct TrackedKeys {
  std::string key = {};  // empty: NULL or "", every key
  int32_t mask = 0;

  [[nodiscard]] bool TracksAll() const { return key.empty(); }
  [[nodiscard]] bool IsPrefix() const { return (mask & kTrackPrefix) != 0; }
  // Tells whether the tracker covers the key. A tracker of NULL is assumed to cover every key.
  [[nodiscard]] bool Covers(std::string_view changed) const {
    return TracksAll() || (IsPrefix() ? changed.starts_with(key) : changed == key);
  }
  auto operator<=>(const TrackedKeys&) const = default;
};

// The keys and values that the map must have at one point of a run, as far as they are known.
class MapModel {
 public:
  enum class Presence : uint8_t { kAbsent, kPresent, kUnknown };
  struct Entry {
    Presence presence = Presence::kAbsent;
    std::optional<HeldValue> value = {};  // nothing: unknown
    const Step* cause = nullptr;          // the step that changed it last, if noted
    auto operator<=>(const Entry&) const = default;
  };

  // The plan must outlive the model. `live`: a real daemon also has keys of its own.
  // `is_other_service`: the service is not corosync, so other keys may be read-only.
  // `daemon_version`: that of a real corosync; empty: unknown.
  MapModel(const Plan& plan, bool live, bool is_other_service = false,
           std::string_view daemon_version = {});
  auto operator<=>(const MapModel&) const = default;

  // Restores the plan's first keys, as a restart of the service does.
  void Reset();

  [[nodiscard]] const Entry& Find(const std::string& key) const;
  [[nodiscard]] bool IsReadOnly(const std::string& key) const {
    return read_only_->contains(key) || (!is_other_service_ && IsServiceKey(key) &&
                                         (key == fixed_key_ || IsAlwaysReadOnly(key)));
  }
  // Tells whether the key may be the service's own. Then the plan does not show whether the key
  // exists, or whether it may be changed.
  [[nodiscard]] bool IsServiceKey(std::string_view key) const;
  // Returns the keys with the prefix that surely exist, in order.
  [[nodiscard]] std::vector<std::string> KeysWithPrefix(std::string_view prefix) const;
  // Tells whether the service may have keys of its own with the prefix.
  [[nodiscard]] bool MayHaveServiceKeys(std::string_view prefix) const;

  // Returns why the step, which changes a key, may fail or must fail.
  [[nodiscard]] RefusalReason RefusalOf(const Step& step) const;
  // Applies a successful step, and returns the change. Requires a key and, for a set, a value.
  KeyChange ApplyStep(const Step& step);
  void NoteCause(const Step& step) { entries_[*step.key].cause = &step; }
  // Stores what cmap_get returned. Nothing: the key does not exist.
  void Learn(const std::string& key, std::optional<HeldValue> value);
  // From now on the state of the key is unknown.
  void Forget(const std::string& key) { entries_[key] = {Presence::kUnknown}; }

  // Marks the key as doubtful for the rest of the run, because two clients changed it at once, or
  // an iterator keeps it.
  void Doubt(const std::string& key) { doubtful_.insert(key); }
  [[nodiscard]] bool IsDoubtful(const std::string& key) const { return doubtful_.contains(key); }
  [[nodiscard]] bool HasDoubtful() const { return !doubtful_.empty(); }

 private:
  const Plan* plan_;
  bool live_;
  bool is_other_service_;
  std::string_view fixed_key_;  // ReleaseRow::fixed_key; empty: unknown
  std::shared_ptr<const std::set<std::string>> read_only_;
  // A key without an entry is absent, or unknown if it may be the service's own.
  std::map<std::string, Entry> entries_;
  std::set<std::string> doubtful_;
};

}  // namespace judge
}  // namespace cmapsim
