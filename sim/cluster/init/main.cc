// The first process of a world with a cluster. The outside (sim/world/world.cc) starts it as one of
//
//   cmapsim-cluster
//   cmapsim-real-cluster                    # without the kernel: real/real_nodes.h
//
// Under another name it is also the agent of pacemaker (agents/agents.h), or the first process of a
// program's world (sim/world/init/program/program_init.h).

#include <sys/stat.h>

#include <string_view>

#include "sim/cluster/init/agents/agents.h"
#include "sim/cluster/init/cluster_steps.h"
#include "sim/cluster/init/real/real_nodes.h"
#include "sim/world/init/program/program_init.h"
#include "sim/world/sandbox/processes.h"

int main(int argc, char** argv) {
  const std::string_view role = argv[0];
  if (role == "cmapsim-cluster" || role == "cmapsim-real-cluster") umask(cmapsim::kWorldUmask);
  if (role == "cmapsim-cluster") return cmapsim::RunClusterSteps();
  if (role == cmapsim::kAgentProgram) return cmapsim::RunAgent({argv + 1, argv + argc});
  if (role == "cmapsim-real-cluster") return cmapsim::RunRealCluster();
  if (role == cmapsim::kRealAgentProgram) return cmapsim::RunRealAgent({argv + 1, argv + argc});
  return cmapsim::RunFirstProcess(argc, argv);
}
