// The interposed calls: functions of the C library that the virtual host carries out for client
// code. They touch descriptors, shared memory, time, processes, signals or threads.
//
//   INTERPOSED(HOW, FUNCTION, ...)
//
// A row gives the function its definition (interposed.cc), the pointer to the C library's own one
// (real_calls.h), and its place among the names that cmapsim knows (imports.h). So a new plain call
// is one row, and a function that carries it out on the virtual host. That function takes the host,
// and then the parameters of the C library's function. HOW says what the definition does:
//
//   OnDescriptor  (parameters), host's function          the first parameter is a descriptor
//   OnHost        (parameters), traced, host's function  `traced` is in the trace's line
//   OnSimulated   (parameters), traced, host's function  not counted beside a real service
//   OnThreads     (parameters), host's function          returns its error, leaves errno alone
//   Uncounted     (parameters), host's function          no plan can break it
//   AsClient      (parameters), host's function          likewise; it runs as client code
//   Ignored       (parameters)                           does nothing on the virtual host
//   Calls         (parameters), expression               made of other interposed calls
//   SameAs        other function                         another name of that function
//   ByHand                                               interpose_*.cc defines it
//   Composed                                             likewise; never calls the C library's own
//
// The host's function returns -errno if it fails. With OnThreads it returns the errno, and with
// AsClient what the C library's function returns. Code of the harness gets the C library's
// function. interpose.h says more.

// Sockets.
INTERPOSED(OnDescriptor, connect, (fd, address, size), ConnectSocket)
INTERPOSED(OnDescriptor, bind, (fd, address, size), BindSocket)
INTERPOSED(OnDescriptor, listen, (fd, backlog), ListenAt)
INTERPOSED(OnDescriptor, accept4, (fd, address, size, flags), AcceptConnection)
INTERPOSED(OnDescriptor, getsockname, (fd, address, size), SocketName)
INTERPOSED(OnDescriptor, getpeername, (fd, address, size), PeerName)
INTERPOSED(OnDescriptor, getsockopt, (fd, level, option, value, size), GetSocketOption)
INTERPOSED(OnDescriptor, setsockopt, (fd, level, option, value, size), SetSocketOption)
INTERPOSED(OnDescriptor, shutdown, (fd, how), ShutdownSocket)
INTERPOSED(OnHost, socketpair, (domain, type, protocol, fds), type, OpenSocketPair)
INTERPOSED(Calls, accept, (fd, address, size), accept4(fd, address, size, 0))
INTERPOSED(SameAs, __connect, connect)
// A program has real sockets too.
INTERPOSED(ByHand, socket)

// Reading and writing: a fault can cut them short.
INTERPOSED(ByHand, send)
INTERPOSED(ByHand, sendto)
INTERPOSED(ByHand, sendmsg)
INTERPOSED(ByHand, write)
INTERPOSED(ByHand, writev)
INTERPOSED(ByHand, recv)
INTERPOSED(ByHand, recvfrom)
INTERPOSED(ByHand, recvmsg)
INTERPOSED(ByHand, read)
INTERPOSED(ByHand, readv)
INTERPOSED(Composed, __recv_chk)
INTERPOSED(Composed, __recvfrom_chk)
INTERPOSED(Composed, __read_chk)
INTERPOSED(SameAs, __send, send)
INTERPOSED(SameAs, __read, read)
INTERPOSED(SameAs, __write, write)

// Other descriptors.
INTERPOSED(OnDescriptor, dup, (fd), DuplicateDescriptor)
INTERPOSED(OnHost, pipe, (fds), 0, OpenPipe)
INTERPOSED(OnHost, pipe2, (fds, flags), flags, OpenPipe)
INTERPOSED(OnHost, eventfd, (count, flags), flags, OpenEventCounter)
INTERPOSED(OnHost, timerfd_create, (clock, flags), clock, OpenTimer)
INTERPOSED(OnDescriptor, timerfd_settime, (fd, flags, value, old), SetTimer)
INTERPOSED(OnDescriptor, timerfd_gettime, (fd, value), GetTimer)
INTERPOSED(OnHost, signalfd, (fd, mask, flags), fd, OpenSignalFile)
INTERPOSED(Uncounted, close_range, (first, last, flags), CloseRange)
INTERPOSED(Calls, closefrom, (least),
           void(close_range(static_cast<unsigned>(std::max(least, 0)), ~0U, 0)))
INTERPOSED(SameAs, __pipe, pipe)
// Either of the two descriptors can be virtual.
INTERPOSED(ByHand, dup2)
INTERPOSED(ByHand, dup3)
INTERPOSED(SameAs, __dup2, dup2)
// Closes the descriptor even if a fault makes the call fail, as Linux does.
INTERPOSED(ByHand, close)
INTERPOSED(SameAs, __close, close)
// The type of the last argument depends on the command.
INTERPOSED(ByHand, fcntl)
INTERPOSED(ByHand, ioctl)
INTERPOSED(SameAs, fcntl64, fcntl)
INTERPOSED(SameAs, __fcntl, fcntl)
// These call read and write.
INTERPOSED(ByHand, eventfd_read)
INTERPOSED(ByHand, eventfd_write)

// Waiting for descriptors: a fault can report them as ready, and the trace lists them all.
INTERPOSED(ByHand, poll)
INTERPOSED(ByHand, ppoll)
INTERPOSED(ByHand, select)
INTERPOSED(ByHand, pselect)
INTERPOSED(ByHand, epoll_wait)
INTERPOSED(ByHand, epoll_pwait)
INTERPOSED(ByHand, epoll_pwait2)
INTERPOSED(Composed, __poll_chk)
INTERPOSED(Composed, __ppoll_chk)
INTERPOSED(SameAs, __poll, poll)
INTERPOSED(SameAs, __select, select)
INTERPOSED(OnHost, epoll_create, (size), size, OpenSizedEpoll)
INTERPOSED(OnHost, epoll_create1, (flags), flags, OpenEpoll)
INTERPOSED(OnDescriptor, epoll_ctl, (epoll, operation, fd, event), ControlEpoll)

// Paths: the path decides whether the virtual host carries out the call (interpose_paths.h).
INTERPOSED(ByHand, open)
INTERPOSED(SameAs, open64, open)
INTERPOSED(SameAs, __open, open)
INTERPOSED(SameAs, __open64, open)
INTERPOSED(SameAs, __open_2, open)
INTERPOSED(SameAs, __open64_2, open)
INTERPOSED(ByHand, openat)
INTERPOSED(SameAs, openat64, openat)
INTERPOSED(SameAs, __openat_2, openat)
INTERPOSED(SameAs, __openat64_2, openat)
INTERPOSED(Calls, creat, (path, mode), open(path, O_CREAT | O_WRONLY | O_TRUNC, mode))
INTERPOSED(SameAs, creat64, creat)
INTERPOSED(ByHand, mkostemps)
INTERPOSED(SameAs, mkostemps64, mkostemps)
INTERPOSED(Calls, mkostemp, (path, flags), mkostemps(path, 0, flags))
INTERPOSED(SameAs, mkostemp64, mkostemp)
INTERPOSED(Calls, mkstemp, (path), mkostemps(path, 0, 0))
INTERPOSED(SameAs, mkstemp64, mkstemp)
INTERPOSED(Calls, mkstemps, (path, suffix), mkostemps(path, suffix, 0))
INTERPOSED(SameAs, mkstemps64, mkstemps)
INTERPOSED(ByHand, mkdtemp)
INTERPOSED(Calls, mkdir, (path, mode), mkdirat(AT_FDCWD, path, mode))
INTERPOSED(ByHand, mkdirat)
INTERPOSED(ByHand, stat)
INTERPOSED(SameAs, stat64, stat)
INTERPOSED(Composed, __xstat)
INTERPOSED(SameAs, __xstat64, __xstat)
INTERPOSED(Calls, lstat, (path, out), fstatat(AT_FDCWD, path, out, AT_SYMLINK_NOFOLLOW))
INTERPOSED(SameAs, lstat64, lstat)
INTERPOSED(Composed, __lxstat)
INTERPOSED(SameAs, __lxstat64, __lxstat)
INTERPOSED(ByHand, fstatat)
INTERPOSED(SameAs, fstatat64, fstatat)
INTERPOSED(Composed, __fxstatat)
INTERPOSED(SameAs, __fxstatat64, __fxstatat)
INTERPOSED(ByHand, statx)
INTERPOSED(Calls, access, (path, mode), faccessat(AT_FDCWD, path, mode, 0))
INTERPOSED(Calls, eaccess, (path, mode), faccessat(AT_FDCWD, path, mode, AT_EACCESS))
INTERPOSED(SameAs, euidaccess, eaccess)
INTERPOSED(ByHand, faccessat)
INTERPOSED(ByHand, truncate)
INTERPOSED(SameAs, truncate64, truncate)
INTERPOSED(Calls, unlink, (path), unlinkat(AT_FDCWD, path, 0))
INTERPOSED(ByHand, unlinkat)
INTERPOSED(Composed, rmdir)
INTERPOSED(ByHand, remove)
INTERPOSED(Calls, rename, (from, to), renameat2(AT_FDCWD, from, AT_FDCWD, to, 0))
INTERPOSED(Calls, renameat, (from_at, from, at, to), renameat2(from_at, from, at, to, 0))
INTERPOSED(ByHand, renameat2)
INTERPOSED(Calls, chmod, (path, mode), fchmodat(AT_FDCWD, path, mode, 0))
INTERPOSED(ByHand, fchmodat)
INTERPOSED(ByHand, fchmod)
INTERPOSED(Calls, chown, (path, uid, gid), fchownat(AT_FDCWD, path, uid, gid, 0))
INTERPOSED(Calls, lchown, (path, uid, gid), fchownat(AT_FDCWD, path, uid, gid, AT_SYMLINK_NOFOLLOW))
INTERPOSED(ByHand, fchownat)
INTERPOSED(ByHand, fchown)

// Folders: a stream belongs to the virtual host or to the C library.
INTERPOSED(ByHand, opendir)
INTERPOSED(ByHand, fdopendir)
INTERPOSED(ByHand, readdir)
INTERPOSED(SameAs, readdir64, readdir)
// The C library's header marks it as deprecated.
INTERPOSED(Composed, readdir_r)
INTERPOSED(SameAs, readdir64_r, readdir_r)
INTERPOSED(ByHand, closedir)
INTERPOSED(ByHand, rewinddir)
INTERPOSED(ByHand, telldir)
INTERPOSED(ByHand, seekdir)
INTERPOSED(ByHand, dirfd)
INTERPOSED(ByHand, scandir)
INTERPOSED(SameAs, scandir64, scandir)

// Files and mappings.
INTERPOSED(OnDescriptor, lseek, (fd, offset, whence), SeekInFile)
INTERPOSED(SameAs, lseek64, lseek)
INTERPOSED(SameAs, llseek, lseek)
INTERPOSED(SameAs, __lseek, lseek)
INTERPOSED(OnDescriptor, ftruncate, (fd, size), TruncateFile)
INTERPOSED(SameAs, ftruncate64, ftruncate)
INTERPOSED(OnHost, munmap, (address, size), size, UnmapMemory)
// A program sees times of its virtual clock, even for real files.
INTERPOSED(ByHand, fstat)
INTERPOSED(SameAs, fstat64, fstat)
INTERPOSED(Composed, __fxstat)
INTERPOSED(SameAs, __fxstat64, __fxstat)
// Returns the error and leaves errno alone.
INTERPOSED(ByHand, posix_fallocate)
INTERPOSED(SameAs, posix_fallocate64, posix_fallocate)
// Writes its own trace line, because no line may contain an address.
INTERPOSED(ByHand, mmap)
INTERPOSED(SameAs, mmap64, mmap)

// Memory: it comes from the arena. Before main it comes from the C library's allocator.
INTERPOSED(Composed, malloc)
INTERPOSED(Composed, calloc)
INTERPOSED(Composed, realloc)
INTERPOSED(Composed, free)
INTERPOSED(Composed, memalign)
INTERPOSED(Composed, aligned_alloc)
INTERPOSED(Composed, posix_memalign)
INTERPOSED(Composed, malloc_usable_size)

// Semaphores.
INTERPOSED(OnHost, sem_init, (semaphore, shared, value), value, InitSemaphore)
INTERPOSED(OnHost, sem_destroy, (semaphore), 0, DestroySemaphore)
INTERPOSED(OnHost, sem_post, (semaphore), ValueOf(semaphore), PostSemaphore)
INTERPOSED(OnHost, sem_getvalue, (semaphore, value), ValueOf(semaphore), GetSemaphoreValue)
// A real process may post the semaphore during the wait.
INTERPOSED(ByHand, sem_wait)
INTERPOSED(ByHand, sem_trywait)
INTERPOSED(ByHand, sem_timedwait)
INTERPOSED(ByHand, sem_clockwait)

// Threads.
INTERPOSED(ByHand, pthread_create)
INTERPOSED(OnThreads, pthread_join, (thread, result), JoinThread)
INTERPOSED(OnThreads, pthread_clockjoin_np, (thread, result, clock, until), JoinThread)
INTERPOSED(Calls, pthread_timedjoin_np, (thread, result, until),
           pthread_clockjoin_np(thread, result, CLOCK_REALTIME, until))
INTERPOSED(AsClient, pthread_detach, (thread), DetachThread)
INTERPOSED(AsClient, pthread_cancel, (thread), CancelThread)
INTERPOSED(AsClient, pthread_setcancelstate, (state, old), SetCancelState)
INTERPOSED(AsClient, pthread_setcanceltype, (type, old), SetCancelType)
INTERPOSED(AsClient, pthread_testcancel, (), TestCancel)
INTERPOSED(AsClient, pthread_once, (once, run), RunOnce)
INTERPOSED(SameAs, __pthread_once, pthread_once)
INTERPOSED(AsClient, sched_yield, (), YieldTurn)
INTERPOSED(SameAs, __sched_yield, sched_yield)
// Never waits.
INTERPOSED(ByHand, pthread_tryjoin_np)
// Does not return.
INTERPOSED(ByHand, pthread_exit)

// Locks and conditions.
INTERPOSED(OnThreads, pthread_mutex_lock, (mutex), LockMutex)
INTERPOSED(OnThreads, pthread_mutex_trylock, (mutex), TryMutex)
INTERPOSED(OnThreads, pthread_mutex_clocklock, (mutex, clock, until), LockMutex)
INTERPOSED(OnThreads, pthread_mutex_unlock, (mutex), UnlockMutex)
INTERPOSED(SameAs, __pthread_mutex_lock, pthread_mutex_lock)
INTERPOSED(SameAs, __pthread_mutex_trylock, pthread_mutex_trylock)
INTERPOSED(SameAs, __pthread_mutex_unlock, pthread_mutex_unlock)
INTERPOSED(OnThreads, pthread_cond_wait, (condition, mutex), WaitForCondition)
INTERPOSED(OnThreads, pthread_cond_clockwait, (condition, mutex, clock, until), WaitForCondition)
INTERPOSED(OnThreads, pthread_cond_signal, (condition), SignalCondition)
INTERPOSED(OnThreads, pthread_cond_broadcast, (condition), BroadcastCondition)
INTERPOSED(OnThreads, pthread_rwlock_rdlock, (lock), LockToRead)
INTERPOSED(OnThreads, pthread_rwlock_clockrdlock, (lock, clock, until), LockToRead)
INTERPOSED(OnThreads, pthread_rwlock_wrlock, (lock), LockToWrite)
INTERPOSED(OnThreads, pthread_rwlock_clockwrlock, (lock, clock, until), LockToWrite)
INTERPOSED(OnThreads, pthread_rwlock_unlock, (lock), UnlockReadWrite)
INTERPOSED(SameAs, __pthread_rwlock_rdlock, pthread_rwlock_rdlock)
INTERPOSED(SameAs, __pthread_rwlock_wrlock, pthread_rwlock_wrlock)
INTERPOSED(SameAs, __pthread_rwlock_unlock, pthread_rwlock_unlock)
INTERPOSED(ByHand, pthread_rwlock_tryrdlock)
INTERPOSED(ByHand, pthread_rwlock_trywrlock)
INTERPOSED(SameAs, __pthread_rwlock_tryrdlock, pthread_rwlock_tryrdlock)
INTERPOSED(SameAs, __pthread_rwlock_trywrlock, pthread_rwlock_trywrlock)
INTERPOSED(Calls, pthread_rwlock_timedrdlock, (lock, until),
           pthread_rwlock_clockrdlock(lock, CLOCK_REALTIME, until))
INTERPOSED(Calls, pthread_rwlock_timedwrlock, (lock, until),
           pthread_rwlock_clockwrlock(lock, CLOCK_REALTIME, until))
// In a world it must let the owner run.
INTERPOSED(ByHand, pthread_spin_lock)
INTERPOSED(ByHand, pthread_spin_trylock)
INTERPOSED(ByHand, pthread_spin_unlock)
INTERPOSED(OnThreads, pthread_barrier_wait, (barrier), WaitAtBarrier)
// Beside a real service these are not counted. The variants with a clock parameter are.
INTERPOSED(ByHand, pthread_mutex_timedlock)
INTERPOSED(ByHand, pthread_cond_timedwait)

// Thread-specific data: a sanitizer calls these functions before any code of cmapsim can run.
INTERPOSED(ByHand, pthread_key_create)
INTERPOSED(ByHand, pthread_key_delete)
INTERPOSED(ByHand, pthread_setspecific)
INTERPOSED(ByHand, pthread_getspecific)
INTERPOSED(SameAs, __pthread_key_create, pthread_key_create)
INTERPOSED(SameAs, __pthread_setspecific, pthread_setspecific)
INTERPOSED(SameAs, __pthread_getspecific, pthread_getspecific)
INTERPOSED(ByHand, pthread_getattr_np)
INTERPOSED(Composed, __cxa_thread_atexit_impl)

// Threads of C11, which have their own error codes.
INTERPOSED(Composed, thrd_create)
INTERPOSED(Composed, thrd_join)
INTERPOSED(Calls, thrd_detach, (thread), ToC11(pthread_detach(thread)))
INTERPOSED(Composed, thrd_exit)
INTERPOSED(Composed, thrd_sleep)
INTERPOSED(SameAs, thrd_yield, sched_yield)
INTERPOSED(Calls, mtx_lock, (mutex), ToC11(pthread_mutex_lock(Of(mutex))))
INTERPOSED(Calls, mtx_trylock, (mutex), ToC11(pthread_mutex_trylock(Of(mutex))))
INTERPOSED(Calls, mtx_timedlock, (mutex, until), ToC11(pthread_mutex_timedlock(Of(mutex), until)))
INTERPOSED(Calls, mtx_unlock, (mutex), ToC11(pthread_mutex_unlock(Of(mutex))))
INTERPOSED(Calls, cnd_signal, (condition), ToC11(pthread_cond_signal(Of(condition))))
INTERPOSED(Calls, cnd_broadcast, (condition), ToC11(pthread_cond_broadcast(Of(condition))))
INTERPOSED(Calls, cnd_wait, (condition, mutex), ToC11(pthread_cond_wait(Of(condition), Of(mutex))))
INTERPOSED(Calls, cnd_timedwait, (condition, mutex, until),
           ToC11(pthread_cond_timedwait(Of(condition), Of(mutex), until)))
INTERPOSED(SameAs, call_once, pthread_once)
INTERPOSED(Calls, tss_create, (key, destructor), ToC11(pthread_key_create(key, destructor)))
INTERPOSED(SameAs, tss_delete, pthread_key_delete)
INTERPOSED(SameAs, tss_get, pthread_getspecific)
INTERPOSED(Calls, tss_set, (key, value), ToC11(pthread_setspecific(key, value)))

// Signals.
INTERPOSED(OnSimulated, sigaction, (signal, action, old), signal, SetSignalAction)
INTERPOSED(SameAs, __sigaction, sigaction)
INTERPOSED(OnSimulated, sigprocmask, (how, set, old), how, SetBlockedSignals)
INTERPOSED(OnSimulated, sigtimedwait, (set, info, timeout), NanosOf(timeout), AwaitSignal)
INTERPOSED(OnSimulated, sigwaitinfo, (set, info), 0, AwaitSignal)
INTERPOSED(OnSimulated, setitimer, (which, value, old), which, SetIntervalTimer)
INTERPOSED(AsClient, sigpending, (set), GetPendingSignals)
INTERPOSED(OnSimulated, getitimer, (which, value), which, GetIntervalTimer)
// Variants of the calls above with another result.
INTERPOSED(ByHand, signal)
INTERPOSED(SameAs, bsd_signal, signal)
INTERPOSED(SameAs, ssignal, signal)
INTERPOSED(ByHand, pthread_sigmask)
INTERPOSED(ByHand, raise)
INTERPOSED(SameAs, gsignal, raise)
// What `signal` is where a program asks for strict C or X/Open, and calls of System V and BSD.
INTERPOSED(Composed, __sysv_signal)
INTERPOSED(SameAs, sysv_signal, __sysv_signal)
INTERPOSED(Composed, sigset)
INTERPOSED(Composed, sighold)
INTERPOSED(Composed, sigrelse)
INTERPOSED(Composed, sigignore)
INTERPOSED(Composed, siginterrupt)
INTERPOSED(Composed, sigblock)
INTERPOSED(Composed, sigsetmask)
INTERPOSED(Composed, siggetmask)
INTERPOSED(Composed, __sigpause)
INTERPOSED(Composed, __xpg_sigpause)
INTERPOSED(Composed, sigpause)
INTERPOSED(Composed, ualarm)
// No fault makes these fail.
INTERPOSED(ByHand, pause)
INTERPOSED(ByHand, sigsuspend)
INTERPOSED(SameAs, __sigsuspend, sigsuspend)
INTERPOSED(ByHand, alarm)
// Return the error and leave errno alone.
INTERPOSED(ByHand, pthread_kill)
INTERPOSED(ByHand, sigwait)

// Timers.
INTERPOSED(Uncounted, timer_create, (clock, event, timer), CreatePosixTimer)
INTERPOSED(Uncounted, timer_settime, (timer, flags, value, old), SetPosixTimer)
INTERPOSED(Uncounted, timer_gettime, (timer, value), GetPosixTimer)
INTERPOSED(Uncounted, timer_getoverrun, (timer), GetOverrun)
INTERPOSED(Uncounted, timer_delete, (timer), DeletePosixTimer)

// Time. Faults set the clock beside a real service too.
INTERPOSED(ByHand, clock_gettime)
INTERPOSED(Composed, gettimeofday)
INTERPOSED(SameAs, __gettimeofday, gettimeofday)
INTERPOSED(ByHand, time)
INTERPOSED(AsClient, clock_getres, (clock, resolution), GetResolution)
// These read the clocks of clock_gettime, and count as clock_gettime.
INTERPOSED(ByHand, timespec_get)
INTERPOSED(ByHand, clock)
INTERPOSED(ByHand, times)
// Each of these returns the rest of an interrupted sleep in its own way.
INTERPOSED(ByHand, nanosleep)
INTERPOSED(SameAs, __nanosleep, nanosleep)
INTERPOSED(ByHand, clock_nanosleep)
INTERPOSED(ByHand, usleep)
INTERPOSED(ByHand, sleep)

// Processes: they are real, so the kernel gets their descriptors and signals.
INTERPOSED(AsClient, getpid, (), GetClientPid)
INTERPOSED(SameAs, __getpid, getpid)
INTERPOSED(OnHost, kill, (process, signal), signal, SendSignal)
INTERPOSED(Composed, killpg)
INTERPOSED(ByHand, fork)
INTERPOSED(SameAs, __fork, fork)
// A child of vfork may do less than a child of fork, so fork serves both.
INTERPOSED(SameAs, vfork, fork)
INTERPOSED(SameAs, __vfork, fork)
INTERPOSED(ByHand, posix_spawn)
INTERPOSED(ByHand, posix_spawnp)
INTERPOSED(Calls, wait, (status), waitpid(-1, status, 0))
INTERPOSED(SameAs, __wait, wait)
INTERPOSED(ByHand, waitpid)
INTERPOSED(SameAs, __waitpid, waitpid)
INTERPOSED(Calls, wait3, (status, options, usage), wait4(-1, status, options, usage))
INTERPOSED(ByHand, wait4)
INTERPOSED(ByHand, waitid)

// Random numbers: the plan's seed is the only source.
INTERPOSED(AsClient, random, (), DrawLong)
INTERPOSED(AsClient, rand, (), DrawInt)
INTERPOSED(AsClient, getrandom, (out, size, flags), DrawBytes)
INTERPOSED(AsClient, getentropy, (out, size), DrawEntropy)
INTERPOSED(AsClient, arc4random, (), DrawWord)
INTERPOSED(AsClient, arc4random_buf, (out, size), DrawBytes)
INTERPOSED(AsClient, arc4random_uniform, (bound), DrawBelow)
INTERPOSED(Ignored, srandom, (seed))
INTERPOSED(Ignored, srand, (seed))

// Logging.
INTERPOSED(Ignored, openlog, (name, options, facility))
INTERPOSED(Ignored, closelog, ())
// These take a variable list of arguments.
INTERPOSED(Composed, vsyslog)
INTERPOSED(Composed, __vsyslog_chk)
INTERPOSED(Composed, syslog)
INTERPOSED(Composed, __syslog_chk)

// These end the run.
INTERPOSED(ByHand, exit)
INTERPOSED(ByHand, _exit)
INTERPOSED(SameAs, _Exit, _exit)
INTERPOSED(ByHand, quick_exit)
