// Tests dispatches with deleted trackers, several trackers, and trackers on several connections.
// Also tests every argument of a callback.

#include "conformance/properties/registry.h"

namespace cmapsim {
inline namespace generate {
namespace suite {
namespace {

struct Tracked {
  std::string_view key;
  bool prefix;
};

// Adds a tracker of all events, or of any kinds of change.
void TrackWithAnyMask(Script& s, const Tracked& tracked, int32_t connection = 0) {
  const int32_t kinds = s.Between(0, kTrackAll);
  s.Track(tracked.key, (kinds == 0 ? kTrackAll : kinds) | (tracked.prefix ? kTrackPrefix : 0),
          connection);
}

void TrackAnything(Script& s, int32_t connection = 0) {
  constexpr Tracked kTracked[] = {{"test.", true},   {"test.a", false}, {"test.a", true},
                                  {"test.b", false}, {"te", true},      {"test.a.b", true},
                                  {"test.c", false}, {"other.", true},  {"test.a.b", false}};
  TrackWithAnyMask(s, s.Pick(kTracked), connection);
}

void DeletedTracker(Script& s) {
  s.ConnectForDispatch();
  const int32_t tracker = s.TrackAll();
  const size_t events = s.Changes(1, s.live() ? 6 : 20);
  // An event loop polls before it dispatches ONE. It may delete the tracker before or after that.
  const uint32_t polls = s.mode() == kDispatchOne ? s.Below(3) : 0;
  if (polls == 1) s.Add(Poll(0));
  s.Add(TrackDelete(tracker));
  if (polls == 2) s.Add(Poll(0));
  s.DispatchSome(events);
}

// Deletes one of two trackers of all events, and some of the further ones. Events come before and
// after that.
void DeleteSomeOfSeveralTrackers(Script& s) {
  s.ConnectForDispatch();
  const int32_t first = s.TrackAll();
  const int32_t second = s.TrackAll();
  std::vector<int32_t> deleted = {s.Pick({second, first})};
  s.Repeat(0, 4, [&] {
    if (s.OneIn(2)) deleted.push_back(s.trackers());
    TrackAnything(s);
  });
  const size_t before = s.Changes(1, s.live() ? 5 : 12);
  for (const int32_t tracker : deleted) s.Add(TrackDelete(tracker));
  s.DispatchSome(before + s.Changes(0, 5));
}

void SeveralTrackers(Script& s) {
  s.ConnectForDispatch();
  s.Repeat(1, 6, [&] { TrackAnything(s); });
  s.TrackAll();
  s.DispatchSome(s.Changes(1, s.live() ? 6 : 15));
}

// All trackers track one key, some of them as a prefix.
void TrackersOfOneKey(Script& s) {
  s.ConnectForDispatch();
  s.Track("test.a", kTrackAll);
  s.Repeat(1, 6, [&] { TrackWithAnyMask(s, {"test.a", s.OneIn(2)}); });
  s.DispatchSome(s.Changes(1, s.live() ? 6 : 15, {.keys = 1}));
}

// Dispatches one connection. The events of the other ones stay pending until the end of the plan.
void SeveralConnections(Script& s) {
  s.ConnectForDispatch();
  const int32_t connections = s.Between(2, 3);
  for (int32_t i = 1; i < connections; ++i) s.Connect(i);
  s.TrackAll();
  s.Repeat(1, 6, [&] { TrackAnything(s, s.Between(0, connections - 1)); });
  s.DispatchSome(s.Changes(1, s.live() ? 6 : 12, {.connections = connections}));
}

void CallbackArguments(Script& s) {
  s.ConnectForDispatch();
  s.TrackAll();
  s.DispatchSome(s.Changes(1, 10, {.sizes = kSizeCount}));
}

}  // namespace

void AddTrackerSituations(std::vector<Property>& out) {
  AddForEachMode(out, "deleted-tracker", "all pending events belong to a deleted tracker",
                 {id::cmap_track_delete_removes}, &DeletedTracker,
                 {.promise = DispatchPromise::kNothing});
  AddForEachMode(out, "deleted-among-live", "some pending events belong to deleted trackers",
                 CallbackClauses({id::cmap_track_delete_removes}), &DeleteSomeOfSeveralTrackers);
  AddForEachMode(
      out, "several-trackers", "several trackers with random event masks watch keys and prefixes",
      CallbackClauses({id::cmap_track_add_several_keys, id::cmap_track_add_several_times,
                       id::cmap_track_add_track_type_prefix, id::undocumented_order_trackers}),
      &SeveralTrackers);
  AddForEachMode(out, "trackers-of-one-key", "one key is tracked several times",
                 CallbackClauses({id::cmap_track_add_several_times}), &TrackersOfOneKey);
  AddForEachMode(
      out, "several-connections", "events are pending on several connections",
      CallbackClauses({id::cmap_initialize_several, id::cmap_initialize_handle_identifies}),
      &SeveralConnections);
  AddForEachMode(out, "arguments", "values of all types and sizes are set, changed and deleted",
                 CallbackClauses({id::cmap_track_add_callback_unset_fields}), &CallbackArguments);
}

}  // namespace suite
}  // namespace generate
}  // namespace cmapsim
