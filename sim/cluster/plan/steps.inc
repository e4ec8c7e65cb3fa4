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
     "Partitions these nodes from the others, and ends earlier cuts. `[[a, b], [c], [d]]` creates "
     "these partitions; unnamed nodes form one more. With `and` or `from`, it only adds a cut of "
     "those links.")
STEP(Heal, "heal", kLinks, kJustifiesMembership | kRestoresLinks, nodes, ENDS,
     "Restores their links and interfaces.")
STEP(Latency, "latency", kLinks, kIsFailure, duration, ON ENDS, "Sets the delay of each datagram.")
STEP(Jitter, "jitter", kLinks, kIsFailure, duration, ON ENDS, "Sets the longest random delay.")
STEP(Loss, "loss", kLinks, kIsFailure | kLosesShare, share_ppm, ON ENDS, "Sets the packet loss.")
STEP(Mtu, "mtu", kLinks, kIsFailure, mtu_bytes, ON ENDS,
     "Links silently drop larger packets. No packet exceeds 1500 bytes.")
STEP(Rate, "rate", kLinks, kIsFailure, bits_per_second, ON ENDS,
     "Limits the bandwidth, such as to `2Mbit`, and drops what would queue for over 200 ms.")
STEP(Down, "down", kInterface, kIsFailure, nodes, ,
     "The interface loses its addresses, as with `ifdown`.")
STEP(Kill, "kill", kMachine, kIsFailure | kEndsSilently, nodes, MAY("unsynced", loses_unsynced),
     "The power fails: all processes end without notifying any peer. With `unsynced: lost`, files "
     "revert to their last sync.")
STEP(Stop, "stop", kDaemon, kIsFailure | kLeavesCleanly, nodes, ,
     "corosync gets SIGTERM, and leaves the cluster. With `cib`, pacemaker, the plan's `programs`, "
     "sbd and the quorum device end first, in this order.")
STEP(KillCorosync, "kill_corosync", kDaemon, kIsFailure | kKillsDaemon, nodes, ,
     "Only corosync gets SIGKILL. The node and its programs keep running.")
STEP(KillProgram, "kill_program", kDaemon, kJustifiesFencing, program, ON,
     "All processes of the Nth of the node's `programs` get SIGKILL; the common ones come first.")
STEP(Start, "start", kMachine, kIsFailure | kStartsDaemon, nodes,
     MAY("corosync", sections) MAY("build", build),
     "Starts corosync unless it is running, and what `kill_program` has killed. `corosync` and `build` "
     "reconfigure the node first.")
STEP(Freeze, "freeze", kMachine, kIsFailure | kSuspends, nodes, NEEDS("for", duration),
     "Nothing runs on the node, but its clock advances.")
STEP(Pause, "pause", kDaemon, kIsFailure | kSuspends, nodes, NEEDS("for", duration),
     "Only corosync is suspended.")
STEP(Clock, "clock", kMachine, kJustifiesFencing, nodes, NEEDS("by", jump),
     "The date jumps, such as by `-1h`. Waits in progress keep their length.")
STEP(Reload, "reload", kDaemon, kReloadsSections, sections, ON,
     "Adds the sections to `corosync.conf`, where the value `null` removes a setting or a section. The first running "
     "node asks all to reload.")
STEP(Rejoin, "rejoin", kDaemon, kNeedsTalk, nodes, MAY("by", by_cpg_leave),
     "The test process is killed, or leaves the CPG group, and a new one joins.")
STEP(Say, "say", kDaemon, kNeedsTalk, messages, ON MAY("size", message_bytes),
     "The test process sends so many CPG messages, by default of many sizes.")
STEP(Run, "run", kMachine, kIsCommand, command, ON MAY("prints", prints) MAY("status", status),
     "Runs a shell command, by default on the first node. `prints` and `status` state the expected "
     "result.")
STEP(Add, "add", kNodelist, kIsFailure | kListsNodes, nodes, ,
     "Adds them to every nodelist, reloads the running nodes, and starts their corosync.")
STEP(Remove, "remove", kNodelist, kIsFailure, nodes, ,
     "Stops their corosync, then removes them from every nodelist, and reloads the others.")
STEP(Call, "call", kDaemon, kIsCommand, calls, ON,
     "A new process calls functions of corosync's libraries, by default on the first node.")
STEP(Reset, "reset", kMachine, kIsFailure, nodes, , "The power fails, and the node boots again.")
STEP(Fail, "fail", kPart, kJustifiesFencing, part, OF_PART,
     "A resource dies once, which the next monitor detects. A fence device, a disk, or the named "
     "operation of a resource starts returning errors.")
STEP(Hang, "hang", kPart, kJustifiesFencing, part, OF_PART,
     "The operations of a resource or a fence device, or the reads and writes of a disk, never end.")
STEP(Slow, "slow", kPart, kJustifiesFencing, part, OF_PART NEEDS("by", duration),
     "Operations, or reads and writes, take that much longer.")
STEP(Repair, "repair", kPart, 0, part, OF_PART, "Operations, or reads and writes, work again.")
STEP(Join, "join", kDaemon, kNeedsTalk | kChangesGroup, group, ON MAY("process", process),
     "One of eight further test processes of the node joins this CPG group, on a connection of its "
     "own. It sends a message at each change of the group.")
STEP(Leave, "leave", kDaemon, kNeedsTalk | kChangesGroup, group,
     ON MAY("process", process) MAY("by", by_cpg_finalize), "It leaves this group, and stays in its others.")
STEP(Measure, "measure", kDaemon, 0, nodes, MAY("rounds", rounds),
     "Waits until the cluster has recovered, and records the size of their daemons for "
     "`daemon.growth`. With `rounds`, this step and those since the last `measure` run N times.")
STEP(BadReload, "bad_reload", kDaemon, 0, sections, ,
     "Waits until the cluster has recovered, and reloads with sections that corosync must refuse. "
     "Then the files are as before, and `reload.keys` judges what has changed.")

#undef ON
#undef ENDS
#undef OF_PART
#undef STEP
