# The corrections of tools/dev/corrections, for Debian's corosync 3.1.7. A model wrote them.
#
#   subject      of the patch
#   changes      as in ../wrong_daemons/table.yaml, but `file` is a path in the source package, and
#                without `function` the place is anywhere in it; tabs indent the lines of `replace`
#   proofs       one for each finding that it corrects
#     finding      its heading in docs/corosync/findings-corosync.md, which gives the patch its text
#     plan         its path; those in plans/ are for no other test
#     id, runs     what a cluster shows, and the number of variations (default: 8); or else
#     command      the arguments of cmapsim, for a defect that is no race, with
#     genuine, corrected   the `status` for each build, and a text that the output `has` or `lacks`
#   departures   clauses, each with a situation, in which `check` must no longer see a departure
#   remains      ids or situations that a second defect still causes; the finding must name them

- name: cpg-still-hears
  subject: 'cpg: Reset the connection of a process that has left'
  changes:
    - file: exec/cpg.c
      function: notify_lib_joinlist
      find: "joined_list_entries; i++) {\nif (left_list"
      replace: "left_list_entries; i++) {\n\tif (left_list"
  proofs:
    - finding: A process gets the messages of a group that it has left
      plan: fixtures/clusters/findings/left-and-still-hears.yaml
      id: group.leave/still-hears

- name: cpg-late-list
  subject: 'cpg: Drop stored join lists when a sync starts'
  changes:
    - file: exec/cpg.c
      function: cpg_sync_init
      find: CPGSYNC_DOWNLIST;
      replace: |-
        CPGSYNC_DOWNLIST;

        /* Lists stored so far are from an interrupted sync. All members send new ones. */
        joinlist_messages_delete ();
  proofs:
    - finding: A late join list brings back the process of a node that has left
      plan: fixtures/clusters/findings/late-list.yaml
      id: group.ghost/late-list
      runs: 64

- name: cpg-were-apart
  subject: 'cpg: Keep the downlist of an interrupted sync'
  changes:
    - file: exec/cpg.c
      function: cpg_sync_init
      find: entries = 0;
      replace: |-
        /* Nodes stay in the downlist until the clients have been told. */
        entries = g_req_exec_cpg_downlist.left_nodes;
    - file: exec/cpg.c
      function: cpg_sync_init
      find: if (found == 0)
      replace: |-
        for (j = 0; j < entries; j++) {
        	if (g_req_exec_cpg_downlist.nodeids[j] == my_old_member_list[i]) {
        		found = 1;
        	}
        }
        if (found == 0)
    - file: exec/cpg.c
      function: cpg_sync_activate
      find: downlist_inform_clients ();
      replace: |-
        downlist_inform_clients ();
        g_req_exec_cpg_downlist.left_nodes = 0;
  proofs:
    - finding: A CPG group is not notified that a node had left
      plan: fixtures/clusters/findings/interrupted-synchronisation.yaml
      id: group.gap/were-apart
      runs: 24

- name: cpg-leave-without-join
  subject: 'cpg: Ignore the leave of an unknown process'
  changes:
    - file: exec/cpg.c
      function: do_proc_leave
      find: notify_info.pid
      replace: |-
        if (process_info_find (name, pid, nodeid) == NULL) {
        	/* The clients were never told that it joined. */
        	return;
        }

        notify_info.pid
  proofs:
    - finding: A process leaves a CPG group that it never joined
      plan: fixtures/clusters/findings/leave-without-join.yaml
      id: group.leave
      runs: 24

- name: cpg-ended-joins
  subject: 'cpg: Remove a leaving process from the stored join lists'
  changes:
    - file: exec/cpg.c
      function: message_handler_req_exec_cpg_procleave
      find: = message;
      replace: |-
        = message;
        struct qb_list_head *iter, *tmp_iter;
    - file: exec/cpg.c
      function: message_handler_req_exec_cpg_procleave
      find: do_proc_leave
      replace: |-
        /* The end of a running sync must not add the process again. */
        qb_list_for_each_safe(iter, tmp_iter, &joinlist_messages_head) {
        	struct joinlist_msg *entry = qb_list_entry(iter, struct joinlist_msg, list);

        	if (entry->sender_nodeid == nodeid && entry->pid == req_exec_cpg_procjoin->pid &&
        	    mar_name_compare (&entry->group_name, &req_exec_cpg_procjoin->group_name) == 0) {
        		qb_list_del (&entry->list);
        		free (entry);
        	}
        }

        do_proc_leave
  proofs:
    - finding: A process that has exited joins a CPG group
      plan: fixtures/clusters/findings/ended-process-joins.yaml
      id: group.ghost/ended
      runs: 24

- name: srp-released-early
  subject: 'totemsrp: Release messages only for a valid token'
  changes:
    - file: exec/totemsrp.c
      function: message_handler_orf_token
      find: ":\nmessages_free (instance, token->aru);"
      replace: ':'
    - file: exec/totemsrp.c
      function: message_handler_orf_token
      find: last_aru = instance->
      replace: |-
        /* A discarded token is no further rotation, so it must release nothing. */
        if (instance->memb_state == MEMB_STATE_OPERATIONAL) {
        	messages_free (instance, token->aru);
        }

        last_aru = instance->
  proofs:
    - finding: One member misses the last messages of a node that leaves
      plan: tools/dev/corrected/plans/released-early.yaml
      id: group.same/released-early
      runs: 24

- name: srp-old-count
  subject: 'totemsrp: Count the rotations of each recovery from zero'
  changes:
    - file: exec/totemsrp.c
      function: memb_state_recovery_enter
      find: instance->my_install_seq
      replace: |-
        instance->my_retrans_flg_count = 0;
        instance->my_rotation_counter = 0;
        instance->my_install_seq
  proofs:
    - finding: A recovery ends before the nodes have all messages
      plan: fixtures/clusters/findings/rare/left-in-recovery.yaml
      id: quorum.stale/old-count
      runs: 96

- name: srp-unreleased-messages
  subject: 'totemsrp: Free the messages of the old ring'
  changes:
    - file: exec/totemsrp.c
      function: deliver_messages_from_recovery_to_regular
      find: sq_item_add
      replace: |-
        /* Each queue owns the buffers of its messages. */
        regular_message_item.mcast = totemsrp_buffer_alloc (instance);
        assert (regular_message_item.mcast);
        memcpy (regular_message_item.mcast, mcast, regular_message_item.msg_len);
        sq_item_add
    - file: exec/totemsrp.c
      function: memb_state_operational_enter
      find: = aru_save;
      replace: |-
        = aru_save;

        /* The old ring's messages are delivered, and their queue is overwritten below. */
        for (i = 0; i < sq_size_get (&instance->regular_sort_queue); i++) {
        	void *item;

        	if (sq_item_get (&instance->regular_sort_queue,
        	    instance->regular_sort_queue.head_seqid + i, &item) == 0) {
        		totemsrp_buffer_release (instance, ((struct sort_queue_item *)item)->mcast);
        	}
        }
  proofs:
    - finding: Messages under way at the end of a membership are never freed
      plan: fixtures/clusters/findings/unreleased-messages.yaml
      id: daemon.growth/memory/mtu

- name: udpu-leaks-sockets
  subject: 'totemudpu: Add each member only once'
  changes:
    - file: exec/totemudpu.c
      function: totemudpu_member_add
      find: '*new_member;'
      replace: |-
        *new_member;
        struct totemudpu_member *known;

        /* Each change of the interface adds all members, whose sockets are already rebound. */
        qb_list_for_each_entry(known, &instance->member_list, list) {
        	if (totemip_equal (&known->member, member)) {
        		return (0);
        	}
        }
  proofs:
    - finding: With udpu, each change of the interface leaks sockets
      plan: fixtures/clusters/findings/udpu-leaks-sockets.yaml
      id: daemon.growth/descriptors/down

- name: vote-tracking-overrides
  subject: 'votequorum: Keep expected_votes if the tracked value is lower'
  changes:
    - file: exec/votequorum.c
      function: votequorum_readconfig
      find: = ev_tracking_barrier;
      replace: = max(expected_votes, ev_tracking_barrier);
  proofs:
    - finding: expected_votes_tracking and allow_downscale override expected_votes
      plan: fixtures/clusters/findings/tracking-drops-expected-votes.yaml
      id: quorum.votes/override-tracking

- name: config-compression-none
  subject: 'coroparse: Accept the compression model none'
  changes:
    - file: exec/coroparse.c
      function: handle_compress_model
      find: if (
      replace: |-
        if (strcmp(val, "none") == 0) {
        	return (0);
        }

        if (
  proofs:
    - finding: The default compression model is refused
      plan: tools/dev/corrected/plans/no-compression.yaml
      command: cluster --corosync={build} {plan}
      genuine: {status: 2, has: Invalid compression model}
      corrected: {status: 0, has: (str) = none}

- name: cmap-get-length
  subject: 'cmap: Limit the reply of a get to the longest value'
  changes:
    - file: exec/icmap.c
      find: "#define ICMAP_MAX_VALUE_LEN\t(16*1024)\n\n"
      replace: ''
    - file: include/corosync/icmap.h
      find: "MINLEN\t\t3"
      replace: |-
        MINLEN		3

        /**
         * Maximum length of a value, without the zero that is added to a string
         */
        #define ICMAP_MAX_VALUE_LEN		(16*1024)
    - file: exec/cmap.c
      function: message_handler_req_lib_cmap_get
      find: req_lib_cmap_get->value_len;
      replace: |-
        req_lib_cmap_get->value_len;
        if (value_len > ICMAP_MAX_VALUE_LEN + 1) {
        	value_len = ICMAP_MAX_VALUE_LEN + 1;
        }
  proofs:
    - finding: cmap_get with a huge length overwrites the heap of the daemon
      plan: tools/dev/corrected/plans/length-wraps-around.yaml
      command: &live replay --level=api --expect=finished --corosync={build} {plan}
      genuine: {status: 1, has: '> 3 get', lacks: < 4 CS_OK}
      corrected: {status: 0, has: < 4 CS_OK type=string len=16385}
    - finding: cmap_get with a large buffer never returns
      plan: fixtures/plans/expectations/get-huge-buffer.yaml
      command: *live
      genuine: {status: 1, has: = stall}
      corrected: {status: 0, has: '< 2 CS_OK type=uint8 len=1 value=uint8:1'}

- name: stats-buffer-length
  subject: 'stats: Refuse a buffer that is too small for the value'
  changes:
    - file: exec/stats.c
      function: stats_map_get
      find: switch (
      replace: |-
        if (value != NULL && *value_len < icmap_get_valuetype_len(statinfo->value_type)) {
        	return CS_ERR_INVALID_PARAM;
        }

        switch (
    - file: exec/stats.c
      function: stats_map_get
      find: stats_map_set_value(statinfo, &ipcs_conn
      replace: |-
        if (value != NULL && statinfo->value_type == ICMAP_VALUETYPE_STRING &&
            *value_len <= strlen((char *)&ipcs_conn_stats + statinfo->offset)) {
        	return CS_ERR_INVALID_PARAM;
        }
        stats_map_set_value(statinfo, &ipcs_conn
    - file: exec/stats.c
      function: stats_trigger_trackers
      find: res = stats
      replace: |-
        /* Only a procname can be longer, and that never changes. */
        value_len = sizeof(value);
        res = stats
    - file: exec/stats.c
      function: stats_map_notify_fn
      find: new_val.data
      replace: "new_val.len = sizeof(new_value);\nnew_val.data"
    - file: exec/stats.c
      function: stats_map_track_add
      find: if (stats_map_get
      replace: "value_len = sizeof(tracker->old_value);\nif (stats_map_get"
  proofs:
    - finding: cmap_get of a statistic overflows a small buffer
      plan: fixtures/plans/defects/statistics-beyond-buffer.yaml
      command: *live
      genuine: &crash {status: 1, has: = crash SIGSEGV}
      corrected: {status: 0, has: < 2 CS_ERR_INVALID_PARAM}
    - finding: Tracking a procname statistic crashes the daemon
      plan: tools/dev/corrected/plans/tracked-procname.yaml
      id: daemon.crash/SIGSEGV/stats_trigger_trackers

- name: stats-schedmiss-length
  subject: 'stats: Allow a get of schedmiss keys without a buffer'
  changes:
    - file: exec/stats.c
      function: stats_map_get
      find: memcpy(value, &schedmiss_event[sm_event].timestamp, sizeof(uint64_t));
      replace: |-
        if (value != NULL) {
        	memcpy(value, &schedmiss_event[sm_event].timestamp, sizeof(uint64_t));
        }
    - file: exec/stats.c
      function: stats_map_get
      find: memcpy(value, &schedmiss_event[sm_event].delay, sizeof(float));
      replace: |-
        if (value != NULL) {
        	memcpy(value, &schedmiss_event[sm_event].delay, sizeof(float));
        }
  proofs:
    - finding: Asking for the length of a schedmiss statistic crashes the daemon
      plan: tools/dev/corrected/plans/schedmiss-length.yaml
      id: daemon.crash/SIGSEGV/stats_map_get

- name: libcmap-empty-buffer
  subject: 'libcmap: Never copy more than the buffer holds'
  changes:
    - file: lib/cmap.c
      function: cmap_get
      find: header.error;
      replace: |-
        header.error;

        /* The daemon takes the length 0 for a query, and does not check it. */
        if (error == CS_OK && value != NULL && res_lib_cmap_get->value_len > *value_len) {
        	error = CS_ERR_INVALID_PARAM;
        }
  departures:
    - [cmap_get.short_buffer, buffer.empty]
    - [cmap_get.length_checked, buffer.empty]
    - [cmap_get.returns, buffer.empty]
  proofs:
    - finding: cmap_get overflows a buffer of 0 bytes
      plan: fixtures/plans/expectations/get-much-into-no-bytes.yaml
      command: *live
      genuine: *crash
      corrected: {status: 0, has: < 2 CS_ERR_INVALID_PARAM}

- name: libcmap-freed-string
  subject: 'libcmap: Set the result of cmap_get_string only on success'
  changes:
    - file: lib/cmap.c
      function: cmap_get_string
      find: cs_error_t
      replace: "char *buf;\ncs_error_t"
    - {file: lib/cmap.c, function: cmap_get_string, find: '*str = ', replace: 'buf = '}
    - {file: lib/cmap.c, function: cmap_get_string, find: '*str ==', replace: buf ==}
    - {file: lib/cmap.c, function: cmap_get_string, find: '*str,', replace: 'buf,'}
    - {file: lib/cmap.c, function: cmap_get_string, find: (*str), replace: (buf)}
    - file: lib/cmap.c
      function: cmap_get_string
      find: return (CS_OK)
      replace: "*str = buf;\n\nreturn (CS_OK)"
  proofs:
    - finding: cmap_get_string leaves a pointer to freed memory
      plan: fixtures/plans/defects/string-of-freed-memory.yaml
      command: *live
      genuine: {status: 0, has: CS_ERR_INVALID_PARAM touched=value}
      corrected: {status: 0, has: CS_ERR_INVALID_PARAM, lacks: touched}

- name: libcmap-null-result
  subject: 'libcmap: Refuse NULL as the result of a typed getter'
  changes:
    - file: lib/cmap.c
      function: cmap_get_int
      find: key_size =
      replace: |-
        if (value == NULL) {
        	return (CS_ERR_INVALID_PARAM);
        }

        key_size =
    - file: lib/cmap.c
      function: cmap_get_string
      find: _t type;
      replace: |-
        _t type;

        if (str == NULL) {
        	return (CS_ERR_INVALID_PARAM);
        }
  proofs:
    - finding: Typed getters crash with a NULL result pointer
      plan: fixtures/plans/defects/shortcut-without-place.yaml
      command: *live
      genuine: *crash
      corrected: {status: 0, has: < 4 CS_ERR_INVALID_PARAM}

- name: libcmap-handle-kept
  subject: 'libcmap: Release the handle on all error paths'
  changes:
    - file: lib/cmap.c
      function: cmap_iter_init
      find: return (CS_ERR_NAME
      replace: "(void)hdb_handle_put (&cmap_handle_t_db, handle);\nreturn (CS_ERR_NAME"
    - file: lib/cmap.c
      function: cmap_get
      find: return (CS_ERR_NO_
      replace: "(void)hdb_handle_put (&cmap_handle_t_db, handle);\nreturn (CS_ERR_NO_"
    - file: lib/cmap.c
      function: cmap_track_add
      find: return (CS_ERR_NAME_TOO_LONG);
      replace: "error = CS_ERR_NAME_TOO_LONG;\ngoto error_put_destroy;"
  departures: [[cmap_finalize.closes, left.after_long_name]]
  proofs:
    - finding: A key name that is too long keeps the connection open
      plan: fixtures/plans/defects/connection-left-open.yaml
      command: replay --expect=finished --library={build} {plan}
      genuine: {status: 0, has: left fds=1}
      corrected: {status: 0, has: left fds=0}

- name: libcmap-refused-map
  subject: 'libcmap: Disconnect if the map cannot be selected'
  changes:
    - file: lib/cmap.c
      function: cmap_initialize_map
      find: '*handle);'
      replace: |-
        *handle);

        if (error != CS_OK) {
        	(void)cmap_finalize(*handle);
        }
  remains: [left.after_failed_map]
  proofs:
    - finding: cmap_initialize_map leaks its connection when it fails
      plan: fixtures/plans/run/busy-map-stays-connected.yaml
      command: replay {plan} -- {build}/tools/corosync-cmapctl -g totem.version
      genuine: {status: 1, has: left fds=1}
      corrected: {status: 1, has: left fds=0}

- name: cmapctl-cut-short
  subject: 'cmapctl: Do not take an error for the end of the keys'
  changes:
    - {file: tools/corosync-cmapctl.c, function: print_iter, find: cmap_iter_next, replace: next_key}
    - file: tools/corosync-cmapctl.c
      function: delete_with_prefix
      find: cmap_iter_next
      replace: next_key
    - file: tools/corosync-cmapctl.c
      find: static void print_binary_key
      replace: |-
        static cs_error_t next_key(cmap_handle_t handle, cmap_iter_handle_t iter,
        		char *key_name, size_t *len, cmap_value_types_t *type)
        {
        	cs_error_t err = cmap_iter_next(handle, iter, key_name, len, type);

        	if (err != CS_OK && err != CS_ERR_NO_SECTIONS) {
        		fprintf(stderr, "Failed to get the next key. Error %s\n", cs_strerror(err));
        		exit(EXIT_FAILURE);
        	}
        	return (err);
        }

        static void print_binary_key
  proofs:
    - finding: corosync-cmapctl prints an incomplete list and exits with 0
      plan: fixtures/plans/run/list-cut-short.yaml
      command: run --pass-status --plan={plan} -- {build}/tools/corosync-cmapctl
      genuine: {status: 0, has: internal_configuration., lacks: totem.version}
      corrected: &cut_short {status: 1, has: Failed to get the next key}
    - finding: corosync-cmapctl -D stops early and exits with 0
      plan: fixtures/plans/run/deletion-cut-short.yaml
      command: run --pass-status --plan={plan} -- {build}/tools/corosync-cmapctl -D app.
      genuine: {status: 0, has: '', lacks: CS_ERR}
      corrected: *cut_short

- name: cmapctl-get-status
  subject: 'cmapctl: Fail if -g cannot read the value'
  changes:
    - {file: tools/corosync-cmapctl.c, find: void print_key, replace: cs_error_t print_key}
    - {file: tools/corosync-cmapctl.c, function: print_key, find: return ;, replace: return (err);}
    - file: tools/corosync-cmapctl.c
      function: print_key
      find: ("\n");
      replace: |-
        ("\n");

        return (CS_OK);
    - file: tools/corosync-cmapctl.c
      function: main
      find: print_key(handle, argv[i], value_len, NULL, type);
      replace: |-
        if (print_key(handle, argv[i], value_len, NULL, type) != CS_OK) {
        	return (EXIT_FAILURE);
        }
  proofs:
    - finding: corosync-cmapctl -g exits with 0 after an error
      plan: fixtures/plans/run/get-refused.yaml
      command: run --pass-status --plan={plan} -- {build}/tools/corosync-cmapctl -g totem.version
      genuine: {status: 0, has: CS_ERR_LIBRARY}
      corrected: {status: 1, has: CS_ERR_LIBRARY}

- name: quorumtool-no-memory
  subject: 'quorumtool: Fail if the member list cannot be allocated'
  changes:
    - file: tools/corosync-quorumtool.c
      function: quorum_notification_fn
      find: '* view_list_entries);'
      replace: |-
        * view_list_entries);
        if (g_view_list == NULL && view_list_entries > 0) {
        	fprintf(stderr, "Unable to allocate the list of members\n");
        	exit(EXIT_FAILURE);
        }
  proofs:
    - finding: corosync-quorumtool crashes after a failed allocation
      plan: fixtures/plans/run/quorumtool-without-memory.yaml
      command: run --pass-status --corosync={build} --plan={plan} -- {build}/tools/corosync-quorumtool -s
      genuine: {status: 139, has: SIGSEGV}
      corrected: {status: 1, has: Unable to allocate the list of members}

- name: notifyd-unknown-address
  subject: 'notifyd: Report a member whose address cannot be read'
  changes:
    - file: tools/corosync-notifyd.c
      function: _cs_cmap_members_key_changed
      find: '!= CS_OK) {'
      replace: |-
        != CS_OK) {
        	qb_log(LOG_ERR, "Failed to read %s. Error %d", tmp_key, err);
        	strcpy(nodename, "unknown");
        	_cs_node_membership_event(nodename, nodeid, (char *)new_value.data, nodename);
  proofs:
    - finding: corosync-notifyd does not report that a node left
      plan: fixtures/plans/run/member-left-untold.yaml
      command: &notifyd run --pass-status --plan={plan} -- {build}/tools/corosync-notifyd -f -o -n
      genuine: {status: 0, has: '[2] ip:10.0.0.2 joined', lacks: ' left'}
      corrected: {status: 0, has: '[2] ip:unknown left'}

- name: notifyd-no-filter
  subject: 'notifyd: Fail if the output cannot be set up'
  changes:
    - file: tools/corosync-notifyd.c
      function: main
      find: qb_log_filter_ctl
      replace: int32_t res = qb_log_filter_ctl
    - file: tools/corosync-notifyd.c
      function: main
      find: qb_log_ctl
      replace: |-
        if (res < 0) {
        	fprintf(stderr, "Failed to set up the output: %s\n", strerror(-res));
        	return EXIT_FAILURE;
        }
        qb_log_ctl
  proofs:
    - finding: corosync-notifyd reports nothing after a failed allocation
      plan: fixtures/plans/run/members-never-told.yaml
      command: *notifyd
      genuine: {status: 0, has: 3h, lacks: joined}
      corrected: {status: 1, has: Failed to set up the output}

- name: notifyd-no-quorum
  subject: 'notifyd: Fail without quorum tracking, as without cmap'
  changes:
    - file: tools/corosync-notifyd.c
      function: _cs_quorum_init
      find: "(quorum)\");\nreturn;"
      replace: "(quorum)\");\nexit (EXIT_FAILURE);"
    - file: tools/corosync-notifyd.c
      function: _cs_quorum_init
      find: return;
      replace: exit (EXIT_FAILURE);
  proofs:
    - finding: corosync-notifyd runs on without its quorum connection
      plan: fixtures/plans/run/quorum-never-told.yaml
      command: run --pass-status --corosync={build} --plan={plan} -- {build}/tools/corosync-notifyd -f -o -n
      genuine: {status: 0, has: corosync(quorum)}
      corrected: {status: 1, has: corosync(quorum)}
