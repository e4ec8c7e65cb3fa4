# The rule of time: calls that return late, and what excuses them.
parts:
  GET: |
    {op: initialize}
    {op: get, key: test.a}
  ASKED: |
    > 0 initialize
    < 0 CS_OK handle=h1
    > 1 get
  NO_KEYS: |
    keys: []
  # Task 1 connects for a minute, and task 0 makes step 2 meanwhile.
  SLOW_CONNECT: |
    keys: []
    faults: [{fault: service.accept.delay, nth: 2, delay: 1m}]
    tasks: [{task: 1, steps: [{op: initialize, connection: 1}]}]
  CONNECTING: |
    > 0 initialize connection=0
    < 0 CS_OK handle=h1
    > 1 start task=1
    < 1 CS_OK
    > 3 initialize connection=1 task=1
    * 0 service.accept.delay nth=2
  CONNECTED_LATE: |
    60000000000 < 3 CS_OK handle=h2 task=1
  GET_AND_DIE: |
    {op: initialize}
    {op: service, action: stop}
    {op: service, action: kill, after: 10s}
    {op: get, key: test.a}
  DIED: |
    > 0 initialize
    < 0 CS_OK handle=h1
    @ 1 service CS_OK
    > 3 get
    10000000000 @ 2 service CS_OK

cases:
  - name: a request may take five seconds
    plan: NO_KEYS
    steps: GET
    trace: |
      ASKED
      5000000000 < 1 CS_ERR_NOT_EXIST
      5000000000 = finished
  - name: a request takes longer
    plan: NO_KEYS
    steps: GET
    trace: |
      ASKED
      5000000001 < 1 CS_ERR_NOT_EXIST
      5000000001 = finished
    departs: cmap_get.returns [] waited
  - name: the real clock proves nothing
    plan: NO_KEYS
    live: true
    steps: GET
    trace: |
      ASKED
      9000000000 < 1 CS_ERR_NOT_EXIST
      9000000000 = finished
  - name: a delayed reply excuses its request
    plan: |
      NO_KEYS
      faults: [{fault: service.reply.delay, nth: 1, delay: 1m}]
    steps: GET
    trace: |
      ASKED
      * 0 service.reply.delay nth=1
      60000000000 < 1 CS_ERR_NOT_EXIST
      60000000000 = finished
  - name: all waits behind the connect of another task
    plan: SLOW_CONNECT
    steps: |
      {op: initialize}
      {op: start, task: 1}
      {op: dispatch, mode: ALL}
    trace: |
      CONNECTING
      > 2 dispatch connection=0 mode=ALL
      CONNECTED_LATE
      60000000000 < 2 CS_OK
      60000000000 = finished
    departs: cmap_dispatch.all [] waited
  - name: a request waits behind the connect of another task
    plan: SLOW_CONNECT
    steps: |
      {op: initialize}
      {op: start, task: 1}
      {op: get, key: test.a}
    trace: |
      CONNECTING
      > 2 get connection=0 key=test.a
      CONNECTED_LATE
      60000000000 < 2 CS_ERR_NOT_EXIST
      60000000000 = finished
    departs: cmap_get.returns [] waited
  - name: a real daemon serves nobody while it delays a connect
    plan: SLOW_CONNECT
    live: true
    in_world: true
    steps: |
      {op: initialize}
      {op: start, task: 1}
      {op: get, key: test.a}
    trace: |
      CONNECTING
      > 2 get connection=0 key=test.a
      CONNECTED_LATE
      60000000000 < 2 CS_ERR_NOT_EXIST
      60000000000 = finished
  - name: a request waits for a stopped service, and soon sees its death
    steps: GET_AND_DIE
    trace: |
      DIED
      15000000000 < 3 CS_ERR_LIBRARY
      15000000000 = finished
  - name: a request sees the death late
    steps: GET_AND_DIE
    trace: |
      DIED
      16000000000 < 3 CS_ERR_LIBRARY
      16000000000 = finished
    departs: cmap_get.errors.CS_ERR_LIBRARY [] waited
