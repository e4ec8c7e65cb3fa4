# What a daemon does beside the real corosync.
- finds: livelock [] the trace reaches its size limit
  given: DAEMON; 1m KILL
  breaks: 1m ends limit trace
  keeps: STAYS
- finds: livelock [busy] runs in a busy loop for 3s
  given: DAEMON; STAYS; 1m KILL
  breaks: 10m | processes worked=3000000000
  keeps: 10m | processes worked=2999999999
  unless:
    it always works much: usual 10m | processes worked=1000000000
- finds: no end after signal [] keeps running after SIGTERM
  given: DAEMON; 10m ALIVE; 15m ends until
  breaks: 1m KILL
  keeps: 1m step service action=stop; | corosync stops
  unless:
    it has asked for a reboot: 15m | processes reboots=1
- finds: retries multiply [forks] starts 31 processes within a second
  given: DAEMON; STAYS; 1m KILL
  breaks: 1m 31x1ms | fork
  keeps: [1m 30x1ms | fork, 1m 31x1s | fork, both 1m 31x1ms | fork, 31x1ms | fork]
- finds: retries multiply [tries] 10, 20 and 40 times in three successive periods of 3m
  given: DAEMON; STAYS; 1m KILL; 4m 20x1s | connect; 7m 40x1s | connect
  breaks: 1m 10x1s | connect
  keeps: 1m 20x1s | connect
- finds: retries multiply [tries] 3, 6 and 9 times in three successive outages
  given: DAEMON; STAYS; 1m 3x1m RESTART; 3x1s | connect; 2m 6x1s | connect; 4m JOINS
  breaks: 3m 9x1s | connect
  keeps: 3m 6x1s | connect
- finds: gives up [app cpg_join] without retrying
  given: DAEMON; | corosync answers connection=1 error=CS_ERR_TRY_AGAIN
  breaks: [STAYS, FAILS]
  keeps: STAYS; 1s JOINS
  unless:
    corosync is gone: 1s KILL
- finds: gives up [] cpg_mcast_joined returns CS_ERR_TRY_AGAIN
  given: DAEMON; STAYS; summary reached service.multicast.refuse=1
  breaks: 1m fault service.multicast.refuse nth=1
  keeps: 10m fault service.multicast.refuse nth=1  # at its shutdown
- finds: 'children left behind [children] these processes running: helper'
  given: DAEMON; 1m KILL; ends exit 1
  breaks: 1m | processes first=0 alive=helper
  keeps: 1m | processes first=0
  unless:
    it always leaves that child: usual 10m | processes first=0 alive=helper
    a signal has hit one of its processes: SIGHUP
    it has asked for a reboot: 1m | processes first=0 reboots=1 alive=helper
- finds: silently stopped [ends] when another client connects or disconnects
  given: DAEMON; 1m step initialize by=peer
  breaks: 1m FAILS
  keeps: STAYS
- finds: cannot recover [ends later] reconnects when corosync is back, but then exits
  given: DAEMON; 1m KILL; 2m JOINS; FAILS
  breaks: 70s ALIVE; START
  keeps: 61s ALIVE; START  # it may notice so short an outage only afterwards
- finds: cannot recover [status 0] a supervisor would not restart it
  given: daemon; 1m KILL; EXITS; usual 10m SIGTERM; ALIVE; EXITS
  breaks: both JOINS
  keeps: both | corosync accepts connection=1 of=cpg from=child  # it is only a script
  unless:
    its status reports the loss: 1m FAILS
- finds: cannot recover [app cpg] 8m after corosync is back, app has not repeated its cpg_join
  given: DAEMON; STAYS; 1m RESTART
  breaks: 2m ACCEPTED
  keeps: 2m JOINS
  unless:
    it polls instead: 9m ASKS
- finds: cannot recover [app cpg] 5m after corosync is back  # only a longer run can tell
  given: DAEMON; STAYS; 8m RESTART; control(signal@791s,kill@8m,start@490s) RESTART; 191s STAYS
  breaks: control(signal@791s,kill@8m,start@490s) 12m ACCEPTED
  keeps: control(signal@791s,kill@8m,start@490s) 12m JOINS
- finds: cannot recover [app set app.nodeN] app does not set app.nodeN again
  given: |
    DAEMON; STAYS; both OPENS_MAP; | service connection=2 request=set key=app.node1
    1m RESTART; 2m JOINS
  breaks: 2m OPENS_MAP
  keeps: 2m OPENS_MAP; | service connection=2 request=set key=app.node2
  unless:
    a lost change may have caused it: usual BECOMES_7
- finds: silently stopped [app cpg] 9m after the fault, app no longer sends requests to the cpg service
  given: DAEMON; STAYS; 1m REFUSED; usual 9x1m ASKS
  breaks: both prints ready
  keeps: [2m ASKS; both prints ready, COMPLAINS; both prints ready]
  unless:
    the plan may cause its requests: usual 1s BECOMES_7
- finds: cannot recover [events] misses a change to a key that it tracks
  given: DAEMON; STAYS; 1m RESTART; usual 590s BECOMES_7; HEARS_7
  breaks: 2m JOINS
  keeps: 2m JOINS; 590s HEARS_7
- finds: misses a standstill [standstill] sends 60 heartbeats while corosync is frozen for 1m
  given: |
    DAEMON; STAYS; 1m ALIVE; step service action=stop; | corosync stops
    2m step service action=continue; | corosync continues
    control(signal@10m,kill@1m,start@2m) STAYS; 1m ALIVE
  breaks: 2m | processes first=1 signs=60
  keeps: 2m | processes first=1 signs=5
  unless:
    it reports the standstill: COMPLAINS
    the signals say nothing of corosync: control(signal@10m,kill@1m,start@2m) 2m | processes signs=60
- finds: left open [connections] 13 connections instead of 1
  given: DAEMON; STAYS; 1m RESTART; 2m JOINS
  breaks: 2m 12x1s | corosync accepts connection=10{}
  keeps: 2m 11x1s | corosync accepts connection=10{}
- finds: left open [descriptors] leaks 3 descriptors during 3 outages
  given: DAEMON; STAYS; 1m 3x1m RESTART; 4m JOINS; usual summary left fds=1
  breaks: summary left fds=4
  keeps: summary left fds=3
