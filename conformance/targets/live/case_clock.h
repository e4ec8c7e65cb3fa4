// All that a live case (live_case.h) does differently on the clock of a world and on the machine's:
// how it waits, and how it tells that its client cannot go on.
#pragma once

#include <sys/types.h>

#include <cstdint>
#include <deque>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "conformance/targets/live/live_environment.h"
#include "conformance/targets/live/live_state.h"
#include "sim/core/error_or.h"
#include "sim/plan/client/message_channel.h"
#include "sim/plan/client/worker_protocol.h"
#include "sim/plan/plan.h"
#include "sim/world/corosync/local/daemon.h"

namespace cmapsim {
inline namespace targets {

// The state of the live case in progress: its daemon, its client, and the pending steps of the peer
// and the service. LiveCase changes it, and the clock reads it.
struct RunningCase {
  static constexpr Nanos kNoTime = INT64_MAX;

  struct Other {
    const Step* step = nullptr;
    Nanos due_ns = 0;
    bool awaited = false;  // the client waits for it
  };

  Daemon& daemon;
  SharedState& shared;  // the beginning of the worker protocol's trace file
  LiveState& state;
  uint32_t repeat = 1;
  pid_t client = -1;                  // -1: it has ended
  ServiceOrders* orders = nullptr;    // null: the plan has no faults of the service
  std::deque<Other> others = {};      // by the time they are due
  std::optional<Other> at_peer = {};  // the step that the peer is carrying out

  [[nodiscard]] char* text() const { return reinterpret_cast<char*>(&shared) + kTraceTextOffset; }
  [[nodiscard]] std::string_view Trace() const { return {text(), shared.trace_size}; }
  // Tells whether a step of the peer or of the service is still to come.
  [[nodiscard]] bool OthersPending() const;
  // The ending if this signal has stopped the client. Empty: a step may still continue it.
  [[nodiscard]] std::string EndingOfStop(int signal) const;
  // Until the next step of others, or what a fault has put off. kNoTime: nothing is to come.
  [[nodiscard]] Nanos TimeUntilOthers() const;
};

// The interface by which a live case waits and detects a stuck client, in virtual or real time.
class CaseClock {
 public:
  virtual ~CaseClock() = default;

  // Between cases. False: the peer will not answer, because its daemon is stuck.
  [[nodiscard]] virtual bool AwaitAnswer(const MessageChannel& peer) = 0;

  // Directly before the client's process is made.
  virtual void BeginCase(const Plan& plan) = 0;
  // In the client's process.
  [[nodiscard]] virtual std::unique_ptr<LiveEnvironment> EnvironmentFor(
      const Plan& plan, const LiveEnvironment::Parts& parts) = 0;

  virtual void PeerBegins() = 0;
  virtual void StepIsDone() = 0;
  // The daemon is about to be stopped. `by_itself`: a fault makes it stop itself.
  virtual void DaemonStops(bool by_itself) = 0;
  // The daemon that the case has left stopped is about to go on.
  virtual void DaemonContinues() = 0;

  // False: a look at the daemon would tell nothing new.
  [[nodiscard]] virtual bool DaemonMayBeLost() = 0;
  // Call this at each look while the peer carries out a step.
  [[nodiscard]] virtual bool DaemonHoldsUpPeer() = 0;
  // The ending of a case that makes no progress. Empty: it may still go on. An error means that it
  // cannot be judged.
  [[nodiscard]] virtual ErrorOr<std::string> Ending() = 0;
  [[nodiscard]] virtual Nanos TimeUntilNextPoll() const = 0;
};

}  // namespace targets
}  // namespace cmapsim
