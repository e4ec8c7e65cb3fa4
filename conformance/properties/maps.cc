// Tests cmap_initialize_map with the configuration, the statistics, and unknown maps.

#include "conformance/properties/registry.h"

namespace cmapsim {
inline namespace generate {
namespace suite {
namespace {

Step AnyCallOnMap(Script& s, int32_t connection) {
  const std::string& key = s.AnyKey(4);
  const uint32_t call = s.Below(10);
  if (call == 0) return Set(key, s.AnyValue(1), connection);
  if (call < 3) return Get(key, 64, connection);
  if (call == 3) return Delete(key, connection);
  if (call == 4) return OnKey(s.Pick({Op::kInc, Op::kDec}), key, connection);
  if (call == 5) return IterInit(connection, "test.", connection);
  if (call < 8) return IterNext(connection, connection);
  if (call == 8) return GetTyped(ValueType::kUInt8, key, connection);
  return Dispatch(kDispatchAll, connection);
}

// Connections 0 and 2 use the configuration, and connection 1 uses the statistics. Changes of one
// map must not show in the other.
void UseBothMaps(Script& s) {
  s.Connect(0);
  s.ConnectTo(kStatsMap, 1);
  s.ConnectTo(kIcmap, 2);
  for (const int32_t connection : {0, 1, 2}) s.TrackAll(connection);
  s.Add(Set("test.a", Small(200)));
  s.Add(Get("test.a", 8, 1));
  s.Add(Get("test.a", 8, 2));
  s.Repeat(1, 16, [&] {
    const Step call = AnyCallOnMap(s, s.Between(0, 2));
    if (!s.live() || call.op != Op::kDelete || s.MayDelete(call.key.value_or(""))) s.Add(call);
  });
}

// Adds trackers of keys and prefixes on both maps, with each mask, while the statistics change.
void TrackedMaps(Script& s) {
  constexpr int32_t kComeAndGo = kTrackAdd | kTrackDelete;
  s.Add(InitializeMap(kStatsMap, 0));
  s.Add(InitializeMap(kIcmap, 1));
  s.Repeat(1, 8, [&] {
    const int32_t mask =
        s.OneIn(3)
            ? s.Pick({kTrackAdd | kTrackPrefix, kTrackDelete | kTrackPrefix, kComeAndGo, kTrackAll})
            : s.Pick({kTrackModify, kTrackModify | kTrackPrefix, kComeAndGo | kTrackPrefix,
                      kTrackAll | kTrackPrefix});
    const int32_t connection = s.OneIn(3) ? 1 : 0;
    const char* statistic = (mask & kTrackPrefix) != 0 ? "stats." : "stats.ipcs.global.active";
    s.Track(connection == 1 ? "test." : statistic, mask, connection);
    // Do not dispatch: other connections of a real daemon come and go at any time.
    if (s.live()) return;
    if (s.Below(10) >= 7) s.Connect(s.Between(2, 4));
    s.Add(Dispatch(kDispatchAll, connection));
  });
  for (const int32_t connection : {0, 1}) {
    if (!s.live()) s.Add(Dispatch(kDispatchAll, connection));
    s.Add(Finalize(connection));
  }
}

void UnknownMap(Script& s) {
  auto any = static_cast<int32_t>(s.Any32());
  if (any == kIcmap || any == kStatsMap) any = 4;
  const int32_t map = s.Pick({2, 3, 255, -1, INT32_MIN, INT32_MAX, 256, 257, any, any});
  s.AddTimes(s.Between(1, 3), InitializeMap(map, 3));
  s.Connect();
  s.Add(Set("test.a", Small(2)));
  s.Add(Get("test.a", 1));
}

// Connects to either map while the service is gone, and after its restart.
void MapsServiceGone(Script& s) {
  s.ConnectTo(s.Pick({kIcmap, kStatsMap}), 0);
  s.Kill();
  if (s.OneIn(2)) s.Add(InitializeMap(s.Pick({kIcmap, kStatsMap}), 1));
  s.Add(Get("test.a", 8));
  s.Start();
  s.ConnectTo(kIcmap, 2);
  s.Add(Set("test.a", Small(2), 2));
  s.Add(Get("test.a", 8, 2));
}

// The service dies while cmap_initialize_map asks for the map. Other connections are finalized
// after it.
void KilledWhileChoosingMap(Script& s) {
  s.AddFault(FaultKind::kServiceProcessKill, 1);
  s.Add(Initialize(0));
  const int32_t map = s.Pick({kIcmap, kStatsMap});
  s.AddTimes(s.Between(1, 2), InitializeMap(map, 1));
  s.Add(Finalize(0));
}

}  // namespace

void AddMapProperties(std::vector<Property>& out) {
  const PropertyAdder add(out, "maps");
  add("apart", "the configuration map and the statistics map have no keys in common",
      {id::cmap_initialize_map_returns, id::cmap_initialize_map_connects,
       id::cmap_initialize_map_several, id::cmap_initialize_map_handle_identifies,
       id::cmap_initialize_map_icmap, id::cmap_initialize_map_stats, id::undocumented_stats_map},
      &UseBothMaps);
  add("tracked",
      "in the statistics map, key trackers report modifications, and prefix trackers report "
      "additions and deletions",
      {id::cmap_track_add_notes_stats_keys, id::cmap_track_add_notes_stats_prefixes}, &TrackedMaps);
  add("unknown", "cmap_initialize_map rejects an unknown map, and later calls still work",
      {id::cmap_initialize_map_map, id::undocumented_unknown_map}, &UnknownMap);
  add("service-gone",
      "the client connects to a map after the service was killed, and again after it restarted",
      {id::cmap_initialize_map_errors_CS_ERR_LIBRARY}, &MapsServiceGone);
  // This property does not run live, because only simulated runs show a connection's leftovers.
  add("cut-off", "nothing leaks if the service dies during cmap_initialize_map",
      {id::cmap_finalize_closes}, &KilledWhileChoosingMap, /*live=*/false);
}

}  // namespace suite
}  // namespace generate
}  // namespace cmapsim
