// The interposed calls: functions of the C library that the virtual host carries out for a library.
// They touch descriptors, shared memory, time, signals or threads. Other names for them are in
// sim/calls/composed/composed.inc.
//
//   INTERPOSED(HOW, FUNCTION, (parameters), ..., what the host does)
//
// A row gives the function its definition (rows.cc), the pointer to the C library's own one
// (real_calls.h), and its place among the names that cmapsim knows (imports.h). The last expression
// has `host` and `call` (host_call.h), and is -errno if it fails. carry_out.h declares its
// functions. Code of the harness gets the C library's function. HOW says what else a row has:
//
//   OnHost       traced         `traced` is in the trace's line
//   ErrorOnHost  traced         likewise, but the function returns its error and leaves errno alone
//   OnFile                      `file` is behind the first parameter; a real one passes
//   OnSocket                    likewise, and `file` is a socket
//   OnPath       directory, path   `file` is what the virtual path names; a real one passes
//   ChangesPath  directory, path   likewise, but a real file that exists needs a world
//   OnThreads                   the expression and the result are an errno
//   OwnLine                     the expression looks at faults, and writes the line
//   AsClient                    not counted; the expression is client code, and gives the result
//   World                       without an expression: the plan runs in a world instead
//   WorldIf      condition      likewise, if that holds; otherwise the call passes
//   ByHand                      without parameters: a source in this directory defines it

// Sockets.
INTERPOSED(OnHost, socket, (domain, type, protocol), type, OpenSocket(host, domain, type, protocol))
INTERPOSED(OnSocket, connect, (fd, address, size), ConnectSocket(host, file, address, size))
INTERPOSED(OnSocket, bind, (fd, address, size), BindSocket(host, file, address, size))
INTERPOSED(OnSocket, shutdown, (fd, how), file.Shutdown(how))
INTERPOSED(OnSocket, getsockname, (fd, address, size), GetName(file, address, size))
INTERPOSED(OnSocket, getsockopt, (fd, level, option, value, size), GetOption(host, file, level, option, value, size))
INTERPOSED(OnSocket, setsockopt, (fd, level, option, value, size), SetOption(file, level, option, value, size))
INTERPOSED(World, socketpair, (domain, type, protocol, fds))
INTERPOSED(World, listen, (fd, backlog))
INTERPOSED(World, accept4, (fd, address, size, flags))
INTERPOSED(World, getpeername, (fd, address, size))

// Reading and writing: a fault can cut them short.
INTERPOSED(OnSocket, send, (fd, bytes, size, flags), Send(call, file, bytes, size, flags))
INTERPOSED(OnSocket, sendto, (fd, bytes, size, flags, address, length), address != nullptr ? host.NeedWorld("sendto with an address") : Send(call, file, bytes, size, flags))
INTERPOSED(OnSocket, sendmsg, (fd, message, flags), message->msg_name != nullptr ? host.NeedWorld("sendmsg with an address") : SendParts(call, file, {message->msg_iov, message->msg_iovlen}, flags))
INTERPOSED(OnFile, write, (fd, bytes, size), Send(call, file, bytes, size, 0))
INTERPOSED(OnFile, writev, (fd, parts, count), SendParts(call, file, {parts, static_cast<size_t>(count)}, 0))
INTERPOSED(OnSocket, recv, (fd, out, size, flags), Receive(call, file, out, size, flags))
INTERPOSED(OnSocket, recvfrom, (fd, out, size, flags, address, length), address != nullptr && length != nullptr ? *length = 0 : 0, Receive(call, file, out, size, flags))
INTERPOSED(OnSocket, recvmsg, (fd, message, flags), ReceiveMessage(call, file, *message, flags))
INTERPOSED(ByHand, read)
INTERPOSED(ByHand, readv)
// The C library would give the kernel a number that it does not know.
INTERPOSED(WorldIf, fdopen, (fd, mode), Descriptors::IsVirtual(fd))
INTERPOSED(WorldIf, vdprintf, (fd, format, arguments), Descriptors::IsVirtual(fd))
INTERPOSED(WorldIf, __vdprintf_chk, (fd, flag, format, arguments), Descriptors::IsVirtual(fd))
INTERPOSED(ByHand, dprintf)
INTERPOSED(ByHand, __dprintf_chk)
INTERPOSED(World, splice, (from, from_offset, to, to_offset, size, flags))

// Other descriptors.
INTERPOSED(ByHand, close)
INTERPOSED(ByHand, fcntl)
INTERPOSED(ByHand, ioctl)
INTERPOSED(World, close_range, (first, last, flags))
INTERPOSED(World, dup, (fd))
INTERPOSED(World, dup2, (fd, at))
INTERPOSED(World, dup3, (fd, at, flags))

// The files of event loops.
INTERPOSED(OnHost, pipe, (fds), 0, OpenPipe(host, fds, 0))
INTERPOSED(OnHost, pipe2, (fds, flags), flags, OpenPipe(host, fds, flags))
INTERPOSED(OnHost, eventfd, (count, flags), flags, OpenEventFile(host, count, flags))
INTERPOSED(AsClient, eventfd_read, (fd, count), read(fd, count, sizeof *count) == sizeof *count ? 0 : -1)
INTERPOSED(AsClient, eventfd_write, (fd, count), write(fd, &count, sizeof count) == sizeof count ? 0 : -1)
INTERPOSED(OnHost, signalfd, (fd, mask, flags), fd, OpenSignalFile(host, fd, *mask, flags))
INTERPOSED(OnHost, timerfd_create, (clock, flags), clock, OpenTimer(host, clock, flags))
INTERPOSED(OnFile, timerfd_settime, (fd, flags, value, old), SetTimer(host, file, flags, *value, old))
INTERPOSED(OnFile, timerfd_gettime, (fd, value), GetTimer(file, value))

// Waiting for descriptors: a fault can report them as ready.
INTERPOSED(OwnLine, poll, (fds, count, timeout_ms), Poll(call, {fds, count}, TimeoutOf(timeout_ms), nullptr))
INTERPOSED(OwnLine, ppoll, (fds, count, timeout, mask), Poll(call, {fds, count}, Checked(host, timeout), mask))
INTERPOSED(OnHost, select, (count, read, write, except, timeout), count, Select(call, count, {read, write, except}, timeout))
INTERPOSED(OnHost, pselect, (count, read, write, except, timeout, mask), count, Select(call, count, {read, write, except}, Checked(host, timeout), mask))
INTERPOSED(OnHost, epoll_create, (size), size, size <= 0 ? -EINVAL : OpenEpoll(host, 0))
INTERPOSED(OnHost, epoll_create1, (flags), flags, OpenEpoll(host, flags))
INTERPOSED(OnHost, epoll_ctl, (epoll, operation, fd, event), epoll, ControlEpoll(host, epoll, operation, fd, event))
INTERPOSED(OwnLine, epoll_wait, (fd, events, most, timeout_ms), WaitInEpoll(call, fd, events, most, TimeoutOf(timeout_ms), nullptr))
INTERPOSED(OwnLine, epoll_pwait, (fd, events, most, timeout_ms, mask), WaitInEpoll(call, fd, events, most, TimeoutOf(timeout_ms), mask))
INTERPOSED(World, epoll_pwait2, (fd, events, most, timeout, mask))

// Paths. The virtual host has only what the service makes in /dev/shm.
INTERPOSED(ByHand, openat)
INTERPOSED(ByHand, fstatat)
INTERPOSED(OnPath, faccessat, (directory, path, mode, flags), directory, path, file.Access(mode))
INTERPOSED(ChangesPath, truncate, (path, size), AT_FDCWD, path, file.Truncate(size))
INTERPOSED(ChangesPath, unlinkat, (directory, path, flags), directory, path, flags == AT_REMOVEDIR ? file.RemoveDirectory() : file.Unlink())
INTERPOSED(OnPath, rmdir, (path), AT_FDCWD, path, file.RemoveDirectory())
INTERPOSED(WorldIf, statx, (directory, path, flags, mask, out), IsVirtual(directory, path))
INTERPOSED(WorldIf, remove, (path), IsVirtual(AT_FDCWD, path))
INTERPOSED(World, mkostemps, (path, suffix, flags))
INTERPOSED(WorldIf, mkdtemp, (path), IsVirtual(AT_FDCWD, path))
// Only a world can keep a change from the machine's files.
INTERPOSED(AsClient, fopen, (path, mode), OpenStream(host, path, mode))
INTERPOSED(AsClient, fopen64, (path, mode), OpenStream(host, path, mode))
INTERPOSED(AsClient, fclose, (stream), host.descriptors().ForgetReal(fileno(stream)), Real().fclose(stream))
INTERPOSED(World, freopen, (path, mode, stream))
INTERPOSED(World, freopen64, (path, mode, stream))
INTERPOSED(World, link, (from, to))
INTERPOSED(World, symlink, (target, path))
INTERPOSED(World, mkfifo, (path, mode))
INTERPOSED(World, inotify_init, ())
INTERPOSED(World, inotify_init1, (flags))
INTERPOSED(World, mkdirat, (directory, path, mode))
INTERPOSED(World, renameat2, (from_at, from, at, to, flags))
INTERPOSED(World, fchmodat, (directory, path, mode, flags))
INTERPOSED(WorldIf, fchownat, (directory, path, user, group, flags), IsVirtual(directory, path))
INTERPOSED(ByHand, opendir)
INTERPOSED(ByHand, readdir)
INTERPOSED(ByHand, closedir)
INTERPOSED(AsClient, dirfd, (stream), NumberOf(stream))
INTERPOSED(World, rewinddir, (stream))
INTERPOSED(World, telldir, (stream))
INTERPOSED(World, fdopendir, (fd))
INTERPOSED(World, scandir, (path, entries, choose, compare))

// Files and memory.
INTERPOSED(OnFile, fstat, (fd, out), Stat(host, file, out))
INTERPOSED(OnFile, ftruncate, (fd, size), Resize(file, size, /*only_grows=*/false))
INTERPOSED(ByHand, posix_fallocate)
INTERPOSED(WorldIf, lseek, (fd, offset, whence), Descriptors::IsVirtual(fd))
INTERPOSED(World, fchmod, (fd, mode))
INTERPOSED(WorldIf, fchown, (fd, user, group), Descriptors::IsVirtual(fd))
INTERPOSED(ByHand, mmap)
INTERPOSED(OnHost, munmap, (address, size), size, Unmap(host, address, size))
INTERPOSED(ByHand, malloc)
INTERPOSED(ByHand, calloc)
INTERPOSED(ByHand, realloc)
INTERPOSED(ByHand, free)
INTERPOSED(ByHand, memalign)
INTERPOSED(ByHand, malloc_usable_size)

// Semaphores. Only one task runs at a time, so there is no race.
INTERPOSED(OnHost, sem_init, (semaphore, shared, value), value, *semaphore = {}, Real().sem_init(semaphore, shared, value))
INTERPOSED(OnHost, sem_destroy, (semaphore), 0, 0)
INTERPOSED(OnHost, sem_post, (semaphore), ValueOf(semaphore), ++ValueOf(semaphore), 0)
INTERPOSED(OnHost, sem_getvalue, (semaphore, value), ValueOf(semaphore), *value = ValueOf(semaphore), 0)
INTERPOSED(OwnLine, sem_wait, (semaphore), TakeSemaphore(call, semaphore))
INTERPOSED(OwnLine, sem_trywait, (semaphore), TakeSemaphore(call, semaphore))
INTERPOSED(OwnLine, sem_timedwait, (semaphore, until), TakeSemaphore(call, semaphore, {until}))
INTERPOSED(OwnLine, sem_clockwait, (semaphore, clock, until), TakeSemaphore(call, semaphore, {until, clock}))

// Threads.
INTERPOSED(OnThreads, pthread_create, (thread, attributes, start, argument), CreateThread(host, thread, attributes, start, argument))
INTERPOSED(OnThreads, pthread_join, (thread, result), JoinThread(host, thread, result))
INTERPOSED(OnThreads, pthread_clockjoin_np, (thread, result, clock, until), JoinThread(host, thread, result, {until, clock}))
INTERPOSED(AsClient, pthread_detach, (thread), DetachThread(host, thread))
INTERPOSED(AsClient, pthread_once, (once, run), RunOnce(host, once, run))
INTERPOSED(AsClient, sched_yield, (), YieldTurn(host))
INTERPOSED(ByHand, pthread_exit)
INTERPOSED(World, pthread_cancel, (thread))
INTERPOSED(World, pthread_tryjoin_np, (thread, result))
INTERPOSED(ByHand, pthread_key_create)
INTERPOSED(ByHand, pthread_key_delete)
INTERPOSED(ByHand, pthread_setspecific)
INTERPOSED(ByHand, pthread_getspecific)
INTERPOSED(ByHand, __cxa_thread_atexit_impl)

// Locks and conditions.
INTERPOSED(OnThreads, pthread_mutex_lock, (mutex), Lock(host, mutex))
INTERPOSED(OnThreads, pthread_mutex_trylock, (mutex), Real().pthread_mutex_trylock(mutex))
INTERPOSED(OnThreads, pthread_mutex_timedlock, (mutex, until), Lock(host, mutex, {until}))
INTERPOSED(OnThreads, pthread_mutex_clocklock, (mutex, clock, until), Lock(host, mutex, {until, clock}))
INTERPOSED(OnThreads, pthread_mutex_unlock, (mutex), Unlocked(host, mutex, Real().pthread_mutex_unlock(mutex)))
INTERPOSED(OnThreads, pthread_cond_wait, (condition, mutex), Await(call, condition, mutex))
INTERPOSED(OnThreads, pthread_cond_timedwait, (condition, mutex, until), Await(call, condition, mutex, {until, ClockOf(condition)}))
INTERPOSED(OnThreads, pthread_cond_clockwait, (condition, mutex, clock, until), Await(call, condition, mutex, {until, clock}))
INTERPOSED(OnThreads, pthread_cond_signal, (condition), host.waits().Unpark(condition, false), 0)
INTERPOSED(OnThreads, pthread_cond_broadcast, (condition), host.waits().Unpark(condition, true), 0)
INTERPOSED(OnThreads, pthread_rwlock_rdlock, (lock), Lock(call, lock))
INTERPOSED(OnThreads, pthread_rwlock_wrlock, (lock), Lock(call, lock))
INTERPOSED(OnThreads, pthread_rwlock_clockrdlock, (lock, clock, until), Lock(call, lock, {until, clock}))
INTERPOSED(OnThreads, pthread_rwlock_clockwrlock, (lock, clock, until), Lock(call, lock, {until, clock}))
INTERPOSED(OnThreads, pthread_rwlock_unlock, (lock), Unlocked(host, lock, Real().pthread_rwlock_unlock(lock)))
INTERPOSED(OnThreads, pthread_spin_lock, (lock), Lock(host, lock))
INTERPOSED(AsClient, pthread_spin_unlock, (lock), *lock = kSpinIsFree, Unlocked(host, lock, 0))
INTERPOSED(World, pthread_barrier_wait, (barrier))
INTERPOSED(ByHand, syscall)

// Signals.
INTERPOSED(OnHost, sigaction, (number, action, old), number, SetAction(host, number, action, old))
INTERPOSED(AsClient, signal, (number, handler), SetHandler(number, handler))
INTERPOSED(OnHost, sigprocmask, (how, set, old), how, SetBlocked(host, how, set, old))
INTERPOSED(ErrorOnHost, pthread_sigmask, (how, set, old), how, SetBlocked(host, how, set, old))
INTERPOSED(ErrorOnHost, pthread_kill, (thread, number), number, SignalThread(host, thread, number))
INTERPOSED(OnHost, raise, (number), number, SignalThread(host, pthread_self(), number))
INTERPOSED(OnHost, kill, (process, number), number, SignalProcess(host, process, number))
INTERPOSED(World, sigpending, (set))
INTERPOSED(World, sigtimedwait, (set, info, timeout))
INTERPOSED(World, sigwaitinfo, (set, info))
INTERPOSED(World, sigwait, (set, number))
INTERPOSED(World, sigsuspend, (mask))
INTERPOSED(World, pause, ())
INTERPOSED(World, alarm, (seconds))
INTERPOSED(World, setitimer, (which, value, old))
INTERPOSED(World, getitimer, (which, value))
INTERPOSED(World, timer_create, (clock, event, timer))

// Time.
INTERPOSED(ByHand, clock_gettime)
INTERPOSED(OnHost, gettimeofday, (out, zone), 0, *out = ToTimeval(ReadClock(host, CLOCK_REALTIME)), 0)
INTERPOSED(OnHost, time, (out), 0, ReadSeconds(host, out))
INTERPOSED(AsClient, timespec_get, (out, base), base == TIME_UTC && GetTime(CLOCK_REALTIME, out) == 0 ? base : 0)
INTERPOSED(AsClient, clock_getres, (clock, out), GetResolution(clock, out))
INTERPOSED(OnHost, nanosleep, (duration, left), TimeoutOf(duration), Sleep(call, Checked(host, duration), left))
INTERPOSED(ErrorOnHost, clock_nanosleep, (clock, flags, when, left), DurationOf(host, clock, flags, when), Sleep(call, DurationOf(host, clock, flags, when), (flags & TIMER_ABSTIME) != 0 ? nullptr : left))
INTERPOSED(OnHost, usleep, (duration_us), duration_us * kMicrosecond, Sleep(call, duration_us * kMicrosecond, nullptr))
INTERPOSED(ByHand, sleep)
INTERPOSED(World, clock, ())
INTERPOSED(World, times, (out))

// Processes.
INTERPOSED(AsClient, getpid, (), kClientPid)
INTERPOSED(ByHand, fork)
INTERPOSED(World, posix_spawn, (child, path, actions, attributes, words, variables))
INTERPOSED(World, posix_spawnp, (child, file, actions, attributes, words, variables))
INTERPOSED(World, daemon, (stays, keeps_files))
INTERPOSED(World, execv, (path, words))
INTERPOSED(World, execve, (path, words, variables))
INTERPOSED(World, execvp, (file, words))
INTERPOSED(World, execvpe, (file, words, variables))
INTERPOSED(ByHand, execl)
INTERPOSED(ByHand, execlp)
INTERPOSED(World, system, (command))
INTERPOSED(World, popen, (command, mode))
INTERPOSED(World, waitpid, (process, status, options))
INTERPOSED(World, wait4, (process, status, options, usage))
INTERPOSED(World, waitid, (type, id, info, options))
INTERPOSED(ByHand, exit)
INTERPOSED(ByHand, _exit)
INTERPOSED(ByHand, quick_exit)

// Random numbers: the plan's seed is the only source.
INTERPOSED(AsClient, random, (), static_cast<long>(host.client_random().Next() & RAND_MAX))
INTERPOSED(AsClient, rand, (), static_cast<int>(random()))
INTERPOSED(AsClient, srandom, (seed), void())
INTERPOSED(AsClient, srand, (seed), void())
INTERPOSED(AsClient, getrandom, (out, size, flags), RandomBytes(host, out, size))
INTERPOSED(AsClient, getentropy, (out, size), size > 256 ? (errno = EIO, -1) : (RandomBytes(host, out, size), 0))
INTERPOSED(AsClient, arc4random, (), static_cast<uint32_t>(host.client_random().Next()))
INTERPOSED(AsClient, arc4random_buf, (out, size), void(RandomBytes(host, out, size)))
INTERPOSED(AsClient, arc4random_uniform, (bound), bound < 2 ? 0 : static_cast<uint32_t>(host.client_random().Below(bound)))

// The system's log gets nothing.
INTERPOSED(AsClient, openlog, (name, options, facility), void())
INTERPOSED(AsClient, closelog, (), void())
INTERPOSED(AsClient, vsyslog, (priority, format, arguments), void())
INTERPOSED(ByHand, syslog)
INTERPOSED(ByHand, __syslog_chk)
INTERPOSED(ByHand, __vsyslog_chk)
