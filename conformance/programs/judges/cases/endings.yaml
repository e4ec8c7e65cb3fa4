# How a program ends, what it leaves behind, and whether the libraries are to blame.
- finds: crash [] crash SIGSEGV in app:main
  given: READER; REFUSED; note crashed app:main
  breaks: [ends crash SIGSEGV, LASTING; LATE; ends crash SIGSEGV]
  keeps: [ends exit 1, ends limit trace, SIGHUP; ends crash SIGHUP]
- finds: crash [] is terminated by the SIGTERM that cmapsim sends
  given: LASTING; 2h ends crash SIGTERM
  breaks: REFUSED
  keeps: LATE  # it may set its handler too late
  unless:
    it never has a handler: usual 2h ends crash SIGTERM
- finds: crash [] crash SIGABRT
  given: READER; ends crash SIGABRT
  breaks: [NO_MEMORY, REFUSED; COMPLAINS, NO_MEMORY; says corrupted size]
  keeps: NO_MEMORY; says out of memory
  unless:
    its interpreter has no memory: note struck python3+0x10
- finds: crash [] a child process is killed by SIGABRT
  given: READER; NO_MEMORY; ends exit 1
  breaks: child_crashes SIGABRT
  keeps: both child_crashes SIGABRT
  unless:
    the child gives up: says out of memory
- finds: crash [] double free, because a failed cmap_get_string
  given: READER; > 9 get_string key=app.mode; | service request=get; REFUSED; < 9 CS_ERR_NO_MEMORY
  breaks: says free() detected a double free; ends crash SIGABRT
  keeps: ends exit 1
- finds: crash [] double free, because a failed cmap_get_string
  given: |
    READER; note struck libcmap.so.4:cmap_get_string app:main
    > 9 get_string handle=h1 key=app.mode; | service request=get
    fault host.send.errno errno=ENOBUFS; < 9 CS_ERR_LIBRARY; READS_7
  breaks: says free() detected a double free; ends crash SIGABRT
  keeps: prints limit 3; ends exit 1
- finds: crash [corosync] corosync itself failed with SIGSEGV
  given: READER; REFUSED; ends exit 1
  breaks: note corosync-failed SIGSEGV
  keeps: KILL
- finds: 'crash [AddressSanitizer: heap-use-after-free a.c:3] a sanitizer reports'
  given: 'READER; REFUSED; ends exit 1; says cannot read the limit'
  breaks: 'sanitizer ==7==ERROR: AddressSanitizer: see below; sanitizer SUMMARY: AddressSanitizer: heap-use-after-free a.c:3'
  keeps: 'both sanitizer ==7==ERROR: LeakSanitizer: detected memory leaks'
- finds: 'crash [a.c:3:7: runtime error: overflow] a sanitizer reports'
  given: READER; REFUSED; prints limit 3
  breaks: 'sanitizer a.c:3:7: runtime error: overflow'
  keeps: 'says a.c:3:7: runtime error: overflow'  # the program's own log line
- finds: 'crash [b.c:9:1: runtime error: shift] a sanitizer reports'  # behind a report of each run
  given: READER; REFUSED; prints limit 3
  breaks: 'both sanitizer a.c:3:7: runtime error: overflow

    sanitizer b.c:9:1: runtime error: shift'
  keeps: 'sanitizer ==7==WARNING: AddressSanitizer failed to allocate 0x100 bytes'
- finds: crash [traceback from level.go:7] integer divide by zero
  given: READER; REFUSED; ends exit 2
  breaks: "says panic: runtime error: integer divide by zero; says main.main(); says \t/src/level.go:7"
  keeps: ['says cannot connect: error 2', 'says recovered from panic: runtime error: divide by zero']
- finds: hang [] without making any call that cmapsim intercepts
  given: READER; ends hang
  breaks: switch at=5 task=1
  keeps: switch task=1  # Linux would preempt the new thread
- finds: livelock [] is stuck in a busy loop in libcmap.so.4:cmap_get, called from app:main
  given: READER; KILL; note ended libcmap.so.4:cmap_get app:main
  breaks: ends livelock
  keeps: 1h ends until
- finds: output without end [] "limit output"
  given: READER; REFUSED
  breaks: ends limit output
  keeps: prints limit 3
- finds: hang [] real-time limit
  given: READER; REFUSED
  breaks: ends limit real-time
  keeps: prints limit 3
- finds: processes without end [] "limit processes"
  given: READER; REFUSED
  breaks: ends limit processes
  keeps: prints limit 3
- finds: memory exhausted [] --memory-limit
  given: READER; REFUSED
  breaks: ends limit memory
  keeps: prints limit 3
- finds: waits for ever [] never exits
  given: READER; 1h ends until
  breaks: [REFUSED, KILL; ends deadlock poll]
  keeps: [KILL, fault service.process.stop, fault service.connection.close from=1]
  unless:
    it always waits: usual ends deadlock poll
    the value that it waits for may be replaced: LATE; BECOMES_7
- finds: waits for ever [] never exits
  given: RESTART; 1h ends until; usual 5s BECOMES_7; ends exit 0
  breaks: control() 1m ends exit 1
  keeps: control() 1h ends until  # it waits for a change that corosync has lost
- finds: no end after signal [] keeps running after SIGTERM
  given: LASTING; KILL
  breaks: 3h ends until
  keeps: 2h ends exit 1
- finds: silently stopped [interrupted] when SIGHUP interrupts poll
  given: LASTING; 1m SIGHUP; ends exit 1
  breaks: survives SIGHUP
  keeps: survives SIGUSR1
  unless:
    it waits again: 2h ends exit 0
    a request is interrupted: note struck libcmap.so.4:cmap_get app:main
- finds: emptied file [] leaves limit.txt empty
  given: 'REFUSED; ends exit 1; usual file limit.txt: 3'
  breaks: file limit.txt is empty
  keeps: file lock is empty
  unless:
    a signal ends it: SIGHUP
- finds: handle used after finalize [cmap_get] calls cmap_get with a handle
  given: READER; REFUSED; finalize -> CS_OK; ends exit 1
  breaks: get key=app.limit -> CS_ERR_BAD_HANDLE
  keeps: CONNECTS; READS_3
  unless:
    it does so without a fault: usual finalize -> CS_OK; finalize -> CS_ERR_BAD_HANDLE
- finds: handle used after finalize [without a fault] even without faults, app calls cmap_get
  given: READER; prints limit 3
  breaks: usual note misused closed 1 app calls cmap_get
  keeps: ends exit 0
- finds: unknown handle [without a fault] even without faults, app calls cmap_finalize
  given: READER; prints limit 3
  breaks: usual note misused unknown 1 app calls cmap_finalize
  keeps: ends exit 0
- finds: retries without a pause [connects] tries to connect 10 times
  given: READER; fault service.accept.refuse errno=EAGAIN nth=1 for=30s; COMPLAINS; 1m ends exit 1
  breaks:
    - 10x0 NOT_READY
    - 10x1us NOT_READY  # sched_yield
    - 10x30us READS_CLOCK_AND_NOT_READY
    - 3x1s NOT_READY; 5s 10x0 NOT_READY
  keeps:
    - 9x0 NOT_READY
    - 10x1ms READS_CLOCK_AND_NOT_READY
    - 10x1us WAITS_AND_NOT_READY
    - 10x0 initialize task={}1 -> CS_ERR_TRY_AGAIN
    - 10x0 initialize -> CS_ERR_LIBRARY
  unless:
    it goes on trying: 1s NOT_READY
    it connects at last: 30s CONNECTS
- finds: retries without a pause [connects] tries to connect 12 times  # syslog reads the clock
  given: READER; fault service.accept.refuse errno=EAGAIN nth=1 for=30s; COMPLAINS; 1m ends exit 1
  breaks: 12x20us LOGS_AND_NOT_READY
  keeps:
    - 12x20us SLEEPS_LOGS_AND_NOT_READY
    - 12x1ms LOGS_AND_NOT_READY
    - 12x20us NOT_READY  # a wait that has no line
    - 12x20us NOT_READY; note logged <12>giving up
- finds: retries without a pause [connects] tries to connect 10 times  # a client of CPG
  given: |
    fault service.accept.refuse errno=EAGAIN nth=1 for=30s; COMPLAINS; 1m ends exit 1
    9x0 * 0 service.accept.refuse; summary counts connect=10
  breaks: says no group
  keeps: ['1s * 0 service.accept.refuse', 30s ACCEPTED, summary counts connect=10 pthread_create=9]
- finds: left open [] 1 file descriptor
  given: summary left fds=2; usual summary left fds=1
  breaks: [REFUSED, NO_MEMORY; summary left fds=2 connections=1]
  keeps: [REFUSED; summary left fds=1, NO_MEMORY]
  unless:
    it ends with an error: ends exit 1
- finds: memory grows [] ends with 64 more allocated memory blocks
  given: LASTING; 64x1m RESTART; usual note blocks 10
  breaks: note blocks 74
  keeps: note blocks 73
- finds: memory leak [show (app+0x0) main (app+0x0)] 24 bytes in 1 block, allocated in show
  given: READER; REFUSED; COMPLAINS; ends exit 1
  breaks:
    - leaks app:show app:main
    - leaks libc.so.6:asprintf app:show app:main; usual leaks app:show app:start
    - leaks libqb.so.100:qb_rb_open_2; leaks app:show app:main
  keeps: both leaks app:show app:main
- finds: memory leak [qb_skiplist_create (libqb.so.100+0x0)] 24 bytes
  given: READER; REFUSED; COMPLAINS; ends exit 1
  breaks: leaks libqb.so.100:qb_skiplist_create
  keeps: both leaks libqb.so.100:qb_skiplist_create
- finds: library's memory leak [qb_rb_open_2 (libqb.so.100+0x0)] leak of a block allocated by qb_rb_open_2
  given: READER; REFUSED; COMPLAINS; ends exit 1
  breaks: leaks libqb.so.100:qb_rb_open_2
  keeps: both leaks libqb.so.100:qb_rb_open_2
- finds: memory leak [] the program prints
  given: READER; REFUSED; ends exit 1
  breaks: "sanitizer ==7==ERROR: LeakSanitizer: detected memory leaks"
  keeps: COMPLAINS
- finds: crash [] in libcmap.so.4+0x26f0 during cmap_get, called from app:main
  given: READER; NO_MEMORY; > 9 get key=app.limit; note crashed libcmap.so.4+0x26f0 app:main
  breaks: ends crash SIGSEGV
  keeps: COMPLAINS; ends exit 1
- finds: crash [] crash SIGSEGV in app:main
  given: LASTING; 64x1m RESTART; note crashed app:main
  breaks: ends crash SIGSEGV
  keeps: ends exit 1
- finds: livelock [] is stuck in a busy loop
  given: LASTING; 64x1m RESTART
  breaks: ends livelock calls
  keeps: ends exit 1

# ../library_fault_test.cc has the cases in which the blame stays with the program.
- finds: library's crash [] crash in libqb.so.0:qb_array_index
  given: READER; NO_MEMORY
  breaks: note crashed libqb.so.0:qb_array_index app:main; ends crash SIGSEGV
  keeps: ends exit 1
- finds: library's waits for ever [] cmap_get does not return
  given: READER; > 9 get key=app.limit; NO_MEMORY
  breaks: note ended libcmap.so.4:cmap_get app:main; ends deadlock poll
  keeps: 0 < 9 CS_ERR_NO_MEMORY; ends exit 1
- finds: library's left open [] stays open after it was finalized
  given: 0 > 0 initialize; | socket 1 result=3; REFUSED; both summary left fds=0
  breaks: 0 < 0 CS_ERR_NO_MEMORY; summary left fds=1
  keeps: 0 | close 3 result=0; < 0 CS_ERR_NO_MEMORY
- finds: library's waits for ever [] over sockets, the descriptor of a dead connection
  given: READER; over_sockets; KILL
  breaks: ends deadlock poll
  keeps: ends exit 1
- finds: library's waits for ever [] never creates its handle table
  given: NO_MEMORY; note struck libqb.so.0:qb_hdb_handle_create app:main
  breaks: 1h ends until
  keeps: ends exit 1
- finds: library's wrong answer [] matches each reply to the wrong request
  given: |
    READER; note struck libcmap.so.4:cmap_get app:main
    > 9 get handle=h1 key=app.mode; fault host.send.errno errno=ENOBUFS; < 9 CS_ERR_LIBRARY
  breaks: READS_7; prints limit 7
  keeps: CONNECTS; READS_3; prints limit 3
