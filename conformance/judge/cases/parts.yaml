# Clauses that repeat a part of another clause: for one type of values, for the handle, for the
# limits of a name, or for the effect of a successful call. If only this part is broken, its own
# clause departs.
parts:
  KEYS: |
    keys:
    - {key: test.n, value: int8:5}
    - {key: test.s, value: string:"on"}
  CONNECTED: |
    > 0 initialize
    < 0 CS_OK handle=h1
  SET_AND_GET: |
    {op: initialize}
    {op: set, key: test.a, value: int8:7}
    {op: get, key: test.a, buffer: 8}
  INC_AND_GET: |
    {op: initialize}
    {op: inc, key: test.n}
    {op: get, key: test.n, buffer: 8}
  # A name of 255 characters.
  SET_LONGEST: |
    {op: initialize}
    {op: set, key: xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx, value: uint8:1}
  MAPPED: |
    > 0 initialize_map
    < 0 CS_OK handle=h1
  TWO_MAPS: |
    {op: initialize_map, map: ICMAP}
    {op: initialize_map, map: STATS, connection: 1}
  # Trackers of the statistics.
  TRACK_A_KEY: |
    {op: initialize_map, map: STATS}
    {op: track_add, key: stats.a, track: [modify]}
  TRACK_MODIFICATIONS: |
    {op: initialize_map, map: STATS}
    {op: track_add, key: stats., track: [modify, prefix]}
  TRACK_ADDITIONS_AND_DELETIONS: |
    {op: initialize_map, map: STATS}
    {op: track_add, key: stats., track: [add, delete, prefix]}

cases:
  # --- types
  - name: a type set and got
    steps: SET_AND_GET
    trace: |
      CONNECTED
      > 1 set
      < 1 CS_OK
      > 2 get
      < 2 CS_OK type=int8 len=1 value=int8:7
      = finished
    conforms:
      - cmap_set.returns [] CS_OK
      - cmap_set.types.int8 [] as stored
      - cmap_get.types.int8 [] as stored
      - cmap_set.stores [] as stored
      - cmap_set.handle [] CS_OK
      - cmap_get.handle [] CS_OK
      - cmap_initialize.connects [] a request succeeds
  - name: a type set and not there
    steps: SET_AND_GET
    trace: |
      CONNECTED
      > 1 set
      < 1 CS_OK
      > 2 get
      < 2 CS_ERR_NOT_EXIST
      = finished
    departs:
      - cmap_get.returns [] CS_ERR_NOT_EXIST
      - cmap_set.stores [] CS_ERR_NOT_EXIST
      - cmap_set.types.int8 [] CS_ERR_NOT_EXIST
  - name: a type that another set
    plan: KEYS
    steps: |
      {op: initialize}
      {op: get, key: test.n, buffer: 8}
    trace: |
      CONNECTED
      > 1 get
      < 1 CS_OK type=uint8 len=1 value=uint8:5
      = finished
    departs:
      - cmap_get.types.int8 [] another value
      - cmap_get.value [] another value
  - name: a type that is not asked for
    plan: KEYS
    steps: |
      {op: initialize}
      {op: get, key: test.n, buffer: 8, type: null}
    trace: |
      CONNECTED
      > 1 get
      < 1 CS_OK len=1 value=binary:05
      = finished
    conforms: cmap_get.type.null [] as stored
  - name: a type that is not asked for and missed
    plan: KEYS
    steps: |
      {op: initialize}
      {op: get, key: test.n, buffer: 8, type: null}
    trace: |
      CONNECTED
      > 1 get
      < 1 CS_ERR_INVALID_PARAM
      = finished
    departs:
      - cmap_get.returns [] CS_ERR_INVALID_PARAM
      - cmap_get.type.null [] CS_ERR_INVALID_PARAM
  - name: a type counted
    plan: KEYS
    steps: INC_AND_GET
    trace: |
      CONNECTED
      > 1 inc
      < 1 CS_OK
      > 2 get
      < 2 CS_OK type=int8 len=1 value=int8:6
      = finished
    conforms:
      - cmap_inc.types.int8 [] as stored
      - cmap_inc.handle [] CS_OK
  - name: a type that counting changes
    plan: KEYS
    steps: INC_AND_GET
    trace: |
      CONNECTED
      > 1 inc
      < 1 CS_OK
      > 2 get
      < 2 CS_OK type=uint8 len=1 value=uint8:6
      = finished
    departs:
      - cmap_inc.increases [] another value
      - cmap_inc.types.int8 [] another value
  - name: a type that cannot be counted
    plan: KEYS
    steps: |
      {op: initialize}
      {op: dec, key: test.n}
    trace: |
      CONNECTED
      > 1 dec
      < 1 CS_ERR_INVALID_PARAM
      = finished
    departs:
      - cmap_dec.returns [] CS_ERR_INVALID_PARAM
      - cmap_dec.types.int8 [] CS_ERR_INVALID_PARAM

  # --- limits, success, handles and contexts
  - name: a name as long as it can be
    steps: SET_LONGEST
    trace: |
      CONNECTED
      > 1 set
      < 1 CS_OK
      = finished
    conforms: cmap_set.key_limits [] CS_OK
  - name: a name as long as it can be is refused
    steps: SET_LONGEST
    trace: |
      CONNECTED
      > 1 set
      < 1 CS_ERR_NAME_TOO_LONG
      = finished
    departs:
      - cmap_set.key_limits [] CS_ERR_NAME_TOO_LONG
      - cmap_set.returns [] CS_ERR_NAME_TOO_LONG
  - name: a name as short as it can be is refused
    steps: |
      {op: initialize}
      {op: set, key: abc, value: uint8:1}
    trace: |
      CONNECTED
      > 1 set
      < 1 CS_ERR_NAME_TOO_LONG
      = finished
    departs:
      - cmap_set.key_limits [] CS_ERR_NAME_TOO_LONG
      - cmap_set.returns [] CS_ERR_NAME_TOO_LONG
  - name: a key that is gone
    plan: KEYS
    steps: |
      {op: initialize}
      {op: delete, key: test.n}
      {op: get, key: test.n, buffer: 8}
    trace: |
      CONNECTED
      > 1 delete
      < 1 CS_OK
      > 2 get
      < 2 CS_ERR_NOT_EXIST
      = finished
    conforms:
      - cmap_delete.returns [] CS_OK
      - cmap_get.not_exist [] CS_ERR_NOT_EXIST
      - cmap_delete.deletes [] gone
  - name: a key that is still there
    plan: KEYS
    steps: |
      {op: initialize}
      {op: delete, key: test.n}
      {op: get, key: test.n, buffer: 8}
    trace: |
      CONNECTED
      > 1 delete
      < 1 CS_OK
      > 2 get
      < 2 CS_OK type=int8 len=1 value=int8:5
      = finished
    departs:
      - cmap_delete.deletes [] still there
      - cmap_get.not_exist [] CS_OK
  - name: a handle that is none to it
    steps: |
      {op: initialize}
      {op: set, key: test.a, value: uint8:1}
    trace: |
      CONNECTED
      > 1 set
      < 1 CS_ERR_BAD_HANDLE
      = finished
    departs:
      - cmap_set.handle [] CS_ERR_BAD_HANDLE
      - cmap_set.returns [] CS_ERR_BAD_HANDLE
  - name: a connection that is none
    plan: KEYS
    steps: |
      {op: initialize}
      {op: inc, key: test.n}
    trace: |
      CONNECTED
      > 1 inc
      < 1 CS_ERR_LIBRARY
      = finished
    departs:
      - cmap_inc.returns [] CS_ERR_LIBRARY
      - cmap_initialize.connects [] CS_ERR_LIBRARY
  - name: a context that is minded
    steps: |
      {op: initialize}
      {op: context_set, context: 7}
    trace: |
      CONNECTED
      > 1 context_set
      < 1 CS_ERR_INVALID_PARAM
      = finished
    departs:
      - cmap_context_set.returns [] CS_ERR_INVALID_PARAM
      - cmap_context_set.untouched [] CS_ERR_INVALID_PARAM
  - name: a context that is looked at
    steps: |
      {op: initialize}
      {op: context_set, context: 7}
    trace: |
      CONNECTED
      > 1 context_set
      = crash SIGSEGV
    departs:
      - cmap_context_set.returns [] crash SIGSEGV
      - cmap_context_set.untouched [] crash SIGSEGV

  # --- maps
  - name: the map of cmap_initialize
    plan: KEYS
    steps: |
      {op: initialize_map, map: ICMAP}
      {op: get, key: test.n, buffer: 8}
    trace: |
      MAPPED
      > 1 get
      < 1 CS_OK type=int8 len=1 value=int8:5
      = finished
    conforms:
      - cmap_initialize_map.icmap [] as stored
      - cmap_initialize_map.connects [] a request succeeds
  - name: another map than that of cmap_initialize
    plan: KEYS
    steps: |
      {op: initialize_map, map: ICMAP}
      {op: get, key: test.n, buffer: 8}
    trace: |
      MAPPED
      > 1 get
      < 1 CS_ERR_NOT_EXIST
      = finished
    departs:
      - cmap_get.returns [] CS_ERR_NOT_EXIST
      - cmap_get.types.int8 [] CS_ERR_NOT_EXIST
      - cmap_initialize_map.icmap [] CS_ERR_NOT_EXIST
  - name: maps beside each other
    steps: TWO_MAPS
    trace: |
      MAPPED
      > 1 initialize_map
      < 1 CS_OK handle=h2
      = finished
    conforms:
      - cmap_initialize_map.several [] beside another
      - cmap_initialize_map.handle_identifies [] a new handle
  - name: one map only
    steps: TWO_MAPS
    trace: |
      MAPPED
      > 1 initialize_map
      < 1 CS_ERR_NO_RESOURCES
      = finished
    departs: cmap_initialize_map.several [] CS_ERR_NO_RESOURCES
  - name: one handle of two maps
    steps: TWO_MAPS
    trace: |
      MAPPED
      > 1 initialize_map
      < 1 CS_OK handle=h1
      = finished
    departs: cmap_initialize_map.handle_identifies [] the handle of another connection

  # --- trackers of the statistics
  - name: modifications of a key
    steps: TRACK_A_KEY
    trace: |
      MAPPED
      > 1 track_add
      < 1 CS_OK track=k1
      = finished
    conforms:
      - cmap_track_add.notes.stats_keys [] CS_OK
      - cmap_track_add.handle [] CS_OK
  - name: modifications of a key refused
    steps: TRACK_A_KEY
    trace: |
      MAPPED
      > 1 track_add
      < 1 CS_ERR_NOT_SUPPORTED
      = finished
    departs:
      - cmap_track_add.notes.stats_keys [] CS_ERR_NOT_SUPPORTED
      - cmap_track_add.returns [] CS_ERR_NOT_SUPPORTED
  - name: modifications of a prefix refused
    steps: TRACK_MODIFICATIONS
    trace: |
      MAPPED
      > 1 track_add
      < 1 CS_ERR_NOT_SUPPORTED
      = finished
    conforms: cmap_track_add.notes.stats_keys [statistics.prefix_modified] an error
  - name: modifications of a prefix
    steps: TRACK_MODIFICATIONS
    trace: |
      MAPPED
      > 1 track_add
      < 1 CS_OK track=k1
      = finished
    departs: cmap_track_add.notes.stats_keys [] modifications of a prefix
  - name: additions and deletions of a prefix
    steps: TRACK_ADDITIONS_AND_DELETIONS
    trace: |
      MAPPED
      > 1 track_add
      < 1 CS_OK track=k1
      = finished
    conforms: cmap_track_add.notes.stats_prefixes [] CS_OK
  - name: additions and deletions of a prefix refused
    steps: TRACK_ADDITIONS_AND_DELETIONS
    trace: |
      MAPPED
      > 1 track_add
      < 1 CS_ERR_NOT_SUPPORTED
      = finished
    departs:
      - cmap_track_add.notes.stats_prefixes [] CS_ERR_NOT_SUPPORTED
      - cmap_track_add.returns [] CS_ERR_NOT_SUPPORTED
