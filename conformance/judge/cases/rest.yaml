# A library with threads of its own, or a service that sends an event after its reply. The client
# lets them come to rest before it looks for events, here for 100 ns.
parts:
  CONNECT_AND_TRACK: |
    {op: initialize}
    {op: track_add, key: test.a, track: [add]}
  CONNECTED: |
    > 0 initialize
    < 0 CS_OK handle=h1
    > 1 track_add
    < 1 CS_OK track=k1
  SET_AND_DISPATCH: |
    CONNECT_AND_TRACK
    {op: set, by: peer, key: test.a, value: uint8:1}
    {op: dispatch, mode: ALL}
  SLOW_THREAD: |
    faults:
    - {fault: host.poll.delay, delay: 1us}
  # A plan with a task is judged as a history.
  IDLE_TASK: |
    tasks: [{task: 1, steps: [{op: fd_get}]}]
  SET_AND_DISPATCH_WITH_TASK: |
    SET_AND_DISPATCH
    {op: start, task: 1}
  KILL_AND_DISPATCH_WITH_TASK: |
    CONNECT_AND_TRACK
    {op: service, action: kill}
    {op: dispatch, mode: ALL}
    {op: start, task: 1}

cases:
  - name: an event is not due before the rest is over
    steps: SET_AND_DISPATCH
    trace: |
      CONNECTED
      1 @ 2 set CS_OK
      100 > 3 dispatch rest=100
      100 < 3 CS_OK
      100 = finished
    conforms: cmap_dispatch.all [] CS_OK, 0 callbacks
  - name: an event is due after the rest
    steps: SET_AND_DISPATCH
    trace: |
      CONNECTED
      @ 2 set CS_OK
      100 > 3 dispatch rest=100
      100 < 3 CS_OK
      100 = finished
    departs: cmap_dispatch.all [] callbacks left waiting
  - name: a delay in another thread holds the event up
    plan: |
      SLOW_THREAD
    steps: SET_AND_DISPATCH
    trace: |
      CONNECTED
      @ 2 set CS_OK
      * 0 host.poll.delay nth=1
      100 > 3 dispatch rest=100
      1000 < 3 CS_OK
      1000 = finished
    conforms: cmap_dispatch.all [] CS_OK, 0 callbacks
  - name: the event is due once that thread has come to rest
    plan: |
      SLOW_THREAD
    steps: SET_AND_DISPATCH
    trace: |
      CONNECTED
      @ 2 set CS_OK
      * 0 host.poll.delay nth=1
      1100 > 3 dispatch rest=100
      1100 < 3 CS_OK
      1100 = finished
    departs: cmap_dispatch.all [] callbacks left waiting
  - name: a death is not noticed before the rest is over
    steps: |
      CONNECT_AND_TRACK
      {op: service, action: kill}
      {op: dispatch, mode: ALL}
    trace: |
      CONNECTED
      1 @ 2 service CS_OK
      100 > 3 dispatch rest=100
      100 < 3 CS_OK
      100 = finished
  - name: a death is noticed after the rest
    steps: |
      CONNECT_AND_TRACK
      {op: service, action: kill}
      {op: dispatch, mode: ALL}
    trace: |
      CONNECTED
      @ 2 service CS_OK
      100 > 3 dispatch rest=100
      100 < 3 CS_OK
      100 = finished
    departs: cmap_dispatch.errors.CS_ERR_LIBRARY [] CS_OK, 0 callbacks
  - name: an event is not due before the rest is over, in a history
    plan: IDLE_TASK
    steps: SET_AND_DISPATCH_WITH_TASK
    trace: |
      CONNECTED
      1 @ 2 set CS_OK
      100 > 3 dispatch rest=100
      100 < 3 CS_OK
      100 = finished
    conforms: cmap_dispatch.all [] CS_OK, 0 callbacks
  - name: an event is due after the rest, in a history
    plan: IDLE_TASK
    steps: SET_AND_DISPATCH_WITH_TASK
    trace: |
      CONNECTED
      @ 2 set CS_OK
      100 > 3 dispatch rest=100
      100 < 3 CS_OK
      100 = finished
    departs: cmap_dispatch.all [concurrent.tasks] callbacks left waiting
  - name: a delay in another thread holds the event up, in a history
    plan: |
      SLOW_THREAD
      IDLE_TASK
    steps: SET_AND_DISPATCH_WITH_TASK
    trace: |
      CONNECTED
      @ 2 set CS_OK
      * 0 host.poll.delay nth=1
      100 > 3 dispatch rest=100
      1000 < 3 CS_OK
      1000 = finished
    conforms: cmap_dispatch.all [] CS_OK, 0 callbacks
  - name: the event is due once that thread has come to rest, in a history
    plan: |
      SLOW_THREAD
      IDLE_TASK
    steps: SET_AND_DISPATCH_WITH_TASK
    trace: |
      CONNECTED
      @ 2 set CS_OK
      * 0 host.poll.delay nth=1
      1100 > 3 dispatch rest=100
      1100 < 3 CS_OK
      1100 = finished
    departs: cmap_dispatch.all [concurrent.tasks] callbacks left waiting
  - name: a death is not noticed before the rest is over, in a history
    plan: IDLE_TASK
    steps: KILL_AND_DISPATCH_WITH_TASK
    trace: |
      CONNECTED
      1 @ 2 service CS_OK
      100 > 3 dispatch rest=100
      100 < 3 CS_OK
      100 = finished
  - name: a death is noticed after the rest, in a history
    plan: IDLE_TASK
    steps: KILL_AND_DISPATCH_WITH_TASK
    trace: |
      CONNECTED
      @ 2 service CS_OK
      100 > 3 dispatch rest=100
      100 < 3 CS_OK
      100 = finished
    departs: cmap_dispatch.errors.CS_ERR_LIBRARY [concurrent.tasks] CS_OK, 0 callbacks
