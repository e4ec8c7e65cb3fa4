// Injects faults into a dispatch: while it waits, between two events, and in a callback.
#include "conformance/spec/dispatch_errors.h"

#include "conformance/properties/registry.h"
#include "conformance/spec/errno_codes.h"

namespace cmapsim {
inline namespace generate {
namespace suite {
namespace {

// Adds some events, now and later, and dispatches that get a fault. If the mode waits, there is a
// dispatch for each event and for each fault that may end one.
void InjectIntoDispatches(Script& s, const std::function<AimedFault()>& aim) {
  const size_t now = s.Changes(s.waits() ? 0 : 1, 4, {.by = Actor::kPeer});
  const size_t events = now + (s.waits() ? s.LaterChanges(1, 3) : 0);
  if (s.waits() && s.OneIn(s.live() ? 8 : 3)) s.ServiceLater(ServiceAction::kKill, s.AnyDelay());
  size_t left = s.Between(1, 4);
  const bool is_one_call = s.mode() == kDispatchAll || s.mode() == kDispatchBlocking;
  const size_t first = is_one_call ? 0 : s.Below(events);
  for (size_t i = 0; i < (is_one_call ? 2 : events + s.Below(2)); ++i) {
    s.Dispatch(1);
    for (; i >= first && left > 0; --left) {
      s.Inject(aim());
      if (!s.OneIn(2)) continue;
      --left;
      break;
    }
  }
}

// The plan's seed is the number of the case. The first two cases have the causes of all codes,
// because a live target gets only a few.
void ReceiveFails(Script& s) {
  constexpr size_t kPerCase = 3;
  s.Connect();
  s.TrackAll();
  if (s.plan().seed >= 2)
    return InjectIntoDispatches(
        s, [&] { return HostFails(LibcCall::kCount, s.Pick(kCausesOfDispatchErrors)); });
  for (size_t i = 0; i < kPerCase; ++i) {
    s.Changes(1, 2, {.by = Actor::kPeer});
    s.Dispatch(1);
    AimedFault aim =
        HostFails(LibcCall::kCount, kCausesOfDispatchErrors[s.plan().seed * kPerCase + i]);
    aim.at_first = true;
    s.Inject(aim);
  }
}

void SignalDuringDispatch(Script& s) {
  s.Add(EmptyHandler(s.plan().seed % 2 == 1));
  s.ConnectForDispatch();
  s.TrackAll();
  // The signal comes while the callback sleeps, or when control returns to the library.
  if (s.OneIn(3))
    s.React(s.AnyCallback(2), {EmptySignal(), s.OneIn(2) ? Sleep(kMillisecond) : FdGet()});
  InjectIntoDispatches(s, [] { return AimedFault{.kind = DispatchRow::kSignal}; });
}

// The callback makes a request, so that faults of the service can be injected within the dispatch.
void InjectAnyFault(Script& s) {
  using enum DispatchRow;
  s.ConnectForDispatch();
  s.TrackAll();
  if (!s.OneIn(3)) s.React(0, {Get("test.a", 64)});
  // The first three cases each use one fixed kind of fault; later cases pick kinds at random.
  constexpr DispatchRow kKinds[] = {kDelay, kError, kDeath, kSignal};
  const uint64_t number = s.plan().seed;
  InjectIntoDispatches(
      s, [&] { return AimedFault{.kind = number < 3 ? kKinds[number] : s.Pick(kKinds)}; });
}

}  // namespace

void AddErrorSituations(std::vector<Property>& out) {
  const size_t first = out.size();
  AddForEachMode(out, "receive-fails",
                 "a C library call fails, which makes cmap_dispatch return an error", {},
                 &ReceiveFails);
  AddForEachMode(out, "signals",
                 "signals arrive whose handlers were installed with or without SA_RESTART",
                 CallbackClauses(), &SignalDuringDispatch);
  AddForEachMode(out, "faults",
                 "faults of each kind are injected into the dispatch and its callbacks",
                 CallbackClauses(), &InjectAnyFault);
  for (size_t i = first; i < out.size(); ++i) {
    out[i].live = false;
    out[i].in_world = true;
  }
}

}  // namespace suite
}  // namespace generate
}  // namespace cmapsim
