# A service that dies, stops or is late; runs that end badly; and steps beside a real daemon.
parts:
  CONNECTED: |
    > 0 initialize
    < 0 CS_OK handle=h1
  TRACKED: |
    > 1 track_add
    < 1 CS_OK track=k1
  TRACK: |
    {op: track_add, key: test., track: [add, modify, prefix]}
  SET_A: |
    {op: set, by: peer, key: test.a, value: uint8:1}
  # A peer acts while the client goes on.
  LATER_SET_A: |
    {op: set, by: peer, after: 5ms, key: test.a, value: uint8:1}
  KILL: |
    {op: service, action: kill}
  CALLBACK_A: |
    ! 1 handle=h1 track=k1 event=ADD key=test.a new=uint8:1 old=unset
    ~ 1
  LATER_SET_AND_DISPATCH: |
    {op: initialize}
    TRACK
    LATER_SET_A
    {op: dispatch, mode: ONE}

cases:
  # --- death
  - name: a request after the death
    steps: |
      {op: initialize}
      KILL
      {op: set, key: test.a, value: uint8:1}
      {op: finalize}
    trace: |
      CONNECTED
      @ 1 service CS_OK
      > 2 set
      < 2 CS_ERR_LIBRARY
      > 3 finalize
      < 3 CS_OK
      = finished
    conforms:
      - cmap_set.errors.CS_ERR_LIBRARY [] CS_ERR_LIBRARY
      - cmap_set.returns [service.gone] an error
      - cmap_finalize.returns [] CS_OK
  - name: another error after the death
    steps: |
      {op: initialize}
      KILL
      {op: track_add, key: test.a, track: [add]}
    trace: |
      CONNECTED
      @ 1 service CS_OK
      > 2 track_add
      < 2 CS_ERR_TRY_AGAIN
      = finished
    departs: cmap_track_add.errors.CS_ERR_LIBRARY [] CS_ERR_TRY_AGAIN
  - name: a request that waits for a dead service
    steps: |
      {op: initialize}
      KILL
      {op: set, key: test.a, value: uint8:1}
    trace: |
      CONNECTED
      @ 1 service CS_OK
      > 2 set
      = stall poll
    departs: cmap_set.errors.CS_ERR_LIBRARY [] blocked
  - name: connecting after the death
    steps: |
      KILL
      {op: initialize}
    trace: |
      @ 0 service CS_OK
      > 1 initialize
      < 1 CS_OK handle=h1
      = finished
    departs: cmap_initialize.errors.CS_ERR_LIBRARY [] CS_OK
  - name: a dispatch that waits for a dead service
    steps: |
      {op: initialize}
      KILL
      {op: dispatch, mode: BLOCKING}
    trace: |
      CONNECTED
      @ 1 service CS_OK
      > 2 dispatch
      = deadlock poll
    departs: cmap_dispatch.errors.CS_ERR_LIBRARY [] blocked
  - name: a death that wakes a dispatch
    steps: |
      {op: initialize}
      {op: service, action: kill, after: 1s}
      {op: dispatch, mode: BLOCKING}
    trace: |
      CONNECTED
      > 2 dispatch
      5 @ 1 service CS_OK
      5 < 2 CS_ERR_LIBRARY
      5 = finished
    conforms: cmap_dispatch.errors.CS_ERR_LIBRARY [] CS_ERR_LIBRARY, 0 callbacks
  - name: what waited is thrown away
    steps: |
      {op: initialize}
      TRACK
      SET_A
      KILL
      {op: dispatch, mode: ALL}
    trace: |
      CONNECTED
      TRACKED
      @ 2 set CS_OK
      @ 3 service CS_OK
      > 4 dispatch
      < 4 CS_ERR_LIBRARY
      = finished
    conforms: cmap_dispatch.errors.CS_ERR_LIBRARY [service.gone_events_waiting] CS_ERR_LIBRARY, 0 callbacks
    records: undocumented.dispatch.waiting_when_service_died [] thrown away
  - name: what waited is dispatched
    steps: |
      {op: initialize}
      TRACK
      SET_A
      KILL
      {op: dispatch, mode: ONE}
    trace: |
      CONNECTED
      TRACKED
      @ 2 set CS_OK
      @ 3 service CS_OK
      > 4 dispatch
      CALLBACK_A
      < 4 CS_OK
      = finished
    records: undocumented.dispatch.waiting_when_service_died [] dispatched
  - name: a new service has new keys and no trackers
    steps: |
      {op: initialize}
      TRACK
      SET_A
      KILL
      {op: service, action: start}
      {op: finalize}
      {op: initialize}
      {op: track_add, tracker: 1, key: test.a, track: [add]}
      SET_A
      {op: dispatch, mode: ALL}
    trace: |
      CONNECTED
      TRACKED
      @ 2 set CS_OK
      @ 3 service CS_OK
      @ 4 service CS_OK
      > 5 finalize
      < 5 CS_OK
      > 6 initialize
      < 6 CS_OK handle=h2
      > 7 track_add
      < 7 CS_OK track=k2
      @ 8 set CS_OK
      > 9 dispatch
      ! 7 handle=h2 track=k2 event=ADD key=test.a new=uint8:1 old=unset
      ~ 7
      < 9 CS_OK
      = finished
    conforms: cmap_dispatch.all [] CS_OK, 1 callback
  - name: a new service does not mend an old connection
    steps: |
      {op: initialize}
      KILL
      {op: service, action: start}
      {op: set, key: test.a, value: uint8:1}
    trace: |
      CONNECTED
      @ 1 service CS_OK
      @ 2 service CS_OK
      > 3 set
      < 3 CS_OK
      = finished
    departs: cmap_set.errors.CS_ERR_LIBRARY [] CS_OK
  - name: the service dies at a request
    plan: |
      faults:
      - {fault: service.process.kill, nth: 2}
    steps: |
      {op: initialize}
      TRACK
      {op: set, key: test.a, value: uint8:1}
      {op: dispatch, mode: ALL}
    trace: |
      CONNECTED
      TRACKED
      > 2 set
      * 0 service.process.kill nth=2
      < 2 CS_ERR_LIBRARY
      > 3 dispatch
      < 3 CS_ERR_LIBRARY
      = finished
    conforms: cmap_set.errors.CS_ERR_LIBRARY [] CS_ERR_LIBRARY
  - name: success of the request at which the service dies
    plan: |
      faults:
      - {fault: service.process.kill, nth: 2}
    steps: |
      {op: initialize}
      TRACK
      {op: set, key: test.a, value: uint8:1}
    trace: |
      CONNECTED
      TRACKED
      > 2 set
      * 0 service.process.kill nth=2
      < 2 CS_OK
      = finished
    departs: cmap_set.errors.CS_ERR_LIBRARY [] CS_OK

  # --- stops
  - name: a request waits for a service that runs
    steps: |
      {op: initialize}
      {op: set, key: test.a, value: uint8:1}
    trace: |
      CONNECTED
      > 1 set
      9 = stall sem_timedwait
    departs: cmap_set.returns [] blocked
  - name: what was pending can be dispatched meanwhile
    steps: |
      {op: initialize}
      TRACK
      SET_A
      {op: service, action: stop}
      {op: dispatch, mode: ALL}
    trace: |
      CONNECTED
      TRACKED
      @ 2 set CS_OK
      @ 3 service CS_OK
      > 4 dispatch
      CALLBACK_A
      < 4 CS_OK
      = finished
    conforms: cmap_dispatch.all [] CS_OK, 1 callback
  - name: stopped at a request
    plan: |
      faults:
      - {fault: service.process.stop, nth: 1}
    steps: |
      {op: initialize}
      {op: set, key: test.a, value: uint8:1}
    trace: |
      CONNECTED
      > 1 set
      * 0 service.process.stop nth=1
      9 = stall sem_timedwait
    records: undocumented.stopped_service [] waits
  - name: a late reply changes nothing
    plan: |
      faults:
      - {fault: service.reply.delay, nth: 2, delay: 5s}
    steps: |
      {op: initialize}
      TRACK
      {op: set, by: peer, after: 1s, key: test.a, value: uint8:2}
      {op: set, key: test.a, value: uint8:1}
      {op: dispatch, mode: ALL}
    trace: |
      CONNECTED
      TRACKED
      > 3 set
      1000000000 @ 2 set CS_OK
      5000000000 < 3 CS_OK
      5000000000 > 4 dispatch
      5000000000 ! 1 handle=h1 track=k1 event=ADD key=test.a new=uint8:1 old=unset
      5000000000 ~ 1
      5000000000 ! 1 handle=h1 track=k1 event=MODIFY key=test.a new=uint8:2 old=uint8:1
      5000000000 ~ 1
      5000000000 < 4 CS_OK
      5000000000 = finished
    conforms: cmap_dispatch.all [] CS_OK, several callbacks

  # --- endings
  - name: a crash in a dispatch
    steps: |
      {op: initialize}
      {op: dispatch, mode: ALL}
    trace: |
      CONNECTED
      > 1 dispatch
      = crash SIGSEGV at 0
    departs: cmap_dispatch.all [] crash SIGSEGV
  - name: a hang in a descriptor
    steps: |
      {op: initialize}
      {op: fd_get}
    trace: |
      CONNECTED
      > 1 fd_get
      = hang
    departs: cmap_fd_get.returns [] hang
  - name: a livelock in a callback is the dispatch's
    steps: |
      {op: initialize}
      TRACK
      SET_A
      {op: dispatch, mode: BLOCKING}
    trace: |
      CONNECTED
      TRACKED
      @ 2 set CS_OK
      > 3 dispatch
      ! 1 handle=h1 track=k1 event=ADD key=test.a new=uint8:1 old=unset
      = livelock poll
    departs: cmap_dispatch.blocking [] livelock
  - name: a crash between calls is the last one's
    steps: |
      {op: initialize}
      {op: finalize}
      {op: sleep, duration: 1s}
    trace: |
      CONNECTED
      > 1 finalize
      < 1 CS_OK
      = crash SIGABRT
    departs: cmap_finalize.returns [] crash SIGABRT
  - name: a crash for what is not documented
    steps: |
      {op: initialize, output: null}
    trace: |
      > 0 initialize
      = crash SIGSEGV
    records: undocumented.null_output [function(cmap_initialize)] crash SIGSEGV
  - name: a finalize that blocks
    steps: |
      {op: initialize}
      {op: finalize}
    trace: |
      CONNECTED
      > 1 finalize
      = deadlock recv
    departs: cmap_finalize.returns [] blocked

  # --- beside a real daemon
  - name: a callback before the line of its change
    live: true
    steps: LATER_SET_AND_DISPATCH
    trace: |
      CONNECTED
      TRACKED
      > 3 dispatch
      CALLBACK_A
      < 3 CS_OK
      @ 2 set CS_OK
      = finished
    conforms: cmap_dispatch.one [] CS_OK, 1 callback
  - name: on the virtual host that is spurious
    steps: LATER_SET_AND_DISPATCH
    trace: |
      CONNECTED
      TRACKED
      > 3 dispatch
      CALLBACK_A
      < 3 CS_OK
      @ 2 set CS_OK
      = finished
    departs: cmap_track_add.notify_fn [] spurious callback
  - name: a change under way need not be pending
    live: true
    steps: |
      {op: initialize}
      TRACK
      LATER_SET_A
      {op: dispatch, mode: ONE_NONBLOCKING}
      {op: dispatch, mode: ONE}
    trace: |
      CONNECTED
      TRACKED
      > 3 dispatch
      < 3 CS_ERR_TRY_AGAIN
      > 4 dispatch
      @ 2 set CS_OK
      CALLBACK_A
      < 4 CS_OK
      = finished
    conforms: cmap_dispatch.one_nonblocking.try_again [] CS_ERR_TRY_AGAIN, 0 callbacks
  - name: a callback that no change under way explains
    live: true
    steps: LATER_SET_AND_DISPATCH
    trace: |
      CONNECTED
      TRACKED
      > 3 dispatch
      ! 1 handle=h1 track=k1 event=ADD key=test.b new=uint8:1 old=unset
      ~ 1
      < 3 CS_OK
      @ 2 set CS_OK
      = finished
    departs: cmap_track_add.notify_fn [] spurious callback
  - name: after its line the change is pending
    live: true
    steps: |
      {op: initialize}
      TRACK
      LATER_SET_A
      {op: sleep, duration: 1s}
      {op: dispatch, mode: ONE_NONBLOCKING}
      {op: dispatch, mode: ONE}
    trace: |
      CONNECTED
      TRACKED
      > 3 sleep
      @ 2 set CS_OK
      < 3 CS_OK
      > 4 dispatch
      < 4 CS_ERR_TRY_AGAIN
      > 5 dispatch
      CALLBACK_A
      < 5 CS_OK
      = finished
    departs: cmap_dispatch.one_nonblocking.try_again [] CS_ERR_TRY_AGAIN with a callback pending
  - name: two who change one key at once, one by a function for a type
    live: true
    steps: |
      {op: initialize}
      TRACK
      LATER_SET_A
      {op: set_uint8, key: test.a, value: uint8:2}
      {op: dispatch, mode: ALL}
    trace: |
      CONNECTED
      TRACKED
      > 3 set_uint8
      < 3 CS_OK
      @ 2 set CS_OK
      > 4 dispatch
      CALLBACK_A
      ! 1 handle=h1 track=k1 event=MODIFY key=test.a new=uint8:2 old=uint8:1
      ~ 1
      < 4 CS_OK
      = finished
  - name: a kill under way may be noticed before its line
    live: true
    steps: |
      {op: initialize}
      {op: service, action: kill, after: 1ms}
      {op: dispatch, mode: BLOCKING}
    trace: |
      CONNECTED
      > 2 dispatch
      < 2 CS_ERR_LIBRARY
      @ 1 service CS_OK
      = finished
    conforms: cmap_dispatch.errors.CS_ERR_LIBRARY [] CS_ERR_LIBRARY, 0 callbacks
  - name: a service that ended by itself after the last answer
    live: true
    steps: |
      {op: initialize}
      {op: get, key: test.a}
    trace: |
      > 0 initialize
      < 0 CS_OK handle=h1
      > 1 get
      < 1 CS_ERR_NOT_EXIST
      = finished service-ended signal SIGSEGV
    departs: cmap_get.returns [] service-ended signal SIGSEGV
