// The fields of a step: one row for each. FormatPlan writes them in this order. operations.inc says
// which operations take a field.
//
// CMAPSIM_FIELD(enumerator, name, member, form, written)
//   member   where `step` keeps the value
//   form     how the value stands in a text (yaml/plan_forms.h)
//   written  whether FormatPlan writes it: if it is not the default, or if readers expect to see it

// NOLINTBEGIN(bugprone-branch-clone): rows may have equal columns
CMAPSIM_FIELD(kBy, "by", step.by, Word("actor", kActors), step.by != Actor::kClient)
CMAPSIM_FIELD(kPeer, "peer", step.peer, Number(0, kMaxPeer), step.peer != 0)
CMAPSIM_FIELD(kAfter, "after", step.after_ns, Duration(), step.after_ns)
CMAPSIM_FIELD(kAction, "action", step.action, Word("action", ServiceActionNames()), true)
CMAPSIM_FIELD(kConnection, "connection", step.connection, Number(0, kMaxSlot),
    step.connection != 0 || !step.raw_handle)
CMAPSIM_FIELD(kHandle, "handle", step.raw_handle, Handle(), step.raw_handle)
CMAPSIM_FIELD(kTracker, "tracker", step.tracker, Number(0, kMaxSlot),
    step.tracker != 0 || !step.raw_track)
CMAPSIM_FIELD(kTrackHandle, "track_handle", step.raw_track, Handle(), step.raw_track)
CMAPSIM_FIELD(kIterator, "iterator", step.iterator, Number(0, kMaxSlot),
    step.iterator != 0 || !step.raw_iterator)
CMAPSIM_FIELD(kIterHandle, "iter_handle", step.raw_iterator, Handle(), step.raw_iterator)
// The service changes one of its maps. A client may ask for any number.
CMAPSIM_FIELD(kMap, "map", step.by == Actor::kService ? step.map : step.mode,
    step.by == Actor::kService ? kKnownMap : kKnownMap.OrNumber(),
    step.by != Actor::kService || step.map != MapOfKey(*step.key))
CMAPSIM_FIELD(kMode, "mode", step.mode,
    Word("mode", DispatchModeNames(), kDispatchOne).OrNumber(), true)
CMAPSIM_FIELD(kKey, "key", step.key, OrNull(Key()), step.key || step.op != Op::kIterInit)
CMAPSIM_FIELD(kValue, "value", step.value, Own(), true)
CMAPSIM_FIELD(kBuffer, "buffer", step.buffer_size, OrNull(Number(0U, kMaxBufferSize)),
    step.buffer_size)
// `null` sets null_value_len.
CMAPSIM_FIELD(kValueLen, "value_len", step.value_len, Number<uint64_t>(),
    step.value_len || step.null_value_len)
CMAPSIM_FIELD(kType, "type", step.null_type, Null(), step.null_type)
CMAPSIM_FIELD(kTrack, "track", step.track, TrackMask(), true)
CMAPSIM_FIELD(kNotify, "notify", step.null_notify, Null(), step.null_notify)
CMAPSIM_FIELD(kContext, "context", step.context, Number<uint64_t>(), true)
CMAPSIM_FIELD(kDuration, "duration", step.duration_ns, Duration(), true)
CMAPSIM_FIELD(kTimeout, "timeout", step.duration_ns, Timeout(), true)
CMAPSIM_FIELD(kOutput, "output", step.null_output, Null(), step.null_output)
CMAPSIM_FIELD(kOnCallback, "on_callback", step.on_callback, Own(), !step.on_callback.empty())
CMAPSIM_FIELD(kTask, "task", step.task, Number(1, kMaxTask), true)
CMAPSIM_FIELD(kSignal, "signal", step.signal, Signal(), true)
CMAPSIM_FIELD(kRestart, "restart", step.restart, Truth(), step.restart)
CMAPSIM_FIELD(kOnSignal, "on_signal", step.on_callback, Own(), !step.on_callback.empty())
CMAPSIM_FIELD(kName, "name", step.name, Name{kMaxProcessName}, !step.name.empty())
CMAPSIM_FIELD(kNode, "node", step.node, Number(1U, UINT32_MAX), true)
CMAPSIM_FIELD(kStatus, "status", step.joined, Joined(), true)
CMAPSIM_FIELD(kAddress, "address", step.name, Name{kMaxAddress}, !step.name.empty())
CMAPSIM_FIELD(kKeys, "keys", step.keys, Own(), !step.keys.empty())
CMAPSIM_FIELD(kDeleted, "deleted", step.deleted, Own(), !step.deleted.empty())
// NOLINTEND(bugprone-branch-clone)
