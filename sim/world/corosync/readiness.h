// Decides when a daemon has finished starting.
//
//   IsReady({.accepts_clients = true}, kAlone);
//   IsReady({.accepts_clients = true, .quorate = true, .members = 2}, /*wanted=*/3) == false;
#pragma once

namespace cmapsim {
inline namespace corosync {

// The state of a daemon, as a client sees it.
struct DaemonStatus {
  bool accepts_clients = false;
  bool quorate = false;
  int members = 0;
};

// For a daemon without votequorum, or another service in its place.
inline constexpr int kAlone = 0;

// Whether the daemon accepts clients and, unless `wanted` is kAlone, is quorate with at least
// `wanted` members. `wanted` counts the daemons that were started together, this one included.
[[nodiscard]] constexpr bool IsReady(const DaemonStatus& status, int wanted) {
  return status.accepts_clients &&
         (wanted == kAlone || (status.quorate && status.members >= wanted));
}

}  // namespace corosync
}  // namespace cmapsim
