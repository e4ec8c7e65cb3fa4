# Which call the judge of histories blames. If replies were swapped, it is not the call that shows
# it.
parts:
  # An inc on connection 1 was cut off. The set after it took the inc's reply, and had no effect.
  SETS_OVER_TWO: |
    {op: initialize, connection: 0}
    {op: initialize, connection: 1}
    {op: track_add, connection: 0, key: test., track: [add, modify, delete, prefix]}
    {op: inc, connection: 1, key: test.a}
    {op: set, connection: 1, key: test.b, value: uint8:1}
    {op: dispatch, connection: 0, mode: ALL}
  CUT_OFF: |
    keys: []
    faults: [{fault: host.send.errno, nth: 7, errno: EINTR}]
  # A track_delete is cut off. The keys of its tracker and of another one are changed afterwards.
  DELETES_ONE_OF_TWO: |
    {op: initialize}
    {op: track_add, tracker: 0, key: test.a, track: [add]}
    {op: track_add, tracker: 1, key: test.b, track: [add]}
    {op: track_delete, tracker: 0}
    {op: set, key: test.a, value: uint8:1}
    {op: set, key: test.b, value: uint8:1}
    {op: dispatch, mode: ALL}
    {op: set, key: other, value: uint8:1}
    {op: dispatch, mode: ALL}
  DELETE_CUT_OFF: |
    > 0 initialize connection=0
    < 0 CS_OK handle=h1
    > 1 track_add connection=0 key=test.a track=4
    < 1 CS_OK track=k1
    > 2 track_add connection=0 key=test.b track=4
    < 2 CS_OK track=k2
    > 3 track_delete connection=0 tracker=0
    * 0 host.send.errno nth=7
    < 3 CS_ERR_INTERRUPT
    > 4 set connection=0 key=test.a value=uint8:1
    < 4 CS_OK
    > 5 set connection=0 key=test.b value=uint8:1
    < 5 CS_OK
    > 6 dispatch connection=0 mode=ALL
    < 6 CS_OK
    > 7 set connection=0 key=other value=uint8:1
    < 7 CS_OK
    > 8 dispatch connection=0 mode=ALL
  # Both tasks delete a key over connection 0 at once. An inc over connection 1 shows which came
  # first.
  DELETES_OF_TWO: |
    {op: initialize, connection: 0}
    {op: initialize, connection: 1}
    {op: start, task: 1}
    {op: inc, connection: 1, key: test.a}
    {op: delete, connection: 0, key: test.a}
  DELETE_IN_TASK: |
    keys: [{key: test.a, value: uint8:1}]
    tasks: [{task: 1, steps: [{op: delete, connection: 0, key: test.a}]}]

cases:
  # A dispatch is not blamed if another request got a wrong reply.
  - name: cut off
    plan: CUT_OFF
    steps: SETS_OVER_TWO
    trace: |
      > 0 initialize connection=0
      < 0 CS_OK handle=h1
      > 1 initialize connection=1
      < 1 CS_OK handle=h2
      > 2 track_add connection=0 key=test. track=15
      < 2 CS_OK track=k1
      > 3 inc connection=1 key=test.a
      * 0 host.send.errno nth=7
      < 3 CS_ERR_INTERRUPT
      > 4 set connection=1 key=test.b value=uint8:1
      < 4 CS_OK
      > 5 dispatch connection=0 mode=ALL
      < 5 CS_OK
      = finished
    departs: cmap_inc.returns [errno.in_request(send.EINTR)] event late
  # A tracker that the failed call did not touch keeps its events.
  - name: event of another tracker is lost
    plan: CUT_OFF
    steps: DELETES_ONE_OF_TWO
    trace: |
      DELETE_CUT_OFF
      < 8 CS_OK
      = finished
    departs: cmap_track_add.track_type.add [] not called
  - name: event of the deleted tracker is lost
    plan: CUT_OFF
    steps: DELETES_ONE_OF_TWO
    trace: |
      DELETE_CUT_OFF
      ! 2 handle=h1 track=k2 event=ADD key=test.b new=uint8:1 old=unset
      ~ 2
      < 8 CS_OK
      = finished
    departs: cmap_track_delete.returns [errno.in_request(send.EINTR)] event lost
  # A dispatch is blamed if nothing else explains its result.
  - name: not cut off
    plan: CUT_OFF
    steps: |
      {op: initialize, connection: 0}
      {op: initialize, connection: 1}
      {op: track_add, connection: 0, key: test., track: [add, prefix]}
      {op: set, connection: 0, key: test.b, value: uint8:1}
      {op: dispatch, connection: 0, mode: ALL}
    trace: |
      > 0 initialize connection=0
      < 0 CS_OK handle=h1
      > 1 initialize connection=1
      * 0 host.send.errno nth=7
      < 1 CS_ERR_INTERRUPT
      > 2 track_add connection=0 key=test. track=9
      < 2 CS_OK track=k1
      > 3 set connection=0 key=test.b value=uint8:1
      < 3 CS_OK
      > 4 dispatch connection=0 mode=ALL
      < 4 CS_OK
      = finished
    departs: cmap_dispatch.all [] callbacks left waiting
  # A request on another connection is not blamed for swapped replies.
  - name: swapped
    plan: DELETE_IN_TASK
    steps: DELETES_OF_TWO
    trace: |
      > 0 initialize connection=0
      < 0 CS_OK handle=h1
      > 1 initialize connection=1
      < 1 CS_OK handle=h2
      > 2 start task=1
      < 2 CS_OK
      > 3 inc connection=1 key=test.a
      > 5 delete connection=0 key=test.a task=1
      < 3 CS_ERR_NOT_EXIST
      > 4 delete connection=0 key=test.a
      < 4 CS_OK
      < 5 CS_ERR_NOT_EXIST task=1
      = finished
    departs: cmap_delete.returns [concurrent.handle] no order explains it
  # A request is blamed if no replies can have been swapped.
  - name: not swapped
    plan: DELETE_IN_TASK
    steps: DELETES_OF_TWO
    trace: |
      > 0 initialize connection=0
      < 0 CS_OK handle=h1
      > 1 initialize connection=1
      < 1 CS_OK handle=h2
      > 2 start task=1
      < 2 CS_OK
      > 3 inc connection=1 key=test.a
      < 3 CS_ERR_NOT_EXIST
      > 5 delete connection=0 key=test.a task=1
      < 5 CS_OK task=1
      > 4 delete connection=0 key=test.a
      < 4 CS_ERR_NOT_EXIST
      = finished
    departs: cmap_inc.returns [concurrent.tasks] no order explains it
  - name: a read with a stale reply damages the memory of another connection
    plan: |
      transport: socket
      keys: []
      faults: [{fault: host.recv.errno, nth: 5, errno: ECONNREFUSED}]
    steps: |
      {op: initialize, connection: 0}
      {op: initialize, connection: 1}
      {op: iter_init, connection: 1, key: test.a}
      {op: get, connection: 1, key: test.a, buffer: 8}
      {op: finalize, connection: 0}
    trace: |
      > 0 initialize connection=0
      < 0 CS_OK handle=h1
      > 1 initialize connection=1
      < 1 CS_OK handle=h2
      > 2 iter_init connection=1 prefix=test.a
      * 0 host.recv.errno nth=5
      < 2 CS_ERR_LIBRARY
      > 3 get connection=1 key=test.a
      < 3 CS_ERR_NOT_EXIST
      > 4 finalize connection=0
      = crash SIGABRT
    departs: cmap_iter_init.returns [errno.in_request(recv.ECONNREFUSED)] crash
  - name: a crash after libqb's failed allocation is known
    plan: |
      faults: [{fault: host.malloc.errno, nth: 1, errno: ENOMEM}]
    steps: "{op: initialize}"
    trace: |
      > 0 initialize connection=0
      * 0 host.malloc.errno nth=1
      = crash SIGSEGV
    departs: cmap_initialize.returns [errno.in_initialize(malloc.ENOMEM)] crash in the call
  - name: that departure does not excuse an allocation of libcmap
    plan: |
      faults: [{fault: host.malloc.errno, nth: 1, errno: ENOMEM}]
    steps: "{op: initialize}"
    trace: |
      > 0 initialize connection=0
      * 0 host.malloc.errno nth=1 caller=libcmap
      = crash SIGSEGV
    departs: cmap_initialize.returns [] crash SIGSEGV
