# For mutants of the reimplementation. Where the pages are silent, it does what corosync does,
# except that its dispatches react to errnos in another way, and for these entries.
target: reimplementation
compatible: yes
expectations:
  - clause: undocumented.track_add.stats_bits
    accept: [CS_ERR_INVALID_PARAM]
    reason: It refuses unknown bits itself, for each map.
    evidence: fixtures/plans/recorded/statistics-tracked.yaml
  - clause: undocumented.recorded_runs
    situation: plan(statistics-tracked)
    accept: [another run]
    reason: It refuses unknown bits itself, for each map.
    evidence: fixtures/plans/recorded/statistics-tracked.yaml
  - clause: undocumented.recorded_runs
    situation: plan(walk)
    accept: [another run]
    reason: Over sockets the service ends one iteration earlier, after the same requests.
    evidence: fixtures/plans/recorded/walk.yaml
