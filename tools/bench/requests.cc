// Requests per second of one client, to a real corosync and to cmapsim's own service.
#include <corosync/cmap.h>
#include <sched.h>
#include <time.h>

#include <functional>
#include <memory>
#include <string>
#include <string_view>
#include <utility>

#include "conformance/generate/steps.h"
#include "sim/core/process/proc.h"
#include "sim/core/real_machine.h"
#include "sim/plan/trace/trace.h"
#include "sim/world/corosync/handshake.h"
#include "tools/bench/figures.h"
#include "tools/bench/sides.h"

namespace cmapsim {
inline namespace tools {
namespace {

constexpr int kRequests = 10'000;
constexpr char kKey[] = "totem.version";

// Requests of a bare loop over libcmap per second of `clock`, or less than 0 if one failed.
double LoopRate(const std::function<Nanos()>& clock) {
  cmap_handle_t handle = 0;
  bool works = cmap_initialize(&handle) == CS_OK;
  const Nanos begin_ns = clock();
  for (int i = 0; i < kRequests && works; ++i) {
    uint32_t value = 0;
    works = cmap_get_uint32(handle, kKey, &value) == CS_OK;
  }
  const double seconds = static_cast<double>(clock() - begin_ns) / static_cast<double>(kSecond);
  cmap_finalize(handle);
  return works ? kRequests / seconds : -1;
}

// Requests to corosync per second of real time.
Rate RequestRateInRealTime(Transport transport) {
  return RateBesideDaemon(kCorosync, transport, [] { return LoopRate([] { return RealNow(); }); });
}

// Requests per second of the processor time that the client and the service use together. Both run
// on the same processor, because waking a process on another one can cost more than the request.
// Otherwise the rate would show where Linux has placed them.
Rate RequestRateOnOneCpu(const std::string& service, Transport transport) {
  cpu_set_t allowed;
  if (sched_getaffinity(0, sizeof allowed, &allowed) != 0) return Error("sched_getaffinity failed");
  cpu_set_t one;
  CPU_ZERO(&one);
  CPU_SET(CpuForJob(0), &one);
  // The sandbox and the service inherit this CPU affinity.
  if (sched_setaffinity(0, sizeof one, &one) != 0) return Error("sched_setaffinity failed");
  Rate rate = RateBesideDaemon(service, transport, []() -> double {
    AcceptingService accepting;
    if (Handshake("cmap", 100'000, &accepting) != HandshakeResult::kAccepted) return -1;
    const pid_t listener = accepting.listener;
    if (ProcessCpuTime(listener) == 0) return -1;
    return LoopRate([=] { return RealNow(CLOCK_PROCESS_CPUTIME_ID) + ProcessCpuTime(listener); });
  });
  sched_setaffinity(0, sizeof allowed, &allowed);
  return rate;
}

Plan PlanOfRequests(Transport transport) {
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
               return ComparedRates{
                   .ours = [=] { return RequestRateOnOneCpu(kServedService, transport); },
                   .instead = [=] { return RequestRateOnOneCpu(kCorosync, transport); }};
             }});
    Compare({.figure = "requests as steps of a live plan, " + name,
             .instead = "in a bare loop",
             .open = [transport]() -> ErrorOr<ComparedRates> {
               auto opened = OpenLive(transport);
               if (!opened) return Error(opened.error());
               const std::shared_ptr<LiveTarget> live = std::move(*opened);
               const auto as_steps = [live, plan = PlanOfRequests(transport)]() -> Rate {
                 const auto trace = live->Run(plan, TraceLevel::kApi);
                 if (!trace) return Error(trace.error());
                 return RateOf(*trace);
               };
               return ComparedRates{.ours = as_steps,
                                    .instead = [=] { return RequestRateInRealTime(transport); }};
             }});
  }
}

}  // namespace tools
}  // namespace cmapsim
