# The judges in ../../situations. Most of them compare the run with control runs.

# bursts.cc
- finds: silently stopped [lost wake-up] if app.limit changes twice within 6s, the program misses the second change while it is handling the first, and does not print "limit 9" within 5m
  given: |
    WATCHED; 3714s BECOMES_8; 62m step set by=peer key=app.limit value=uint32:9
    control(set@1h,cut@67m) CUT_OFF; control(set@1h,set@3714s,set@62m,cut@67m) CUT_OFF
    control(set@1h,set@61m,cut@67m) prints limit 8; CUT_OFF
    control(set@1h,set@62m,cut@3820s) prints limit 9; CUT_OFF
    control(set@1h,set@61m,set@62m,cut@67m) prints limit 8; CUT_OFF
  breaks: control(set@1h,set@61m,set@62m,cut@67m) prints limit 9
  keeps: control(set@1h,set@61m,set@62m,cut@67m) prints too soon  # it limits its rate on purpose
  unless:
    it follows the second change: control(set@1h,set@3714s,set@62m,cut@67m) prints limit 9
    it ends: control(set@1h,set@3714s,set@62m,cut@67m) ends exit 1
    it prints the line without a change: control(set@1h,cut@67m) prints limit 9

# final_state.cc
- finds: wrong answer [state] shows "limit 7" after changes to app.limit, but a newly started instance shows "limit 8"
  given: |
    WATCHED; 61m BECOMES_8
    control(uint32:7,signal@2h) prints limit 7; control(uint32:8,signal@2h) prints limit 8
  breaks: 61m prints limit 7
  keeps: 61m prints limit 8
  unless:
    it reports an error: COMPLAINS
    it rejects the value at its start: control(uint32:8,signal@2h) COMPLAINS
    it cannot start with the value: control(uint32:8,signal@2h) ends exit 1
    its last line depends on earlier changes: both prints has changed
    there is also a fault: REFUSED
- finds: wrong answer [state] shows "mode none" when app.mode is a long string
  given: |
    LASTING; both track_add key=app.mode track=7 -> CS_OK; prints mode on; other prints mode po
    usual 1h step set by=peer key=app.mode value=string:"on"
    61m LONG_TEXT; prints mode none; control(string:"part,signal@2h) prints mode none
    control(string:"on",signal@2h) prints mode on; control(signal@2h) prints mode none
  breaks: usual 1m step set by=peer key=app.mode value=string:"not\x20yet"
  keeps: usual 1m step set by=peer key=app.mode value=string:"off"  # a name may be too long
  unless:
    it shows the text: prints mode part 0; control(string:"part,signal@2h) prints mode part 0
- finds: wrong answer [state] after changes to app.limit, the program's files or keys contain "limit=7" where a newly started instance writes "limit=8"
  given: |
    LASTING; 61m BECOMES_8; usual 1h BECOMES_7; file limit=7
    control(uint32:7,signal@2h) file limit=7; control(uint32:8,signal@2h) file limit=8
  breaks: [TRACKS; file limit=7, 62m get key=app.limit -> CS_OK value=uint32:8; file limit=7]
  keeps: [TRACKS; file limit=8, READS_3; file limit=7]
  unless:
    the file is a log: both file limit=3
- finds: wrong answer [state] after changes to app.limit, the program's files or keys contain "app.mark uint8:1"
  given: |
    WATCHED; 61m BECOMES_8; both 0 SETS_MARK; usual map app.mark uint8:1
    control(uint32:7,signal@2h) map app.mark uint8:1; control(uint32:8,signal@2h) map app.mark uint8:2
  breaks: map app.mark uint8:1
  keeps: map app.mark uint8:2

# further_reaction.cc
- finds: silently stopped [deaf] long after the fault it still does not print "limit 8" when app.limit
  given: FURTHER
  breaks: 140m ends exit 0
  keeps: [130m prints limit 8; 140m ends exit 0, 140m ends exit 1]
  unless:
    it responds in another way: 130m COMPLAINS
    the line is no response: prints limit 8; control(signal@140m,set@1h,set@125m) prints limit 8
- finds: silently stopped [deaf] exits with status 0, and so does not print "limit 8"
  given: FURTHER
  breaks: 90m ends exit 0
  keeps: 90m ends exit 1

# new_keys.cc
- finds: silently stopped [new key] ignores the key node.1.id if it is added after startup, and does not print "2 nodes"
  given: NEW_NODE
  breaks: control(signal@2h,set@0,set@0) prints node 8
  keeps: control(signal@2h,set@0,set@0) prints ready  # it only logs changes
  unless:
    it notices the key: 61m prints 2 nodes
    it rejects the key at its start: control(signal@2h,set@1h,set@0) COMPLAINS
    it ends with an error: 61m ends exit 1
- finds: silently stopped [new key] it calls cmap_track_add without CMAP_TRACK_ADD
  given: NEW_NODE; control(signal@2h,set@0,set@0) prints node 8
  breaks: both track_add key=node. track=10 -> CS_OK
  keeps:
    - 61m prints 2 nodes; both 0 track_add key=node. track=15 -> CS_OK
    - both track_add key=node.0.id track=2 -> CS_OK  # it knew its key before the iteration

# service_gone.cc
- finds: wrong answer [value without a read] continues to print "limit 3" as if
  given: |
    GONE; both 4x0 prints limit 3; control(signal@2h) 4x0 prints limit 3
    control(signal@2h,set@35m) prints limit 3; 3x0 prints limit 2
  breaks:
    - MEETS_LOSS
    - TRACKS; 30m KILL
    - MEETS_LOSS; COMPLAINS; both 4x0 prints up 1; control(signal@2h) 4x0 prints up 1
  keeps: [30m KILL, over_sockets; TRACKS; 30m KILL]  # it cannot know
  unless:
    it reports the loss: COMPLAINS
    its output shows the loss: prints up 0
    it ends: 31m ends exit 1
    it never follows the key: control(signal@2h,set@35m) 3x0 prints limit 3
- finds: wrong answer [value without a read] continues to print "round 2 limit 3"
  given: |
    GONE; MEETS_LOSS; both 3x0 prints round {} limit 3; other 3x0 prints round {} limit 2
    control(signal@2h) 3x0 prints round {} limit 3; control(signal@2h,set@35m) prints round 0 limit 3
  breaks: control(signal@2h,set@35m) prints round 1 limit 2; prints round 2 limit 2
  keeps: control(signal@2h,set@35m) prints round 1 limit 3; prints round 2 limit 3
- finds: wrong answer [value without a read] continues to write "time=# limit=3"
  given: |
    GONE; MEETS_LOSS; both file time=7200 limit=3; control(signal@2h) file time=7200 limit=3
    control(signal@2h,set@35m) file time=7200 limit=2; first_number_varies time=0 limit=3
  breaks: control(signal@130m,kill@30m) file time=7800 limit=3
  keeps: control(signal@130m,kill@30m) file time=7200 limit=3  # the time shows that the value is old
- finds: wrong answer [leader] keeps producing "runs a job", although it may no longer hold the key app.owner
  given: |
    LEADER; COMPLAINS; both prints runs a job; control(cut@35m) prints runs a job
    usual 3x0 prints runs a job; control(signal@2h) 4x0 prints runs a job
  breaks: 3x0 prints runs a job; control(signal@2h) 1h RENEWS
  keeps:
    - control(signal@2h) 1h RENEWS
    - 3x0 prints runs a job  # it may only set a default
  unless:
    it also works beside a rival: control(set@0,cut@35m) prints runs a job
    it overwrites the key of a rival: control(set@0,cut@35m) RENEWS
- finds: wrong answer [leader] it does not remove "role=leader"
  given: LEADER; COMPLAINS; control(cut@35m) file role=leader
  breaks: control(kill@30m,cut@7199s) file role=leader
  keeps: control(kill@30m,cut@7199s) file role=standby
- finds: wrong answer [leader] it never retracts "elected"
  given: LEADER; ELECTED
  breaks:
    - control(set@30m,cut@35m) prints stepping down, two leads
    - COMPLAINS; control(set@30m,cut@35m) prints stepping down
  keeps: COMPLAINS  # it does not announce it either if a rival takes the key
  unless:
    it announces another role: prints standby
    it resigns in the same words: says error 2, stepping down

# signals.cc
- finds: no end after signal [lost signal] if SIGTERM arrives after the program checks its signal flag
  given: PAUSES; fault host.pause.delay delay=10m; 5m SIGTERM
  breaks: 140m ends exit 0
  keeps: 10m ends exit 0
- finds: no end after signal [lost signal] stays blocked until the next event
  given: |
    LASTING; fault host.signal signal=SIGTERM call=send
    10m step set by=peer key=cmapsim.nobody value=uint8:1
  breaks: 10m ends exit 0
  keeps: 1m ends exit 0
- finds: silently stopped [lost signal] if SIGHUP arrives after the program checks its signal flag but before it starts waiting, the program does not print "reloaded"
  given: PAUSES; survives SIGHUP; fault host.pause.delay delay=10m; 5m step signal signal=SIGHUP
  breaks: control(signal@2h,signal@5m) prints reloaded
  keeps: control(signal@2h,signal@5m) 2h ends exit 0  # it ignores the signal
  unless:
    it responds: prints reloaded
    it ends with an error: ends exit 1
- finds: wrong answer [cut wait] continues when SIGHUP interrupts sleep, as if the full timeout of 1m had expired
  given: SLEEPS; survives SIGHUP; SLEEP_CUT; usual 1m ends exit 0; control(signal@1ms) ends exit 0
  breaks: [ends exit 0, SETS_MARK; 1m ends exit 0; usual SETS_MARK]
  keeps: 1m ends exit 0
  unless:
    the signal tells it to go on: control(signal@1ms) ends exit 0
    its work is periodic: usual 2m 2x1m | sleep 60000000000 result=0; 3m ends exit 0
- finds: wrong answer [cut wait] produces "lease is over" when SIGHUP interrupts sleep
  given: |
    LASTING; SLEEPS; survives SIGHUP; SLEEP_CUT; control(signal@7200004ms,signal@1ms) prints reloaded
  breaks: prints lease is over
  keeps: prints reloaded

# silence.cc
- finds: wrong answer [silence] the service does not reply, but after 5s
  given: fault service.process.pause nth=1 delay=24h; both prints ready
  breaks: 5s ends exit 0
  keeps: [24h ends exit 0, 5s ends exit 1]
  unless:
    it reports the timeout: COMPLAINS
    it does not wait for the answer: ends exit 0
- finds: wrong answer [silence] a change to app.limit is reverted immediately, but after 1m
  given: 5s DELETED; usual BECOMES_7; prints ready; ends exit 0
  breaks: 1m prints ready; ends exit 0
  keeps: [5s prints ready; ends exit 0, 1m prints gave up; ends exit 0, 1h ends until]

# stream.cc
- finds: no end after signal [stream] as long as app.limit keeps changing (every 1s for 5m)
  given: STREAM; control(signal@2h) 2h ends exit 0
  breaks: [2h 300x1s HEARS_7; 125m ends exit 0, 3h ends until]
  keeps:
    - 2h 60x1s HEARS_7; 121m ends exit 0
    - 125m ends exit 0
    - 2h 60x1s HEARS_7; ends limit real-time  # the stream itself may take that long
  unless:
    it also ends late without the changes: control(signal@2h) 123m ends exit 0
- finds: no end after signal [stream] stays inside a single cmap_dispatch call
  given: STREAM; 2h > 9 dispatch handle=h1; 300x1s HEARS_7; control(signal@2h) ends exit 0
  breaks: 125m < 9 CS_OK; ends exit 0
  keeps: 121m < 9 CS_OK; ends exit 0

# other_keys.cc
- finds: crash [traceback] when app.limit changes before the callback reads it
  given: WATCHED; 1h SLOW_CALLBACK
  breaks: TRACEBACK; 61m ends exit 1
  keeps: [TRACEBACK, COMPLAINS; 61m ends exit 1]
- finds: livelock [] busy loop when app.limit changes before the callback reads it
  given: WATCHED; 1h SLOW_CALLBACK
  breaks: 61m get key=app.limit -> CS_ERR_INVALID_PARAM; ends limit trace
  keeps: [61m ends limit trace, 61m HEARS_7; READS_7; ends limit trace]
- finds: wrong answer [] misreads a string as a number
  given: WATCHED; 1h SLOW_CALLBACK
  breaks: prints limit 6384995
  keeps: prints limit cma
- finds: crash [] crash SIGSEGV when app.limit is missing at the start
  given: READER; step delete by=service key=app.limit; expect_output limit 3
  breaks: ends crash SIGSEGV
  keeps: [prints limit 0, COMPLAINS, ends deadlock poll, ends crash SIGTERM]
- finds: crash [traceback] when app.limit is missing at the start
  given: READER; step delete by=service key=app.limit
  breaks: TRACEBACK; ends exit 1
  keeps: COMPLAINS; ends exit 1
  unless:
    it always prints one: usual TRACEBACK

# piles.cc
- finds: left open [iterators] it repeats cmap_iter_init of node. without calling cmap_iter_finalize
  given: LASTING; CONNECTS; 1h 256x1s BECOMES_7
  breaks: 1h 8x1s iter_init key=node. -> CS_OK iter=i{}
  keeps: ['1h 7x1s iter_init key=node. -> CS_OK iter=i{}', '1h 99x1ms iter_init key=node. -> CS_OK iter=i{}']
  unless:
    it tries to end them: 61m 8x1s iter_finalize iter=i{} -> CS_ERR_LIBRARY
    each has its own connection: 1h 8x1s CONNECTS
- finds: left open [trackers] it repeats cmap_track_add of app.limit without calling cmap_track_delete
  given: DAEMON; STAYS; 1m 128x1s REMADE
  breaks: 1m 8x1s track_add key=app.limit track=7 -> CS_OK track=k{}
  keeps: 1m 8x1s track_add key=node.{0} track=7 -> CS_OK track=k{0}
  unless:
    it deletes them: 2m 8x1s track_delete track=k{} -> CS_OK
- finds: crash [] crash SIGSEGV
  given: LASTING; 1h 128x1s REMADE
  breaks: 2h ends crash SIGSEGV
  keeps: 2h ends exit 1
- finds: crash [] crash SIGSEGV
  given: DAEMON; 1m 128x1s REMADE
  breaks: 5m ends crash SIGSEGV
  keeps: 5m ends limit trace
