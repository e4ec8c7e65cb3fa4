#include "conformance/targets/live/live_target.h"

#include <unistd.h>

#include <algorithm>
#include <atomic>
#include <iterator>
#include <utility>

#include "conformance/targets/daemon/service_offer.h"

namespace cmapsim::inline targets {

ErrorOr<std::unique_ptr<LiveTarget>> LiveTarget::Open(LiveTargetOptions options) {
  const bool is_driver = !options.driver.empty();
  WorkerOptions worker_options = OptionsFor(options.worker, options.library);
  if (is_driver) {
    worker_options.arguments = {"--driver=" + options.driver};
    worker_options.library_folder.clear();
  }
  const bool by_command = options.service.starts_with(kByCommand);
  worker_options.arguments.push_back(by_command ? "--service-command=" +
                                                      options.service.substr(kByCommand.size())
                                                : "--corosync=" + options.corosync);
  worker_options.arguments.push_back("--transport=" +
                                     std::string(TransportName(options.transport)));
  if (!options.corosync_library_dir.empty()) {
    worker_options.arguments.push_back("--corosync-library-dir=" + options.corosync_library_dir);
  }
  // A driver and its implementation may be several processes, which take longer to wake.
  if (options.patient || is_driver) worker_options.arguments.push_back("--grace-ms=240");
  options.real_time = options.real_time || is_driver;
  if (options.real_time) worker_options.arguments.emplace_back("--clock=real");
  // Worlds that are opened one after the other get different processors.
  static std::atomic<int> jobs = getpid();
  worker_options.arguments.push_back("--job=" + std::to_string(jobs++));
  worker_options.watch_calls = false;
  auto worker = WorkerProcess::Start(std::move(worker_options));
  if (!worker) return Error(worker.error());
  TargetInfo info;
  info.name = NameOf(by_command                    ? "service"
                     : options.service == "served" ? "served"
                                                   : "live",
                     options.transport);
  if (is_driver) {
    // The target is named like that of a library, but with the driver's name.
    const std::string name(LineOf((*worker)->information(), "name"));
    info.name = name + info.name.substr(info.name.find(','));
    info.is_driver = true;
  }
  info.library = is_driver ? std::move(options.driver) : std::move(options.library);
  info.library_sha256 = std::move(options.library_sha256);
  info.version = std::move(options.version);
  info.libqb = std::move(options.libqb);
  info.service = std::move(options.service);
  info.transport = options.transport;
  info.real_time = options.real_time;
  info.not_offered = ListOf(LineOf((*worker)->information(), "lacks"));
  std::move(options.not_offered.begin(), options.not_offered.end(),
            std::back_inserter(info.not_offered));
  info.no_service_faults = LineOf((*worker)->information(), "no faults of the service");
  if (is_driver) info.no_service_faults = "the daemon's shim does not know a driver's connections";
  return std::unique_ptr<LiveTarget>(new LiveTarget(std::move(info), std::move(*worker)));
}

std::string LiveTarget::service_version() const {
  constexpr std::string_view kPrefix = "corosync ";
  const std::string& said = information();
  if (!said.starts_with(kPrefix)) return {};
  return said.substr(kPrefix.size(), said.find('\n') - kPrefix.size());
}

}  // namespace cmapsim::targets
