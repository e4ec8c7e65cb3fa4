// Tests invalid dispatch types and invalid handles.

#include "conformance/properties/registry.h"

namespace cmapsim {
inline namespace generate {
namespace suite {
namespace {

int32_t InvalidType(Script& s) {
  if (s.Below(16) < 7) return s.Pick({0, 5, -1, INT32_MIN, INT32_MAX, 8, 256 + kDispatchAll});
  const auto type = static_cast<int32_t>(s.Any32());
  return type >= kDispatchOne && type <= kDispatchOneNonblocking ? -type : type;
}

// A wrong library may take the invalid type for one that waits, and then wait for ever. In some
// simulated cases a kill of the service ends that.
void DispatchInvalid(Script& s) {
  if (!s.live() && s.OneIn(2)) s.ServiceLater(ServiceAction::kKill, kSecond);
  s.Add(Dispatch(InvalidType(s)));
}

void InvalidTypeNothingPending(Script& s) {
  s.Connect();
  if (s.Below(4) != 0) s.TrackAll();
  DispatchInvalid(s);
}

void InvalidTypeEventsPending(Script& s) {
  s.Connect();
  s.TrackAll();
  s.Changes(1, 6);
  DispatchInvalid(s);
}

void InvalidTypeOnBadHandle(Script& s) {
  s.Add(Initialize());
  s.Add(Finalize());
  const Step dispatch = s.Add(Dispatch(InvalidType(s)));
  s.Add(WithHandle(dispatch, s.Any32()));
}

// Another connection is open and has events pending: a wrong handle must not reach it.
void DispatchOnBadHandle(Script& s) {
  if (s.Below(4) != 0) {
    s.Connect();
    s.TrackAll();
    for (uint32_t events = s.Below(3); events > 0; --events) s.Add(ByPeer(s.StepFor({})));
  }
  Step dispatch = Dispatch(s.mode(), 1);
  dispatch.raw_handle = s.BadHandle();
  s.AddTimes(s.Between(1, 3), dispatch);
}

void DispatchOnFinalized(Script& s) {
  s.Connect();
  if (s.Below(4) != 0) s.TrackAll();
  s.Changes(0, 4);
  s.Add(Finalize());
  const uint32_t then = s.Below(s.live() ? 2 : 3);
  if (then == 1) s.Connect(1);
  if (then == 2) s.Kill();
  s.AddTimes(s.Between(1, 3), Dispatch(s.mode()));
}

}  // namespace

void AddInvalidSituations(std::vector<Property>& out) {
  const PropertyAdder add(out, "dispatch/invalid-type");
  add("nothing-pending",
      "cmap_dispatch is called with an invalid dispatch type while no events are pending",
      {id::cmap_dispatch_possible_types}, &InvalidTypeNothingPending);
  add("events-pending",
      "cmap_dispatch is called with an invalid dispatch type while events are pending",
      {id::cmap_dispatch_possible_types}, &InvalidTypeEventsPending);
  add("bad-handle",
      "cmap_dispatch is called with both an invalid dispatch type and an invalid handle",
      {id::cmap_dispatch_returns, id::undocumented_invalid_handle}, &InvalidTypeOnBadHandle);
  AddForEachMode(out, "bad-handle", "the client passes a handle that was never issued",
                 {id::cmap_dispatch_returns, id::undocumented_invalid_handle}, &DispatchOnBadHandle,
                 {.promise = DispatchPromise::kNone});
  AddForEachMode(out, "finalized-handle", "the client passes a finalized handle",
                 {id::cmap_finalize_no_more_callbacks, id::cmap_finalize_handle_not_reused,
                  id::undocumented_invalid_handle},
                 &DispatchOnFinalized, {.promise = DispatchPromise::kNone});
}

}  // namespace suite
}  // namespace generate
}  // namespace cmapsim
