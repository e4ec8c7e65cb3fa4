# How calls of several tasks bear on each other: deaths, finalizes, and the call in which a run ends.
parts:
  # Steps 0 to 5 belong to the first task, and steps from 6 on to the second.
  STEPS: |
    {op: initialize}
    {op: start, task: 1}
    {op: dispatch, mode: BLOCKING}
    {op: get_uint8, key: test.n}
    {op: service, action: kill}
    {op: service, action: start}
  TASK_1: |
    keys: [{key: test.n, value: uint8:255}, {key: test.fixed, value: uint8:7, read_only: true}]
    tasks: [{task: 1, steps: [{op: finalize}, {op: fd_get}, {op: inc, key: test.n}, {op: inc, key: test.fixed}]}]
  BEGUN: |
    > 0 initialize
    < 0 CS_OK handle=h1
    > 1 start task=1
    < 1 CS_OK
  DISPATCH_AND_DELETE: |
    {op: initialize}
    {op: start, task: 1}
    {op: dispatch, mode: ONE_NONBLOCKING}
    {op: delete, key: test.a}
  CLOSED_BESIDE_BLOCKING: |
    faults: [{fault: service.connection.close, nth: 1}]
    tasks: [{task: 1, steps: [{op: dispatch, mode: BLOCKING}]}]

cases:
  - name: a dispatch may not wait for a dead service
    plan: TASK_1
    steps: STEPS
    trace: |
      BEGUN
      > 2 dispatch
      @ 4 service CS_OK
      = deadlock poll
    departs: cmap_dispatch.errors.CS_ERR_LIBRARY [concurrent.tasks] blocked
  - name: a dispatch beside another one misses a closed connection as it misses a death
    plan: CLOSED_BESIDE_BLOCKING
    steps: DISPATCH_AND_DELETE
    trace: |
      BEGUN
      > 4 dispatch task=1
      > 2 dispatch
      < 2 CS_ERR_TRY_AGAIN
      > 3 delete
      * 0 service.connection.close nth=1
      < 3 CS_ERR_LIBRARY
      = deadlock poll
    departs: cmap_dispatch.errors.CS_ERR_LIBRARY [concurrent.tasks] blocked
  - name: an earlier dispatch does not explain that a closed connection is missed
    plan: CLOSED_BESIDE_BLOCKING
    steps: DISPATCH_AND_DELETE
    trace: |
      BEGUN
      > 2 dispatch
      < 2 CS_ERR_TRY_AGAIN
      > 4 dispatch task=1
      > 3 delete
      * 0 service.connection.close nth=1
      < 3 CS_ERR_LIBRARY
      = deadlock poll
    departs: cmap_dispatch.errors.CS_ERR_LIBRARY [fault.before] blocked
  - name: a death does not break a later connection
    plan: TASK_1
    steps: STEPS
    trace: |
      @ 4 service CS_OK
      @ 5 service CS_OK
      BEGUN
      > 2 dispatch
      = deadlock poll
    conforms: cmap_dispatch.blocking [] blocked
  - name: a dead service answers nothing
    plan: TASK_1
    steps: STEPS
    trace: |
      BEGUN
      @ 4 service CS_OK
      > 8 inc task=1
      < 8 CS_OK task=1
      = finished
    departs: cmap_inc.returns [concurrent.tasks] no order explains it
  - name: a finalized connection answers nothing
    plan: TASK_1
    steps: STEPS
    trace: |
      BEGUN
      > 6 finalize task=1
      < 6 CS_OK task=1
      > 8 inc task=1
      < 8 CS_OK task=1
      = finished
    departs: cmap_inc.returns [concurrent.tasks] no order explains it
  - name: a finalize that failed excuses nothing
    plan: TASK_1
    steps: STEPS
    trace: |
      BEGUN
      > 2 dispatch
      > 6 finalize task=1
      < 6 NOT_OFFERED task=1
      < 2 CS_OK
      = finished
    departs: cmap_dispatch.blocking [concurrent.tasks] CS_OK, 0 callbacks
  - name: a read only key is refused
    plan: TASK_1
    steps: STEPS
    trace: |
      BEGUN
      > 9 inc task=1
      < 9 CS_OK task=1
      = finished
    departs: cmap_inc.returns [concurrent.tasks] no order explains it
  - name: an increment wraps
    plan: TASK_1
    steps: STEPS
    trace: |
      BEGUN
      > 8 inc task=1
      < 8 CS_OK task=1
      > 3 get_uint8
      < 3 CS_OK value=uint8:0
      = finished
  - name: a key of the service is unknown until a call shows it
    plan: 'tasks: [{task: 1, steps: [{op: get, key: totem.token}, {op: inc, key: totem.token}]}]'
    steps: STEPS
    trace: |
      BEGUN
      > 6 get task=1
      < 6 CS_ERR_NOT_EXIST task=1
      > 7 inc task=1
      < 7 CS_OK task=1
      = finished
    departs: cmap_inc.returns [concurrent.tasks] no order explains it
  - name: a slot that a call is filling ends the judging
    plan: TASK_1
    steps: STEPS
    trace: |
      > 0 initialize
      > 7 fd_get task=1
      < 0 CS_OK handle=h1
      < 7 CS_OK fd=fd1 task=1
      = finished

  # --- endings
  - name: a crash is that of the open request
    plan: TASK_1
    steps: STEPS
    trace: |
      BEGUN
      > 3 get_uint8
      > 7 fd_get task=1
      = crash SIGSEGV
    departs: cmap_get.returns [concurrent.tasks] crash SIGSEGV
  - name: a crash is rather that of a request over a shared handle
    plan: |
      tasks:
      - {task: 1, steps: [{op: inc, key: test.a}]}
      - {task: 2, steps: [{op: initialize, connection: 1}, {op: dec, connection: 1, key: test.a}]}
    steps: |
      STEPS
      {op: start, task: 2}
    trace: |
      BEGUN
      > 8 initialize task=2
      < 8 CS_OK handle=h2 task=2
      > 3 get_uint8
      > 7 inc task=1
      > 9 dec task=2
      = crash SIGSEGV
    departs: cmap_inc.returns [concurrent.handle] crash SIGSEGV
  - name: a signal without a handler may stop the client for good
    steps: |
      {op: initialize}
      {op: signal, signal: SIGTSTP}
    trace: |
      > 0 initialize
      = deadlock SIGTSTP
  - name: a signal without a handler may end the run
    steps: |
      {op: initialize}
      {op: signal, signal: SIGTERM}
    trace: |
      > 0 initialize
      = crash SIGTERM
