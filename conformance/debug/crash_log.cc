#include "conformance/debug/crash_log.h"

#include <sys/wait.h>

#include <algorithm>

namespace cmapsim {
inline namespace debug {

namespace {

int ProcessOf(const CrashSignal& crash) { return crash.thread.process; }

CrashSignal::Effect EffectOfEnd(const CrashSignal& crash, const StopState& end, Nanos at) {
  if (WIFSIGNALED(end.status) && WTERMSIG(end.status) == crash.signal) return CrashSignal::kKills;
  const bool follows = end.handling == FaultHandling::kInHandler ||
                       (end.handling == FaultHandling::kNone && at - crash.at <= kSecond);
  if (follows && WIFSIGNALED(end.status)) return CrashSignal::kKills;
  return crash.signal == 0 || (follows && end.status != 0) ? CrashSignal::kFails
                                                           : CrashSignal::kHandled;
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
    last->effect = EffectOfEnd(*last, state, stop.moment().at);
  if (stop.reason() != StopReason::kCrash) return;
  const int nth = has_last ? last->nth + 1 : 1;
  if (has_last) signals_.erase(last);
  signals_.push_back({thread, nth, state.signal, stop.moment().at, state.is_fault,
                      state.signal == 0 ? CrashSignal::kFails : CrashSignal::kUnknown});
  first_process_ = stop.first_process();
  stop.request().Add(StopReason::kExit);
}

const CrashSignal* CrashLog::Find(const Filter& fits) const {
  const CrashSignal* found = nullptr;
  for (const CrashSignal& one : signals_) {
    if (fits && !fits(one.thread)) continue;
    // On a tie, prefer the crash of the first process, unless that process may only have re-raised
    // the signal that killed its child.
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
