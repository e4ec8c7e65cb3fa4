// What the systemd units of Debian's packages say about the services of a node.
#pragma once

#include <signal.h>

#include <algorithm>
#include <array>
#include <cstdint>

#include "sim/cluster/plan/services.h"
#include "sim/cluster/trace/events.h"

namespace cmapsim {
inline namespace init {

// The settings of one service's unit that decide how it starts, stops and restarts.
struct SystemdUnit {
  enum Restart : uint8_t { kOnFailure, kOnAbnormal, kOnAbort };
  // How a unit depends on corosync, which has `Restart=no` and so comes back only through this.
  enum Corosync : uint8_t {
    kIndependent,
    kRequiresIt,    // a start of the unit starts corosync
    kRequiredByIt,  // a restart of the unit restarts corosync, and all that requires corosync
  };

  Service service;
  Restart restart;
  Corosync corosync;
  // The rest has the defaults of systemd-system.conf(5).
  Nanos restart_delay = 100 * kMillisecond;  // RestartSec
  int most_starts = 5;                       // StartLimitBurst
  Nanos start_interval = 10 * kSecond;       // StartLimitIntervalSec
  Nanos start_timeout = kUsualUnitTimeout;   // TimeoutStartSec; only sbd can take that long
  Nanos stop_timeout = kUsualUnitTimeout;    // TimeoutStopSec
  int success_status = 0;                    // SuccessExitStatus
  bool sends_sigkill = true;                 // SendSIGKILL

  // By the table of exit causes in systemd.service(5). `status`: as a shell reports it.
  [[nodiscard]] constexpr bool RestartsAfter(int status) const {
    constexpr std::array kCleanSignals = {SIGHUP, SIGINT, SIGTERM, SIGPIPE};
    if (status > kBySignal) return std::ranges::count(kCleanSignals, status - kBySignal) == 0;
    return restart == kOnFailure && status != 0 && status != success_status;
  }
};

// In the order of their start.
inline constexpr auto kUnits = std::to_array<SystemdUnit>({
    {Service::kQnetd, SystemdUnit::kOnAbnormal, SystemdUnit::kIndependent},
    {Service::kQdevice, SystemdUnit::kOnFailure, SystemdUnit::kRequiresIt},
    {Service::kSbd, SystemdUnit::kOnAbort, SystemdUnit::kRequiredByIt},
    {.service = Service::kPacemaker,
     .restart = SystemdUnit::kOnFailure,
     .corosync = SystemdUnit::kRequiresIt,
     .restart_delay = kSecond,
     .start_interval = 25 * kSecond,
     .start_timeout = 60 * kSecond,
     .stop_timeout = 1800 * kSecond,
     .success_status = kPacemakerStaysDown,
     .sends_sigkill = false},
});

[[nodiscard]] constexpr const SystemdUnit& UnitOf(Service service) {
  return *std::ranges::find(kUnits, service, &SystemdUnit::service);
}

}  // namespace init
}  // namespace cmapsim
