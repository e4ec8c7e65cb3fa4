# cmap_initialize, cmap_finalize, cmap_fd_get, invalid handles, and a service that dies.
parts:
  CONNECTED: |
    > 0 initialize
    < 0 CS_OK handle=h1
  TRACKED: |
    > 1 track_add
    < 1 CS_OK track=k1
  TRACK: |
    {op: track_add, key: test., track: [add, prefix]}
  SET_A: |
    {op: set, by: peer, key: test.a, value: uint8:1}
  # The first of two callbacks finalizes the connection.
  FINALIZE_IN_CALLBACK: |
    {op: initialize}
    {op: track_add, key: test., track: [add, prefix], on_callback: [{nth: 1, steps: [{op: finalize}]}]}
    SET_A
    {op: set, by: peer, key: test.b, value: uint8:1}
    {op: dispatch, mode: ALL}
  FINALIZED: |
    CONNECTED
    TRACKED
    @ 3 set CS_OK
    @ 4 set CS_OK
    > 5 dispatch
    ! 1 handle=h1 track=k1 event=ADD key=test.a new=uint8:1 old=unset
    > 2 finalize
    < 2 CS_OK
    ~ 1
  FD_GET: |
    {op: initialize}
    {op: fd_get}

cases:
  # --- connections
  - name: no connection
    steps: |
      {op: initialize}
    trace: |
      > 0 initialize
      < 0 CS_ERR_LIBRARY
      = finished
    departs: cmap_initialize.returns [] CS_ERR_LIBRARY
  - name: no second connection
    steps: |
      {op: initialize}
      {op: initialize, connection: 1}
    trace: |
      CONNECTED
      > 1 initialize
      < 1 CS_ERR_NO_RESOURCES
      = finished
    departs: cmap_initialize.several [] CS_ERR_NO_RESOURCES
  - name: the same handle twice
    steps: |
      {op: initialize}
      {op: initialize, connection: 1}
    trace: |
      CONNECTED
      > 1 initialize
      < 1 CS_OK handle=h1
      = finished
    departs: cmap_initialize.handle_identifies [] the handle of another connection
  - name: the handle of a finalized connection
    steps: |
      {op: initialize}
      {op: finalize}
      {op: initialize}
    trace: |
      CONNECTED
      > 1 finalize
      < 1 CS_OK
      > 2 initialize
      < 2 CS_OK handle=h1
      = finished
    conforms:
      - cmap_initialize.returns [] CS_OK
      - cmap_finalize.returns [] CS_OK
      - cmap_initialize.handle_identifies [] a new handle
  - name: finalized twice
    steps: |
      {op: initialize}
      {op: finalize}
      {op: finalize}
    trace: |
      CONNECTED
      > 1 finalize
      < 1 CS_OK
      > 2 finalize
      < 2 CS_ERR_BAD_HANDLE
      = finished
    conforms: cmap_finalize.bad_handle [handle.finalized] CS_ERR_BAD_HANDLE
  - name: finalized twice with success
    steps: |
      {op: initialize}
      {op: finalize}
      {op: finalize}
    trace: |
      CONNECTED
      > 1 finalize
      < 1 CS_OK
      > 2 finalize
      < 2 CS_OK
      = finished
    departs: cmap_finalize.bad_handle [handle.finalized] CS_OK
  - name: finalized what never was
    steps: |
      {op: finalize, handle: 7}
    trace: |
      > 0 finalize
      < 0 CS_ERR_INVALID_PARAM
      = finished
    departs: cmap_finalize.bad_handle [handle.never_issued] CS_ERR_INVALID_PARAM
  - name: an unchecked handle
    steps: |
      {op: initialize}
      {op: finalize, handle: 0xffffffff00000000}
    trace: |
      CONNECTED
      > 1 finalize
      < 1 CS_OK
      = finished
    departs: cmap_finalize.bad_handle [handle.unchecked] CS_OK
  - name: not finalized
    steps: |
      {op: initialize}
      {op: finalize}
    trace: |
      CONNECTED
      > 1 finalize
      < 1 CS_ERR_LIBRARY
      = finished
    departs: cmap_finalize.returns [] CS_ERR_LIBRARY
  - name: a finalized handle refused
    steps: |
      {op: initialize}
      {op: finalize}
      {op: dispatch, mode: ALL}
      {op: fd_get}
    trace: |
      CONNECTED
      > 1 finalize
      < 1 CS_OK
      > 2 dispatch
      < 2 CS_ERR_BAD_HANDLE
      > 3 fd_get
      < 3 CS_ERR_BAD_HANDLE
      = finished
    conforms:
      - cmap_finalize.handle_not_reused [function(cmap_dispatch)] an error
      - cmap_finalize.no_more_callbacks [] no callback
    records:
      - undocumented.invalid_handle [handle.finalized(cmap_dispatch)] CS_ERR_BAD_HANDLE
      - undocumented.invalid_handle [handle.finalized(cmap_fd_get)] CS_ERR_BAD_HANDLE
  - name: a finalized handle that works
    steps: |
      {op: initialize}
      {op: finalize}
      {op: dispatch, mode: ALL}
    trace: |
      CONNECTED
      > 1 finalize
      < 1 CS_OK
      > 2 dispatch
      < 2 CS_OK
      = finished
    departs: cmap_finalize.handle_not_reused [function(cmap_dispatch)] CS_OK
  - name: a handle that never was
    steps: |
      {op: dispatch, handle: 7, mode: ALL}
    trace: |
      > 0 dispatch
      < 0 CS_OK
      = finished
    departs: cmap_dispatch.returns [handle.never_issued] CS_OK
  - name: a handle that never was blocks
    steps: |
      {op: dispatch, handle: 7, mode: ONE}
    trace: |
      > 0 dispatch
      = deadlock poll
    departs: cmap_dispatch.returns [handle.never_issued] blocked
  - name: a callback after finalize
    steps: |
      {op: initialize}
      TRACK
      SET_A
      {op: finalize}
      {op: dispatch, mode: ALL}
    trace: |
      CONNECTED
      TRACKED
      @ 2 set CS_OK
      > 3 finalize
      < 3 CS_OK
      > 4 dispatch
      ! 1 handle=h1 track=k1 event=ADD key=test.a new=uint8:1 old=unset
      ~ 1
      < 4 CS_ERR_BAD_HANDLE
      = finished
    departs: cmap_finalize.no_more_callbacks [] callback after cmap_finalize

  # --- finalized in a callback
  - name: finalized in a callback
    steps: FINALIZE_IN_CALLBACK
    trace: |
      FINALIZED
      < 5 CS_ERR_BAD_HANDLE
      = finished
    conforms: cmap_finalize.no_more_callbacks [] no callback
    records: undocumented.dispatch.finalize_in_callback [mode(ALL)] CS_ERR_BAD_HANDLE
  - name: finalized in a callback and going on
    steps: FINALIZE_IN_CALLBACK
    trace: |
      FINALIZED
      ! 1 handle=h1 track=k1 event=ADD key=test.b new=uint8:1 old=unset
      ~ 1
      < 5 CS_OK
      = finished
    departs: cmap_finalize.no_more_callbacks [] callback after cmap_finalize
    records: undocumented.dispatch.finalize_in_callback [mode(ALL)] CS_OK
  - name: finalized in a callback and blocked
    steps: FINALIZE_IN_CALLBACK
    trace: |
      FINALIZED
      = deadlock poll
    departs: cmap_finalize.no_more_callbacks [] blocked

  # --- descriptors
  - name: a descriptor
    steps: FD_GET
    trace: |
      CONNECTED
      > 1 fd_get
      < 1 CS_OK fd=fd1
      = finished
    conforms: cmap_fd_get.returns [] CS_OK
  - name: no descriptor
    steps: FD_GET
    trace: |
      CONNECTED
      > 1 fd_get
      < 1 CS_OK fd=-1
      = finished
    departs: cmap_fd_get.poll [] no descriptor
  - name: an error for a descriptor
    steps: FD_GET
    trace: |
      CONNECTED
      > 1 fd_get
      < 1 CS_ERR_LIBRARY
      = finished
    departs: cmap_fd_get.returns [] CS_ERR_LIBRARY
  - name: ready with a callback pending
    steps: |
      {op: initialize}
      TRACK
      SET_A
      {op: poll, timeout: 0}
    trace: |
      CONNECTED
      TRACKED
      @ 2 set CS_OK
      > 3 poll
      < 3 CS_OK ready=in
      = finished
    conforms: cmap_fd_get.poll [] ready
  - name: ready with nothing pending
    steps: |
      {op: initialize}
      {op: poll, timeout: 0}
    trace: |
      CONNECTED
      > 1 poll
      < 1 CS_OK ready=in
      = finished
    departs: cmap_fd_get.poll [] ready without a callback pending
  - name: live, not ready for what came while it was polled
    live: true
    steps: |
      {op: initialize}
      TRACK
      {op: set, by: peer, after: 1ms, key: test.a, value: uint8:1}
      {op: poll, timeout: 5ms}
      {op: dispatch, mode: ALL}
    trace: |
      CONNECTED
      TRACKED
      1 > 3 poll
      2 @ 2 set CS_OK
      3 < 3 CS_OK ready=none
      3 > 4 dispatch
      4 ! 1 handle=h1 track=k1 event=ADD key=test.a new=uint8:1 old=unset
      4 ~ 1
      4 < 4 CS_OK
      4 = finished
  - name: live, not ready for what came before it was polled
    live: true
    steps: |
      {op: initialize}
      TRACK
      SET_A
      {op: poll, timeout: 5ms}
      {op: dispatch, mode: ALL}
    trace: |
      CONNECTED
      TRACKED
      1 @ 2 set CS_OK
      2 > 3 poll
      3 < 3 CS_OK ready=none
      3 > 4 dispatch
      4 ! 1 handle=h1 track=k1 event=ADD key=test.a new=uint8:1 old=unset
      4 ~ 1
      4 < 4 CS_OK
      4 = finished
    departs: cmap_fd_get.poll [] not ready with a callback pending
  - name: never ready
    steps: |
      {op: initialize}
      TRACK
      SET_A
      {op: poll, timeout: 1s}
      {op: poll, timeout: 1s}
    trace: |
      CONNECTED
      TRACKED
      @ 2 set CS_OK
      > 3 poll
      1000000000 < 3 CS_OK ready=none
      1000000000 > 4 poll
      2000000000 < 4 CS_OK ready=none
      2000000000 = finished
    departs: cmap_fd_get.poll [] not ready with a callback pending
  - name: a descriptor that is closed
    steps: |
      {op: initialize}
      {op: poll, timeout: 1s}
    trace: |
      CONNECTED
      > 1 poll
      < 1 CS_OK ready=nval
      = finished
    departs: cmap_fd_get.poll [] no descriptor
  - name: not ready with nothing pending
    steps: |
      {op: initialize}
      {op: poll, timeout: 1s}
    trace: |
      CONNECTED
      > 1 poll
      1000000000 < 1 CS_OK ready=none
      1000000000 = finished
    conforms: cmap_fd_get.poll [] not ready
  - name: polled for ever with nothing pending
    steps: |
      {op: initialize}
      {op: poll, timeout: forever}
    trace: |
      CONNECTED
      > 1 poll
      = deadlock poll
    conforms: cmap_fd_get.poll [] not ready
  - name: polled for ever with a callback pending
    steps: |
      {op: initialize}
      TRACK
      SET_A
      {op: poll, timeout: forever}
    trace: |
      CONNECTED
      TRACKED
      @ 2 set CS_OK
      > 3 poll
      = deadlock poll
    departs: cmap_fd_get.poll [] not ready with a callback pending
  - name: ready for a deleted tracker
    steps: |
      {op: initialize}
      TRACK
      SET_A
      {op: track_delete}
      {op: poll, timeout: 0}
    trace: |
      CONNECTED
      TRACKED
      @ 2 set CS_OK
      > 3 track_delete
      < 3 CS_OK
      > 4 poll
      < 4 CS_OK ready=in
      = finished
    records: undocumented.fd_get.deleted_tracker [] ready
  - name: ready once the service is gone
    steps: |
      {op: initialize}
      {op: service, action: kill}
      {op: poll, timeout: 0}
    trace: |
      CONNECTED
      @ 1 service CS_OK
      > 2 poll
      < 2 CS_OK ready=in,hup
      = finished
    conforms: cmap_fd_get.poll [service.gone] ready
  - name: not ready once the service is gone
    plan: |
      transport: socket
    steps: |
      {op: initialize}
      {op: service, action: kill}
      {op: poll, timeout: 0}
    trace: |
      CONNECTED
      @ 1 service CS_OK
      > 2 poll
      < 2 CS_OK ready=none
      = finished
    departs: cmap_fd_get.poll [service.gone_socket] not ready though the service is gone
  - name: a number that the library has issued is no invalid handle
    steps: |
      {op: initialize}
      {op: finalize, handle: 4294967296}
    trace: |
      > 0 initialize
      < 0 CS_OK handle=h1
      > 1 finalize connection=raw issued=h1
      < 1 CS_OK
      = finished
  - name: nor is that of an empty slot, in a history
    plan: "tasks: [{task: 1, steps: [{op: fd_get}]}]\n"
    steps: |
      {op: initialize}
      {op: fd_get, connection: 1}
      {op: start, task: 1}
    trace: |
      > 0 initialize
      < 0 CS_OK handle=h1
      > 1 fd_get connection=1 issued=h1
      < 1 CS_OK fd=fd1
      = finished
  - name: nor that of a connection that a failed cmap_initialize_map has left open
    steps: |
      {op: initialize_map, map: STATS}
      {op: finalize, handle: 0}
    plan: "faults: [{fault: service.reply.error, error: CS_ERR_TRY_AGAIN, nth: 1}]\n"
    trace: |
      > 0 initialize_map
      * 0 service.reply.error nth=1
      < 0 CS_ERR_TRY_AGAIN
      > 1 finalize connection=raw
      < 1 CS_OK
      = finished
