#include "conformance/programs/runner/locator.h"

#include <utility>

#include "conformance/debug/unwind.h"

namespace cmapsim {
inline namespace programs {

StopRequest Locator::Request() {
  using enum StopReason;
  StopRequest request = {.line = static_cast<uint64_t>(line_)};
  for (const StopReason reason : {kCrash, kFault, kSpin, kExit, kEnd}) request.Add(reason);
  if (line_ > 0) request.Add(kLine);
  return request;
}

void Locator::OnStop(WorldStop& stop) {
  constexpr size_t kMostFaults = 4;
  const StoppedThread thread = stop.subject();
  const auto place = [&] {
    return ProcessPlace{StackOf(stop, thread), stop.moment().at, thread.process};
  };
  const int with_fault = places_.faults.empty() ? stop.first_process() : places_.faults[0].process;
  switch (stop.reason()) {
    case StopReason::kFault:
      if (!thread.is_own) places_.faults.push_back(place());
      if (places_.faults.size() == kMostFaults) stop.request().Remove(StopReason::kFault);
      return;
    case StopReason::kLine:
      if (!thread.is_own) places_.line = place();
      return;
    case StopReason::kCrash:
      // An earlier signal of the same process was one that it has handled. A finding names the
      // signal of the first process, which may only repeat that of a child.
      if (signal_ == 0 || places_.crash->process == thread.process ||
          (thread.process == stop.first_process() && stop.state().signal != signal_)) {
        places_.crash = place();
        signal_ = stop.state().signal;
      }
      return;
    case StopReason::kSpin:
      places_.spin = place();
      return stop.request().Remove(StopReason::kSpin);
    case StopReason::kEnd:
      has_closed_ = true;
      places_.end = place();
      return;
    default:
      if (places_.crash && places_.crash->process == thread.process) signal_ = 0;
      if (!has_closed_ && thread.process == with_fault) places_.end = place();
  }
}

}  // namespace programs
}  // namespace cmapsim
