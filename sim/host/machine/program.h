// The one door from the virtual host to what only a whole program needs (sim/program). A library in
// the worker has nothing behind it, and the pointer is null.
//
//   VirtualHost host(trace, shared, &program);
//   if (host.program() != nullptr) host.program()->time().Work();
//
// The virtual host leaves a plan's client by longjmp and restores its memory. A program's process
// just ends.
#pragma once

#include <sys/socket.h>
#include <sys/stat.h>

#include <csignal>
#include <cstdint>
#include <ctime>
#include <string_view>

#include "sim/core/time.h"
#include "sim/trace/trace.h"

namespace cmapsim::inline host {

struct Descriptor;
struct VirtualConnection;

// A program's work takes virtual time, and its run has a last instant.
class ProgramTime {
 public:
  virtual ~ProgramTime() = default;
  // Each interposed call begins with this.
  virtual void Work() = 0;
  // The program is about to read a clock.
  virtual void ReadClock() = 0;
  // Virtual time is about to move, because all tasks wait or because one works.
  virtual void Move(Nanos to_ns, bool by_waiting) = 0;
  // Another task is about to get the turn.
  virtual void EndTurn() = 0;
  // The run is about to end as a deadlock, or as a stall that would last until `until_ns`. This may
  // give it another ending.
  virtual void WaitInVain(EndingKind kind, Nanos until_ns) = 0;
};

// The timers of timer_create(2). Each function returns its call's result, or -errno.
class ProgramTimers {
 public:
  virtual ~ProgramTimers() = default;
  virtual int Create(clockid_t clock, const struct sigevent* event, timer_t* out) = 0;
  virtual int Set(timer_t name, int flags, const itimerspec* value, itimerspec* old) = 0;
  virtual int Get(timer_t name, itimerspec* value) = 0;
  virtual int GetOverrun(timer_t name) = 0;
  virtual int Delete(timer_t name) = 0;
  // For Due::kPosixTimer.
  virtual void Ring(int index) = 0;
};

// Real processes, real descriptors and real signals.
class ProgramOutside {
 public:
  virtual ~ProgramOutside() = default;
  // Waits for them in real time, at most as long as the virtual wait until `until_ns`. Returns true
  // if the tasks must check their conditions again.
  virtual bool Await(Nanos until_ns) = 0;
  // How often Await has returned true.
  [[nodiscard]] virtual uint64_t looks() const = 0;
  // Called in each counted call: a task that never waits must notice the outside too.
  virtual void Glance() = 0;

  [[nodiscard]] virtual bool HasChildren() const = 0;
  // Whether the program has ever started a process.
  [[nodiscard]] virtual bool OthersBegan() const = 0;
  // After fork(2), in the parent and in the child.
  virtual void AddChild(pid_t pid) = 0;
  virtual void BecomeChild() = 0;
  // The program has waited for the end of a child.
  virtual void NoteReaped(const siginfo_t& end) = 0;
  // Sends a signal to a process that the program has started. Returns 0 or -errno.
  virtual int Kill(pid_t pid, int signal) = 0;
  // Sends it to the children in this group. Returns whether there are any.
  virtual bool KillChildren(pid_t group, int signal) = 0;

  // Tells the kernel a signal's new action if it needs it: for actions that new processes inherit,
  // and for signals that the kernel itself raises.
  virtual void TellKernel(int signal, const struct sigaction& action) = 0;
  // Runs no task until SIGCONT. What is due still happens.
  virtual void StandStill(int signal) = 0;
};

// What the service tells a program, whose real children share its map.
class ProgramService {
 public:
  virtual ~ProgramService() = default;
  // The service has died, stopped or gone on. `is_new`: it has started again.
  virtual void OnState(bool is_new) = 0;
  virtual void BeforeRequest() = 0;
  // The program closes this connection.
  virtual void OnClose(const VirtualConnection& connection) = 0;
};

// Pipes, descriptors that count, and files of the real machine. Functions that return a number
// return their call's result, or -errno.
class ProgramFiles {
 public:
  virtual ~ProgramFiles() = default;
  virtual int OpenPipe(int* fds, int flags) = 0;
  virtual int OpenEventCounter(unsigned count, int flags) = 0;
  virtual int OpenTimer(clockid_t clock, int flags) = 0;
  virtual int SetTimer(int fd, int flags, const itimerspec* value, itimerspec* old) = 0;
  virtual int GetTimer(int fd, itimerspec* value) = 0;
  virtual int OpenSignalFile(int fd, const sigset_t* mask, int flags) = 0;
  // For Due::kTimer.
  virtual void RingTimer(int file) = 0;
  // Call this when a signal has become pending.
  virtual void WakeSignalFiles() = 0;
  // Replaces every virtual pipe and pair of sockets by a real one with the same numbers and
  // content. Call this before another process starts, because it cannot use virtual ones.
  virtual void GiveToKernel() = 0;

  // The following run as client code. OpenReal is openat(2), and sets errno.
  virtual int OpenReal(int folder, const char* path, int flags, mode_t mode) = 0;
  // The program is about to write to a real file. `replaces`: the old content will be lost.
  virtual void BeforeWrite(int folder, const char* path, bool replaces) = 0;
  // Converts the times of a real file to the virtual clock.
  virtual void ShowTimes(struct stat& status) = 0;
};

// Unix sockets that do not lead to the service. Each function returns its call's result, or -errno.
class ProgramSockets {
 public:
  virtual ~ProgramSockets() = default;
  virtual int OpenPair(int domain, int type, int protocol, int* fds) = 0;
  // SOCK_SEQPACKET.
  virtual int OpenPackets(int flags) = 0;
  virtual int Bind(Descriptor& d, const sockaddr* address, socklen_t size) = 0;
  virtual int Connect(Descriptor& d, const sockaddr* address, socklen_t size) = 0;
  virtual ssize_t SendTo(Descriptor& d, std::string_view bytes, int flags, const sockaddr* address,
                         socklen_t size) = 0;
  virtual int Listen(Descriptor& d, int backlog) = 0;
  virtual int Accept(Descriptor& d, int flags) = 0;
};

class Program {
 public:
  virtual ~Program() = default;

  [[nodiscard]] virtual ProgramTime& time() = 0;
  [[nodiscard]] virtual ProgramTimers& timers() = 0;
  [[nodiscard]] virtual ProgramOutside& outside() = 0;
  [[nodiscard]] virtual ProgramService& service() = 0;
  [[nodiscard]] virtual ProgramFiles& files() = 0;
  [[nodiscard]] virtual ProgramSockets& sockets() = 0;

  // Bytes of the plan for the program's standard input.
  virtual void Input(std::string_view bytes) = 0;
  // Ends the process. The run is over and its ending is written.
  [[noreturn]] virtual void Leave() = 0;
  // The program calls exit(3): its exit handlers and destructors run first, as client code.
  [[noreturn]] virtual void Exit(int status) = 0;
  // The program calls quick_exit(3): the handlers of at_quick_exit(3) run first, as client code.
  [[noreturn]] virtual void QuickExit(int status) = 0;
  // The program calls _exit(2).
  [[noreturn]] virtual void ExitNow(int status) = 0;
};

}  // namespace cmapsim::host
