// Tests large backlogs. Many or large events fill their queue, so that it wraps.

#include "conformance/properties/registry.h"

namespace cmapsim {
inline namespace generate {
namespace suite {
namespace {

// Another client changes three keys in turn. Size 0: the values are numbers.
void AddPeerChanges(Script& s, uint32_t events, uint32_t size) {
  constexpr uint32_t kString = 8;  // the choice for TypeOf; the next one is binary
  const uint32_t text = kString + s.Below(2);
  for (uint32_t i = 0; i < events; ++i) {
    const uint32_t type = size == 0 ? i % 4 : text;
    s.Add(ByPeer(s.StepFor({.key = i % 3, .kind = i % 7 == 6, .type = type, .size = size})));
  }
}

struct Backlog {
  size_t rounds;    // at most
  uint32_t events;  // of a round, at most
  uint32_t rarely;  // at most so many more, in the first round of one in twelve cases
  bool large;
};

// Each round has events, and then dispatches of some of them.
void WriteBacklog(Script& s, const Backlog& backlog) {
  uint32_t extra = !s.live() && s.OneIn(12) ? backlog.rarely / 40 * s.Below(40) : 0;
  s.ConnectForDispatch();
  s.TrackAll();
  uint32_t pending = 0;
  s.Repeat(1, s.live() ? 2 : backlog.rounds, [&] {
    const uint32_t events = 2 + s.Below(s.live() ? 14 : backlog.events) + std::exchange(extra, 0);
    AddPeerChanges(s, events, backlog.large ? s.Pick<uint32_t>({1, 2, 3, 4, 5, 6, 7, 7}) : 0);
    pending += events;
    if (s.mode() == kDispatchBlocking) return;
    const uint32_t dispatches = 1 + s.Below(12) % (pending - 1);
    s.Dispatch(s.mode() == kDispatchAll ? 1 : dispatches);
    pending -= s.mode() == kDispatchAll ? pending - 1 : dispatches - 1;
  });
  if (s.mode() == kDispatchBlocking) s.Dispatch(1);
}

void LargeBacklog(Script& s) {
  WriteBacklog(s, {.rounds = 4, .events = 60, .rarely = 4000, .large = false});
}

void LargeValues(Script& s) {
  WriteBacklog(s, {.rounds = 5, .events = 20, .rarely = 80, .large = true});
  if (!s.live() || s.mode() == kDispatchBlocking) return;
  // Dispatch twice more: a daemon queues the events that do not fit into a socket, so a dispatch
  // ALL may miss some. They must arrive while the last dispatch waits.
  s.Add(Dispatch(kDispatchAll));
  s.Add(Dispatch(kDispatchBlocking));
}

}  // namespace

void AddBacklogSituations(std::vector<Property>& out) {
  AddForEachMode(out, "large-backlog", "up to several thousand events are pending",
                 CallbackClauses(), &LargeBacklog);
  AddForEachMode(out, "large-values", "pending events fill the ring buffers several times",
                 CallbackClauses(), &LargeValues);
}

}  // namespace suite
}  // namespace generate
}  // namespace cmapsim
