# Ways in which the map of statistics can be wrong.
parts:
  STATS: |
    > 0 initialize_map
    < 0 CS_OK handle=h1
  TRACKS_COUNT: |
    {op: initialize_map, map: STATS}
    {op: track_add, key: stats.ipcs.global.closed, track: [add, modify, delete]}
    {op: initialize, connection: 1}
    {op: finalize, connection: 1}
    {op: dispatch, mode: ONE}
  DISPATCHES: |
    STATS
    > 1 track_add
    < 1 CS_OK track=k1
    > 2 initialize
    < 2 CS_OK handle=h2
    > 3 finalize
    < 3 CS_OK
    > 4 dispatch
  RETURNS: |
    ~ 1
    < 4 CS_OK
    = finished

cases:
  - name: an iteration returns a statistic twice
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
      < 3 CS_OK key=stats.ipcs.global.active type=uint64 len=8
      = finished
    departs: cmap_iter_next.next [] a key twice
  - name: a key that clears statistics can be read
    steps: |
      {op: initialize_map, map: STATS}
      {op: get, key: stats.clear.all, buffer: 8}
    trace: |
      STATS
      > 1 get
      < 1 CS_OK type=uint8 len=1 value=uint8:1
      = finished
    departs: cmap_keys.stats.clear [] can be read
  - name: clearing is refused
    steps: |
      {op: initialize_map, map: STATS}
      {op: set, key: stats.clear.all, value: uint8:1}
    trace: |
      STATS
      > 1 set
      < 1 CS_ERR_ACCESS
      = finished
    departs: cmap_keys.stats.clear [] CS_ERR_ACCESS
  - name: a key of the other map can be read
    steps: |
      {op: initialize_map, map: STATS}
      {op: get, key: totem.version, buffer: 8}
    trace: |
      STATS
      > 1 get
      < 1 CS_OK type=uint32 len=4 value=uint32:2
      = finished
    departs: cmap_initialize_map.stats [] a key of another map
  - name: a name that is too long is accepted
    steps: |
      {op: initialize_map, map: STATS}
      {op: set, key: aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa, value: uint8:1}
    trace: |
      STATS
      > 1 set
      < 1 CS_OK
      = finished
    departs: cmap_set.key_length [] CS_OK
  - name: a callback for a key of the other map
    steps: TRACKS_COUNT
    trace: |
      DISPATCHES
      ! 1 handle=h1 track=k1 event=MODIFY key=totem.token new=uint32:1 old=uint32:2
      RETURNS
    departs: cmap_initialize_map.stats [] told of another map's key
  - name: a callback with an unknown event
    steps: TRACKS_COUNT
    trace: |
      DISPATCHES
      ! 1 handle=h1 track=k1 event=8 key=stats.ipcs.global.active new=uint64:1 old=uint64:1
      RETURNS
    departs: cmap_track_add.callback.event [] another event
  - name: a changed count is reported as a new key
    steps: TRACKS_COUNT
    trace: |
      DISPATCHES
      ! 1 handle=h1 track=k1 event=ADD key=stats.ipcs.global.closed new=uint64:1 old=uint64:1
      RETURNS
    departs: cmap_keys.stats.tracked_key [] ADD for MODIFY
