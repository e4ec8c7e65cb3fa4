// The second client of a live case. It is a separate process that uses the installed libcmap, never
// the one under test.
//
//   LivePeer peer(daemon_library_dir, clock);
//   if (auto started = peer.Start(); !started) ...
//   peer.Prepare(plan);         // sets the plan's first keys, and remembers the old ones
//   peer.BeginStep(step_id);    // begins a step of the plan; the answer arrives on fd()
//   auto done = peer.Finish();  // {step, result}
//   peer.CleanUp();             // restores the keys from before Prepare
//
// BeginStep and Finish are separate functions, because a stopped service does not answer.
#pragma once

#include <sys/types.h>

#include <memory>
#include <optional>
#include <string>

#include "conformance/targets/live/case_clock.h"
#include "sim/core/error_or.h"
#include "sim/plan/client/message_channel.h"
#include "sim/plan/plan.h"

namespace cmapsim {
inline namespace targets {

class LivePeer {
 public:
  // If the system has no libcmap installed, the peer takes the one in `daemon_library_dir`, which
  // may be empty.
  LivePeer(std::string daemon_library_dir, CaseClock& clock)
      : daemon_library_dir_(std::move(daemon_library_dir)), clock_(clock) {}
  ~LivePeer() { End(); }
  LivePeer(const LivePeer&) = delete;
  LivePeer& operator=(const LivePeer&) = delete;

  // Starts the process. Ends an earlier one first.
  [[nodiscard]] ErrorOr<void> Start();
  void End();
  // False after a request that was not answered.
  [[nodiscard]] bool running() const { return pid_ > 0; }
  [[nodiscard]] ErrorOr<void> Prepare(const Plan& plan);
  // Like Prepare, but makes no request to the daemon. The plan must have no first keys, and its
  // changes cannot be undone.
  [[nodiscard]] ErrorOr<void> SendPlanOnly(const Plan& plan);
  [[nodiscard]] ErrorOr<void> CleanUp();

  void BeginStep(int32_t step);
  // Call this when fd() is readable. Nothing: the peer has ended.
  [[nodiscard]] std::optional<LiveOtherStep> Finish();
  [[nodiscard]] int fd() const { return channel_ ? channel_->fd() : -1; }

 private:
  [[nodiscard]] ErrorOr<void> Launch(const std::string& library_dir);
  [[nodiscard]] ErrorOr<void> Ask(const std::string& message);

  std::string daemon_library_dir_;
  CaseClock& clock_;
  std::unique_ptr<MessageChannel> channel_;
  pid_t pid_ = -1;
};

// The peer's own main function; `fd` is its end of the socket. Returns the exit status.
[[nodiscard]] int RunLivePeer(int fd);

// The argument that makes a live worker's binary a peer. "=N" with the descriptor follows.
inline constexpr char kLivePeerArgument[] = "--peer-fd";

}  // namespace targets
}  // namespace cmapsim
