# Behaviour about which the manual pages are silent. Expectations record what corosync does. These clauses can
# fail only by the verdict *compatible*.
level: undocumented
clauses:
  - id: undocumented.dispatch_one.callbacks
    place: cmap_dispatch(3), CS_DISPATCH_ONE
    text: >-
      How many callbacks a dispatch of one runs if more than one is pending. The page says
      at least one.
  - id: undocumented.dispatch_all.caused_by_callbacks
    place: cmap_dispatch(3), CS_DISPATCH_ALL
    text: >-
      Whether a dispatch of all also dispatches events that its own callbacks cause.
  - id: undocumented.dispatch.finalize_in_callback
    place: cmap_dispatch(3), cmap_finalize(3)
    text: >-
      What a dispatch returns if its callback finalizes the connection.
  - id: undocumented.dispatch.finalize_in_another_task
    place: cmap_dispatch(3), cmap_finalize(3)
    text: >-
      What a dispatch does if another task or a signal's handler finalizes its connection
      while it is in flight.
  - id: undocumented.dispatch.waiting_when_service_died
    place: cmap_dispatch(3), list of errors
    text: >-
      Whether the library still dispatches events that were pending when the service died.
  - id: undocumented.order.changes
    place: cmap_dispatch(3)
    text: >-
      Whether the callbacks of one connection come in the order of the changes.
  - id: undocumented.order.trackers
    place: cmap_track_add(3)
    text: >-
      In which order several trackers of one connection are notified of one change.
  - id: undocumented.invalid_handle
    place: every page, RETURN VALUE
    text: >-
      Which error a function returns for a finalized handle or one that was never issued.
      The page only says that there is an error.
  - id: undocumented.track_add.null_key
    place: cmap_track_add(3), key_name
    text: >-
      What a tracker tracks if its key is NULL or empty.
  - id: undocumented.track_add.empty_track_type
    place: cmap_track_add(3), track_type
    text: >-
      Whether cmap_track_add accepts a mask without any kind of change.
  - id: undocumented.track_add.long_key
    place: cmap_track_add(3), key_name
    text: >-
      What cmap_track_add does with a key of more than 255 characters, which no key can
      have.
  - id: undocumented.null_output
    place: every page, DESCRIPTION
    text: >-
      What a function does if the place for its output is NULL.
  - id: undocumented.set.key_characters
    place: cmap_set(3), key_name
    text: >-
      With which error cmap_set refuses a key name that has characters other than the page
      allows.
  - id: undocumented.set.value_length
    place: cmap_set(3), value_len
    text: >-
      What cmap_set does with a very long value, or one whose length does not fit its
      type.
  - id: undocumented.adjust.not_an_integer
    place: cmap_inc(3), cmap_dec(3)
    text: >-
      With which error the function refuses to count a value that is not an integer.
  - id: undocumented.fd_get.deleted_tracker
    place: cmap_fd_get(3)
    text: >-
      Whether the descriptor is ready while only events of deleted trackers are pending.
  - id: undocumented.stopped_service
    place: every page
    text: >-
      What a call that asks the service does while the service is stopped.
  - id: undocumented.dispatch_errno
    fails_in: own cases
    place: cmap_dispatch(3), list of errors
    text: >-
      What a dispatch does if a call of the C library fails within it: what it returns,
      how many callbacks run, and whether a pending event is dispatched later or lost.
  - id: undocumented.recorded_runs
    fails_in: own cases
    place: every page
    text: >-
      What a run shows from its first line to its last, if its plan is recorded. Such plans hold
      what no other clause speaks of, as each number of the statistics.
  - id: undocumented.looked_up_name
    place: cmap_get(3), cmap_delete(3), cmap_inc(3), cmap_dec(3), key_name
    text: >-
      Which error a function that looks a key up returns for a name that no key can have.
  - id: undocumented.outputs_after_error
    place: cmap_get(3), cmap_iter_next(3)
    text: >-
      Whether a function that fails leaves its outputs unchanged.
  - id: undocumented.context_unset
    place: cmap_context_get(3)
    text: >-
      Which context a connection has before one is set.
  - id: undocumented.unknown_map
    place: cmap_initialize_map(3), map
    text: >-
      With which error the function refuses a map that the page does not list, and what it
      then leaves of the connection.
  - id: undocumented.stats_map
    place: cmap_initialize_map(3), CMAP_MAP_STATS
    text: >-
      What a change does on the statistics' map if the key does not begin as the keys of
      the statistics do.
  - id: undocumented.track_add.stats_bits
    place: cmap_track_add(3), NOTES
    text: >-
      Whether the statistics can be tracked with a mask that has unknown bits. For the configuration
      the page promises CS_ERR_INVALID_PARAM.
  - id: undocumented.track_add.stats_prefix
    place: cmap_track_add(3), NOTES
    text: >-
      What a tracker of a prefix of the statistics does if its mask has only one of additions and
      deletions.
  - id: undocumented.stats_types
    place: cmap_keys(7), STATS KEYS
    text: >-
      Of which type each statistic is.
  - id: undocumented.iter_order
    place: cmap_iter_next(3)
    text: >-
      In which order an iteration returns the keys.
  - id: undocumented.iter_init.long_prefix
    place: cmap_iter_init(3), prefix
    text: >-
      What cmap_iter_init does with a prefix of more than 255 characters, which no key can
      have.
  - id: undocumented.invalid_iterator
    place: cmap_iter_next(3), cmap_iter_finalize(3), RETURN VALUE
    text: >-
      Which error a function returns for an iterator that is finalized, was never issued,
      or belongs to another connection.
  - id: undocumented.memory_left
    place: cmap_finalize(3)
    text: >-
      How much memory a library keeps when every connection is finalized.
  - id: undocumented.memory_in_use
    place: every page
    text: >-
      Whether a library's memory grows while a program repeats calls that leave nothing behind.
  - id: undocumented.process.signals
    place: every page
    text: >-
      Whether the handlers of signals, the mask and the alarm are as before when a call returns or
      calls back.
  - id: undocumented.process.descriptors
    place: every page
    text: >-
      Whether the program's descriptors keep their flags, the library's descriptors close on exec, and
      its sockets to the service do not block.
  - id: undocumented.process.settings
    place: every page
    text: >-
      Whether a call leaves the umask, the working directory, resource limits, the environment, the
      locale, the seed of random(3) and the settings of its thread as they were.
  - id: undocumented.process.signal_in_wait
    place: every page
    text: >-
      Whether the handler of a signal runs in time if the signal comes while a call waits.
  - id: undocumented.shared_files_left
    place: cmap_finalize(3)
    text: >-
      What connections that were open when their service died leave in /dev/shm, after all
      are finalized.
  - id: undocumented.shared_files_kept
    place: cmap_finalize(3)
    text: >-
      Whether a library removes or truncates files of a living service in /dev/shm.
  - id: undocumented.abi.soname
    fails_in: own cases
    place: lib/libcmap.verso of corosync
    text: >-
      The library's soname is libcmap.so.4. Programs that are linked with corosync's libcmap ask for it.
  - id: undocumented.abi.symbol_versions
    fails_in: own cases
    place: lib/libcmap.versions of corosync
    text: >-
      Functions have the symbol version COROSYNC_CMAP_1.0, or none beside one that has it. Programs that
      are linked with corosync's libcmap ask for it.
  - id: undocumented.abi.functions
    fails_in: own cases
    place: corosync/cmap.h
    text: >-
      The library has every function of the header. What others see of structures and numbers, the clauses
      of the header judge.
