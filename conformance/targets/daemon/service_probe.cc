#include "conformance/targets/daemon/service_probe.h"

#include <algorithm>
#include <future>
#include <memory>
#include <string_view>
#include <thread>

#include "conformance/targets/daemon/service_offer.h"
#include "sim/core/match/pattern.h"
#include "sim/plan/client/cmap_api.h"
#include "sim/world/corosync/handshake.h"

namespace cmapsim {
inline namespace targets {
namespace {

using Lacks = ErrorOr<std::vector<std::string>>;

bool HasStatistics(const CmapApi& api) {
  cmap_handle_t handle = 0;
  if (api.cmap_initialize_map == nullptr ||
      api.cmap_initialize_map(&handle, CMAP_MAP_STATS) != CS_OK) {
    return false;
  }
  api.cmap_finalize(handle);
  return true;
}

// Tells whether the service has the read-only keys that plans of the suites use.
bool HasReadOnlyKeys(const CmapApi& api) {
  cmap_handle_t handle = 0;
  if (api.cmap_initialize(&handle) != CS_OK) return false;
  bool all = true;
  for (const std::string_view key : {std::string_view("nodelist.node.0.nodeid"),
                                     std::string_view("totem.cluster_name"), kReadOnlyKey}) {
    const std::string name(key);
    all = all && api.cmap_get(handle, name.c_str(), nullptr, nullptr, nullptr) == CS_OK &&
          api.cmap_delete(handle, name.c_str()) == CS_ERR_ACCESS;
  }
  api.cmap_finalize(handle);
  return all;
}

Lacks ProbeMissingFeatures(const std::string& library) {
  CmapApi api;
  if (const auto loaded = LoadCmapApi(library, api); !loaded) return Error(loaded.error());
  std::vector<std::string> lacks;
  if (!HasStatistics(api)) lacks.emplace_back(kStatistics);
  if (!HasReadOnlyKeys(api)) lacks.emplace_back(kReadOnlyKeys);
  return lacks;
}

// A service that does not answer would hold up a client for ever, so a thread asks it. The thread
// ends with the process.
Lacks ProbeMissingFeaturesWithin(std::chrono::milliseconds limit, const std::string& library) {
  const auto lacks = std::make_shared<std::promise<Lacks>>();
  auto told = lacks->get_future();
  std::thread([lacks, library] { lacks->set_value(ProbeMissingFeatures(library)); }).detach();
  if (told.wait_for(limit) == std::future_status::ready) return told.get();
  return Error("the service accepts connections, but did not reply to a request within " +
               std::to_string(limit.count()) + " ms");
}

// Returns the version that `COMMAND --version` prints. Empty: it prints none. Some services ignore
// the option and begin to serve; Start succeeds for those.
std::string VersionOf(DaemonOptions options) {
  options.command += " --version";
  Daemon daemon(options);
  if (daemon.Start() || daemon.ended_by() != "exit status 0") return {};
  return Pattern::Parse("[0-9]+(\\.[0-9]+)+")->FirstIn(daemon.LastLogLines());
}

}  // namespace

// Starts the service once for each transport, because a service may have only one.
ErrorOr<ProbedService> ProbeService(const DaemonOptions& options, const std::string& library) {
  ProbedService probed;
  for (const Transport wanted : {Transport::kShm, Transport::kSocket}) {
    DaemonOptions with_transport = options;
    with_transport.transport = wanted;
    Daemon daemon(with_transport);
    if (const auto started = daemon.Start(); !started) return Error(started.error());
    AcceptingService service;
    if (Handshake("cmap", static_cast<int>(options.ready_timeout.count()), &service) !=
        HandshakeResult::kAccepted) {
      return Error("the service accepted the first connection, but refused the second");
    }
    const Transport spoken = service.transport;
    if (std::ranges::count(probed.transports, spoken) == 0) probed.transports.push_back(spoken);
    if (wanted != Transport::kSocket) continue;
    const Lacks lacks = ProbeMissingFeaturesWithin(options.ready_timeout, library);
    if (!lacks) return Error(lacks.error());
    probed.not_offered = *lacks;
  }
  probed.version = VersionOf(options);
  return probed;
}

}  // namespace targets
}  // namespace cmapsim
