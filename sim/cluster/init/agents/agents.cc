#include "sim/cluster/init/agents/agents.h"

#include <unistd.h>

#include <algorithm>
#include <cstdio>
#include <filesystem>

#include "sim/cluster/init/cluster_state.h"
#include "sim/cluster/init/links.h"
#include "sim/cluster/plan/cluster_scenario.h"
#include "sim/cluster/plan/services.h"
#include "sim/cluster/plan/stand_in_rows.h"
#include "sim/core/process/process.h"
#include "sim/core/text.h"
#include "sim/world/corosync/nodelist.h"
#include "sim/world/init/virtual_time.h"
#include "sim/world/kernel/shared/record.h"

namespace cmapsim {
inline namespace init {
namespace {

constexpr std::string_view kResourceMetadata = R"(<?xml version="1.0"?>
<resource-agent name="cmapsim" version="1.0">
<version>1.0</version>
<longdesc lang="en">Replaces a real agent, and only records the state of the resource.</longdesc>
<shortdesc lang="en">Stand-in agent of cmapsim</shortdesc>
<parameters><parameter name="unused"><longdesc lang="en">This parameter has no effect.</longdesc>
<shortdesc lang="en">No effect</shortdesc><content type="string"/></parameter></parameters>
<actions>
<action name="start" timeout="20s"/><action name="stop" timeout="20s"/>
<action name="monitor" timeout="20s" interval="10s"/><action name="notify" timeout="20s"/>
<action name="promote" timeout="20s"/><action name="demote" timeout="20s"/>
<action name="migrate_to" timeout="20s"/><action name="migrate_from" timeout="20s"/>
<action name="meta-data" timeout="5s"/>
</actions>
</resource-agent>)";

// pacemaker asks for metadata as a user who may be unable to run the agent, so the script has it.
std::string FenceScript(bool of_storage) {
  const std::string agent = Backend().agent_program();
  return "#!/bin/sh\n[ -x " + agent + " ] && exec " + agent +
         (of_storage ? " fence --method=storage" : " fence") + " \"$@\"\necho '" +
         FenceMetadata(of_storage) + "'\n";
}

std::string ResourceScript() {
  return std::string("#!/bin/sh\n[ \"$1\" = meta-data ] || exec ") + Backend().agent_program() +
         " resource \"$1\"\necho '" + std::string(kResourceMetadata) + "'\n";
}

bool NeedsRealFenceAgent(const ClusterPlan& plan, const std::string& file) {
  return file == "fence_watchdog" ||
         std::ranges::any_of(plan.resources, [&](const PlannedResource& resource) {
           // Pacemaker runs the fence agents of Linux-HA through fence_legacy.
           const bool is_legacy = !resource.agent.starts_with("stonith:fence_");
           return resource.is_real && resource.is_fence_device() &&
                  (is_legacy ? file == "fence_legacy" : resource.agent == "stonith:" + file);
         });
}

// In place of ping(8), which needs a raw socket. It sends one request, whatever the options say.
int RunPing(std::span<char* const> words) {
  std::string host;
  for (size_t i = 0; i < words.size(); ++i) {
    const std::string_view word = words[i];
    if (!word.starts_with('-')) host = word;
    if (word.starts_with('-') && std::string_view("ciIlMpQsStwW").find(word.back()) != word.npos)
      ++i;
  }
  const int answers = CountHostsAnsweringPing(host);
  if (answers == 0) Sleep(kSecond);
  std::printf("1 packets transmitted, %d received, %d%% packet loss\n", answers,
              100 - 100 * answers);
  std::fflush(stdout);
  return answers > 0 ? 0 : 1;
}

// Whether the resource's next monitor on the node may fail, by the same conditions as the agents.
bool MayMonitorFailOn(const ClusterPlan& plan, const PlannedResource& resource, int node) {
  const size_t steps = TheCluster().steps_taken;
  const NodeSet dead = plan.Where([](int i) {
    return TheNetwork().nodes[static_cast<size_t>(i)].off || StatusOfNode(i).is_killed;
  });
  // We cannot know what a real agent checks, so assume that any step can make it fail.
  if (resource.is_real) return steps > 0;
  if (resource.host >= 0 && !Has(ReachOf(node) & ~dead, resource.host)) return true;
  if (resource.is_fence_device()) {
    return resource.agent.ends_with("sbd") && std::ranges::any_of(plan.disks, [&](auto& disk) {
             return FaultAfter(plan, steps, disk, {}, node) != PartFault();
           });
  }
  const StandInRow* const row = FindStandIn(resource.agent);
  if (row != nullptr && row->kind == StandInRow::kPing) return dead != 0;
  if (row != nullptr && row->kind == StandInRow::kHana) {
    return std::ranges::any_of(TheCluster().replications, [&](const Replication& one) {
      return Has(one.running & one.outdated, node);
    });
  }
  return UsesStorage(resource) && StatusOfNode(node).lacks_storage;
}

}  // namespace

void InstallAgents(const ClusterPlan& plan, const Node& node) {
  const auto put = [&](const std::string& path, const std::string& script) {
    static_cast<void>(node.Put({.path = path, .content = script, .mode = 0755}));
  };
  const OnNode here(node.index());
  std::error_code error;
  const char* const agent = Backend().agent_program();
  Backend().MakeDirectories(std::filesystem::path(agent).parent_path());
  std::filesystem::create_symlink(TheConfig().init.view(), agent, error);
  put("/usr/sbin/fence_cmapsim", FenceScript(/*of_storage=*/false));
  // Install a stand-in for ping, because crm and the heuristics of a quorum device run it.
  constexpr char kPing[] = "/usr/bin/ping";
  const auto has_own = [&](const std::vector<PlannedFile>& files) {
    return std::ranges::any_of(files,
                               [](const auto& file) { return file.path.ends_with("bin/ping"); });
  };
  if ((!plan.cib.empty() || plan.qnetd >= 0) && !has_own(plan.files) &&
      !has_own(plan.nodes[static_cast<size_t>(node.index())].files)) {
    put(kPing, std::string("#!/bin/sh\nexec ") + agent + " ping \"$@\"\n");
  }
  if (plan.cib.empty()) return;
  for (const std::filesystem::path& path : std::vector<std::filesystem::path>(
           std::filesystem::directory_iterator("/usr/sbin", error), {})) {
    const std::string file = path.filename();
    if (file.starts_with("fence_") && !NeedsRealFenceAgent(plan, file))
      put(path, FenceScript(/*of_storage=*/false));
  }
  put("/usr/sbin/fence_cmapsim_storage", FenceScript(/*of_storage=*/true));
  for (const PlannedResource& resource : plan.resources) {
    if (resource.is_fence_device()) continue;
    put("/usr/lib/ocf/resource.d/cmapsim/" + StandInName(resource.agent), ResourceScript());
  }
}

int RunAgent(std::span<char* const> words) {
  if (words.empty()) return 2;
  if (words[0] == std::string_view("ping")) return RunPing(words.subspan(1));
  const ClusterPlan plan = DecodeScenario(ScenarioOf(TheMemory())).plan;
  if (words[0] == std::string_view("fence")) return RunFenceAgent(plan, words.subspan(1));
  return RunResourceAgent(plan, words.back());
}

PartFault AwaitFault(const ClusterPlan& plan, std::string_view id, std::string_view operation) {
  for (;; Sleep(kSecond)) {
    const size_t steps = TheCluster().steps_taken;
    const std::optional<size_t> step = StepOfFault(plan, steps, id, operation, Backend().OwnNode());
    if (step && *step < TheCluster().was_injected.size()) TheCluster().was_injected[*step] = true;
    const PartFault fault = FaultAfter(plan, steps, id, operation, Backend().OwnNode());
    if (!fault.hangs) return fault;
  }
}

int MachineNamed(const std::string& name) {
  const NodeAddress address = AddressOf(name, 0, 0);
  for (int node = 0; node < TheNodes().count && !name.empty(); ++node) {
    const Machine& machine = MachineAt(node);
    if (name == machine.name.data()) return node;
    for (size_t i = 0; i < static_cast<size_t>(machine.addresses); ++i) {
      if (address.name.empty() ? address.ip == machine.ips[i] : name == machine.names[i].data())
        return node;
    }
  }
  return -1;
}

bool Reaches(int machine) {
  return !TheNetwork().nodes[static_cast<size_t>(machine)].off &&
         !StatusOfNode(machine).is_killed && Has(ReachOf(Backend().OwnNode()), machine);
}

int CountHostsAnsweringPing(std::string_view hosts) {
  int count = 0;
  for (const std::string& host : SplitWords(hosts, " ,")) {
    if (MachineAt(Backend().OwnNode()).down) continue;
    const int machine = MachineNamed(host);
    count += machine < 0 || Reaches(machine) ? 1 : 0;
  }
  return count;
}

int RunTool(const std::vector<std::string>& words) {
  const auto child = Spawn({.words = words});
  return child ? ShellStatus(AwaitEnd(*child)) : kNotFound;
}

Nanos TimeOfDueMonitors(const ClusterPlan& plan, NodeSet running) {
  Nanos longest = 0;
  for (const PlannedResource& resource : plan.resources) {
    if ((running & plan.Where([&](int node) { return MayMonitorFailOn(plan, resource, node); })) !=
        0)
      longest = std::max(longest, resource.monitor);
  }
  return longest;
}

}  // namespace init
}  // namespace cmapsim
