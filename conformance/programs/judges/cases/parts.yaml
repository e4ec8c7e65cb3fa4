# Groups of statements for the cases of ../rules_test.cc. Their times count from where they stand.

# What a program does.
CONNECTS: initialize -> CS_OK handle=h1
TRACKS: track_add key=app.limit track=7 -> CS_OK track=k1
READS_3: get key=app.limit -> CS_OK value=uint32:3
READS_7: get key=app.limit -> CS_OK value=uint32:7
READ_FAILS: REFUSED; get key=app.limit -> CS_ERR_NO_MEMORY
HEARS_7: 0 ! 1 track=k1 event=MODIFY key=app.limit new=uint32:7
HEARS_7_AGAIN: 0 ! 1 track=k2 event=MODIFY key=app.limit new=uint32:7
SETS_MARK: set key=app.mark value=uint8:1 -> CS_OK
STARTS: CONNECTS; TRACKS; READS_3; prints limit 3
FOLLOWS: HEARS_7; prints limit 7
COMPLAINS: says no answer
NOT_READY: initialize -> CS_ERR_TRY_AGAIN
READS_CLOCK_AND_NOT_READY: 0 | clock_gettime 1 result=0; NOT_READY
WAITS_AND_NOT_READY: 0 | pthread_cond_timedwait result=110; NOT_READY
LOGS_AND_NOT_READY: note logged <12>not ready; NOT_READY
SLEEPS_LOGS_AND_NOT_READY: 0 | usleep 1 result=0; LOGS_AND_NOT_READY

# What happens to it.
REFUSED: fault service.reply.error error=CS_ERR_NO_MEMORY
NO_MEMORY: fault host.malloc.errno errno=ENOMEM
LATE: fault service.reply.delay delay=10s
CUT: fault service.connection.close
SIGHUP: fault host.signal signal=SIGHUP call=poll
SIGTERM: step signal signal=SIGTERM
KILL: step service action=kill; | corosync dies
START: step service action=start; | corosync starts
RESTART: KILL; 10s START
BECOMES_7: step set by=peer key=app.limit value=uint32:7
BECOMES_MINUS_7: step set by=peer key=app.limit value=int32:-7
DELETED: step delete by=peer key=app.limit
SHORTER: step set by=peer key=app.mode value=string:"on"

# Programs, with their baseline runs.
READER: both CONNECTS; usual READS_3; prints limit 3; other prints limit 2
SETTER: both CONNECTS; map totem.version uint32:2; usual SETS_MARK; map app.mark uint8:1
TEXT_READER: LATE; usual prints mode careful; other prints mode dbsfgvm
LASTING: usual 2h SIGTERM; both ends exit 0
WATCHER: |
  LASTING; usual STARTS; 1h BECOMES_7; FOLLOWS; responds limit 7
  other prints limit 2; prints limit 6
RACE: |
  LASTING; LATE; 5s BECOMES_7; between races
  control(signal@2h,set@0) prints limit 7; control(signal@2h,set@6s) prints limit 7
POLLER: |
  both CONNECTS; READS_3; prints limit 3; 20s READS_7; prints limit 7; ends exit 0
  usual 5s BECOMES_7; responds limit 7; 10s READS_7; prints limit 7; both map app.limit uint32:7
  other prints limit 2; 2x0 prints limit 6; control() 3x0 prints limit 3; control(delete@0) prints limit 0

# Daemons.
ACCEPTED: 0 | corosync accepts connection=1 of=cpg from=app first=1
JOINS: ACCEPTED; | service connection=1 request=cpg_join needs=ring
ASKS: 0 | service connection=1 request=cpg_local_get
OPENS_MAP: 0 | corosync accepts connection=2 of=cmap from=app first=1
ALIVE: 0 | processes first=1 alive=app
EXITS: 0 | processes first=0; ends exit 0
FAILS: EXITS; ends exit 1
DAEMON: daemon; both JOINS; usual 10m SIGTERM; ALIVE; EXITS
STAYS: 10m ALIVE; EXITS

# Situations.
BECOMES_8: step set by=peer key=app.limit value=uint32:8
WATCHED: WATCHER; STARTS; 1h FOLLOWS
CUT_OFF: ends until
NEW_NODE: |
  LASTING; both 1s iter_init key=node. -> CS_OK; get key=node.0.id -> CS_OK value=uint32:3
  both prints node 3; 1h prints node 7; map node.0.id uint32:7
  usual 1h step set by=peer key=node.0.id value=uint32:7
  61m step set by=peer key=node.1.id value=uint32:7
  control(signal@2h,set@1h) prints node 3; prints node 7; control(signal@2h,set@1h,set@0) prints 2 nodes
  control(signal@2h,set@1h,set@61m) prints node 8
FURTHER: |
  WATCHED; 90m REFUSED; 125m BECOMES_7; 130m BECOMES_8; 135m BECOMES_7
  control(signal@140m,set@1h,set@125m) STARTS; FOLLOWS
  control(signal@140m,set@1h,set@125m,set@130m,set@135m) STARTS; FOLLOWS; prints limit 8
PAUSES: LASTING; usual CONNECTS; 2h | pause result=-1
SLEEPS: usual CONNECTS; 1m | sleep 60000000000 result=0
SLEEP_CUT: fault host.signal signal=SIGHUP call=sleep nth=1
STREAM: LASTING; both STARTS; 2h 301x1s BECOMES_7
GONE: |
  LASTING; both CONNECTS; READS_3
  control(signal@2h) READS_3; map app.limit uint32:3; 2h ends exit 0
MEETS_LOSS: 30m KILL; get key=app.limit -> CS_ERR_LIBRARY
CLAIMS: get key=app.owner -> CS_ERR_NOT_EXIST; RENEWS
RENEWS: set key=app.owner value=string:"one" -> CS_OK
LEADER: GONE; MEETS_LOSS; both CLAIMS; control(signal@2h) CLAIMS; control(set@0,cut@35m) prints standby
ELECTED: both prints elected; control(signal@2h) prints elected; control(cut@35m) prints elected
# The value is that of LongText in final_state.cc.
LONG_TEXT: step set by=peer key=app.mode value=string:"part\x200\x2c\x20part\x201\x2c\x20part\x202\x2c\x20part\x203\x2c\x20part\x204\x2c\x20part\x205\x2c\x20part\x206\x2c\x20part\x207\x2c\x20part\x208\x2c\x20part\x209\x2c\x20part\x2010\x2c\x20part\x2011\x2c\x20part\x2012\x2c\x20part\x2013\x2c\x20part\x2014\x2c\x20part\x2015\x2c\x20part\x2016\x2c\x20part\x2017\x2c\x20part\x2018\x2c\x20part\x2019\x2c\x20part\x2020\x2c\x20part\x2021\x2c\x20part\x2022\x2c\x20part\x2023\x2c\x20part\x2024\x2c\x20part\x2025\x2c\x20part\x2026\x2c\x20part\x2027\x2c\x20part\x2028\x2c\x20part\x2029\x2c\x20part\x2030\x2c\x20part\x2031\x2c\x20part\x2032\x2c\x20part\x2033\x2c\x20part\x2034\x2c\x20"
SLOW_CALLBACK: fault host.send.delay delay=22ms; 11ms step set by=service key=app.limit value=string:"cma"
TRACEBACK: says Traceback (most recent call last); says KeyError
REMADE: DELETED; 40ms BECOMES_7
