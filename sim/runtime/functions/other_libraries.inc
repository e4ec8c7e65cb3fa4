// The rows of functions.inc for libcpg, libquorum, libvotequorum and libcfg. Contexts and the bytes
// of messages are not traced, because they may contain addresses.

#define HANDLE line.Handle(kConnection, handle)
#define OPENS(function, parameters, ...)                                 \
  WRAPPED(function, kOpens, kConnection, parameters, (.opened = handle), \
          , line.Handle(kConnection, *handle), WrapCallbacks(call, __VA_ARGS__))
#define USES(function, parameters, inputs, outputs) \
  WRAPPED(function, kUses, kConnection, parameters, (.connection = handle), inputs, outputs)
#define COMMON(prefix)                                                                         \
  WRAPPED(prefix##_finalize, kCloses, kConnection, (handle), (.connection = handle), HANDLE, ) \
  USES(prefix##_fd_get, (handle, fd), HANDLE, line.Field("fd", int64_t{*fd}))                  \
  USES(prefix##_dispatch, (handle, mode), HANDLE.Field("mode", DispatchModeName(mode)), )
#define CONTEXT(prefix)                                   \
  USES(prefix##_context_get, (handle, context), HANDLE, ) \
  USES(prefix##_context_set, (handle, context), HANDLE, )

OPENS(cpg_initialize, (handle, callbacks), callbacks)
OPENS(cpg_model_initialize, (handle, model, callbacks, context), model, callbacks)
COMMON(cpg)
CONTEXT(cpg)
USES(cpg_join, (handle, group), HANDLE.Field("group", GroupText(group)), )
USES(cpg_leave, (handle, group), HANDLE.Field("group", GroupText(group)), )
USES(cpg_mcast_joined, (handle, guarantee, parts, count),
     HANDLE.Field("len", SizeOfMessage(parts, count)), )
USES(cpg_membership_get, (handle, group, members, count), HANDLE.Field("group", GroupText(group)),
     line.Field("members", ListText(members, *count)))
USES(cpg_local_get, (handle, node), HANDLE, line.Field("node", *node))
USES(cpg_max_atomic_msgsize_get, (handle, size), HANDLE, line.Field("len", *size))
USES(cpg_flow_control_state_get, (handle, state), HANDLE, line.Field("enabled", *state))
USES(cpg_zcb_alloc, (handle, size, buffer), HANDLE.Field("len", static_cast<int64_t>(size)), )
USES(cpg_zcb_free, (handle, buffer), HANDLE, )
USES(cpg_zcb_mcast_joined, (handle, guarantee, buffer, size),
     HANDLE.Field("len", static_cast<int64_t>(size)), )
// The calls on an iteration do not name its connection, so the record of handles has no iterations.
USES(cpg_iteration_initialize, (handle, type, group, iterator),
     HANDLE.Field("type", type).Field("group", GroupText(group)), line.Handle(kIterator, *iterator))
WRAPPED(cpg_iteration_next, kUses, kConnection, (iterator, entry), (),
        line.Handle(kIterator, iterator),
        line.Field("group", GroupText(&entry->group)).Field("node", entry->nodeid))
WRAPPED(cpg_iteration_finalize, kUses, kConnection, (iterator), (),
        line.Handle(kIterator, iterator), )

OPENS(quorum_initialize, (handle, callbacks, type), callbacks)
OPENS(quorum_model_initialize, (handle, model, callbacks, type, context), model, callbacks)
COMMON(quorum)
CONTEXT(quorum)
USES(quorum_getquorate, (handle, is_quorate), HANDLE, line.Field("quorate", *is_quorate))
USES(quorum_trackstart, (handle, flags), HANDLE.Field("flags", flags), )
USES(quorum_trackstop, (handle), HANDLE, )

OPENS(votequorum_initialize, (handle, callbacks), callbacks)
COMMON(votequorum)
CONTEXT(votequorum)
USES(votequorum_getinfo, (handle, node, info), HANDLE.Field("node", node),
     line.Field("votes", info->total_votes).Field("quorum", info->quorum)
         .Field("flags", info->flags))
USES(votequorum_setexpected, (handle, votes), HANDLE.Field("votes", votes), )
USES(votequorum_setvotes, (handle, node, votes), HANDLE.Field("node", node).Field("votes", votes), )
USES(votequorum_trackstart, (handle, context, flags), HANDLE.Field("flags", flags), )
USES(votequorum_trackstop, (handle), HANDLE, )
USES(votequorum_qdevice_register, (handle, name), HANDLE.Field("name", KeyText(name)), )
USES(votequorum_qdevice_unregister, (handle, name), HANDLE.Field("name", KeyText(name)), )
USES(votequorum_qdevice_update, (handle, before, name), HANDLE.Field("name", KeyText(name)), )
USES(votequorum_qdevice_poll, (handle, name, vote, ring),
     HANDLE.Field("name", KeyText(name)).Field("vote", vote).Field("ring", RingText(ring)), )
USES(votequorum_qdevice_master_wins, (handle, name, allow),
     HANDLE.Field("name", KeyText(name)).Field("allow", allow), )

OPENS(corosync_cfg_initialize, (handle, callbacks), callbacks)
COMMON(corosync_cfg)
USES(corosync_cfg_ring_status_get, (handle, names, states, count), HANDLE,
     line.Field("count", *count))
USES(corosync_cfg_node_status_get, (handle, node, version, status), HANDLE.Field("node", node), )
USES(corosync_cfg_get_node_addrs, (handle, node, most, count, addresses),
     HANDLE.Field("node", node), line.Field("count", *count))
USES(corosync_cfg_local_get, (handle, node), HANDLE, line.Field("node", *node))
USES(corosync_cfg_kill_node, (handle, node, reason), HANDLE.Field("node", node), )
USES(corosync_cfg_trackstart, (handle, flags), HANDLE, )
USES(corosync_cfg_trackstop, (handle), HANDLE, )
USES(corosync_cfg_try_shutdown, (handle, flags), HANDLE.Field("flags", flags), )
USES(corosync_cfg_replyto_shutdown, (handle, flags), HANDLE.Field("flags", flags), )
USES(corosync_cfg_reload_config, (handle), HANDLE, )
USES(corosync_cfg_reopen_log_files, (handle), HANDLE, )

#undef CONTEXT
#undef COMMON
#undef USES
#undef OPENS
#undef HANDLE
