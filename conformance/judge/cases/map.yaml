# cmap_set, cmap_get, cmap_delete, cmap_inc and cmap_dec. The dispatch suite uses them, too.
parts:
  KEYS: |
    keys:
    - {key: test.ro, value: uint8:1, read_only: true}
    - {key: test.number, value: uint8:255}
    - {key: test.text, value: string:"on"}
  LONG_KEY: |
    keys:
    - {key: test.long, value: string:"a"*100}
  CONNECTED: |
    > 0 initialize
    < 0 CS_OK handle=h1
  GET_WITHOUT_BUFFER: |
    {op: initialize}
    {op: get, key: test.text}

cases:
  # --- cmap_set
  - name: set nothing
    steps: |
      {op: initialize}
      {op: set, key: test.a, value: null}
    trace: |
      CONNECTED
      > 1 set
      < 1 CS_ERR_INVALID_PARAM
      = finished
    conforms: cmap_set.unspecified [] CS_ERR_INVALID_PARAM
  - name: set nothing with success
    steps: |
      {op: initialize}
      {op: set, key: null, value: uint8:1}
    trace: |
      CONNECTED
      > 1 set
      < 1 CS_OK
      = finished
    departs: cmap_set.unspecified [] CS_OK
  - name: set a short name
    steps: |
      {op: initialize}
      {op: set, key: ab, value: uint8:1}
    trace: |
      CONNECTED
      > 1 set
      < 1 CS_ERR_NAME_TOO_LONG
      = finished
    conforms: cmap_set.key_length [] CS_ERR_NAME_TOO_LONG
  - name: set a short name with another error
    steps: |
      {op: initialize}
      {op: set, key: ab, value: uint8:1}
    trace: |
      CONNECTED
      > 1 set
      < 1 CS_ERR_INVALID_PARAM
      = finished
    departs: cmap_set.key_length [] CS_ERR_INVALID_PARAM
  - name: set other characters
    steps: |
      {op: initialize}
      {op: set, key: test=a, value: uint8:1}
    trace: |
      CONNECTED
      > 1 set
      < 1 CS_ERR_NAME_TOO_LONG
      = finished
    conforms: cmap_set.key_characters [] an error
    records: undocumented.set.key_characters [] CS_ERR_NAME_TOO_LONG
  - name: set other characters with success
    steps: |
      {op: initialize}
      {op: set, key: test=a, value: uint8:1}
    trace: |
      CONNECTED
      > 1 set
      < 1 CS_OK
      = finished
    departs: cmap_set.key_characters [] CS_OK
  - name: set a read only key
    plan: KEYS
    steps: |
      {op: initialize}
      {op: set, key: test.ro, value: uint8:2}
    trace: |
      CONNECTED
      > 1 set
      < 1 CS_OK
      = finished
    departs: cmap_set.read_only [] CS_OK
  - name: set a value of another length
    steps: |
      {op: initialize}
      {op: set, key: test.a, value: uint32!0a0b}
    trace: |
      CONNECTED
      > 1 set
      < 1 CS_ERR_INVALID_PARAM
      = finished
    records: undocumented.set.value_length [value.wrong_length] CS_ERR_INVALID_PARAM

  # --- cmap_get
  - name: get
    plan: KEYS
    steps: |
      {op: initialize}
      {op: get, key: test.text, buffer: 3}
    trace: |
      CONNECTED
      > 1 get
      < 1 CS_OK type=string len=3 value=string:"on\x00"
      = finished
    conforms:
      - cmap_get.returns [] CS_OK
      - cmap_get.value [] as stored
  - name: get without a buffer
    plan: KEYS
    steps: GET_WITHOUT_BUFFER
    trace: |
      CONNECTED
      > 1 get
      < 1 CS_OK type=string len=3
      = finished
    conforms: cmap_get.value [] as stored
  - name: get that wants a buffer
    plan: KEYS
    steps: GET_WITHOUT_BUFFER
    trace: |
      CONNECTED
      > 1 get
      < 1 CS_ERR_INVALID_PARAM
      = finished
    departs:
      - cmap_get.no_value [] CS_ERR_INVALID_PARAM
      - cmap_get.returns [] CS_ERR_INVALID_PARAM
      - cmap_get.types.string [] CS_ERR_INVALID_PARAM
  - name: get another length
    plan: KEYS
    steps: GET_WITHOUT_BUFFER
    trace: |
      CONNECTED
      > 1 get
      < 1 CS_OK type=string len=2
      = finished
    departs:
      - cmap_get.types.string [] another value
      - cmap_get.value [] another value
  - name: get with a short buffer
    plan: KEYS
    steps: |
      {op: initialize}
      {op: get, key: test.text, buffer: 2}
    trace: |
      CONNECTED
      > 1 get
      < 1 CS_ERR_INVALID_PARAM
      = finished
    conforms: cmap_get.short_buffer [] CS_ERR_INVALID_PARAM
  - name: the end of a driver whose empty buffer overflows counts as a crash
    plan: LONG_KEY
    driver: true
    steps: |
      {op: initialize}
      {op: get, key: test.long, buffer: 0}
    trace: |
      CONNECTED
      > 1 get
      = limit trace
    departs: cmap_get.returns [buffer.empty] crash
  - name: the end of a library whose empty buffer overflows keeps its name
    plan: LONG_KEY
    steps: |
      {op: initialize}
      {op: get, key: test.long, buffer: 0}
    trace: |
      CONNECTED
      > 1 get
      = limit trace
    departs: cmap_get.returns [buffer.empty] limit
  - name: a short value cannot crash a library by overflowing its empty buffer
    plan: KEYS
    steps: |
      {op: initialize}
      {op: get, key: test.text, buffer: 0}
    trace: |
      CONNECTED
      > 1 get
      = crash SIGFPE
    departs: cmap_get.returns [] crash SIGFPE
  - name: a buffer with bytes does not damage a driver
    plan: LONG_KEY
    driver: true
    steps: |
      {op: initialize}
      {op: get, key: test.long, buffer: 8}
    trace: |
      CONNECTED
      > 1 get
      = limit trace
    departs: cmap_get.returns [] limit
  - name: a short value does not damage a driver
    plan: KEYS
    driver: true
    steps: |
      {op: initialize}
      {op: get, key: test.text, buffer: 0}
    trace: |
      CONNECTED
      > 1 get
      = exit 1
    departs: cmap_get.returns [buffer.empty] exit 1
  - name: a missing key does not damage a driver
    plan: LONG_KEY
    driver: true
    steps: |
      {op: initialize}
      {op: get, key: test.none, buffer: 0}
    trace: |
      CONNECTED
      > 1 get
      = exit 1
    departs: cmap_get.returns [buffer.empty] exit 1
  - name: what nobody knows is believed
    steps: |
      {op: initialize}
      {op: get, key: totem.version, buffer: 8}
      {op: get, key: totem.version, buffer: 8}
    trace: |
      CONNECTED
      > 1 get
      < 1 CS_OK type=uint32 len=4 value=uint32:2
      > 2 get
      < 2 CS_OK type=uint32 len=4 value=uint32:3
      = finished
    departs:
      - cmap_get.types.uint32 [] another value
      - cmap_get.value [] another value

  # --- cmap_delete, cmap_inc and cmap_dec
  - name: delete what is not there
    steps: |
      {op: initialize}
      {op: delete, key: test.none}
    trace: |
      CONNECTED
      > 1 delete
      < 1 CS_OK
      = finished
    departs: cmap_delete.not_exist [] CS_OK
  - name: increase beyond the greatest number
    plan: KEYS
    steps: |
      {op: initialize}
      {op: inc, key: test.number}
      {op: get, key: test.number, buffer: 1}
    trace: |
      CONNECTED
      > 1 inc
      < 1 CS_OK
      > 2 get
      < 2 CS_OK type=uint8 len=1 value=uint8:0
      = finished
    conforms:
      - cmap_inc.returns [] CS_OK
      - cmap_get.value [] as stored
  - name: decrease
    plan: KEYS
    steps: |
      {op: initialize}
      {op: dec, key: test.number}
      {op: get, key: test.number, buffer: 1}
    trace: |
      CONNECTED
      > 1 dec
      < 1 CS_OK
      > 2 get
      < 2 CS_OK type=uint8 len=1 value=uint8:254
      = finished
    conforms:
      - cmap_dec.returns [] CS_OK
      - cmap_get.value [] as stored
  - name: increase a text
    plan: KEYS
    steps: |
      {op: initialize}
      {op: inc, key: test.text}
    trace: |
      CONNECTED
      > 1 inc
      < 1 CS_ERR_INVALID_PARAM
      = finished
    conforms: cmap_inc.types [] an error
    records: undocumented.adjust.not_an_integer [function(cmap_inc)] CS_ERR_INVALID_PARAM
  - name: decrease a text with success
    plan: KEYS
    steps: |
      {op: initialize}
      {op: dec, key: test.text}
    trace: |
      CONNECTED
      > 1 dec
      < 1 CS_OK
      = finished
    departs: cmap_dec.types [] CS_OK
  - name: increase a read only key
    plan: KEYS
    steps: |
      {op: initialize}
      {op: inc, key: test.ro}
    trace: |
      CONNECTED
      > 1 inc
      < 1 CS_ERR_INVALID_PARAM
      = finished
    departs: cmap_inc.read_only [] CS_ERR_INVALID_PARAM
  - name: a function that the library lacks
    plan: KEYS
    steps: |
      {op: initialize}
      {op: inc, key: test.number}
    trace: |
      CONNECTED
      > 1 inc
      < 1 NOT_OFFERED
      = finished
