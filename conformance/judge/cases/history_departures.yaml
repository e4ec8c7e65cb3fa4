# Wrong callbacks and dispatches in runs with several tasks.
parts:
  # Steps 0 to 6 belong to the first task, and steps from 7 on to the second.
  STEPS: |
    {op: initialize}
    {op: track_add, key: test., track: [add, modify, delete, prefix]}
    {op: start, task: 1}
    {op: set, key: test.a, value: uint8:1}
    {op: dispatch, mode: ONE}
    {op: track_delete}
    {op: finalize}
  TASK_1: |
    keys: []
    tasks: [{task: 1, steps: [{op: dispatch, mode: ONE}, {op: get, key: test.b, buffer: 1, connection: 1}, {op: get, key: test.a, buffer: 1}, {op: dispatch, mode: ONE, connection: 1}, {op: dispatch, mode: ALL}]}]
  SETS_ON_ANOTHER: |
    {op: initialize}
    {op: track_add, key: test., track: [add, modify, delete, prefix]}
    {op: start, task: 1}
    {op: initialize, connection: 1}
    {op: set, key: test.a, value: uint8:1, connection: 1}
    {op: finalize, connection: 1}
    {op: finalize}
  BEGUN: |
    > 0 initialize
    < 0 CS_OK handle=h1
    > 1 track_add
    < 1 CS_OK track=k1
    > 2 start
    < 2 CS_OK
  SET: |
    BEGUN
    > 3 set
    < 3 CS_OK
  # Each of two requests on one handle may get the reply to the other one.
  SET_BESIDE_GET: |
    BEGUN
    > 3 initialize
    < 3 CS_OK handle=h2
    > 4 set
    > 8 get task=1
    < 4 CS_OK
    < 8 CS_ERR_NOT_EXIST task=1
  FINALIZED: |
    BEGUN
    > 6 finalize
    < 6 CS_OK

cases:
  - name: a callback with unknown user data
    plan: TASK_1
    steps: STEPS
    trace: |
      SET
      > 7 dispatch task=1
      ! ? handle=h1 track=k1 event=ADD key=test.a new=uint8:1 old=unset task=1
      ~ ? task=1
      < 7 CS_OK task=1
      = finished
    departs: cmap_track_add.user_data [concurrent.tasks] unknown
  - name: two dispatches cut an event in two
    plan: |
      transport: socket
      TASK_1
    steps: STEPS
    trace: |
      SET
      > 4 dispatch
      > 7 dispatch task=1
      ! 1 handle=h1 track=k1 event=ADD key=test.a new=uint8:9 old=unset task=1
      ~ 1 task=1
      < 7 CS_OK task=1
      = deadlock poll
    departs: cmap_track_add.notify_fn [concurrent.cut_event] no order explains it
  - name: a wrong read is blamed on a set whose reply may be swapped
    plan: TASK_1
    steps: SETS_ON_ANOTHER
    trace: |
      SET_BESIDE_GET
      > 9 get task=1
      < 9 CS_ERR_NOT_EXIST task=1
      = finished
    departs: cmap_set.returns [concurrent.handle] no order explains it
  - name: a wrong callback is blamed on a set whose reply may be swapped
    plan: TASK_1
    steps: SETS_ON_ANOTHER
    trace: |
      SET_BESIDE_GET
      > 7 dispatch task=1
      ! 1 handle=h1 track=k1 event=ADD key=test.a new=uint8:9 old=unset task=1
      ~ 1 task=1
      < 7 CS_OK task=1
      = finished
    departs: cmap_set.returns [concurrent.handle] no order explains it
  - name: a missing callback is blamed on a set whose reply may be swapped
    plan: TASK_1
    steps: SETS_ON_ANOTHER
    trace: |
      SET_BESIDE_GET
      > 11 dispatch task=1
      < 11 CS_OK task=1
      = finished
    departs: cmap_set.returns [concurrent.handle] no order explains it
  - name: a dispatch without a connection succeeds
    plan: TASK_1
    steps: STEPS
    trace: |
      BEGUN
      > 10 dispatch task=1
      < 10 CS_OK task=1
      = finished
    departs: cmap_dispatch.returns [concurrent.tasks] CS_OK
  - name: a dispatch without a connection blocks
    plan: TASK_1
    steps: STEPS
    trace: |
      BEGUN
      > 10 dispatch task=1
      = deadlock poll
    departs: cmap_dispatch.returns [concurrent.tasks] blocked
  - name: a dispatch after a finalize succeeds
    plan: TASK_1
    steps: STEPS
    trace: |
      FINALIZED
      > 7 dispatch task=1
      < 7 CS_OK task=1
      = finished
    departs: cmap_finalize.handle_not_reused [concurrent.tasks] CS_OK
  - name: a dispatch after a finalize blocks
    plan: TASK_1
    steps: STEPS
    trace: |
      FINALIZED
      > 7 dispatch task=1
      = deadlock poll
    departs: cmap_finalize.handle_not_reused [concurrent.tasks] blocked
  - name: a dispatch fails at the event of a deleted tracker
    plan: TASK_1
    steps: STEPS
    trace: |
      SET
      > 5 track_delete
      < 5 CS_OK
      > 7 dispatch task=1
      < 7 CS_ERR_BAD_HANDLE task=1
      = finished
    departs: cmap_dispatch.one [deleted_tracker.any] CS_ERR_BAD_HANDLE, 0 callbacks
