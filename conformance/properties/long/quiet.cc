// Tests clients that make no call for minutes or days. A real service sees that time pass.

#include <algorithm>

#include "conformance/properties/registry.h"

namespace cmapsim {
inline namespace generate {
namespace suite {
namespace {

// A service may look for quiet clients by a timer, and drop them at the next look. A jump of the
// clock fires a timer only once, so there are two jumps.
void StayQuiet(Script& s, Nanos duration_ns) {
  s.AddTimes(2, Sleep(std::min(duration_ns, s.options().waits.dispatch_ns)));
}

// Connection 0 gets its events before its next request, which could wake it for the service.
// Connection 1 has an event pending all the time, and connection 2 has never made a request.
void QuietClient(Script& s) {
  constexpr Nanos kDurations[] = {10 * 60 * kSecond, 25 * kHour, kLongestDelay};
  const Nanos duration_ns = kDurations[s.plan().seed % std::size(kDurations)];
  s.plan().clock_jumps = s.live();
  for (const int32_t connection : {0, 1, 2}) s.Connect(connection);
  s.Add(Set("test.b", Small(1)));
  s.TrackAll(1);
  s.Add(Set("test.a", Small(1)));
  s.TrackAll(0);
  s.Add(IterInit(0, "test."));
  s.Add(IterNext(0));
  StayQuiet(s, duration_ns);
  s.Add(ByPeer(Set("test.a", Small(2))));
  s.Add(Dispatch(kDispatchOne));
  s.Add(ByPeer(Set("test.b", Small(2)), duration_ns));
  s.Add(Dispatch(kDispatchOne));
  s.AddTimes(3, Dispatch(kDispatchOne, 1));
  s.AddTimes(2, IterNext(0));
  s.Add(IterFinalize(0));
  for (Step& request : RequestsOfEachKind(2)) s.Add(std::move(request));
  s.Add(TrackDelete(0, 1));
  s.Connect(3);
  s.Add(Get("test.b", 8, 3));
}

}  // namespace

void AddQuietProperties(std::vector<Property>& out) {
  const PropertyAdder add(out, "connections", TargetNeeds::kVirtualClock);
  Property& quiet = add(
      "quiet", "connections, trackers, iterators and keys remain valid while the client is idle",
      CallbackClauses({id::cmap_dispatch_one, id::cmap_iter_next_next, id::cmap_set_returns}),
      &QuietClient);
  quiet.table = 3;
  quiet.gets_faults = false;
}

}  // namespace suite
}  // namespace generate
}  // namespace cmapsim
