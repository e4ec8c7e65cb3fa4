// Wrappers for the interposed calls that the virtual host carries out. They count a call of client
// code, inject the plan's faults, and trace the result. Most calls are a row of interposed.inc, and
// do not use these wrappers directly.
//
//   HostCall call(LibcCall::close);                 // counts it; from here on the harness runs
//   const auto body = [&] { return call.host.descriptors().Close(fd); };
//   return call.Return(fd, call.RunUnlessFaultInjected(body));
//
// Results are as the kernel's: below 0 they are -errno. HostCall has no destructor on purpose: a
// run may end inside the call, and longjmp skips destructors.
#pragma once

#include <cerrno>
#include <cstdint>
#include <utility>

#include "sim/host/calls/exact_calls.h"
#include "sim/host/calls/harmless_calls.h"
#include "sim/host/calls/real_calls.h"
#include "sim/host/files/shm_entry.h"
#include "sim/host/machine/virtual_host.h"
#include "sim/host/service/client_ends.h"
#include "sim/injection/definitions.h"
#include "sim/injection/virtual_path.h"

namespace cmapsim {
inline namespace host {

// Exits the running thread, after pthread_cancel(3) has interrupted its wait.
[[noreturn]] void ExitCancelledThread();

// Sets errno and returns -1, as a failing function of the C library does.
[[nodiscard]] inline int FailWithErrno(int error) {
  errno = error;
  return -1;
}

// One interposed call in progress, with the faults injected into it.
struct HostCall {
  VirtualHost& host = *g_host;
  const LibcCall id;
  const int client_errno = errno;
  InjectedFaults injected;

  explicit HostCall(LibcCall call) : id(call) {
    SetClient(Caller::kHarness);
    host.OnCall(id, injected);
  }

  // The result of a fault that replaces the call, or else that of `body`.
  template <typename Body>
  [[nodiscard]] int64_t RunUnlessFaultInjected(Body body) const {
    return injected.error != 0 || injected.end ? -injected.error : static_cast<int64_t>(body());
  }
  // Returns to client code, with result and errno as the C library has them.
  int64_t Leave(int64_t result) const {  // NOLINT(modernize-use-nodiscard)
    host.OnReturn();
    SetClient(Caller::kClient);
    if (host.tasks().current().exits_at_return) ExitCancelledThread();
    errno = result < 0 ? static_cast<int>(-result) : client_errno;
    return result < 0 ? -1 : result;
  }
  // Writes the line "<name> <argument> result=<result>", and then calls Leave.
  [[nodiscard]] int64_t Return(int64_t argument, int64_t result) const {
    host.lines().Result(id, argument, result);
    return Leave(result);
  }
};

// Whether client code runs and the descriptor is a PlainFile (open_files.h). The interposed
// function then calls the C library's, and the idle machine serves the resulting system call.
[[nodiscard]] inline bool IsPlainFd(int fd) {
  const VirtualFile* const file = InClient() ? g_host->descriptors().Find(fd) : nullptr;
  return file != nullptr && file->IsPlain();
}

// Whether client code runs and the virtual host handles the descriptor, unless it is IsPlainFd.
[[nodiscard]] inline bool IsVirtualFd(int fd) {
  if (!InClient()) return false;
  const VirtualFile* const file = g_host->descriptors().Find(fd);
  return file != nullptr ? !file->IsPlain()
                         : Descriptors::IsVirtual(fd) || g_host->descriptors().IsHidden(fd);
}

// The same for a call that goes to Linux if the descriptor is real. In that case it ends the run of
// a fuzzed client, unless the call is harmless.
[[nodiscard]] inline bool IsVirtualFd(int fd, LibcCall call) {
  if (IsVirtualFd(fd)) return true;
  if (InFuzzedClient() && !IsPlainFd(fd)) RequireHarmlessOn(*g_host, call, fd);
  return false;
}

// Wraps a call on a virtual descriptor: runs `body(call, file)`, or fails with EBADF or a fault.
template <typename Body>
int64_t OnFile(LibcCall id, int fd, Body body) {
  HostCall call(id);
  return call.Return(fd, call.RunUnlessFaultInjected([&]() -> int64_t {
    VirtualFile* const file = call.host.descriptors().Find(fd);
    if (file != nullptr) return body(call, *file);
    RequireExactDescriptor(call.host, fd, LibcCallName(id));
    return -EBADF;
  }));
}

// Like OnFile, but runs `body(call, socket)`, and fails with ENOTSOCK for other files.
template <typename Body>
int64_t OnSocket(LibcCall id, int fd, Body body) {
  return OnFile(id, fd, [&](HostCall& call, VirtualFile& file) -> int64_t {
    return file.IsSocket() ? body(call, static_cast<ServiceSocket&>(file)) : -ENOTSOCK;
  });
}

// Whether client code runs and the virtual host handles this path. `at` gets it normalised.
[[nodiscard]] bool IsVirtual(int directory, const char* path, VirtualPath& at);
// IsVirtual for a call that changes the file. If the path names a real file, the run ends, and the
// plan is run again in a world.
[[nodiscard]] bool IsVirtualPathToChange(int directory, const char* path, VirtualPath& at,
                                         std::string_view lacking);
// Whether client code runs and the virtual host handles this path.
[[nodiscard]] inline bool IsVirtual(int directory, const char* path) {
  VirtualPath at;
  return IsVirtual(directory, path, at);
}

// Wraps a call on a virtual path: runs `body(call, entry)` if the path exists and no fault hits.
template <typename Body>
int OnPath(LibcCall id, const VirtualPath& at, Body body) {
  HostCall call(id);
  const int64_t result = call.RunUnlessFaultInjected([&] {
    const ShmEntry entry(call.host.service(), at);
    return entry.error() != 0 ? entry.error() : body(call, entry);
  });
  if (TraceWriter* const line = call.host.lines().Line(LibcCallName(id))) {
    line->Word(at.view()).Field("result", result).End();
  }
  return static_cast<int>(call.Leave(result));
}

}  // namespace host
}  // namespace cmapsim
