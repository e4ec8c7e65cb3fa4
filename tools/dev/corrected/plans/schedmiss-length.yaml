# daemon.crash: after a pause of the daemon, a client reads the statistics about it.
cmapsim: 1
nodes: 1
steps:
  - {freeze: node1, for: 5s}
  - wait: 10s
    run: corosync-cmapctl -m stats -g stats.schedmiss.0.timestamp stats.schedmiss.0.delay
    prints: stats.schedmiss.0.delay (flt)
