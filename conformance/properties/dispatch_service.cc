// Tests dispatches while the service fails. It is killed before or during the dispatch, in a
// callback or with events pending; stopped and continued; or killed and started again.

#include "conformance/properties/registry.h"

namespace cmapsim {
inline namespace generate {
namespace suite {
namespace {

// Kills the service, and may then use the connection in one of several ways.
void KillServiceAndUseConnection(Script& s) {
  s.Kill();
  const uint32_t use = s.Below(5);
  if (use == 1) s.Add(Set("test.a", Small(200)));
  if (use == 2) s.Add(Poll(0));
  if (use == 3) s.Track("test.b", kTrackAll);
  if (use == 4) s.Add(TrackDelete(0));
}

void KillServiceBeforeDispatch(Script& s) {
  s.Connect();
  if (s.OneIn(2)) s.TrackAll();
  KillServiceAndUseConnection(s);
  s.Dispatch(s.Between(1, 3));
}

void KillServiceWithEventsPending(Script& s) {
  s.Connect();
  s.TrackAll();
  const size_t events = s.Changes(1, s.live() ? 4 : 8);
  KillServiceAndUseConnection(s);
  s.Dispatch(events + s.Below(3));
}

// Kills the service while a dispatch waits. Events may come before the kill. If the mode does not
// wait, there is a dispatch before and after the kill.
void KillServiceDuringDispatch(Script& s) {
  s.Connect();
  if (s.Below(4) != 0) s.TrackAll();
  s.LaterChanges(0, 4);
  s.ServiceLater(ServiceAction::kKill, s.AnyDelay());
  s.Dispatch(s.Between(1, 3));
  s.SleepUntilQuiet();
  s.Dispatch(1);
}

// The service dies at one of the task's own requests, which may be one of the set-up.
void KillServiceAtRequest(Script& s) {
  s.AddFault(FaultKind::kServiceProcessKill, s.Between(1, 6));
  s.Connect();
  s.TrackAll();
  s.Changes(5, 8, {.by = Actor::kClient});
  s.Dispatch(s.Between(1, 3));
}

void KillServiceInCallback(Script& s) {
  s.Connect();
  s.TrackAll();
  const size_t events = s.Changes(1, s.live() ? 4 : 8);
  std::vector<Step> steps = {OfService(ServiceAction::kKill)};
  if (s.Below(4) != 0) {
    steps.push_back(s.Pick({Set("test.a", Small(200)), Dispatch(kDispatchAll), Finalize()}));
  }
  s.React(s.AnyCallback(events), std::move(steps));
  s.Dispatch(events + s.Below(3));
}

// Stops the service, and in most cases continues it later. Events from before the stop can be
// dispatched. A request waits until the service goes on, or for ever.
void StopAndContinueService(Script& s) {
  s.ConnectForDispatch();
  s.TrackAll();
  const size_t before = s.Changes(1, 5);
  s.Add(OfService(ServiceAction::kStop));
  const bool continued = s.live() || s.Below(6) != 0;
  const uint32_t request = s.Below(4);
  // Limit the delay if a request follows: it wakes periodically, so days would take real time.
  const Nanos longest = request != 0 ? kHour : INT64_MAX;
  if (continued) s.ServiceLater(ServiceAction::kContinue, s.AnyDelay(longest));
  if (request == 1) s.Add(Set("test.z", Small(1)));
  if (request == 2) s.Track("test.z", kTrackAll);
  const size_t after = s.LaterChanges(0, 3);
  s.DispatchSome(continued ? before + after : before, 3);
  if (continued) s.SleepUntilQuiet();
  if (!s.waits()) s.Dispatch(1);
}

// Restarts the service. The old connection is broken, and a new one works.
void KillAndRestartService(Script& s) {
  s.Add(Initialize());
  s.TrackAll();
  const size_t before = s.Changes(0, 4);
  s.Kill();
  s.Start();
  const uint32_t use = s.Below(3);
  if (use != 0) s.Dispatch(before + 1);
  if (use != 1) s.Add(Finalize());
  s.ConnectForDispatch();
  s.TrackAll();
  s.DispatchSome(s.Changes(1, 5), 3);
}

}  // namespace

void AddServiceSituations(std::vector<Property>& out) {
  const std::string gone = id::cmap_dispatch_errors_CS_ERR_LIBRARY;
  const std::string waiting = id::undocumented_dispatch_waiting_when_service_died;
  AddForEachMode(out, "killed-before", "the service is killed before the dispatch", {gone},
                 &KillServiceBeforeDispatch, {.promise = DispatchPromise::kNone});
  AddForEachMode(out, "killed-with-events-pending",
                 "the service is killed while events are pending", {gone, waiting},
                 &KillServiceWithEventsPending, {.promise = DispatchPromise::kNone});
  AddForEachMode(out, "killed-during",
                 "the service is killed during a dispatch, or between two dispatches", {gone},
                 &KillServiceDuringDispatch, {.promise = DispatchPromise::kNone});
  AddForEachMode(out, "killed-at-request",
                 "the service dies when it receives one of the client's requests",
                 {gone, id::cmap_set_errors_CS_ERR_LIBRARY, id::cmap_delete_errors_CS_ERR_LIBRARY,
                  id::cmap_inc_errors_CS_ERR_LIBRARY, id::cmap_dec_errors_CS_ERR_LIBRARY},
                 &KillServiceAtRequest, {.promise = DispatchPromise::kNone});
  AddForEachMode(out, "killed-in-callback", "the service is killed while a callback is running",
                 CallbackClauses({gone}), &KillServiceInCallback,
                 {.promise = DispatchPromise::kNone});
  AddForEachMode(out, "stopped-and-continued",
                 "the service is suspended, and is resumed in some cases",
                 CallbackClauses({id::undocumented_stopped_service}), &StopAndContinueService);
  AddForEachMode(out, "killed-and-started", "the service is killed and restarted",
                 CallbackClauses({id::cmap_initialize_returns, id::cmap_finalize_returns}),
                 &KillAndRestartService);
}

}  // namespace suite
}  // namespace generate
}  // namespace cmapsim
