// The fields of a step: one row for each. FormatPlan writes them in this order. operations.inc says
// which operations take a field.
//
// CMAPSIM_FIELD(enumerator, name, member, form, written, help)
//   member   where `step` keeps the value
//   form     how the value stands in a text (yaml/plan_forms.h)
//   written  whether FormatPlan writes it: if it is not the default, or if readers expect to see it
//   help     what editors show, from the JSON Schema; may be empty

// NOLINTBEGIN(bugprone-branch-clone): rows may have equal columns
CMAPSIM_FIELD(kBy, "by", step.by, Word("actor", kActors), step.by != Actor::kClient,
    "Who performs the step: `client`, `peer` (another client) or `service`.")
CMAPSIM_FIELD(kPeer, "peer", step.peer, Number(0, kMaxPeer), step.peer != 0,
    "The number of the peer. The default, peer 0, is always connected.")
CMAPSIM_FIELD(kAfter, "after", step.after_ns, Duration(), step.after_ns,
    "How long to wait before executing the step.")
CMAPSIM_FIELD(kAction, "action", step.action, Word("action", ServiceActionNames()), true, "")
CMAPSIM_FIELD(kOrderly, "orderly", step.orderly, Truth(), step.orderly,
    "Whether `kill` shuts a real service down with SIGTERM.")
CMAPSIM_FIELD(kConnection, "connection", step.connection, Number(0, kMaxSlot),
    step.connection != 0 || !step.raw_handle, "The number of the slot that holds the connection handle; 0 by default.")
CMAPSIM_FIELD(kHandle, "handle", step.raw_handle, Handle(), step.raw_handle,
    "A raw number to pass instead of the handle that is stored in the slot.")
CMAPSIM_FIELD(kTracker, "tracker", step.tracker, Number(0, kMaxSlot),
    step.tracker != 0 || !step.raw_track, "The number of the slot that holds the tracker handle; 0 by default.")
CMAPSIM_FIELD(kTrackHandle, "track_handle", step.raw_track, Handle(), step.raw_track,
    "A raw number to pass instead of the handle that is stored in the slot.")
CMAPSIM_FIELD(kIterator, "iterator", step.iterator, Number(0, kMaxSlot),
    step.iterator != 0 || !step.raw_iterator, "The number of the slot that holds the iterator handle; 0 by default.")
CMAPSIM_FIELD(kIterHandle, "iter_handle", step.raw_iterator, Handle(), step.raw_iterator,
    "A raw number to pass instead of the handle that is stored in the slot.")
// The service changes one of its maps. A client may ask for any number.
CMAPSIM_FIELD(kMap, "map", step.by == Actor::kService ? step.map : step.mode,
    step.by == Actor::kService ? kKnownMap : kKnownMap.OrNumber(),
    step.by != Actor::kService || step.map != MapOfKey(*step.key), "The name or number of the map.")
CMAPSIM_FIELD(kMode, "mode", step.mode,
    Word("mode", DispatchModeNames(), kDispatchOne).OrNumber(), true,
    "The dispatch mode; ONE by default.")
CMAPSIM_FIELD(kKey, "key", step.key, OrNull(Key()), step.key || step.op != Op::kIterInit, "")
CMAPSIM_FIELD(kValue, "value", step.value, Own(), true, "")
CMAPSIM_FIELD(kBuffer, "buffer", step.buffer_size, OrNull(Number(0U, kMaxBufferSize)),
    step.buffer_size, "The size of the buffer that is passed to cmap_get. An `iter_next` step with this field also reads the value of the returned key.")
// `null` sets null_value_len.
CMAPSIM_FIELD(kValueLen, "value_len", step.value_len, Number<uint64_t>(),
    step.value_len || step.null_value_len,
    "If null, NULL is passed for this argument. In a `get` step, a number is the initial value of *value_len.")
CMAPSIM_FIELD(kType, "type", step.null_type, Null(), step.null_type, "If null, NULL is passed for this argument.")
CMAPSIM_FIELD(kTrack, "track", step.track, TrackMask(), true, "The kinds of changes to track.")
CMAPSIM_FIELD(kNotify, "notify", step.null_notify, Null(), step.null_notify, "If null, NULL is passed for this argument.")
CMAPSIM_FIELD(kContext, "context", step.context, Number<uint64_t>(), true, "")
CMAPSIM_FIELD(kDuration, "duration", step.duration_ns, Duration(), true, "")
CMAPSIM_FIELD(kTimeout, "timeout", step.duration_ns, Timeout(), true,
    "The timeout, in whole milliseconds.")
CMAPSIM_FIELD(kOutput, "output", step.null_output, Null(), step.null_output, "If null, NULL is passed for this argument.")
CMAPSIM_FIELD(kOnCallback, "on_callback", step.on_callback, Own(), !step.on_callback.empty(),
    "The steps that the callback or signal handler executes.")
CMAPSIM_FIELD(kTask, "task", step.task, Number(1, kMaxTask), true, "")
CMAPSIM_FIELD(kSignal, "signal", step.signal, Signal(), true, "")
CMAPSIM_FIELD(kRestart, "restart", step.restart, Truth(), step.restart, "Whether the handler is installed with SA_RESTART.")
CMAPSIM_FIELD(kOnSignal, "on_signal", step.on_callback, Own(), !step.on_callback.empty(),
    "The steps that the callback or signal handler executes.")
CMAPSIM_FIELD(kUser, "user", step.user, Number(0U, kMaxId), step.user != 0,
    "The effective user id with which the client connects.")
CMAPSIM_FIELD(kGroup, "group", step.group, Number(0U, kMaxId), step.group != 0,
    "The effective group id with which the client connects.")
CMAPSIM_FIELD(kName, "name", step.name, Name{kMaxProcessName}, !step.name.empty(),
    "The process name of the peer.")
CMAPSIM_FIELD(kProcess, "process", step.peer, Number(0, kMaxPeer), step.peer != 0,
    "The number of the process in a CPG group; 0 by default.")
CMAPSIM_FIELD(kNode, "node", step.node, Number(1U, UINT32_MAX), true, "")
CMAPSIM_FIELD(kNodes, "nodes", step.partitions, Partitions(), true,
    "The node ids of each partition, such as [[2], [1, 3]]. Omitted nodes form one more partition.")
CMAPSIM_FIELD(kCpgGroup, "cpg_group", step.bytes, Bytes{kMaxGroupName}, true,
    "The name of a CPG group. \\xNN stands for one byte.")
CMAPSIM_FIELD(kMessage, "message", step.bytes, Bytes{kMaxMessageSize}, true,
    "A CPG message. \\xNN stands for one byte.")
CMAPSIM_FIELD(kStatus, "status", step.joined, Joined(), true, "")
CMAPSIM_FIELD(kAddress, "address", step.name, Name{kMaxAddress}, !step.name.empty(),
    "The address of the node.")
CMAPSIM_FIELD(kKeys, "keys", step.keys, Own(), !step.keys.empty(),
    "Keys to add or change in corosync.conf.")
CMAPSIM_FIELD(kDeleted, "deleted", step.deleted, Own(), !step.deleted.empty(),
    "Keys to remove from corosync.conf.")
CMAPSIM_FIELD(kOptional, "optional", step.optional, Truth(), step.optional,
    "If true, it is not an error if the step is never executed.")
// NOLINTEND(bugprone-branch-clone)
