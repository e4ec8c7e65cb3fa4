# cmap_iter_init, cmap_iter_next, cmap_iter_finalize, contexts and maps.
parts:
  KEYS: |
    keys:
    - {key: test.a, value: uint8:1}
    - {key: test.b, value: string:"on"}
  ITERATE: |
    {op: initialize}
    {op: iter_init, key: test.}
  CONNECTED: |
    > 0 initialize
    < 0 CS_OK handle=h1
  BEGUN: |
    CONNECTED
    > 1 iter_init
    < 1 CS_OK iter=i1
  FIRST: |
    > 2 iter_next
    < 2 CS_OK key=test.a type=uint8 len=1
  SECOND: |
    > 3 iter_next
    < 3 CS_OK key=test.b type=string len=3
  # A connection to the map of statistics.
  STATS: |
    > 0 initialize_map
    < 0 CS_OK handle=h1
  ITERATE_TO_THE_END: |
    ITERATE
    {op: iter_next}
    {op: iter_next}
    {op: iter_next}
  ITERATE_ONE_KEY: |
    ITERATE
    {op: iter_next}
  ITERATE_AND_READ: |
    ITERATE
    {op: iter_next, buffer: 8}

cases:
  # --- iterations
  - name: each key once
    plan: KEYS
    steps: ITERATE_TO_THE_END
    trace: |
      BEGUN
      FIRST
      SECOND
      > 4 iter_next
      < 4 CS_ERR_NO_SECTIONS
      = finished
    conforms:
      - cmap_iter_init.iterates [] each key once
      - cmap_iter_next.no_sections [] CS_ERR_NO_SECTIONS
    records: undocumented.iter_order [] ascending
  - name: a key left out
    plan: KEYS
    steps: |
      ITERATE
      {op: iter_next}
      {op: iter_next}
    trace: |
      BEGUN
      FIRST
      > 3 iter_next
      < 3 CS_ERR_NO_SECTIONS
      = finished
    departs:
      - cmap_iter_init.iterates [] a key left out
      - cmap_iter_next.next [] a key left out
  - name: a key left out of all
    plan: KEYS
    steps: |
      {op: initialize}
      {op: iter_init}
      {op: iter_next}
      {op: iter_next}
    trace: |
      BEGUN
      FIRST
      > 3 iter_next
      < 3 CS_ERR_NO_SECTIONS
      = finished
    departs: cmap_iter_init.all_keys [] a key left out
  - name: a key twice
    plan: KEYS
    steps: |
      ITERATE
      {op: iter_next}
      {op: iter_next}
    trace: |
      BEGUN
      FIRST
      > 3 iter_next
      < 3 CS_OK key=test.a type=uint8 len=1
      = finished
    departs: cmap_iter_next.next [] a key twice
  - name: a key that is not there
    plan: KEYS
    steps: ITERATE_ONE_KEY
    trace: |
      BEGUN
      > 2 iter_next
      < 2 CS_OK key=test.c type=uint8 len=1
      = finished
    departs:
      - cmap_iter_next.key_name [] a name of no key
      - cmap_iter_next.next [] a key that is not there
  - name: a key without the prefix
    plan: KEYS
    steps: |
      {op: initialize}
      {op: iter_init, key: test.b}
      {op: iter_next}
    trace: |
      BEGUN
      FIRST
      = finished
    departs: cmap_iter_init.prefix [] a key without the prefix
  - name: another type and length
    plan: KEYS
    steps: ITERATE_ONE_KEY
    trace: |
      BEGUN
      > 2 iter_next
      < 2 CS_OK key=test.a type=int8 len=2
      = finished
    departs:
      - cmap_iter_next.type [] another
      - cmap_iter_next.value_len [] another
  - name: another error at the end
    plan: KEYS
    steps: ITERATE_TO_THE_END
    trace: |
      BEGUN
      FIRST
      SECOND
      > 4 iter_next
      < 4 CS_ERR_NOT_EXIST
      = finished
    departs: cmap_iter_next.no_sections [] CS_ERR_NOT_EXIST
  - name: an error before the end
    plan: KEYS
    steps: ITERATE_ONE_KEY
    trace: |
      BEGUN
      > 2 iter_next
      < 2 CS_ERR_LIBRARY
      = finished
    departs: cmap_iter_next.returns [] CS_ERR_LIBRARY
  - name: nothing to iterate over
    plan: KEYS
    steps: |
      {op: initialize}
      {op: iter_init, key: none.}
    trace: |
      BEGUN
      = finished
    departs: cmap_iter_init.no_sections [] CS_OK
  - name: a key that was deleted need not come
    plan: KEYS
    steps: |
      ITERATE
      {op: delete, key: test.b}
      {op: iter_next}
      {op: iter_next}
    trace: |
      BEGUN
      > 2 delete
      < 2 CS_OK
      > 3 iter_next
      < 3 CS_OK key=test.a type=uint8 len=1
      > 4 iter_next
      < 4 CS_ERR_NO_SECTIONS
      = finished
    conforms: cmap_iter_init.iterates [] each key once
  - name: a finalized iterator goes on
    plan: KEYS
    steps: |
      ITERATE
      {op: iter_finalize}
      {op: iter_next}
    trace: |
      BEGUN
      > 2 iter_finalize
      < 2 CS_OK
      > 3 iter_next
      < 3 CS_OK key=test.a type=uint8 len=1
      = finished
    departs: cmap_iter_finalize.frees [] CS_OK
  - name: no iterator
    plan: KEYS
    steps: |
      ITERATE
      {op: iter_finalize, iter_handle: 7}
    trace: |
      BEGUN
      > 2 iter_finalize
      < 2 CS_OK
      = finished
    departs: cmap_iter_finalize.iter_handle [] CS_OK
  - name: the iterator of another connection
    plan: KEYS
    steps: |
      ITERATE
      {op: initialize, connection: 1}
      {op: iter_next, connection: 1}
    trace: |
      BEGUN
      > 2 initialize
      < 2 CS_OK handle=h2
      > 3 iter_next
      < 3 CS_ERR_BAD_HANDLE
      = finished
    conforms: cmap_iter_next.iter_handle [] an error
    records: undocumented.invalid_iterator [iterator.foreign(cmap_iter_next)] CS_ERR_BAD_HANDLE
  - name: the same handle for two iterators
    plan: KEYS
    steps: |
      ITERATE
      {op: iter_init, key: test., iterator: 1}
    trace: |
      BEGUN
      > 2 iter_init
      < 2 CS_OK iter=i1
      = finished
    departs: cmap_iter_init.cmap_iter_handle [] the handle of another iterator

  # --- contexts, maps, and what is left
  - name: the context of another connection
    steps: |
      {op: initialize}
      {op: initialize, connection: 1}
      {op: context_set, context: 7}
      {op: context_set, context: 8, connection: 1}
      {op: context_get}
    trace: |
      CONNECTED
      > 1 initialize
      < 1 CS_OK handle=h2
      > 2 context_set
      < 2 CS_OK
      > 3 context_set
      < 3 CS_OK
      > 4 context_get
      < 4 CS_OK context=8
      = finished
    departs: cmap_context_get.returns_context [] another
  - name: a map that is not listed
    steps: |
      {op: initialize_map, map: 7}
    trace: |
      STATS
      = finished
    departs: cmap_initialize_map.map [] CS_OK
  - name: a key of the other map
    steps: |
      {op: initialize_map, map: STATS}
      {op: get, key: test.a}
    trace: |
      STATS
      > 1 get
      < 1 CS_OK type=uint8 len=1
      = finished
    departs: cmap_initialize_map.stats [] a key of another map
  - name: the statistics, iterated without regard to the prefix
    steps: |
      {op: initialize_map, map: STATS}
      {op: iter_init, key: stats.ipcs.}
      {op: iter_next}
      {op: iter_next}
    trace: |
      STATS
      > 1 iter_init
      < 1 CS_OK iter=i1
      > 2 iter_next
      < 2 CS_OK key=stats.ipcs.a type=uint8 len=1
      > 3 iter_next
      < 3 CS_OK key=stats.srp.a type=uint8 len=1
      = finished
    conforms:
      - cmap_iter_init.prefix [] as documented
      - cmap_initialize_map.stats [] a key of the statistics
    departs: cmap_iter_init.prefix [] a key without the prefix
  - name: the statistics, while a connection comes
    steps: |
      {op: initialize_map, map: STATS}
      {op: iter_init, key: stats.ipcs.}
      {op: initialize, connection: 1}
      {op: iter_next}
    trace: |
      STATS
      > 1 iter_init
      < 1 CS_OK iter=i1
      > 2 initialize
      < 2 CS_OK handle=h2
      > 3 iter_next
      < 3 CS_OK key=stats.srp.a type=uint8 len=1
      = finished
  - name: something is left
    steps: |
      {op: initialize}
      {op: finalize}
    trace: |
      CONNECTED
      > 1 finalize
      < 1 CS_OK
      | left fds=1 maps=0 files=0 heap_blocks=4 connections=1
      = finished
    departs: 'cmap_finalize.closes [] left: fds, connections'
  - name: much memory is left
    steps: |
      {op: initialize}
      {op: finalize}
    trace: |
      CONNECTED
      > 1 finalize
      < 1 CS_OK
      | left fds=0 maps=0 files=0 heap_blocks=99 connections=0
      = finished
    conforms: cmap_finalize.closes [] nothing is left
    records: undocumented.memory_left [] many blocks
  - name: the handle that a failed initialize left
    steps: |
      {op: initialize_map, map: 7, connection: 1}
      {op: initialize}
      {op: get, key: test.a, connection: 1}
    trace: |
      > 0 initialize_map
      < 0 CS_ERR_NOT_EXIST
      > 1 initialize
      < 1 CS_OK handle=h1
      > 2 get
      < 2 CS_OK type=uint8 len=1
      = finished

  # --- a read of the returned key
  - name: a listed key is read
    plan: KEYS
    steps: ITERATE_AND_READ
    trace: |
      BEGUN
      > 2 iter_next
      < 2 CS_OK key=test.a type=uint8 len=1 get=CS_OK get_type=uint8 get_len=1
      = finished
    conforms: cmap_get.value [] as listed
  - name: a listed key cannot be read
    plan: KEYS
    steps: ITERATE_AND_READ
    trace: |
      BEGUN
      > 2 iter_next
      < 2 CS_OK key=test.a type=uint8 len=1 get=CS_ERR_NOT_EXIST
      = finished
    departs: cmap_get.returns [] CS_ERR_NOT_EXIST
  - name: a listed key is read with another type
    plan: KEYS
    steps: ITERATE_AND_READ
    trace: |
      BEGUN
      > 2 iter_next
      < 2 CS_OK key=test.a type=uint8 len=1 get=CS_OK get_type=int8 get_len=1
      = finished
    departs: cmap_get.value [] another value
