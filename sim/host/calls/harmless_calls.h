// The list of the system calls that a fuzzed client may make on Linux: those that only read, or
// change only its own process. It guards against mistakes, and is no sandbox.
//
//   RequireHarmless(host, {SYS_ioctl, {fd, request}});    // ends the run unless it is on the list
//   const long result = MakeSystemCallIfHarmless(host, call);       // the result, or -errno
#pragma once

#include <array>
#include <string_view>

#include "sim/host/machine/virtual_host.h"

namespace cmapsim {
inline namespace host {

struct RealSystemCall {
  long number;
  std::array<long, 6> arguments = {};

  // Returns Linux's result, or -errno. It leaves errno alone.
  [[nodiscard]] long Make() const;
  [[nodiscard]] std::string_view Name() const;
};

// Whether a fuzzed client runs on this thread.
[[nodiscard]] inline bool InFuzzedClient() {
  return InClient() && g_host->code() == ClientCode::kFuzzTarget;
}

void RequireHarmless(VirtualHost& host, const RealSystemCall& call);
[[nodiscard]] long MakeSystemCallIfHarmless(VirtualHost& host, RealSystemCall call);

// Returns why opening this real file could change the machine, such as "open for writing", or an
// empty text if it is harmless. This check also applies to libraries, not only to fuzz targets.
[[nodiscard]] std::string_view HarmOfOpening(int directory, const char* path, int flags);
// Ends the run unless this function of the C library is harmless on that real descriptor.
void RequireHarmlessOn(VirtualHost& host, LibcCall call, int fd);
// Returns the id that Linux knows for `process`, if that is the client or one of its threads.
// Otherwise the run ends, because it needs a world.
pid_t RealPidOrNeedWorld(VirtualHost& host, pid_t process, std::string_view lacking);
// The real thread id of a task that has not finished.
[[nodiscard]] pid_t RealNumberOf(const ClientThread& task);
// Undoes the calls of chdir(2) that client code has made.
void RestoreDirectory();
// What gettid(2) returns to client code.
[[nodiscard]] inline pid_t ThreadId(VirtualHost& host) {
  return host.RunningTask() == 0 ? host.processes().own() : kClientPid + host.RunningTask();
}

}  // namespace host
}  // namespace cmapsim
