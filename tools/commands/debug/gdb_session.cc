#include "tools/commands/debug/gdb_session.h"

#include <fmt/format.h>
#include <signal.h>
#include <sys/ptrace.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <cstring>
#include <string>
#include <utility>

#include "conformance/cluster/judge/results/cluster_trace.h"
#include "conformance/debug/unwind.h"
#include "conformance/report/terminal/wrap.h"
#include "sim/core/process/proc.h"
#include "sim/core/process/process.h"

namespace cmapsim {
inline namespace tools {
namespace {

// Whether a debugger that this process starts may attach. The error says what to change.
// A child tries it, because gdb will be a child too. Linux detaches the child when it ends.
ErrorOr<void> CheckPtrace(pid_t pid) {
  const pid_t child = fork();
  if (child == 0) _exit(ptrace(PTRACE_SEIZE, pid, nullptr, nullptr) == 0 ? 0 : errno);
  const int status = child < 0 ? errno : ShellStatus(AwaitEnd(child));
  if (status == 0) return {};
  constexpr int kBySignal = 128;  // a seccomp filter may kill the child instead of refusing
  return Error(std::string("ptrace is not permitted on this machine (") +
               std::strerror(status < kBySignal ? status : EPERM) +
               "); set kernel.yama.ptrace_scope to 0 or 1, detach any other debugger, and use "
               "--cap-add=SYS_PTRACE for a container");
}

}  // namespace

ErrorOr<void> GdbSession::RequestStopAt(const std::string& place) {
  const auto parsed = ParseDebugPlace(place);
  if (!parsed) return Error("--gdb=" + place + ": " + parsed.error());
  if (auto found = GdbProcess::CheckInstalled(); !found) return Error("--gdb: " + found.error());
  place_ = *parsed;
  is_wanted_ = true;
  return {};
}

ErrorOr<void> GdbSession::ResolvePlacesWith(Resolver resolve, std::optional<Nanos> formed) {
  resolve_ = std::move(resolve);
  formed_ = formed;
  return SetStopPlace(place_);
}

ErrorOr<void> GdbSession::SetStopPlace(const DebugStop& place) {
  if (place.line < 0) return Error("--gdb: line numbers start at 1");
  if (const Nanos start = -formed_.value_or(0); place.at < start)
    return Error("--gdb: that time is before the start of the run; expected " +
                 FormatSeconds(start) + "s or later");
  const auto resolved = resolve_(place);
  if (!resolved) return Error("--gdb: " + resolved.error());
  place_ = *resolved;
  return {};
}

ErrorOr<void> GdbSession::Repeat(const std::function<void()>& run) {
  do {
    is_reached_ = !is_wanted_;
    rewinds_ = false;
    now_ = lines_ = 0;
    counted_ = 0;
    run();
    if (!is_reached_) done_ = Error("--gdb: " + WhyNotReached(place_));
    if (!done_ && gdb_.runs()) {
      Inform("cmapsim: " + std::exchange(done_, {}).error());
      gdb_.AbandonRewind();
    }
    while (gdb_.runs() && !rewinds_) HandleRewind(-1);
  } while (rewinds_);
  return done_;
}

void GdbSession::Open(const GdbTarget& target, const std::string& message) {
  is_reached_ = true;
  done_ = CheckPtrace(target.pid).and_then([&] {
    Inform("cmapsim: " + message);
    if (!target.stack.advice.empty()) Inform("cmapsim: " + target.stack.advice);
    if (target.stack.has_left_main)
      Inform(
          "cmapsim: main has returned; to step through it, set a breakpoint, `rewind` to an "
          "earlier time, and `continue`");
    if (attached_ == 0)
      Inform("cmapsim: in gdb, use `rewind` to go back in time; see `help rewind`");
    attached_ = target.pid;
    return gdb_.Attach(target);
  });
  if (!done_) done_ = Error("--gdb: " + done_.error());
}

void GdbSession::Open(WorldStop& stop, const ErrorOr<StoppedThread>& thread,
                      const std::string& what, const std::string& function) {
  is_reached_ = true;
  const auto view = thread.and_then([&](const StoppedThread& one) { return stop.View(one); });
  if (!view) {
    done_ = Error("--gdb: " + view.error() +
                  (thread ? "; check that this machine permits ptrace" : ""));
    return;
  }
  const CallStack stack = StackOf(stop, *thread);
  const StopState& state = stop.state();
  Open({.pid = view->pid,
        .program = view->program,
        .function = function,
        .kernel = view->kernel,
        .preload = view->preload,
        .preload_fd = view->preload_fd,
        .registers = view->threads[0].address,
        .stack = function.empty() ? stack : CallStack(),
        .gets_signal =
            stop.reason() == StopReason::kCrash && state.is_fault && state.signal != SIGTRAP},
       fmt::format("{} s: {} (process {}{}) is stopped {}", FormatSeconds(now_), stack.program,
                   thread->process, formed_ ? " on " + thread->node_name : "", what));
  if (!done_) return;
  last_ = *thread;
  stop.GiveToDebugger(*thread);
}

void GdbSession::AwaitRelease() {
  while (!rewinds_ && IsTraced(ProcOf(attached_))) HandleRewind(1);
}

bool GdbSession::Interrupt(const StoppedThread& thread) const {
  return is_reached_ && last_ && thread.process == last_->process && IsTraced(ProcOf(attached_)) &&
         kill(attached_, SIGINT) == 0;
}

void GdbSession::UpdatePosition(const WorldMoment& moment) {
  // Never move `now_` back: at a stop for a given time, the world's clock is still before it.
  const Nanos at = moment.at - formed_.value_or(0);
  now_ = is_reached_ ? std::max(now_, at) : at;
  const std::string_view more = moment.trace.substr(std::min(counted_, moment.trace.size()));
  lines_ += std::ranges::count(more, '\n');
  counted_ += more.size();
}

bool GdbSession::GoesOn(const WorldMoment& moment) {
  UpdatePosition(moment);
  if (is_reached_ && !is_rewinding()) HandleRewind(0);
  return !is_rewinding();
}

void GdbSession::HandleRewind(int timeout_ms) {
  const std::optional<std::string> words = gdb_.ReceiveRewind(timeout_ms);
  if (!words) return;
  auto place = ParseDebugPlace(!words->empty() ? *words : formed_ ? "-1s" : "line=-1");
  if (place && place->at < 0) place->at = std::max(place->at + now_, -formed_.value_or(0));
  // If the run has stopped just before the requested trace line, count back from that line.
  const bool is_there = place_.kind == DebugStop::kLine && lines_ <= place_.line;
  if (place && place->line < 0 && !formed_)
    place->line = std::max<int64_t>(place->line + (is_there ? place_.line : lines_ + 1), 1);
  const auto aimed = place ? SetStopPlace(*place) : Error("rewind: " + place.error());
  if (!aimed) Inform("cmapsim: " + aimed.error());
  rewinds_ = aimed.has_value();
  return rewinds_ ? gdb_.AcceptRewind() : gdb_.RefuseRewind();
}

}  // namespace tools
}  // namespace cmapsim
