// Each plan here tests all parts of a clause, such as each character at a place of a name, or each
// pair of types. So no part depends on chance. Only the order, the client that changes keys, and
// the values are generated.

#include "conformance/properties/registry.h"

namespace cmapsim {
inline namespace generate {
namespace suite {
namespace {

// --- Characters

bool IsAllowed(char c) {
  constexpr std::string_view kAllowed =
      "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789._-/:";
  return kAllowed.find(c) != std::string_view::npos;
}

// Sets keys with each byte except zero at one place of a short name. Reads them back if a name may
// have this character.
template <uint32_t kPlace>
void UseEachCharacterInNames(Script& s) {
  const uint32_t first = s.Below(256);
  const uint32_t number = s.Below(200);
  s.Connect();
  for (uint32_t i = 0; i < 255; ++i) {
    const auto character = static_cast<char>(1 + (i + first) % 255);
    std::string name = "testv";
    constexpr size_t kPlaces[] = {0, 2, 4};
    name[kPlaces[kPlace]] = character;
    s.Add(Set(name, Small(number)));
    if (IsAllowed(character)) s.Add(Get(name, 8));
  }
}

// --- Lengths of names

// Calls every function that takes a name.
void UseName(Script& s, const std::string& name, uint32_t number, int32_t iterator) {
  s.Track(name, kTrackAll);
  s.Add(Set(name, Small(number)));
  s.Add(Get(name, 8));
  s.Add(OnKey(Op::kInc, name));
  s.Add(OnKey(Op::kDec, name));
  s.Add(Dispatch(kDispatchAll));
  s.Add(TrackDelete(s.trackers() - 1));
  s.Iterate(iterator, name, 1);
  s.Add(Delete(name));
  s.Add(Get(name, 8));
}

void NameLengths(Script& s) {
  const uint32_t first = s.Below(256);
  const uint32_t number = s.Below(200);
  s.Connect();
  constexpr size_t kTaken[] = {3, 4, 254, 255};
  constexpr size_t kRefused[] = {0, 1, 2, 256, 257, 1000};
  for (size_t i = 0; i < std::size(kRefused); ++i) {
    const size_t length = kRefused[(i + first) % std::size(kRefused)];
    s.Add(Set(std::string(length, 'n'), Small(number)));
  }
  for (uint32_t i = 0; i < std::size(kTaken); ++i) {
    const size_t length = kTaken[(i + first) % std::size(kTaken)];
    UseName(s, std::string(length, 'n'), number, static_cast<int32_t>(i));
  }
}

// --- Values

// Returns the least or the greatest value of a type of integers.
Value LimitOfIntegerType(ValueType type, bool most) {
  const bool has_sign = type == ValueType::kInt8 || type == ValueType::kInt16 ||
                        type == ValueType::kInt32 || type == ValueType::kInt64;
  std::string bytes(FixedValueSize(type), most ? '\xff' : '\0');
  if (has_sign) bytes.back() = most ? '\x7f' : '\x80';
  return {type, std::move(bytes)};
}

void SetAndGetWithBuffers(Script& s, const std::string& key, const Value& value) {
  const auto length =
      static_cast<uint32_t>(value.bytes.size() + (value.type == ValueType::kString ? 1 : 0));
  s.Add(Set(key, value));
  s.Add(Get(key, length));
  s.Add(Get(key, length + 1));
  // Do not pass an empty buffer here: corosync's library sometimes crashes then. values/round-trip
  // tests that.
  if (length > 1) s.Add(Get(key, length - 1));
  if (length > 2) s.Add(Get(key, length / 2));
  s.Add(Get(key, std::nullopt));
}

void ValueLimits(Script& s) {
  const uint32_t first = s.Below(256);
  const uint32_t number = s.Below(200);
  s.Connect();
  for (uint32_t i = 0; i < kTypeCount; ++i) {
    const ValueType type = TypeOf(i + first);
    const std::string key = "test.v" + std::string(ValueTypeName(type));
    const auto fill = static_cast<char>('a' + number % 26);
    if (type == ValueType::kString || type == ValueType::kBinary) {
      const bool text = type == ValueType::kString;
      SetAndGetWithBuffers(s, key, {type, std::string(text ? 0 : 1, fill)});
      SetAndGetWithBuffers(s, key, {type, std::string(kLongestValue, fill)});
      SetAndGetWithBuffers(s, key, {type, std::string(kLongestValue - 1, fill)});
    } else if (type == ValueType::kFloat || type == ValueType::kDouble) {
      SetAndGetWithBuffers(s, key, MakeValue(i + first, 0, number));
    } else {
      SetAndGetWithBuffers(s, key, LimitOfIntegerType(type, false));
      SetAndGetWithBuffers(s, key, LimitOfIntegerType(type, true));
    }
  }
}

// Counts each type of integers up and down, within its limits and beyond. Other types cannot be
// counted.
void IncrementAndDecrementEachType(Script& s) {
  const uint32_t first = s.Below(256);
  const uint32_t number = s.Below(200);
  s.Connect();
  const auto count = [&s](Op op, const std::string& key) {
    s.Add(OnKey(op, key));
    s.Add(Get(key, 16));
  };
  for (uint32_t i = 0; i < kTypeCount; ++i) {
    const ValueType type = TypeOf(i + first);
    const std::string key = "test.c" + std::string(ValueTypeName(type));
    const bool integer = type >= ValueType::kInt8 && type <= ValueType::kUInt64;
    s.Add(Set(key, MakeValue(i + first, 0, 5 + number % 100)));
    count(Op::kInc, key);
    if (integer) s.Add(Set(key, MakeValue(i + first, 0, 7 + number % 100)));
    count(Op::kDec, key);
    if (!integer) continue;
    s.Add(Set(key, LimitOfIntegerType(type, true)));
    count(Op::kInc, key);
    s.Add(Set(key, LimitOfIntegerType(type, false)));
    count(Op::kDec, key);
  }
}

// Reads a key of each type with the function for each type.
void PairsOfTypes(Script& s) {
  const uint32_t first = s.Below(256);
  const uint32_t number = s.Below(200);
  s.Connect();
  for (uint32_t i = 0; i < kTypeCount; ++i) {
    s.Add(ByShortcut(Set("test.a", MakeValue(i + first, 0, number))));
    for (int asked = 1; asked <= static_cast<int>(ValueType::kString); ++asked) {
      s.Add(GetTyped(static_cast<ValueType>(asked), "test.a"));
    }
  }
}

// --- Tracking and dispatching

// Makes each kind of change with each type. For each kind there is a tracker of the key and one of
// a prefix.
void TrackedChanges(Script& s) {
  const uint32_t first = s.Below(256);
  const bool peer = !s.OneIn(2);
  const uint32_t number = s.Below(200);
  s.Connect();
  for (const int32_t kind : {kTrackAdd, kTrackModify, kTrackDelete}) {
    s.Track("test.a", kind);
    s.Track("test.", kind | kTrackPrefix);
  }
  for (uint32_t i = 0; i < kTypeCount; ++i) {
    s.Add(ByPeerIf(peer, Set("test.a", MakeValue(i + first, 0, number))));
    s.Add(ByPeerIf(peer, Set("test.a", MakeValue(i + first, 1, number + 1))));
    s.Add(ByPeerIf(peer, Delete("test.a")));
    s.Add(Dispatch(kDispatchAll));
  }
}

// Dispatches one event in each mode. The dispatch BLOCKING ends when its callback finalizes the
// connection.
void DispatchInEachMode(Script& s) {
  const uint32_t first = s.Below(256);
  const bool peer = !s.OneIn(2);
  const uint32_t number = s.Below(200);
  s.Add(Initialize());
  s.Track("stop.now", kTrackAll);
  s.React(1, {Finalize()});
  s.TrackAll();
  constexpr int32_t kModes[] = {kDispatchOne, kDispatchAll, kDispatchOneNonblocking};
  for (uint32_t i = 0; i < std::size(kModes); ++i) {
    s.Add(ByPeerIf(peer, Set("test.a", Small(number + i))));
    s.Add(Dispatch(kModes[(i + first) % std::size(kModes)]));
  }
  s.Add(ByPeer(Set("stop.now", Small(1))));
  s.Add(Dispatch(kDispatchBlocking));
}

// --- Iterations and maps

void IteratedTypes(Script& s) {
  const uint32_t first = s.Below(256);
  const bool peer = !s.OneIn(2);
  const uint32_t number = s.Below(200);
  s.Connect();
  for (uint32_t i = 0; i < kTypeCount; ++i) {
    const std::string type(ValueTypeName(TypeOf(i + first)));
    s.Add(ByPeerIf(peer, Set("test.i" + type, MakeValue(i + first, i % kSizeCount, number))));
  }
  for (const std::string_view prefix : {"test.", "test.int8", "test.iu", "tes", "test.x"}) {
    s.Iterate(0, std::string(prefix), kTypeCount + 1);
  }
}

// Iterates, reads, changes and tracks each map. Its keys and its rules differ from the other map's,
// so a mix-up shows.
void UseEachMap(Script& s) {
  const uint32_t first = s.Below(256);
  const uint32_t number = s.Below(200);
  s.Add(InitializeMap(kIcmap, 0));
  s.Add(InitializeMap(kStatsMap, 1));
  s.Add(Set("test.a", Small(number), 0));
  s.Add(Set("test.a.b", Small(number), 0));
  constexpr std::string_view kPrefixes[] = {"test.", "stats.", "stats.ipcs.", "stats.srp.",
                                            "stats.none."};
  for (const int32_t map : {kIcmap, kStatsMap}) {
    for (uint32_t i = 0; i < std::size(kPrefixes); ++i) {
      s.Iterate(0, std::string(kPrefixes[(i + first) % std::size(kPrefixes)]), 4, map);
    }
    s.Add(Get("test.a", 8, map));
  }
  for (const Op op : {Op::kDelete, Op::kInc, Op::kDec}) s.Add(OnKey(op, "test.a", kStatsMap));
  s.Add(Set("test.a", Small(number), kStatsMap));
  s.Track("stats.ipcs.global.active", kTrackModify, kStatsMap);
  s.Track("stats.", kTrackAdd | kTrackDelete | kTrackPrefix, kStatsMap);
  s.Track("stats.", kTrackModify | kTrackPrefix, kStatsMap);
  s.Add(Finalize(0));
  s.Add(Finalize(1));
}

}  // namespace

void AddPartProperties(std::vector<Property>& out) {
  const PropertyAdder add(out, "parts");
  const Clauses characters = {id::cmap_set_returns, id::cmap_set_key_characters, id::cmap_get_value,
                              id::undocumented_set_key_characters};
  add("characters/first", "each character is tried at the start of a key name", characters,
      &UseEachCharacterInNames<0>);
  add("characters/middle", "each character is tried in the middle of a key name", characters,
      &UseEachCharacterInNames<1>);
  add("characters/last", "each character is tried at the end of a key name", characters,
      &UseEachCharacterInNames<2>);
  add("name-lengths", "the client uses key names whose lengths are at and beyond the limits",
      {id::cmap_set_returns, id::cmap_set_key_length, id::cmap_set_key_limits, id::cmap_get_returns,
       id::cmap_delete_returns, id::cmap_inc_returns, id::cmap_dec_returns,
       id::cmap_track_add_returns, id::cmap_iter_init_returns},
      &NameLengths);
  add("value-limits",
      "the minimum and maximum values of each type are read into buffers of various sizes",
      {id::cmap_set_returns, id::cmap_get_value, id::cmap_get_no_value, id::cmap_get_short_buffer,
       id::cmap_get_length_checked},
      &ValueLimits);
  add("counting", "values of each type are incremented and decremented, with and without overflow",
      {id::cmap_inc_increases, id::cmap_inc_overflow, id::cmap_inc_types, id::cmap_dec_decreases,
       id::cmap_dec_overflow, id::cmap_dec_types},
      &IncrementAndDecrementEachType);
  add("pairs-of-types", "a key of each type is read with each typed getter",
      {id::cmap_get_shortcuts_other_type}, &PairsOfTypes);
  add("tracked",
      "key trackers and prefix trackers report every kind of change to values of every type",
      {id::cmap_track_add_track_type_add, id::cmap_track_add_track_type_delete,
       id::cmap_track_add_track_type_modify, id::cmap_track_add_callback_new_value,
       id::cmap_track_add_callback_old_value},
      &TrackedChanges);
  add("modes", "an event is dispatched in each mode", {id::cmap_dispatch_dispatches},
      &DispatchInEachMode);
  add("iterated", "the client iterates over keys of each type, using several prefixes",
      {id::cmap_iter_init_prefix, id::cmap_iter_next_type, id::cmap_iter_next_value_len},
      &IteratedTypes);
  add("maps", "the library does not confuse the configuration map with the statistics map",
      {id::cmap_iter_init_prefix, id::cmap_initialize_map_stats, id::cmap_initialize_map_icmap,
       id::cmap_track_add_notes_stats_keys, id::cmap_track_add_notes_stats_prefixes,
       id::undocumented_stats_map},
      &UseEachMap);
}

}  // namespace suite
}  // namespace generate
}  // namespace cmapsim
