// The same calls of libcmap, on the virtual host and beside a real corosync.
#include <corosync/cmap.h>

#include <algorithm>
#include <functional>
#include <string>
#include <thread>
#include <utility>
#include <vector>

#include "conformance/generate/steps.h"
#include "sim/plan/trace/ending.h"
#include "tools/bench/figures.h"
#include "tools/bench/sides.h"

namespace cmapsim {
inline namespace tools {
namespace {

// Connects, tracks, sets, dispatches, deletes and finalizes. Without the deletion a real daemon
// would keep the key. Then the next run would set the same value again, and wait for ever for the
// event.
Plan WholeScenario() {
  Plan plan = ReadPlan("whole.yaml");
  plan.steps.insert(plan.steps.end() - 1, suite::OnKey(Op::kDelete, "test.a"));
  NumberSteps(plan);
  return plan;
}

// Seconds for `repeat` runs of the plan.
ErrorOr<double> SecondsOfRepeats(WorkerTarget& target, const Plan& plan, uint32_t repeat) {
  ErrorOr<std::string_view> trace;
  const double seconds =
      SecondsOf([&] { trace = target.RunRepeated(plan, TraceLevel::kHost, repeat); });
  if (!trace) return Error(trace.error());
  const auto ending = EndingOf(*trace);
  if (!ending || ending->kind != EndingKind::kFinished) {
    return Error("a run ended as " + std::string(ending ? ending->words : "?"));
  }
  return seconds;
}

using Targets = std::vector<std::shared_ptr<SimulatedTarget>>;

ErrorOr<Targets> OpenTargetForEachCore(Transport transport) {
  Targets targets;
  for (unsigned i = 0; i < std::max(1U, std::thread::hardware_concurrency()); ++i) {
    auto target = OpenSimulated(transport);
    if (!target) return Error(target.error());
    targets.push_back(std::move(*target));
  }
  return targets;
}

// Runs whole scenarios with one worker on each core, as `check` does. Beside corosync there is one
// client, and the daemon has the other core.
ErrorOr<ComparedRates> OpenScenarioComparison(Transport transport) {
  constexpr uint32_t kSimulated = 10'000;
  constexpr uint32_t kLive = 200;
  auto targets = OpenTargetForEachCore(transport);
  if (!targets) return Error(targets.error());
  auto opened = OpenLive(transport);
  if (!opened) return Error(opened.error());
  const std::shared_ptr<LiveTarget> live = std::move(*opened);
  const auto simulate = [targets = *targets, plan = WholeScenario()]() -> Rate {
    std::vector<ErrorOr<double>> taken(targets.size());
    const double seconds = SecondsOf([&] {
      std::vector<std::thread> threads;
      for (size_t i = 0; i < targets.size(); ++i) {
        threads.emplace_back(
            [&, i] { taken[i] = SecondsOfRepeats(*targets[i], plan, kSimulated); });
      }
      for (std::thread& thread : threads) thread.join();
    });
    for (const auto& one : taken) {
      if (!one) return Error(one.error());
    }
    return PerSecond(static_cast<double>(kSimulated * targets.size()), seconds);
  };
  const auto run_live = [live, plan = WholeScenario()]() -> Rate {
    const auto seconds = SecondsOfRepeats(*live, plan, kLive);
    if (!seconds) return Error(seconds.error());
    return PerSecond(kLive, *seconds);
  };
  return ComparedRates{.ours = simulate, .instead = run_live};
}

// The number of events in a batch, for which the ring of events has space.
constexpr int kBatch = 500;

// A client of the real libcmap that sets a key and gets the events.
class TrackingClient {
 public:
  TrackingClient() {
    if (cmap_initialize(&handle_) != CS_OK) return;
    cmap_track_handle_t tracker = 0;
    const auto count = [](cmap_handle_t, cmap_track_handle_t, int32_t, const char*,
                          cmap_notify_value, cmap_notify_value,
                          void* client) { ++static_cast<TrackingClient*>(client)->events_; };
    works_ = cmap_set_uint32(handle_, "test.a", next_++) == CS_OK &&
             cmap_track_add(handle_, "test.", CMAP_TRACK_MODIFY | CMAP_TRACK_PREFIX, count, this,
                            &tracker) == CS_OK;
  }
  ~TrackingClient() { cmap_finalize(handle_); }
  TrackingClient(const TrackingClient&) = delete;
  TrackingClient& operator=(const TrackingClient&) = delete;

  void Set() {
    for (int i = 0; i < kBatch; ++i) {
      works_ = works_ && cmap_set_uint32(handle_, "test.a", next_++) == CS_OK;
    }
  }
  // Dispatches until all events of one Set have come: a socket holds only a few.
  void Dispatch() {
    for (events_ = 0; works_ && events_ < kBatch;) {
      works_ = cmap_dispatch(handle_, CS_DISPATCH_ONE) == CS_OK;
      if (works_ && events_ < kBatch) works_ = cmap_dispatch(handle_, CS_DISPATCH_ALL) == CS_OK;
    }
  }
  [[nodiscard]] bool works() const { return works_; }

 private:
  cmap_handle_t handle_ = 0;
  uint32_t next_ = 0;
  int events_ = 0;
  bool works_ = false;
};

constexpr uint32_t kSimulatedBatches = 200;
constexpr int kLiveBatches = 20;

enum class Timed { kSets, kEvents };

Rate LiveRate(Transport transport, Timed timed) {
  return RateBesideDaemon(kCorosync, transport, [timed] {
    TrackingClient client;
    double seconds = 0;
    for (int i = 0; i < kLiveBatches; ++i) {
      const double of_sets = SecondsOf([&] { client.Set(); });
      const double of_events = SecondsOf([&] { client.Dispatch(); });
      seconds += timed == Timed::kSets ? of_sets : of_events;
    }
    return client.works() ? kBatch * kLiveBatches / seconds : -1;
  });
}

// The time of events is what their dispatch adds to a run.
ErrorOr<ComparedRates> OpenBatchComparison(Timed timed, Transport transport) {
  auto opened = OpenSimulated(transport);
  if (!opened) return Error(opened.error());
  const std::shared_ptr<SimulatedTarget> target = std::move(*opened);
  const auto simulate = [target, timed]() -> Rate {
    const Plan whole = TrackedSets(kBatch, timed == Timed::kEvents);
    // With --brief, do not subtract the time of the sets: on a busy machine the difference can be
    // negative, which must not fail CI.
    if (timed == Timed::kSets || brief_benchmark) {
      return SecondsOfRepeats(*target, whole, kSimulatedBatches).and_then([](double seconds) {
        return PerSecond(kBatch * kSimulatedBatches, seconds);
      });
    }
    // Alternate the two plans and use the median difference, because the machine's speed drifts.
    constexpr uint32_t kAtOnce = 20;
    const Plan sets = TrackedSets(kBatch, false);
    std::vector<double> differences;
    while (std::ssize(differences) < kSimulatedBatches / kAtOnce) {
      const auto seconds = SecondsOfRepeats(*target, whole, kAtOnce);
      const auto of_sets = seconds ? SecondsOfRepeats(*target, sets, kAtOnce) : seconds;
      if (!of_sets) return Error(of_sets.error());
      differences.push_back(*seconds - *of_sets);
    }
    return PerSecond(kBatch * kAtOnce, Median(differences));
  };
  return ComparedRates{.ours = simulate, .instead = [=] { return LiveRate(transport, timed); }};
}

}  // namespace

void CompareScenarios() {
  for (const Transport transport : {Transport::kShm, Transport::kSocket}) {
    const auto add = [transport](const char* figure, std::function<ErrorOr<ComparedRates>()> open) {
      Compare({figure + std::string(TransportName(transport)), "with corosync", std::move(open)});
    };
    add("whole scenarios, ", [=] { return OpenScenarioComparison(transport); });
    add("sets, ", [=] { return OpenBatchComparison(Timed::kSets, transport); });
    add("pending events dispatched, ",
        [=] { return OpenBatchComparison(Timed::kEvents, transport); });
  }
}

}  // namespace tools
}  // namespace cmapsim
