// The steps of a cluster's plan. The parser, the formatter, the schema, `cmapsim explain` and
// docs/clusters/reference/cluster-plans.md come from these rows; `bazel run //docs:write_schemas`
// writes the two files. The effect of a step is in sim/cluster/init.
//
//   STEP(Verb, name, target, properties, the field behind its name, further fields, help)
//
// A further field is MAY(name, field) or NEEDS(name, field), with a field of step_fields.inc.

#define ON MAY("on", nodes)
#define ENDS MAY("from", others) MAY("and", others) MAY("ring", ring)
#define OF_PART ON MAY("operation", operation)

STEP(Cut, "cut", kLinks, kJustifiesMembership | kCutsLinks, nodes, ENDS,
     "Separates these nodes from the others, replacing any earlier cuts. `[[a, b], [c], [d]]` "
     "creates several partitions, and any nodes that it omits form one more. With `and` or `from`, "
     "the step cuts only the selected links, and earlier cuts remain.")
STEP(Heal, "heal", kLinks, kJustifiesMembership | kRestoresLinks, nodes, ENDS,
     "Restores the links and network interfaces of these nodes.")
STEP(Latency, "latency", kLinks, kIsFailure, duration, ON ENDS, "Sets the delay of each datagram.")
STEP(Jitter, "jitter", kLinks, kIsFailure, duration, ON ENDS,
     "Sets the maximum random delay that is added to each datagram.")
STEP(Loss, "loss", kLinks, kIsFailure | kLosesShare, share_ppm, ON ENDS,
     "Sets the packet loss rate.")
STEP(Mtu, "mtu", kLinks, kIsFailure, mtu_bytes, ON ENDS,
     "Makes the links silently drop packets above this size. No packet is ever larger than 1500 "
     "bytes.")
STEP(Rate, "rate", kLinks, kIsFailure, bits_per_second, ON ENDS,
     "Limits the bandwidth, for example to `2Mbit`. Packets that would be queued for over 200 ms "
     "are dropped.")
STEP(Down, "down", kInterface, kIsFailure, nodes, ,
     "Takes the network interface down and removes its addresses, like `ifdown`.")
STEP(Kill, "kill", kMachine, kIsFailure | kEndsSilently, nodes, MAY("unsynced", loses_unsynced),
     "Cuts the node's power, so that all its processes stop without notifying their peers. With "
     "`unsynced: lost`, file data that was not synced is lost.")
STEP(Stop, "stop", kDaemon, kIsFailure | kLeavesCleanly, nodes, ,
     "Sends SIGTERM to corosync, which leaves the cluster cleanly. If the plan has a `cib`, the "
     "step first stops pacemaker, the plan's `programs`, sbd and the quorum device, in that order.")
STEP(KillCorosync, "kill_corosync", kDaemon, kIsFailure | kKillsDaemon, nodes, ,
     "Sends SIGKILL to corosync. The node and its other programs keep running.")
STEP(KillProgram, "kill_program", kDaemon, kJustifiesFencing, program, ON,
     "Sends SIGKILL to all processes of the Nth command in `programs`. The numbering starts with "
     "the plan's top-level `programs` and continues with those of the node.")
STEP(Start, "start", kMachine, kIsFailure | kStartsDaemon, nodes,
     MAY("corosync", sections) MAY("build", build),
     "Starts corosync if it is not running, and restarts programs that `kill_program` killed. "
     "The fields `corosync` and `build` select new settings and another build for the node.")
STEP(Freeze, "freeze", kMachine, kIsFailure | kSuspends, nodes, NEEDS("for", duration),
     "Suspends the whole node. Its clock keeps running.")
STEP(Pause, "pause", kDaemon, kIsFailure | kSuspends, nodes, NEEDS("for", duration),
     "Suspends only corosync.")
STEP(Clock, "clock", kMachine, kJustifiesFencing, nodes, NEEDS("by", jump),
     "Shifts the node's wall clock, for example by `-1h`. Sleeps and timeouts that are already in "
     "progress are not affected.")
STEP(Reload, "reload", kDaemon, kReloadsSections, sections, ON,
     "Adds the sections to `corosync.conf`, and then makes the first running node request a "
     "cluster-wide reload. The value `null` removes a setting or a section.")
STEP(Rejoin, "rejoin", kDaemon, kNeedsTalk, nodes, MAY("by", by_cpg_leave),
     "Replaces the CPG test process. The old process is killed or leaves the group, and a new one "
     "joins.")
STEP(Say, "say", kDaemon, kNeedsTalk, messages, ON MAY("size", message_bytes),
     "Makes the test process send N CPG messages. Their sizes vary unless `size` is given.")
STEP(Run, "run", kMachine, kIsCommand, command, ON MAY("prints", prints) MAY("status", status),
     "Runs a shell command, by default on the first node. `prints` is a string that the output "
     "must contain, and `status` is the expected exit status.")
STEP(Add, "add", kNodelist, kIsFailure | kListsNodes, nodes, ,
     "Adds these nodes to every nodelist, reloads the configuration on the running nodes, and "
     "starts corosync on the new nodes.")
STEP(Remove, "remove", kNodelist, kIsFailure, nodes, ,
     "Stops corosync on these nodes, removes them from every nodelist, and reloads the "
     "configuration on the other nodes.")
STEP(Call, "call", kDaemon, kIsCommand, calls, ON,
     "Calls functions of corosync's libraries from a new process, by default on the first node.")
STEP(Reset, "reset", kMachine, kIsFailure, nodes, , "Cuts the node's power, and boots it again.")
STEP(Fail, "fail", kPart, kJustifiesFencing, part, OF_PART,
     "Crashes a resource once; its next monitor operation detects the crash. If the step names a "
     "fence device, a disk or an `operation`, the failure persists until a `repair` step.")
STEP(Hang, "hang", kPart, kJustifiesFencing, part, OF_PART,
     "Makes the operations of a resource or fence device hang. For a disk, reads and writes hang.")
STEP(Slow, "slow", kPart, kJustifiesFencing, part, OF_PART NEEDS("by", duration),
     "Delays the operations of a resource or fence device, or the reads and writes of a disk.")
STEP(Repair, "repair", kPart, 0, part, OF_PART, "Undoes `fail`, `hang` and `slow`.")
STEP(Join, "join", kDaemon, kNeedsTalk | kChangesGroup, group, ON MAY("process", process),
     "Makes an additional test process join this CPG group. Each node has eight such processes, "
     "with separate connections. Each process sends a message whenever the group changes.")
STEP(Leave, "leave", kDaemon, kNeedsTalk | kChangesGroup, group,
     ON MAY("process", process) MAY("by", by_cpg_finalize),
     "Removes a test process from a CPG group that it entered in a `join` step. The process stays "
     "in its other groups.")
STEP(Measure, "measure", kDaemon, 0, nodes, MAY("rounds", rounds),
     "Waits until the cluster has recovered, then records corosync's resource usage on these "
     "nodes for `daemon.growth`. With `rounds`, this step and all steps since the previous "
     "`measure` are executed N times.")
STEP(BadReload, "bad_reload", kDaemon, 0, sections, ,
     "Waits until the cluster has recovered, then adds invalid sections to `corosync.conf` and "
     "requests a reload, which corosync must reject. Afterwards the files are restored. The clause "
     "`reload.keys` checks what the reload changed.")

#undef ON
#undef ENDS
#undef OF_PART
#undef STEP
