// The virtual host's implementations of the C library's functions, which the rows of interposed.inc
// call for client code. Each returns its call's result, or -errno. Those of pthreads return an
// errno. A timeout of -1 has no end, and a `mask` is the signal mask during the wait.
#pragma once

#include <span>

#include "sim/host/calls/host_call.h"
#include "sim/injection/times.h"

namespace cmapsim {
inline namespace host {

// sockets.cc
int OpenSocket(VirtualHost& host, int domain, int type, int protocol);
int ConnectSocket(VirtualHost& host, ServiceSocket& socket, const sockaddr* address,
                  socklen_t size);
int BindSocket(VirtualHost& host, ServiceSocket& socket, const sockaddr* address, socklen_t size);
// getsockname(2).
int GetName(ServiceSocket& socket, sockaddr* address, socklen_t* size);
int GetOption(VirtualHost& host, ServiceSocket& socket, int level, int option, void* value,
              socklen_t* size);
int SetOption(VirtualHost& host, ServiceSocket& socket, int level, int option, const void* value,
              socklen_t size);
int ShutDown(VirtualHost& host, ServiceSocket& socket, int how);

// messages.cc
// send(2) and write(2).
ssize_t Send(HostCall& call, VirtualFile& file, const void* bytes, size_t size, int flags);
// writev(2) and sendmsg(2): sends the parts as one message.
ssize_t SendParts(HostCall& call, VirtualFile& file, std::span<const iovec> parts, int flags);
// sendmsg(2), and sendto(2) with an address.
ssize_t SendMessage(HostCall& call, ServiceSocket& socket, const msghdr& message, int flags);
ssize_t SendTo(VirtualHost& host, ServiceSocket& socket, size_t bytes, const sockaddr* address,
               socklen_t size);
// recv(2) and read(2).
ssize_t Receive(HostCall& call, VirtualFile& file, void* out, size_t size, int flags);
// recvmsg(2), with the sender's credentials if SO_PASSCRED is set.
ssize_t ReceiveMessage(HostCall& call, ServiceSocket& socket, msghdr& message, int flags);

// event_calls.cc
int OpenPipe(VirtualHost& host, int* fds, int flags);
// eventfd(2).
int OpenEventFile(VirtualHost& host, unsigned count, int flags);
// signalfd(2).
int OpenSignalFile(VirtualHost& host, int fd, const sigset_t* signals, int flags);
// timerfd_create(2).
int OpenTimer(VirtualHost& host, clockid_t clock, int flags);
// timerfd_gettime(2).
int GetTimer(VirtualFile& file, itimerspec* out);
// timerfd_settime(2).
int SetTimer(VirtualHost& host, VirtualFile& file, int flags, itimerspec value, itimerspec* old);

// polls.cc
// The three sets of descriptors of select(2). Each may be null.
struct SelectSets {
  fd_set *read, *write, *except;
};
int Poll(HostCall& call, std::span<pollfd> fds, Nanos timeout_ns, const sigset_t* mask);
int Select(HostCall& call, int count, SelectSets sets, Nanos timeout_ns, const sigset_t* mask);
int Select(HostCall& call, int count, SelectSets sets, timeval* timeout);
int OpenEpoll(VirtualHost& host, int flags);
int ControlEpoll(VirtualHost& host, int set, int operation, int fd, epoll_event* event);
int WaitInEpoll(HostCall& call, int fd, epoll_event* events, int most, Nanos timeout_ns,
                const sigset_t* mask);

// files.cc, mappings.cc
// Returns the descriptor of a directory stream. Client code's DIR* is that number, cast.
[[nodiscard]] inline int DescriptorOfDirectory(DIR* stream) {
  return static_cast<int>(reinterpret_cast<intptr_t>(stream));
}
// Whether `stream` is a real DIR of the C library, and not a cast number. Client code gets real
// ones only if the run is a whole process.
[[nodiscard]] inline bool IsRealDirectory(DIR* stream) {
  return reinterpret_cast<intptr_t>(stream) >= Descriptors::kFirst + Descriptors::kMost &&
         g_host->runs_process();
}
// fopen(3). Without the idle machine, a mode that writes needs a world, and so does a device.
// Returns null on failure.
FILE* OpenStream(VirtualHost& host, const char* path, const char* mode);
// Without the idle machine, a whole process may send its standard streams to /dev/null or to each
// other, which changes nothing. Any other freopen(3) or dup2(2) needs a world.
FILE* ReopenStream(VirtualHost& host, const char* path, const char* mode, FILE* stream);
[[nodiscard]] bool IsHarmlessRedirect(VirtualHost& host, int fd, int at);
// Notes the descriptor of a real directory that a whole process has opened, and returns it.
DIR* RecordRealDirectoryStream(VirtualHost& host, DIR* stream);
// fclose(3).
int CloseStream(VirtualHost& host, FILE* stream);
// close_range(2), which fails with -1 and errno. Only a program with a main may call it.
int CloseRange(VirtualHost& host, unsigned first, unsigned last, int flags);
// fcntl(2) and ioctl(2) of an open virtual descriptor.
int ControlFile(VirtualHost& host, int fd, int command, long argument);
int ControlDevice(VirtualHost& host, int fd, unsigned long request, int* argument);
// fstat(2).
int Stat(VirtualHost& host, VirtualFile& file, struct stat* out);
[[nodiscard]] struct statx StatxOf(const struct stat& status);
off_t SeekInVirtualFile(VirtualHost& host, VirtualFile& file, off_t by, int whence);
// lseek(2) in a regular file of this size that has no holes.
off_t SeekWithinSize(off_t size, off_t& position, off_t by, int whence);
// ftruncate(2), or posix_fallocate(3) if `only_grows`.
int Resize(VirtualFile& file, off_t size, bool only_grows);
int Unmap(VirtualHost& host, void* address, size_t size);

// threads.cc, locks.cc
// The absolute time at which a wait times out. Without a time, the wait has no end.
struct Deadline {
  const timespec* time = nullptr;
  clockid_t clock = CLOCK_REALTIME;

  [[nodiscard]] bool IsValid() const { return IsWaitClock(clock) && HasValidNanos(time); }
  // Converts a valid deadline to virtual time.
  [[nodiscard]] Nanos ToVirtualTime(VirtualHost& host) const;
};
// Whether code outside of a run has started a thread since this function was last called.
[[nodiscard]] bool HasStartedOtherThread();
// After this call, the destructors of thread_local objects that the main thread makes outside of a
// run are not registered, and so never run.
void SkipLocalsOfMainThread();
int JoinThread(VirtualHost& host, pthread_t thread, void** result, Deadline until = {});
// The thread exits at its next wait, read or write that is a cancellation point (pthreads(7)).
int CancelThread(VirtualHost& host, pthread_t thread);
int DetachThread(VirtualHost& host, pthread_t thread);
int RunOnce(VirtualHost& host, pthread_once_t* once, void (*run)());
// sched_yield(2).
int YieldTurn(VirtualHost& host);
// sem_wait(3), sem_trywait(3) or a timed wait, as `call` says. It fails with -errno.
int TakeSemaphore(HostCall& call, sem_t* semaphore, Deadline until = {});
int Lock(VirtualHost& host, pthread_mutex_t* mutex, Deadline until = {});
int TryLock(VirtualHost& host, pthread_mutex_t* mutex);
// These two keep ClientThread::read_locks, because the C library only counts the readers.
int TryReadLock(VirtualHost& host, pthread_rwlock_t* lock);
int Unlock(VirtualHost& host, pthread_rwlock_t* lock);
// Takes the lock for reading or for writing, as `call` says.
int Lock(HostCall& call, pthread_rwlock_t* lock, Deadline until = {});
int Lock(VirtualHost& host, pthread_spinlock_t* lock);
// pthread_cond_wait(3) and its timed variants.
int WaitForCondition(HostCall& call, pthread_cond_t* condition, pthread_mutex_t* mutex,
                     Deadline until = {});
// The value of an unlocked pthread_spinlock_t in glibc on x86-64.
inline constexpr int kSpinIsFree = 1;
// The clock of the condition's timed waits, read from glibc's own fields.
[[nodiscard]] inline clockid_t ClockOf(const pthread_cond_t* condition) {
  return (condition->__data.__wrefs & 2) != 0 ? CLOCK_MONOTONIC : CLOCK_REALTIME;
}
// Passes on the result of an unlock, and wakes those who wait for the lock.
inline int WakeAfterUnlock(VirtualHost& host, const volatile void* lock, int error) {
  if (error == 0) host.waits().Unpark(const_cast<const void*>(lock), true);
  return error;
}

// signal_calls.cc
// Linux does not restart a wait that has a timeout, even with SA_RESTART. The virtual host does so
// for libraries and fuzzers, whose stored traces depend on that.
[[nodiscard]] inline OnSignal RestartsUnless(const VirtualHost& host, bool has_timeout) {
  return has_timeout && host.must_be_exact() ? OnSignal::kInterrupt : OnSignal::kRestart;
}
// sigaction(2).
int SetAction(VirtualHost& host, int signal, const struct sigaction* action, struct sigaction* old);
// sigprocmask(2), for the running task.
int SetBlocked(VirtualHost& host, int how, const sigset_t* set, sigset_t* old);
// pthread_kill(3), but it fails with -errno.
int SignalThread(VirtualHost& host, pthread_t thread, int signal);
// sigtimedwait(2). It counts the call itself, as a ppoll(2), and fails with -1 and errno.
int AwaitAndDequeueSignal(const sigset_t& set, siginfo_t* info, Nanos timeout_ns,
                          OnSignal on_signal);
// alarm(2), and setitimer(2) with ITIMER_REAL. These calls are not counted.
unsigned SetAlarm(VirtualHost& host, unsigned seconds);
int SetAlarm(VirtualHost& host, const itimerval& value, itimerval* old);
// kill(2). Client code can signal only its own process.
int SignalProcess(VirtualHost& host, pid_t process, int signal);

// clocks.cc, process.cc
// Returns what the clock shows. The reading takes virtual time if the plan says so.
Nanos ReadClock(VirtualHost& host, clockid_t clock);
// Finds a sanitizer's wrapper of clock_gettime. From then on only the calls that come through it
// count as the client's, because the sanitizer's allocator reads the clock too, under a lock.
void FindClockInterceptor();
// clock_gettime(2). It counts the call itself, and fails with -1 and errno.
int GetTime(clockid_t clock, timespec* out);
// gettimeofday(2).
int GetTimeOfDay(VirtualHost& host, timeval* out, struct timezone* zone);
// time(2).
time_t ReadSeconds(VirtualHost& host, time_t* out);
// clock_getres(2).
int GetResolution(clockid_t clock, timespec* out);
// Converts a timeout to nanoseconds. Null gives -1, and an invalid one -EINVAL, with which Poll,
// Select and Sleep then fail.
[[nodiscard]] inline Nanos TimeoutOrError(const timespec* timeout) {
  return IsTimeout(timeout) ? TimeoutOf(timeout) : -EINVAL;
}
// How long clock_nanosleep(2) with these arguments sleeps, as TimeoutOrError returns it.
Nanos DurationOf(VirtualHost& host, clockid_t clock, int flags, const timespec* when);
int Sleep(HostCall& call, Nanos duration_ns, timespec* left);
// random(3). The numbers come from the plan's seed until client code calls srandom(3). After that
// they are the same as the C library's.
long RandomNumber(VirtualHost& host);
void SeedRandom(VirtualHost& host, unsigned seed);
// A system call that client code makes by its number. Returns the result or -errno.
long CarryOutSystemCall(VirtualHost& host, const RealSystemCall& call);
// getrandom(2), from a deterministic generator.
ssize_t RandomBytes(VirtualHost& host, void* out, size_t size);

}  // namespace host
}  // namespace cmapsim
