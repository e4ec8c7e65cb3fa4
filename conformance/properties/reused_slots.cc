// Tests handles whose slot is used again while something of the old handle is pending. Library and
// daemon keep their handles in tables, and a new handle takes the first free slot.

#include "conformance/properties/registry.h"

namespace cmapsim {
inline namespace generate {
namespace suite {
namespace {

void ChangeKeys(Script& s) { s.Changes(1, 3, {.keys = 2, .by = Actor::kPeer}); }

// The new tracker must not get the old one's events, and the old handle must not delete it.
void TrackerSlot(Script& s) {
  s.Connect(0);
  s.Connect(1);
  for (const int32_t heir : {0, 1}) {
    const int32_t old = s.TrackAll();
    ChangeKeys(s);
    s.Add(TrackDelete(old));
    const int32_t fresh = s.TrackAll(heir);
    if (s.OneIn(2)) ChangeKeys(s);
    s.Add(Dispatch(kDispatchAll));
    s.Add(TrackDelete(old));
    ChangeKeys(s);
    s.Add(Dispatch(kDispatchAll, heir));
    s.Add(TrackDelete(fresh, heir));
  }
}

// A callback replaces its own tracker, which the dispatch still uses.
void TrackerSlotInCallback(Script& s) {
  constexpr int32_t kHeir = 7;
  s.Connect();
  const int32_t old = s.TrackAll();
  s.React(1, {TrackDelete(old), TrackAdd(kHeir, "test.", kTrackAll | kTrackPrefix)});
  s.Changes(3, 5, {.keys = 2, .by = Actor::kPeer});
  s.Add(Dispatch(kDispatchOne));
  s.TrackAll();
  s.Add(Dispatch(kDispatchAll));
  s.Add(TrackDelete(old));
  ChangeKeys(s);
}

// The old iterator has keys left. Its handle must neither move nor finalize the new one.
void IteratorSlot(Script& s) {
  s.Connect();
  for (const char* key : {"test.a.x", "test.a.y", "test.a.z", "test.b.x", "test.b.y", "test.b.z"}) {
    s.Add(Set(key, Small(s.NextNumber())));
  }
  for (const Step& with_old : {IterNext(0), IterFinalize(0)}) {
    s.Iterate(0, "test.a.", s.Between(1, 2));
    s.Add(IterInit(1, "test.b."));
    s.Add(IterNext(1));
    s.Add(with_old);
    s.AddTimes(3, IterNext(1));
    s.Add(IterFinalize(1));
  }
}

// The old connection had events, a tracker, an iterator and a context. The new one must have none
// of them, and the old handle must not reach it.
void ConnectionSlot(Script& s) {
  s.Add(Initialize(1));
  s.Add(ContextSet(7, 1));
  const int32_t old = s.TrackAll(1);
  ChangeKeys(s);
  s.Add(Set("test.c", Small(1), 1));
  s.Add(IterInit(0, "test.c", 1));
  s.Add(Finalize(1));
  s.Connect(0);
  s.Add(ContextGet());
  s.TrackAll();
  s.Add(IterInit(1, "test.c"));
  s.Add(IterNext(1));
  s.Add(Dispatch(kDispatchAll));
  for (const Step& with_old : {TrackDelete(old), IterNext(0), IterFinalize(0)}) s.Add(with_old);
  s.Add(IterFinalize(1));
  ChangeKeys(s);
  for (const Step& with_old :
       {Dispatch(kDispatchAll, 1), Get("test.c", 16, 1), Set("test.c", Small(2), 1),
        Delete("test.c", 1), OnKey(Op::kInc, "test.c", 1), FdGet(1), ContextGet(1),
        ContextSet(8, 1), IterInit(2, "test.", 1), TrackAdd(9, "test.c", kTrackAll, 1),
        Finalize(1)}) {
    s.Add(with_old);
  }
  s.Add(Get("test.c", 16));
}

}  // namespace

void AddReusedSlotProperties(std::vector<Property>& out) {
  const PropertyAdder add(out, "reused-slot");
  add("tracker", "a tracker is added while events of a deleted one are pending",
      {id::cmap_track_delete_removes, id::cmap_track_delete_bad_handle,
       id::cmap_track_add_notify_fn},
      &TrackerSlot);
  add("tracker-in-callback",
      "a callback replaces its tracker while the old tracker still has events pending",
      {id::cmap_track_delete_removes, id::cmap_track_delete_bad_handle}, &TrackerSlotInCallback);
  add("iterator",
      "an iterator is created after another one was finalized before it reached the end",
      {id::cmap_iter_finalize_frees, id::cmap_iter_next_next}, &IteratorSlot);
  add("connection", "a connection is opened after another was finalized with events pending",
      {id::cmap_finalize_handle_not_reused, id::cmap_finalize_no_more_callbacks}, &ConnectionSlot);
}

}  // namespace suite
}  // namespace generate
}  // namespace cmapsim
