#include "conformance/cluster/run/stack_reader.h"

#include <sys/wait.h>

#include <algorithm>
#include <string_view>
#include <tuple>

#include "conformance/debug/unwind.h"
#include "sim/cluster/plan/services.h"
#include "sim/core/text.h"

namespace cmapsim {
inline namespace cluster {

namespace {

constexpr StopReason kReasonsForStack[] = {StopReason::kCrash, StopReason::kFailure,
                                           StopReason::kSpin, StopReason::kHang, StopReason::kEnd};

// Whether the program is a shell or wrapper, whose call stack says nothing about its command.
bool IsShellOrWrapper(std::string_view file) {
  constexpr std::string_view kNames[] = {"sh", "dash", "bash", "timeout", "flock", "su", "runuser"};
  return std::ranges::count(kNames, BaseNameOf(file)) != 0;
}

}  // namespace

StopRequest StackReader::Request() {
  StopRequest request = debugger_ == nullptr ? StopRequest() : debugger_->Request();
  for (const StopReason reason : kReasonsForStack) request.Add(reason);
  // Watch the services before kTickets. The others are cmapsim's own scripts.
  constexpr auto kMayFail = static_cast<size_t>(Service::kTickets);
  static_assert(kMayFail < std::tuple_size_v<decltype(request.failing)>);
  for (size_t i = 0; i < kMayFail; ++i) request.failing[i] = kServices[i].program;
  request.failing.back() = daemon_;
  request.failing_source = static_cast<int>(Source::kProgram);
  return request;
}

void StackReader::OnStop(WorldStop& stop) {
  follow_(stop.moment().trace);
  if (stop.reason() == StopReason::kFailure && stop.subject().command) {
    ReadFailure(stop);
  } else if (std::ranges::count(kReasonsForStack, stop.reason()) != 0) {
    ReadStack(stop);
  }
  if (debugger_ != nullptr) debugger_->OnStop(stop);
}

bool StackReader::GoesOn(const WorldMoment& moment) {
  return debugger_ == nullptr || debugger_->GoesOn(moment);
}

void StackReader::ReadStack(const WorldStop& stop) {
  const StoppedThread thread = stop.subject();
  KeptStack kept = {StackOf(stop, thread), !stop.state().was_sent, thread.process, thread.program};
  if (const bool ends = stop.reason() == StopReason::kEnd;
      ends || stop.reason() == StopReason::kHang) {
    kept.who += " on " + thread.node_name;
    if (!thread.is_own)
      judge_.KeepStack(kNoNode, ends ? AnyNode::kEndsWorld : AnyNode::kBlockedDaemon,
                       std::move(kept));
    return;
  }
  const bool is_daemon = thread.program == daemon_;
  if (is_daemon && stop.reason() != StopReason::kFailure) kept.process = 0;
  judge_.KeepStack(thread.node, is_daemon ? kDaemonProgram : thread.program, std::move(kept));
}

void StackReader::ReadFailure(const WorldStop& stop) {
  // Only a program's first failures get a stack, because reading one takes milliseconds, and a
  // script may poll with a command that fails.
  constexpr int kMostStacks = 8;
  const StoppedThread thread = stop.subject();
  const auto [source, index] = *thread.command;
  const FailedCommand name(static_cast<Source>(source), index, WEXITSTATUS(stop.state().status));
  const Nanos now = stop.moment().at;
  KeptStack kept = {.stack = {}, .process = thread.process, .who = thread.program};
  if (IsShellOrWrapper(stop.FileOf(thread))) {
    // A shell gets the call stack of a command that just exited with the same status.
    const auto child = failed_at_.find({thread.node, name});
    if (child != failed_at_.end() && now - child->second < kLogDelay) return;
  } else {
    failed_at_[{thread.node, name}] = now;
    if (++failures_[{thread.node, thread.program}] <= kMostStacks)
      kept.stack = StackOf(stop, thread);
  }
  judge_.KeepStack(thread.node, name, std::move(kept));
}

}  // namespace cluster
}  // namespace cmapsim
