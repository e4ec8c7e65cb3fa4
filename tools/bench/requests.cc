// Requests per second of one client, to a real corosync and to cmapsim's own service.
#include <corosync/cmap.h>

#include <memory>
#include <string>
#include <string_view>
#include <utility>

#include "conformance/generate/steps.h"
#include "sim/plan/trace/trace.h"
#include "tools/bench/figures.h"
#include "tools/bench/sides.h"

namespace cmapsim {
inline namespace tools {
namespace {

constexpr int kRequests = 10'000;
constexpr char kKey[] = "totem.version";

// Requests a second of a bare loop over libcmap.
Rate BareLoop(const std::string& service, Transport transport) {
  return BesideDaemon(service, transport, [] {
    cmap_handle_t handle = 0;
    bool works = cmap_initialize(&handle) == CS_OK;
    const double seconds = SecondsOf([&] {
      for (int i = 0; i < kRequests && works; ++i) {
        uint32_t value = 0;
        works = cmap_get_uint32(handle, kKey, &value) == CS_OK;
      }
    });
    cmap_finalize(handle);
    return works ? kRequests / seconds : -1;
  });
}

Plan Requests(Transport transport) {
  Plan plan;
  plan.transport = transport;
  plan.steps = {suite::Initialize()};
  plan.steps.insert(plan.steps.end(), kRequests, suite::OnKey(Op::kGetUInt32, kKey));
  NumberSteps(plan);
  return plan;
}

// Uses the times of the trace, from the first request to the last answer. So the start does not
// count.
Rate RateOf(std::string_view trace) {
  const auto events = ParseTrace(trace);
  if (!events) return Error("the trace does not parse");
  Nanos first_ns = -1;
  Nanos last_ns = 0;
  int answers = 0;
  for (const TraceEvent& event : *events) {
    if (event.step < 1) continue;
    if (event.mark == '>' && first_ns < 0) first_ns = event.at_ns;
    if (event.mark != '<' || event.word != "CS_OK") continue;
    last_ns = event.at_ns;
    ++answers;
  }
  if (answers != kRequests) return Error("a request failed");
  return PerSecond(kRequests,
                   static_cast<double>(last_ns - first_ns) / static_cast<double>(kSecond));
}

}  // namespace

void CompareRequests() {
  for (const Transport transport : {Transport::kShm, Transport::kSocket}) {
    const std::string name(TransportName(transport));
    Compare({.figure = "requests to cmapsim serve, " + name,
             .instead = "to corosync",
             .open = [transport] {
               return ComparedRates{.ours = [=] { return BareLoop(kServedService, transport); },
                                    .instead = [=] { return BareLoop(kCorosync, transport); }};
             }});
    Compare({.figure = "requests as steps of a live plan, " + name,
             .instead = "in a bare loop",
             .open = [transport]() -> ErrorOr<ComparedRates> {
               auto opened = OpenLive(transport);
               if (!opened) return Error(opened.error());
               const std::shared_ptr<LiveTarget> live = std::move(*opened);
               const auto as_steps = [live, plan = Requests(transport)]() -> Rate {
                 const auto trace = live->Run(plan, TraceLevel::kApi);
                 if (!trace) return Error(trace.error());
                 return RateOf(*trace);
               };
               return ComparedRates{.ours = as_steps,
                                    .instead = [=] { return BareLoop(kCorosync, transport); }};
             }});
  }
}

}  // namespace tools
}  // namespace cmapsim
