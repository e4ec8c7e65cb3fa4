# The shortcuts of cmap_set and cmap_get, and what cmap_get writes.
parts:
  KEYS: |
    keys:
    - {key: test.n, value: uint8:255}
    - {key: test.s, value: string:"on"}
  CONNECTED: |
    > 0 initialize
    < 0 CS_OK handle=h1
  GET_NUMBER: |
    {op: initialize}
    {op: get_uint8, key: test.n}

cases:
  - name: its own type
    plan: KEYS
    steps: GET_NUMBER
    trace: |
      CONNECTED
      > 1 get_uint8
      < 1 CS_OK value=uint8:255
      = finished
    conforms: cmap_get.shortcuts.uint8 [] as stored
  - name: an error for its own type
    plan: KEYS
    steps: GET_NUMBER
    trace: |
      CONNECTED
      > 1 get_uint8
      < 1 CS_ERR_INVALID_PARAM
      = finished
    departs: cmap_get.shortcuts.uint8 [] CS_ERR_INVALID_PARAM
  - name: what a shortcut set comes back different
    steps: |
      {op: initialize}
      {op: set_uint8, key: test.a, value: uint8:2}
      {op: get_uint8, key: test.a}
    trace: |
      CONNECTED
      > 1 set_uint8
      < 1 CS_OK
      > 2 get_uint8
      < 2 CS_OK value=uint8:3
      = finished
    departs:
      - cmap_get.shortcuts.uint8 [] another value
      - cmap_set.shortcuts.uint8 [] another value
  - name: another type
    plan: KEYS
    steps: |
      {op: initialize}
      {op: get_int8, key: test.n}
    trace: |
      CONNECTED
      > 1 get_int8
      < 1 CS_OK value=int8:-1
      = finished
    departs: cmap_get.shortcuts.other_type [] CS_OK
  - name: a text that is cut
    plan: KEYS
    steps: |
      {op: initialize}
      {op: get_string, key: test.s}
    trace: |
      CONNECTED
      > 1 get_string
      < 1 CS_OK value=string:"o"
      = finished
    departs: cmap_get.shortcuts.string [] another value
  - name: no text
    plan: KEYS
    steps: |
      {op: initialize}
      {op: get_string, key: test.s}
    trace: |
      CONNECTED
      > 1 get_string
      < 1 CS_OK value=NULL
      = finished
    departs: cmap_get.shortcuts.string.allocated [] no text
  - name: what is not there
    steps: |
      {op: initialize}
      {op: get_string, key: test.none}
    trace: |
      CONNECTED
      > 1 get_string
      < 1 CS_OK value=string:""
      = finished
    departs: cmap_get.not_exist [] CS_OK
  - name: nothing
    steps: |
      {op: initialize}
      {op: get_double, key: null}
    trace: |
      CONNECTED
      > 1 get_double
      < 1 CS_ERR_NOT_EXIST
      = finished
    departs: cmap_get.unspecified [] CS_ERR_NOT_EXIST
  - name: set as another type
    steps: |
      {op: initialize}
      {op: set_uint8, key: test.a, value: uint8:7}
      {op: get, key: test.a, buffer: 1}
    trace: |
      CONNECTED
      > 1 set_uint8
      < 1 CS_OK
      > 2 get
      < 2 CS_OK type=int8 len=1 value=int8:7
      = finished
    departs: cmap_set.shortcuts.uint8 [] another value
  - name: set a text that is NULL
    steps: |
      {op: initialize}
      {op: set_string, key: test.a, value: null}
    trace: |
      CONNECTED
      > 1 set_string
      < 1 CS_OK
      = finished
    departs: cmap_set.unspecified [] CS_OK
  - name: counted beyond the limit
    plan: KEYS
    steps: |
      {op: initialize}
      {op: inc, key: test.n}
      {op: get, key: test.n, buffer: 1}
    trace: |
      CONNECTED
      > 1 inc
      < 1 CS_OK
      > 2 get
      < 2 CS_OK type=uint8 len=1 value=uint8:255
      = finished
    departs:
      - cmap_inc.overflow [] another value
      - cmap_inc.types.uint8 [] another value
  - name: counted by two
    plan: KEYS
    steps: |
      {op: initialize}
      {op: dec, key: test.n}
      {op: get, key: test.n, buffer: 1}
    trace: |
      CONNECTED
      > 1 dec
      < 1 CS_OK
      > 2 get
      < 2 CS_OK type=uint8 len=1 value=uint8:253
      = finished
    departs:
      - cmap_dec.decreases [] another value
      - cmap_dec.types.uint8 [] another value
  - name: writes behind the value
    plan: KEYS
    steps: |
      {op: initialize}
      {op: get, key: test.n, buffer: 8}
    trace: |
      CONNECTED
      > 1 get
      < 1 CS_OK type=uint8 len=1 value=uint8:255 beyond=2
      = finished
    departs: cmap_get.length_checked [] writes behind the value
  - name: writes its outputs and fails
    steps: |
      {op: initialize}
      {op: get, key: test.none, buffer: 8}
    trace: |
      CONNECTED
      > 1 get
      < 1 CS_ERR_NOT_EXIST touched=value_len
      = finished
    conforms: cmap_get.not_exist [] CS_ERR_NOT_EXIST
    records: 'undocumented.outputs_after_error [function(cmap_get)] touched: value_len'
  - name: a name that no key can have
    steps: |
      {op: initialize}
      {op: get, key: a, buffer: 8}
    trace: |
      CONNECTED
      > 1 get
      < 1 CS_OK type=uint8 len=1 value=uint8:255
      = finished
    departs: cmap_get.not_exist [] CS_OK
