#include "conformance/targets/live/live_target.h"

#include <unistd.h>

#include <atomic>
#include <utility>
#include <vector>

#include "sim/core/text.h"
#include "sim/plan/trace/trace.h"
#include "sim/plan/yaml/plan_yaml.h"

namespace cmapsim {
inline namespace targets {

WorkerOptions LiveTarget::LiveOptionsFor(const TargetSpec& spec) {
  const bool is_driver = !spec.driver.empty();
  WorkerOptions worker_options = OptionsFor(spec.worker, spec.library, spec.libqb_directory);
  if (is_driver) {
    worker_options.arguments = {"--driver=" + spec.driver};
    worker_options.library_directory.clear();
  }
  const bool by_command = spec.service.starts_with(kByCommand);
  if (by_command) {
    worker_options.path = CallersPath();
  } else if (is_driver) {
    worker_options.path += ":" + CallersPath();
  }
  worker_options.arguments.push_back(by_command ? "--service-command=" +
                                                      spec.service.substr(kByCommand.size())
                                                : "--corosync=" + spec.corosync);
  worker_options.arguments.push_back("--transport=" + std::string(TransportName(spec.transport)));
  if (!spec.corosync_library_dir.empty()) {
    worker_options.arguments.push_back("--corosync-library-dir=" + spec.corosync_library_dir);
  }
  // A driver and its implementation may be several processes, which take longer to wake.
  if (spec.patient || is_driver) worker_options.arguments.push_back("--grace-ms=240");
  if (spec.real_time || is_driver) worker_options.arguments.emplace_back("--clock=real");
  // Worlds that are opened one after the other get different processors.
  static std::atomic<int> jobs = getpid();
  worker_options.arguments.push_back("--job=" + std::to_string(jobs++));
  worker_options.is_simulated = false;
  return worker_options;
}

ErrorOr<ProbedService> LiveTarget::Probe(const TargetSpec& spec) {
  WorkerOptions worker_options = LiveOptionsFor(spec);
  worker_options.arguments.emplace_back("--purpose=probe");
  const auto worker = WorkerProcess::Start(std::move(worker_options));
  if (!worker) return Error(worker.error());
  const std::string& said = (*worker)->information();
  ProbedService probed = {.transports = {},
                          .not_offered = ListOf(LineOf(said, "lacks")),
                          .version = std::string(LineOf(said, "version"))};
  for (const Transport transport : {Transport::kShm, Transport::kSocket}) {
    if (!LineOf(said, TransportName(transport)).empty()) probed.transports.push_back(transport);
  }
  return probed;
}

ErrorOr<std::unique_ptr<LiveTarget>> LiveTarget::Open(const TargetSpec& spec, bool may_lag) {
  const bool is_driver = !spec.driver.empty();
  const bool by_command = spec.service.starts_with(kByCommand);
  WorkerOptions worker_options = LiveOptionsFor(spec);
  if (may_lag || by_command) worker_options.arguments.emplace_back("--events=late");
  auto worker = WorkerProcess::Start(std::move(worker_options));
  if (!worker) return Error(worker.error());
  const std::string& said = (*worker)->information();
  TargetInfo info = InfoOf(spec,
                           by_command                 ? "service"
                           : spec.service == "served" ? "served"
                                                      : "live",
                           said);
  info.service = spec.service;
  if (std::string_view first = said; TakeTo(first, " \n") == "corosync")
    info.daemon_version = TakeTo(first, "\n");
  info.real_time = spec.real_time || is_driver;
  info.lacking_features = spec.not_offered;
  info.no_service_faults = LineOf(said, "no faults of the service");
  if (is_driver)
    info.no_service_faults =
        "service faults cannot be injected when a driver runs against a real daemon";
  return std::unique_ptr<LiveTarget>(new LiveTarget(std::move(info), std::move(*worker)));
}

bool LiveTarget::SendsEventsLate() {
  const auto plan = ParsePlan(R"(cmapsim: 1
steps:
  - {op: initialize}
  - {op: track_add, key: test.a, track: [add]}
  - {op: set, key: test.a, value: uint8:1}
  - {op: poll, timeout: 0}
  - {op: poll, timeout: 1s}
  - {op: finalize}
)",
                              "the probe");
  const auto trace = plan ? Run(*plan, TraceLevel::kApi) : Error(plan.error());
  const auto events = ParseTrace(trace ? *trace : "");
  if (!events) return false;
  std::vector<std::string_view> polls;
  for (const TraceEvent& event : *events) {
    if (const std::string_view ready = event.Field("ready"); !ready.empty()) polls.push_back(ready);
  }
  return polls == std::vector<std::string_view>{"none", "in"};
}

}  // namespace targets
}  // namespace cmapsim
