// The first process of a world. The outside (sim/world/world.cc) starts it as one of
//
//   cmapsim-first [PROGRAM ARGUMENT...]     # ARGUMENT: from argv[0] on
//   cmapsim-cluster
//   cmapsim-real-cluster                    # without the kernel: real/real_nodes.h
//
// Under another name it is also the agent of pacemaker (sim/cluster/init/agents/agents.h).
//
// Its calls are caught like those of every process of the world, but they cost no virtual time.
#include <cstdlib>
#include <string_view>

#include "sim/cluster/init/agents/agents.h"
#include "sim/cluster/init/cluster_steps.h"
#include "sim/cluster/init/real/real_nodes.h"
#include "sim/init/program/corosync_service.h"
#include "sim/init/program/program_init.h"

int main(int argc, char** argv) {
  const std::string_view role = argv[0];
  if (role == "cmapsim-cluster") return cmapsim::RunClusterSteps();
  if (role == cmapsim::kAgentProgram) return cmapsim::RunAgent({argv + 1, argv + argc});
  if (role == "cmapsim-real-cluster") return cmapsim::RunRealCluster();
  if (role == cmapsim::kRealAgentProgram) return cmapsim::RunRealAgent({argv + 1, argv + argc});
  if (role == cmapsim::kCorosyncRole && argc == 3) {
    return cmapsim::ServeCorosync(std::atoi(argv[1]), std::atoi(argv[2]));
  }
  // Skips the exit handlers: each run from a snapshot would repeat them, and restore their pages.
  std::_Exit(cmapsim::RunWithProgram(argv + 1));
}
