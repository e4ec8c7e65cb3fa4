// cfg's requests to shut corosync down, as `corosync-cfgtool -H` makes them. corosync asks the
// connections that track cfg, and exits if all of them agree in time (exec/cfg.c). The timeout is
// 5 s by default, and a forced request ignores the replies.
#pragma once

namespace cmapsim {
inline namespace fuzz {

// Another client makes the request. Returns false, and does nothing, if the program does not track
// cfg or a request is pending.
bool RequestShutdown(bool is_regardless);
// Call this when the service has died.
void CancelShutdown();
// Call this before each run.
void ResetShutdown();

}  // namespace fuzz
}  // namespace cmapsim
