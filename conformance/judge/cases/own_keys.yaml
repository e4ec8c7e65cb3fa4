# corosync's reactions to changes of its own keys, and what a library does to its process.
parts:
  TOKEN: |
    {op: initialize}
    {op: get_uint32, key: runtime.config.totem.token}
    {op: set, key: totem.token, value: uint32:7000}
    {op: get_uint32, key: runtime.config.totem.token}
  CHANGED: |
    > 0 initialize
    < 0 CS_OK handle=h1
    > 1 get_uint32
    < 1 CS_OK value=uint32:3000
    > 2 set
    < 2 CS_OK
  GATHER: |
    {op: initialize}
    {op: initialize_map, connection: 1, map: STATS}
    {op: get, connection: 1, key: stats.srp.gather_entered, buffer: 8}
    {op: set, key: runtime.force_gather, value: string:"yes"}
    {op: get, connection: 1, key: stats.srp.gather_entered, buffer: 8}
  FORCED: |
    > 0 initialize
    < 0 CS_OK handle=h1
    > 1 initialize_map
    < 1 CS_OK handle=h2
    > 2 get
    < 2 CS_OK type=uint64 len=8 value=uint64:1
    > 3 set
    < 3 CS_OK
    > 4 get

cases:
  - name: a setting appears, and its default comes back
    steps: |
      TOKEN
      {op: delete, key: totem.token}
      {op: get_uint32, key: runtime.config.totem.token}
    trace: |
      CHANGED
      > 3 get_uint32
      < 3 CS_OK value=uint32:7000
      > 4 delete
      < 4 CS_OK
      > 5 get_uint32
      < 5 CS_OK value=uint32:3000
      = finished
    conforms: cmap_keys.runtime.config [] as documented
  - name: a setting does not appear
    steps: |
      TOKEN
    trace: |
      CHANGED
      > 3 get_uint32
      < 3 CS_OK value=uint32:3000
      = finished
    departs: cmap_keys.runtime.config [] another value
  - name: a buffer of no bytes shows nothing of a setting
    steps: |
      {op: initialize}
      {op: get_uint32, key: runtime.config.totem.token}
      {op: set, key: totem.token, value: uint32:7000}
      {op: get, key: runtime.config.totem.token, buffer: 0}
    trace: |
      CHANGED
      > 3 get
      < 3 CS_OK type=uint32 len=4
      = finished
    departs: cmap_get.short_buffer [buffer.empty] CS_OK
  - name: a text of corosync is read twice
    steps: |
      {op: initialize}
      {op: get_string, key: totem.cluster_name}
      {op: get_string, key: totem.cluster_name}
    trace: |
      > 0 initialize
      < 0 CS_OK handle=h1
      > 1 get_string
      < 1 CS_OK value=string:"a"
      > 2 get_string
      < 2 CS_OK value=string:"a"
      = finished
    conforms: cmap_get.shortcuts.string [] as stored
  - name: the daemon does not gather
    live: true
    steps: |
      GATHER
    trace: |
      FORCED
      < 4 CS_OK type=uint64 len=8 value=uint64:1
      = finished
    departs: cmap_keys.runtime.force_gather [] does not gather
  - name: the daemon gathers
    live: true
    steps: |
      GATHER
    trace: |
      FORCED
      < 4 CS_OK type=uint64 len=8 value=uint64:2
      = finished
    conforms: cmap_keys.runtime.force_gather [] gathers
  - name: a call changes the mask
    plan: |
      watch_process: true
    steps: |
      {op: initialize}
    trace: |
      > 0 initialize
      < 0 CS_OK process=mask handle=h1
      = finished
    records:
      - undocumented.process.signals [] changes the mask
      - undocumented.process.descriptors [] as before
