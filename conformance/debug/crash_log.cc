#include "conformance/debug/crash_log.h"

#include <signal.h>
#include <sys/wait.h>

#include <algorithm>

namespace cmapsim {
inline namespace debug {

namespace {

int ProcessOf(const CrashSignal& crash) { return crash.thread.process; }

CrashSignal::Effect EffectOfEnd(const CrashSignal& crash, int status, Nanos at) {
  if (WIFSIGNALED(status) && (WTERMSIG(status) == crash.signal || WTERMSIG(status) == SIGABRT))
    return CrashSignal::kKills;
  return status != 0 && at - crash.at <= kSecond ? CrashSignal::kFails : CrashSignal::kHandled;
}

}  // namespace

StopRequest CrashLog::Request() {
  signals_.clear();
  StopRequest request;
  request.Add(StopReason::kCrash);
  return request;
}

void CrashLog::OnStop(WorldStop& stop) {
  const StoppedThread thread = stop.subject();
  const StopState& state = stop.state();
  const auto last = std::ranges::find(signals_, thread.process, &ProcessOf);
  const bool has_last = last != signals_.end();
  if (stop.reason() == StopReason::kExit && has_last)
    last->effect = EffectOfEnd(*last, state.status, stop.moment().at);
  if (stop.reason() != StopReason::kCrash) return;
  const int nth = has_last ? last->nth + 1 : 1;
  if (has_last) signals_.erase(last);
  signals_.push_back({thread, nth, state.signal, stop.moment().at, state.is_fault});
  first_process_ = stop.first_process();
  stop.request().Add(StopReason::kExit);
}

const CrashSignal* CrashLog::Find(const Filter& fits) const {
  const CrashSignal* found = nullptr;
  for (const CrashSignal& one : signals_) {
    if (fits && !fits(one.thread)) continue;
    // A parent may only raise the signal that has killed its child.
    if (found == nullptr || one.effect < found->effect ||
        (one.effect == found->effect && ProcessOf(one) == first_process_ &&
         (one.is_fault || one.signal != found->signal))) {
      found = &one;
    }
  }
  return found;
}

const CrashSignal* CrashLog::Of(int process) const {
  const auto found = std::ranges::find(signals_, process, &ProcessOf);
  return found == signals_.end() ? nullptr : &*found;
}

}  // namespace debug
}  // namespace cmapsim
