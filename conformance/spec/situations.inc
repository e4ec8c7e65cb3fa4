// The situations in which the judge judges a clause. Expectations name them by their ids.
//
//   CMAPSIM_SITUATION(constant, id, parameter, clauses, sentence)
//
// constant   a constant of the enumeration SituationId
// id         for expectations, JSON and `cmapsim explain`; it never changes
// parameter  the kind of parameter in parentheses after the id (SituationParameter in
//            situations.h): kNone,
//            kFunction "(cmap_set)", kMaybeFunction (the same, or nothing), kMode "(ONE)",
//            kPlan "(cmap_set.CS_ERR_TRY_AGAIN.overload)",
//            kDispatchCell "(ONE.pending.recv.1.EINTR)", kFailedCall "(recv.EINTR)" or nothing
// clauses    globs for the clauses that can be judged in this situation
// sentence   a description for readers, with a subject and a verb. If you reword it, add the old
//            words to earlier/situation_sentences.cc
//
// The judge names a situation of CMAPSIM_DEPARTURE only for departures. If a target keeps the
// promise there, the judge calls the situation "usual". So nobody knows how often it was met.

CMAPSIM_SITUATION(kUsual, "usual", kNone, "*", "no special situation applies")

// --- which function, which type of dispatch, which plan
CMAPSIM_SITUATION(kFunction, "function", kFunction,
                  "cmap_finalize.handle_not_reused cmap_iter_finalize.frees undocumented.*", "")
CMAPSIM_SITUATION(kTypedGetters, "typed_getters", kNone, "undocumented.null_output",
                  "the function is a typed getter (cmap_get_*)")
CMAPSIM_SITUATION(kMode, "mode", kMode, "undocumented.dispatch.finalize_in_*", "")
CMAPSIM_SITUATION(kPlan, "plan", kPlan, "*.errors.* undocumented.recorded_runs", "")
CMAPSIM_DEPARTURE(kDispatchCell, "dispatch_cell", kDispatchCell, "undocumented.dispatch_errno", "")

// --- handles
CMAPSIM_SITUATION(kFinalizedHandle, "handle.finalized", kMaybeFunction,
                  "*.returns cmap_finalize.bad_handle undocumented.invalid_handle",
                  "the handle has been finalized")
CMAPSIM_SITUATION(kNeverIssuedHandle, "handle.never_issued", kMaybeFunction,
                  "*.returns cmap_finalize.bad_handle undocumented.invalid_handle",
                  "the handle was never issued")
CMAPSIM_SITUATION(kUncheckedHandle, "handle.unchecked", kMaybeFunction,
                  "*.returns cmap_finalize.bad_handle cmap_track_delete.bad_handle "
                  "cmap_iter_*.iter_handle undocumented.invalid_*",
                  "the upper 32 bits of the handle are all ones")
CMAPSIM_SITUATION(kFinalizedIterator, "iterator.finalized", kFunction,
                  "undocumented.invalid_iterator", "the iterator has been finalized")
CMAPSIM_SITUATION(kForeignIterator, "iterator.foreign", kFunction, "undocumented.invalid_iterator",
                  "the iterator does not belong to the connection")

// --- the service
CMAPSIM_SITUATION(kServiceGone, "service.gone", kNone, "*.returns cmap_fd_get.poll",
                  "the service is gone")
CMAPSIM_SITUATION(kServiceGoneOverSockets, "service.gone_socket", kNone, "cmap_fd_get.poll",
                  "the service is gone and the connection uses the socket transport")
CMAPSIM_SITUATION(kEventsWaitingAtDeath, "service.gone_events_waiting", kNone,
                  "cmap_dispatch.errors.CS_ERR_LIBRARY",
                  "events were pending when the service died")
CMAPSIM_SITUATION(kAnsweredWithError, "service.answered_error", kNone, "*.returns",
                  "the service answered with an error")

// --- cmap_dispatch
CMAPSIM_SITUATION(kOnlyDeletedTrackers, "deleted_tracker.only", kNone,
                  "cmap_dispatch.* cmap_fd_get.poll",
                  "all pending events belong to deleted trackers")
CMAPSIM_SITUATION(kDeletedTrackerFirst, "deleted_tracker.first", kNone,
                  "cmap_dispatch.* cmap_fd_get.poll",
                  "a deleted tracker's event is queued ahead of other events")
CMAPSIM_DEPARTURE(kDeletedTracker, "deleted_tracker.any", kNone, "cmap_dispatch.*",
                  "a deleted tracker's event is pending")
CMAPSIM_SITUATION(kInvalidDispatchType, "dispatch_type.invalid", kNone,
                  "cmap_dispatch.possible_types", "the dispatch type is invalid")

// --- tracking
CMAPSIM_SITUATION(kNewValue, "value.new", kNone, "cmap_track_add.callback.unset_fields",
                  "the callback's new_value is unset")
CMAPSIM_SITUATION(kOldValue, "value.old", kNone, "cmap_track_add.callback.unset_fields",
                  "the callback's old_value is unset")
CMAPSIM_SITUATION(kAddedWithPrefix, "track_add.prefix", kNone, "undocumented.track_add.null_key",
                  "the tracker is added with CMAP_TRACK_PREFIX")
CMAPSIM_SITUATION(kAddedWithoutPrefix, "track_add.no_prefix", kNone,
                  "undocumented.track_add.null_key",
                  "the tracker is added without CMAP_TRACK_PREFIX")
CMAPSIM_SITUATION(kChangesWithPrefix, "changes.prefix", kNone, "undocumented.track_add.null_key",
                  "a key changes after the tracker was added with CMAP_TRACK_PREFIX")
CMAPSIM_SITUATION(kChangesWithoutPrefix, "changes.no_prefix", kNone,
                  "undocumented.track_add.null_key",
                  "a key changes after the tracker was added without CMAP_TRACK_PREFIX")
CMAPSIM_SITUATION(kPrefixModified, "statistics.prefix_modified", kNone,
                  "cmap_track_add.notes.stats_keys",
                  "the client tries to track modifications by prefix in the statistics map")

// --- arguments
CMAPSIM_SITUATION(kEmptyBuffer, "buffer.empty", kNone,
                  "cmap_get.returns cmap_get.short_buffer cmap_get.length_checked",
                  "the buffer has length 0")
CMAPSIM_DEPARTURE(kHugeBuffer, "buffer.mebibyte", kNone, "*.returns",
                  "the buffer is 1 MiB or larger")
CMAPSIM_SITUATION(kBufferWithoutLength, "buffer.without_length", kNone, "undocumented.null_output",
                  "cmap_get is called with a buffer but no length")
CMAPSIM_SITUATION(kHugeValue, "value.mebibyte", kNone, "undocumented.set.value_length",
                  "the value is about 1 MiB or larger")
CMAPSIM_SITUATION(kLongValue, "value.long", kNone, "undocumented.set.value_length",
                  "the value is very long")
CMAPSIM_SITUATION(kStringWithZero, "value.string_with_zero", kNone,
                  "undocumented.set.value_length", "the string contains an embedded NUL")
CMAPSIM_SITUATION(kUnknownType, "value.unknown_type", kNone, "undocumented.set.value_length",
                  "the value has an unknown type")
CMAPSIM_SITUATION(kWrongLength, "value.wrong_length", kNone, "undocumented.set.value_length",
                  "the value's length does not match its type")
CMAPSIM_SITUATION(kLongName, "name.too_long", kNone, "undocumented.looked_up_name",
                  "the key name is too long")
CMAPSIM_SITUATION(kUnusualName, "name.unusual", kNone, "undocumented.looked_up_name",
                  "the key name is invalid but not too long")

// --- iterations
CMAPSIM_DEPARTURE(kRequestBetweenOverSockets, "iteration.request_between_socket", kNone,
                  "cmap_iter_init.* cmap_iter_next.*",
                  "a client that uses the socket transport sends a request between cmap_iter_init "
                  "and the first cmap_iter_next")
CMAPSIM_DEPARTURE(kKeysCameOrWent, "iteration.keys_came_or_went", kNone,
                  "cmap_iter_init.* cmap_iter_next.*",
                  "keys or trackers were added or deleted during the iteration")

// --- resources that a run leaves open
CMAPSIM_DEPARTURE(kAfterLongName, "left.after_long_name", kNone, "cmap_finalize.closes",
                  "the client has passed a name that is longer than 255 characters")
CMAPSIM_DEPARTURE(kAfterFailedMap, "left.after_failed_map", kNone, "cmap_finalize.closes",
                  "an earlier call to cmap_initialize_map failed")
CMAPSIM_SITUATION(kLeftByUnknownMap, "left.after_unknown_map", kNone, "undocumented.unknown_map",
                  "the run ends after the client has requested an unknown map")

// --- several calls at once, and faults
CMAPSIM_DEPARTURE(kSeveralTasks, "concurrent.tasks", kNone, "*", "the client has several threads")
CMAPSIM_DEPARTURE(kConnectedAtOnce, "concurrent.connect", kNone, "*",
                  "connections are opened concurrently")
CMAPSIM_DEPARTURE(kSharedHandle, "concurrent.handle", kNone, "*",
                  "two requests are made concurrently on one handle")
CMAPSIM_DEPARTURE(kCutEvent, "concurrent.cut_event", kNone, "cmap_track_add.*",
                  "a concurrent dispatch causes an event to be truncated")
CMAPSIM_DEPARTURE(kSignalHandler, "signal.handler", kNone, "*", "a signal handler has run")
CMAPSIM_DEPARTURE(kHandlerWithinCall, "signal.within_call", kNone, "*",
                  "a signal handler makes a request during another call")
CMAPSIM_DEPARTURE(kAfterFault, "fault.before", kNone, "*",
                  "a fault was injected earlier in the run")
CMAPSIM_SITUATION(kFaultInCall, "fault.in_call", kNone, "*", "a fault was injected into the call")
CMAPSIM_DEPARTURE(kErrnoInInitialize, "errno.in_initialize", kFailedCall,
                  "cmap_initialize*.returns", "a C library call failed while connecting")
CMAPSIM_DEPARTURE(kErrnoInRequest, "errno.in_request", kFailedCall, "*.returns",
                  "a C library call failed in a request")
CMAPSIM_DEPARTURE(kErrnoInDispatch, "errno.in_dispatch", kFailedCall, "cmap_dispatch.returns",
                  "a C library call failed in a dispatch")
CMAPSIM_DEPARTURE(kErrnoInFinalize, "errno.in_finalize", kFailedCall, "cmap_finalize.returns",
                  "a C library call failed while disconnecting")
// Only expectations name this one. The judge names errno.in_request.
CMAPSIM_DEPARTURE(kAfterCutOffRequest, "fault.request_cut_off", kNone, "*",
                  "an earlier request failed before its reply was read")
CMAPSIM_DEPARTURE(kTooManyOrders, "search.gave_up", kNone, "*",
                  "the calls have too many possible orderings to check")
// Only expectations name these. Each stands for what a call returns, or for its crash, under one
// kind of fault, whatever clause that breaks.
CMAPSIM_DEPARTURE(kUnderSignal, "fault.signal", kNone, "*.returns", "a signal came during the call")
CMAPSIM_DEPARTURE(kUnderDelay, "fault.delay", kNone, "*.returns", "a delay came during the call")
CMAPSIM_DEPARTURE(kUnderRefusal, "fault.error_reply", kNone, "*.returns",
                  "the service refused the call")
CMAPSIM_DEPARTURE(kUnderDeath, "fault.death", kNone, "*.returns",
                  "the service died or closed the connection")
