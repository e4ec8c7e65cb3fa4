// A node's /dev/log. Its reader records each line, and follows the state of pacemaker.
#pragma once

#include "sim/init/node.h"

namespace cmapsim {
inline namespace init {

// /dev/log accepts lines from the return of this call until the node loses power.
// `follows_controller`: the run waits while pacemaker is busy.
void StartSystemLog(Node& node, bool follows_controller);
// The node's pacemaker has started, or has ended.
void NotePacemaker(int node, bool runs);

}  // namespace init
}  // namespace cmapsim
