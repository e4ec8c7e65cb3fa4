// Runs a plan in a client process beside a real corosync, and watches the client.
//
//   LiveCase runner(options, api, running, clock, peer);
//   auto done = runner.Run(plan);       // the trace, its ending included, is in shared memory
//   auto clean = runner.CleanUp();      // restores the daemon and the keys
//   LostDaemons lost_daemons = runner.TakeLostDaemons();    // which daemons that cost
//
// Each case has a fresh process, forked from this one. The library is loaded there and was never
// called. So a case does not see what earlier cases left behind, and its crash does not end later
// ones. Its clock (case_clock.h) says when a case ends whose client does not.
#pragma once

#include <functional>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "conformance/targets/live/case_clock.h"
#include "conformance/targets/live/live_peer.h"
#include "conformance/targets/target.h"
#include "sim/plan/client/cmap_api.h"

namespace cmapsim {
inline namespace targets {

struct LiveCaseOptions {
  bool in_world = false;
  bool service_may_lag = false;  // it may send an event after the reply to the change
  // Called in the client's process before its plan begins; empty: nothing.
  std::function<void()> prepare = {};
  int log_fd = -1;  // the client's standard output and error; -1: /dev/null
};

class LiveCase {
 public:
  LiveCase(LiveCaseOptions options, const CmapApi& api, RunningCase& running, CaseClock& clock,
           LivePeer& peer);
  ~LiveCase();
  LiveCase(const LiveCase&) = delete;
  LiveCase& operator=(const LiveCase&) = delete;

  // The error says why the plan could not be run: it cannot run live, or the daemon or the peer
  // failed. Benchmarks repeat a plan in one client process.
  [[nodiscard]] ErrorOr<void> Run(const Plan& plan, uint32_t repeat = 1);
  // Tells whether the last Run failed at the plan's first keys.
  [[nodiscard]] bool is_unprepared() const { return is_unprepared_; }
  [[nodiscard]] ErrorOr<void> CleanUp();
  // Returns whether the daemon is gone. If it has ended since CleanUp, that counts as a lost
  // daemon.
  [[nodiscard]] bool HasLostDaemon();
  // Returns the daemons that were lost since the last call, outside of the clients' runs.
  [[nodiscard]] LostDaemons TakeLostDaemons() { return std::exchange(lost_daemons_, {}); }

 private:
  using Other = RunningCase::Other;

  [[nodiscard]] ErrorOr<void> PrepareKeys(const Plan& plan);
  [[nodiscard]] ErrorOr<void> StartDaemon();
  void StopDaemon(bool by_itself = false);
  // Ends the daemon with SIGTERM, and notes for the trace if it crashes or hangs.
  void ShutDownDaemon();
  [[nodiscard]] ErrorOr<void> ReplaceDaemon();
  void CountEndedDaemon();
  [[noreturn]] void RunClient(int channel, const Plan& plan);
  [[nodiscard]] ErrorOr<void> StartClient(const Plan& plan);
  [[nodiscard]] ErrorOr<void> WatchClient();
  void KillClient();
  void EndClientGroup() const;

  // The client's messages and its end.
  void AwaitMessages(Nanos timeout_ns);
  void QueueRequestedStep(const std::string& message);
  [[nodiscard]] bool ClientEnded();

  // Steps of others.
  [[nodiscard]] ErrorOr<void> RunDueSteps();
  [[nodiscard]] ErrorOr<void> FinishPeerStep();
  [[nodiscard]] ErrorOr<void> ActOnService(const Other& other);
  void RecordFinishedStep(const Other& other, int32_t result);
  // Faults of the service.
  [[nodiscard]] ErrorOr<void> PassFaultsToShim(const Plan& plan);
  [[nodiscard]] ErrorOr<void> RestoreDaemonAfterFault();
  void DetectDaemonEnd();

  // The ending.
  [[nodiscard]] std::string EndingOfProcess() const;
  void FinishTrace(const std::string& ending);
  void AppendInjections(uint64_t until);
  void AppendLine(const std::string& rest);

  LiveCaseOptions options_;
  const CmapApi& api_;
  RunningCase& case_;
  Daemon& daemon_;
  LiveState& state_;
  CaseClock& clock_;
  LivePeer& peer_;
  LostDaemons lost_daemons_;
  bool daemon_ready_ = false;  // for the next case, when it was last seen

  // Of the case that runs.
  std::vector<const Step*> steps_;
  std::unique_ptr<MessageChannel> client_;
  int client_status_ = 0;
  bool is_unprepared_ = false;
  bool daemon_meant_to_run_ = true;
  std::string daemon_ended_by_;  // how the daemon ended, if it ended by itself
};

}  // namespace targets
}  // namespace cmapsim
