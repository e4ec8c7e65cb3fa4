// The kinds of events of a cluster: EVENT(name, word in a trace, fields). A line of a trace has the
// numbers in this order, and then the strings behind a colon.
//
//   NUMBER(type, name)   always in the line
//   EXTRA(type, name)    left out if it is 0 and no other number follows
//   NUMBERS(name)        all further numbers
//   NAME(name, end)      a string of cmapsim or of the plan; `end` separates it from the next one
//   TEXT(name, end)      the same, but it may contain a secret of the CIB
//   DERIVED(name)        a string that is not in the line; ParseEvent computes it

// Events of the first process.
EVENT(RealTime, "real-time", )  // the run has real processes, on the machine's clock
EVENT(Delayed, "delayed", NUMBER(Nanos, duration))  // a busy machine has delayed a real process
EVENT(Formed, "formed", )      // the plan's time begins
EVENT(NotIdle, "not-idle", )   // time 0 is long overdue, because pacemaker is still busy
EVENT(Unformed, "unformed", )  // the nodes have formed no cluster, so time 0 never comes
// The first process gives only the index, and ReadEvent adds the rest.
EVENT(Step, "step", NUMBER(size_t, index) EXTRA(NodeSet, nodes) NAME(verb, ": ") NAME(details, ""))
EVENT(Missed, "missed", NUMBER(int, step))     // the phase that the step waited for did not come
// The step, or a part of it, has changed nothing. -1: it is about a field of the plan. A fault that
// was never injected has this event at the end.
EVENT(NoEffect, "no-effect", NUMBER(int, step) NUMBER(bool, is_partial) TEXT(why, ""))
// The node reaches these in both directions, and itself. Daemons need a link of their nodelists.
EVENT(Reach, "reach", NUMBER(NodeSet, nodes))
// The daemon stands still, or the whole node.
EVENT(Held, "held", NUMBER(Nanos, until) EXTRA(bool, is_frozen))
EVENT(Start, "start", )                 // the daemon starts
EVENT(Stop, "stop", )                   // a step asks the daemon to end
EVENT(Kill, "kill", )                   // the node loses its power
EVENT(End, "end", NUMBER(int, status))  // the daemon ends; `status` is that of wait(2)
EVENT(Log, "log", TEXT(line, ""))
// A line has the phase's name, or in old files its number.
EVENT(Phase, "phase", NUMBER(trace::Phase, phase))
// These nodes have one file of `once`.
EVENT(Twice, "twice", NUMBER(size_t, index) NUMBER(NodeSet, nodes))
// The nodes have sent so many in a second.
EVENT(Storm, "storm", NUMBER(uint64_t, datagrams))
EVENT(Spins, "spins", NUMBER(Nanos, duration) NUMBER(Spin, spin))
EVENT(Look, "look", )                       // all probes are asked what they see
EVENT(Calm, "calm", )                       // the last look was at a cluster that had recovered
EVENT(Restless, "restless", )               // the last look was at a cluster that had not recovered
EVENT(Unjudged, "unjudged", TEXT(why, ""))  // the run ends without a look
EVENT(Over, "over", )  // the nodes are switched off; of the later events only Keys count
// "KEY VALUE", each before a tab, after the node's reload with this number.
EVENT(Keys, "keys", NUMBER(int64_t, reload) NUMBER(bool, is_from_new_daemon) TEXT(keys, ""))
// The nodes get the file of a step `bad_reload`, or their earlier one back.
EVENT(BadFile, "bad-file", NUMBER(bool, is_in_place))
// The answer to that reload, and whether votequorum_getinfo says something else after it.
EVENT(BadReload, "bad-reload", NUMBER(bool, is_accepted) NUMBER(bool, changes_votes))
// It has changed this key. The value of a missing key is empty.
EVENT(KeyChange, "key-change", NAME(key, " ") TEXT(before, "\t") TEXT(after, ""))
// The daemon at a step `measure`. The sizes are bytes; `memory` is 0 if its heap cannot be read.
EVENT(Size, "size", NUMBER(int64_t, descriptors) NUMBER(int64_t, shared) NUMBER(int64_t, memory))
// What the preceding Log means (corosync_log.h).
EVENT(Says, "says", NUMBER(LogMeaning, meaning) NUMBER(trace::Phase, phase) NUMBER(uint32_t, message)
      NUMBER(uint32_t, received) NAME(name, " ") TEXT(line, ""))

// Events of the probe of a node. A process is a ProcessId.
EVENT(Watch, "watch", NUMBER(int64_t, process))  // a new probe begins
EVENT(Blind, "blind", )                          // the probe has ended
// The daemon has no quorum provider, so it is always quorate.
EVENT(NoProvider, "no-provider", )
EVENT(Quorum, "quorum", NUMBER(bool, is_quorate) NUMBER(NodeSet, members))
// The CPG group has synchronised.
EVENT(Ring, "ring", NUMBER(int64_t, leader) NUMBER(uint64_t, sequence) NUMBER(NodeSet, members))
EVENT(Left, "left", NUMBER(int64_t, process))
// A process joins by its own call, before its first message.
EVENT(Joins, "joins", NUMBER(int64_t, process))
EVENT(Meets, "meets", NUMBER(int64_t, process))  // a process enters the group with its node
EVENT(View, "view", NUMBERS(processes))          // the whole group, after Left, Joins and Meets
// Only a message that libcpg sends in parts has a size.
EVENT(Got, "got", NUMBER(int64_t, sender) NUMBER(int64_t, message) EXTRA(size_t, size))
EVENT(Broken, "broken", NUMBER(int64_t, sender))  // a message is not as it was sent
// After a Look, libcpg has given up a message that it sends in parts. The process tries it again.
EVENT(Unsent, "unsent", NUMBER(size_t, size))
// The answers to a Look: the last message, `runtime.members`, and the results of quorum_getquorate
// and votequorum_getinfo.
EVENT(Last, "last", NUMBER(int64_t, message))
EVENT(Cmap, "cmap", NUMBER(NodeSet, members))
EVENT(Answers, "answers", NUMBER(int, quorate) NUMBER(bool, has_quorate_flag) NUMBER(NodeSet, voters)
      NUMBER(int64_t, votes) NUMBER(int64_t, expected_votes))
// A link of knet during a look: the nodes that it connects, those to which it has gone up or down
// meanwhile, and for each node in how many intervals it has carried data there. Then what
// corosync_cfg_ring_status_get says of it.
EVENT(Link, "link", NUMBER(int, number) NUMBER(NodeSet, connected) NUMBER(NodeSet, changed)
      NUMBERS(uses) NAME(states, "\t") NAME(name, ""))

// Events of a step `call`. Rings and links are sets of bits: rings by their places among the peer's
// addresses, and links by their numbers.
// What corosync_cfg_node_status_get says of a peer, and which rings to it the network has whole and
// which cut, both ways.
EVENT(PeerStatus, "peer-status", NUMBER(int, peer) NUMBER(bool, is_refused) NUMBER(bool, is_reachable)
      NUMBER(uint32_t, enabled_links) NUMBER(uint32_t, connected_links) NUMBER(uint32_t, whole_rings)
      NUMBER(uint32_t, cut_rings))
// Before the tools of `tools` run on the node: the id of each node, and the same rings.
EVENT(Peer, "peer", NUMBER(int, peer) NUMBER(uint32_t, id) NUMBER(uint32_t, whole_rings)
      NUMBER(uint32_t, cut_rings))
// How many addresses corosync_cfg_get_node_addrs names for a peer, which of its rings they are, and
// which of all its rings have IPv4.
EVENT(PeerAddresses, "peer-addresses", NUMBER(int, peer) NUMBER(int, count) NUMBER(uint32_t, rings)
      NUMBER(uint32_t, ipv4_rings))

// Events of the processes of `join` and `leave`, which record each call and then its result.
#define IN_GROUP NUMBER(int64_t, process) NAME(group, "")
EVENT(Asks, "asks", IN_GROUP NUMBER(bool, joins) EXTRA(int, result))
// A change of the group. The list has those that left, those that joined, and then the members.
EVENT(Sees, "sees", IN_GROUP NUMBER(bool, lists_nodes) NUMBER(size_t, left) NUMBER(size_t, joined)
      NUMBERS(processes))
EVENT(Sends, "sends", IN_GROUP NUMBER(int64_t, message))
// The message 0 is damaged, or belongs to another group.
EVENT(Hears, "hears", IN_GROUP NUMBER(int64_t, sender) NUMBER(int64_t, message))
#undef IN_GROUP

// Events of the plan's commands and requests.
#define OF_COMMAND NUMBER(Source, source) NUMBER(int, index)
EVENT(Runs, "runs", OF_COMMAND)  // a program or an oracle begins
EVENT(Output, "output", OF_COMMAND TEXT(line, ""))
// This error line may name a missing program.
EVENT(Complaint, "complaint", OF_COMMAND TEXT(line, ""))
EVENT(Status, "status", OF_COMMAND NUMBER(int, status))
EVENT(Crash, "crash", OF_COMMAND NUMBER(int, signal) TEXT(program, ""))
// Another command has sent this signal.
EVENT(Signal, "signal", OF_COMMAND NUMBER(int, signal) TEXT(program, ""))
// corosync refuses a reload or an initial key.
EVENT(Refused, "refused", OF_COMMAND NAME(error, ""))
EVENT(Effect, "effect", NUMBER(CommandEffect, effect) EXTRA(int, signal) TEXT(key, ""))
// A command has given an option of `quorum` this value in corosync.conf, or kRemovedValue.
EVENT(QuorumOption, "quorum-option", NAME(name, " ") TEXT(value, ""))
#undef OF_COMMAND

// Events of power, fencing and resources. `is_asked`: a step `run` has asked for the reset.
EVENT(Power, "power", NUMBER(PowerCause, cause) NUMBER(int, by) EXTRA(bool, is_asked)
      TEXT(program, ""))       // the cause of the Kill that follows
EVENT(Boot, "boot", )          // the node comes back by itself
EVENT(Shutdown, "shutdown", )  // the node's programs are asked to end, before the Stop
// Events of the agents. If fencing fails, the reason follows the device.
EVENT(Fence, "fence", NUMBER(int, target) NUMBER(FenceEffect, effect) EXTRA(bool, is_asked)
      TEXT(device, ""))
EVENT(Resource, "resource", NUMBER(ResourceChange, change) NUMBER(int64_t, instance)
      NUMBER(int64_t, most) NUMBER(int64_t, most_promoted) NAME(id, ""))
EVENT(Rest, "rest", NUMBER(trace::Rest, rest))  // the last look at power and resources
EVENT(SystemLog, "syslog", TEXT(line, ""))
// What pacemaker and sbd say in the system log (pacemaker_log.h).
EVENT(Coordinator, "dc", NUMBER(bool, is_it))
EVENT(FenceWanted, "wanted", NUMBER(int, target) EXTRA(FenceReason, reason) TEXT(why, ""))
EVENT(FenceDeclined, "declined", TEXT(why, ""))
EVENT(FenceRequest, "request", NUMBER(int, target) NUMBER(int, client))  // `client` is a process id
// The fencer waits so long, and then takes the target to be reset by its watchdog.
EVENT(AwaitsWatchdog, "awaits-watchdog", NUMBER(int, target) NUMBER(Nanos, duration))
EVENT(FenceResult, "fenced", NUMBER(int, target) NUMBER(bool, succeeds) TEXT(why, ""))
EVENT(OperationFails, "fails", NAME(operation, " ") NAME(instance, " ") TEXT(result, "")
      DERIVED(id))                  // the resource of the instance
EVENT(Unresponsive, "unresponsive", NAME(program, ""))  // pacemakerd kills this child, which hangs
EVENT(PoisonPill, "pill", )         // sbd has read on its disk that it must reset the node
EVENT(SbdStaysOut, "stays-out", )   // sbd has found a poison pill at its start
EVENT(SbdTimesOut, "start-timeout", NUMBER(Nanos, timeout))  // systemd has ended the start of sbd

// Events of the judge.
EVENT(ReachedFrom, "reached-from", NAME(id, ""))  // the clients of the resource are on this host
// The resource has the promotion scores of the generic stand-in.
EVENT(Assumed, "assumed", NAME(id, ""))
EVENT(Name, "name", NAME(name, ""))  // the node's name, in a stored trace
EVENT(Finding, "finding", NUMBER(NodeSet, nodes) NAME(id, " ") TEXT(text, ""))
// The plan or votequorum(5) allows this finding.
EVENT(Allowed, "allowed", NAME(id, " ") TEXT(text, ""))
// A line that belongs to the preceding finding.
EVENT(Report, "report", EXTRA(bool, is_stack_frame) EXTRA(int, process) TEXT(line, ""))
EVENT(Remark, "remark", TEXT(text, ""))
// These clauses, with commas between them, have no full verdict from here on.
EVENT(LeftOut, "left-out", NUMBER(NotJudgedReason, omission) NAME(clauses, " ") TEXT(what, "\t") TEXT(why, ""))
// In the end the resource runs nowhere, or is promoted nowhere. `has_failed` is part of format 1.
EVENT(Stopped, "stopped", NUMBER(bool, is_fence_device) NUMBER(bool, has_failed) NAME(id, ""))
// In the end a failure bans the resource from these nodes, or has another effect there, until
// somebody cleans up.
EVENT(NeedsCleanup, "needs-cleanup", NUMBER(NodeSet, nodes) EXTRA(bool, is_ban) NAME(id, ""))
