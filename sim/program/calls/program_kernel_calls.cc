// Calls that only programs can make, and that the real kernel carries out. They need real
// descriptors, or the process's real pid, which getpid(2) does not return (kClientPid).
//
// A plan's client does not have these calls. interposed.inc has the calls for programs and plans.
#include <fcntl.h>
#include <sched.h>
#include <sys/resource.h>
#include <sys/sendfile.h>
#include <sys/socket.h>
#include <sys/syscall.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <csignal>
#include <cstdio>
#include <cstring>
#include <initializer_list>
#include <string>
#include <string_view>

#include "sim/host/calls/interpose.h"
#include "sim/host/calls/real_calls.h"
#include "sim/host/calls/same_types.h"
#include "sim/host/files/descriptor_names.h"
#include "sim/program/outside/idle_processes.h"

namespace cmapsim::inline program {
namespace {

// Makes pipes and pairs of sockets real if one of these descriptors is virtual.
void NeedKernels(std::initializer_list<int> fds) {
  if (!InProgram()) return;
  VirtualHost& host = *CurrentHost();
  if (std::none_of(fds.begin(), fds.end(),
                   [&](int fd) { return host.descriptors().IsVirtual(fd); })) {
    return;
  }
  PlainCall call;
  call.host.program()->files().GiveToKernel();
  call.Leave(0);
}

// Moves data from `from` to `to`. If the kernel's call would wait for data, waits on the virtual
// host.
template <typename Move>
ssize_t MoveData(int from, int to, bool waits, Move move) {
  NeedKernels({from, to});
  if (InProgram() && waits && !AwaitRealDescriptor(from, POLLIN)) return -1;
  return move();
}

// Converts kClientPid to the process's real pid.
template <typename Id>
Id ToReal(Id id) {
  return InProgram() && id == static_cast<Id>(kClientPid) ? static_cast<Id>(Real().getpid()) : id;
}
pid_t FromReal(pid_t id) { return InProgram() && id == Real().getpid() ? kClientPid : id; }

int SendSignal(VirtualHost& host, pid_t process, int signal, const union sigval& value) {
  if (signal < 0 || signal > kSignalMax) return -EINVAL;
  if (process != kClientPid) {
    static const decltype(&::sigqueue) real = NextFunction{"sigqueue"};
    if (!StartedHere(process)) return -ESRCH;
    return real(process, signal, value) == 0 ? 0 : -errno;
  }
  siginfo_t info = {};
  info.si_signo = signal;
  info.si_code = SI_QUEUE;
  info.si_pid = kClientPid;
  info.si_uid = getuid();
  info.si_value = value;
  if (signal != 0) host.delivery().Send(info);
  return 0;
}

// The target of a virtual descriptor's link in /proc. Empty if the link is real.
std::string LinkOf(std::string_view path) {
  const int fd = NumberIn(path);
  if (fd < 0 || !CurrentHost()->descriptors().IsVirtual(fd)) return {};
  const Descriptor* const d = CurrentHost()->descriptors().Find(fd);
  if (d == nullptr) return {};
  const std::string number = "[" + std::to_string(d->number) + "]";
  if (d->object->IsSocket()) return "socket:" + number;
  return d->object->IsPipe() ? "pipe:" + number : "";
}

}  // namespace
}  // namespace cmapsim::program

using namespace cmapsim;  // NOLINT(google-build-using-namespace): the C library's names follow

extern "C" {

// Several messages at once -----------------------------------------------------------------------

int sendmmsg(int fd, struct mmsghdr* messages, unsigned count, int flags) {
  static const decltype(&::sendmmsg) real = NextFunction{"sendmmsg"};
  if (!InProgram()) return real(fd, messages, count, flags);
  for (unsigned i = 0; i < count; ++i) {
    const ssize_t size = sendmsg(fd, &messages[i].msg_hdr, flags);
    if (size < 0) return i > 0 ? static_cast<int>(i) : -1;
    messages[i].msg_len = static_cast<unsigned>(size);
  }
  return static_cast<int>(count);
}

// Checks the timeout only after each message (recvmmsg(2), BUGS).
int recvmmsg(int fd, struct mmsghdr* messages, unsigned count, int flags,
             struct timespec* timeout) {
  static const decltype(&::recvmmsg) real = NextFunction{"recvmmsg"};
  if (!InProgram()) return real(fd, messages, count, flags, timeout);
  const Nanos end_ns = timeout == nullptr
                           ? kForever
                           : CurrentHost()->Now() + timeout->tv_sec * kSecond + timeout->tv_nsec;
  const bool only_first_waits = (flags & MSG_WAITFORONE) != 0;
  flags &= ~MSG_WAITFORONE;
  for (unsigned i = 0; i < count; ++i) {
    const ssize_t size = recvmsg(fd, &messages[i].msg_hdr, flags);
    if (size < 0) return i > 0 ? static_cast<int>(i) : -1;
    messages[i].msg_len = static_cast<unsigned>(size);
    if (only_first_waits) flags |= MSG_DONTWAIT;
    if (CurrentHost()->Now() >= end_ns) return static_cast<int>(i) + 1;
  }
  return static_cast<int>(count);
}

// Data that the kernel moves ----------------------------------------------------------------------

ssize_t splice(int in, off64_t* in_offset, int out, off64_t* out_offset, size_t size,
               unsigned flags) {
  static const decltype(&::splice) real = NextFunction{"splice"};
  return MoveData(in, out, (flags & SPLICE_F_NONBLOCK) == 0,
                  [&] { return real(in, in_offset, out, out_offset, size, flags); });
}

ssize_t tee(int in, int out, size_t size, unsigned flags) {
  static const decltype(&::tee) real = NextFunction{"tee"};
  return MoveData(in, out, (flags & SPLICE_F_NONBLOCK) == 0,
                  [&] { return real(in, out, size, flags); });
}

ssize_t vmsplice(int fd, const struct iovec* parts, size_t count, unsigned flags) {
  static const decltype(&::vmsplice) real = NextFunction{"vmsplice"};
  return MoveData(fd, fd, false, [&] { return real(fd, parts, count, flags); });
}

ssize_t sendfile(int out, int in, off_t* offset, size_t size) noexcept {
  static const decltype(&::sendfile) real = NextFunction{"sendfile"};
  return MoveData(in, out, false, [&] { return real(out, in, offset, size); });
}
ssize_t sendfile64(int out, int in, off64_t* offset, size_t size) noexcept {
  return sendfile(out, in, offset, size);
}

// The process's own number ------------------------------------------------------------------------

// Functions that take or return pids: the name, the parameters, and the result.
#define CMAPSIM_NUMBERED(name, parameters, result)             \
  CMAPSIM_DEFINE(name, parameters) {                           \
    static const decltype(&::name) real = NextFunction{#name}; \
    return result;                                             \
  }
CMAPSIM_NUMBERED(getpgid, (process), FromReal(real(ToReal(process))))
CMAPSIM_NUMBERED(getsid, (process), FromReal(real(ToReal(process))))
CMAPSIM_NUMBERED(setpgid, (process, group), real(ToReal(process), ToReal(group)))
CMAPSIM_NUMBERED(setsid, (), FromReal(real()))
CMAPSIM_NUMBERED(tcgetpgrp, (fd), FromReal(real(fd)))
CMAPSIM_NUMBERED(tcsetpgrp, (fd, group), real(fd, ToReal(group)))
CMAPSIM_NUMBERED(getpriority, (which, who), real(which, ToReal(who)))
CMAPSIM_NUMBERED(setpriority, (which, who, priority), real(which, ToReal(who), priority))
CMAPSIM_NUMBERED(prlimit, (process, resource, limit, old),
                 real(ToReal(process), resource, limit, old))
CMAPSIM_NUMBERED(sched_getscheduler, (process), real(ToReal(process)))
CMAPSIM_NUMBERED(sched_setscheduler, (process, policy, parameters),
                 real(ToReal(process), policy, parameters))
CMAPSIM_NUMBERED(sched_getparam, (process, parameters), real(ToReal(process), parameters))
CMAPSIM_NUMBERED(sched_setparam, (process, parameters), real(ToReal(process), parameters))
CMAPSIM_NUMBERED(sched_getaffinity, (process, size, set), real(ToReal(process), size, set))
CMAPSIM_NUMBERED(sched_setaffinity, (process, size, set), real(ToReal(process), size, set))
#undef CMAPSIM_NUMBERED

pid_t getpgrp() noexcept { return getpgid(0); }
int pidfd_open(pid_t process, unsigned flags) noexcept {
  return static_cast<int>(Real().syscall(SYS_pidfd_open, ToReal(process), flags));
}

int sigqueue(pid_t process, int signal, const union sigval value) noexcept {
  static const decltype(&::sigqueue) real = NextFunction{"sigqueue"};
  if (!InProgram()) return real(process, signal, value);
  PlainCall call;
  return call.Leave(SendSignal(call.host, process, signal, value));
}

ssize_t readlink(const char* path, char* out, size_t size) noexcept {
  static const decltype(&::readlink) real = NextFunction{"readlink"};
  if (!InProgram()) return real(path, out, size);
  const std::string own = "/proc/" + std::to_string(kClientPid) + "/";
  std::string name = path;
  if (name.starts_with(own)) name.replace(0, own.size(), "/proc/self/");
  const std::string link = LinkOf(name);
  if (link.empty()) return real(name.c_str(), out, size);
  return static_cast<ssize_t>(link.copy(out, size));
}

}  // extern "C"
