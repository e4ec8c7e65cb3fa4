// The calls of client code that are counted and subject to faults, and then are real: those of a
// client beside a real service (live_client.h), and of a program in a world (world_client.h).
//
//   COUNTED(HOW, FUNCTION, (parameters), ...)
//
// A row gives the function its definition (rows.cc), and the pointer to the C library's own one
// (real_calls.h). HOW says when the call counts, and what else the row has:
//
//   Always        traced         `traced` is in the trace's line
//   Plain                        likewise, and the line has only the result
//   OnDescriptor                 the first parameter; in a world only if IsCounted
//   Writes                       likewise, and a fault can lower the parameter `size`
//   Reads         flags          likewise, with the flags of recv(2)
//   OnPath        directory, path   if that is a virtual path
//   OnThreads                    always; it returns its error, and leaves errno alone
//   InWorld       failed         only in a world; `failed` is the result if a fault is injected
//   ErrorInWorld                 only in a world; it returns its error
//   Works                        never, but in a world it takes time: a program may call it again
//                                and again until another thread has done something
//   ByHand                       without parameters: a source in this directory defines it

// Sockets.
COUNTED(ByHand, socket)
COUNTED(Always, socketpair, (domain, type, protocol, fds), type)
COUNTED(OnDescriptor, connect, (fd, address, size))
COUNTED(OnDescriptor, bind, (fd, address, size))
COUNTED(OnDescriptor, listen, (fd, backlog))
COUNTED(OnDescriptor, accept4, (fd, address, size, flags))
COUNTED(OnDescriptor, getsockname, (fd, address, size))
COUNTED(OnDescriptor, getpeername, (fd, address, size))
COUNTED(OnDescriptor, getsockopt, (fd, level, option, value, size))
COUNTED(OnDescriptor, setsockopt, (fd, level, option, value, size))
COUNTED(OnDescriptor, shutdown, (fd, how))

// Reading and writing.
COUNTED(Writes, send, (fd, bytes, size, flags))
COUNTED(Writes, sendto, (fd, bytes, size, flags, address, length))
COUNTED(Writes, write, (fd, bytes, size))
COUNTED(Reads, recvfrom, (fd, out, size, flags, address, length), flags)
COUNTED(Reads, read, (fd, out, size), 0)
COUNTED(ByHand, recv)
COUNTED(ByHand, sendmsg)
COUNTED(ByHand, writev)
COUNTED(ByHand, recvmsg)
COUNTED(ByHand, readv)

// Other descriptors.
COUNTED(ByHand, pipe)
COUNTED(Always, pipe2, (fds, flags), flags)
COUNTED(Always, eventfd, (count, flags), flags)
COUNTED(Always, signalfd, (fd, mask, flags), fd)
COUNTED(Always, timerfd_create, (clock, flags), clock)
COUNTED(OnDescriptor, timerfd_settime, (fd, flags, value, old))
COUNTED(OnDescriptor, timerfd_gettime, (fd, value))
COUNTED(OnDescriptor, dup, (fd))
COUNTED(ByHand, dup2)
COUNTED(ByHand, dup3)
COUNTED(ByHand, close)
COUNTED(ByHand, fcntl)
COUNTED(ByHand, ioctl)

// Waiting for descriptors.
COUNTED(ByHand, select)
COUNTED(ByHand, pselect)
COUNTED(Always, epoll_create, (size), size)
COUNTED(Always, epoll_create1, (flags), flags)
COUNTED(OnDescriptor, epoll_ctl, (epoll, operation, fd, event))
COUNTED(ByHand, poll)
COUNTED(ByHand, ppoll)
COUNTED(ByHand, epoll_wait)
COUNTED(ByHand, epoll_pwait)
COUNTED(ByHand, epoll_pwait2)

// Paths and directories.
COUNTED(OnPath, faccessat, (directory, path, mode, flags), directory, path)
COUNTED(OnPath, truncate, (path, size), AT_FDCWD, path)
COUNTED(OnPath, unlinkat, (directory, path, flags), directory, path)
COUNTED(OnPath, rmdir, (path), AT_FDCWD, path)
COUNTED(OnPath, mkdirat, (directory, path, mode), directory, path)
COUNTED(OnPath, fchmodat, (directory, path, mode, flags), directory, path)
COUNTED(OnPath, fchownat, (directory, path, user, group, flags), directory, path)
COUNTED(ByHand, openat)
COUNTED(ByHand, fstatat)
COUNTED(ByHand, renameat2)
COUNTED(ByHand, opendir)
COUNTED(ByHand, fdopendir)
COUNTED(ByHand, readdir)
COUNTED(ByHand, closedir)

// Files and memory.
COUNTED(OnDescriptor, fstat, (fd, out))
COUNTED(OnDescriptor, fchmod, (fd, mode))
COUNTED(OnDescriptor, fchown, (fd, user, group))
COUNTED(OnDescriptor, lseek, (fd, offset, whence))
COUNTED(OnDescriptor, ftruncate, (fd, size))
COUNTED(Always, munmap, (address, size), size)
COUNTED(ByHand, posix_fallocate)
COUNTED(ByHand, mmap)
COUNTED(ByHand, malloc)
COUNTED(ByHand, calloc)
COUNTED(ByHand, realloc)
COUNTED(ByHand, memalign)
COUNTED(ByHand, free)

// Semaphores.
COUNTED(Always, sem_init, (semaphore, shared, value), value)
COUNTED(Always, sem_destroy, (semaphore), 0)
COUNTED(Always, sem_post, (semaphore), ValueOf(semaphore))
COUNTED(Always, sem_getvalue, (semaphore, value), ValueOf(semaphore))
COUNTED(Plain, sem_wait, (semaphore))
COUNTED(Plain, sem_trywait, (semaphore))
COUNTED(ByHand, sem_timedwait)
COUNTED(ByHand, sem_clockwait)

// Threads, locks and conditions.
COUNTED(ByHand, pthread_create)
COUNTED(OnThreads, pthread_join, (thread, result))
COUNTED(OnThreads, pthread_clockjoin_np, (thread, result, clock, until))
COUNTED(Works, pthread_tryjoin_np, (thread, result))
COUNTED(OnThreads, pthread_mutex_lock, (mutex))
COUNTED(OnThreads, pthread_mutex_trylock, (mutex))
COUNTED(OnThreads, pthread_mutex_clocklock, (mutex, clock, until))
COUNTED(ErrorInWorld, pthread_mutex_timedlock, (mutex, until))
COUNTED(OnThreads, pthread_mutex_unlock, (mutex))
COUNTED(OnThreads, pthread_cond_wait, (condition, mutex))
COUNTED(OnThreads, pthread_cond_clockwait, (condition, mutex, clock, until))
COUNTED(ErrorInWorld, pthread_cond_timedwait, (condition, mutex, until))
COUNTED(OnThreads, pthread_cond_signal, (condition))
COUNTED(OnThreads, pthread_cond_broadcast, (condition))
COUNTED(OnThreads, pthread_rwlock_rdlock, (lock))
COUNTED(OnThreads, pthread_rwlock_clockrdlock, (lock, clock, until))
COUNTED(OnThreads, pthread_rwlock_wrlock, (lock))
COUNTED(OnThreads, pthread_rwlock_clockwrlock, (lock, clock, until))
COUNTED(OnThreads, pthread_rwlock_unlock, (lock))
COUNTED(Works, pthread_rwlock_tryrdlock, (lock))
COUNTED(Works, pthread_rwlock_trywrlock, (lock))
COUNTED(Works, pthread_spin_trylock, (lock))
COUNTED(ByHand, pthread_spin_lock)
COUNTED(ByHand, pthread_spin_unlock)
COUNTED(OnThreads, pthread_barrier_wait, (barrier))

// Signals.
COUNTED(InWorld, sigaction, (number, action, old), -1)
COUNTED(InWorld, signal, (number, handler), SIG_ERR)
COUNTED(InWorld, sigprocmask, (how, set, old), -1)
COUNTED(ErrorInWorld, pthread_sigmask, (how, set, old))
COUNTED(InWorld, sigtimedwait, (set, info, timeout), -1)
COUNTED(InWorld, sigwaitinfo, (set, info), -1)
COUNTED(ErrorInWorld, sigwait, (set, number))
COUNTED(InWorld, sigsuspend, (mask), -1)
COUNTED(InWorld, pause, (), -1)
COUNTED(InWorld, raise, (number), -1)
COUNTED(ErrorInWorld, pthread_kill, (thread, number))
COUNTED(InWorld, alarm, (seconds), 0)
COUNTED(InWorld, setitimer, (which, value, old), -1)
COUNTED(InWorld, getitimer, (which, value), -1)

// Time.
COUNTED(ByHand, clock_gettime)
COUNTED(ByHand, gettimeofday)
COUNTED(ByHand, time)
COUNTED(Always, nanosleep, (duration, left), std::max<Nanos>(TimeoutOf(duration), 0))
COUNTED(Always, usleep, (duration_us), duration_us * kMicrosecond)
COUNTED(Always, sleep, (duration_s), duration_s * kSecond)
COUNTED(ByHand, clock_nanosleep)

// Processes.
COUNTED(Always, kill, (process, number), number)
COUNTED(Plain, fork, ())
COUNTED(ErrorInWorld, posix_spawn, (child, path, actions, attributes, words, variables))
COUNTED(ErrorInWorld, posix_spawnp, (child, file, actions, attributes, words, variables))
COUNTED(ByHand, exit)
