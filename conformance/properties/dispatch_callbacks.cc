// Tests callbacks that finalize, delete and add trackers, change keys, or dispatch.

#include "conformance/properties/registry.h"

namespace cmapsim {
inline namespace generate {
namespace suite {
namespace {

// A callback finalizes the connection, and may make one more call.
void CallbackFinalizes(Script& s) {
  s.Connect(0);
  s.Connect(1);  // finalizing connection 0 must not affect this one
  s.TrackAll(1);
  s.TrackAll(0);
  const size_t events = s.Repeat(1, 8, [&] {
    Step& change = s.Add(s.AnyChange());
    if (change.by == Actor::kClient) change.connection = 1;
  });
  std::vector<Step> steps = {Finalize()};
  if (s.Below(5) != 0) {
    steps.push_back(s.Pick({Finalize(), Dispatch(kDispatchAll),
                            Set("test.a", Value::Integer(ValueType::kUInt16, 9)), Initialize(2)}));
  }
  s.React(s.AnyCallback(events), std::move(steps));
  s.DispatchSome(events);
}

void CallbackDeletesItsTracker(Script& s) {
  s.ConnectForDispatch();
  const int32_t own = s.TrackAll();
  const int64_t nth = s.Below(4);
  s.React(nth, std::vector<Step>(s.Between(1, 2), TrackDelete(own)));
  if (s.OneIn(2)) s.TrackAll();
  s.DispatchSome(s.Changes(1, 8));
}

// A callback deletes another tracker that has events pending. That tracker was added before or
// after the callback's own.
void CallbackDeletesAnother(Script& s) {
  s.ConnectForDispatch();
  const bool before = s.OneIn(2);
  const int32_t other = before ? s.TrackAll() : s.trackers() + 1;
  s.TrackAll();
  s.React(s.Below(4), {TrackDelete(other)});
  if (!before) s.TrackAll();
  s.DispatchSome(s.Changes(1, 8));
}

// A callback adds a tracker. A change in the same callback, and later changes, give it events.
void CallbackAddsTracker(Script& s) {
  s.ConnectForDispatch();
  std::vector<Step> steps = {TrackAdd(s.TrackAll() + 1, "test.", kTrackAll | kTrackPrefix)};
  if (const uint32_t by = s.Below(3); by != 0) {
    steps.push_back(ByPeerIf(by == 1, Set("test.a", Value::Integer(ValueType::kUInt16, 1000))));
  }
  s.React(s.Between(1, 2), std::move(steps));
  const size_t events = s.Changes(2, 6);
  s.LaterChanges(0, 3);
  s.DispatchSome(events);
  s.SleepUntilQuiet();
}

// The first callbacks change keys that their own tracker watches. Later ones do not, so that the
// events end.
void CallbackSets(Script& s) {
  s.ConnectForDispatch();
  s.TrackAll();
  const size_t events = s.Changes(1, 5);
  int64_t nth = 0;
  s.Repeat(1, s.live() ? 4 : 12, [&] { s.React(++nth, {s.AnyChange()}); });
  s.DispatchSome(events);
}

// A callback dispatches in any mode, on the same connection or on another. If the mode waits and
// too few events come, the dispatch waits for ever, unless its ending comes.
void CallbackDispatches(Script& s) {
  const int32_t nested = s.Pick(kDispatchModes);
  // In live runs a nested dispatch BLOCKING uses connection 0, where its ending event arrives.
  const bool own = !s.OneIn(2) || (s.live() && nested == kDispatchBlocking);
  s.Connect(0);
  if (s.mode() == kDispatchBlocking || nested == kDispatchBlocking) s.PrepareEnding();
  s.Connect(1);
  s.TrackAll(1);
  s.TrackAll(0);
  const size_t events = s.Changes(2, 8);
  s.React(s.AnyCallback(events), {Dispatch(nested, own ? 0 : 1)});
  s.AddEnding();
  s.DispatchSome(events / 2);
}

}  // namespace

void AddCallbackSituations(std::vector<Property>& out) {
  AddForEachMode(out, "callback-finalizes", "a callback finalizes the connection",
                 CallbackClauses({id::cmap_finalize_no_more_callbacks,
                                  id::undocumented_dispatch_finalize_in_callback}),
                 &CallbackFinalizes, {.promise = DispatchPromise::kNone});
  AddForEachMode(out, "callback-deletes-its-tracker", "a callback deletes its own tracker",
                 CallbackClauses({id::cmap_track_delete_removes}), &CallbackDeletesItsTracker);
  AddForEachMode(out, "callback-deletes-another-tracker",
                 "a callback deletes another tracker that has events pending",
                 CallbackClauses({id::cmap_track_delete_removes}), &CallbackDeletesAnother);
  AddForEachMode(out, "callback-adds-tracker", "a callback adds a tracker", CallbackClauses(),
                 &CallbackAddsTracker,
                 {.in_all = {id::undocumented_dispatch_all_caused_by_callbacks}});
  AddForEachMode(out, "callback-sets", "callbacks change tracked keys",
                 CallbackClauses({id::cmap_set_returns}), &CallbackSets,
                 {.in_all = {id::undocumented_dispatch_all_caused_by_callbacks}});
  AddForEachMode(out, "callback-dispatches",
                 "a callback makes a nested cmap_dispatch call in any mode", CallbackClauses(),
                 &CallbackDispatches);
}

}  // namespace suite
}  // namespace generate
}  // namespace cmapsim
