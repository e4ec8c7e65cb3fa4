# The map of statistics: its keys, what may be done to them, and who is told of their changes.
parts:
  # Two iterations show the name of the second connection, and a third reads its counters.
  COUNTERS_AFTER_TWO_CHANGES: |
    {op: initialize_map, map: STATS}
    {op: iter_init, key: stats.ipcs.service0.}
    {op: iter_next}
    {op: initialize, connection: 1}
    {op: iter_init, iterator: 1, key: stats.ipcs.service0.}
    {op: iter_next, iterator: 1}
    {op: iter_next, iterator: 1}
    {op: set, connection: 1, key: test.a, value: uint8:1}
    {op: inc, connection: 1, key: test.a}
    {op: iter_init, iterator: 2, key: stats.ipcs.service0.}
    {op: iter_next, iterator: 2, buffer: 8}
    {op: iter_next, iterator: 2, buffer: 8}
  TWO_CHANGES: |
    > 0 initialize_map
    < 0 CS_OK handle=h1
    > 1 iter_init
    < 1 CS_OK iter=i1
    > 2 iter_next
    < 2 CS_ERR_NO_SECTIONS
    > 3 initialize
    < 3 CS_OK handle=h2
    > 4 iter_init
    < 4 CS_OK iter=i2
    > 5 iter_next
    < 5 CS_OK key=stats.ipcs.service0.p1.c1.requests type=uint64 len=8
    > 6 iter_next
    < 6 CS_ERR_NO_SECTIONS
    > 7 set
    < 7 CS_OK
    > 8 inc
    < 8 CS_OK
    > 9 iter_init
    < 9 CS_OK iter=i3
  STATS: |
    > 0 initialize_map
    < 0 CS_OK handle=h1
  # A tracker, and a connection that comes and goes.
  TOLD: |
    {op: initialize_map, map: STATS}
    {op: track_add, key: stats.ipcs., track: [add, delete, prefix]}
    {op: initialize, connection: 1}
    {op: finalize, connection: 1}
    {op: sleep, duration: 5s}
    {op: dispatch, mode: ALL}
  CAME: |
    STATS
    > 1 track_add
    < 1 CS_OK track=k1
    > 2 initialize
    < 2 CS_OK handle=h2
    > 3 finalize
    < 3 CS_OK
    > 4 sleep
    5000000000 < 4 CS_OK
    5000000000 > 5 dispatch
  COUNTED: |
    {op: initialize_map, map: STATS}
    {op: track_add, key: stats.ipcs.global.closed, track: [modify]}
    {op: initialize, connection: 1}
    {op: finalize, connection: 1}
    {op: sleep, duration: 5s}
    {op: dispatch, mode: ALL}
  COUNT_AROUND_FINALIZE: |
    {op: initialize_map, map: STATS}
    {op: initialize, connection: 1}
    {op: get, key: stats.ipcs.global.active, buffer: 8}
    {op: get, key: stats.ipcs.global.active, buffer: 8}
    {op: finalize, connection: 1}
    {op: get, key: stats.ipcs.global.active, buffer: 8}
    {op: get, key: stats.ipcs.global.active, buffer: 8}
  COUNT_READ_AGAIN: |
    STATS
    > 1 initialize
    < 1 CS_OK handle=h2
    > 2 get
    < 2 CS_OK type=uint64 len=8 value=uint64:5
    > 3 get
    < 3 CS_OK type=uint64 len=8 value=uint64:5
    > 4 finalize
    < 4 CS_OK
    > 5 get
    < 5 CS_OK type=uint64 len=8 value=uint64:5
    > 6 get

cases:
  - name: a statistic that the page lists
    steps: |
      {op: initialize_map, map: STATS}
      {op: get, key: stats.srp.mcast_tx}
    trace: |
      STATS
      > 1 get
      < 1 CS_OK type=uint64 len=8
      = finished
    conforms: cmap_keys.stats.srp [] there
    records: undocumented.stats_types [] as in corosync 3.1
  - name: a statistic that is missing
    steps: |
      {op: initialize_map, map: STATS}
      {op: get, key: stats.srp.mcast_tx}
    trace: |
      STATS
      > 1 get
      < 1 CS_ERR_NOT_EXIST
      = finished
    departs: cmap_keys.stats.srp [] missing
  - name: a statistic of another type
    steps: |
      {op: initialize_map, map: STATS}
      {op: get, key: stats.knet.node1.link0.up_count}
    trace: |
      STATS
      > 1 get
      < 1 CS_OK type=uint64 len=8
      = finished
    records: undocumented.stats_types [] uint64 for uint32
  - name: a statistic that can be set
    steps: |
      {op: initialize_map, map: STATS}
      {op: set, key: stats.srp.mcast_tx, value: uint64:1}
    trace: |
      STATS
      > 1 set
      < 1 CS_OK
      = finished
    departs: cmap_keys.stats.read_only [] CS_OK
  - name: an iteration that leaves a statistic out
    steps: |
      {op: initialize_map, map: STATS}
      {op: iter_init, key: stats.ipcs.global.}
      {op: iter_next}
      {op: iter_next}
    trace: |
      STATS
      > 1 iter_init
      < 1 CS_OK iter=i1
      > 2 iter_next
      < 2 CS_OK key=stats.ipcs.global.active type=uint64 len=8
      > 3 iter_next
      < 3 CS_ERR_NO_SECTIONS
      = finished
    conforms: cmap_keys.stats.ipcs [] there
    departs: cmap_keys.stats.ipcs [] missing
  - name: live, the count of open connections falls, though not at once
    live: true
    steps: COUNT_AROUND_FINALIZE
    trace: |
      COUNT_READ_AGAIN
      < 6 CS_OK type=uint64 len=8 value=uint64:4
      = finished
    conforms: cmap_keys.stats.ipcs [] falls
  - name: live, the count of open connections does not fall
    live: true
    steps: COUNT_AROUND_FINALIZE
    trace: |
      COUNT_READ_AGAIN
      < 6 CS_OK type=uint64 len=8 value=uint64:5
      = finished
    departs: cmap_keys.stats.ipcs [] miscounted
  - name: a count that is cleared
    steps: |
      {op: initialize_map, map: STATS}
      {op: get, key: stats.ipcs.global.closed, buffer: 8}
      {op: set, key: stats.clear.ipc, value: uint8:1}
      {op: get, key: stats.ipcs.global.closed, buffer: 8}
    trace: |
      STATS
      > 1 get
      < 1 CS_OK type=uint64 len=8 value=uint64:7
      > 2 set
      < 2 CS_OK
      > 3 get
      < 3 CS_OK type=uint64 len=8 value=uint64:0
      = finished
    conforms:
      - cmap_keys.stats.clear [] CS_OK
      - cmap_keys.stats.clear [] cleared
  - name: a count that is not cleared
    steps: |
      {op: initialize_map, map: STATS}
      {op: get, key: stats.ipcs.global.closed, buffer: 8}
      {op: set, key: stats.clear.all, value: uint8:1}
      {op: get, key: stats.ipcs.global.closed, buffer: 8}
    trace: |
      STATS
      > 1 get
      < 1 CS_OK type=uint64 len=8 value=uint64:7
      > 2 set
      < 2 CS_OK
      > 3 get
      < 3 CS_OK type=uint64 len=8 value=uint64:7
      = finished
    departs: cmap_keys.stats.clear [] not cleared
  - name: told of a connection
    steps: |
      TOLD
    trace: |
      CAME
      5000000000 ! 1 handle=h1 track=k1 event=ADD key=stats.ipcs.service0.p1.c2.sent new=uint32:0 old=uint32:0
      5000000000 ~ 1
      5000000000 ! 1 handle=h1 track=k1 event=DELETE key=stats.ipcs.service0.p1.c2.sent new=uint32:0 old=uint32:0
      5000000000 ~ 1
      5000000000 < 5 CS_OK
      5000000000 = finished
    conforms: cmap_keys.stats.tracked_prefix [] called
  - name: not told of a connection
    steps: |
      TOLD
    trace: |
      CAME
      5000000000 < 5 CS_OK
      5000000000 = finished
    departs:  # ADD, and DELETE
      - cmap_keys.stats.tracked_prefix [] not called
      - cmap_keys.stats.tracked_prefix [] not called
  - name: not told that one key of a connection went
    steps: |
      TOLD
    trace: |
      CAME
      5000000000 ! 1 handle=h1 track=k1 event=ADD key=stats.ipcs.service0.p1.c1.sent new=uint32:0 old=uint32:0
      5000000000 ~ 1
      5000000000 ! 1 handle=h1 track=k1 event=ADD key=stats.ipcs.service0.p1.c1.queued new=uint32:0 old=uint32:0
      5000000000 ~ 1
      5000000000 ! 1 handle=h1 track=k1 event=DELETE key=stats.ipcs.service0.p1.c1.sent new=uint32:0 old=uint32:0
      5000000000 ~ 1
      5000000000 < 5 CS_OK
      5000000000 = finished
    departs: cmap_keys.stats.tracked_prefix [] not called
  - name: told of a count that did not change
    steps: |
      COUNTED
    trace: |
      CAME
      5000000000 ! 1 handle=h1 track=k1 event=MODIFY key=stats.ipcs.global.closed new=uint64:1 old=uint64:1
      5000000000 ~ 1
      5000000000 ! 1 handle=h1 track=k1 event=MODIFY key=stats.ipcs.global.closed new=uint64:1 old=uint64:1
      5000000000 ~ 1
      5000000000 < 5 CS_OK
      5000000000 = finished
    departs: cmap_keys.stats.tracked_key [] called without a change
  - name: told of a count
    steps: |
      COUNTED
    trace: |
      CAME
      5000000000 ! 1 handle=h1 track=k1 event=MODIFY key=stats.ipcs.global.closed new=uint64:1 old=uint64:1
      5000000000 ~ 1
      5000000000 < 5 CS_OK
      5000000000 = finished
    conforms: cmap_keys.stats.tracked_key [] called
  - name: not told of a count
    steps: |
      COUNTED
    trace: |
      CAME
      5000000000 < 5 CS_OK
      5000000000 = finished
    departs: cmap_keys.stats.tracked_key [] not called
  - name: NULL, names that are too long, and keys of the other map
    steps: |
      {op: initialize_map, map: STATS}
      {op: delete, key: null}
      {op: get, key: null, buffer: 8}
      {op: get, key: test.a, buffer: 8}
      {op: set, key: test.a, value: uint8:1}
    trace: |
      STATS
      > 1 delete
      < 1 CS_OK
      > 2 get
      < 2 CS_ERR_NOT_EXIST
      > 3 get
      < 3 CS_ERR_INVALID_PARAM
      > 4 set
      < 4 CS_ERR_ACCESS
      = finished
    departs:
      - cmap_delete.unspecified [] CS_OK
      - cmap_get.unspecified [] CS_ERR_NOT_EXIST
      - cmap_get.not_exist [] CS_ERR_INVALID_PARAM
    records: undocumented.stats_map [function(cmap_set)] CS_ERR_ACCESS
  - name: a part of what can be tracked under a prefix
    steps: |
      {op: initialize_map, map: STATS}
      {op: track_add, key: stats., track: [add, prefix]}
    trace: |
      STATS
      > 1 track_add
      < 1 CS_OK track=k1
      = finished
    records: undocumented.track_add.stats_prefix [] CS_OK
  - name: a statistic whose length does not fit its type
    steps: |
      {op: initialize_map, map: STATS}
      {op: get, key: stats.srp.mcast_tx, buffer: 8}
    trace: |
      STATS
      > 1 get
      < 1 CS_OK type=uint64 len=4 value=uint64!07000000
      = finished
    departs: cmap_get.value [] a length that does not fit the type
  - name: a listed string without its final zero, and a listed number of another length
    steps: |
      {op: initialize_map, map: STATS}
      {op: iter_init, key: stats.ipcs.}
      {op: iter_next, buffer: 64}
      {op: iter_next}
    trace: |
      STATS
      > 1 iter_init
      < 1 CS_OK iter=i1
      > 2 iter_next
      < 2 CS_OK key=stats.ipcs.service0.p1.c1.procname type=string len=0 get=CS_OK get_type=string get_len=3 get_strlen=3
      > 3 iter_next
      < 3 CS_OK key=stats.ipcs.service0.p1.c1.queued type=uint32 len=8
      = finished
    departs:
      - cmap_get.value [] a string without its final zero
      - cmap_iter_next.value_len [] a length that does not fit the type
  - name: a callback with a string that goes on after its zero
    steps: |
      {op: initialize_map, map: STATS}
      {op: track_add, key: stats.ipcs., track: [add, delete, prefix]}
      {op: dispatch, mode: ONE}
    trace: |
      STATS
      > 1 track_add
      < 1 CS_OK track=k1
      > 2 dispatch
      ! 1 handle=h1 track=k1 event=ADD key=stats.ipcs.service0.p1.c2.procname new=string:"sh\x00\x00" old=string:"sh\x00"
      ~ 1
      < 2 CS_OK
      = finished
    departs: cmap_track_add.callback.new_value [] a string with bytes after its zero
  - name: live, a library may send more requests than it makes changes
    live: true
    steps: COUNTERS_AFTER_TWO_CHANGES
    trace: |
      TWO_CHANGES
      > 10 iter_next
      < 10 CS_OK key=stats.ipcs.service0.p1.c1.requests type=uint64 len=8 get=CS_OK get_type=uint64 get_len=8 get_value=3
      > 11 iter_next
      < 11 CS_OK key=stats.ipcs.service0.p1.c1.responses type=uint64 len=8 get=CS_OK get_type=uint64 get_len=8 get_value=3
      = finished
    conforms: cmap_keys.stats.connection [] counted
  - name: live, a request is not counted
    live: true
    steps: COUNTERS_AFTER_TWO_CHANGES
    trace: |
      TWO_CHANGES
      > 10 iter_next
      < 10 CS_OK key=stats.ipcs.service0.p1.c1.dispatched type=uint64 len=8 get=CS_OK get_type=uint64 get_len=8 get_value=0
      > 11 iter_next
      < 11 CS_OK key=stats.ipcs.service0.p1.c1.requests type=uint64 len=8 get=CS_OK get_type=uint64 get_len=8 get_value=1
      = finished
    departs: cmap_keys.stats.connection [] miscounted
  - name: live, an idle connection has more responses than requests
    live: true
    steps: COUNTERS_AFTER_TWO_CHANGES
    trace: |
      TWO_CHANGES
      > 10 iter_next
      < 10 CS_OK key=stats.ipcs.service0.p1.c1.requests type=uint64 len=8 get=CS_OK get_type=uint64 get_len=8 get_value=2
      > 11 iter_next
      < 11 CS_OK key=stats.ipcs.service0.p1.c1.responses type=uint64 len=8 get=CS_OK get_type=uint64 get_len=8 get_value=3
      = finished
    departs: cmap_keys.stats.connection [] miscounted
  - name: live, events are counted that were never sent
    live: true
    steps: COUNTERS_AFTER_TWO_CHANGES
    trace: |
      TWO_CHANGES
      > 10 iter_next
      < 10 CS_OK key=stats.ipcs.service0.p1.c1.dispatched type=uint64 len=8 get=CS_OK get_type=uint64 get_len=8 get_value=2
      > 11 iter_next
      < 11 CS_OK key=stats.ipcs.service0.p1.c1.requests type=uint64 len=8 get=CS_OK get_type=uint64 get_len=8 get_value=2
      = finished
    departs: cmap_keys.stats.connection [] miscounted
