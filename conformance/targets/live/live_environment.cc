#include "conformance/targets/live/live_environment.h"

#include <poll.h>
#include <time.h>
#include <unistd.h>

#include <optional>
#include <string>
#include <utility>

#include "sim/core/real_machine.h"
#include "sim/injection/counted/live_client.h"
#include "sim/injection/forked_children.h"
#include "sim/plan/trace/trace.h"
#include "sim/world/init/persistent/persistent_world.h"

namespace cmapsim {
inline namespace targets {
namespace {

// Sets the client's activity as long as the object lives.
class ScopedActivity {
 public:
  ScopedActivity(LiveState& state, LiveActivity activity) : state_(state) {
    state_.activity = activity;
  }
  ~ScopedActivity() { state_.activity = LiveActivity::kBetweenCalls; }
  ScopedActivity(const ScopedActivity&) = delete;
  ScopedActivity& operator=(const ScopedActivity&) = delete;

 private:
  LiveState& state_;
};

}  // namespace

// Tells the worker when a wait of the plan ends, as long as the object lives.
class LiveEnvironment::Waiting {
 public:
  Waiting(LiveEnvironment& of, Nanos duration_ns) : of_(of) {
    if (duration_ns >= 0) wake_ = of_.wakes_ns_.insert(MonotonicNow() + duration_ns);
    PublishNextWakeup();
  }
  ~Waiting() {
    if (wake_) of_.wakes_ns_.erase(*wake_);
    PublishNextWakeup();
  }
  Waiting(const Waiting&) = delete;
  Waiting& operator=(const Waiting&) = delete;

 private:
  void PublishNextWakeup() {
    of_.state_.wakes_ns = of_.wakes_ns_.empty() ? 0 : *of_.wakes_ns_.begin();
  }

  LiveEnvironment& of_;
  std::optional<std::multiset<Nanos>::iterator> wake_;
};

Nanos MonotonicNow() { return RealNow(CLOCK_BOOTTIME); }

void HaltAsLivelocked(LiveState& state) {
  state.activity = LiveActivity::kLivelock;
  for (;;) pause();
}

std::string OtherStepText(const Step& step, int32_t result) {
  const std::string said =
      step.op == Op::kService || step.op == Op::kSignal ? "CS_OK" : CsErrorName(result);
  return std::to_string(step.id) + " " + std::string(OpName(step.op)) + " " + said;
}

LiveEnvironment::LiveEnvironment(const Parts& parts)
    : steps_(parts.steps),
      state_(parts.state),
      shared_(parts.shared),
      trace_(parts.trace),
      worker_(parts.worker),
      orders_(parts.orders),
      service_may_lag_(parts.service_may_lag) {
  sigemptyset(&signals_);
  for (const Step* step : steps_) {
    if (step->op == Op::kSignal) sigaddset(&signals_, step->signal);
  }
  MaskSignals(SIG_BLOCK);
}

void LiveEnvironment::MaskSignals(int how) {
  if (sigisemptyset(&signals_) != 0) return;
  if (how == SIG_UNBLOCK && std::exchange(has_stop_pending_, false)) RaiseReally(SIGSTOP);
  pthread_sigmask(how, &signals_, nullptr);
}

int LiveEnvironment::PollWithSignals(struct pollfd* fds, int count, Nanos timeout_ns) {
  const timespec timeout = {timeout_ns / kSecond, timeout_ns % kSecond};
  const LiveActivity activity = state_.activity;
  MaskSignals(SIG_UNBLOCK);
  const int ready =
      ppoll(fds, static_cast<nfds_t>(count), timeout_ns < 0 ? nullptr : &timeout, nullptr);
  // After a signal handler the calls count as the client's, so mark them as the harness's again.
  SetClient(Caller::kHarness);
  MaskSignals(SIG_BLOCK);
  state_.activity = activity;
  return ready;
}

Nanos LiveEnvironment::Now() {
  const Nanos now_ns = MonotonicNow() - state_.begin_ns.load(std::memory_order_relaxed);
  shared_.now_ns.store(now_ns, std::memory_order_relaxed);
  return now_ns;
}

void LiveEnvironment::EnterClient() {
  shared_.calls.fetch_add(1, std::memory_order_relaxed);
  state_.activity = LiveActivity::kInCall;
  BeforeCall();
  MaskSignals(SIG_UNBLOCK);
  EnterRealClient();
}

void LiveEnvironment::LeaveClient() {
  EndForkedChild();
  SetClient(Caller::kHarness);
  MaskSignals(SIG_BLOCK);
  state_.activity = LiveActivity::kBetweenCalls;
  AwaitInFlight();
  WriteOtherSteps();
}

void LiveEnvironment::OtherStep(const Step& step) {
  WriteOtherSteps();
  const ScopedActivity doing(state_, LiveActivity::kAwaitingWorker);
  const SeparateWakeups aside;
  const OtherThreadsPaused alone;
  std::string message(1, step.after_ns ? 'L' : 'N');
  message.append(reinterpret_cast<const char*>(&step.id), sizeof step.id);
  if (step.after_ns) {
    const int64_t due_ns = MonotonicNow() + *step.after_ns;
    message.append(reinterpret_cast<const char*>(&due_ns), sizeof due_ns);
  }
  // If the channel fails, the worker is gone, and nobody waits for this client.
  if (!worker_.Send(message)) _exit(1);
  if (step.after_ns) return;
  if (!worker_.Receive(message)) _exit(1);
  if (step.op == Op::kSignal && (step.signal == SIGSTOP || step.signal == SIGCONT)) {
    has_stop_pending_ = step.signal == SIGSTOP;
  }
  WriteOtherSteps();
}

// In real time each pause makes the check longer, so it is shorter than in a world.
RestPeriod LiveEnvironment::RestNeeded() {
  constexpr Nanos kRealRest = 5 * kMillisecond;
  const Injector* const injector = g_real_client.injector;
  const bool has_threads = injector != nullptr && injector->count(LibcCall::pthread_create) > 0;
  if (!has_threads && !service_may_lag_) return {};
  return {IsInWorld() ? kVirtualRest : kRealRest,
          injector != nullptr ? injector->recovered_ns() : 0};
}

// As on the virtual host, a handler runs during the sleep, and does not end it.
void LiveEnvironment::Sleep(Nanos duration_ns) {
  const bool gets_signals = sigisemptyset(&signals_) == 0;
  {
    const ScopedActivity doing(state_, LiveActivity::kWaiting);
    const Waiting waiting(*this, duration_ns);
    const Nanos until_ns = MonotonicNow() + duration_ns;
    if (!gets_signals) SleepReally(duration_ns);
    for (Nanos left_ns = duration_ns; gets_signals && left_ns > 0;
         left_ns = until_ns - MonotonicNow()) {
      PollWithSignals(nullptr, 0, left_ns);
    }
  }
  AwaitDue();
  if (gets_signals) PollWithSignals(nullptr, 0, 0);  // for signals due at the end of the sleep
  WriteOtherSteps();
}

int LiveEnvironment::Poll(struct pollfd* fds, int count, Nanos timeout_ns) {
  int ready = 0;
  {
    const ScopedActivity doing(state_,
                               timeout_ns < 0 ? LiveActivity::kPolling : LiveActivity::kWaiting);
    const Waiting waiting(*this, timeout_ns);
    ready = PollWithSignals(fds, count, timeout_ns);
  }
  AwaitDue();
  WriteOtherSteps();
  return ready;
}

// After a wait of the plan, all steps that were due meanwhile must be done, however busy the
// machine is.
void LiveEnvironment::AwaitDue() {
  constexpr Nanos kLook = 50 * kMicrosecond;
  const Nanos now_ns = MonotonicNow();
  AwaitStepsDue(now_ns);
  const auto is_due = [now_ns](Nanos at_ns) { return at_ns != 0 && at_ns <= now_ns; };
  for (int look = 0; orders_ != nullptr && is_due(orders_->next_due_ns) && look < kLooksMax;
       ++look) {
    SleepReally(kLook);
  }
  // This wait needs no bound: if the worker cannot restart the service, it ends the case.
  while (is_due(state_.service_returns_ns)) SleepReally(kLook);
  AwaitInFlight();
}

// Writes the injections of the service's faults before the lines of their effects.
void LiveEnvironment::WriteInjections(uint64_t until) {
  if (orders_ == nullptr) return;
  orders_->TakeLines(state_.written_injections, until, [this](std::string_view line) {
    trace_.BeginLine(Now(), '*').Word(line.substr(2)).End();
  });
}

void LiveEnvironment::WriteOtherSteps() {
  uint32_t written = state_.written;
  while (written < state_.carried_out.load(std::memory_order_acquire)) {
    const LiveOtherStep& other = state_.others[written];
    WriteInjections(other.injections);
    const std::string text = OtherStepText(*steps_[static_cast<size_t>(other.step)], other.result);
    trace_.BeginLine(Now(), '@').Word(text).End();
    state_.written = ++written;
  }
  WriteInjections(ServiceOrders::kLinesMax);
}

}  // namespace targets
}  // namespace cmapsim
