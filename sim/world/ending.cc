#include "sim/world/ending.h"

#include <sys/syscall.h>
#include <sys/wait.h>

#include <algorithm>
#include <cstring>

#include "sim/plan/ending/run_ending.h"
#include "sim/plan/host_calls.h"

namespace cmapsim {
inline namespace world {
namespace {

const Thread& At(const WorldMemory& world, int index) {
  return world.scheduler.threads[static_cast<size_t>(std::clamp(index, 0, kMostThreads - 1))];
}

// What the program waits in.
std::string WaitingCall(const WorldMemory& world) {
  const Thread& thread = At(world, world.end.detail);
  if (world.end.stopping_signal != 0) return SignalName(world.end.stopping_signal);
  if (thread.libc_call == 0) {
    return NameOfKnownCall(world.end.closing == WorldEnd::kNone ? thread.call
                                                                : world.end.waiting_call);
  }
  return std::string(LibcCallName(static_cast<LibcCall>(thread.libc_call - 1)));
}

std::string UnknownCall(const WorldMemory& world, CallNamer name) {
  const std::string program = At(world, world.scheduler.running).program.data();
  if (world.end.detail < 0) {
    return program +
           ": makes a system call by the kernel's 32-bit entry, which a world does not "
           "know; expected a 64-bit program";
  }
  return program + ": makes the system call " +
         (name == nullptr ? &NameOfKnownCall : name)(world.end.detail) +
         ", which a world does not know";
}

}  // namespace

std::string NameOfKnownCall(int number) {
  switch (number) {
#define CMAPSIM_MISSING(name) \
  case SYS_##name:            \
    return #name;
#define CMAPSIM_CALL(name, paths, undo, Function) CMAPSIM_MISSING(name)
#define CMAPSIM_PASS(name, paths, undo) CMAPSIM_MISSING(name)
#include "sim/world/kernel/calls/calls.inc"
#undef CMAPSIM_CALL
#undef CMAPSIM_PASS
#undef CMAPSIM_MISSING
    default:
      return std::to_string(number);
  }
}

ErrorOr<std::string> EndingOf(const WorldMemory& world, int status, bool stalls, CallNamer name) {
  if (world.end.reason[0] != '\0') return Error(world.end.reason.data());
  const WorldEnd end = world.end.how.load();
  switch (end == WorldEnd::kNone ? world.end.closing : end) {
    case WorldEnd::kDeadlock:
      return "deadlock " + WaitingCall(world);
    case WorldEnd::kUntil:
      return stalls ? "stall " + WaitingCall(world) : "until";
    case WorldEnd::kCalls:
      return "livelock calls";
    case WorldEnd::kProcessor:
      return "limit cpu-time";
    case WorldEnd::kProcesses:
      return "limit processes";
    case WorldEnd::kOutput:
      return "limit output";
    case WorldEnd::kTrace:
      return "limit trace";
    case WorldEnd::kUnknownCall:
      return Error(UnknownCall(world, name));
    case WorldEnd::kRefused:
      return Error(std::string("the kernel refuses to catch system calls: ") +
                   std::strerror(world.end.detail) +
                   "; expected prctl's syscall user dispatch (Linux 5.11) or seccomp");
    case WorldEnd::kGivenUp:
    case WorldEnd::kCheckpoint:
    case WorldEnd::kNone:
      break;
  }
  return EndingOfStatus(status);
}

std::string WhyEnded(const WorldMemory& world) {
  switch (world.end.how.load()) {
    case WorldEnd::kUnknownCall:
      return UnknownCall(world, nullptr);
    case WorldEnd::kRefused:
      return std::string("the kernel refuses what a world needs: ") + strerror(world.end.detail);
    case WorldEnd::kProcesses:
      return "there are more threads or timers than a world has space for";
    default:
      return "nothing in the world can go on";
  }
}

}  // namespace world
}  // namespace cmapsim
