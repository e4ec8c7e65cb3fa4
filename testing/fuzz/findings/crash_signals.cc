#include "testing/fuzz/findings/crash_signals.h"

#include <array>
#include <cstdlib>
#include <optional>

#include "sim/host/calls/real_calls.h"
#include "sim/plan/host_calls.h"
#include "testing/fuzz/engine/engine.h"
#include "testing/fuzz/findings/exits.h"
#include "testing/fuzz/memory/sanitizer.h"
#include "testing/fuzz/search/callbacks.h"
#include "testing/fuzz/search/report_deadline.h"
#include "testing/fuzz/search/running_input.h"
#include "testing/fuzz/search/search_summary.h"
#include "testing/fuzz/search/triage.h"

namespace cmapsim {
inline namespace fuzz {
namespace {

constinit std::array<struct sigaction, NSIG> g_earlier = {};
constinit std::pair<uint64_t, uint64_t> g_progress = {};  // at the last tick of FailIfClientSpins

// Whether libFuzzer is about to end the process for a timeout. libFuzzer starts to time an input a
// moment before cmapsim does, so the comparison has a margin.
bool HasTimedOut() {
  const std::chrono::seconds timeout(TheEngine().timeout_s);
  return RunningInput::Current() != nullptr && timeout.count() > 0 &&
         std::chrono::steady_clock::now() - RunningInput::Current()->begin() >
             timeout - std::chrono::milliseconds(20);
}

bool IsHandler(const struct sigaction& action) {
  return action.sa_handler != SIG_DFL && action.sa_handler != SIG_IGN;
}

void ReportAndForwardSignal(int signal, siginfo_t* info, void* context) {
  if (GivesUpAtTrap(signal, *info, *static_cast<ucontext_t*>(context))) return;
  const HarnessScope harness;
  const bool is_timeout = signal == SIGALRM && HasTimedOut();
  std::optional<ReportDeadline> deadline;
  if (is_timeout || IsSignalOfDefect(signal))
    deadline.emplace(is_timeout ? kStatusOfTimeout : kStatusOfCrash);
  if (is_timeout) {
    ++TheEvidence().timeouts;
    RunningInput::Current()->Report("timeout: the input exceeded the fuzzer's -timeout",
                                    Stacks::kOfAllThreads);
  }
  if (IsSignalOfDefect(signal) && RunningInput::Current() != nullptr)
    RunningInput::Current()->Report("crash: " + SignalName(signal), Stacks::kNone,
                                    {SignalName(signal)});
  if ((signal == SIGINT || signal == SIGTERM) && TheEngine().searches) {
    SearchSummary::Get().Print();
    PrintUnreachedCallbacks(CallbackNames::kOffsets);
  }
  const struct sigaction& earlier = g_earlier[static_cast<size_t>(signal)];
  if (IsHandler(earlier)) {
    CaptureOutputOfEngine();
    earlier.sa_sigaction(signal, info, context);
    return ReleaseOutputOfEngine();
  }
  // No handler was installed for this SIGTRAP, so abort to make libFuzzer save the input.
  if (signal == SIGTRAP) std::abort();
  EndReport();
  sigaction(signal, &earlier, nullptr);
  raise(signal);
}

void FailIfClientSpins(int /*signal*/) {
  if (RunningInput::Current() == nullptr) return;
  if (const auto now = RunningInput::Current()->progress(); std::exchange(g_progress, now) != now)
    return;
  const HarnessScope harness;
  const ReportDeadline deadline(kStatusOfCrash);
  RunningInput::Current()->Fail(
      "spin: the client used 10 s of CPU time without calling the C library",
      Stacks::kOfAllThreads);
}

void OnAllocation(void* /*block*/, size_t size) {
  const size_t most_mib = TheEngine().most_mib;
  if (most_mib == 0 || size >> 20 < most_mib) return;
  if (InClient())
    RunningInput::Current()->Fail("out of memory: the client tried to allocate " +
                                  std::to_string(size) + " bytes");
  SetClient(Caller::kHarness);  // libFuzzer's hook follows, and writes a real file
}

void WrapSignalHandler(int signal, bool without_handler) {
  struct sigaction action = {};
  Real().sigaction(signal, nullptr, &action);
  if (action.sa_sigaction == ReportAndForwardSignal || (!IsHandler(action) && !without_handler))
    return;
  g_earlier[static_cast<size_t>(signal)] = action;
  action.sa_sigaction = ReportAndForwardSignal;
  action.sa_flags |= SA_SIGINFO | (signal == SIGSEGV ? SA_ONSTACK : 0);  // for a stack overflow
  Real().sigaction(signal, &action, nullptr);
}

}  // namespace

void WatchAllocations() {
  if (&__sanitizer_install_malloc_and_free_hooks != nullptr)
    __sanitizer_install_malloc_and_free_hooks(&OnAllocation, [](void* /*block*/) {});
}

void WatchCrashSignals() {
  for (int signal = 1; signal < NSIG; ++signal) {
    if (signal != SIGSYS) WrapSignalHandler(signal, /*without_handler=*/IsSignalOfDefect(signal));
  }
  struct sigaction action = {};
  action.sa_handler = FailIfClientSpins;
  action.sa_flags = SA_RESTART;
  Real().sigaction(SIGVTALRM, &action, nullptr);
  // ITIMER_VIRTUAL would not count the time in system calls, and ITIMER_PROF belongs to profilers.
  constexpr itimerspec kTick = {.it_interval = {10, 0}, .it_value = {10, 0}};
  sigevent event = {};
  event.sigev_notify = SIGEV_SIGNAL;
  event.sigev_signo = SIGVTALRM;
  timer_t timer = {};
  if (Real().timer_create(CLOCK_PROCESS_CPUTIME_ID, &event, &timer) == 0)
    timer_settime(timer, 0, &kTick, nullptr);
}

}  // namespace fuzz
}  // namespace cmapsim
