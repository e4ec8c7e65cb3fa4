// Wrappers for interposed calls that go on to Linux. A wrapper counts a call of client code,
// injects the plan's faults, runs `real` unless a fault replaces it, and traces the result in a
// world. Most calls are a row of counted.inc, and do not use these wrappers directly.
//
//   extern "C" ssize_t write(int fd, const void* bytes, size_t size) {
//     return OnDescriptor(LibcCall::write, fd, [&](Faults injected) {
//       return WriteAtMost(injected, size, [&](size_t n) { return Real().write(fd, bytes, n); });
//     });
//   }
#pragma once

#include <cerrno>
#include <cstddef>
#include <cstdint>

#include "sim/injection/counted/live_client.h"
#include "sim/injection/counted/real_calls.h"
#include "sim/injection/counted/short_read.h"
#include "sim/injection/counted/world_client.h"
#include "sim/injection/virtual_path.h"

namespace cmapsim {
inline namespace injection {

// Whether g_program_blocks counts exactly the blocks that client code has allocated, as the virtual
// host does, whoever frees them. Such blocks are a little larger (memory.cc).
[[gnu::visibility("hidden")]] inline constinit bool g_marks_client_blocks = false;

using Faults = const InjectedFaults&;

// The general wrapper. `argument` is a number or a path for the trace, or null. `real` gets the
// faults that it must apply itself: a short transfer, or a false report of readiness.
template <typename RealCall, typename Argument = int64_t>
auto Counted(LibcCall id, RealCall real, const Argument* argument = nullptr) {
  if (!InClient()) return real({});
  const InjectedFaults injected = CountRealCall(id);
  decltype(real({})) result = 0;
  if (injected.error != 0) {
    errno = injected.error;
    result = static_cast<decltype(result)>(-1);
  } else if (!injected.end) {
    result = real(injected);
  }
  if (InWorld()) {
    const auto told = static_cast<int64_t>(result);
    NoteRealCall(id, argument, told == -1 ? -errno : told);
  }
  return result;
}

// Wraps a call that is counted whatever its arguments are. The trace shows `argument`.
template <typename RealCall>
auto Always(LibcCall id, int64_t argument, RealCall real) {
  return Counted(id, real, &argument);
}

// Wraps a call on a descriptor. In a world, it is counted only if IsCounted(fd).
template <typename RealCall>
auto OnDescriptor(LibcCall id, int fd, RealCall real) {
  return InWorld() && !IsCounted(fd) ? real({}) : Always(id, fd, real);
}

// A write of `size` bytes. A fault can cut it short, so `real` gets the number of bytes that it may
// write. For reads, see short_read.h.
template <typename RealCall>
ssize_t WriteAtMost(Faults injected, size_t size, RealCall real) {
  const ssize_t result = real(injected.AllowedSize(size));
  if (injected.WasCutShort(size, result)) NoteShortTransfer(injected);
  return result;
}

// Whether client code runs and calls on this path count (virtual_path.h). `at` gets it normalised.
[[nodiscard]] bool IsCountedPath(int directory, const char* path, VirtualPath& at);

// Wraps a call on a path, which is counted only if IsCountedPath.
template <typename RealCall>
int OnPath(LibcCall id, int directory, const char* path, RealCall real) {
  VirtualPath at;
  return IsCountedPath(directory, path, at) ? Counted(id, real, at.text) : real({});
}

// Wraps a call that returns its error and leaves errno alone, as the functions of pthreads do.
template <typename RealCall>
int OnThreads(LibcCall id, RealCall real) {
  if (!InClient()) return real();
  const int injected = CountRealCall(id).error;
  const int error = injected != 0 ? injected : real();
  if (InWorld()) NoteRealCall(id, kNoArgument, error);
  return error;
}

}  // namespace injection
}  // namespace cmapsim
