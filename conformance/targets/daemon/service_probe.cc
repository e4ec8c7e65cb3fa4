#include "conformance/targets/daemon/service_probe.h"

#include <dlfcn.h>

#include <future>
#include <memory>
#include <string_view>
#include <thread>

#include "conformance/targets/daemon/service_offer.h"
#include "sim/core/match/pattern.h"
#include "sim/plan/client/cmap_api.h"
#include "sim/world/corosync/handshake.h"
#include "sim/world/sandbox/sandbox.h"

namespace cmapsim {
inline namespace targets {
namespace {

// The process in the sandbox answers with kFailed and an error, or with some of the letters below.
constexpr char kFailed = '!';
constexpr char kShm = 'm';
constexpr char kSocket = 's';
constexpr char kNoStatistics = 'S';
constexpr char kNoReadOnlyKeys = 'R';
constexpr char kVersion = '=';  // the version's text follows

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

std::string OfferOf() {
  CmapApi api;
  void* library = dlopen("libcmap.so.4", RTLD_NOW | RTLD_LOCAL);
  if (library == nullptr || !ResolveCmapApi(library, api).empty()) {
    return kFailed + std::string("no libcmap is installed to ask the service with; install it ") +
           "(Debian: apt-get install libcmap4)";
  }
  std::string lacks;
  if (!HasStatistics(api)) lacks += kNoStatistics;
  if (!HasReadOnlyKeys(api)) lacks += kNoReadOnlyKeys;
  return lacks;
}

// A service that does not answer would hold up a client for ever, so a thread asks it. The thread
// ends with the process.
std::string OfferWithin(std::chrono::milliseconds limit) {
  const auto offer = std::make_shared<std::promise<std::string>>();
  auto told = offer->get_future();
  std::thread([offer] { offer->set_value(OfferOf()); }).detach();
  if (told.wait_for(limit) == std::future_status::ready) return told.get();
  return kFailed + std::string("the service takes clients, but did not answer a request in ") +
         std::to_string(limit.count()) + " ms";
}

// Some services ignore the option and begin to serve; then Start returns.
std::string VersionOf(DaemonOptions options) {
  options.command += " --version";
  Daemon daemon(options);
  if (daemon.Start() || daemon.ended_by() != "exit status 0") return {};
  return Pattern::Parse("[0-9]+(\\.[0-9]+)+")->FirstIn(daemon.LastLogLines());
}

// Starts the service once for each transport, because a service may have only one.
std::string Probe(DaemonOptions options) {
  std::string has;
  for (const Transport wanted : {Transport::kShm, Transport::kSocket}) {
    options.transport = wanted;
    Daemon daemon(options);
    if (const auto started = daemon.Start(); !started) return kFailed + started.error();
    Transport spoken = wanted;
    if (Handshake("cmap", static_cast<int>(options.ready_timeout.count()), &spoken) !=
        HandshakeResult::kAccepted) {
      return kFailed + std::string("the service took one client and refused the next");
    }
    const char letter = spoken == Transport::kShm ? kShm : kSocket;
    if (has.find(letter) == std::string::npos) has += letter;
    if (wanted != Transport::kSocket) continue;
    const std::string offer = OfferWithin(options.ready_timeout);
    if (offer.starts_with(kFailed)) return offer;
    has += offer;
  }
  return has + kVersion + VersionOf(options);
}

}  // namespace

ErrorOr<ProbedService> ProbeService(const DaemonOptions& options) {
  const auto answer = RunInSandbox([&options] { return Probe(options); });
  if (!answer) return Error(answer.error());
  if (answer->starts_with(kFailed)) return Error(answer->substr(1));
  const size_t version = answer->find(kVersion);
  const std::string letters = answer->substr(0, version);
  const auto has = [&letters](char letter) { return letters.find(letter) != std::string::npos; };
  ProbedService probed;
  probed.version = answer->substr(version + 1);
  if (has(kShm)) probed.transports.push_back(Transport::kShm);
  if (has(kSocket)) probed.transports.push_back(Transport::kSocket);
  if (has(kNoStatistics)) probed.not_offered.emplace_back(kStatistics);
  if (has(kNoReadOnlyKeys)) probed.not_offered.emplace_back(kReadOnlyKeys);
  return probed;
}

}  // namespace targets
}  // namespace cmapsim
