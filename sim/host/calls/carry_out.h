// What the rows of interposed.inc call. Each function returns its call's result, or -errno. Those
// of threads return an errno.
#pragma once

#include <span>

#include "sim/calls/times.h"
#include "sim/host/calls/host_call.h"

namespace cmapsim {
inline namespace host {

// sockets.cc
int OpenSocket(VirtualHost& host, int domain, int type, int protocol);
int ConnectSocket(VirtualHost& host, ServiceSocket& socket, const sockaddr* address,
                  socklen_t size);
int BindSocket(VirtualHost& host, ServiceSocket& socket, const sockaddr* address, socklen_t size);
int GetName(ServiceSocket& socket, sockaddr* address, socklen_t* size);
int GetOption(VirtualHost& host, ServiceSocket& socket, int level, int option, void* value,
              socklen_t* size);
int SetOption(ServiceSocket& socket, int level, int option, const void* value, socklen_t size);

// messages.cc
ssize_t Send(HostCall& call, VirtualFile& file, const void* bytes, size_t size, int flags);
ssize_t SendParts(HostCall& call, VirtualFile& file, std::span<const iovec> parts, int flags);
ssize_t Receive(HostCall& call, VirtualFile& file, void* out, size_t size, int flags);
ssize_t ReceiveMessage(HostCall& call, ServiceSocket& socket, msghdr& message, int flags);

// event_calls.cc
int OpenPipe(VirtualHost& host, int* fds, int flags);
int OpenEventFile(VirtualHost& host, unsigned count, int flags);
int OpenSignalFile(VirtualHost& host, int fd, const sigset_t& signals, int flags);
int OpenTimer(VirtualHost& host, clockid_t clock, int flags);
int GetTimer(VirtualFile& file, itimerspec* out);
int SetTimer(VirtualHost& host, VirtualFile& file, int flags, itimerspec value, itimerspec* old);

// polls.cc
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
// A stream of a virtual directory is its descriptor. Client code has no other streams.
[[nodiscard]] inline int NumberOf(DIR* stream) {
  return static_cast<int>(reinterpret_cast<intptr_t>(stream));
}
FILE* OpenStream(VirtualHost& host, const char* path, const char* mode);
int Stat(VirtualHost& host, VirtualFile& file, struct stat* out);
int Resize(VirtualFile& file, off_t size, bool only_grows);
int Unmap(VirtualHost& host, void* address, size_t size);

// threads.cc, locks.cc. Without a time, a wait has no end.
struct Deadline {
  const timespec* time = nullptr;
  clockid_t clock = CLOCK_REALTIME;

  // In virtual time. One that does not exist needs a world.
  [[nodiscard]] Nanos On(VirtualHost& host) const;
};
int CreateThread(VirtualHost& host, pthread_t* out, const pthread_attr_t* attributes,
                 void* (*start)(void*), void* argument);
int JoinThread(VirtualHost& host, pthread_t thread, void** result, Deadline until = {});
int DetachThread(VirtualHost& host, pthread_t thread);
int RunOnce(VirtualHost& host, pthread_once_t* once, void (*run)());
int YieldTurn(VirtualHost& host);
int TakeSemaphore(HostCall& call, sem_t* semaphore, Deadline until = {});
int Lock(VirtualHost& host, pthread_mutex_t* mutex, Deadline until = {});
int Lock(HostCall& call, pthread_rwlock_t* lock, Deadline until = {});
int Lock(VirtualHost& host, pthread_spinlock_t* lock);
int Await(HostCall& call, pthread_cond_t* condition, pthread_mutex_t* mutex, Deadline until = {});
// The C library keeps these in its objects, on x86-64.
inline constexpr int kSpinIsFree = 1;
[[nodiscard]] inline clockid_t ClockOf(const pthread_cond_t* condition) {
  return (condition->__data.__wrefs & 2) != 0 ? CLOCK_MONOTONIC : CLOCK_REALTIME;
}
// Passes on the result of an unlock, and wakes those who wait for the lock.
inline int Unlocked(VirtualHost& host, const volatile void* lock, int error) {
  if (error == 0) host.waits().Unpark(const_cast<const void*>(lock), true);
  return error;
}

// signal_calls.cc
int SetAction(VirtualHost& host, int signal, const struct sigaction* action, struct sigaction* old);
sighandler_t SetHandler(int signal, sighandler_t handler);
int SetBlocked(VirtualHost& host, int how, const sigset_t* set, sigset_t* old);
int SignalThread(VirtualHost& host, pthread_t thread, int signal);
int SignalProcess(VirtualHost& host, pid_t process, int signal);

// clocks.cc, process.cc
Nanos ReadClock(VirtualHost& host, clockid_t clock);
// A sanitizer's allocator reads the clock whenever it likes, and while it holds a lock. After this
// call, only what the sanitizer passes on from its clock_gettime counts as a call of the client.
void FindClockInterceptor();
int GetTime(clockid_t clock, timespec* out);  // as client code, with the result of clock_gettime
time_t ReadSeconds(VirtualHost& host, time_t* out);
int GetResolution(clockid_t clock, timespec* out);
// Times and clocks that do not exist need a world: Linux then answers.
[[nodiscard]] inline Nanos Checked(VirtualHost& host, const timespec* timeout) {
  return IsTimeout(timeout) ? TimeoutOf(timeout) : host.NeedWorld("a wait with an invalid time");
}
Nanos DurationOf(VirtualHost& host, clockid_t clock, int flags, const timespec* when);
int Sleep(HostCall& call, Nanos duration_ns, timespec* left);
ssize_t RandomBytes(VirtualHost& host, void* out, size_t size);

}  // namespace host
}  // namespace cmapsim
