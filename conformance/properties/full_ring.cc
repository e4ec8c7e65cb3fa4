// Tests backlogs that are larger than a connection's ring of 1 MiB, or than its socket's buffer.
// The daemon then queues the events, and sends them when there is space again.
//
// It is unknown when a queued event is due. So the client waits for each with a dispatch of ONE,
// which blocks if the event is lost.

#include <string>

#include "conformance/properties/registry.h"

namespace cmapsim {
inline namespace generate {
namespace suite {
namespace {

// With the old and the new value, such an event has 32 KiB.
Step LargeChange(Script& s) {
  std::string bytes(kLongestValue, static_cast<char>(s.NextNumber()));
  return ByPeer(Set("test.a", {ValueType::kBinary, std::move(bytes)}));
}

Step SmallChange(Script& s) {
  return ByPeer(Set("test.b", Value::Integer(ValueType::kUInt32, s.NextNumber())));
}

// Makes events of about 1.5 MiB for one tracker, and returns how many. A small event still fits
// where a large one does not, and must not overtake it.
size_t OverfillRing(Script& s) {
  const size_t large = s.Between(46, 50);
  for (size_t i = 0; i < large; ++i) {
    s.Add(LargeChange(s));
    s.Add(SmallChange(s));
  }
  return 2 * large;
}

void DispatchEventsSingly(Script& s, size_t events, int32_t connection = 0) {
  s.AddTimes(events, Dispatch(kDispatchOne, connection));
}

// The queue gets more while it drains, runs empty, and is needed again.
void LargeEvents(Script& s) {
  s.Connect();
  s.TrackAll();
  const size_t first = OverfillRing(s);
  const size_t taken = s.Between(4, 12);
  DispatchEventsSingly(s, taken);
  s.Add(SmallChange(s));
  s.Add(Get("test.b", 16));
  DispatchEventsSingly(s, first + 1 - taken);
  s.Add(SmallChange(s));
  DispatchEventsSingly(s, 1);
  DispatchEventsSingly(s, OverfillRing(s));
}

// The ring holds about 3,000 small events. Several trackers multiply the changes.
void ManyEvents(Script& s) {
  constexpr size_t kTrackers = 40;
  s.Connect();
  for (size_t i = 0; i < kTrackers; ++i) s.TrackAll();
  const size_t changes = s.Between(106, 110);
  for (size_t i = 0; i < changes; ++i) s.Add(SmallChange(s));
  DispatchEventsSingly(s, kTrackers * changes);
}

// One connection ends with a queue. Another one has its own, and a later one begins without.
void FinalizeWithQueuedEvents(Script& s) {
  s.Connect(0);
  s.Add(Initialize(1));
  s.TrackAll(1);
  s.TrackAll(0);
  const size_t events = OverfillRing(s);
  s.Add(Finalize(1));
  s.Connect(2);
  s.TrackAll(2);
  s.Add(SmallChange(s));
  DispatchEventsSingly(s, 1, 2);
  DispatchEventsSingly(s, events + 1);
}

}  // namespace

void AddFullRingProperties(std::vector<Property>& out) {
  const PropertyAdder add(out, "full-ring", TargetNeeds::kVirtualClock);
  const Clauses clauses = CallbackClauses({id::cmap_dispatch_one});
  add("large-events", "no event is lost if more bytes are pending than the ring buffer holds",
      clauses, &LargeEvents)
      .table = 2;
  add("many-events", "no event is lost if more events are pending than the ring buffer holds",
      clauses, &ManyEvents)
      .table = 2;
  add("abandoned",
      "one of several connections is finalized while its pending events exceed its ring buffer",
      clauses, &FinalizeWithQueuedEvents)
      .table = 2;
}

}  // namespace suite
}  // namespace generate
}  // namespace cmapsim
