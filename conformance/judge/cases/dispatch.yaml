# The four dispatch types: traces that keep their clauses, and for each clause traces that break it.
parts:
  # Step 0 connects, step 1 tracks test. with every kind of change.
  CONNECT_AND_TRACK: |
    {op: initialize}
    {op: track_add, key: test., track: [add, modify, delete, prefix]}
  CONNECTED: |
    > 0 initialize
    < 0 CS_OK handle=h1
    > 1 track_add
    < 1 CS_OK track=k1
  SET_A: |
    {op: set, by: peer, key: test.a, value: uint8:1}
  SET_B: |
    {op: set, by: peer, key: test.b, value: uint8:1}
  CALLBACK_A: |
    ! 1 handle=h1 track=k1 event=ADD key=test.a new=uint8:1 old=unset
    ~ 1
  CALLBACK_B: |
    ! 1 handle=h1 track=k1 event=ADD key=test.b new=uint8:1 old=unset
    ~ 1
  EVENT_IS_LATE: |
    faults:
    - {fault: service.event.delay, nth: 1, delay: 1s}
  ONE_WITH_AN_EVENT: |
    CONNECT_AND_TRACK
    SET_A
    {op: dispatch, mode: ONE}
  ONE_WITHOUT_EVENTS: |
    CONNECT_AND_TRACK
    {op: dispatch, mode: ONE}
  ALL_WITH_TWO_EVENTS: |
    CONNECT_AND_TRACK
    SET_A
    SET_B
    {op: dispatch, mode: ALL}
  ALL_WITHOUT_EVENTS: |
    CONNECT_AND_TRACK
    {op: dispatch, mode: ALL}
  BLOCKING_WITH_AN_EVENT: |
    CONNECT_AND_TRACK
    SET_A
    {op: dispatch, mode: BLOCKING}
  NONBLOCKING_WITH_TWO_EVENTS: |
    CONNECT_AND_TRACK
    SET_A
    SET_B
    {op: dispatch, mode: ONE_NONBLOCKING}
  NONBLOCKING_WITHOUT_EVENTS: |
    CONNECT_AND_TRACK
    {op: dispatch, mode: ONE_NONBLOCKING}
  NONBLOCKING_THEN_ALL: |
    CONNECT_AND_TRACK
    SET_A
    {op: dispatch, mode: ONE_NONBLOCKING}
    {op: dispatch, mode: ALL}
  NONBLOCKING_WITH_A_STALE_EVENT: |
    CONNECT_AND_TRACK
    SET_A
    {op: track_delete}
    {op: dispatch, mode: ONE_NONBLOCKING}

cases:
  # --- ONE
  - name: one dispatches what is pending
    steps: ONE_WITH_AN_EVENT
    trace: |
      CONNECTED
      @ 2 set CS_OK
      > 3 dispatch
      CALLBACK_A
      < 3 CS_OK
      = finished
    conforms:
      - cmap_dispatch.one [] CS_OK, 1 callback
      - cmap_dispatch.dispatches [] called
  - name: one waits for what comes later
    steps: |
      CONNECT_AND_TRACK
      {op: set, by: peer, after: 1d, key: test.a, value: uint8:1}
      {op: dispatch, mode: ONE}
    trace: |
      CONNECTED
      > 3 dispatch
      5 @ 2 set CS_OK
      5 ! 1 handle=h1 track=k1 event=ADD key=test.a new=uint8:1 old=unset
      5 ~ 1
      5 < 3 CS_OK
      5 = finished
    conforms: cmap_dispatch.one [] CS_OK, 1 callback
  - name: one may wait in slices
    steps: ONE_WITHOUT_EVENTS
    trace: |
      CONNECTED
      > 2 dispatch
      9 = stall poll
    conforms: cmap_dispatch.one [] blocked
  - name: one returns without a callback
    steps: ONE_WITHOUT_EVENTS
    trace: |
      CONNECTED
      > 2 dispatch
      < 2 CS_OK
      = finished
    departs: cmap_dispatch.one [] CS_OK, 0 callbacks
  - name: one gives up
    steps: ONE_WITHOUT_EVENTS
    trace: |
      CONNECTED
      > 2 dispatch
      9 < 2 CS_ERR_TRY_AGAIN
      9 = finished
    departs: cmap_dispatch.one [] CS_ERR_TRY_AGAIN, 0 callbacks
  - name: one blocks beside a pending callback
    steps: ONE_WITH_AN_EVENT
    trace: |
      CONNECTED
      @ 2 set CS_OK
      > 3 dispatch
      = deadlock poll
    departs: cmap_dispatch.one [] blocked with a callback pending
  - name: one blocks after its callback
    steps: ONE_WITH_AN_EVENT
    trace: |
      CONNECTED
      @ 2 set CS_OK
      > 3 dispatch
      CALLBACK_A
      = deadlock poll
    departs: cmap_dispatch.one [] blocked
  - name: one may dispatch more than one
    steps: |
      CONNECT_AND_TRACK
      SET_A
      SET_B
      {op: dispatch, mode: ONE}
    trace: |
      CONNECTED
      @ 2 set CS_OK
      @ 3 set CS_OK
      > 4 dispatch
      CALLBACK_A
      CALLBACK_B
      < 4 CS_OK
      = finished
    conforms: cmap_dispatch.one [] CS_OK, several callbacks
    records: undocumented.dispatch_one.callbacks [] several callbacks

  # --- ALL
  - name: all dispatches all that waits
    steps: ALL_WITH_TWO_EVENTS
    trace: |
      CONNECTED
      @ 2 set CS_OK
      @ 3 set CS_OK
      > 4 dispatch
      CALLBACK_A
      CALLBACK_B
      < 4 CS_OK
      = finished
    conforms: cmap_dispatch.all [] CS_OK, several callbacks
    records: undocumented.order.changes [] in the order of the changes
  - name: all in another order
    steps: ALL_WITH_TWO_EVENTS
    trace: |
      CONNECTED
      @ 2 set CS_OK
      @ 3 set CS_OK
      > 4 dispatch
      CALLBACK_B
      CALLBACK_A
      < 4 CS_OK
      = finished
    records: undocumented.order.changes [] not in the order of the changes
  - name: all stops early at the end
    steps: ALL_WITH_TWO_EVENTS
    trace: |
      CONNECTED
      @ 2 set CS_OK
      @ 3 set CS_OK
      > 4 dispatch
      CALLBACK_A
      < 4 CS_OK
      = finished
    departs: cmap_dispatch.all [] callbacks left waiting
  - name: all waits
    steps: ALL_WITHOUT_EVENTS
    trace: |
      CONNECTED
      > 2 dispatch
      = deadlock poll
    departs: cmap_dispatch.all [] blocked
  - name: all takes its time
    steps: ALL_WITHOUT_EVENTS
    trace: |
      CONNECTED
      > 2 dispatch
      7 < 2 CS_OK
      7 = finished
    departs: cmap_dispatch.all [] waited
  - name: all says try again
    steps: ALL_WITHOUT_EVENTS
    trace: |
      CONNECTED
      > 2 dispatch
      < 2 CS_ERR_TRY_AGAIN
      = finished
    departs: cmap_dispatch.all [] CS_ERR_TRY_AGAIN, 0 callbacks

  # --- BLOCKING
  - name: blocking goes on for ever
    steps: BLOCKING_WITH_AN_EVENT
    trace: |
      CONNECTED
      @ 2 set CS_OK
      > 3 dispatch
      CALLBACK_A
      = deadlock poll
    conforms: cmap_dispatch.blocking [] blocked
  - name: blocking returns after a callback
    steps: BLOCKING_WITH_AN_EVENT
    trace: |
      CONNECTED
      @ 2 set CS_OK
      > 3 dispatch
      CALLBACK_A
      < 3 CS_OK
      = finished
    departs: cmap_dispatch.blocking [] CS_OK, 1 callback
  - name: blocking returns an error of its own
    steps: |
      CONNECT_AND_TRACK
      {op: dispatch, mode: BLOCKING}
    trace: |
      CONNECTED
      > 2 dispatch
      < 2 CS_ERR_TRY_AGAIN
      = finished
    departs: cmap_dispatch.blocking [] CS_ERR_TRY_AGAIN, 0 callbacks
  - name: blocking blocks beside a pending callback
    steps: BLOCKING_WITH_AN_EVENT
    trace: |
      CONNECTED
      @ 2 set CS_OK
      > 3 dispatch
      = deadlock poll
    departs: cmap_dispatch.blocking [] blocked with a callback pending

  # --- ONE_NONBLOCKING
  - name: one nonblocking dispatches one
    steps: NONBLOCKING_WITH_TWO_EVENTS
    trace: |
      CONNECTED
      @ 2 set CS_OK
      @ 3 set CS_OK
      > 4 dispatch
      CALLBACK_A
      < 4 CS_OK
      = finished
    conforms: cmap_dispatch.one_nonblocking [] CS_OK, 1 callback
  - name: one nonblocking with nothing pending
    steps: NONBLOCKING_WITHOUT_EVENTS
    trace: |
      CONNECTED
      > 2 dispatch
      < 2 CS_ERR_TRY_AGAIN
      = finished
    conforms: cmap_dispatch.one_nonblocking.try_again [] CS_ERR_TRY_AGAIN, 0 callbacks
  - name: one nonblocking dispatches two
    steps: NONBLOCKING_WITH_TWO_EVENTS
    trace: |
      CONNECTED
      @ 2 set CS_OK
      @ 3 set CS_OK
      > 4 dispatch
      CALLBACK_A
      CALLBACK_B
      < 4 CS_OK
      = finished
    departs: cmap_dispatch.one_nonblocking [] CS_OK, several callbacks
  - name: one nonblocking says ok with nothing pending
    steps: NONBLOCKING_WITHOUT_EVENTS
    trace: |
      CONNECTED
      > 2 dispatch
      < 2 CS_OK
      = finished
    departs: cmap_dispatch.one_nonblocking.try_again [] CS_OK, 0 callbacks
  - name: one nonblocking looks away
    steps: NONBLOCKING_THEN_ALL
    trace: |
      CONNECTED
      @ 2 set CS_OK
      > 3 dispatch
      < 3 CS_ERR_TRY_AGAIN
      > 4 dispatch
      CALLBACK_A
      < 4 CS_OK
      = finished
    departs: cmap_dispatch.one_nonblocking.try_again [] CS_ERR_TRY_AGAIN with a callback pending
  - name: one nonblocking denies its callback
    steps: |
      CONNECT_AND_TRACK
      SET_A
      {op: dispatch, mode: ONE_NONBLOCKING}
    trace: |
      CONNECTED
      @ 2 set CS_OK
      > 3 dispatch
      CALLBACK_A
      < 3 CS_ERR_TRY_AGAIN
      = finished
    departs: cmap_dispatch.one_nonblocking.try_again [] CS_ERR_TRY_AGAIN, 1 callback
  - name: one nonblocking dispatches nothing
    steps: NONBLOCKING_THEN_ALL
    trace: |
      CONNECTED
      @ 2 set CS_OK
      > 3 dispatch
      < 3 CS_OK
      > 4 dispatch
      CALLBACK_A
      < 4 CS_OK
      = finished
    departs: cmap_dispatch.one_nonblocking [] CS_OK, 0 callbacks
  - name: one nonblocking waits
    steps: NONBLOCKING_WITHOUT_EVENTS
    trace: |
      CONNECTED
      > 2 dispatch
      = stall poll
    departs: cmap_dispatch.one_nonblocking [] blocked

  # --- an invalid type
  - name: an invalid type is refused
    steps: |
      CONNECT_AND_TRACK
      {op: dispatch, mode: 5}
    trace: |
      CONNECTED
      > 2 dispatch
      < 2 CS_ERR_INVALID_PARAM
      = finished
    conforms: cmap_dispatch.possible_types [dispatch_type.invalid] CS_ERR_INVALID_PARAM
  - name: an invalid type blocks
    steps: |
      CONNECT_AND_TRACK
      {op: dispatch, mode: 0}
    trace: |
      CONNECTED
      > 2 dispatch
      = deadlock poll
    departs: cmap_dispatch.possible_types [dispatch_type.invalid] treated as CS_DISPATCH_BLOCKING
  - name: an invalid type is taken for all
    steps: |
      CONNECT_AND_TRACK
      SET_A
      {op: dispatch, mode: -1}
    trace: |
      CONNECTED
      @ 2 set CS_OK
      > 3 dispatch
      CALLBACK_A
      < 3 CS_OK
      = finished
    departs: cmap_dispatch.possible_types [dispatch_type.invalid] CS_OK, 1 callback

  # --- late events
  - name: an event that is delayed is not pending
    plan: EVENT_IS_LATE
    steps: |
      CONNECT_AND_TRACK
      SET_A
      {op: dispatch, mode: ONE_NONBLOCKING}
      {op: dispatch, mode: ONE}
    trace: |
      CONNECTED
      @ 2 set CS_OK
      > 3 dispatch
      < 3 CS_ERR_TRY_AGAIN
      > 4 dispatch
      1000000000 ! 1 handle=h1 track=k1 event=ADD key=test.a new=uint8:1 old=unset
      1000000000 ~ 1
      1000000000 < 4 CS_OK
      1000000000 = finished
    conforms: cmap_dispatch.one_nonblocking.try_again [] CS_ERR_TRY_AGAIN, 0 callbacks
  - name: an event of a deleted tracker that is delayed may not be there
    plan: EVENT_IS_LATE
    steps: NONBLOCKING_WITH_A_STALE_EVENT
    trace: |
      CONNECTED
      @ 2 set CS_OK
      > 3 track_delete
      < 3 CS_OK
      > 4 dispatch
      < 4 CS_ERR_TRY_AGAIN
      = finished
    conforms: cmap_dispatch.one_nonblocking.try_again [] CS_ERR_TRY_AGAIN, 0 callbacks
  - name: one that is not delayed is
    steps: NONBLOCKING_WITH_A_STALE_EVENT
    trace: |
      CONNECTED
      @ 2 set CS_OK
      > 3 track_delete
      < 3 CS_OK
      > 4 dispatch
      < 4 CS_ERR_TRY_AGAIN
      = finished
    conforms: cmap_dispatch.one_nonblocking.try_again [deleted_tracker.only] CS_ERR_TRY_AGAIN, 0 callbacks
  - name: ONE skips the event of a deleted tracker, and blocks although the descriptor was ready
    steps: |
      {op: initialize}
      {op: track_add, key: test.a, track: [add]}
      {op: set, by: peer, key: test.a, value: uint8:1}
      {op: poll, timeout: 0}
      {op: track_delete}
      {op: dispatch, mode: ONE}
    trace: |
      > 0 initialize
      < 0 CS_OK handle=h1
      > 1 track_add
      < 1 CS_OK track=k1
      @ 2 set CS_OK
      > 3 poll
      < 3 CS_OK ready=in
      > 4 track_delete
      < 4 CS_OK
      > 5 dispatch
      = deadlock poll
    conforms: cmap_dispatch.one [deleted_tracker.only] blocked although poll said ready
  - name: an event that is delayed comes at last
    plan: EVENT_IS_LATE
    steps: |
      CONNECT_AND_TRACK
      SET_A
      {op: sleep, duration: 2s}
      {op: dispatch, mode: ALL}
      {op: dispatch, mode: ONE}
    trace: |
      CONNECTED
      @ 2 set CS_OK
      > 3 sleep
      2000000000 < 3 CS_OK
      2000000000 > 4 dispatch
      2000000000 < 4 CS_OK
      2000000000 > 5 dispatch
      2000000000 = deadlock poll
    departs: cmap_track_add.track_type.prefix [] not called

  # --- dispatch within callbacks
  - name: a dispatch within a callback is judged by itself
    steps: |
      {op: initialize}
      {op: track_add, key: test., track: [add, prefix], on_callback: [{nth: 1, steps: [{op: dispatch, mode: ALL}]}]}
      SET_A
      SET_B
      {op: dispatch, mode: ALL}
    trace: |
      CONNECTED
      @ 3 set CS_OK
      @ 4 set CS_OK
      > 5 dispatch
      ! 1 handle=h1 track=k1 event=ADD key=test.a new=uint8:1 old=unset
      > 2 dispatch
      CALLBACK_B
      < 2 CS_OK
      ~ 1
      < 5 CS_OK
      = finished
    conforms: cmap_dispatch.all [] CS_OK, 1 callback
  - name: a dispatch of one within a callback may block
    steps: |
      {op: initialize}
      {op: track_add, key: test., track: [add, prefix], on_callback: [{nth: 1, steps: [{op: dispatch, mode: ONE}]}]}
      SET_A
      {op: dispatch, mode: ALL}
    trace: |
      CONNECTED
      @ 3 set CS_OK
      > 4 dispatch
      ! 1 handle=h1 track=k1 event=ADD key=test.a new=uint8:1 old=unset
      > 2 dispatch
      = deadlock poll
    conforms: cmap_dispatch.one [] blocked
  - name: what a callback causes may be dispatched at once
    steps: |
      {op: initialize}
      {op: track_add, key: test., track: [add, prefix], on_callback: [{nth: 1, steps: [{op: set, key: test.b, value: uint8:1}]}]}
      SET_A
      {op: dispatch, mode: ALL}
    trace: |
      CONNECTED
      @ 3 set CS_OK
      > 4 dispatch
      ! 1 handle=h1 track=k1 event=ADD key=test.a new=uint8:1 old=unset
      > 2 set
      < 2 CS_OK
      ~ 1
      CALLBACK_B
      < 4 CS_OK
      = finished
    records: undocumented.dispatch_all.caused_by_callbacks [] dispatched by the same call
  - name: what a callback causes may be left
    steps: |
      {op: initialize}
      {op: track_add, key: test., track: [add, prefix], on_callback: [{nth: 1, steps: [{op: set, key: test.b, value: uint8:1}]}]}
      SET_A
      {op: dispatch, mode: ALL}
      {op: dispatch, mode: ALL}
    trace: |
      CONNECTED
      @ 3 set CS_OK
      > 4 dispatch
      ! 1 handle=h1 track=k1 event=ADD key=test.a new=uint8:1 old=unset
      > 2 set
      < 2 CS_OK
      ~ 1
      < 4 CS_OK
      > 5 dispatch
      CALLBACK_B
      < 5 CS_OK
      = finished
    records: undocumented.dispatch_all.caused_by_callbacks [] left for a later call

  # --- The thread of a callback
  - name: a callback runs on a thread of the library
    steps: ONE_WITH_AN_EVENT
    trace: |
      CONNECTED
      @ 2 set CS_OK
      > 3 dispatch
      ! 1 handle=h1 track=k1 event=ADD key=test.a new=uint8:1 old=unset task=1
      ~ 1 task=1
      < 3 CS_OK
      = finished
    departs: cmap_dispatch.dispatches [] a callback on another thread
