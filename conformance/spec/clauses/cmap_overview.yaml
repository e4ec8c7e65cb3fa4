# The promises of cmap_overview(3), sentence by sentence.
page: cmap_overview(3)
clauses:
  - id: cmap_overview.name
    place: 'NAME'
    sentence: 'cmap_overview - ... Map'
    sha256: a078cdb053dadc9b52ded59d370e68ad0c424081fa5e859e0db34d452d5daad8
    level: should
    not_judged: 'This is a title, and specifies no behaviour.'
    text: >-
      The manual page gives an overview of the configuration map.
  - id: cmap_overview.databases
    place: 'OVERVIEW'
    sentence: 'The CMAP library ... used by corosync.'
    sha256: 501e95ef76ac244083c48a9b8bacaff9b638acf57ed2debc6199372da0d4c28f
    judged_as: [cmap_initialize_map.icmap, cmap_initialize_map.stats]
    text: >-
      libcmap gives access to both of corosync's databases: the configuration and the statistics.
  - id: cmap_overview.mechanism
    place: 'OVERVIEW'
    sentence: 'The library ... to:'
    sha256: c96ffe42e6c1d5771b4f2bbd454ff4921a5edc1a6276fb2e9091857b3b46f437
    judged_as: [cmap_set.stores, cmap_delete.deletes, cmap_iter_init.iterates,
      cmap_track_add.notify_fn]
    text: >-
      The library provides the five operations that the manual page lists.
  - id: cmap_overview.create
    place: 'OVERVIEW, list'
    sentence: '* Create ... keys'
    sha256: 0ce6b5534822c6284f7bb2a99c98e0de7bb23e9e760038e86b27baf24abd0d6d
    judged_as: [cmap_set.stores]
    text: >-
      The library can create a key that does not exist.
  - id: cmap_overview.change
    place: 'OVERVIEW, list'
    sentence: '* Change existing keys'
    sha256: ddfadcc55252c8eeb404e3289ce0da06450de07a68226ad96900918b89f6dea0
    judged_as: [cmap_set.stores]
    text: >-
      The library can change the value of an existing key.
  - id: cmap_overview.remove
    place: 'OVERVIEW, list'
    sentence: '* Remove keys'
    sha256: efe2fca8127ebf2abd81df036e50c8de91f5f266d74525e7007a619afbac3e34
    judged_as: [cmap_delete.deletes]
    text: >-
      The library can remove a key.
  - id: cmap_overview.iterate
    place: 'OVERVIEW, list'
    sentence: '* Iterate ... prefix'
    sha256: a781a3faab471cbbe3a4c3739796fc9220a3225948a2c13c30a9f1de93113908
    judged_as: [cmap_iter_init.iterates]
    text: >-
      The library can return the keys that begin with a prefix, one after another.
  - id: cmap_overview.track
    place: 'OVERVIEW, list'
    sentence: '* Track ... keys'
    sha256: 68cef484167d3fcc1311dc953ffb6d2ddfd90e425560b1fac240a1d192f360a9
    judged_as: [cmap_track_add.notify_fn]
    text: >-
      The library can notify a client when keys change.
  - id: cmap_overview.keys
    place: 'OVERVIEW, last sentence'
    sentence: 'Description of most ... in cmap_keys (7).'
    sha256: 64c7893eb59958cafc56c93fb0aafd8422b2aa9faa82a2a0f0e0c66db219881a
    level: should
    not_judged: 'This refers to another manual page, which describes corosync''s own keys.'
    text: >-
      cmap_keys(7) says what corosync's own keys mean.
