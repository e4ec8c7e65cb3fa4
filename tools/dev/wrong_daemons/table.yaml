# The daemons of tools/dev/daemons: Debian's corosync 3.1.7, each with one small change.
# A model chose the defects from corosync's source and history, not by what the check detects.
#
#   package          Debian's source package, if the change is in libknet or libqb
#   file, function   where the change is, below exec/ or in the library's directory
#   find             a text that the function has exactly once, comments aside
#   replace          what stands in its place
#   effect           what a user of the cluster can notice
#   commit           the correction in corosync's history whose effect the change takes back
#   harmless         the change is no defect, and the check must end with 0

- name: srp-token-resent-once
  file: totemsrp.c
  function: timer_function_token_retransmit_timeout
  find: reset_token_retransmit_timeout (instance);
  replace: ''
  effect: A token that is lost twice in a row costs a new membership.

- name: srp-last-message-not-requested
  file: totemsrp.c
  function: orf_token_rtr
  find: i <= range
  replace: i < range
  effect: A node does not ask again for the newest message, so it lacks it until another one is sent.

- name: srp-recovery-skips-one
  file: totemsrp.c
  function: memb_state_recovery_enter
  find: low_ring_aru = memb_list[i].aru;
  replace: low_ring_aru = memb_list[i].aru + 1;
  effect: A message that a survivor lacks at a change of membership never reaches it, though the others get it.

- name: srp-buffers-switched-early
  file: totemsrp.c
  function: memb_state_operational_enter
  find: instance->waiting_trans_ack = 1;
  replace: instance->waiting_trans_ack = 1; instance->totemsrp_waiting_trans_ack_cb_fn (1);
  effect: Large messages that are under way at a change of membership are lost or damaged.
  commit: 'e7a82370'

- name: srp-ring-id-reused
  file: totemsrp.c
  function: main_iface_change_fn
  find: instance->my_ring_id.seq++;
  replace: ''
  effect: The lowest node, restarted within the token timeout, can pass for its former self and crash the others.
  commit: '3675dace'

- name: srp-leave-without-sender
  file: totemsrp.c
  function: memb_leave_message_send
  find: memb_join->system_from = instance->my_id;
  replace: memb_join->system_from.nodeid = LEAVE_DUMMY_NODEID;
  effect: After a clean stop, the others wait for a timeout before they form a membership.
  commit: 'e45bbcc9'

- name: srp-stale-join-accepted
  file: totemsrp.c
  function: message_handler_memb_join
  find: '!ignore_join_under_operational (instance, memb_join)'
  replace: '1'
  effect: Late join messages break up a working membership, and can keep partitions from merging.
  commit: 'cfbb021e'

- name: srp-deaf-node-aborts
  file: totemsrp.c
  function: memb_consensus_agreed
  find: agreed && instance->failed_to_recv == 1
  replace: '0'
  effect: A node that gets the token but no messages can abort, where it should go on alone.
  commit: 'd4db2ea5'

- name: pg-tail-too-long
  file: totempg.c
  function: mcast_msg
  find: fragment_size += copy_len;
  replace: copy_len = iovec[i].iov_len; fragment_size += copy_len;
  effect: A small message that is split over two packets is damaged.
  commit: '105f3ae9'

- name: pg-one-assembly
  file: totempg.c
  function: totempg_waiting_trans_ack_cb
  find: '= waiting_trans_ack;'
  replace: '= 0;'
  effect: A half-sent message mixes with those of the synchronisation, which can then hang.
  commit: '92e0f9c7'

- name: knet-leave-not-flushed
  file: totemknet.c
  function: totemknet_finalize
  find: knet_handle_setfwd(instance->knet_handle, 0)
  replace: '0'
  effect: A clean stop can lose its leave message, and then counts as a failure after the timeouts.
  commit: 'd59a18d4'

- name: knet-only-first-link
  file: totemknet.c
  function: totemknet_member_add
  find: member->nodeid, link_no, 1)
  replace: member->nodeid, link_no, link_no == 0)
  effect: Redundant links stay off, so the loss of the first one splits the cluster.

- name: knet-added-link-fails
  file: totemknet.c
  function: totemknet_member_add
  find: instance->totem_config->interfaces[link_no].knet_transport,
  replace: >-
    host_found && icmap_get("config.reload_in_progress", NULL, NULL, NULL) == CS_OK
    ? KNET_TRANSPORT_LOOPBACK : instance->totem_config->interfaces[link_no].knet_transport,
  effect: A link that a reload adds gets the wrong transport, so knet refuses it.

- name: knet-key-ignored
  file: totemknet.c
  function: totemknet_set_knet_crypto
  find: memcpy(crypto_cfg.private_key, instance->totem_config->private_key,
  replace: memset(crypto_cfg.private_key, 0,
  effect: A node with another key becomes a member of an encrypted cluster.

- name: knet-priority-not-reloaded
  file: totemknet.c
  function: totemknet_refresh_config
  find: err = knet_link_set_priority(
  replace: err = 0; (void)(
  effect: A reload does not move the traffic to the link with the highest priority.

- name: knet-active-is-passive
  file: totemknet.c
  function: totemknet_initialize
  find: KNET_LINK_POLICY_ACTIVE
  replace: KNET_LINK_POLICY_PASSIVE
  effect: With `link_mode` active, only one link carries the traffic.

- name: knet-hash-alone-ignored
  file: totemknet.c
  function: totemknet_is_crypto_enabled
  find: == 0 &&
  replace: == 0 ||
  effect: With a hash and no cipher, nothing is signed, so a node with another key becomes a member.

- name: knet-links-renumbered
  file: totemknet.c
  function: totemknet_nodestatus_get
  find: node_status->link_status[link_list[i]].enabled = link_status.enabled;
  replace: node_status->link_status[i].enabled = link_status.enabled; link_list[i] = i;
  effect: The status of a node shows its links 0 and 2 as 0 and 1.

- name: udpu-own-packets-blocked
  file: totemudpu.c
  function: net_deliver_fn
  find: instance->netif_bind_state == BIND_STATE_REGULAR
  replace: '1'
  effect: A node whose interface is down never forms a membership of its own, and stays quorate.
  commit: '8b638e98'

- name: config-generated-id-not-stored
  file: totemconfig.c
  function: put_nodelist_members_to_config
  find: (void)icmap_set_uint32_r(map, tmp_key, nodeid);
  replace: ''
  effect: If the nodelist has no ids, `corosync-cfgtool -s` finds no nodes.
  commit: '89ab80f6'

- name: config-consensus-stays
  file: totemconfig.c
  function: totem_volatile_config_read
  find: '(int)(float)(1.2 * totem_config->token_timeout)'
  replace: 'totem_config->consensus_timeout ?: (int)(float)(1.2 * totem_config->token_timeout)'
  effect: After a reload of `token`, `consensus` keeps the value that followed from the old one.
  commit: 'b95ebd64'

- name: config-coefficient-once-more
  file: totemconfig.c
  function: totem_volatile_config_read
  find: member_count - 2
  replace: member_count - 1
  effect: With three nodes or more, a death is noticed later than configured.

- name: config-removed-node-kept
  file: totemconfig.c
  function: compute_and_set_totempg_interfaces
  find: totempg_member_remove(
  replace: '(void)('
  effect: A node that a reload has taken out of the nodelist can still be a member.

- name: config-miss-count-ignored
  file: totemconfig.c
  function: totem_volatile_config_read
  find: '"totem.miss_count_const", deleted_key'
  replace: '"totem.miss_count_const", "totem.miss_count_const"'
  effect: '`miss_count_const` always has its default.'

- name: sync-barrier-skips-first
  file: sync.c
  function: sync_barrier_handler
  find: my_processor_list[i].received == 0
  replace: my_processor_list[i].received == 0 && i > 0
  effect: Synchronisation does not wait for the lowest node, so daemons get out of step and can crash.

- name: cpg-pause-not-told
  file: cpg.c
  function: cpg_sync_init
  find: entries = 0;
  replace: entries = 0; trans_list = member_list; trans_list_entries = member_list_entries;
  effect: Processes on a node that was paused are not notified that they were apart, and miss messages.
  commit: '23e17953'

- name: cpg-parts-of-one-sender
  file: cpg.c
  function: message_handler_req_exec_cpg_partial_mcast
  find: res_lib_cpg_mcast.nodeid = nodeid;
  replace: >-
    static unsigned int sender; if (req_exec_cpg_mcast->type == LIBCPG_PARTIAL_FIRST) sender = nodeid;
    res_lib_cpg_mcast.nodeid = sender;
  effect: If two nodes send messages of more than a megabyte at once, one is lost or damaged.

- name: cpg-dead-process-stays
  file: cpg.c
  function: cpg_lib_exit_fn
  find: '!= CPD_STATE_LEAVE_STARTED'
  replace: '== CPD_STATE_JOIN_STARTED'
  effect: A process that ends without `cpg_leave` stays in its group.

- name: cpg-leave-takes-neighbours
  file: cpg.c
  function: do_proc_leave
  find: pi->pid == pid &&
  replace: ''
  effect: When a process leaves, the others of its node vanish from the CPG group, and their messages are dropped.

- name: cpg-leave-takes-other-groups
  file: cpg.c
  function: do_proc_leave
  find: mar_name_compare (&pi->group, name)==0
  replace: '1'
  effect: A process that leaves one CPG group vanishes from its others.

- name: cpg-leaver-misses-messages
  file: cpg.c
  function: message_handler_req_exec_cpg_mcast
  find: cpd->cpd_state == CPD_STATE_LEAVE_STARTED
  replace: '0'
  effect: After `cpg_leave`, a process misses the messages that come before its leave.

- name: vote-half-is-enough
  file: votequorum.c
  function: calculate_quorum
  find: '(highest_expected + 2) / 2'
  replace: '(highest_expected + 1) / 2'
  effect: Half of an even number of expected votes is quorate, if the nodes have not seen the others.

- name: vote-refused-reload-counts
  file: votequorum.c
  function: votequorum_refresh_config
  find: reload_status != CS_OK
  replace: '0'
  effect: A refused reload of a file without `two_node` or `expected_votes` changes the quorum.
  commit: '7cb539e2'

- name: vote-reload-waits-again
  file: votequorum.c
  function: votequorum_readconfig
  find: update_two_node();
  replace: update_two_node(); if (wait_for_all) update_wait_for_all_status(1);
  effect: With `wait_for_all`, a reload while a node is away aborts the quorate nodes.
  commit: 'ca320bea'

- name: vote-two-node-reload-no-wait
  file: votequorum.c
  function: votequorum_readconfig
  find: if (wait_for_all_autoset)
  replace: if (wait_for_all_autoset && !runtime)
  effect: '`wait_for_all` does not follow a reload of `two_node`, so both nodes can become quorate alone.'
  commit: '8ce65bf9'

- name: vote-two-node-beats-tie-breaker
  file: votequorum.c
  function: votequorum_readconfig
  find: two_node && auto_tie_breaker != ATB_NONE
  replace: '0'
  effect: With `two_node` and `auto_tie_breaker`, both nodes are quorate alone.

- name: vote-tie-breaker-stays-off
  file: votequorum.c
  function: votequorum_readconfig
  find: auto_tie_breaker = initial_auto_tie_breaker;
  replace: ''
  effect: A cluster that grows from an odd to an even size has no tie breaker on its old nodes.
  commit: '15383b3e'

- name: vote-tie-breaker-no-default
  file: votequorum.c
  function: votequorum_readconfig
  find: auto_tie_breaker = ATB_LOWEST;
  replace: auto_tie_breaker = ATB_NONE;
  effect: Without `auto_tie_breaker_node`, no half of an even split is quorate.
  commit: '314a01c9'

- name: vote-tie-breaker-odd-split
  file: votequorum.c
  function: are_we_quorate
  find: previous_quorum_members_entries - quorum_members_entries < quorum
  replace: '1'
  effect: In a cluster of odd size, the minority with the tie breaker is quorate beside the majority.
  commit: 'b9f5c290'

- name: vote-last-man-early
  file: votequorum.c
  function: votequorum_sync_init
  find: last_man_standing_window*1000000
  replace: last_man_standing_window*1000
  effect: '`last_man_standing` lowers the quorum at once, and not after its window.'

- name: vote-downscale-no-floor
  file: votequorum.c
  function: calculate_quorum
  find: max(ev_barrier, max_expected)
  replace: max_expected
  effect: With `allow_downscale`, clean stops lower the quorum below what `expected_votes` allows.

- name: vote-device-not-awaited
  file: votequorum.c
  function: votequorum_sync_init
  find: sync_wait_for_poll_or_timeout = 1;
  replace: ''
  effect: After a split, both partitions count the quorum device's old vote until it has decided.
  commit: 'b4c99346'

- name: vote-dead-device-votes
  file: votequorum.c
  function: qdevice_timer_fn
  find: us->flags &= ~NODE_FLAGS_QDEVICE_CAST_VOTE;
  replace: ''
  effect: A quorum device that has stopped answering keeps its vote.

- name: vote-setexpected-too-low
  file: votequorum.c
  function: message_handler_req_lib_votequorum_setexpected
  find: req_lib_votequorum_setexpected->expected_votes < total_votes
  replace: newquorum < total_votes / 2
  effect: '`votequorum_setexpected` accepts fewer votes than are present.'
  commit: '0c16442f'

- name: vote-refused-votes-stay
  file: votequorum.c
  function: message_handler_req_lib_votequorum_setvotes
  find: node->votes = saved_votes;
  replace: ''
  effect: A `votequorum_setvotes` that is refused changes the votes on the caller's node all the same.

- name: quorum-tracked-twice
  file: vsf_quorum.c
  function: message_handler_req_lib_quorum_trackstart
  find: if (quorum_pd->tracking_enabled)
  replace: if (0)
  effect: A second `quorum_trackstart` succeeds, and the daemon then loops or crashes.
  commit: '82526d2f'

- name: quorum-members-not-told
  file: vsf_quorum.c
  function: quorum_api_set_quorum
  find: send_library_notification(NULL);
  replace: if (quorum != old_quorum) send_library_notification(NULL);
  effect: Clients of quorum hear of new members only if the quorum changes too.

- name: cfg-trackstop-no-reply
  file: cfg.c
  function: message_handler_req_lib_cfg_trackstop
  find: api->ipc_response_send(
  replace: '(void)('
  effect: '`corosync_cfg_trackstop` never returns.'
  commit: '791cc6c9'

- name: cfg-veto-ignored
  file: cfg.c
  function: check_shutdown_status
  find: shutdown_yes >= shutdown_expected
  replace: shutdown_yes + shutdown_no >= shutdown_expected
  effect: corosync shuts down on request, though a client has said no.

- name: cfg-deleted-option-stays
  file: cfg.c
  function: message_handler_req_exec_cfg_reload_config
  find: remove_deleted_entries(temp_map, "quorum.");
  replace: ''
  effect: An option of `quorum` that is deleted from the file, such as `two_node`, outlasts the reload.

- name: cfg-wrong-file-applied
  file: cfg.c
  function: message_handler_req_exec_cfg_reload_config
  find: totem_volatile_config_validate(&new_config, temp_map, &error_string) == -1
  replace: '0'
  effect: A reload applies a file with values that corosync.conf(5) forbids.

- name: cmap-newest-version-exits
  file: cmap.c
  function: cmap_sync_init
  find: '= cmap_my_config_version;'
  replace: '= 0;'
  effect: A node that joins with the highest `config_version` exits.
  commit: '2d0e8114'

- name: main-only-first-has-left
  file: main.c
  function: confchg_fn
  find: member_object_left (left_list[i]);
  replace: member_object_left (left_list[0]);
  effect: If several nodes go at once, `runtime.members` calls all but one of them joined.

- name: main-empty-ring-id-aborts
  file: main.c
  function: corosync_ring_id_create_or_load
  find: res = read (fd, &memb_ring_id->seq, sizeof (uint64_t));
  replace: res = read (fd, &memb_ring_id->seq, sizeof (uint64_t)); assert (res == sizeof (uint64_t));
  effect: A node whose power has failed aborts at its start, because its file of ring ids is empty.

- name: ipc-device-blocked-in-sync
  file: ipc_glue.c
  function: cs_ipcs_check_for_flow_control
  find: i == VOTEQUORUM_SERVICE
  replace: '0'
  effect: The quorum device cannot vote during synchronisation, which stalls until its timeout.
  commit: '7cad8046'

- name: ipc-backlog-reversed
  file: ipc_glue.c
  function: msg_send_or_queue
  find: qb_list_add_tail (
  replace: qb_list_add (
  effect: A client that has fallen behind gets its messages in the wrong order.

- name: udpu-socket-leaks
  file: totemudpu.c
  function: totemudpu_member_list_rebind_ip
  find: close (member->fd);
  replace: ''
  effect: Each change of the interface leaks a descriptor for each node.

- name: cpg-connection-leaks
  file: cpg.c
  function: cpg_lib_exit_fn
  find: api->ipc_refcnt_dec (conn);
  replace: ''
  effect: The shared memory of each client of CPG stays mapped after it has gone.

- name: ipc-backlog-leaks
  file: ipc_glue.c
  function: cs_ipcs_connection_destroyed
  find: free (outq_item->msg);
  replace: ''
  effect: The backlog of a client that ends is never freed.

- name: libknet-dead-link-chosen
  package: kronosnet
  file: host.c
  function: _host_dstcache_update_sync
  find: host->active_links[0] = link_idx;
  replace: host->active_links[0] = 0;
  effect: In passive mode the traffic stays on the first link, so its loss splits the cluster.

- name: libqb-event-not-announced
  package: libqb
  file: ipcs.c
  function: new_event_notification
  find: '!c->service->needs_sock_for_poll'
  replace: '!c->service->needs_sock_for_poll || c->stats.events % 256 == 255'
  effect: A client is not woken for each 256th event, and from then on gets each event one late.

- name: log-line-changed
  file: totemsrp.c
  function: memb_state_operational_enter
  find: was formed. Members
  replace: has come about. Members
  effect: 'None: the log line of a new membership has other words.'
  harmless: true

- name: log-line-added
  file: votequorum.c
  function: votequorum_sync_init
  find: sync_in_progress = 1;
  replace: sync_in_progress = 1; log_printf(LOGSYS_LEVEL_NOTICE, "Counting the votes");
  effect: 'None: each synchronisation logs one more line.'
  harmless: true
