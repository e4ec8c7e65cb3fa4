// Memory that a live worker shares with the client process of one case.
//
// The client writes what it is doing. The worker writes which steps of the peer and of the service
// are done. The worker can read the memory even if the client crashes or is killed during a call.
#pragma once

#include <array>
#include <atomic>
#include <cstdint>

#include "sim/core/time.h"

namespace cmapsim {
inline namespace targets {

// What the client's process is doing at the moment.
enum class LiveActivity : int32_t {
  kBetweenCalls,    // in the harness's code
  kInCall,          // in the library
  kPolling,         // in poll(2) without a timeout
  kWaiting,         // in poll(2) or a sleep that ends by itself
  kAwaitingWorker,  // waits until the worker has carried out a step
  kLivelock,        // stopped after more calls than any work needs
  kDone,            // the client has finished its steps
};

// A step of the peer or of the service that has been carried out.
struct LiveOtherStep {
  int32_t step = 0;
  int32_t result = 0;       // cs_error_t, of a step of the peer
  uint64_t injections = 0;  // the size of ServiceOrders::lines before this step
};

// The layout of the memory that the worker and the client share.
struct LiveState {
  static constexpr uint32_t kOtherStepsMax = 16384;

  std::atomic<LiveActivity> activity = LiveActivity::kBetweenCalls;
  // When the first of the plan's own waits ends that its tasks are in, on MonotonicNow. 0: none.
  std::atomic<int64_t> wakes_ns = 0;
  std::atomic<int32_t> proc_id = 0;   // the client's directory in /proc
  std::atomic<int64_t> begin_ns = 0;  // MonotonicNow, when the run began
  // The worker is carrying out a step. Its line may have to stand before the client's next line.
  std::atomic<bool> in_flight = false;
  std::atomic<uint32_t> carried_out = 0;  // entries of `others` that are valid
  std::atomic<uint32_t> written = 0;      // of these, how many are in the trace
  std::array<LiveOtherStep, kOtherStepsMax> others;
  std::atomic<uint64_t> written_injections =
      0;  // bytes of ServiceOrders::lines that are in the trace
  // When the worker will continue or restart a service that a fault stopped or killed, on
  // MonotonicNow. 0: nothing to do.
  std::atomic<int64_t> service_returns_ns = 0;
};

// The time on CLOCK_BOOTTIME, which the worker, the client and the daemon's shim all use.
[[nodiscard]] Nanos MonotonicNow();

}  // namespace targets
}  // namespace cmapsim
