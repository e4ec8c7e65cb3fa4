# cmap_track_add and cmap_track_delete, which changes trackers are told of, and which clause a lost
# event breaks.
parts:
  CONNECTED: |
    > 0 initialize
    < 0 CS_OK handle=h1
  TRACKED: |
    > 1 track_add
    < 1 CS_OK track=k1
  TRACK_A: |
    {op: initialize}
    {op: track_add, key: test.a, track: [add]}
  SET_A: |
    {op: set, by: peer, key: test.a, value: uint8:1}
  TRACK_ALL: |
    {op: track_add, key: test., track: [add, modify, delete, prefix]}
  DRAIN: |
    {op: dispatch, mode: ALL}
    {op: dispatch, mode: ALL}
  CALLBACK_A: |
    ! 1 handle=h1 track=k1 event=ADD key=test.a new=uint8:1 old=unset
    ~ 1
  CALLBACK_A_OF_K2: |
    ! 2 handle=h1 track=k2 event=ADD key=test.a new=uint8:1 old=unset
    ~ 2
  # A change that two trackers are told of.
  TWO_TRACKERS: |
    {op: initialize}
    {op: track_add, tracker: 0, key: test., track: [add, prefix]}
    {op: track_add, tracker: 1, key: test.a, track: [add]}
    SET_A
    {op: dispatch, mode: ALL}
  TWO_TRACKERS_BEGUN: |
    CONNECTED
    TRACKED
    > 2 track_add
    < 2 CS_OK track=k2
    @ 3 set CS_OK
    > 4 dispatch
  ALL_WITH_A_STALE_EVENT: |
    TRACK_A
    SET_A
    {op: track_delete}
    {op: dispatch, mode: ALL}
  ONE_WITH_A_STALE_EVENT: |
    TRACK_A
    SET_A
    {op: track_delete}
    {op: dispatch, mode: ONE}

cases:
  # --- cmap_track_add
  - name: a tracker refused
    steps: TRACK_A
    trace: |
      CONNECTED
      > 1 track_add
      < 1 CS_ERR_NO_MEMORY
      = finished
    departs: cmap_track_add.returns [] CS_ERR_NO_MEMORY
  - name: a second key refused
    steps: |
      TRACK_A
      {op: track_add, tracker: 1, key: test.b, track: [add]}
    trace: |
      CONNECTED
      TRACKED
      > 2 track_add
      < 2 CS_ERR_NO_RESOURCES
      = finished
    departs: cmap_track_add.several_keys [] CS_ERR_NO_RESOURCES
  - name: a key refused a second time
    steps: |
      TRACK_A
      {op: track_add, tracker: 1, key: test.a, track: [add]}
    trace: |
      CONNECTED
      TRACKED
      > 2 track_add
      < 2 CS_ERR_EXIST
      = finished
    departs: cmap_track_add.several_times [] CS_ERR_EXIST
  - name: two trackers with one handle
    steps: |
      TRACK_A
      {op: track_add, tracker: 1, key: test.b, track: [add]}
    trace: |
      CONNECTED
      TRACKED
      > 2 track_add
      < 2 CS_OK track=k1
      = finished
    departs: cmap_track_add.cmap_track_handle [] the handle of another tracker
  - name: a null function refused
    steps: |
      {op: initialize}
      {op: track_add, key: test.a, track: [add], notify: null}
    trace: |
      CONNECTED
      > 1 track_add
      < 1 CS_ERR_INVALID_PARAM
      = finished
    conforms: cmap_track_add.invalid_notify_fn [] CS_ERR_INVALID_PARAM
  - name: a null function accepted
    steps: |
      {op: initialize}
      {op: track_add, key: test.a, track: [add], notify: null}
    trace: |
      CONNECTED
      TRACKED
      = finished
    departs: cmap_track_add.invalid_notify_fn [] CS_OK
  - name: an invalid mask refused
    steps: |
      {op: initialize}
      {op: track_add, key: test.a, track: 16}
    trace: |
      CONNECTED
      > 1 track_add
      < 1 CS_ERR_INVALID_PARAM
      = finished
    conforms: cmap_track_add.invalid_track_type [] CS_ERR_INVALID_PARAM
  - name: an invalid mask accepted
    steps: |
      {op: initialize}
      {op: track_add, key: test.a, track: 20}
    trace: |
      CONNECTED
      TRACKED
      = finished
    departs: cmap_track_add.invalid_track_type [] CS_OK
  - name: an empty mask
    steps: |
      {op: initialize}
      {op: track_add, key: test.a, track: []}
    trace: |
      CONNECTED
      TRACKED
      = finished
    records: undocumented.track_add.empty_track_type [] CS_OK
  - name: a null key
    steps: |
      {op: initialize}
      {op: track_add, key: null, track: [add, prefix]}
      SET_A
      {op: dispatch, mode: ALL}
    trace: |
      CONNECTED
      TRACKED
      @ 2 set CS_OK
      > 3 dispatch
      CALLBACK_A
      < 3 CS_OK
      = finished
    records:
      - undocumented.track_add.null_key [track_add.prefix] CS_OK
      - undocumented.track_add.null_key [changes.prefix] told
  - name: a null key that tells nothing
    steps: |
      {op: initialize}
      {op: track_add, key: null, track: [add]}
      SET_A
      {op: dispatch, mode: ALL}
    trace: |
      CONNECTED
      TRACKED
      @ 2 set CS_OK
      > 3 dispatch
      < 3 CS_OK
      = finished
    records: undocumented.track_add.null_key [changes.no_prefix] not told
  - name: a dispatch whose poll fails does not show that a null key tells nothing
    plan: |
      faults: [{fault: host.poll.errno, nth: 1, errno: EINTR}]
    steps: |
      {op: initialize}
      {op: track_add, key: null, track: [add, prefix]}
      SET_A
      {op: dispatch, mode: ONE_NONBLOCKING}
      {op: dispatch, mode: ALL}
    trace: |
      CONNECTED
      TRACKED
      @ 2 set CS_OK
      > 3 dispatch
      * 0 host.poll.errno nth=1
      < 3 CS_ERR_TRY_AGAIN
      > 4 dispatch
      CALLBACK_A
      < 4 CS_OK
      = finished
  - name: null for the track handle
    steps: |
      {op: initialize}
      {op: track_add, key: test.a, track: [add], output: null}
    trace: |
      CONNECTED
      > 1 track_add
      < 1 CS_ERR_INVALID_PARAM
      = finished
    records: undocumented.null_output [function(cmap_track_add)] CS_ERR_INVALID_PARAM

  # --- cmap_track_delete
  - name: a tracker not deleted
    steps: |
      TRACK_A
      {op: track_delete}
    trace: |
      CONNECTED
      TRACKED
      > 2 track_delete
      < 2 CS_ERR_BAD_HANDLE
      = finished
    departs:
      - cmap_track_delete.handle [] CS_ERR_BAD_HANDLE
      - cmap_track_delete.returns [] CS_ERR_BAD_HANDLE
  - name: a tracker deleted twice
    steps: |
      TRACK_A
      {op: track_delete}
      {op: track_delete}
    trace: |
      CONNECTED
      TRACKED
      > 2 track_delete
      < 2 CS_OK
      > 3 track_delete
      < 3 CS_ERR_BAD_HANDLE
      = finished
    conforms:
      - cmap_track_add.returns [] CS_OK
      - cmap_track_add.cmap_track_handle [] a new handle
      - cmap_track_delete.returns [] CS_OK
      - cmap_track_delete.bad_handle [] CS_ERR_BAD_HANDLE
  - name: a tracker that there is not is deleted
    steps: |
      {op: initialize}
      {op: track_delete, track_handle: 7}
    trace: |
      CONNECTED
      > 1 track_delete
      < 1 CS_OK
      = finished
    departs: cmap_track_delete.bad_handle [] CS_OK
  - name: a tracker of another connection
    steps: |
      TRACK_A
      {op: initialize, connection: 1}
      {op: track_delete, connection: 1}
    trace: |
      CONNECTED
      TRACKED
      > 2 initialize
      < 2 CS_OK handle=h2
      > 3 track_delete
      < 3 CS_OK
      = finished
    departs: cmap_track_delete.bad_handle [] CS_OK
  - name: a deleted tracker is told nothing
    steps: ALL_WITH_A_STALE_EVENT
    trace: |
      CONNECTED
      TRACKED
      @ 2 set CS_OK
      > 3 track_delete
      < 3 CS_OK
      > 4 dispatch
      < 4 CS_OK
      = finished
    conforms: cmap_dispatch.all [deleted_tracker.only] CS_OK, 0 callbacks
  - name: a deleted tracker is told
    steps: ALL_WITH_A_STALE_EVENT
    trace: |
      CONNECTED
      TRACKED
      @ 2 set CS_OK
      > 3 track_delete
      < 3 CS_OK
      > 4 dispatch
      CALLBACK_A
      < 4 CS_OK
      = finished
    departs: cmap_track_delete.removes [] called after cmap_track_delete
  - name: one with only an event of a deleted tracker
    steps: ONE_WITH_A_STALE_EVENT
    trace: |
      CONNECTED
      TRACKED
      @ 2 set CS_OK
      > 3 track_delete
      < 3 CS_OK
      > 4 dispatch
      < 4 CS_ERR_BAD_HANDLE
      = finished
    departs: cmap_dispatch.one [deleted_tracker.only] CS_ERR_BAD_HANDLE, 0 callbacks
  - name: one may block with only an event of a deleted tracker
    steps: ONE_WITH_A_STALE_EVENT
    trace: |
      CONNECTED
      TRACKED
      @ 2 set CS_OK
      > 3 track_delete
      < 3 CS_OK
      > 4 dispatch
      = deadlock poll
    conforms: cmap_dispatch.one [] blocked
  - name: one nonblocking with an event of a deleted tracker before another
    steps: |
      TRACK_A
      {op: track_add, tracker: 1, key: test.b, track: [add]}
      SET_A
      {op: set, by: peer, key: test.b, value: uint8:1}
      {op: track_delete}
      {op: dispatch, mode: ONE_NONBLOCKING}
      {op: dispatch, mode: ONE_NONBLOCKING}
    trace: |
      CONNECTED
      TRACKED
      > 2 track_add
      < 2 CS_OK track=k2
      @ 3 set CS_OK
      @ 4 set CS_OK
      > 5 track_delete
      < 5 CS_OK
      > 6 dispatch
      < 6 CS_ERR_BAD_HANDLE
      > 7 dispatch
      ! 2 handle=h1 track=k2 event=ADD key=test.b new=uint8:1 old=unset
      ~ 2
      < 7 CS_OK
      = finished
    conforms: cmap_dispatch.one_nonblocking [] CS_OK, 1 callback
    departs: cmap_dispatch.one_nonblocking [deleted_tracker.first] CS_ERR_BAD_HANDLE, 0 callbacks

  # --- events that are lost
  - name: deletions are lost
    steps: |
      {op: initialize}
      TRACK_ALL
      SET_A
      {op: delete, by: peer, key: test.a}
      SET_A
      {op: dispatch, mode: ALL}
    trace: |
      CONNECTED
      TRACKED
      @ 2 set CS_OK
      @ 3 delete CS_OK
      @ 4 set CS_OK
      > 5 dispatch
      CALLBACK_A
      CALLBACK_A
      < 5 CS_OK
      = finished
    departs: cmap_track_add.track_type.delete [] not called
  - name: prefixes are lost
    steps: |
      {op: initialize}
      TRACK_ALL
      {op: track_add, tracker: 1, key: test.a, track: [add, modify]}
      SET_A
      {op: set, by: peer, key: test.a, value: uint8:2}
      DRAIN
    trace: |
      CONNECTED
      TRACKED
      > 2 track_add
      < 2 CS_OK track=k2
      @ 3 set CS_OK
      @ 4 set CS_OK
      > 5 dispatch
      CALLBACK_A_OF_K2
      ! 2 handle=h1 track=k2 event=MODIFY key=test.a new=uint8:2 old=uint8:1
      ~ 2
      < 5 CS_OK
      > 6 dispatch
      < 6 CS_OK
      = finished
    departs:
      - cmap_track_add.track_type.prefix [] not called
      - cmap_track_add.track_type.prefix [] not called
  - name: the second tracker of a key is not told
    steps: |
      TRACK_A
      {op: track_add, tracker: 1, key: test.a, track: [add]}
      SET_A
      DRAIN
    trace: |
      TWO_TRACKERS_BEGUN
      CALLBACK_A_OF_K2
      < 4 CS_OK
      > 5 dispatch
      < 5 CS_OK
      = finished
    departs: cmap_track_add.several_times [] not called
  - name: one change of many is lost
    steps: |
      {op: initialize}
      {op: track_add, key: test., track: [add, prefix]}
      SET_A
      {op: set, by: peer, key: test.b, value: uint8:1}
      {op: set, by: peer, key: test.c, value: uint8:1}
      {op: dispatch, mode: ALL}
    trace: |
      CONNECTED
      TRACKED
      @ 2 set CS_OK
      @ 3 set CS_OK
      @ 4 set CS_OK
      > 5 dispatch
      CALLBACK_A
      ! 1 handle=h1 track=k1 event=ADD key=test.c new=uint8:1 old=unset
      ~ 1
      < 5 CS_OK
      = finished
    departs: cmap_track_add.notify_fn [] not called
  - name: the second connection is not told
    steps: |
      TRACK_A
      {op: initialize, connection: 1}
      {op: track_add, connection: 1, tracker: 1, key: test.a, track: [add]}
      SET_A
      {op: dispatch, mode: ALL}
      {op: dispatch, connection: 1, mode: ALL}
      {op: dispatch, connection: 1, mode: ALL}
    trace: |
      CONNECTED
      TRACKED
      > 2 initialize
      < 2 CS_OK handle=h2
      > 3 track_add
      < 3 CS_OK track=k2
      @ 4 set CS_OK
      > 5 dispatch
      CALLBACK_A
      < 5 CS_OK
      > 6 dispatch
      < 6 CS_OK
      > 7 dispatch
      < 7 CS_OK
      = finished
    departs: cmap_initialize.several [] not called
  - name: one blocks for a modification that is lost
    steps: |
      {op: initialize}
      TRACK_ALL
      SET_A
      {op: dispatch, mode: ONE}
      {op: set, by: peer, key: test.a, value: uint8:2}
      {op: dispatch, mode: ONE}
    trace: |
      CONNECTED
      TRACKED
      @ 2 set CS_OK
      > 3 dispatch
      CALLBACK_A
      < 3 CS_OK
      @ 4 set CS_OK
      > 5 dispatch
      = deadlock poll
    departs: cmap_track_add.track_type.modify [] not called

  # --- the order of trackers
  - name: the longest key first
    steps: TWO_TRACKERS
    trace: |
      TWO_TRACKERS_BEGUN
      CALLBACK_A_OF_K2
      CALLBACK_A
      < 4 CS_OK
      = finished
    records: undocumented.order.trackers [] longest key first
  - name: the shortest key first
    steps: TWO_TRACKERS
    trace: |
      TWO_TRACKERS_BEGUN
      CALLBACK_A
      CALLBACK_A_OF_K2
      < 4 CS_OK
      = finished
    records: undocumented.order.trackers [] another order
  # It is unknown whether the daemon made the tracker or the change first.
  - name: a change while a tracker is added may not be told
    live: true
    steps: |
      {op: initialize}
      {op: set, by: peer, after: 1ms, key: test.a, value: uint8:1}
      {op: track_add, key: test.a, track: [add]}
      DRAIN
    trace: |
      CONNECTED
      > 2 track_add
      @ 1 set CS_OK
      < 2 CS_OK track=k1
      > 3 dispatch
      < 3 CS_OK
      > 4 dispatch
      < 4 CS_OK
      = finished
    conforms: cmap_track_add.returns [] CS_OK
  - name: and it may be told
    live: true
    steps: |
      {op: initialize}
      {op: set, by: peer, after: 1ms, key: test.a, value: uint8:1}
      {op: track_add, key: test.a, track: [add]}
      {op: dispatch, mode: ALL}
    trace: |
      CONNECTED
      > 2 track_add
      @ 1 set CS_OK
      < 2 CS_OK track=k1
      > 3 dispatch
      ! 2 handle=h1 track=k1 event=ADD key=test.a new=uint8:1 old=unset
      ~ 2
      < 3 CS_OK
      = finished
    conforms: cmap_track_add.notify_fn [] called
