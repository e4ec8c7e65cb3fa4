// What only a world has: pipes, pairs of sockets, listening sockets, eventfd, timerfd, signalfd and
// the timers of timer_create(2).
//
//   int OpenPipe(VirtualHost& host, ...) { NeedWorld(host); ...
//
// The command then runs this one plan again in a world (sim/host/guest/guest_case.h). Imports could
// not decide that: libqb has these calls too, for its servers.
#pragma once

#include "sim/host/machine/virtual_host.h"
#include "sim/host/memory/target_memory.h"

namespace cmapsim::inline host {

// Does not return if the client is a library in the worker.
inline void NeedWorld(VirtualHost& host) {
  if (TargetArena() != nullptr) host.End(EndingKind::kLimit, "world");
}

}  // namespace cmapsim::host
