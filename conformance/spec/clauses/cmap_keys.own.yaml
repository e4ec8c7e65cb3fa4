# The promises of cmap_keys(7) on corosync's reactions to what a client of one node can do.
page: cmap_keys(7)
fails_in: [set, delete, inc, dec]
clauses:
  - id: cmap_keys.runtime.config
    place: 'ICMAP KEYS, runtime.config'
    sentence: 'runtime.config.* Contains the ... totem membership protocol.'
    sha256: a5f5a5344965390ee95d8c94f935803e635972edfb050d9969da44d426975f1b
    text: >-
      When a client changes a totem setting, the new value and the settings derived from it appear
      under runtime.config. Deleting the setting restores the default.
  - id: cmap_keys.runtime.services
    place: 'ICMAP KEYS, runtime.services'
    sentence: 'Inside the service ... from other nodes).'
    sha256: 6ed3701592f27ea4498107929f867c9d8fae638b876139d06ecdd54376fd8fd9
    text: >-
      Each message that a service sends or receives is counted. A new configuration version counts
      as one message.
  - id: cmap_keys.runtime.config_version
    place: 'ICMAP KEYS, runtime.totem.members'
    sentence: 'config_version Config version of the member node.'
    sha256: 6aeb1f9f333a3b072f609f6c4bc7728f24d1baad31dbdd801ddfb4fc79a0f834
    text: >-
      The node's own entry under runtime.members is updated when totem.config_version changes.
  - id: cmap_keys.runtime.force_gather
    place: 'ICMAP KEYS, runtime.force_gather'
    sentence: 'runtime.force_gather Set to ... the GATHER state.'
    sha256: cd10b7a62a559784382730b398abd14391e408d3546b73d8f2574fcd022a6ed2
    text: >-
      Whenever a client sets the key to yes, the daemon enters the GATHER state.
  - id: cmap_keys.uidgid
    place: 'ICMAP KEYS, uidgid'
    sentence: 'uidgid.* Information about ... connections to corosync.'
    sha256: 821631e6a9961889b4f8bdaaff08a0d29eaeb2b5d77a517e826f47d62dabd7fa
    fails_in: [initialize]
    text: >-
      A user other than root can connect if and only if a key currently grants access to that user
      or its group.
  - id: cmap_keys.uidgid.removal
    place: 'DYNAMIC CHANGE USER/GROUP PERMISSION TO USE COROSYNC IPC'
    sentence: 'For removal of ... delete the key'
    sha256: 2ea674fcfe1ef240e2da393466720bbef28e9d2dd1ee7d217abab4a08e9a770d
    judged_as: [cmap_keys.uidgid]
    text: >-
      When the key that grants access is deleted, the user is refused again.
