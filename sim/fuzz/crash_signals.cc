#include "sim/fuzz/crash_signals.h"

#include <algorithm>
#include <array>

#include "sim/core/text.h"
#include "sim/fuzz/fuzzer.h"
#include "sim/host/calls/real_calls.h"

namespace cmapsim {
inline namespace fuzz {
namespace {

constexpr int kCrashes[] = {SIGSEGV, SIGBUS, SIGABRT, SIGILL, SIGFPE, SIGTRAP};
constexpr int kOfFuzzers[] = {SIGALRM, SIGINT, SIGTERM, SIGXFSZ, SIGUSR1, SIGUSR2};

constinit std::array<struct sigaction, NSIG> g_earlier = {};
constinit std::array<std::pair<uint64_t, uint64_t>, NSIG> g_progress = {};  // at the last tick

constinit size_t g_most_mib = 0;  // of one allocation; 0: there is no limit

Fuzzer* Running() {
  Fuzzer* const fuzzer = Fuzzer::Current();
  return fuzzer != nullptr && fuzzer->running() ? fuzzer : nullptr;
}

// Whether the client has made no call since the last tick of this timer.
bool IsStuck(int signal) {
  if (Running() == nullptr) return false;
  const auto progress = Running()->progress();
  return std::exchange(g_progress[static_cast<size_t>(signal)], progress) == progress;
}

bool IsHandler(const struct sigaction& action) {
  return action.sa_handler != SIG_DFL && action.sa_handler != SIG_IGN;
}

void PassOn(int signal, siginfo_t* info, void* context) {
  const HarnessScope harness;
  if (signal == SIGALRM && IsStuck(signal))
    Running()->Report("the fuzzer's timeout is near, and the client makes no call");
  if (std::ranges::count(kCrashes, signal) > 0 && Running() != nullptr)
    Running()->Report("crash: " + SignalName(signal));
  const struct sigaction& earlier = g_earlier[static_cast<size_t>(signal)];
  if (IsHandler(earlier)) return earlier.sa_sigaction(signal, info, context);
  sigaction(signal, &earlier, nullptr);
  raise(signal);
}

void OnProcessorTime(int signal) {
  if (IsStuck(signal))
    Running()->Fail("spin: the client has used the processor for 10 s without any call");
}

void OnAllocation(const volatile void* /*block*/, size_t size) {
  if (g_most_mib > 0 && size >> 20 >= g_most_mib && InClient())
    Running()->Fail("out of memory: the client allocates " + std::to_string(size) + " bytes");
}

void Wrap(int signal, bool without_handler) {
  struct sigaction action = {};
  Real().sigaction(signal, nullptr, &action);
  if (action.sa_sigaction == PassOn || (!IsHandler(action) && !without_handler)) return;
  g_earlier[static_cast<size_t>(signal)] = action;
  action.sa_sigaction = PassOn;
  action.sa_flags |= SA_SIGINFO;
  Real().sigaction(signal, &action, nullptr);
}

}  // namespace

void WatchAllocations(std::span<char*> arguments) {
  const auto option = [arguments](std::string_view name, size_t value) {
    for (const std::string_view word : arguments) {
      if (word.starts_with(name)) value = ParseNumber<size_t>(word.substr(name.size())).value_or(0);
    }
    return value;
  };
  g_most_mib = option("-malloc_limit_mb=", 0);
  if (g_most_mib == 0) g_most_mib = option("-rss_limit_mb=", 2048);
  using Install = int (*)(decltype(&OnAllocation), void (*)(const volatile void*));
  if (void* const install = dlsym(RTLD_DEFAULT, "__sanitizer_install_malloc_and_free_hooks"))
    reinterpret_cast<Install>(install)(&OnAllocation, [](const volatile void* /*block*/) {});
}

void WatchCrashSignals() {
  for (const int signal : kCrashes) Wrap(signal, /*without_handler=*/true);
  for (const int signal : kOfFuzzers) Wrap(signal, /*without_handler=*/false);
  struct sigaction action = {};
  action.sa_handler = OnProcessorTime;
  action.sa_flags = SA_RESTART;
  Real().sigaction(SIGVTALRM, &action, nullptr);
  constexpr itimerval kTick = {.it_interval = {10, 0}, .it_value = {10, 0}};
  Real().setitimer(ITIMER_VIRTUAL, &kTick, nullptr);
}

}  // namespace fuzz
}  // namespace cmapsim
