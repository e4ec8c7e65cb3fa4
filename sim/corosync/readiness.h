// When a daemon that was started is ready for what comes next.
//
//   IsReady({.accepts_clients = true}, kAlone);
//   IsReady({.accepts_clients = true, .quorate = true, .members = 2}, /*wanted=*/3) == false;
#pragma once

namespace cmapsim {
inline namespace corosync {

// What a client has found out.
struct DaemonStatus {
  bool accepts_clients = false;
  bool quorate = false;
  int members = 0;
};

// For a daemon without votequorum, or another service in its place.
inline constexpr int kAlone = 0;

// `wanted`: the daemons that were started together with it, and itself.
[[nodiscard]] constexpr bool IsReady(const DaemonStatus& status, int wanted) {
  return status.accepts_clients &&
         (wanted == kAlone || (status.quorate && status.members >= wanted));
}

}  // namespace corosync
}  // namespace cmapsim
