#include "conformance/debug/crash_stack.h"

#include <sys/socket.h>
#include <unistd.h>

#include <algorithm>
#include <array>

#include "conformance/debug/unwind.h"
#include "sim/core/lists.h"
#include "sim/core/process/files.h"
#include "sim/plan/trace/ending.h"
#include "sim/world/corosync/build_environment.h"
#include "sim/world/stops/watcher_link.h"

namespace cmapsim {
inline namespace debug {
namespace {

// Takes the stack of the first crash from a live worker's world, or from a simulated worker.
class CrashWatch : public WorkerDebugger {
 public:
  explicit CrashWatch(bool in_world) {
    if (!in_world || socketpair(AF_UNIX, SOCK_SEQPACKET | SOCK_CLOEXEC, 0, link_.data()) != 0)
      return;
    StopRequest request;
    request.Add(StopReason::kCrash);
    WatcherLink(link_[0]).Ask(request);
  }
  ~CrashWatch() override { std::ranges::for_each(link_, &close); }
  CrashWatch(const CrashWatch&) = delete;
  CrashWatch& operator=(const CrashWatch&) = delete;

  int NewLink() override { return link_[1] >= 0 ? link_[1] : frames_.fd(); }

  uint64_t Attach(pid_t /*worker*/, const std::string& executable) override {
    worker_ = executable;
    return 0;
  }

  State Look(const std::function<std::string_view()>& /*trace*/) override {
    constexpr int kNextStopMs = 20;
    const auto on_stop = [this](WorldStop& stop) {
      if (stack_.frames.empty()) stack_ = StackOf(stop, stop.subject());
    };
    while (link_[0] >= 0 && WatcherLink(link_[0]).Attend(on_stop, kNextStopMs)) {
    }
    return State::kGone;
  }

  // Returns the stack without the runtimes and the worker. Only the function that the innermost of
  // the other frames has called stays before them, such as strlen.
  [[nodiscard]] CallStack OwnStack() {
    lseek(frames_.fd(), 0, SEEK_SET);
    if (link_[0] < 0) stack_ = StackOf(SplitLines(ReadAll(frames_.fd()).value_or("")));
    if (const CallFrame* own = stack_.OwnFrame(); own && IsFrameOfWorker(*own))
      stack_.advice.clear();
    const auto is_foreign = [this](const CallFrame& one) {
      return IsFrameOfWorker(one) || IsRuntimeFrame(one);
    };
    std::vector<CallFrame>& frames = stack_.frames;
    auto first = std::ranges::find_if_not(frames, is_foreign);
    if (first == frames.end()) {
      std::erase_if(frames, [this](const CallFrame& one) { return IsFrameOfWorker(one); });
      return stack_;
    }
    for (auto frame = frames.begin(); frame != first; ++frame) {
      if (IsFrameOfWorker(*frame)) interposed_ = frame->function;
    }
    frames.erase(std::remove_if(first, frames.end(), is_foreign), frames.end());
    if (first != frames.begin() && !IsFrameOfWorker(first[-1])) --first;
    frames.erase(frames.begin(), first);
    return stack_;
  }

  // After OwnStack: the function of the virtual host that the library has called, if any.
  [[nodiscard]] const std::string& interposed() const { return interposed_; }

 private:
  [[nodiscard]] bool IsFrameOfWorker(const CallFrame& frame) const {
    return BaseNameOf(frame.module) == BaseNameOf(worker_);
  }

  std::array<int, 2> link_ = {-1, -1};
  MemoryFile frames_{"cmapsim-frames"};
  std::string worker_;
  std::string interposed_;
  CallStack stack_;
};

bool DoesPlanCrash(Target& target, const Plan& plan) {
  const auto ending = EndingOf(target.Run(plan, TraceLevel::kApi).value_or(""));
  const bool shows =
      ending && (ending->kind == EndingKind::kCrash || !ending->service_ended.empty());
  return target.AwaitCleanUp().daemons_ended > 0 || shows;
}

}  // namespace

std::vector<std::string> CrashStackOf(Target& target, const Plan& plan) {
  auto* const worker = dynamic_cast<WorkerTarget*>(&target);
  if (worker == nullptr || !DoesPlanCrash(target, plan)) return {};
  CrashWatch watch(target.info().in_world());
  worker->UseDebugger(target.info().schedules_client() ? &watch : nullptr);
  const bool crashes = DoesPlanCrash(target, plan);
  const std::vector<std::string> report = SanitizerReportIn(worker->LogTail(SIZE_MAX));
  worker->UseDebugger(nullptr);
  return !crashes || !report.empty() ? report : LinesOf(watch.OwnStack());
}

std::string CallThatNeedsWorld(WorkerTarget& target, const Plan& plan) {
  CrashWatch watch(/*in_world=*/false);
  target.UseDebugger(&watch);
  static_cast<void>(target.WorkerTarget::Run(plan, TraceLevel::kApi));
  target.UseDebugger(nullptr);
  const CallStack stack = watch.OwnStack();
  const auto caller = std::ranges::find_if_not(stack.frames, &IsRuntimeFrame);
  if (caller == stack.frames.end()) return {};
  // Name no "cmapsim..." function: that is the worker's signal handler for raw system calls.
  const bool is_function =
      !watch.interposed().empty() && !watch.interposed().starts_with("cmapsim");
  return (is_function ? watch.interposed() + ", " : "") + "called by " + PlaceOf(*caller);
}

}  // namespace debug
}  // namespace cmapsim
