# How a program responds to the changes of other clients.
- finds: silently stopped [] keeps running, but does not print "limit 7" after a change to app.limit
  given: WATCHER; STARTS
  breaks: [REFUSED, REFUSED; 1h HEARS_7, 59m REFUSED]
  keeps: REFUSED; 1h FOLLOWS
  unless:
    it reports the error: COMPLAINS
    corosync stands still: fault service.process.stop
    corosync has lost the change: 61m RESTART
    the change has failed: 1h @ 0 set CS_ERR_NO_MEMORY
    another change came first: 1m DELETED
    it has no time left: 119m REFUSED
    it responds as after a late start: 1h responds_late starts with 7; prints starts with 7
    its late request replaces the value: 1h LATE; set key=app.limit value=uint32:3 -> CS_OK
    it only sees the last change: 1h LATE; usual 3601s DELETED; control(signal@2h,delete@3601s) STARTS
    it does the same if it starts later: 1h LATE; READS_7; control(signal@2h,set@0) STARTS
- finds: silently stopped [] exits with status 0 and reports no error
  given: WATCHER; STARTS; 1m RESTART
  breaks: 1m ends exit 0
  keeps: 1m ends exit 1
- finds: wrong answer [status 0 after an error] stops reacting to changes
  given: WATCHER; STARTS; 1m RESTART; COMPLAINS
  breaks: 1m ends exit 0
  keeps: 1m ends exit 1
- finds: cannot recover [never connects] does not call cmap_initialize again
  given: WATCHER; STARTS; 1m KILL; COMPLAINS
  breaks: 2m START
  keeps: [2m START; CONNECTS; TRACKS; 1h FOLLOWS, 119m START]
- finds: cannot recover [never tracks] does not call cmap_track_add again
  given: WATCHER; STARTS; 1m RESTART
  breaks: 2m CONNECTS
  keeps: 2m CONNECTS; TRACKS; 1h FOLLOWS
- finds: cannot recover [never reads] does not read app.limit again
  given: WATCHER; STARTS; 59m CUT; 61m CONNECTS; TRACKS
  breaks: 1h responds_late limit 7
  keeps: 1h prints connected  # it only prints events, also after a late start
  unless:
    it reads again: 61m READS_7; prints limit 7
- finds: silently stopped [reads before it tracks] reads app.limit before
  given: WATCHER; CONNECTS; fault host.send.delay delay=61m; 1h responds_late limit 7; 5h ends exit 0
  breaks: READS_3; prints limit 3; 61m TRACKS
  keeps: 61m TRACKS; READS_7; prints limit 7
- finds: wrong answer [repeated] "limit 7" occurs 2 times instead of 1
  given: WATCHER; STARTS; REFUSED; 1h FOLLOWS
  breaks: 1h HEARS_7_AGAIN; prints limit 7
  keeps: [1h HEARS_7_AGAIN, 1h READS_7; prints limit 7]
  unless:
    a delay can join the events of several changes: LATE
- finds: wrong answer [repeated] it outputs "2 changes" instead of "1 changes"
  given: |
    WATCHER; STARTS; REFUSED; 1h FOLLOWS; HEARS_7_AGAIN
    both prints 1 changes; control(signal@2h) prints 0 changes
  breaks: prints 2 changes
  keeps: prints 1 changes
  unless:
    the number is no count of changes: control(signal@2h) prints 1 changes
    there is a further change: 90m DELETED
- finds: wrong answer [dropped] an allocation fails during event handling
  given: WATCHER; STARTS; 1h HEARS_7; NO_MEMORY
  breaks: note struck app:on_change
  keeps: note struck libc.so.6:printf app:on_change
  unless:
    it needs no memory: prints limit 7
    it reports the error: COMPLAINS
- finds: wrong answer [] when app.limit is deleted, the program prints the old value "limit 7" again
  given: WATCHER; STARTS; 1h FOLLOWS; 90m DELETED
  breaks: prints limit 7
  keeps: [prints limit 0, prints limit 7 is deleted]
- finds: wrong answer [] when app.limit is deleted, the program prints the old value "limit -7" again
  given: LASTING; 90m DELETED; both prints limit -7; usual 1h BECOMES_MINUS_7
  breaks: prints limit -7
  keeps: prints limit 0
  unless:
    the key had another number: usual 61m BECOMES_7
- finds: wrong answer [shown] changes from -7 to 7
  given: |
    LASTING; usual 1m BECOMES_MINUS_7; 1h BECOMES_7; both prints limit -7; other prints limit -8
  breaks: 1h responds limit -7; both prints limit -7
  keeps: 1h responds limit 7; both prints limit 7
  unless:
    the new value follows a hyphen: 1h responds uses pool-7; both prints uses pool-7
- finds: wrong answer [] misreads a string as a number
  given: WATCHER; STARTS; 1h FOLLOWS; 90m step set by=peer key=app.limit value=string:"on"
  breaks: prints limit 28271
  keeps: prints limit 0
- finds: silently stopped [exception] "ValueError"
  given: WATCHER; STARTS; 1h FOLLOWS; 90m DELETED
  breaks:
    - says Exception ignored on calling ctypes callback function; says Traceback; says ValueError
    - says From cffi callback; says ValueError
  keeps: says ValueError
  unless:
    a signal raises it: SIGHUP

# Changes between two calls.
- finds: wrong answer [between] if app.limit is deleted after cmap_iter_next has listed it
  given: READER; LATE; DELETED; between listed; usual prints mode on; early prints mode on
  breaks: prints limit 3
  keeps: prints mode on
  unless:
    it reports the error: COMPLAINS
- finds: wrong answer [between] the end of the old value is still in its buffer
  given: TEXT_READER; SHORTER; between again careful; early prints mode on
  breaks: prints mode onreful
  keeps: [prints mode on, prints mode was careful]
- finds: wrong answer [between] if app.mode gets shorter between the cmap_get calls that read its length and its value, the program prints bytes beyond the end of the value
  given: TEXT_READER; SHORTER; between length careful; early prints mode on
  breaks: [prints mode on\0\0, prints mode on eful]
  keeps: [prints mode on, prints mode careful]
- finds: wrong answer [between] neither
  given: |
    TEXT_READER; step set by=peer key=app.mode value=string:"carefully"
    between length careful; early prints mode carefully
  breaks: [prints mode, ends exit 0]
  keeps: [prints mode carefully, ends exit 1]
- finds: wrong answer [reads before it tracks] never sees the new value of app.limit (uint32:7)
  given: READER; LATE; 5s BECOMES_7; between tracked; 10s TRACKS; ends exit 0
  breaks: READS_3
  keeps: [10s READS_7, READS_3; 10s HEARS_7, 10s get key=app.limit -> CS_ERR_INVALID_PARAM]
- finds: wrong answer [neighbour] mistakes app.limits for app.limit
  given: |
    LASTING; between waits app.limit; both STARTS; early prints limit 7
    1m step set by=peer key=app.limits value=uint32:7; ! 1 event=ADD key=app.limits new=uint32:7
  breaks: prints limit 7
  keeps: prints limits 7
- finds: cannot recover [never reads] does not read app.limit again
  given: LASTING; between away; 1m RESTART; 71s BECOMES_7; both 0 STARTS
  breaks: 2m CONNECTS; TRACKS
  keeps: [2m CONNECTS; TRACKS; READS_7, 2h CONNECTS]
- finds: silently stopped [remade] tracks app.limit without CMAP_TRACK_ADD
  given: LASTING; between waits; 1m DELETED; 2m BECOMES_7
  breaks: both track_add key=app.limit track=2 -> CS_OK
  keeps: 2m HEARS_7; both 0 TRACKS
  unless:
    it also polls: 3m READS_7
- finds: silently stopped [unread] but never reads an event
  given: LASTING; between waits; both STARTS
  breaks: 1m BECOMES_7
  keeps: [1m BECOMES_7; HEARS_7, 2h BECOMES_7]
  unless:
    it reads other events: 2m ! 1 event=ADD key=app.mode new=uint8:1
- finds: silently stopped [reads before it tracks] add the tracker before reading the key
  given: RACE
  breaks: READS_3; 10s TRACKS
  keeps: TRACKS; 10s READS_7; prints limit 7
- finds: silently stopped [reads before it tracks] do not overwrite the value from the callback with the older value from the read
  given: RACE; TRACKS; > 9 get key=app.limit; 5s HEARS_7; 10s < 9 CS_OK value=uint32:3
  breaks: prints limit 3
  keeps: prints limit 7
- finds: silently stopped [reads before it tracks] changes between two libcmap calls
  given: RACE; STARTS
  breaks: 5s HEARS_7
  keeps: 5s FOLLOWS
  unless:
    it reports an error: COMPLAINS
