// cmapsim's resource agent and fence agent. Scripts on the nodes execute the program of the first
// process under the name kAgentProgram, with one of
//
//   resource ACTION                        # as OCF says
//   fence [-o ACTION] [-n NODE]            # or lines NAME=VALUE on standard input
#pragma once

#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "sim/cluster/plan/part_faults.h"
#include "sim/world/init/node.h"
#include "sim/world/init/simulated_nodes.h"

namespace cmapsim {
inline namespace init {

// Writes the agents' scripts. With a CIB, they also replace each fence agent that is not kept real.
void InstallAgents(const ClusterPlan& plan, const Node& node);
// Whether an instance of the resource has started on the node, and has not failed since.
[[nodiscard]] bool RunsResource(const Node& node, const std::string& id);
// Makes the resource fail on the node, for a step `fail`: the next monitor finds it not running.
void CrashResource(const Node& node, const std::string& id);

// How long to wait for the monitors that may fail because of the present state of power, links and
// storage, though no step names their resource. 0: there is none. `running`: nodes with a daemon.
[[nodiscard]] Nanos TimeOfDueMonitors(const ClusterPlan& plan, NodeSet running);

// The agents' main function: `words[0]` selects the fence agent, a substitute for ping(8), or the
// resource agent. Returns the exit status.
[[nodiscard]] int RunAgent(std::span<char* const> words);
// Performs an OCF action on the resource that the environment names. Returns the exit status.
[[nodiscard]] int RunResourceAgent(const ClusterPlan& plan, const std::string& action);
// Performs the action that the options or standard input ask for. Returns the exit status.
[[nodiscard]] int RunFenceAgent(const ClusterPlan& plan, std::span<char* const> words);

// The XML for the fence agent's action `metadata`. `of_storage`: it fences storage, not power.
[[nodiscard]] std::string FenceMetadata(bool of_storage);
// Returns the plan's fault for this operation of `id`, after waiting for as long as it hangs.
[[nodiscard]] PartFault AwaitFault(const ClusterPlan& plan, std::string_view id,
                                   std::string_view operation);
// The machine with this name or address. -1: the world has none.
[[nodiscard]] int MachineNamed(const std::string& name);
// Whether the machine with this index has power, and the caller's node can talk to it.
[[nodiscard]] bool Reaches(int machine);
// How many of these names and addresses, with spaces or commas between them, would answer a ping.
[[nodiscard]] int CountHostsAnsweringPing(std::string_view hosts);
// Runs a program on the agent's standard input and output, and returns its exit status.
[[nodiscard]] int RunTool(const std::vector<std::string>& words);

}  // namespace init
}  // namespace cmapsim
