#include "conformance/judge/model/map_model.h"

#include <algorithm>
#include <array>
#include <cstring>
#include <utility>

#include "conformance/judge/trace_lines.h"
#include "conformance/spec/part_words.h"
#include "conformance/spec/releases/known_releases.h"
#include "sim/core/text.h"
#include "sim/plan/corosync/releases.h"
#include "sim/plan/operations.h"

namespace cmapsim {
inline namespace judge {
namespace {

// CMAP_KEYNAME_MINLEN of cmap_set(3).
constexpr size_t kKeyLengthMin = 3;

// Prefixes of corosync 3.1.7's own keys.
constexpr std::array<std::string_view, 12> kServicePrefixes = {
    "config.",  "internal_configuration.",
    "logging.", "nodelist.",
    "nozzle.",  "qb.",
    "quorum.",  "resources.",
    "runtime.", "system.",
    "totem.",   "uidgid."};

bool IsKeyCharacter(char c) {
  return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') || c == '.' ||
         c == '_' || c == '-' || c == '/' || c == ':';
}

// Returns the value plus or minus one, wrapped to the type's width. Nothing: it is not an integer.
std::optional<HeldValue> IncrementedOrDecremented(const HeldValue& value, bool up) {
  const size_t size = value.bytes.size();
  if (!IsIntegerType(value.type) || size > sizeof(uint64_t)) return std::nullopt;
  uint64_t number = 0;
  std::memcpy(&number, value.bytes.data(), size);
  number += up ? 1 : ~uint64_t{0};
  HeldValue after = value;
  std::memcpy(after.bytes.data(), &number, size);
  return after;
}

}  // namespace

bool ValueFits(const Value& value) {
  // The limit is ICMAP_MAX_VALUE_LEN of corosync 3.1.7. The pages name none, so longer values are
  // not judged.
  if (value.bytes.size() > kLongestValue) return false;
  if (value.type == ValueType::kString) {
    // The string may include its final NUL, but nothing after it.
    const size_t end = value.bytes.find('\0');
    return end == std::string::npos || end + 1 == value.bytes.size();
  }
  const size_t size = FixedValueSize(value.type);
  return value.type == ValueType::kBinary || (size != 0 && size == value.bytes.size());
}

std::optional<HeldValue> StoredValueOf(const Value& value) {
  if (!ValueFits(value)) return std::nullopt;
  HeldValue held{value.type, value.bytes};
  if (held.type == ValueType::kString && !held.bytes.ends_with('\0')) held.bytes += '\0';
  return held;
}

bool KeyLengthFits(std::string_view key) {
  return key.size() >= kKeyLengthMin && key.size() <= kLongestKey;
}

bool IsAtLimitOfLength(std::string_view key) {
  return key.size() == kKeyLengthMin || key.size() == kLongestKey;
}

bool KeyCharactersFit(std::string_view key) { return std::ranges::all_of(key, IsKeyCharacter); }

std::string ShownByGet(const Step& get, const HeldValue& held) {
  // A shortcut returns a string without its final NUL.
  const bool text = TypeGotBy(get.op) && held.type == ValueType::kString && !held.bytes.empty();
  const std::string_view bytes = held.bytes;
  return ValueText(get.null_type ? ValueType::kBinary : held.type,
                   text ? bytes.substr(0, bytes.size() - 1) : bytes);
}

bool GetShows(const Step& get, const TraceEvent& outputs, const HeldValue& held) {
  const bool shortcut = TypeGotBy(get.op).has_value();
  return (shortcut || get.null_type || outputs.Field("type") == ValueTypeName(held.type)) &&
         (shortcut || get.null_value_len ||
          outputs.Field("len") == std::to_string(held.bytes.size())) &&
         (!(shortcut || get.buffer_size) || outputs.Field("value") == ShownByGet(get, held));
}

MapModel::MapModel(const Plan& plan, bool live, bool is_other_service,
                   std::string_view daemon_version)
    : plan_(&plan),
      live_(live),
      is_other_service_(is_other_service),
      fixed_key_(live ? FixedKeyOfVersion(daemon_version) : RowOf(plan.corosync).fixed_key) {
  std::set<std::string> read_only;
  if (plan.keys) {
    for (const FirstKey& first : *plan.keys) {
      if (first.read_only) read_only.insert(first.key);
    }
  }
  read_only_ = std::make_shared<const std::set<std::string>>(std::move(read_only));
  Reset();
}

void MapModel::Reset() {
  entries_.clear();
  if (!plan_->keys) return;
  for (const FirstKey& first : *plan_->keys) {
    entries_[first.key] = {Presence::kPresent, StoredValueOf(first.value)};
  }
}

bool MapModel::IsServiceKey(std::string_view key) const {
  if (plan_->keys && !live_) return false;
  return BeginsWithOneOf(key, kServicePrefixes);
}

const MapModel::Entry& MapModel::Find(const std::string& key) const {
  static const Entry kAbsent;
  static const Entry kUnknown{Presence::kUnknown};
  const auto at = entries_.find(key);
  if (at != entries_.end()) return at->second;
  return IsServiceKey(key) ? kUnknown : kAbsent;
}

std::vector<std::string> MapModel::KeysWithPrefix(std::string_view prefix) const {
  std::vector<std::string> keys;
  for (auto at = entries_.lower_bound(std::string(prefix)); at != entries_.end(); ++at) {
    if (!at->first.starts_with(prefix)) break;
    if (at->second.presence == Presence::kPresent) keys.push_back(at->first);
  }
  return keys;
}

bool MapModel::MayHaveServiceKeys(std::string_view prefix) const {
  if (plan_->keys && !live_) return false;
  return std::ranges::any_of(kServicePrefixes, [prefix](std::string_view own) {
    return own.starts_with(prefix) || prefix.starts_with(own);
  });
}

bool LacksArgument(const Step& step) {
  return !step.key || (EffectOf(step.op) == OpEffect::kSets && !step.value);
}

RefusalReason MapModel::RefusalOf(const Step& step) const {
  const bool sets = EffectOf(step.op) == OpEffect::kSets;
  if (LacksArgument(step)) return RefusalReason::kNull;
  const std::string& key = *step.key;
  if (IsReadOnly(key)) return RefusalReason::kReadOnly;
  // A distribution may have taken the key's protection from another release.
  if (live_ && IsServiceKey(key) && IsFixedInSomeRelease(key)) return RefusalReason::kUnknown;
  if (sets && !KeyLengthFits(key)) return RefusalReason::kLength;
  if (sets && !KeyCharactersFit(key)) return RefusalReason::kCharacters;
  if (sets && !ValueFits(*step.value)) return RefusalReason::kValue;
  const Entry& entry = Find(key);
  const bool unknown = entry.presence == Presence::kUnknown || IsDoubtful(key);
  if (unknown && (!sets || IsServiceKey(key))) return RefusalReason::kUnknown;
  if (sets) return RefusalReason::kNone;
  if (entry.presence == Presence::kAbsent) {
    return KeyLengthFits(key) && KeyCharactersFit(key) ? RefusalReason::kNotExist
                                                       : RefusalReason::kUnusualName;
  }
  const bool counts = EffectOf(step.op) == OpEffect::kCounts;
  return counts && entry.value && !IsIntegerType(entry.value->type) ? RefusalReason::kNotInteger
                                                                    : RefusalReason::kNone;
}

KeyChange MapModel::ApplyStep(const Step& step) {
  const std::string& key = *step.key;
  Entry before = Find(key);
  before.cause = nullptr;
  Entry after;
  KeyChange change;
  if (step.op == Op::kDelete) {
    change.event = kTrackDelete;
  } else if (EffectOf(step.op) == OpEffect::kSets) {
    after = {Presence::kPresent, StoredValueOf(*step.value)};
    change.event = before.presence == Presence::kAbsent    ? kTrackAdd
                   : before.presence == Presence::kPresent ? kTrackModify
                                                           : 0;
  } else {
    after.value =
        before.value ? IncrementedOrDecremented(*before.value, step.op == Op::kInc) : std::nullopt;
    after.presence = after.value ? Presence::kPresent : Presence::kUnknown;
    // The call succeeded, although the model has no integer for the key. So its old value is
    // unknown.
    if (!after.value) before.value.reset();
    change.event = kTrackModify;
  }
  if (before.value && before == after) {
    change.unchanged = true;
    change.event = 0;
  }
  change.certain =
      change.event == kTrackAdd || change.event == kTrackDelete || (before.value && after.value);
  change.key = KeyText(key);
  const auto text = [&change](const Entry& entry, bool is_absent) {
    if (!entry.value) return std::string(is_absent ? "unset" : "");
    change.bytes += entry.value->bytes.size();
    return ValueText(entry.value->type, entry.value->bytes);
  };
  change.old_text = text(before, change.event == kTrackAdd);
  change.new_text = text(after, change.event == kTrackDelete);
  if (after.presence == Presence::kAbsent && !IsServiceKey(key)) {
    entries_.erase(key);
  } else {
    entries_[key] = std::move(after);
  }
  return change;
}

void MapModel::Learn(const std::string& key, std::optional<HeldValue> value) {
  const Presence presence = value ? Presence::kPresent : Presence::kAbsent;
  entries_[key] = {presence, std::move(value)};
}

}  // namespace judge
}  // namespace cmapsim
