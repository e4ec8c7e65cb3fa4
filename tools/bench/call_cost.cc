// Compares calls of client code on the virtual host, none of them faulted, with the C library's own
// calls, in one run. The difference is the cost of interposing.
#include <poll.h>
#include <semaphore.h>
#include <sys/socket.h>
#include <sys/un.h>
#include <unistd.h>

#include <algorithm>
#include <chrono>
#include <cstdio>
#include <cstdlib>
#include <ctime>
#include <iterator>
#include <limits>
#include <memory>
#include <string>
#include <vector>

#include "sim/host/machine/virtual_host.h"
#include "sim/host/memory/target_memory.h"
#include "sim/plan/client/trace_writer.h"
#include "sim/plan/client/worker_protocol.h"
#include "sim/plan/plan.h"
#include "sim/plan/trace/trace.h"
#include "sim/service/cmap/store.h"
#include "tools/bench/figures.h"

namespace cmapsim {
inline namespace tools {
namespace {

// Fewer calls than a livelock needs, and few enough for the trace's memory. The fastest round
// counts, because disturbances only add time.
constexpr int kCalls = 10'000;
constexpr int kRounds = 15;
constexpr size_t kTraceSize = size_t{64} << 20;

// The objects that the calls use.
struct Objects {
  int socket = -1;
  sem_t semaphore = {};
};

struct Measured {
  const char* name;
  void (*call)(Objects& objects);
};

const Measured kMeasured[] = {
    {"clock_gettime",
     [](Objects&) {
       timespec now{};
       clock_gettime(CLOCK_MONOTONIC, &now);
     }},
    {"recv, nothing there",
     [](Objects& objects) {
       char byte = 0;
       static_cast<void>(!recv(objects.socket, &byte, 1, MSG_DONTWAIT));
     }},
    {"poll, timeout 0",
     [](Objects& objects) {
       pollfd entry = {objects.socket, POLLIN, 0};
       poll(&entry, 1, 0);
     }},
    {"sem_trywait", [](Objects& objects) { sem_trywait(&objects.semaphore); }},
    {"malloc and free",
     [](Objects&) {
       void* volatile block = malloc(64);  // NOLINT: this is what is measured
       free(block);                        // NOLINT
     }},
};

// Nanoseconds for each call. With a `host`, every round is its client code.
double Measure(const Measured& measured, Objects& objects, VirtualHost* host) {
  using Clock = std::chrono::steady_clock;
  double best = std::numeric_limits<double>::max();
  for (int round = 0; round < kRounds; ++round) {
    const auto begin = Clock::now();
    if (host != nullptr) host->EnterClient();
    for (int i = 0; i < kCalls; ++i) measured.call(objects);
    if (host != nullptr) host->LeaveClient();
    const std::chrono::duration<double, std::nano> took = Clock::now() - begin;
    best = std::min(best, took.count() / kCalls);
  }
  return best;
}

// A socket that is connected to the service and has nothing to read, and a semaphore.
Objects VirtualObjects(VirtualHost& host) {
  Objects objects;
  sockaddr_un address = {.sun_family = AF_UNIX, .sun_path = "\0cmap"};
  host.EnterClient();
  objects.socket = socket(AF_UNIX, SOCK_STREAM, 0);
  static_cast<void>(connect(objects.socket, reinterpret_cast<sockaddr*>(&address), sizeof address));
  sem_init(&objects.semaphore, 1, 0);
  host.LeaveClient();
  return objects;
}

std::vector<double> CallCostsOnVirtualHost(VirtualHost& host, TraceLevel level) {
  std::vector<double> costs;
  const Plan plan;
  host.Run(plan, cmap::FreshCorosyncKeys(), level, [&] {
    Objects objects = VirtualObjects(host);
    for (const Measured& measured : kMeasured) costs.push_back(Measure(measured, objects, &host));
  });
  return costs;
}

// Outside client code, our definitions pass each call on at once. This takes about a nanosecond and
// is part of both columns.
std::vector<double> CallCostsOnRealHost() {
  std::vector<double> costs;
  int ends[2] = {-1, -1};
  Objects objects;
  sem_init(&objects.semaphore, 1, 0);
  if (socketpair(AF_UNIX, SOCK_STREAM, 0, ends) == 0) objects.socket = ends[0];
  for (const Measured& measured : kMeasured) costs.push_back(Measure(measured, objects, nullptr));
  close(ends[0]);
  close(ends[1]);
  return costs;
}

}  // namespace

ErrorOr<void> PrintCallCosts() {
  const std::vector<double> real = CallCostsOnRealHost();
  auto text = std::make_unique<char[]>(kTraceSize);
  SharedState shared = {};
  TraceWriter trace(&shared, text.get(), kTraceSize);
  TargetMemory memory;
  memory.Watch({});
  VirtualHost host(trace, &shared);
  const std::vector<double> quiet = CallCostsOnVirtualHost(host, TraceLevel::kApi);
  const std::vector<double> traced = CallCostsOnVirtualHost(host, TraceLevel::kHost);
  for (size_t i = 0; i < std::size(kMeasured); ++i) {
    if (i >= quiet.size() || i >= traced.size()) {
      return Error(std::string("interposed ") + kMeasured[i].name + ": the run ended before it");
    }
    std::printf(
        "interposed %s: %.0f ns, the C library's own %.0f ns: %+.0f ns, with the host trace %+.0f "
        "ns\n",
        kMeasured[i].name, quiet[i], real[i], quiet[i] - real[i], traced[i] - real[i]);
  }
  return {};
}

}  // namespace tools
}  // namespace cmapsim
