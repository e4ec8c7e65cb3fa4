# The contract under faults (contract.h): for each row, traces that keep it and traces that break it.
parts:
  # Step 0 sets a handler that does nothing, step 1 connects, step 2 tracks test.
  CONNECT_AND_TRACK: |
    {op: sigaction, signal: SIGUSR1}
    {op: initialize}
    {op: track_add, key: test., track: [add, modify, delete, prefix]}
  CONNECTED: |
    > 0 sigaction signal=SIGUSR1 restart=false
    < 0 CS_OK
    > 1 initialize
    < 1 CS_OK handle=h1
    > 2 track_add
    < 2 CS_OK track=k1
  CALLBACK: |
    ! 2 handle=h1 track=k1 event=ADD key=test.a new=uint8:1 old=unset
    ~ 2
  SIGNAL_IN_POLL: |
    faults: [{fault: host.signal, signal: SIGUSR1, call: poll}]
  SIGNAL: |
    * 0 host.signal nth=1
    ! 0 signal=SIGUSR1
    ~ 0
  TWO_DISPATCHES: |
    CONNECT_AND_TRACK
    {op: set, by: peer, key: test.a, value: uint8:1}
    {op: dispatch, mode: ONE}
    {op: dispatch, mode: ALL}
  DISPATCH_BEGINS: |
    CONNECTED
    @ 3 set CS_OK
    > 4 dispatch
  INC_AND_GET: |
    {op: initialize}
    {op: set, key: test.a, value: uint8:1}
    {op: inc, key: test.a}
    {op: get, key: test.a, buffer: 1}
  INC_BEGINS: |
    > 0 initialize
    < 0 CS_OK handle=h1
    > 1 set
    < 1 CS_OK
    > 2 inc
  READS_1: |
    > 3 get
    < 3 CS_OK type=uint8 len=1 value=uint8:1
    = finished
  READS_2: |
    > 3 get
    < 3 CS_OK type=uint8 len=1 value=uint8:2
    = finished
  SEND_FAILS: |
    faults: [{fault: host.send.errno, errno: ENOMEM, nth: 3}]
  MALLOC_FAILS: |
    faults: [{fault: host.malloc.errno, errno: ENOMEM, nth: 3}]
  REPLY_IS_LATE: |
    faults: [{fault: service.reply.delay, nth: 2, delay: 10s}]
  CONNECTION_CLOSES: |
    faults: [{fault: service.connection.close, nth: 2}]

cases:
  # --- signals
  - name: a signal may end a dispatch, and the next one delivers the event
    plan: SIGNAL_IN_POLL
    steps: TWO_DISPATCHES
    trace: |
      DISPATCH_BEGINS
      SIGNAL
      < 4 CS_ERR_INTERRUPT
      > 5 dispatch
      CALLBACK
      < 5 CS_OK
      = finished
    conforms: cmap_dispatch.all [] CS_OK, 1 callback
  - name: a signal does not excuse a lost event
    plan: SIGNAL_IN_POLL
    steps: TWO_DISPATCHES
    trace: |
      DISPATCH_BEGINS
      SIGNAL
      < 4 CS_ERR_INTERRUPT
      > 5 dispatch
      < 5 CS_OK
      = finished
    departs: cmap_dispatch.all [] callbacks left waiting
  - name: a signal does not excuse a doubled event
    plan: SIGNAL_IN_POLL
    steps: TWO_DISPATCHES
    trace: |
      DISPATCH_BEGINS
      SIGNAL
      CALLBACK
      < 4 CS_OK
      > 5 dispatch
      CALLBACK
      < 5 CS_OK
      = finished
    departs: cmap_track_add.notify_fn [] called twice for one change
  - name: a signal does not excuse another code
    plan: SIGNAL_IN_POLL
    steps: TWO_DISPATCHES
    trace: |
      DISPATCH_BEGINS
      SIGNAL
      < 4 CS_ERR_LIBRARY
      > 5 dispatch
      CALLBACK
      < 5 CS_OK
      = finished
    departs: cmap_dispatch.one [] CS_ERR_LIBRARY, 0 callbacks
  - name: a signal does not excuse a crash
    plan: SIGNAL_IN_POLL
    steps: TWO_DISPATCHES
    trace: |
      DISPATCH_BEGINS
      SIGNAL
      = crash SIGABRT
    departs: cmap_dispatch.one [] crash SIGABRT
  - name: a handler that never runs excuses nothing
    steps: TWO_DISPATCHES
    trace: |
      DISPATCH_BEGINS
      < 4 CS_ERR_INTERRUPT
      > 5 dispatch
      CALLBACK
      < 5 CS_OK
      = finished
    departs: cmap_dispatch.one [] CS_ERR_INTERRUPT, 0 callbacks

  # --- delays
  - name: a request may time out, and still have its effect
    plan: REPLY_IS_LATE
    steps: INC_AND_GET
    trace: |
      INC_BEGINS
      * 0 service.reply.delay nth=2
      5000000000 < 2 CS_ERR_TIMEOUT
      10000000000 > 3 get
      10000000000 < 3 CS_OK type=uint8 len=1 value=uint8:2
      10000000000 = finished
    conforms: cmap_inc.returns [fault.in_call] an error
  - name: a request that did not wait has not timed out
    plan: REPLY_IS_LATE
    steps: INC_AND_GET
    trace: |
      INC_BEGINS
      * 0 service.reply.delay nth=2
      < 2 CS_ERR_TIMEOUT
      READS_1
    departs:
      - cmap_inc.returns [] CS_ERR_TIMEOUT
      - cmap_inc.types.uint8 [] CS_ERR_TIMEOUT

  # --- failed allocations
  - name: without memory a request has no effect
    plan: MALLOC_FAILS
    steps: INC_AND_GET
    trace: |
      INC_BEGINS
      * 0 host.malloc.errno nth=3
      < 2 CS_ERR_NO_MEMORY
      READS_1
    conforms: cmap_inc.returns [fault.in_call] an error
  - name: CS_ERR_NO_MEMORY with an effect is wrong
    plan: MALLOC_FAILS
    steps: INC_AND_GET
    trace: |
      INC_BEGINS
      * 0 host.malloc.errno nth=3
      < 2 CS_ERR_NO_MEMORY
      READS_2
    departs:
      - cmap_get.value [] another value
      - cmap_get.types.uint8 [] another value
      - cmap_set.stores [] another value
      - cmap_set.types.uint8 [] another value

  # --- errnos
  - name: after an errno a change may have had no effect
    plan: SEND_FAILS
    steps: INC_AND_GET
    trace: |
      INC_BEGINS
      * 0 host.send.errno nth=3
      < 2 CS_ERR_NO_MEMORY
      READS_1
    conforms: cmap_inc.returns [fault.in_call] an error
  - name: after an errno a change may have had its effect
    plan: SEND_FAILS
    steps: INC_AND_GET
    trace: |
      INC_BEGINS
      * 0 host.send.errno nth=3
      < 2 CS_ERR_LIBRARY
      READS_2
    conforms: cmap_inc.returns [fault.in_call] an error
  - name: after an errno a change has not had its effect twice
    plan: SEND_FAILS
    steps: INC_AND_GET
    trace: |
      INC_BEGINS
      * 0 host.send.errno nth=3
      < 2 CS_ERR_LIBRARY
      > 3 get
      < 3 CS_OK type=uint8 len=1 value=uint8:3
      = finished
    departs: cmap_inc.returns [errno.in_request(send.ENOMEM)] wrong result
  - name: what is known of later calls does not excuse a crash of the call itself
    plan: SEND_FAILS
    steps: INC_AND_GET
    trace: |
      INC_BEGINS
      * 0 host.send.errno nth=3
      = crash SIGABRT
    departs: cmap_inc.returns [] crash SIGABRT
  - name: CS_OK after an errno means done
    plan: SEND_FAILS
    steps: INC_AND_GET
    trace: |
      INC_BEGINS
      * 0 host.send.errno nth=3
      < 2 CS_OK
      READS_1
    departs: cmap_inc.returns [errno.in_request(send.ENOMEM)] wrong result
  - name: a read that asks again after EINVAL may get the reply to its first request
    plan: |
      keys: [{key: test.a, value: string:"a"}]
      faults: [{fault: host.send.errno, nth: 2, errno: EINVAL}]
    steps: |
      {op: initialize}
      {op: get_string, key: test.a}
    trace: |
      > 0 initialize
      < 0 CS_OK handle=h1
      > 1 get_string
      * 0 host.send.errno nth=2
      < 1 CS_ERR_TRY_AGAIN
      = finished
    departs: cmap_get.returns [errno.in_request(send.EINVAL)] wrong result
  - name: an errno gives no false CS_ERR_NOT_EXIST
    plan: SEND_FAILS
    steps: INC_AND_GET
    trace: |
      INC_BEGINS
      * 0 host.send.errno nth=3
      < 2 CS_ERR_NOT_EXIST
      READS_1
    departs:
      - cmap_inc.returns [] CS_ERR_NOT_EXIST
      - cmap_inc.types.uint8 [] CS_ERR_NOT_EXIST
  - name: after an errno the connection may fail for good
    plan: SEND_FAILS
    steps: INC_AND_GET
    trace: |
      INC_BEGINS
      * 0 host.send.errno nth=3
      < 2 CS_ERR_LIBRARY
      > 3 get
      < 3 CS_ERR_LIBRARY
      = finished
    conforms: cmap_inc.returns [fault.in_call] an error
  - name: an errno of the table has its own code, also where the page of the call lacks it
    plan: |
      faults: [{fault: host.send.errno, errno: ENOSYS, nth: 3}]
    steps: INC_AND_GET
    trace: |
      INC_BEGINS
      * 0 host.send.errno nth=3
      < 2 CS_ERR_BUSY
      READS_1
    departs:
      - cmap_inc.returns [] CS_ERR_BUSY
      - cmap_inc.types.uint8 [] CS_ERR_BUSY
  - name: the code for another errno that the call cannot have is unknown
    plan: |
      faults: [{fault: host.send.errno, errno: ENOSPC, nth: 3}]
    steps: INC_AND_GET
    trace: |
      INC_BEGINS
      * 0 host.send.errno nth=3
      < 2 CS_ERR_NO_SPACE
      READS_1
    unknown: cmap_inc.returns [fault.in_call] CS_ERR_NO_SPACE

  # --- closed connections
  - name: a closed connection gives CS_ERR_LIBRARY from then on
    plan: CONNECTION_CLOSES
    steps: INC_AND_GET
    trace: |
      INC_BEGINS
      * 0 service.connection.close nth=2
      < 2 CS_ERR_LIBRARY
      > 3 get
      < 3 CS_ERR_LIBRARY
      = finished
    conforms: cmap_inc.errors.CS_ERR_LIBRARY [] CS_ERR_LIBRARY
  - name: the service may close a connection after its request has timed out
    plan: |
      faults:
      - {fault: service.process.pause, delay: 10s}
      - {fault: service.connection.close}
    steps: |
      {op: initialize}
      {op: set, key: test.a, value: uint8:1}
      {op: sleep, duration: 20s}
      {op: dispatch, mode: ALL}
    trace: |
      > 0 initialize
      < 0 CS_OK handle=h1
      > 1 set
      * 0 service.process.pause nth=1
      2000000000 < 1 CS_ERR_TIMEOUT
      2000000000 > 2 sleep
      10000000000 * 1 service.connection.close nth=1
      22000000000 < 2 CS_OK
      22000000000 > 3 dispatch
      22000000000 < 3 CS_ERR_LIBRARY
      22000000000 = finished
  - name: a closed connection says nothing about keys
    plan: CONNECTION_CLOSES
    steps: INC_AND_GET
    trace: |
      INC_BEGINS
      * 0 service.connection.close nth=2
      < 2 CS_ERR_LIBRARY
      > 3 get
      < 3 CS_ERR_NOT_EXIST
      = finished
    departs: cmap_get.errors.CS_ERR_LIBRARY [] CS_ERR_NOT_EXIST
  - name: a library may try to connect until the service is back
    plan: |
      faults: [{fault: service.process.restart, delay: 1s}]
    steps: |
      {op: initialize}
      {op: delete, key: test.a}
      {op: initialize, connection: 1}
    trace: |
      > 0 initialize
      < 0 CS_OK handle=h1
      > 1 delete
      * 0 service.process.restart nth=1
      < 1 CS_ERR_LIBRARY
      > 2 initialize
      2000000000 < 2 CS_OK handle=h2
      2000000000 = finished
    conforms: cmap_initialize.returns [] CS_OK

  # --- faults that outlast the call which they hit
  - name: a paused service may take the change of a peer before a request
    plan: |
      faults: [{fault: service.process.pause, delay: 3s}]
    steps: |
      {op: initialize}
      {op: get, key: test.b}
      {op: set, by: peer, key: test.a, value: uint8:1}
      {op: track_add, key: test., track: [add, prefix]}
      {op: dispatch, mode: ALL}
    trace: |
      > 0 initialize
      < 0 CS_OK handle=h1
      > 1 get
      * 0 service.process.pause nth=1
      2000000000 < 1 CS_ERR_TIMEOUT
      2000000000 > 3 track_add
      3000000000 @ 2 set CS_OK
      3000000000 < 3 CS_OK track=k1
      3000000000 > 4 dispatch
      3000000000 < 4 CS_OK
      3000000000 = finished
    conforms: cmap_dispatch.all [] CS_OK, 0 callbacks
  - name: the late event of a deleted tracker outlasts a dispatch of all
    plan: |
      faults: [{fault: service.event.delay, delay: 1s}]
    steps: |
      CONNECT_AND_TRACK
      {op: set, by: peer, key: test.a, value: uint8:1}
      {op: track_delete}
      {op: dispatch, mode: ALL}
      {op: dispatch, mode: ONE}
    trace: |
      CONNECTED
      * 0 service.event.delay nth=1
      @ 3 set CS_OK
      > 4 track_delete
      < 4 CS_OK
      > 5 dispatch
      < 5 CS_OK
      > 6 dispatch
      1000000000 < 6 CS_ERR_BAD_HANDLE
      1000000000 = finished
    departs: cmap_dispatch.one [deleted_tracker.only] CS_ERR_BAD_HANDLE, 0 callbacks
  - name: the known harm of an errno reaches a call with an unchecked handle
    plan: SEND_FAILS
    steps: |
      {op: initialize}
      {op: set, key: test.a, value: uint8:1}
      {op: inc, key: test.a}
      {op: get, connection: 1, handle: 0xffffffff00000000, key: test.b}
    trace: |
      INC_BEGINS
      * 0 host.send.errno nth=3
      < 2 CS_ERR_NO_MEMORY
      > 3 get
      = crash SIGSEGV
    departs: cmap_inc.returns [errno.in_request(send.ENOMEM)] crash
  - name: the known harm of an errno does not reach a call with another invalid handle
    plan: SEND_FAILS
    steps: |
      {op: initialize}
      {op: set, key: test.a, value: uint8:1}
      {op: inc, key: test.a}
      {op: get, connection: 1, handle: 0x100000000, key: test.b}
    trace: |
      INC_BEGINS
      * 0 host.send.errno nth=3
      < 2 CS_ERR_NO_MEMORY
      > 3 get
      = crash SIGSEGV
    departs: cmap_get.returns [] crash SIGSEGV
  - name: the known harm of an errno does not cover cmap_finalize
    plan: SEND_FAILS
    steps: |
      {op: initialize}
      {op: set, key: test.a, value: uint8:1}
      {op: inc, key: test.a}
      {op: finalize}
    trace: |
      INC_BEGINS
      * 0 host.send.errno nth=3
      < 2 CS_ERR_NO_MEMORY
      > 3 finalize
      = crash SIGABRT
    departs: cmap_finalize.returns [] crash SIGABRT

  # --- signal handlers that call libcmap
  - name: what a handler's call leads to is open
    steps: |
      {op: sigaction, signal: SIGUSR1, on_signal: [{steps: [{op: get, key: test.a}]}]}
      {op: initialize}
      {op: delete, key: test.a}
    trace: |
      > 0 sigaction signal=SIGUSR1 restart=false
      < 0 CS_OK
      > 2 initialize
      < 2 CS_OK handle=h1
      > 3 delete
      ! 0 signal=SIGUSR1
      > 1 get
      = deadlock pthread_spin_lock
    unknown: cmap_get.returns [signal.within_call] blocked
