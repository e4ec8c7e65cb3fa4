// Tests dispatches with nothing pending, one event, many events, and events that come later.

#include "conformance/properties/registry.h"

namespace cmapsim {
inline namespace generate {
namespace suite {
namespace {

// Dispatches with nothing pending. A mode that waits then waits for ever, or, in some simulated
// cases, until the service is killed.
void DispatchWithNothingPending(Script& s) {
  if (s.waits() && !s.live() && s.Below(8) < 3) {
    s.ServiceLater(ServiceAction::kKill, s.Pick<Nanos>({kMillisecond, kMicrosecond, 1}));
  }
  s.Dispatch(s.waits() ? 1 : s.Between(1, 4));
}

void NothingTracked(Script& s) {
  s.Connect();
  if (s.OneIn(2)) {  // events of another connection do not count for this one
    s.Connect(1);
    s.TrackAll(1);
  }
  s.Changes(0, 6);
  DispatchWithNothingPending(s);
}

void NothingPending(Script& s) {
  s.Connect();
  const Step same = ByPeer(Set("test.a", Value::String("same")));
  switch (s.Below(6)) {
    case 0:  // no key was changed
      s.TrackAll();
      break;
    case 1:  // other keys than the tracked ones changed
      s.Track("test", kTrackAll);
      s.Track("tess", kTrackAll | kTrackPrefix);
      s.Changes(1, 6);
      break;
    case 2:  // the tracker does not ask for this kind of change
      s.Track("test.", kTrackDelete | kTrackPrefix);
      s.Changes(1, 6, {.kinds = 1});
      break;
    case 3:  // a key was set to its old value
      s.Add(same);
      s.TrackAll();
      s.Repeat(1, 6, [&] { s.Add(same); });
      break;
    case 4:  // the pending events were dispatched already
      s.TrackAll();
      s.Changes(1, 6);
      s.Add(Dispatch(kDispatchAll));
      break;
    default:  // the changes came before the tracker
      s.Changes(1, 6);
      s.TrackAll();
  }
  DispatchWithNothingPending(s);
}

void OnePending(Script& s) {
  s.ConnectForDispatch();
  s.Changes(0, 4);
  Step change = s.AnyChange({.sizes = kSizeCount});
  const bool prefix = s.OneIn(2);
  s.Track(prefix ? "test." : change.key.value_or(""), kTrackAll | (prefix ? kTrackPrefix : 0));
  s.Add(std::move(change));
  s.Dispatch(s.waits() ? 1 : s.Between(1, 4));
}

void ManyPending(Script& s) {
  s.ConnectForDispatch();
  s.TrackAll();
  s.DispatchSome(s.Changes(2, s.live() ? 12 : 40));
}

// Events come while the dispatch waits. If the mode does not wait, they come after its return.
void SendEventsDuringDispatch(Script& s) {
  s.ConnectForDispatch();
  s.TrackAll();
  s.DispatchSome(s.LaterChanges(1, 8));
  s.SleepUntilQuiet();
  if (!s.waits()) s.Dispatch(s.Between(1, 4));
}

// Some events are pending, and others come later.
void EventsNowAndLater(Script& s) {
  s.ConnectForDispatch();
  s.TrackAll();
  const size_t now = s.Changes(1, 5);
  s.DispatchSome(now + s.LaterChanges(1, 5), 7);
  s.SleepUntilQuiet();
  if (!s.waits()) s.Dispatch(s.Between(1, 4));
}

}  // namespace

void AddPendingSituations(std::vector<Property>& out) {
  AddForEachMode(out, "nothing-tracked", "no tracker was ever added",
                 {id::cmap_dispatch_tracking_needed}, &NothingTracked,
                 {.promise = DispatchPromise::kNothing});
  AddForEachMode(out, "nothing-pending", "a tracker exists, but no event is pending", {},
                 &NothingPending, {.promise = DispatchPromise::kNothing});
  AddForEachMode(out, "one-pending", "one event is pending", CallbackClauses(), &OnePending);
  AddForEachMode(out, "many-pending", "several events are pending",
                 CallbackClauses({id::cmap_delete_returns, id::cmap_inc_returns,
                                  id::cmap_dec_returns, id::undocumented_order_changes}),
                 &ManyPending, {.in_one = {id::undocumented_dispatch_one_callbacks}});
  AddForEachMode(out, "events-later",
                 "events arrive after delays that range from microseconds to days",
                 CallbackClauses(), &SendEventsDuringDispatch);
  AddForEachMode(out, "events-now-and-later", "some events are pending and more arrive later",
                 CallbackClauses(), &EventsNowAndLater);
}

}  // namespace suite
}  // namespace generate
}  // namespace cmapsim
