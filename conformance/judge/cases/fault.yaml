# Runs in which a fault of the host was injected, or the service answered with an error.
parts:
  STEPS: |
    {op: initialize}
    {op: set, key: test.a, value: uint8:1}
    {op: get, key: test.a, buffer: 1}
  CONNECTED: |
    > 0 initialize connection=0
    < 0 CS_OK handle=h1
  SET_IS_HIT: |
    > 1 set connection=0 key=test.a value=uint8:1
    * 0 host.send.errno nth=2
  SECOND_SEND_FAILS: |
    faults: [{fault: host.send.errno, errno: EINTR, nth: 2}]

cases:
  - name: what was seen before the fault counts
    plan: |
      faults: [{fault: host.send.errno, errno: EINTR, nth: 3}]
    steps: STEPS
    trace: |
      CONNECTED
      > 1 set connection=0 key=test.a value=uint8:1
      < 1 CS_ERR_BUSY
      > 2 get connection=0 key=test.a buffer=1
      * 0 host.send.errno nth=3
      < 2 CS_OK type=uint8 len=1 value=uint8:7
      = finished
    departs:
      - cmap_set.returns [] CS_ERR_BUSY
      - cmap_get.not_exist [] CS_OK
  - name: a crash is wrong after a fault too
    plan: SECOND_SEND_FAILS
    steps: STEPS
    trace: |
      CONNECTED
      SET_IS_HIT
      < 1 CS_ERR_INTERRUPT
      > 2 get connection=0 key=test.a buffer=1
      = crash SIGSEGV
    departs: cmap_set.returns [errno.in_request(send.EINTR)] crash
  - name: a livelock that a fault caused may be right
    plan: |
      faults: [{fault: host.send.errno, errno: EAGAIN, from: 2}]
    steps: STEPS
    trace: |
      CONNECTED
      SET_IS_HIT
      = livelock
    unknown: cmap_set.returns [fault.in_call] livelock
  - name: a fault that was not injected changes nothing
    plan: |
      faults: [{fault: host.send.errno, errno: EINTR, nth: 9}]
    steps: STEPS
    trace: |
      CONNECTED
      > 1 set connection=0 key=test.a value=uint8:1
      < 1 CS_ERR_INTERRUPT
      > 2 get connection=0 key=test.a buffer=1
      < 2 CS_ERR_NOT_EXIST
      = finished
    departs: cmap_set.returns [] CS_ERR_INTERRUPT
  - name: an error that the service answers is returned and changes nothing
    plan: |
      faults: [{fault: service.reply.error, error: CS_ERR_BUSY}]
    steps: STEPS
    trace: |
      CONNECTED
      > 1 set connection=0 key=test.a value=uint8:1
      * 0 service.reply.error nth=1
      < 1 CS_ERR_BUSY
      > 2 get connection=0 key=test.a buffer=1
      < 2 CS_ERR_NOT_EXIST
      = finished
    conforms:
      - cmap_set.returns [service.answered_error] an error
      - cmap_get.not_exist [] CS_ERR_NOT_EXIST
  - name: a library may ask again after an error, but may not return another one
    plan: |
      faults: [{fault: service.reply.error, error: CS_ERR_BUSY}, {fault: service.reply.error, error: CS_ERR_TOO_BIG, nth: 2}]
    steps: STEPS
    trace: |
      CONNECTED
      > 1 set connection=0 key=test.a value=uint8:1
      * 0 service.reply.error nth=1
      < 1 CS_OK
      > 2 get connection=0 key=test.a buffer=1
      * 1 service.reply.error nth=2
      < 2 CS_ERR_ACCESS
      = finished
    departs:
      - cmap_get.returns [] CS_ERR_ACCESS
      - cmap_get.types.uint8 [] CS_ERR_ACCESS
  - name: CS_OK after a refusal means that the connection works
    plan: |
      faults: [{fault: service.accept.refuse, errno: EACCES}]
    steps: STEPS
    trace: |
      > 0 initialize connection=0
      * 0 service.accept.refuse nth=1
      < 0 CS_OK handle=h1
      > 1 set connection=0 key=test.a value=uint8:1
      < 1 CS_ERR_LIBRARY
      > 2 get connection=0 key=test.a buffer=1
      < 2 CS_ERR_LIBRARY
      = finished
    departs:
      - cmap_set.returns [] CS_ERR_LIBRARY
      - cmap_get.not_exist [] CS_ERR_LIBRARY
      - cmap_initialize.connects [] CS_ERR_LIBRARY
  - name: a crash by a signal that has a handler is wrong
    steps: |
      {op: sigaction, signal: SIGUSR1}
      {op: initialize}
    trace: |
      > 0 sigaction signal=SIGUSR1
      < 0 CS_OK
      > 1 initialize connection=0
      = crash SIGUSR1
    departs: cmap_initialize.returns [] crash SIGUSR1
