// Reads from the trace of a run with the real corosync what a daemon did: its processes, its
// subscriptions and keys, and when corosync was down. The program's output is not used.
//
//   const DaemonSummary life = SummariseDaemon(run.trace, signal_ns);
//   life.held.contains({"pacemakerd", "cfg", "cfg_trackstart"});
#pragma once

#include <compare>
#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "sim/core/time.h"

namespace cmapsim {
inline namespace programs {

// A kind of request that a process makes to one of corosync's services.
struct ServiceUse {
  std::string program;  // the name of a process
  std::string service;
  std::string request;  // "cpg_join", "track_add KEY", "set KEY"; numbers in keys are "N"

  auto operator<=>(const ServiceUse&) const = default;
};

// The state of the program's processes at one instant, such as which of them are alive.
struct ProcessSample {
  Nanos at_ns = 0;
  bool has_first = false;
  bool reboots = false;  // a process has asked to reboot the machine
  int64_t signs = 0;     // signals sent to other processes so far
  Nanos worked_ns = 0;   // processor time of all processes so far
  std::multiset<std::string> alive;
};

// A period in which corosync was dead or stopped.
struct Outage {
  Nanos begin_ns = 0;
  Nanos end_ns = 0;
};

// A summary of a daemon's run: its use of corosync, its processes, and corosync's outages.
struct DaemonSummary {
  // These fields cover the trace up to `until_ns` of SummariseDaemon.
  std::map<ServiceUse, Nanos> held;   // subscriptions on open connections, and since when
  std::set<ServiceUse> set;           // keys set since corosync's last start
  std::map<ServiceUse, Nanos> asked;  // the last request to each service; `request` is empty
  std::optional<ServiceUse>
      unasked;  // a request that a synchronisation refused, and that never came again
  std::vector<Outage> deaths;  // of corosync
  std::vector<Outage> stops;
  bool is_away = false;  // corosync is dead or stopped
  Nanos lost_ns = -1;    // when a connection was lost last; -1: never
  Nanos back_ns = 0;     // when corosync has started or gone on last
  bool first_is_client = false;
  int64_t connections = 0;      // open connections
  std::vector<Nanos> connects;  // each call of connect, to any address
  std::vector<Nanos> forks;
  std::map<Nanos, int64_t> events;  // callbacks of libcmap, by instant

  // Covers the whole run: one at each step of the service, at each signal, and at the end.
  std::vector<ProcessSample> censuses;

  [[nodiscard]] bool is_stopped() const {
    return !stops.empty() && stops.back().end_ns == INT64_MAX;
  }
  // Returns the first census from this instant on, or else the last.
  [[nodiscard]] ProcessSample CensusAt(Nanos at_ns) const;
};

// Summarises the trace up to the virtual time `until_ns`.
[[nodiscard]] DaemonSummary SummariseDaemon(std::string_view trace, Nanos until_ns);

}  // namespace programs
}  // namespace cmapsim
