# Several tasks, handlers, and requests that a fault cut off: right and wrong histories.
parts:
  # Steps 0 to 6 belong to the first task, and steps from 7 on to the second.
  STEPS: |
    {op: initialize}
    {op: track_add, key: test., track: [add, modify, delete, prefix]}
    {op: start, task: 1}
    {op: set, key: test.a, value: uint8:1}
    {op: dispatch, mode: ONE_NONBLOCKING}
    {op: track_delete}
    {op: finalize}
  TASK_1: |
    keys: []
    tasks: [{task: 1, steps: [{op: get, key: test.a, buffer: 1}, {op: dispatch, mode: ONE_NONBLOCKING}, {op: dispatch, mode: BLOCKING}, {op: dispatch, mode: ALL}]}]
  BEGUN: |
    > 0 initialize connection=0
    < 0 CS_OK handle=h1
    > 1 track_add connection=0 key=test. track=15
    < 1 CS_OK track=k1
    > 2 start task=1
    < 2 CS_OK
  SET: |
    > 3 set connection=0 key=test.a value=uint8:1
    < 3 CS_OK
  CALLBACK_IN_TASK_1: |
    ! 1 handle=h1 track=k1 event=ADD key=test.a new=uint8:1 old=unset task=1
    ~ 1 task=1
  # One task, and a request that the service may have carried out or not.
  ONE_TASK: |
    {op: initialize}
    {op: set, key: test.a, value: uint8:1}
    {op: get, key: test.a, buffer: 1}
    {op: get, key: test.a, buffer: 1}
    {op: get, key: test.a, buffer: 1}
    {op: inc, key: test.n}
    {op: get, key: test.n, buffer: 1}
    {op: set, key: test.read-only, value: uint8:1}
    {op: delete, by: peer, key: test.a}
    {op: start, task: 1}
  # With it, a run is judged as a history.
  IDLE_TASK: |
    tasks: [{task: 1, steps: [{op: fd_get}]}]
  INTERRUPTED: |
    keys: [{key: test.n, value: uint8:1}, {key: test.read-only, value: uint8:1, read_only: true}]
    faults: [{fault: host.send.errno, errno: EINTR, nth: 2}]
    IDLE_TASK
  CUT_OFF: |
    > 0 initialize connection=0
    < 0 CS_OK handle=h1
    > 1 set connection=0 key=test.a value=uint8:1
    * 0 host.send.errno nth=2
    < 1 CS_ERR_INTERRUPT
  NO_KEYS: |
    keys: []

cases:
  # --- several tasks
  - name: a get beside a set may show the value before it
    plan: TASK_1
    steps: STEPS
    trace: |
      BEGUN
      > 3 set connection=0 key=test.a value=uint8:1
      > 7 get connection=0 key=test.a buffer=1 task=1
      < 3 CS_OK
      < 7 CS_ERR_NOT_EXIST task=1
      = finished
    conforms: cmap_set.returns [] CS_OK
  - name: a get beside a set may show the value after it
    plan: TASK_1
    steps: STEPS
    trace: |
      BEGUN
      > 3 set connection=0 key=test.a value=uint8:1
      > 7 get connection=0 key=test.a buffer=1 task=1
      < 7 CS_OK type=uint8 len=1 value=uint8:1 task=1
      < 3 CS_OK
      = finished
    conforms: cmap_get.returns [] CS_OK
  - name: a get beside a set shows no other value
    plan: TASK_1
    steps: STEPS
    trace: |
      BEGUN
      > 3 set connection=0 key=test.a value=uint8:1
      > 7 get connection=0 key=test.a buffer=1 task=1
      < 7 CS_OK type=uint8 len=1 value=uint8:9 task=1
      < 3 CS_OK
      = finished
    departs: cmap_get.value [concurrent.handle] no order explains it
  - name: a get behind a set shows its value
    plan: TASK_1
    steps: STEPS
    trace: |
      BEGUN
      SET
      > 7 get connection=0 key=test.a buffer=1 task=1
      < 7 CS_ERR_NOT_EXIST task=1
      = finished
    departs: cmap_get.returns [concurrent.tasks] no order explains it
  - name: a callback runs in either task
    plan: TASK_1
    steps: STEPS
    trace: |
      BEGUN
      SET
      > 8 dispatch connection=0 mode=ONE_NONBLOCKING task=1
      CALLBACK_IN_TASK_1
      < 8 CS_OK task=1
      > 4 dispatch connection=0 mode=ONE_NONBLOCKING
      < 4 CS_ERR_TRY_AGAIN
      = finished
    conforms:
      - cmap_track_add.notify_fn [] called
      - cmap_dispatch.one_nonblocking.try_again [] CS_ERR_TRY_AGAIN, 0 callbacks
  - name: a callback runs in one task only
    plan: TASK_1
    steps: STEPS
    trace: |
      BEGUN
      SET
      > 8 dispatch connection=0 mode=ONE_NONBLOCKING task=1
      > 4 dispatch connection=0 mode=ONE_NONBLOCKING
      CALLBACK_IN_TASK_1
      ! 1 handle=h1 track=k1 event=ADD key=test.a new=uint8:1 old=unset
      ~ 1
      < 8 CS_OK task=1
      < 4 CS_OK
      = finished
    departs: cmap_track_add.notify_fn [concurrent.tasks] no order explains it
  - name: an event that one task has in hand is not pending for another
    plan: TASK_1
    steps: STEPS
    trace: |
      BEGUN
      SET
      > 8 dispatch connection=0 mode=ONE_NONBLOCKING task=1
      > 4 dispatch connection=0 mode=ONE_NONBLOCKING
      < 4 CS_ERR_TRY_AGAIN
      CALLBACK_IN_TASK_1
      < 8 CS_OK task=1
      = finished
  - name: CS_ERR_TRY_AGAIN says that nothing is pending
    plan: TASK_1
    steps: STEPS
    trace: |
      BEGUN
      SET
      > 8 dispatch connection=0 mode=ONE_NONBLOCKING task=1
      < 8 CS_ERR_TRY_AGAIN task=1
      = finished
    departs: cmap_dispatch.one_nonblocking.try_again [concurrent.tasks] CS_ERR_TRY_AGAIN with a callback pending
  - name: a tracker deleted meanwhile may be told of what was in hand
    plan: TASK_1
    steps: STEPS
    trace: |
      BEGUN
      SET
      > 8 dispatch connection=0 mode=ONE_NONBLOCKING task=1
      > 5 track_delete connection=0 tracker=0
      < 5 CS_OK
      CALLBACK_IN_TASK_1
      < 8 CS_OK task=1
      = finished
  - name: a tracker deleted before is told nothing
    plan: TASK_1
    steps: STEPS
    trace: |
      BEGUN
      SET
      > 5 track_delete connection=0 tracker=0
      < 5 CS_OK
      > 8 dispatch connection=0 mode=ONE_NONBLOCKING task=1
      CALLBACK_IN_TASK_1
      < 8 CS_OK task=1
      = finished
    departs: cmap_track_delete.removes [concurrent.tasks] no order explains it
  - name: nothing is told of a connection that was finalized before
    plan: TASK_1
    steps: STEPS
    trace: |
      BEGUN
      SET
      > 6 finalize connection=0
      < 6 CS_OK
      > 8 dispatch connection=0 mode=ONE_NONBLOCKING task=1
      CALLBACK_IN_TASK_1
      < 8 CS_OK task=1
      = finished
    departs: cmap_finalize.no_more_callbacks [concurrent.tasks] no order explains it
  - name: what becomes of a dispatch whose connection another task finalizes is recorded
    plan: TASK_1
    steps: STEPS
    trace: |
      BEGUN
      > 9 dispatch connection=0 mode=BLOCKING task=1
      > 6 finalize connection=0
      < 6 CS_OK
      = deadlock task 0: join; task 1: poll
    records: undocumented.dispatch.finalize_in_another_task [mode(BLOCKING)] blocked
  - name: BLOCKING does not wait while something is pending
    plan: TASK_1
    steps: STEPS
    trace: |
      BEGUN
      > 9 dispatch connection=0 mode=BLOCKING task=1
      SET
      = deadlock task 1: poll
    departs: cmap_dispatch.blocking [concurrent.tasks] blocked with a callback pending
  - name: ALL may not wait
    plan: TASK_1
    steps: STEPS
    trace: |
      BEGUN
      > 10 dispatch connection=0 mode=ALL task=1
      = deadlock task 1: poll
    departs: cmap_dispatch.all [concurrent.tasks] blocked
  - name: a request may not wait for ever
    plan: TASK_1
    steps: STEPS
    trace: |
      BEGUN
      > 7 get connection=0 key=test.a buffer=1 task=1
      > 3 set connection=0 key=test.a value=uint8:1
      = deadlock task 0: lock; task 1: lock
    departs: cmap_get.returns [concurrent.handle] blocked

  # --- a request that is cut off
  - name: a request that failed took effect
    plan: INTERRUPTED
    steps: ONE_TASK
    trace: |
      CUT_OFF
      > 2 get connection=0 key=test.a buffer=1
      < 2 CS_OK type=uint8 len=1 value=uint8:1
      > 3 get connection=0 key=test.a buffer=1
      < 3 CS_OK type=uint8 len=1 value=uint8:1
      > 4 get connection=0 key=test.a buffer=1
      < 4 CS_OK type=uint8 len=1 value=uint8:1
      = finished
    conforms: cmap_get.returns [] CS_OK
  - name: or it did not
    plan: INTERRUPTED
    steps: ONE_TASK
    trace: |
      CUT_OFF
      > 2 get connection=0 key=test.a buffer=1
      < 2 CS_ERR_NOT_EXIST
      > 3 get connection=0 key=test.a buffer=1
      < 3 CS_ERR_NOT_EXIST
      > 4 get connection=0 key=test.a buffer=1
      < 4 CS_ERR_NOT_EXIST
      = finished
  - name: or it does so later
    plan: INTERRUPTED
    steps: ONE_TASK
    trace: |
      CUT_OFF
      > 2 get connection=0 key=test.a buffer=1
      < 2 CS_ERR_NOT_EXIST
      > 3 get connection=0 key=test.a buffer=1
      < 3 CS_OK type=uint8 len=1 value=uint8:1
      > 4 get connection=0 key=test.a buffer=1
      < 4 CS_OK type=uint8 len=1 value=uint8:1
      = finished
  - name: but it does not take back what was seen
    plan: INTERRUPTED
    steps: ONE_TASK
    trace: |
      CUT_OFF
      > 2 get connection=0 key=test.a buffer=1
      < 2 CS_ERR_NOT_EXIST
      > 3 get connection=0 key=test.a buffer=1
      < 3 CS_OK type=uint8 len=1 value=uint8:1
      > 4 get connection=0 key=test.a buffer=1
      < 4 CS_ERR_NOT_EXIST
      = finished
    departs: cmap_set.returns [errno.in_request(send.EINTR)] wrong result
  - name: the next request does not get its answer
    plan: INTERRUPTED
    steps: ONE_TASK
    trace: |
      CUT_OFF
      > 7 set connection=0 key=test.read-only value=uint8:1
      < 7 CS_OK
      = finished
    departs: cmap_set.returns [errno.in_request(send.EINTR)] wrong result
  - name: the next request still gets a reply
    plan: INTERRUPTED
    steps: ONE_TASK
    trace: |
      CUT_OFF
      > 2 get connection=0 key=test.a buffer=1
      = stall
    departs: cmap_get.returns [fault.before] blocked
  - name: unless a real service waits for the missing byte
    live: true
    in_world: true
    plan: |
      faults: [{fault: host.send.errno, errno: EINTR, nth: 2}, {fault: service.reply.delay, nth: 1, delay: 3s}]
      IDLE_TASK
    steps: ONE_TASK
    trace: |
      CUT_OFF
      > 2 get connection=0 key=test.a buffer=1
      * 1 service.reply.delay nth=1
      = stall
    unknown: cmap_get.returns [fault.in_call] blocked
  - name: with one task too, that blocks the requests of another connection
    live: true
    in_world: true
    plan: |
      faults: [{fault: host.send.errno, errno: EINTR, nth: 3}]
    steps: |
      {op: initialize}
      {op: initialize, connection: 1}
      {op: delete, connection: 1, key: test.a}
      {op: delete, connection: 1, key: test.a}
      {op: delete, key: test.a}
    trace: |
      > 0 initialize
      < 0 CS_OK handle=h1
      > 1 initialize
      < 1 CS_OK handle=h2
      > 2 delete
      * 0 host.send.errno nth=3
      < 2 CS_ERR_INTERRUPT
      > 3 delete
      < 3 CS_ERR_NOT_EXIST
      > 4 delete
      = stall
    unknown: cmap_delete.returns [fault.in_call] blocked
  - name: what another client finds decides too
    plan: INTERRUPTED
    steps: ONE_TASK
    trace: |
      CUT_OFF
      @ 8 delete CS_OK
      > 2 get connection=0 key=test.a buffer=1
      < 2 CS_OK type=uint8 len=1 value=uint8:1
      = finished
    departs: cmap_set.returns [errno.in_request(send.EINTR)] wrong result

  # --- one case each
  # A successful increment counts once.
  - name: counted twice
    plan: INTERRUPTED
    steps: |
      {op: initialize}
      {op: inc, key: test.n}
      {op: get, key: test.n, buffer: 1}
      {op: start, task: 1}
    trace: |
      > 0 initialize connection=0
      < 0 CS_OK handle=h1
      > 1 inc connection=0 key=test.n
      * 0 host.send.errno nth=2
      < 1 CS_OK
      > 2 get connection=0 key=test.n buffer=1
      < 2 CS_OK type=uint8 len=1 value=uint8:3
      = finished
    departs: cmap_inc.returns [errno.in_request(send.EINTR)] wrong result
  # Another client's result shows that a successful call had no effect.
  - name: said and not done
    plan: INTERRUPTED
    steps: ONE_TASK
    trace: |
      > 0 initialize connection=0
      * 0 host.send.errno nth=2
      < 0 CS_OK handle=h1
      > 1 set connection=0 key=test.a value=uint8:1
      < 1 CS_OK
      @ 8 delete CS_ERR_NOT_EXIST
      = finished
    departs: cmap_set.returns [fault.before] no order explains it
  # A handler's request is one more operation.
  - name: a handler's set
    plan: NO_KEYS
    steps: |
      {op: sigaction, signal: SIGUSR1, on_signal: [{steps: [{op: set, key: test.a, value: uint8:1}]}]}
      {op: initialize}
      {op: get, key: test.a, buffer: 1}
      {op: get, key: test.a, buffer: 1}
    trace: |
      > 0 sigaction signal=SIGUSR1 restart=false
      < 0 CS_OK
      > 2 initialize connection=0
      < 2 CS_OK handle=h1
      > 3 get connection=0 key=test.a buffer=1
      ! 0 signal=SIGUSR1
      > 1 set connection=0 key=test.a value=uint8:1
      < 1 CS_OK
      ~ 0
      < 3 CS_ERR_INTERRUPT
      > 4 get connection=0 key=test.a buffer=1
      < 4 CS_OK type=uint8 len=1 value=uint8:1
      = finished
    conforms: cmap_get.returns [fault.in_call] an error
  # A handler's request must return, too.
  - name: a handler that waits
    plan: NO_KEYS
    steps: |
      {op: sigaction, signal: SIGUSR1, on_signal: [{steps: [{op: set, connection: 1, key: test.a, value: uint8:1}]}]}
      {op: initialize}
    trace: |
      > 0 sigaction signal=SIGUSR1 restart=false
      < 0 CS_OK
      > 2 initialize connection=0
      ! 0 signal=SIGUSR1
      > 1 set connection=1 key=test.a value=uint8:1
      = deadlock pthread_spin_lock
    departs: cmap_set.returns [signal.within_call] blocked
  # Connections that are made at once must work.
  - name: at once
    plan: |
      tasks: [{task: 1, steps: [{op: initialize, connection: 1}]}]
    steps: |
      {op: start, task: 1}
      {op: initialize, connection: 0}
      {op: finalize, connection: 0}
    trace: |
      > 0 start task=1
      < 0 CS_OK
      > 1 initialize connection=0
      > 3 initialize connection=1 task=1
      < 1 CS_OK handle=h1
      > 2 finalize connection=0
      < 2 CS_ERR_BAD_HANDLE
      = finished
    departs: cmap_finalize.returns [concurrent.connect] no order explains it
  # If the service lies, no call is blamed.
  - name: a lie
    plan: |
      NO_KEYS
      faults: [{fault: service.reply.duplicate}]
      IDLE_TASK
    steps: ONE_TASK
    trace: |
      > 0 initialize connection=0
      < 0 CS_OK handle=h1
      > 1 set connection=0 key=test.a value=uint8:1
      * 0 service.reply.duplicate nth=1
      < 1 CS_OK
      > 2 get connection=0 key=test.a buffer=1
      < 2 CS_ERR_NOT_EXIST
      = finished
  - name: a length below the size of the buffer
    plan: |
      keys: [{key: test.a, value: uint32:1}]
    steps: |
      {op: initialize}
      {op: get, key: test.a, buffer: 8, value_len: 2}
    trace: |
      > 0 initialize connection=0
      < 0 CS_OK handle=h1
      > 1 get connection=0 key=test.a buffer=8 value_len=2
      < 1 CS_ERR_INVALID_PARAM
      = finished
    unknown: cmap_initialize.returns [fault.in_call] CS_OK
  - name: a length that is the size of the buffer
    plan: |
      keys: [{key: test.a, value: uint32:1}]
    steps: |
      {op: initialize}
      {op: get, key: test.a, buffer: 8, value_len: 8}
    trace: |
      > 0 initialize connection=0
      < 0 CS_OK handle=h1
      > 1 get connection=0 key=test.a buffer=8 value_len=8
      < 1 CS_ERR_INVALID_PARAM
      = finished
    departs:
      - cmap_get.returns [] CS_ERR_INVALID_PARAM
      - cmap_get.types.uint32 [] CS_ERR_INVALID_PARAM
