// The clock of a live case that runs in a world. There it is known what each thread waits for, and
// time passes only while no thread can run.
#include "conformance/targets/live/world_clock.h"

#include <sys/syscall.h>
#include <unistd.h>

#include <algorithm>
#include <condition_variable>
#include <functional>
#include <map>
#include <mutex>
#include <optional>
#include <string>
#include <thread>
#include <utility>

#include "sim/world/init/persistent/persistent_world.h"

namespace cmapsim {
inline namespace targets {
namespace {

// A round is the time that the daemon gets after the trace's last line, to send what it owes. It is
// longer than the interval of the daemon's statistics, and than a slice of libqb's waits.
constexpr Nanos kRound = 2 * kSecond + 100 * kMillisecond;
// A call is a stall if it wakes now and then, but has not returned after this many rounds.
constexpr int64_t kRoundsOfAStall = 5;
// A client is also a stall if it goes on for this long while the plan has no step to come, because
// the daemon's own changes can cause callbacks for ever.
constexpr Nanos kLongestAlone = 600 * kSecond;
// What remains of a wait when the rest is skipped. The shim sets its timers anew in this time.
constexpr Nanos kLead = 2 * ServiceOrders::kLongestTimer;
// More calls and callbacks than this are a livelock.
constexpr size_t kEntriesMax = 20'000;
constexpr size_t kEntriesOfAStep = 100;

// Waits with the pthread function, because std::condition_variable::wait would need the libstdc++
// of GCC 12, and the released archive must run with that of GCC 11.
template <typename Holds>
void WaitUntil(std::condition_variable& changed, std::unique_lock<std::mutex>& lock, Holds holds) {
  while (!holds()) pthread_cond_wait(changed.native_handle(), lock.mutex()->native_handle());
}

// The client's environment in a world. It lets other processes finish their work before and after
// each call, which takes no time. Only in a world can a live client have tasks.
class WorldEnvironment final : public LiveEnvironment {
 public:
  using LiveEnvironment::LiveEnvironment;

  bool StartTask(int32_t number, std::function<void()> body) override {
    if (tasks_.contains(number)) return false;
    RunningBody& task = tasks_[number];
    task.body = std::move(body);
    std::thread([this, &task] {
      task.body();
      const std::lock_guard lock(finishing_);
      task.finished = true;
      finished_.notify_all();
    }).detach();
    NameNewTask(number);
    return true;
  }

  bool JoinTask(int32_t number) override {
    const auto task = tasks_.find(number);
    if (task == tasks_.end()) return false;
    std::unique_lock lock(finishing_);
    WaitUntil(finished_, lock, [&task] { return task->second.finished; });
    return true;
  }

  int32_t RunningTask() override { return tasks_.empty() ? 0 : OwnTask(); }

  // The world simulates users, so this needs no privileges. Only root may change the group.
  bool ActAs(uint32_t user, uint32_t group) override {
    return syscall(SYS_setresuid, -1, 0, -1) == 0 && syscall(SYS_setresgid, -1, group, -1) == 0 &&
           syscall(SYS_setresuid, -1, user, -1) == 0;
  }

  void JoinAllTasks() override {
    std::unique_lock lock(finishing_);
    WaitUntil(finished_, lock, [this] {
      return std::ranges::all_of(tasks_, [](const auto& task) { return task.second.finished; });
    });
    tasks_.clear();
    entries_ = 0;
  }

 private:
  struct RunningBody {
    std::function<void()> body;
    bool finished = false;
  };

  void BeforeCall() override {
    if (++entries_ > kEntriesMax + kEntriesOfAStep * steps_.size()) HaltAsLivelocked(state_);
    LetOthersFinish();
    OfferStopAtCall();
  }
  void AwaitInFlight() override { LetOthersFinish(); }
  void AwaitStepsDue(Nanos /*now_ns*/) override { LetOthersFinish(); }

  size_t entries_ = 0;  // into the library
  std::map<int32_t, RunningBody> tasks_;
  std::mutex finishing_;
  std::condition_variable finished_;
};

class WorldClock final : public CaseClock {
 public:
  explicit WorldClock(const RunningCase& running) : case_(running) {}

  // Virtual time passes only while the daemon is idle, so a slow machine cannot cause a timeout.
  bool AwaitAnswer(const MessageChannel& peer) override {
    constexpr int kSilentMs = 5'000;
    return peer.WaitReadable(kSilentMs);
  }

  void BeginCase(const Plan& plan) override {
    BeginAnew(plan.seed);
    jumps_ = plan.clock_jumps;
    case_.state.begin_ns = quiet_since_ns_ = pending_at_ns_ = MonotonicNow();
    seen_trace_size_ = 0;
    rounds_ = 0;
    overdue_since_ns_.reset();
  }

  std::unique_ptr<LiveEnvironment> EnvironmentFor(const Plan& /*plan*/,
                                                  const LiveEnvironment::Parts& parts) override {
    return std::make_unique<WorldEnvironment>(parts);
  }

  void PeerBegins() override { quiet_since_ns_ = MonotonicNow(); }

  void StepIsDone() override {
    rounds_ = 0;
    quiet_since_ns_ = pending_at_ns_ = MonotonicNow();
  }

  void DaemonStops(bool /*by_itself*/) override {
    if (!case_.daemon.stopped()) stopped_at_ns_ = MonotonicNow();
  }

  // Hides the stop from the daemon's clocks, or it would form its cluster anew in the next case.
  void DaemonContinues() override {
    HideTime(MonotonicNow() - stopped_at_ns_, case_.daemon.proc_id());
  }

  bool DaemonMayBeLost() override {
    return TimeUntilRoundEnds() <= 0 || HasEnded(case_.daemon.proc_id());
  }

  bool DaemonHoldsUpPeer() override {
    GiveUpOverdueMessage();
    const bool delays = case_.orders != nullptr && case_.orders->next_due_ns != 0;
    return !delays && TimeUntilRoundEnds() <= 0;
  }

  ErrorOr<std::string> Ending() override {
    GiveUpOverdueMessage();
    if (std::exchange(seen_trace_size_, case_.shared.trace_size) != case_.shared.trace_size)
      rounds_ = 0;
    if (case_.OthersPending() || case_.state.wakes_ns != 0) pending_at_ns_ = MonotonicNow();
    if (MonotonicNow() - pending_at_ns_ > kLongestAlone) return "stall";
    if (TimeUntilRoundEnds() > 0) return "";
    if (case_.state.activity == LiveActivity::kLivelock) return "livelock calls";
    const GroupWaitState client = LookAtGroup(case_.client);
    if (client.stopped && client.stop_signal == 0) return "hang";
    if (std::string end = client.stopped ? case_.EndingOfStop(client.stop_signal) : "";
        !end.empty())
      return end;
    const Nanos wakes_ns = case_.state.wakes_ns;
    const bool pending = case_.OthersPending() || wakes_ns != 0;
    const bool only_wakes = ++rounds_ >= kRoundsOfAStall;
    if (!pending && case_.client > 0 && client.left_ns < 0) return "deadlock";
    if (only_wakes && client.busy) return "hang";
    if (only_wakes && !pending) return "stall";
    // Skip the time until something is due. If the client only wakes to wait again, that time may
    // span many of its timeouts.
    Nanos left_ns = case_.TimeUntilOthers();
    if (wakes_ns != 0 && !client.stopped) left_ns = std::min(left_ns, wakes_ns - MonotonicNow());
    if (!only_wakes && client.left_ns >= 0) left_ns = std::min(left_ns, client.left_ns);
    if (left_ns > kLead && left_ns != RunningCase::kNoTime) {
      const Nanos skipped_ns = (left_ns - kLead) / kMillisecond * kMillisecond;
      jumps_ ? JumpTime(skipped_ns) : SkipTime(skipped_ns, case_.daemon.proc_id());
      stopped_at_ns_ += skipped_ns;
      pending_at_ns_ += skipped_ns;
    }
    quiet_since_ns_ = MonotonicNow();
    return "";
  }

  Nanos TimeUntilNextPoll() const override {
    const Nanos tick_ns = std::max<Nanos>(TimeUntilRoundEnds(), 1);
    // The shim sends a due message within a millisecond but does not report it, so poll again then.
    const Nanos due_ns = NextMessageDue();
    return due_ns != 0 && due_ns <= MonotonicNow() ? std::min(tick_ns, kMillisecond) : tick_ns;
  }

 private:
  // The daemon's main loop sends a message that a fault has delayed. If that loop is blocked, the
  // message never comes, and the case must not wait for it.
  void GiveUpOverdueMessage() {
    const Nanos due_ns = NextMessageDue();
    const Nanos now_ns = MonotonicNow();
    if (due_ns == 0 || due_ns > now_ns) return overdue_since_ns_.reset();
    if (!overdue_since_ns_) overdue_since_ns_ = now_ns;
    if (now_ns - std::max(*overdue_since_ns_, due_ns) >= kRound) case_.orders->next_due_ns = 0;
  }

  // 0: no message is delayed, or the daemon is stopped.
  [[nodiscard]] Nanos NextMessageDue() const {
    return case_.orders != nullptr && !case_.daemon.stopped() ? case_.orders->next_due_ns.load()
                                                              : 0;
  }

  [[nodiscard]] Nanos TimeUntilRoundEnds() const {
    const Nanos last_line_ns = case_.state.begin_ns + case_.shared.now_ns.load();
    return std::max(quiet_since_ns_, last_line_ns) + kRound - MonotonicNow();
  }

  const RunningCase& case_;
  bool jumps_ = false;  // the daemon sees the time that is skipped
  uint64_t seen_trace_size_ = 0;
  Nanos quiet_since_ns_ = 0;               // the last step of others, or the end of the last round
  Nanos pending_at_ns_ = 0;                // when something of the plan was last seen to be to come
  int64_t rounds_ = 0;                     // without a line, in one call
  Nanos stopped_at_ns_ = 0;                // of the daemon, and what was skipped since
  std::optional<Nanos> overdue_since_ns_;  // when a delayed message was first seen to be due
};

}  // namespace

std::unique_ptr<CaseClock> MakeWorldClock(const RunningCase& running) {
  return std::make_unique<WorldClock>(running);
}

}  // namespace targets
}  // namespace cmapsim
