# Behaviour about which the manual pages are silent. Expectations record what corosync does. These
# clauses can fail only by the verdict *compatible*.
level: undocumented
clauses:
  - id: undocumented.dispatch_one.callbacks
    place: cmap_dispatch(3), CS_DISPATCH_ONE
    text: >-
      How many callbacks CS_DISPATCH_ONE runs if several are pending. The manual page says "at least
      one".
  - id: undocumented.dispatch_all.caused_by_callbacks
    place: cmap_dispatch(3), CS_DISPATCH_ALL
    text: >-
      Whether CS_DISPATCH_ALL also dispatches events that its own callbacks cause.
  - id: undocumented.dispatch.finalize_in_callback
    place: cmap_dispatch(3), cmap_finalize(3)
    text: >-
      What a dispatch returns if its callback finalizes the connection.
  - id: undocumented.dispatch.finalize_in_another_task
    place: cmap_dispatch(3), cmap_finalize(3)
    text: >-
      What a running dispatch does if another task or a signal handler finalizes its connection.
  - id: undocumented.dispatch.waiting_when_service_died
    place: cmap_dispatch(3), list of errors
    text: >-
      Whether the library still dispatches events that were pending when the service died.
  - id: undocumented.order.changes
    place: cmap_dispatch(3)
    text: >-
      Whether the callbacks of one connection run in the order of the changes.
  - id: undocumented.order.trackers
    place: cmap_track_add(3)
    text: >-
      The order in which several trackers of one connection are notified of one change.
  - id: undocumented.invalid_handle
    place: every page, RETURN VALUE
    text: >-
      Which error a function returns for a handle that is finalized or was never issued. The manual
      page does not specify the code.
  - id: undocumented.track_add.null_key
    place: cmap_track_add(3), key_name
    text: >-
      Which keys are tracked if the key name is NULL or empty.
  - id: undocumented.track_add.empty_track_type
    place: cmap_track_add(3), track_type
    text: >-
      Whether cmap_track_add accepts a mask that does not select any kind of change.
  - id: undocumented.track_add.long_key
    place: cmap_track_add(3), key_name
    text: >-
      What cmap_track_add does with a key name that exceeds the limit of 255 characters.
  - id: undocumented.null_output
    place: every page, DESCRIPTION
    text: >-
      What a function does if its output pointer is NULL.
  - id: undocumented.set.key_characters
    place: cmap_set(3), key_name
    text: >-
      Which error cmap_set returns for a key name with invalid characters.
  - id: undocumented.set.value_length
    place: cmap_set(3), value_len
    text: >-
      What cmap_set does with a very long value, or with a value whose length does not match its
      type.
  - id: undocumented.adjust.not_an_integer
    place: cmap_inc(3), cmap_dec(3)
    text: >-
      Which error cmap_inc and cmap_dec return for a value that is not an integer.
  - id: undocumented.fd_get.deleted_tracker
    place: cmap_fd_get(3)
    text: >-
      Whether the descriptor is ready while only events of deleted trackers are pending.
  - id: undocumented.stopped_service
    place: every page
    text: >-
      What a request does while the service is suspended.
  - id: undocumented.dispatch_errno
    fails_in: own cases
    place: cmap_dispatch(3), list of errors
    text: >-
      What a dispatch does if a C library call fails inside it: what it returns, how many callbacks
      run, and whether a pending event is dispatched later or lost.
  - id: undocumented.recorded_runs
    fails_in: own cases
    place: every page
    text: >-
      The complete trace of a recorded plan. These plans cover behaviour that no other clause
      covers, such as the value of each statistic.
  - id: undocumented.looked_up_name
    place: cmap_get(3), cmap_delete(3), cmap_inc(3), cmap_dec(3), key_name
    text: >-
      Which error a function returns when it looks up an invalid key name.
  - id: undocumented.outputs_after_error
    place: cmap_get(3), cmap_iter_next(3)
    text: >-
      Whether a function that fails leaves its outputs unchanged.
  - id: undocumented.context_unset
    place: cmap_context_get(3)
    text: >-
      The value of a connection's context before it is set.
  - id: undocumented.unknown_map
    place: cmap_initialize_map(3), map
    text: >-
      Which error cmap_initialize_map returns for an unknown map, and which resources it leaves
      open.
  - id: undocumented.stats_map
    place: cmap_initialize_map(3), CMAP_MAP_STATS
    text: >-
      What happens in the statistics map when a client changes a key without the "stats." prefix.
  - id: undocumented.track_add.stats_bits
    place: cmap_track_add(3), NOTES
    text: >-
      Whether statistics can be tracked with a mask that has undefined bits. For the configuration
      map, the manual page specifies CS_ERR_INVALID_PARAM.
  - id: undocumented.track_add.stats_prefix
    place: cmap_track_add(3), NOTES
    text: >-
      What happens if a prefix tracker in the statistics map selects only additions or only
      deletions.
  - id: undocumented.stats_types
    place: cmap_keys(7), STATS KEYS
    text: >-
      The type of each statistic.
  - id: undocumented.iter_order
    place: cmap_iter_next(3)
    text: >-
      The order in which an iteration returns the keys.
  - id: undocumented.iter_init.long_prefix
    place: cmap_iter_init(3), prefix
    text: >-
      What cmap_iter_init does with a prefix that exceeds the limit of 255 characters.
  - id: undocumented.invalid_iterator
    place: cmap_iter_next(3), cmap_iter_finalize(3), RETURN VALUE
    text: >-
      Which error a function returns for an iterator that is finalized, was never issued,
      or belongs to another connection.
  - id: undocumented.memory_left
    place: cmap_finalize(3)
    text: >-
      How much memory a library keeps after every connection is finalized.
  - id: undocumented.memory_in_use
    place: every page
    text: >-
      Whether a library's memory use grows while a program repeats calls that have no lasting
      effect.
  - id: undocumented.process.signals
    place: every page
    text: >-
      Whether the signal handlers, the signal mask and the alarm are unchanged when a call returns
      or runs a callback.
  - id: undocumented.process.descriptors
    place: every page
    text: >-
      Whether the program's descriptors keep their flags, whether the library's descriptors are
      close-on-exec, and whether its sockets to the service are non-blocking.
  - id: undocumented.process.settings
    place: every page
    text: >-
      Whether a call preserves the umask, the working directory, resource limits, the environment,
      the locale, the seed of random(3) and the calling thread's settings.
  - id: undocumented.process.signal_in_wait
    place: every page
    text: >-
      Whether a signal handler runs promptly if the signal arrives while a call is waiting.
  - id: undocumented.dispatch.cancelled
    fails_in: [cancel_dispatch]
    place: cmap_dispatch(3), CS_DISPATCH_BLOCKING
    text: >-
      Whether pthread_cancel ends a thread that is waiting in cmap_dispatch.
  - id: undocumented.shutdown
    fails_in: own cases
    place: every page
    text: >-
      How the service ends after SIGTERM, while clients have trackers, iterators and pending events.
  - id: undocumented.shared_files_left
    place: cmap_finalize(3)
    text: >-
      What remains in /dev/shm after the service dies and the client finalizes all its connections.
  - id: undocumented.shared_files_kept
    place: cmap_finalize(3)
    text: >-
      Whether a library removes or truncates the files of a running service in /dev/shm.
  - id: undocumented.abi.soname
    fails_in: own cases
    place: lib/libcmap.verso of corosync
    text: >-
      The library's soname is libcmap.so.4. Programs that are linked with corosync's libcmap require
      this name.
  - id: undocumented.abi.symbol_versions
    fails_in: own cases
    place: lib/libcmap.versions of corosync
    text: >-
      The functions have the symbol version COROSYNC_CMAP_1.0. Some may be unversioned if at least
      one has that version. Programs that are linked with corosync's libcmap require it.
  - id: undocumented.abi.functions
    fails_in: own cases
    place: corosync/cmap.h
    text: >-
      The library exports every function that the header declares. Structures and constants are
      covered by the cmap.h clauses.
