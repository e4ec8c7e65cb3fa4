#include "testing/fuzz/findings/listening.h"

#include <algorithm>
#include <bit>
#include <string>

#include "testing/fuzz/search/search_summary.h"
#include "testing/fuzz/services/connections.h"

namespace cmapsim {
inline namespace fuzz {
namespace {

constexpr unsigned kCmapBit = 1;

unsigned BitOf(model::Service service) { return kCmapBit << (static_cast<unsigned>(service) + 1); }

bool HasWaitingEvent(const VirtualConnection& connection) {
  if (connection.stage != VirtualConnection::Stage::kEstablished || connection.stream == nullptr)
    return false;
  if (connection.shm) return connection.stream->BytesToRead() > 0;
  return connection.events != nullptr && connection.events->waiting() > 0;
}

std::string NameOfFirstService(unsigned services) {
  if ((services & kCmapBit) != 0) return "cmap";
  return std::string(NameOf(static_cast<model::Service>(std::countr_zero(services) - 1)));
}

// The time between two looks doubles, because a slow exit should not cost a whole hour.
void AwaitDispatch(RunningInput& input, void (*then)(RunningInput&), unsigned services,
                   Nanos waited_ns) {
  VirtualHost& host = input.host();
  if (waited_ns == kHour) {
    input.Fail(
        "stopped listening: the program survived SIGTERM, and for one virtual hour it did "
        "not dispatch the events of its " +
            NameOfFirstService(services) + " connection",
        Stacks::kOfAllThreads, {.kind = "stopped-listening"});
  }
  const Nanos delay_ns = std::min(waited_ns + kSecond, kHour - waited_ns);
  host.CallAt(host.Now() + delay_ns, [=, &input, callbacks = input.tested().callback_count] {
    const unsigned still = services & ServicesWithWaitingEvents(input.host());
    if (still == 0 || input.tested().callback_count != callbacks) return then(input);
    AwaitDispatch(input, then, still, waited_ns + delay_ns);
  });
}

}  // namespace

unsigned ServicesWithWaitingEvents(VirtualHost& host) {
  unsigned services = 0;
  for (int i = 0; i < host.service().connection_count(); ++i) {
    if (HasWaitingEvent(host.service().connection(i))) services |= kCmapBit;
  }
  for (const ServiceConnection& connection : ServiceConnections()) {
    if (connection.IsAlive() && !connection.is_finalized && connection.socket->HasEvent())
      services |= BitOf(connection.service);
  }
  return services;
}

void CheckListening(RunningInput& input, void (*then)(RunningInput&)) {
  const RunEnding& usual = SearchSummary::Get().empty_input();
  const bool ends_at_sigterm =
      input.target().is_main && usual.tested.was_stopped && usual.detail.view() != "SIGKILL";
  // A program that only sends to its CPG group, for example, never dispatches that connection.
  const unsigned services =
      ends_at_sigterm ? ServicesWithWaitingEvents(input.host()) & ~usual.tested.services_with_events
                      : 0;
  services == 0 ? then(input) : AwaitDispatch(input, then, services, 0);
}

}  // namespace fuzz
}  // namespace cmapsim
