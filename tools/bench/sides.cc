#include "tools/bench/sides.h"

#include <chrono>
#include <cstdio>
#include <cstdlib>
#include <filesystem>

#include "conformance/generate/steps.h"
#include "sim/core/process/files.h"
#include "sim/plan/yaml/plan_yaml.h"
#include "sim/world/corosync/local/daemon.h"
#include "sim/world/sandbox/sandbox.h"

namespace cmapsim {
inline namespace tools {
namespace {

constexpr char kSimWorker[] = "sim/host/worker";
constexpr char kLiveWorker[] = "conformance/targets/live_worker";
constexpr char kLibrary[] = "../system/lib/x86_64-linux-gnu/libcmap.so.4";

// Commands per second, or less than 0 if one failed.
double CommandRate(const std::string& command, int times, bool any_status) {
  const std::string silent = "exec >/dev/null 2>&1 </dev/null; " + command;
  bool failed = false;
  const double seconds = SecondsOf([&] {
    for (int i = 0; i < times && !failed; ++i) {
      failed = std::system(silent.c_str()) != 0 && !any_status;
    }
  });
  return failed ? -1 : times / seconds;
}

}  // namespace

ErrorOr<std::unique_ptr<SimulatedTarget>> OpenSimulated(Transport transport) {
  return SimulatedTarget::Open({.worker = kSimWorker, .library = kLibrary, .transport = transport});
}

ErrorOr<std::unique_ptr<LiveTarget>> OpenLive(Transport transport) {
  return LiveTarget::Open({.worker = kLiveWorker,
                           .library = kLibrary,
                           .corosync = kCorosync,
                           .transport = transport,
                           .real_time = true});
}

Plan ReadPlan(const std::string& name) {
  const std::string path = "fixtures/plans/scenarios/" + name;
  auto plan = ParsePlan(ReadWhole(path).value_or(""), path);
  if (!plan) {
    std::fprintf(stderr, "bench: %s\n", plan.error().c_str());
    std::exit(2);
  }
  return std::move(*plan);
}

Plan Finalized(Plan plan) {
  plan.steps.push_back(suite::Finalize());
  NumberSteps(plan);
  return plan;
}

Plan TrackedSets(int count, bool dispatched) {
  Plan plan;
  plan.steps = {suite::Initialize(), suite::TrackAdd(0, "test.", kTrackModify | kTrackPrefix)};
  for (int i = 0; i < count; ++i)
    plan.steps.push_back(suite::Set("test.a", Value::Integer(ValueType::kUInt32, i)));
  if (dispatched) plan.steps.push_back(suite::Dispatch(kDispatchAll));
  return Finalized(std::move(plan));
}

double SecondsOf(const std::function<void()>& body) {
  using Clock = std::chrono::steady_clock;
  const auto begin = Clock::now();
  body();
  return std::chrono::duration<double>(Clock::now() - begin).count();
}

Rate RateBesideDaemon(const std::string& binary, Transport transport,
                      const std::function<double()>& body, const std::string& configuration) {
  const auto text = RunInSandbox([&]() -> std::string {
    Daemon daemon({.binary = std::filesystem::absolute(binary),
                   .transport = transport,
                   .configuration_appendix = configuration});
    if (const auto started = daemon.Start(); !started) return started.error();
    return std::to_string(body());
  });
  if (!text) return Error(text.error());
  char* end = nullptr;
  const double rate = std::strtod(text->c_str(), &end);
  if (end == text->c_str() || *end != '\0') return Error(*text);
  if (rate <= 0) return Error("a request or a program failed beside " + binary);
  return rate;
}

Rate RateOfCommandBesideCorosync(const std::string& command, int times, bool any_status) {
  return RateBesideDaemon(
      kCorosync, Transport::kShm, [&] { return CommandRate(command, times, any_status); },
      // corosync-quorumtool fails without a quorum provider.
      "quorum {\n  provider: corosync_votequorum\n}\n");
}

Rate RateOfCommand(const std::string& command, int times) {
  const double rate = CommandRate(command, times, /*any_status=*/false);
  if (rate <= 0) return Error("this failed: " + command);
  return rate;
}

ErrorOr<void> RequireProgram(const std::string& program, const std::string& package) {
  if (std::system(("command -v " + program + " >/dev/null").c_str()) == 0) return {};
  return Error("not measured: " + program + " is missing (Debian package " + package + ")");
}

}  // namespace tools
}  // namespace cmapsim
