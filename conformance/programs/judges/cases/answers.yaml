# What a program prints and sets, its exit status, and what its user expects.
- finds: wrong answer [] does not print "limit 3"; instead it prints "limit 0"
  given: READER; READ_FAILS
  breaks: [prints limit 0, prints limit 0; both says starting]
  keeps: READS_3; prints limit 3
  unless:
    it reports the error: COMPLAINS
    its status reports it: ends exit 1
    a line that no map causes reports it: prints degraded
    another client changes the key: DELETED
    a signal may have ended it: SIGHUP; usual 1s ends exit 0
- finds: wrong answer [] instead it prints "ring_seen 0"
  given: READER; READ_FAILS; usual prints ring_seen 1; other prints ring_seen 0
  breaks: prints ring_seen 0; prints limit 3
  keeps: prints ring_seen 0  # the flag explains why the other line is missing
- finds: wrong answer [] does not print "limit 3"
  given: READER; READ_FAILS; 10s READS_7; ends exit 0; usual 5s BECOMES_7; control(set@0) prints limit 7
  breaks: prints limit 0
  keeps: prints limit 7  # its retry comes after the change
- finds: wrong answer [] prints "limit 3" 2 times instead of 1
  given: READER; REFUSED; prints limit 3; both prints connecting; other prints connecting
  breaks: prints limit 3
  keeps: prints connecting
- finds: wrong answer [status 0 after an error] does not print "limit 3", but exits with status 0
  given: READER; READ_FAILS
  breaks: [COMPLAINS, prints Could not read the limit (error=2)]
  keeps: [COMPLAINS; ends exit 1, prints error=1]
  unless:
    it tries again: READS_3; prints limit 3
    the user expects the message: expect_output limit|no answer
    it works in rounds: both 1s 2x1s READS_3; 2s ends exit 0
- finds: wrong answer [status 0 after an error] does not change any key
  given: SETTER; REFUSED; COMPLAINS
  breaks: ends exit 0
  keeps: ends exit 1
  unless:
    the request was carried out: map app.mark uint8:1
- finds: gives up [] neither resends the message nor prints an error
  given: fault service.multicast.refuse nth=1
  breaks: summary reached service.multicast.refuse=1
  keeps: summary reached service.multicast.refuse=2
  unless:
    it reports the error: COMPLAINS
- finds: wrong answer [shared handle] cmap_get of app.mode starts while cmap_get of app.limit is in progress
  given: |
    READER; switch at=5 task=1; both map app.limit uint32:3; map app.mode uint32:7
    > 8 get handle=h1 key=app.limit; > 9 get handle=h1 key=app.mode task=1
  breaks: [< 8 CS_OK value=uint32:7; prints limit 7, < 8 CS_ERR_NOT_EXIST]
  keeps: < 8 CS_OK value=uint32:3; prints limit 3
- finds: wrong answer [] does not print "limit 3"  # no shared handle is the cause
  given: READER; switch at=5 task=1; > 8 get handle=h1 key=app.limit
  breaks:
    - 0 > 9 get handle=h2 key=app.mode task=1; < 8 CS_ERR_NOT_EXIST
    - 0 > 9 get handle=h1 key=app.mode task=1; < 8 CS_OK value=uint32:3
    - 0 < 8 CS_ERR_NOT_EXIST; > 9 get handle=h1 key=app.mode task=1
  keeps: < 8 CS_OK value=uint32:3; prints limit 3

- finds: wrong answer [value without a read] "limit 0" instead of reporting an error; it treats the failure as a missing key
  given: POLLER; 10s READ_FAILS
  breaks: prints limit 0
  keeps: prints limit unknown
  unless:
    it reports the error: COMPLAINS
    corosync has lost the key: RESTART
    it also prints that without a change: control() prints limit 0
- finds: wrong answer [value without a read] "limit 99" instead of reporting an error; no key has that value
  given: POLLER; 10s READ_FAILS
  breaks: prints limit 99
  keeps: 10s READS_7; prints limit 7
- finds: wrong answer [value without a read] "limit 3" instead of reporting an error; that value is out of date
  given: POLLER; 10s READ_FAILS
  breaks: prints limit 3
  keeps: prints limit 3 (stale)
  unless:
    it reads at other times: 2s READS_3
- finds: wrong answer [shown] when app.limit changes from 3 to 7
  given: |
    LASTING; both STARTS; 1h HEARS_7
    usual step set by=peer key=app.limit value=uint32:3; 1h BECOMES_7
  breaks: both 1h prints limit 3; usual responds limit 3
  keeps: both 1h prints limit 3; prints now 7; usual responds limit 3; responds now 7
  unless:
    no map changes the line: other 2x0 prints limit 3
- finds: wrong answer [shown] prints "onreful" for the value "on"
  given: both get key=a.b -> CS_OK value=string:"careful"; get key=a.c -> CS_OK value=string:"on"
  breaks: both prints onreful
  keeps: both prints on
  unless:
    a key has that value: both get key=a.d -> CS_OK value=string:"onreful"

- finds: lost change [] the map does not contain
  given: SETTER; REFUSED
  breaks: set key=app.mark value=uint8:1 -> CS_ERR_NO_MEMORY
  keeps: SETS_MARK; map app.mark uint8:1; usual map not.its.own uint8:1
  unless:
    corosync has lost its map: RESTART
    it sets a later value: set key=app.mark value=uint8:2 -> CS_OK; map app.mark uint8:2
    another client sets the key meanwhile: LATE; usual step set by=peer key=app.mark value=uint8:2
- finds: lost change [] the map still contains app.mark
  given: REFUSED; both map totem.version uint32:2; usual delete key=app.mark -> CS_OK
  breaks: map app.mark uint8:1
  keeps: delete key=app.mark -> CS_OK
- finds: lost change [] never sets app.mark uint8:2
  given: |
    LASTING; COMPLAINS; both SETS_MARK
    usual 1m set key=app.mark value=uint8:2 -> CS_OK; map app.mark uint8:2
  breaks: 1m REFUSED; map app.mark uint8:1
  keeps: 1m REFUSED; set key=app.mark value=uint8:2 -> CS_OK; map app.mark uint8:2
  unless:
    it has no time left: 119m REFUSED
    it has only missed one count: 2m SETS_MARK
    corosync has lost its map: RESTART
- finds: lost change [forgotten] does not set app.mark again
  given: SETTER; LASTING; SETS_MARK; 2m CONNECTS; usual 2h delete key=app.mark -> CS_OK
  breaks: 1m RESTART
  keeps: [1m RESTART; 2m SETS_MARK, 1m CUT, 118m RESTART; 119m CONNECTS]
  unless:
    the key is temporary: usual 1s delete key=app.mark -> CS_OK
    others change the key too: usual 1h step delete by=peer key=app.mark
- finds: lost change [undone app.mark] leaves app.mark set to uint8:1
  given: REFUSED; map app.mark uint8:1; ends exit 1; both SETS_MARK
  breaks: [usual delete key=app.mark -> CS_OK, usual set key=app.mark value=uint8:0 -> CS_OK]
  keeps:
    - usual set key=app.mark value=uint8:2 -> CS_OK
    - usual 2h SIGTERM; delete key=app.mark -> CS_OK; ends exit 0
  unless:
    it tries to take the key back: delete key=app.mark -> CS_ERR_NO_MEMORY
    it has no connection: CUT
    it takes the key back: set key=app.mark value=uint8:0 -> CS_OK
    another client sets the key: step set by=peer key=app.mark value=uint8:1

- finds: not as expected [] no line of output matches ^limit
  given: READER; REFUSED; ends exit 1; expect_output ^limit
  breaks: COMPLAINS
  keeps: [prints limit 3, says limit unknown]
  unless:
    a signal ends it early: SIGHUP; usual 1s ends exit 0
    corosync never answers: fault service.process.stop; ends deadlock poll
- finds: not as expected [] at the end of the run; expected 1
  given: SETTER; REFUSED; ends exit 1; expect_key app.mark 1
  breaks: [map app.mark uint8:2, map app.other uint8:1]
  keeps: [map app.mark uint8:1, map app.mark string:"1", map app.mark float:0x3f800000]
  unless:
    corosync has lost its map: RESTART
    another client sets the key: step set by=peer key=app.mark value=uint8:2
- finds: not as expected [] exits with status 1; expected status 0 or 3
  given: READER; REFUSED; expect_exit 0; expect_exit 3
  breaks: ends exit 1
  keeps: ends exit 3
- finds: not as expected [] the check ended with status 1
  given: READER; REFUSED
  breaks: prints limit 3; check the check ended with status 1
  keeps: prints limit 3
- finds: not as expected [] it has printed OVERFLOW
  given: LASTING; both STARTS; 2h ends exit 0
  breaks:
    - 1h 256x1s BECOMES_7; check it has printed OVERFLOW  # repetitions
    - 1h 64x20s RESTART; check it has printed OVERFLOW
    - 2h 301x1s BECOMES_7; check it has printed OVERFLOW  # a stream
    - 90m REFUSED; 130m BECOMES_8; check it has printed OVERFLOW  # a further reaction
    - fault service.process.pause nth=1 delay=24h; check it has printed OVERFLOW  # silence
    - survives SIGUSR1; 1h fault host.pause.delay delay=1s; step signal signal=SIGUSR1; check it has printed OVERFLOW
  keeps:
    - 1h 256x1s BECOMES_7
    - 1h fault host.pause.delay delay=1s; SIGTERM; ends exit 0; check a signal has ended it early
- finds: not as expected [] expected status 0
  given: LASTING; both STARTS; expect_exit 0; 1h 256x1s BECOMES_7
  breaks: 62m ends exit 1
  keeps: 2h ends exit 0
- finds: not as expected [] it has printed OVERFLOW
  given: READER; 1s KILL; 1h ends until; check it has printed OVERFLOW
  breaks: control(cut@1s) 1s ends until
  keeps: 1h ends crash SIGKILL; fault host.signal signal=SIGKILL call=poll
  unless:
    it still waits, and the check asks for its result: control(cut@1s) check there is no result
- finds: not as expected [] key app.copy is uint32:3 at the end of the run; expected 7
  given: |
    LASTING; both STARTS; usual 1h BECOMES_7; expect_key app.copy 7
    61m 64x20s RESTART; map app.copy uint32:3
  breaks: control(signal@2h) map app.copy uint32:7
  keeps: control(signal@2h) map app.copy uint32:3  # corosync has lost the change
