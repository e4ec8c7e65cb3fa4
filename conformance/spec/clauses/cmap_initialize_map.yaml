# The promises of cmap_initialize_map(3), sentence by sentence.
page: cmap_initialize_map(3)
fails_in: [initialize_map]
clauses:
  - id: cmap_initialize_map.name
    place: 'NAME'
    sentence: 'cmap_initialize_map - Initialize ... a specific map'
    sha256: e405e3ad01b60a821d1357c279d4c9731acbc82d4a75f4cd422c0ff23d4f347a
    level: should
    judged_as: [cmap_initialize_map.connects]
    text: >-
      The function initializes the CMAP API for a given map.
  - shared: header
  - id: cmap_initialize_map.signature
    place: 'SYNOPSIS'
    sentence: 'cs_error_t cmap_initialize_map ... map);'
    sha256: 8135915689c8263b628186e760b60b90c77cdc209a7b98772a0b8c9238511ce7
    offered: cmap_initialize_map
    text: >-
      The function takes a pointer to the new handle and a map, and returns a cs_error_t.
  - id: cmap_initialize_map.connects
    place: 'DESCRIPTION, first sentence'
    sentence: 'The cmap_initialize_map function ... map to use.'
    sha256: 7409352c622d51aeb54f81f5baa6f9722cdb4cd0d1d90a47417d15855a4e07b0
    text: >-
      A successful call opens a connection to the service for the requested map.
  - id: cmap_initialize_map.several
    place: 'DESCRIPTION'
    sentence: 'Each application may ... to different maps.'
    sha256: 514ed25776e2a37d99d7dc7b7e986bce6d7ceaf8e02bee36a8f7bb6e8afc8a19
    text: >-
      A process may hold more than one connection at a time, to the same map or to different
      ones.
  - id: cmap_initialize_map.handle_identifies
    place: 'DESCRIPTION, handle'
    sentence: 'Each application uses ... identify the connection.'
    sha256: 1c0eed9ee5f5203b2cd9f2dcba1aaaf6cee470cc0236780e525d6489b5cddc7d
    text: >-
      No two open connections have the same handle.
  - id: cmap_initialize_map.handle_used
    place: 'DESCRIPTION, handle'
    sentence: 'The handle argument ... the CMAP service.'
    sha256: fc84d47434edc34a64d68199e31bea9f20084263289a25d98928cf1343f56c38
    judged_as: [cmap_set.handle, cmap_delete.handle, cmap_get.handle, cmap_inc.handle,
      cmap_dec.handle, cmap_iter_init.handle, cmap_iter_next.handle, cmap_iter_finalize.handle,
      cmap_track_add.handle, cmap_track_delete.handle, cmap_initialize_map.icmap,
      cmap_initialize_map.stats]
    text: >-
      The other functions identify the connection, and therefore the map, by this handle.
  - id: cmap_initialize_map.map
    place: 'DESCRIPTION, map'
    sentence: 'The map argument ... to connect to.'
    sha256: e550b36c912ac7bd0ed0912427d561f1fcb56ae9f131f2947c92cf219086d7b6
    text: >-
      The connection reads and writes the keys of the map that the caller named.
  - id: cmap_initialize_map.icmap
    place: 'DESCRIPTION, CMAP_MAP_ICMAP'
    sentence: 'CMAP_MAP_ICMAP is the ... to external agents.'
    sha256: e8854822bc260f3b8cae1d0a436a1794323770b88f5f860f610bbe01c13cc23d
    text: >-
      This map contains corosync's configuration and its run-time keys. cmap_initialize connects to
      this map.
  - id: cmap_initialize_map.stats
    place: 'DESCRIPTION, CMAP_MAP_STATS'
    sentence: 'CMAP_MAP_STATS is the ... and inter-process communications.'
    sha256: bc3ec17918ea28dbf6f15d8c1c8e80b00eb775eb8ea16e5a5460153eaceeec3b
    text: >-
      This map contains counters for the network and for IPC connections. It contains no keys of the
      other map.
  - shared: returns_or_error
  - shared: errors
