#include "tools/commands/debug/debugger.h"

#include <fmt/format.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <tuple>
#include <utility>
#include <vector>

#include "conformance/debug/core_file.h"
#include "conformance/programs/trials/steps.h"
#include "conformance/report/terminal/wrap.h"
#include "conformance/targets/replay_command.h"
#include "sim/core/lists.h"
#include "sim/core/shell.h"
#include "sim/plan/host_calls.h"
#include "sim/plan/trace/command_effects.h"
#include "sim/world/sandboxed/sandbox_host.h"
#include "tools/commands/core/output.h"

namespace cmapsim {
inline namespace tools {

namespace {

std::string DescribeWorldStop(const WorldStop& stop) {
  switch (stop.reason()) {
    case StopReason::kCrash:
      if (stop.state().signal == 0) return "at a sanitizer report";
      return "at " + SignalName(stop.state().signal);
    case StopReason::kFault:
      return "at the injected fault";
    case StopReason::kExit:
      return "at its exit";
    case StopReason::kEnd:
      return "where the run ends";
    case StopReason::kLine:
      return fmt::format("at line {} of the trace", stop.state().request.line);
    default:
      return "at the requested time";
  }
}

// Linux shows 15 bytes of a name.
bool MatchesProgramOrPid(const StoppedThread& thread, const std::string& name) {
  return thread.program == name.substr(0, 15) || std::to_string(thread.process) == name;
}

// A plan without faults may kill the service, change a key, or send a signal. The plans of a sweep
// end their program by one, so signals come last.
DebugStop UseStepIfPlanHasNoFault(const Plan& plan, DebugStop place) {
  if (place.kind != DebugStop::kFault || !plan.faults.empty() || plan.steps.empty()) return place;
  const auto rank = [](const Step& step) {
    const bool is_outage =
        step.op == Op::kService || step.op == Op::kSync || step.op == Op::kMember;
    return std::tuple(!is_outage, IsSignal(step), TimeOf(step));
  };
  place.kind = DebugStop::kTime;
  place.at = TimeOf(*std::ranges::min_element(plan.steps, {}, rank));
  return place;
}

}  // namespace

void AddDebugOptions(CommandLine& line, DebugOptions& options) {
  line.AddFlag("--gdb", "PLACE", options.place, kWhereItGoesWrong,
               "Stop the run in gdb at the failure, or at PLACE, which is crash, fault, end, a "
               "time such as 12.5s, line=N (a line of the trace) or clause=ID (libraries only); "
               "append \",node=NAME\" or \",process=NAME\" to select a process");
  line.AddOption("--core", takes::kPath, options.core,
                 "Write a core file of the crashing process to PATH");
}

Debugger::Debugger(DebugOptions options) : options_(std::move(options)), core_(&ReadCore) {}

ErrorOr<std::unique_ptr<Debugger>> Debugger::Make(const DebugOptions& options) {
  auto debugger = std::make_unique<Debugger>(options);
  if (auto ready = CheckOutput("--core", options.core); !ready) return Error(ready.error());
  if (options.place.empty()) return debugger;
  if (auto begun = debugger->session_.RequestStopAt(options.place); !begun)
    return Error(begun.error());
  if (!debugger->place().clause.empty())
    return Error(
        "--gdb: clause= works only for a plan that tests a library; choose another place to stop");
  return debugger;
}

ErrorOr<void> Debugger::UseProgram(WorldSpec& spec, const Plan& plan) {
  if (options_.any()) spec.watcher = this;
  if (options_.place.empty()) return {};
  // Make file changes private, so that reruns find the same files, and leave stdin to gdb.
  spec.files.changes = FileSpec::kPrivate;
  spec.descriptors.emplace_back(no_input_.fd(), STDIN_FILENO);
  find_crashes_ = [this, quiet = spec, &plan]() mutable {
    const MemoryFile output("cmapsim-output");
    quiet.output = quiet.errors = output.fd();
    quiet.real_time = false;
    quiet.watcher = &crashes_;
    static_cast<void>(RunWorld(quiet, std::cref(plan)));
  };
  only_counts_lines_ = !std::exchange(spec.recording.traces, true);
  return session_.ResolvePlacesWith(
      [&plan](const DebugStop& place) { return UseStepIfPlanHasNoFault(plan, place); });
}

ErrorOr<void> Debugger::UseCluster(DebuggedCluster cluster) {
  crashes_ = cluster.crashes;
  cluster_ = std::move(cluster);
  return session_.ResolvePlacesWith(cluster_->resolve, cluster_->formed);
}

ErrorOr<void> Debugger::Repeat(const std::function<void()>& run) {
  return session_.Repeat(run).and_then([this] { return WriteCore(); });
}

StopRequest Debugger::Request() {
  StopRequest request = options_.core.empty() ? StopRequest() : core_.Request();
  request.is_for_debugger = true;
  request.only_counts_lines = only_counts_lines_;
  if (options_.place.empty()) return request;
  so_far_ = {};
  const DebugStop::Kind kind = place().kind;
  if (kind <= DebugStop::kCrash) request.Add(StopReason::kCrash);
  if (kind == DebugStop::kWrong || kind == DebugStop::kEnd) request.Add(StopReason::kEnd);
  if (kind == DebugStop::kEnd) request.Add(StopReason::kExit);
  if (kind == DebugStop::kFault) request.Add(StopReason::kFault);
  if (kind == DebugStop::kTime) request.Add(StopReason::kTime);
  if (kind == DebugStop::kLine) request.Add(StopReason::kLine);
  request.at = place().at + (cluster_ ? cluster_->formed : 0);
  request.line = static_cast<uint64_t>(std::max<int64_t>(place().line, 1));
  return request;
}

bool Debugger::MatchesPlace(const StoppedThread& thread) const {
  return !thread.is_own && (place().node.empty() || thread.node_name == place().node) &&
         (place().process.empty() || MatchesProgramOrPid(thread, place().process)) &&
         (place().program == 0 ||
          thread.command == std::pair(static_cast<int>(Source::kProgram), place().program - 1));
}

// Only a whole run shows whether the process survives this signal. --gdb=crash takes one that it
// survives if there is no other.
bool Debugger::IsCrash(const StoppedThread& thread) {
  if (find_crashes_) std::exchange(find_crashes_, {})();
  const CrashSignal* const crash =
      crashes_.Find([this](const StoppedThread& one) { return MatchesPlace(one); });
  if (crash == nullptr) return true;
  return (crash->is_fatal() || place().kind == DebugStop::kCrash) &&
         crash->thread.process == thread.process && crash->nth == so_far_.Of(thread.process)->nth;
}

bool Debugger::IsRequestedStop(const WorldStop& stop) {
  const StoppedThread subject = stop.subject();
  switch (stop.reason()) {
    case StopReason::kCrash:
      return place().kind <= DebugStop::kCrash && MatchesPlace(subject) && IsCrash(subject);
    case StopReason::kEnd:
      return place().kind == DebugStop::kWrong || place().kind == DebugStop::kEnd;
    case StopReason::kExit:
      return place().kind == DebugStop::kEnd && MatchesPlace(subject) &&
             (!place().process.empty() || place().program > 0 ||
              (cluster_ ? MatchesProgramOrPid(subject, cluster_->daemon)
                        : subject.process == stop.first_process()));
    case StopReason::kSpin:
    case StopReason::kHang:
    case StopReason::kFailure:
      return false;
    default:
      return true;
  }
}

ErrorOr<StoppedThread> Debugger::ChooseThread(const WorldStop& stop) const {
  const StoppedThread subject = stop.subject();
  const bool is_at_time = stop.reason() == StopReason::kTime;
  const bool has_named = !place().node.empty() || !place().process.empty() || place().program > 0;
  if (!is_at_time && MatchesPlace(subject) &&
      (subject.of_program || stop.reason() != StopReason::kLine))
    return subject;
  std::vector<StoppedThread> threads = stop.Threads();
  std::erase_if(threads, [](const StoppedThread& thread) { return thread.is_own; });
  const auto& last = session_.last();
  // Choose the thread with the lowest rank. After `rewind`, prefer the thread that gdb showed last,
  // unless `place` names a thread.
  const auto rank = [&](const StoppedThread& thread) {
    const bool is_other = last && !has_named && thread.number != last->number;
    return std::array{
        !MatchesPlace(thread),
        is_other,
        is_other && thread.node != last->node,
        is_other && thread.program != last->program,
        cluster_ ? !MatchesProgramOrPid(thread, cluster_->daemon) : !thread.of_program,
        thread.waits_for_child};
  };
  const auto best = std::ranges::min_element(threads, {}, rank);
  if (best != threads.end() && MatchesPlace(*best)) return *best;
  std::string running;
  for (const StoppedThread& thread : threads) {
    const bool is_there = place().node.empty() || thread.node_name == place().node;
    if (is_there && thread.number == thread.process)
      AddListed(running, fmt::format("{} ({})", thread.program, thread.process));
  }
  return Error(fmt::format("no such process is running{} at that point; running processes: {}",
                           place().node.empty() ? "" : " on " + place().node,
                           running.empty() ? "none" : running));
}

ErrorOr<Debugger::Core> Debugger::ReadCore(const WorldStop& stop) {
  return stop.View(stop.subject()).and_then([&](const ProcessView& view) {
    return CoreOf(view, stop.state().signal).map([&](std::string bytes) {
      return Core{view.program, std::move(bytes)};
    });
  });
}

ErrorOr<void> Debugger::WriteCore() const {
  if (options_.core.empty()) return {};
  const auto kept = core_.kept();
  if (!kept) {
    Inform("cmapsim: note: --core: no process crashed, so no core file was written");
    return {};
  }
  const ErrorOr<Core>& core = *kept;
  if (!core) return Error("--core: " + core.error());
  return WriteOutput(options_.core, core->bytes).map([&] {
    Inform("cmapsim: debug: gdb " + ShellWord(core->program) + " " + AbsoluteWord(options_.core));
  });
}

void Debugger::OnStop(WorldStop& stop) {
  session_.UpdatePosition(stop.moment());
  if (stop.reason() == StopReason::kRelease) return session_.AwaitRelease();
  // Under gdb, the limit on processor time interrupts the process, and does not end the run.
  if (stop.reason() == StopReason::kEnd && stop.state().interrupts &&
      session_.Interrupt(stop.subject())) {
    Inform(
        "cmapsim: the process was interrupted, because it reached --cpu-limit without making a "
        "system call");
    return stop.request().Add(StopReason::kEnd);
  }
  if (!options_.core.empty()) core_.OnStop(stop);
  if (session_.is_reached()) return;
  so_far_.OnStop(stop);
  if (!IsRequestedStop(stop)) return;
  session_.Open(stop, ChooseThread(stop), DescribeWorldStop(stop));
  stop.request().Add(StopReason::kEnd);
}

}  // namespace tools
}  // namespace cmapsim
