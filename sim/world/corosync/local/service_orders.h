// Memory that a live worker shares with the shim, a library that is preloaded into its daemon to
// inject faults (service_shim.h). The worker writes the plan's faults of the service into it; the
// shim writes down which faults were injected.
//
//   ServiceOrders& orders = *daemon.orders();
//   orders.Give(plan);                       // before the client starts
//   orders.client_pid = getpid();            // in the client: only its connections are counted
//   ...                                      // its second reply is dropped, say
//   orders.TakeLines(...);                   // "* 0 service.reply.drop nth=2"
//   orders.Withdraw();                       // from now on the daemon does what it always does
//
// The counts are here and not in the shim, because they must survive a restart of the service.
#pragma once

#include <algorithm>
#include <array>
#include <atomic>
#include <cstddef>
#include <cstdint>
#include <string_view>

#include "sim/core/time.h"
#include "sim/plan/fault.h"
#include "sim/plan/plan.h"
#include "sim/service/server/endpoint.h"

namespace cmapsim {
inline namespace corosync {

struct ServiceOrders {
  static constexpr size_t kFaultsMax = 256;
  static constexpr size_t kLinesMax = size_t{1} << 20;

  // The shim splits a longer delay into timers of this length. A timer does not count time that is
  // skipped as a suspend, so a single long one would fire late.
  static constexpr Nanos kLongestTimer = 250 * kMillisecond;

  // Written by the worker.
  std::atomic<uint32_t> round = 0;      // a new number for each case; 0: there are no orders
  std::atomic<int32_t> client_pid = 0;  // as the daemon sees it
  uint32_t rounds = 0;
  uint32_t fault_count = 0;
  uint64_t seed = 0;
  std::array<Fault, kFaultsMax> faults;

  // Written by the shim.
  std::atomic<bool> attached = false;  // the shim intercepts the daemon's calls of libqb
  server::Endpoint::Counts counts;
  // When the daemon will send the next delayed reply or event, on CLOCK_BOOTTIME. 0: none is
  // delayed.
  std::atomic<Nanos> next_due_ns = 0;
  std::atomic<bool> closed = false;  // the daemon has closed a connection
  // The signal that the daemon sent itself, SIGKILL or SIGSTOP, and the time after which the worker
  // restarts or continues the daemon; -1: never. The worker then sets the signal back to 0.
  std::atomic<int32_t> signal = 0;
  std::atomic<Nanos> undone_after_ns = -1;
  std::atomic<uint64_t> lines_size = 0;  // whole lines only
  std::array<char, kLinesMax> lines;

  // Starts a new round. `plan` must have at most kFaultsMax faults.
  void Give(const Plan& plan) {
    counts = {};
    signal = client_pid = 0;
    next_due_ns = 0;
    closed = false;
    lines_size = 0;
    seed = plan.seed;
    fault_count = static_cast<uint32_t>(plan.faults.size());
    for (size_t i = 0; i < plan.faults.size(); ++i) faults[i] = plan.faults[i];
    round.store(++rounds, std::memory_order_release);
  }
  void Withdraw() { round = 0; }

  // Calls `write` with each line that the shim wrote between the offsets `taken` and `until`, and
  // moves `taken` on. The lines have no time.
  template <typename Write>
  void TakeLines(std::atomic<uint64_t>& taken, uint64_t until, Write write) const {
    std::string_view rest = {lines.data(), std::min(until, lines_size.load())};
    rest.remove_prefix(std::min<size_t>(taken, rest.size()));
    while (!rest.empty()) {
      const std::string_view line = rest.substr(0, rest.find('\n'));
      write(line);
      rest.remove_prefix(line.size() + 1);
      taken += line.size() + 1;
    }
  }
};

// The environment variable that tells the shim the descriptor of this memory.
inline constexpr char kOrdersVariable[] = "CMAPSIM_ORDERS_FD";

}  // namespace corosync
}  // namespace cmapsim
