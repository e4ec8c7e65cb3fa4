// What a library has only in a world: pipes, pairs of sockets, listening sockets, eventfd, timerfd,
// signalfd and the timers of timer_create(2).
//
//   return ProgramOrWorld(host).files().OpenPipe(fds, flags);
//
// The command then runs this one plan again in a world (sim/process/guest/guest_case.h). Imports
// could not decide that: libqb has these calls too, for its servers.
#pragma once

#include "sim/host/machine/virtual_host.h"

namespace cmapsim::inline host {

// Does not return if the client is a library in the worker.
[[nodiscard]] inline Program& ProgramOrWorld(VirtualHost& host) {
  if (host.program() == nullptr) host.End(EndingKind::kLimit, "world");
  return *host.program();
}

}  // namespace cmapsim::host
