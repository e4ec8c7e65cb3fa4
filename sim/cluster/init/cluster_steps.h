// Takes a cluster of real daemons through the steps of its plan. It judges nothing: the world's
// trace gets the events (sim/cluster/trace/events.h).
//
// A run has five stages:
// 1. Preparing: the plan's files, certificates and sbd disks are made.
// 2. Forming: the daemons start, until all are one membership and pacemaker is idle. The plan's
//    time begins with `Formed`. After `Unformed`, stage 5 follows.
// 3. Steps: each waits for its moment, and is taken. A checkpoint can be taken before any of them.
// 4. Looking: the run waits until power and resources are at rest, and no daemon changes its phase.
//    Then `Look` asks each probe what it sees; a change meanwhile repeats the look. The stage ends
//    with `Calm` and the plan's oracles, with `Restless`, or with `Unjudged` if the links do not
//    let a cluster recover.
// 5. Switching off: daemons that have reloaded start once more, so that their keys can be compared.
//
// Each wait of the stages 1 to 4 reads the daemons' logs and reaps children. At each tick it also
// attends to power and services. A storm of datagrams ends the run at once.
#pragma once

namespace cmapsim {
inline namespace init {

// Runs all five stages in the first process. Returns the exit status: 0, whatever corosync does.
[[nodiscard]] int RunClusterSteps();

}  // namespace init
}  // namespace cmapsim
