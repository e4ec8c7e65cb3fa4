#include "conformance/programs/runner/locator.h"

#include <algorithm>
#include <span>
#include <utility>

#include "conformance/debug/unwind.h"
#include "sim/core/process/files.h"
#include "sim/core/process/proc.h"
#include "sim/core/shell.h"
#include "sim/core/text.h"
#include "sim/world/stuck/stuck_watch.h"

namespace cmapsim {
inline namespace programs {

namespace {

ProcessStack StackAtStop(const WorldStop& stop) {
  const StoppedThread thread = stop.subject();
  ProcessStack place = {StackOf(stop, thread), stop.moment().at, thread.process};
  if (thread.process == stop.first_process()) return place;
  const auto words = stop.View(thread).and_then(
      [](const ProcessView& view) { return ReadWhole(ProcOf(view.pid) + "/cmdline"); });
  for (std::string_view rest = words ? *words : std::string_view(); !rest.empty();)
    place.command += (place.command.empty() ? "" : " ") + ShellWord(TakeTo(rest, {"\0", 1}));
  return place;
}

std::span<const CallFrame> OwnFrames(const CallStack& stack) {
  const CallFrame* const own = stack.OwnFrame();
  if (own == nullptr || stack.has_left_main) return {};
  return {own, stack.frames.data() + stack.frames.size()};
}

}  // namespace

Locator::Locator(WantedStacks wanted) : wanted_(std::move(wanted)), crash_(&StackAtStop) {}

StopRequest Locator::Request() {
  using enum StopReason;
  StopRequest request = crash_.Request();
  for (const StopReason reason : {kFault, kSpin, kExit, kEnd}) request.Add(reason);
  request.line = static_cast<uint64_t>(wanted_.line);
  request.text = wanted_.output;
  if (wanted_.line > 0) request.Add(kLine);
  if (!wanted_.output.empty()) request.Add(kOutput);
  return request;
}

// Records the stack at the wanted line, then steps on to the thread's next call from another place.
// Once the requested line has passed, kLine stops the world at each call.
void Locator::OnLine(WorldStop& stop) {
  constexpr int kMostSteps = 2000;
  constexpr int kMostOwnSteps = 12;
  const StoppedThread thread = stop.subject();
  if (!places_.line && thread.of_program && !thread.is_own) {
    places_.line = StackAtStop(stop);
    if (places_.faults.empty()) thread_ = thread.number;
    if (wanted_.next_from == 0) return;
    stop.request().line = static_cast<uint64_t>(wanted_.next_from);
  } else if (thread.number == thread_) {
    const ProcessStack place = StackAtStop(stop);
    const auto now = OwnFrames(place.stack);
    const auto then = OwnFrames((places_.faults.empty() ? *places_.line : places_.faults[0]).stack);
    if (!now.empty() && !std::ranges::equal(now, then, {}, &CallFrame::offset, &CallFrame::offset))
      places_.next = place;
    if (places_.next || ++own_steps_ == kMostOwnSteps) return;
  }
  if (++steps_ < kMostSteps) stop.request().Add(StopReason::kLine);
}

void Locator::OnStop(WorldStop& stop) {
  constexpr size_t kMostFaults = 4;
  crash_.OnStop(stop);
  const StoppedThread thread = stop.subject();
  const int with_fault = places_.faults.empty() ? stop.first_process() : places_.faults[0].process;
  switch (stop.reason()) {
    case StopReason::kFault:
      if (thread.is_own) return;
      if (places_.faults.empty()) thread_ = thread.number;
      places_.faults.push_back(StackAtStop(stop));
      if (places_.faults.size() == kMostFaults) stop.request().Remove(StopReason::kFault);
      return;
    case StopReason::kLine:
      return OnLine(stop);
    case StopReason::kOutput:
      // Ignore the text until the run diverges from the baseline run: before that, it is correct.
      if (wanted_.line > 0 && !places_.line && places_.faults.empty()) return;
      places_.output = StackAtStop(stop);
      return stop.request().Remove(StopReason::kOutput);
    case StopReason::kSpin:
      places_.spin = StackAtStop(stop);
      places_.threads = LinesOf(StuckThreadsAt(stop));
      return stop.request().Remove(StopReason::kSpin);
    case StopReason::kEnd:
      has_closed_ = true;
      places_.threads = LinesOf(StuckThreadsAt(stop));
      places_.end = StackAtStop(stop);
      return;
    case StopReason::kExit:
      if (!has_closed_ && thread.process == with_fault) places_.end = StackAtStop(stop);
      return;
    default:
      return;
  }
}

RunStacks Locator::places() const {
  RunStacks places = places_;
  places.crash = crash_.kept();
  return places;
}

}  // namespace programs
}  // namespace cmapsim
