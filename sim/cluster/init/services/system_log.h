// A node's /dev/log. Its reader records each line, and follows the state of pacemaker.
#pragma once

#include "sim/world/init/node.h"

namespace cmapsim {
inline namespace init {

// Creates the node's /dev/log and forks its reader, which runs until the node loses power.
// `follows_controller`: the run waits while pacemaker is busy.
void StartSystemLog(Node& node, bool follows_controller);
// Updates the shared ClusterState when the node's pacemaker has started (`runs`) or ended.
void NotePacemaker(int node, bool runs);

}  // namespace init
}  // namespace cmapsim
