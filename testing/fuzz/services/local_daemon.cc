#include "testing/fuzz/services/local_daemon.h"

#include <optional>
#include <utility>
#include <vector>

#include "sim/service/model/cluster_keys.h"
#include "testing/fuzz/search/running_input.h"

namespace cmapsim {
inline namespace fuzz {
namespace {

constinit DaemonBinding g_binding = {};
model::StoredState g_stored;
std::optional<model::Daemon> g_daemon;
std::optional<model::ClusterView> g_cluster_without_daemon;
std::vector<std::function<void()>> g_scheduled;

void StartProcess() {
  cmap::Service& maps = g_host->service().maps();
  if (!maps.Peek(model::kProviderKey))
    model::AddImpliedVotequorum(RunningInput::Current()->plan(), maps);
  g_daemon->Start();
  maps.SetWatch([](std::string_view key, const cmap::ValueView* value) {
    g_daemon->membership().OnKeyChanged(key, value);
  });
}

void AfterServiceDeath() {
  g_host->service().maps().SetWatch(nullptr);
  g_binding.after_death();
  if (g_daemon) g_daemon->DisconnectAll();
}

void AfterServiceRestart() { g_daemon ? StartProcess() : g_cluster_without_daemon.reset(); }

void AfterReload() {
  g_daemon ? g_daemon->membership().OnReload() : g_cluster_without_daemon.reset();
}

void RunScheduled(int64_t number) {
  g_binding.before_timer();
  std::exchange(g_scheduled[static_cast<size_t>(number)], nullptr)();
}

}  // namespace

void ResetDaemon(const DaemonBinding& binding) {
  g_binding = binding;
  g_host->service().SetOtherServices(
      {&AfterServiceDeath, &AfterServiceRestart, &AfterReload, &RunScheduled});
  g_host->service().maps().SetWatch(nullptr);
  g_daemon.reset();
  g_cluster_without_daemon.reset();
  g_scheduled.clear();
  g_stored = {};
}

void FollowMembership() {
  if (g_daemon) return;
  g_daemon.emplace(g_host->service().maps(), *g_binding.environment, g_stored);
  StartProcess();
}

model::Daemon& TheDaemon() { return *g_daemon; }

const model::ClusterView& TheCluster() {
  if (g_daemon) return g_daemon->membership().cluster();
  if (!g_cluster_without_daemon) {
    g_cluster_without_daemon = ReadCluster(
        model::KeyReader([](std::string_view key) { return g_host->service().maps().Peek(key); }));
  }
  return *g_cluster_without_daemon;
}

void RunAt(Nanos at_ns, std::function<void()> function) {
  g_host->time().At(at_ns, TimelineEventKind::kOtherServices, std::ssize(g_scheduled));
  g_scheduled.push_back(std::move(function));
}

void SetServiceTimer(Nanos at_ns, std::function<void()> function) {
  RunAt(at_ns, [pid = g_host->service().pid(), function = std::move(function)] {
    if (g_host->service().alive() && g_host->service().pid() == pid) function();
  });
}

}  // namespace fuzz
}  // namespace cmapsim
