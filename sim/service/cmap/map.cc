#include "sim/service/cmap/map.h"

#include "sim/service/cmap/rules.h"

namespace cmapsim::cmap {

void Map::Reset(const KeyTable& first_keys) {
  store.Reset(first_keys);
  trackers.Clear();
  iterators.Clear();
}

CsError Map::MayChange(std::string_view key) const {
  return store.IsReadOnly(key) ? CsError::kAccess : CsError::kOk;
}

CsError Map::SetByClient(ConnectionId, std::string_view key, ValueType type,
                         std::string_view value) {
  return store.IsReadOnly(key) ? CsError::kAccess : Map::Set(key, type, value);
}

CsError Map::Get(std::optional<ConnectionId>, std::string_view key, uint64_t capacity,
                 ValueView& out) {
  const NodeId node = store.Find(key);
  if (node == kNoNode) return CsError::kNotExist;
  const ValueView value = store.ValueOf(node);
  if (capacity != 0 && capacity < value.bytes.size()) return CsError::kInvalidParam;
  out = value;
  return CsError::kOk;
}

CsError Map::Set(std::string_view key, ValueType type, std::string_view value) {
  if (!IsValueLength(type, value)) return CsError::kInvalidParam;
  const NodeId node = store.Find(key);
  if (node != kNoNode) {
    const ValueView old = store.ValueOf(node);
    if (old.type == type && SameStored(type, old.bytes, value)) return CsError::kOk;
  } else if (!IsKeyName(key)) {
    return CsError::kNameTooLong;
  }
  Announce(store.Set(node, key, type, value));
  return CsError::kOk;
}

CsError Map::Adjust(std::string_view key, int32_t step) {
  const NodeId node = store.Find(key);
  if (node == kNoNode) return CsError::kNotExist;
  const ValueView value = store.ValueOf(node);
  // corosync 3.1.7: adjusting a value of an unknown type succeeds and changes nothing.
  if (value.type < ValueType::kInt8 || value.type > ValueType::kBinary) return CsError::kOk;
  if (value.type > ValueType::kUInt64) return CsError::kInvalidParam;
  adjusted_.assign(value.bytes);
  AdjustInteger(step, adjusted_);
  return Set(key, value.type, adjusted_);
}

CsError Map::Delete(std::string_view key) {
  const NodeId node = store.Find(key);
  if (node == kNoNode) return CsError::kNotExist;
  Announce(store.Unreference(node));
  return CsError::kOk;
}

CsError Map::MayTrack(int32_t mask) const {
  constexpr int32_t kAllTrackBits = kTrackAdd | kTrackDelete | kTrackModify | kTrackPrefix;
  return (mask & ~kAllTrackBits) != 0 ? CsError::kInvalidParam : CsError::kOk;
}

TrackerId Map::Track(ConnectionId by, std::optional<std::string_view> key, int32_t mask,
                     uint64_t instance) {
  if (key && key->empty()) return trackers.AddToNothing(by, mask, instance);
  return trackers.Add(store.tree(), key.value_or(std::string_view()), by, mask, instance);
}

}  // namespace cmapsim::cmap
