// Runs a plan in a client process beside a real corosync, and watches the client.
//
//   LiveCase runner({...});
//   auto done = runner.Run(plan);       // the trace, its ending included, is in shared memory
//   auto clean = runner.CleanUp();      // restores the daemon and the keys
//   Upkeep upkeep = runner.TakeUpkeep();    // which daemons that cost
//
// Each case has a fresh process, forked from this one. The library is loaded there and was never
// called. So a case does not see what earlier cases left behind, and its crash does not end later
// ones.
//
// In a world (sim/world/lasting/lasting_world.h) only waits take time. After the client's last line
// the daemon gets a round of 2.1 s; the rest of a longer wait is skipped. A case ends as
//   deadlock  if after a round nothing is to come, and the client waits without a timeout.
//   stall     if nothing is to come, and the client has only woken and slept for five rounds.
//   livelock  if it has made too many calls in one call into the library, or too many callbacks.
//   hang      if it is stopped, computes for `cpu_limit`, or makes calls for five rounds.
//
// The rest is about the machine's clock.
// A real kernel does not say that a call waits for ever, and on a loaded machine a process may have
// to wait for a processor. So it does not matter how long something took. Two things count: in how
// many checks client and daemon were asleep, and how much the client computed. A process that waits
// for a processor is not asleep. A case ends as
//   deadlock  if the client sleeps in the library or in a poll without a timeout, its daemon sleeps
//             too, all steps of others are carried out, and the client does not wake in as many
//             checks as fit into `grace`. Three checks are enough if the kernel says that the
//             client waits without a timeout and the daemon waits for its descriptors.
//   stall     in the same situation, if the client waits for a reply, which libqb does in slices.
//             Also if the client wakes now and then, but it and its daemon slept in as many checks
//             as fit into `case_timeout` since the client's last line.
//             Also if the daemon computed for twice `cpu_limit` while the client waited in one
//             call. After an earlier daemon got stuck, an eighth of that is enough.
//   livelock  if one call into the library made too many calls (sim/host/machine/caller.h), or if
//             the client has computed for a quarter of `case_timeout` in all.
//   hang      if the client has computed for `cpu_limit` since its last line, or is stopped.
// If a case has none of these endings after `given_up`, it is not judged. The error says how far it
// came, and that this machine is too slow for it.
#pragma once

#include <sys/types.h>

#include <chrono>
#include <deque>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "conformance/targets/daemon/daemon.h"
#include "conformance/targets/live/client_watch.h"
#include "conformance/targets/live/live_peer.h"
#include "conformance/targets/live/live_state.h"
#include "conformance/targets/target.h"
#include "sim/client/cmap_api.h"
#include "sim/client/message_channel.h"
#include "sim/client/worker_protocol.h"
#include "sim/core/error_or.h"
#include "sim/plan/plan.h"

namespace cmapsim::inline targets {

struct LiveCaseOptions {
  bool in_world = false;  // then of the durations only `cpu_limit` counts
  std::chrono::milliseconds case_timeout{10'000};
  std::chrono::milliseconds grace{80};
  std::chrono::milliseconds given_up{120'000};  // below WorkerOptions::silence_ms
  std::chrono::milliseconds cpu_limit{2'000};
  // Called in the client's process before its plan begins; empty: nothing.
  std::function<void()> prepare = {};
  int log_fd = -1;  // the client's standard output and error; -1: /dev/null
};

class LiveCase {
 public:
  // `trace` is the mapping of the worker protocol's trace file.
  LiveCase(LiveCaseOptions options, const CmapApi& api, Daemon& daemon, LivePeer& peer,
           void* trace);
  ~LiveCase();
  LiveCase(const LiveCase&) = delete;
  LiveCase& operator=(const LiveCase&) = delete;

  // The error says why the plan could not be run: it cannot run live, or the daemon or the peer
  // failed. Benchmarks repeat a plan in one client process.
  [[nodiscard]] ErrorOr<void> Run(const Plan& plan, uint32_t repeat = 1);
  [[nodiscard]] ErrorOr<void> CleanUp();
  // Returns the daemons that were lost since the last call, outside of the clients' runs.
  [[nodiscard]] Upkeep TakeUpkeep() { return std::exchange(upkeep_, {}); }

 private:
  // The time between two checks of a client that writes no line.
  static constexpr int kTickMs = 10;
  // The first checks come more often. This many are enough if the kernel tells what client and
  // daemon wait for.
  static constexpr int kQuickTickMs = 2;
  static constexpr int64_t kQuickLooks = 2;

  static constexpr Nanos kNoTime = INT64_MAX;

  struct Other {
    const Step* step = nullptr;
    Nanos due_ns = 0;
    bool awaited = false;  // the client waits for it
  };

  [[nodiscard]] ErrorOr<void> Prepare(const Plan& plan);
  [[nodiscard]] ErrorOr<void> BeginWithNewDaemon(const Plan& plan);
  [[nodiscard]] ErrorOr<void> StartDaemon();
  void StopDaemon();
  [[nodiscard]] ErrorOr<void> ReplaceDaemon();
  [[noreturn]] void RunClient(int channel, const Plan& plan);
  [[nodiscard]] ErrorOr<void> Launch(const Plan& plan);
  [[nodiscard]] ErrorOr<void> Watch();
  [[nodiscard]] ErrorOr<void> GiveUp(Nanos taken_ns);
  void KillClient();
  void EndClientGroup() const;

  // The client's messages and its end.
  void Listen(Nanos timeout_ns);
  void Hear(const std::string& message);
  [[nodiscard]] bool ClientEnded();

  // Steps of others.
  [[nodiscard]] ErrorOr<void> Advance();
  [[nodiscard]] ErrorOr<void> FinishPeerStep();
  [[nodiscard]] ErrorOr<void> ActOnService(const Other& other);
  void Publish(const Other& other, int32_t result);
  // Faults of the service.
  [[nodiscard]] ErrorOr<void> GiveOrders(const Plan& plan);
  [[nodiscard]] ErrorOr<void> FollowFaults();
  void NoteDaemonEnd();
  [[nodiscard]] bool OthersPending() const;
  [[nodiscard]] Nanos TimeUntilOthers() const;
  [[nodiscard]] Nanos TimeUntilNextLook() const;

  // The ending.
  [[nodiscard]] std::string EndingOfProcess() const;
  [[nodiscard]] std::string EndingInWorld();
  [[nodiscard]] Nanos QuietSince() const;
  [[nodiscard]] Nanos TimeUntilRoundEnds() const;
  [[nodiscard]] std::string EndingOfQuiet();
  [[nodiscard]] bool BothSleep();
  [[nodiscard]] bool EndVainWait();
  [[nodiscard]] bool NothingCanWakeIt();
  [[nodiscard]] Nanos DaemonCpuTime();
  [[nodiscard]] int64_t LooksIn(std::chrono::milliseconds duration) const;
  [[nodiscard]] static Nanos ToNanos(std::chrono::milliseconds duration) {
    return duration.count() * kMillisecond;
  }
  [[nodiscard]] std::string_view Trace() const { return {text_, shared_->trace_size}; }
  void Finish(const std::string& ending);
  void AppendStrikes(uint64_t until);
  void AppendLine(const std::string& rest);

  LiveCaseOptions options_;
  const CmapApi& api_;
  Daemon& daemon_;
  LivePeer& peer_;
  SharedState* shared_;
  char* text_;
  LiveState* state_ = nullptr;  // null: there is no memory for it
  Upkeep upkeep_;
  bool daemon_ready_ = false;  // for the next case, when it was last seen

  // The case that runs.
  std::vector<const Step*> steps_;
  std::unique_ptr<MessageChannel> client_;
  pid_t client_pid_ = -1;
  int client_status_ = 0;
  std::deque<Other> others_;      // by the time they are due
  std::optional<Other> at_peer_;  // the step that the peer is carrying out
  StuckDaemonWatch stuck_;        // watches the daemon during that step
  uint32_t repeat_ = 1;
  ServiceOrders* orders_ = nullptr;  // null: the plan has no faults of the service
  bool daemon_meant_to_run_ = true;
  std::string daemon_ended_by_;  // how the daemon ended, if it ended by itself
  Nanos started_ns_ = 0;
  uint64_t seen_trace_size_ = 0;
  int64_t seen_wakeups_ = 0;       // of the client
  int64_t looks_asleep_ = 0;       // since the client's last line: checks that found both asleep
  int64_t looks_quiet_ = 0;        // the latest of these between which the client did not wake
  Nanos cpu_at_last_line_ns_ = 0;  // the client's
  Nanos daemon_cpu_at_last_line_ns_ = 0;
  pid_t daemon_at_last_line_ = -1;  // Daemon::proc_id
  // In a world.
  Nanos quiet_since_ns_ = 0;  // the last step of others, or the end of the last round
  Nanos pending_at_ns_ = 0;   // when something of the plan was last seen to be to come
  int64_t rounds_ = 0;        // without a line, in one call
  Nanos stopped_at_ns_ = 0;   // of the daemon, and what was skipped since
};

}  // namespace cmapsim::targets
