// Tests delayed replies, events and connections, and a poll on the descriptor before the dispatch.

#include "conformance/properties/registry.h"

namespace cmapsim {
inline namespace generate {
namespace suite {
namespace {

void EventsDelayed(Script& s) {
  s.ConnectForDispatch();
  s.TrackAll();
  const size_t events = s.Changes(1, 6);
  const Nanos delay = s.AnyDelay();
  s.AddFault(FaultKind::kServiceEventDelay, s.Below(std::min<size_t>(events + 1, 6)), delay);
  s.DispatchSome(events);
  if (s.waits()) return;
  s.Add(Sleep(delay * (1 + static_cast<Nanos>(events))));
  s.Dispatch(s.Between(1, 4));
}

// Delays a reply by at most an hour, and rarely by a day. A request waits in slices, so longer
// delays would take real time.
void RepliesDelayed(Script& s) {
  s.ConnectForDispatch();
  s.TrackAll();
  const size_t events = s.Changes(1, 6, {.by = Actor::kClient});
  const int64_t nth = 1 + s.Below(std::min<size_t>(events + 1, 6));
  s.AddFault(FaultKind::kServiceReplyDelay, nth, s.AnyDelay(s.OneIn(16) ? kDay : kHour));
  s.DispatchSome(events);
}

void AcceptDelayed(Script& s) {
  s.AddFault(FaultKind::kServiceAcceptDelay, 1, s.AnyDelay(kHour));
  s.ConnectForDispatch();
  s.TrackAll();
  s.DispatchSome(s.Changes(1, 4));
}

// Polls the descriptor before the dispatch. poll tells whether the dispatch would wait. Events come
// before the poll, later or never.
void PollBeforeDispatch(Script& s) {
  s.ConnectForDispatch();
  s.TrackAll();
  s.Add(FdGet());
  const size_t now = s.Changes(s.waits() ? 1 : 0, 4);
  s.Add(Poll(0));
  const size_t later = s.LaterChanges(0, 3);
  if (later > 0) s.Add(Poll(s.Pick<Nanos>({-1, 5 * kMillisecond})));
  s.DispatchSome(std::max<size_t>(now + later, 1));
  s.Add(Poll(0));
  s.SleepUntilQuiet();
  s.Add(Poll(0));
}

}  // namespace

void AddDelaySituations(std::vector<Property>& out) {
  AddForEachMode(out, "events-delayed", "events are delayed", CallbackClauses(), &EventsDelayed);
  AddForEachMode(out, "replies-delayed", "a reply arrives after the event that its request caused",
                 CallbackClauses({id::cmap_set_returns}), &RepliesDelayed);
  AddForEachMode(out, "accept-delayed", "the service is slow to accept the connection",
                 CallbackClauses({id::cmap_initialize_returns}), &AcceptDelayed);
  AddForEachMode(out, "poll-first", "the client polls the descriptor before it dispatches",
                 CallbackClauses({id::cmap_fd_get_poll, id::cmap_fd_get_returns}),
                 &PollBeforeDispatch);
}

}  // namespace suite
}  // namespace generate
}  // namespace cmapsim
