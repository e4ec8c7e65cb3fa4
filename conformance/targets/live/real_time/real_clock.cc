#include "conformance/targets/live/real_time/real_clock.h"

#include <poll.h>
#include <signal.h>
#include <sys/wait.h>

#include <algorithm>
#include <string>
#include <vector>

#include "conformance/targets/live/real_time/client_watch.h"
#include "sim/core/real_machine.h"
#include "sim/injection/counted/live_client.h"
#include "sim/world/sandbox/processes.h"

namespace cmapsim {
inline namespace targets {
namespace {

// The time between two checks of a client that writes no line.
constexpr int kTickMs = 10;
// The first checks come more often. This many are enough if the kernel tells what client and daemon
// wait for.
constexpr int kQuickTickMs = 2;
constexpr int64_t kQuickLooks = 2;

Nanos ToNanos(std::chrono::milliseconds duration) { return duration.count() * kMillisecond; }

int64_t TicksIn(std::chrono::milliseconds duration) {
  return std::max<int64_t>(2, duration.count() / kTickMs);
}

class RealEnvironment final : public LiveEnvironment {
 public:
  // Each call of the library begins only when the process `service_proc_id` is idle; 0: at once.
  RealEnvironment(const Parts& parts, pid_t service_proc_id)
      : LiveEnvironment(parts), service_proc_id_(service_proc_id) {}

  void OtherStep(const Step& step) override {
    if (step.after_ns) due_ns_.push_back(MonotonicNow() + *step.after_ns);
    LiveEnvironment::OtherStep(step);
  }

 private:
  // Waits until the service is idle. The wait is bounded, because a service may compute for ever.
  void BeforeCall() override {
    constexpr Nanos kLook = 10 * kMicrosecond;
    if (service_proc_id_ == 0) return;
    for (int look = 0; look < kLooksMax && ReadProcess(service_proc_id_).state == 'R'; ++look) {
      SleepReally(kLook);
    }
  }

  // The worker learns within about a millisecond that a step is done. Waiting for that keeps the
  // trace's lines in the order of the events. The bound counts looks, which take longer on a loaded
  // machine, as the worker does.
  void AwaitInFlight() override {
    constexpr Nanos kLook = 20 * kMicrosecond;
    for (int look = 0; state_.in_flight && look < kLooksMax; ++look) SleepReally(kLook);
  }

  // The wait is bounded, because a stopped service may hold up a step for ever.
  void AwaitStepsDue(Nanos now_ns) override {
    constexpr Nanos kLook = 50 * kMicrosecond;
    const auto due = std::count_if(due_ns_.begin(), due_ns_.end(),
                                   [now_ns](Nanos at_ns) { return at_ns <= now_ns; });
    const auto done = [this] {
      const uint32_t count = state_.carried_out.load(std::memory_order_acquire);
      return std::count_if(state_.others.begin(), state_.others.begin() + count,
                           [this](const LiveOtherStep& other) {
                             return steps_[static_cast<size_t>(other.step)]->after_ns.has_value();
                           });
    };
    for (int look = 0; done() < due && look < kLooksMax; ++look) SleepReally(kLook);
  }

  pid_t service_proc_id_;
  std::vector<Nanos> due_ns_;  // of the steps with `after`, on MonotonicNow
};

class RealClock final : public CaseClock {
 public:
  RealClock(const RunningCase& running, const RealTimeLimits& patience)
      : case_(running), patience_(patience) {}

  bool AwaitAnswer(const MessageChannel& peer) override {
    // A running daemon answers in far less than a millisecond, unless it gets no processor.
    constexpr int kMostMs = 60'000;
    StuckDaemonWatch watch;
    for (int waited_ms = 0; waited_ms < kMostMs; waited_ms += StuckDaemonWatch::kLookMs) {
      if (peer.WaitReadable(StuckDaemonWatch::kLookMs)) return true;
      if (!watch.IsStuck(case_.daemon.proc_id(), met_stuck_daemon_)) continue;
      met_stuck_daemon_ = true;
      return false;
    }
    return false;
  }

  void BeginCase(const Plan& /*plan*/) override {
    case_.state.begin_ns = MonotonicNow();
    seen_trace_size_ = 0;
    seen_wakeups_ = 0;
    ResetCountsAtNewTraceLine(0);
  }

  // With faults each call waits for the service, as on the virtual host. Otherwise the number of
  // calls would depend on timing, and faults that hit the nth call would be injected at other
  // places.
  std::unique_ptr<LiveEnvironment> EnvironmentFor(const Plan& plan,
                                                  const LiveEnvironment::Parts& parts) override {
    case_.state.proc_id = OwnProcId();
    return std::make_unique<RealEnvironment>(parts,
                                             plan.faults.empty() ? 0 : case_.daemon.proc_id());
  }

  void PeerBegins() override { stuck_ = {}; }
  void StepIsDone() override { looks_quiet_ = 0; }

  // Waits until a daemon that stops itself has done so. If a signal stopped it first, it would stop
  // a second time after it is continued.
  void DaemonStops(bool by_itself) override {
    constexpr int kMostLooks = 1000;
    for (int look = 0; by_itself && look < kMostLooks; ++look) {
      if (ReadProcess(case_.daemon.proc_id()).state == 'T') break;
      poll(nullptr, 0, 1);
    }
  }
  void DaemonContinues() override {}

  bool DaemonMayBeLost() override { return true; }
  bool DaemonHoldsUpPeer() override { return stuck_.IsStuck(case_.daemon.proc_id()); }

  ErrorOr<std::string> Ending() override {
    const std::string ending = case_.client < 0 ? "" : EndingOfStuckClient();
    const Nanos taken_ns = MonotonicNow() - case_.state.begin_ns;
    if (!ending.empty() || taken_ns <= ToNanos(patience_.given_up) * case_.repeat) return ending;
    // The client is not asleep, but has used little CPU time, so the machine is starving it.
    return Error("this machine is too slow: after " + FormatDuration(taken_ns) +
                 " a case is still in " + std::string(OperationUnderWay(case_.Trace())) +
                 ", and its client has had only " + FormatDuration(ProcessCpuTime(case_.client)) +
                 " of CPU time; reduce the load on the machine");
  }

  Nanos TimeUntilNextPoll() const override {
    return (looks_asleep_ <= kQuickLooks ? kQuickTickMs : kTickMs) * kMillisecond;
  }

 private:
  void ResetCountsAtNewTraceLine(Nanos cpu_ns) {
    cpu_at_last_line_ns_ = cpu_ns;
    daemon_cpu_at_last_line_ns_ = DaemonCpuTime();
    daemon_at_last_line_ = case_.daemon.proc_id();
    looks_asleep_ = looks_quiet_ = 0;
  }

  // Returns the ending of a client that still runs but makes no progress. Empty: it may still go
  // on.
  std::string EndingOfStuckClient() {
    const Nanos cpu_ns = ProcessCpuTime(case_.client);
    const LiveActivity activity = case_.state.activity;
    // This limit is for the CPU time of the whole case, because a livelocked library may still run
    // callbacks, each of which writes a line.
    if (4 * cpu_ns > ToNanos(patience_.case_timeout) * case_.repeat) {
      return "livelock " + std::string(OperationUnderWay(case_.Trace()));
    }
    if (const uint64_t size = case_.shared.trace_size; size != seen_trace_size_) {
      seen_trace_size_ = size;
      ResetCountsAtNewTraceLine(cpu_ns);
      return {};
    }
    if (cpu_ns - cpu_at_last_line_ns_ > ToNanos(patience_.cpu_limit)) return "hang";
    siginfo_t stop = {};
    waitid(P_PID, static_cast<id_t>(case_.client), &stop, WSTOPPED | WNOHANG | WNOWAIT);
    if (stop.si_pid != 0) return case_.EndingOfStop(stop.si_status);
    if (activity == LiveActivity::kLivelock) return "livelock calls";
    const bool in_call = activity == LiveActivity::kInCall || activity == LiveActivity::kPolling;
    const Nanos daemon_cpu_ns = DaemonCpuTime() - daemon_cpu_at_last_line_ns_;
    const Nanos most_ns = 2 * ToNanos(patience_.cpu_limit) / (met_stuck_daemon_ ? 8 : 1);
    if (in_call && daemon_cpu_ns > most_ns) {
      met_stuck_daemon_ = true;
      return "stall";
    }
    if (!in_call || InterruptWaitForDeadService() || case_.OthersPending() ||
        !ClientAndDaemonSleep()) {
      looks_quiet_ = 0;
      return {};
    }
    if (looks_asleep_ >= TicksIn(patience_.case_timeout)) return "stall";
    if (looks_quiet_ >= kQuickLooks && NothingCanWakeClient()) return "deadlock";
    if (looks_quiet_ < kQuickLooks + TicksIn(patience_.grace)) return {};
    const auto call = ReadSleepingCall(case_.state.proc_id);
    const bool in_slices = call ? call->ends : case_.daemon.stopped();
    return in_slices && IsRequest(OperationUnderWay(case_.Trace())) ? "stall" : "deadlock";
  }

  // Tells whether nothing can wake the client: its only thread waits without a timeout, and the
  // daemon waits for its descriptors, none of which is ready. A patient target looks for longer
  // instead.
  bool NothingCanWakeClient() {
    if (patience_.grace > RealTimeLimits().grace || ReadProcess(case_.state.proc_id).threads != 1) {
      return false;
    }
    const auto client = ReadSleepingCall(case_.state.proc_id);
    if (!client || client->ends) return false;
    if (!case_.daemon.running() || case_.daemon.stopped()) return true;
    const auto daemon = ReadSleepingCall(case_.daemon.proc_id());
    if (!daemon || !daemon->polls) return false;
    // A short timeout may be corosync's retry, every 50 ms, of events for which it had no space.
    if (daemon->timeout_ms >= 0 && daemon->timeout_ms <= patience_.grace.count()) return false;
    // The daemon may have sent such events since the client's state was read, so read it again.
    const ProcessState now = ReadProcess(case_.state.proc_id);
    return now.state == 'S' && now.wakeups == seen_wakeups_;
  }

  // A client that waits for a reply of a dead service notices the death only after its slice of two
  // seconds. This ends that wait at once.
  bool InterruptWaitForDeadService() {
    const bool gone = !case_.daemon.running() || case_.daemon.proc_id() != daemon_at_last_line_ ||
                      (case_.orders != nullptr && case_.orders->closed);
    if (!gone || !IsRequest(OperationUnderWay(case_.Trace()))) return false;
    if (const auto call = ReadSleepingCall(case_.state.proc_id); call && !call->ends) return false;
    kill(case_.client, EndOfWaitSignal());
    return true;
  }

  Nanos DaemonCpuTime() {
    return case_.daemon.running() ? ProcessCpuTimeInProc(case_.daemon.proc_id()) : 0;
  }

  // Tells whether the client sleeps and nothing runs that could wake it, and counts such looks. One
  // look can be wrong: the daemon may answer and fall asleep after the look at the client. The next
  // look then finds the client awake, or with another wake-up.
  bool ClientAndDaemonSleep() {
    const ProcessState client = ReadProcess(case_.state.proc_id);
    const bool served = case_.daemon.running() && !case_.daemon.stopped();
    const bool slept = client.wakeups == seen_wakeups_;
    seen_wakeups_ = client.wakeups;
    if (client.state != 'S') return false;
    if (served && ReadProcess(case_.daemon.proc_id()).state != 'S') return false;
    ++looks_asleep_;
    looks_quiet_ = slept ? looks_quiet_ + 1 : 0;
    return true;
  }

  const RunningCase& case_;
  const RealTimeLimits patience_;
  bool met_stuck_daemon_ = false;  // the next one is then given up sooner
  StuckDaemonWatch stuck_;         // watches the daemon during a step of the peer
  uint64_t seen_trace_size_ = 0;
  int64_t seen_wakeups_ = 0;       // of the client
  int64_t looks_asleep_ = 0;       // since the client's last line: checks that found both asleep
  int64_t looks_quiet_ = 0;        // the latest of these between which the client did not wake
  Nanos cpu_at_last_line_ns_ = 0;  // the client's
  Nanos daemon_cpu_at_last_line_ns_ = 0;
  pid_t daemon_at_last_line_ = -1;  // Daemon::proc_id
};

}  // namespace

std::unique_ptr<CaseClock> MakeRealClock(const RunningCase& running,
                                         const RealTimeLimits& patience) {
  return std::make_unique<RealClock>(running, patience);
}

}  // namespace targets
}  // namespace cmapsim
