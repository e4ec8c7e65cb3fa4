// Generates any sequence of operations on any number of connections. The service may be late,
// refuse clients, or die.

#include <set>

#include "conformance/properties/registry.h"

namespace cmapsim {
inline namespace generate {
namespace suite {
namespace {

// Writes any calls, and remembers what the later ones must know of the earlier ones.
class AnyCalls {
 public:
  explicit AnyCalls(Script& script) : s_(script) {}

  // Connection 0 must be open.
  void Write(size_t most) {
    s_.Repeat(1, most, [this] {
      // Most calls use connection 0, so that they meet the trackers and iterators of earlier calls.
      const int32_t slot = s_.Pick({0, 0, 0, 0, 1, 1, 2, 3});
      if (!s_.OneIn(16) && slot != 0 && made_.insert(slot).second) s_.Add(Initialize(slot));
      const uint32_t topic = s_.Below(32);
      if (topic < 16) return AddKeyCall(slot);
      if (topic < 21) return AddIteratorCall(slot);
      if (topic < 28) return AddTrackerCall(slot);
      AddConnectionCall(slot);
    });
    for (const int32_t slot : made_) {
      s_.Add(Dispatch(kDispatchAll, slot));
      s_.Add(Finalize(slot));
    }
  }

 private:
  void AddKeyCall(int32_t slot) {
    const std::string& key = s_.AnyKey();
    const bool peer = s_.OneIn(8);
    const uint32_t call = s_.Below(16);
    if (call < 7) {
      Step step = ByPeerIf(peer, Set(key, s_.AnyValue(), slot));
      s_.Add(s_.Below(7) < 4 ? std::move(step) : ByShortcut(std::move(step)));
    } else if (call < 10) {
      const std::optional<uint32_t> buffers[] = {20000, 8, 16, 0, 1, 3, std::nullopt, std::nullopt};
      s_.Add(Get(key, s_.Pick(buffers), slot));
    } else if (call < 12) {
      s_.Add(GetTyped(static_cast<ValueType>(s_.Between(1, 11)), key, slot));
    } else if (call < 14) {
      if (s_.MayDelete(key)) s_.Add(ByPeerIf(peer, Delete(key, slot)));
    } else {
      s_.Add(ByPeerIf(peer, OnKey(call == 14 ? Op::kInc : Op::kDec, key, slot)));
    }
  }

  void AddIteratorCall(int32_t slot) {
    const int32_t iterator = s_.Between(0, 2);
    const char* prefix = s_.Pick({"test.", "test.a", "test.b", "test.a.", "tes"});
    const uint32_t call = s_.Below(10);
    if (call < 3) {
      s_.Add(IterInit(iterator, prefix, slot));
      // Step the iterator at once, because few later calls pick the same iterator and connection.
      s_.AddTimes(s_.Below(3), IterNext(iterator, slot));
    } else {
      s_.Add(call < 9 ? IterNext(iterator, slot) : IterFinalize(iterator, slot));
    }
  }

  void AddTrackerCall(int32_t slot) {
    const uint32_t call = s_.Below(7);
    if (call < 2) {
      const int32_t mask = s_.OneIn(4) ? s_.Between(0, 15) : kTrackAll | kTrackPrefix;
      const char* key = s_.Pick({"test.", "test.", "test.a", "test.a", "test.b", "test.a."});
      const int32_t tracker = s_.Track(key, mask, slot).tracker;
      slots_of_trackers_.push_back(slot);
      if (s_.OneIn(8)) s_.React(1, {TrackDelete(tracker, slot)});
    } else if (call == 2) {
      if (s_.trackers() == 0) return;
      const int32_t tracker = s_.Between(0, s_.trackers() - 1);
      // Change a key first, or else few trackers would have an event pending when they are deleted.
      if (s_.OneIn(2)) s_.Add(ByPeer(Set("test.a", s_.AnyValue())));
      s_.Add(TrackDelete(tracker, s_.OneIn(4) ? slot : slots_of_trackers_[tracker]));
    } else if (call < 6) {
      s_.Add(Dispatch(s_.OneIn(4) ? kDispatchOneNonblocking : kDispatchAll, slot));
    } else {
      s_.Add(Poll(0, slot));
    }
  }

  void AddConnectionCall(int32_t slot) {
    const uint32_t call = s_.Below(8);
    if (call == 0) s_.Add(FdGet(slot));
    if (call == 1) s_.Add(ContextGet(slot));
    if (call == 2) s_.Add(ContextSet(s_.Below(64), slot));
    if (call < 3 || slot == 0) return;
    if (call >= 6) {
      s_.Add(Finalize(slot));
      if (call == 6) made_.erase(slot);
    } else if (made_.insert(slot).second) {
      s_.Add(InitializeMap(kStatsMap, slot));
    }
  }

  Script& s_;
  std::set<int32_t> made_;
  std::vector<int32_t> slots_of_trackers_;
};

void WriteAnyCalls(Script& s) {
  s.Connect();
  AnyCalls(s).Write(50);
}

// The slots that AnyCalls does not use begin here.
constexpr int32_t kOwnSlot = 800;

// Several trackers multiply the changes.
void WriteCallsAfterBacklog(Script& s) {
  constexpr int32_t kTrackers = 10;
  constexpr char kKey[] = "test.backlog";
  const int32_t changes = s.Between(1, s.OneIn(8) ? 500 : 30);
  if (s.OneIn(4)) s.Add(On(Op::kOpenFiles, 0));
  s.Connect();
  for (int32_t i = 0; i < kTrackers; ++i) s.Add(TrackAdd(kOwnSlot + i, kKey, kTrackAll));
  for (int32_t i = 0; i < changes; ++i) s.Add(ByPeer(Set(kKey, Small(s.NextNumber()))));
  AnyCalls(s).Write(30);
}

// corosync keeps a deleted key while an iterator points to it. So the key shows whether the
// iterator has ended with its connection.
void WriteCallsAfterAbandonedIterator(Script& s) {
  const std::string keys[] = {"test.a", "test.b", "test.c"};
  s.Connect();
  s.Add(Initialize(kOwnSlot));
  for (const std::string& key : keys) s.Add(Set(key, Small(1)));
  s.Add(TrackAdd(kOwnSlot, "test.", kTrackAll | kTrackPrefix));
  s.Add(IterInit(kOwnSlot, "test.", kOwnSlot));
  s.AddTimes(s.Between(1, 3), IterNext(kOwnSlot, kOwnSlot));
  s.Add(Finalize(kOwnSlot));
  // Sleep, because a library's thread may close the connection, and the service must run to notice.
  s.Add(Sleep(kMillisecond));
  for (const std::string& key : keys) {
    s.Add(Delete(key));
    s.Add(Get(key, 8));
  }
  s.Add(Dispatch(kDispatchAll));
  AnyCalls(s).Write(20);
}

// Adds faults of the service that the judge's model follows.
void WriteCallsWithServiceFault(Script& s) {
  s.Repeat(1, 2, [&] {
    const uint32_t kind = s.Below(4);
    const int64_t nth = s.Between(1, 20);
    const Nanos delay = kMillisecond << s.Below(12);
    if (kind == 0) s.AddFault(FaultKind::kServiceReplyDelay, nth, delay);
    if (kind == 1) s.AddFault(FaultKind::kServiceEventDelay, nth, delay);
    if (kind == 2) s.AddFault(FaultKind::kServiceProcessKill, nth);
    if (kind == 3) s.AddFault(FaultKind::kServiceReplyDelay, nth, kDay);
  });
  s.Connect();
  AnyCalls(s).Write(30);
}

}  // namespace

void AddAnythingProperties(std::vector<Property>& out) {
  const PropertyAdder add(out, "anything");
  add("sequence", "the client makes random calls on up to four connections",
      {id::cmap_set_returns, id::cmap_get_value, id::cmap_get_shortcuts_other_type,
       id::cmap_iter_next_next, id::cmap_dispatch_all, id::cmap_track_add_notify_fn,
       id::cmap_track_delete_removes},
      &WriteAnyCalls);
  add("faults", "the client makes random calls while the service responds slowly or dies",
      {id::cmap_set_returns, id::cmap_get_value, id::cmap_dispatch_all},
      &WriteCallsWithServiceFault, false);
  const PropertyAdder add_in_world(out, "anything", TargetNeeds::kVirtualClock);
  add_in_world("after-backlog",
               "the client makes random calls while up to 5,000 events are pending",
               {id::cmap_set_returns, id::cmap_dispatch_all, id::cmap_track_add_notify_fn},
               &WriteCallsAfterBacklog);
  add_in_world("after-abandoned-iterator",
               "random calls are made after a client disconnects in the middle of an iteration",
               {id::cmap_delete_deletes, id::cmap_track_add_track_type_delete},
               &WriteCallsAfterAbandonedIterator)
      .gets_faults = false;
}

}  // namespace suite
}  // namespace generate
}  // namespace cmapsim
