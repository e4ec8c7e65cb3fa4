// Functions of the C library that touch time, descriptors, processes or memory, and that the
// virtual host does not interpose. A program that calls one gets the real function, and a note at
// the end of the run names it (told_calls.cc).
//
// The list leaves out functions in interposed.inc, and those whose effect is always real: on files,
// other sockets, and the process's rights and limits.

// Time: they read the real clock, or the processor's time.
TOLD_CALL(adjtime)
TOLD_CALL(adjtimex)
TOLD_CALL(clock_adjtime)
TOLD_CALL(clock_getcpuclockid)
TOLD_CALL(clock_settime)
TOLD_CALL(ftime)
TOLD_CALL(getrusage)
TOLD_CALL(ntp_adjtime)
TOLD_CALL(ntp_gettime)
TOLD_CALL(ntp_gettimex)
TOLD_CALL(pthread_getcpuclockid)
TOLD_CALL(settimeofday)
TOLD_CALL(timespec_getres)

// Descriptors: they do not know virtual ones.
TOLD_CALL(copy_file_range)
TOLD_CALL(fanotify_init)
TOLD_CALL(inotify_add_watch)
TOLD_CALL(inotify_init)
TOLD_CALL(inotify_init1)
TOLD_CALL(memfd_create)
TOLD_CALL(mq_open)
TOLD_CALL(openpty)
TOLD_CALL(pidfd_getfd)
TOLD_CALL(posix_openpt)
TOLD_CALL(pread)
TOLD_CALL(pread64)
TOLD_CALL(preadv)
TOLD_CALL(preadv2)
TOLD_CALL(preadv64)
TOLD_CALL(preadv64v2)
TOLD_CALL(__pread_chk)
TOLD_CALL(__pread64_chk)
TOLD_CALL(pwrite)
TOLD_CALL(pwrite64)
TOLD_CALL(pwritev)
TOLD_CALL(pwritev2)
TOLD_CALL(pwritev64)
TOLD_CALL(pwritev64v2)
TOLD_CALL(sockatmark)

// Processes, threads and signals.
TOLD_CALL(clone)
TOLD_CALL(daemon)
TOLD_CALL(forkpty)
TOLD_CALL(pidfd_send_signal)
TOLD_CALL(pthread_sigqueue)
TOLD_CALL(ptrace)
TOLD_CALL(sem_open)
TOLD_CALL(semop)
TOLD_CALL(semtimedop)
TOLD_CALL(setns)
TOLD_CALL(tgkill)
TOLD_CALL(unshare)

// Memory that is shared with other processes, or mapped elsewhere.
TOLD_CALL(mremap)
TOLD_CALL(process_vm_readv)
TOLD_CALL(process_vm_writev)
TOLD_CALL(remap_file_pages)
TOLD_CALL(shm_open)
TOLD_CALL(shm_unlink)
TOLD_CALL(shmat)
TOLD_CALL(shmget)
