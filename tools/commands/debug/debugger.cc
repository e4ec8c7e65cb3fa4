#include "tools/commands/debug/debugger.h"

#include <fmt/format.h>
#include <signal.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <utility>
#include <vector>

#include "conformance/cluster/cluster_trace.h"
#include "conformance/debug/core_file.h"
#include "conformance/debug/tracing.h"
#include "conformance/debug/unwind.h"
#include "conformance/report/terminal/wrap.h"
#include "conformance/search/lists.h"
#include "conformance/targets/replay_command.h"
#include "sim/core/shell.h"
#include "sim/core/text.h"
#include "sim/plan/host_calls.h"
#include "sim/trace/line.h"
#include "tools/commands/output.h"

namespace cmapsim {
inline namespace tools {

namespace {

std::string WhatHappens(const WorldStop& stop) {
  switch (stop.reason()) {
    case StopReason::kCrash:
      return "at " + SignalName(stop.state().signal);
    case StopReason::kFault:
      return "at the injected fault";
    case StopReason::kExit:
      return "at its end";
    case StopReason::kEnd:
      return "where the run ends";
    case StopReason::kLine:
      return fmt::format("at line {} of the trace", stop.state().request.line);
    default:
      return "at the requested time";
  }
}

// Linux shows 15 bytes of a name.
bool IsNamed(const StoppedThread& thread, const std::string& name) {
  return thread.program == name.substr(0, 15) || std::to_string(thread.process) == name;
}

}  // namespace

void AddDebugOptions(CommandLine& line, DebugOptions& options) {
  line.AddFlag(
      "--gdb", options.place, kWhereItGoesWrong,
      "Open gdb where the run goes wrong, or with --gdb=PLACE at crash, fault, end, a time "
      "such as 12.5s, or line=N of the trace; add ,node=NAME and ,process=NAME to choose");
  line.AddOption("--core", options.core, "Write a core of the process that crashes to PATH")
      .TypeName("PATH");
}

ErrorOr<std::unique_ptr<Debugger>> Debugger::Make(const DebugOptions& options) {
  auto debugger = std::make_unique<Debugger>();
  debugger->options_ = options;
  if (auto ready = CheckOutput("--core", options.core); !ready) return Error(ready.error());
  if (options.place.empty()) return debugger;
  const auto place = ParseDebugPlace(options.place);
  if (!place) return Error("--gdb=" + options.place + ": " + place.error());
  debugger->place_ = *place;
  if (auto found = GdbProcess::CheckInstalled(); !found) return Error("--gdb: " + found.error());
  return debugger;
}

void Debugger::UseProgram(WorldSpec& spec) {
  spec.watcher = this;
  if (options_.place.empty()) return;
  only_counts_lines_ = !std::exchange(spec.recording.traces, true);
  // Each run must find the same files, and the terminal's input is gdb's.
  spec.files.changes = FileSpec::kPrivate;
  spec.descriptors.emplace_back(no_input_.fd(), STDIN_FILENO);
}

ErrorOr<void> Debugger::UseCluster(DebuggedCluster cluster) {
  cluster_ = std::move(cluster);
  return options_.place.empty() ? ErrorOr<void>() : Aim(place_);
}

ErrorOr<void> Debugger::UsePlan(std::string trace) {
  plan_trace_ = std::move(trace);
  return Aim(place_);
}

ErrorOr<void> Debugger::Aim(DebugPlace place) {
  if (!plan_trace_.empty()) {
    const auto line = LineAt(place, plan_trace_);
    if (!line) return Error("--gdb: " + line.error());
    place = {.kind = DebugPlace::kLine, .line = *line};
  }
  const auto resolved = cluster_ ? cluster_->resolve(place) : place;
  if (!resolved) return Error("--gdb: " + resolved.error());
  place_ = *resolved;
  return {};
}

ErrorOr<void> Debugger::Repeat(const std::function<void()>& run) {
  do {
    is_reached_ = options_.place.empty();
    rewinds_ = false;
    now_ = lines_ = 0;
    counted_ = 0;
    run();
    if (!is_reached_) done_ = Error("--gdb: " + WhyNotReached(place_));
    if (!done_ && gdb_.runs()) {
      Inform("cmapsim: " + std::exchange(done_, {}).error());
      gdb_.Abandon();
    }
    while (gdb_.runs() && !rewinds_) Serve(-1);
  } while (rewinds_);
  if (!options_.core.empty() && core_process_ == 0 && done_)
    Inform("cmapsim: note: --core: no process has crashed, so there is no core");
  return done_;
}

StopRequest Debugger::Request() {
  StopRequest request = {.is_for_debugger = true, .only_counts_lines = only_counts_lines_};
  if (!options_.core.empty()) {
    request.Add(StopReason::kCrash);
    request.Add(StopReason::kExit);
  }
  if (options_.place.empty()) return request;
  const DebugPlace::Kind kind = place_.kind;
  if (kind <= DebugPlace::kCrash) request.Add(StopReason::kCrash);
  if (kind == DebugPlace::kWrong || kind == DebugPlace::kEnd) request.Add(StopReason::kEnd);
  if (kind == DebugPlace::kEnd) request.Add(StopReason::kExit);
  if (kind == DebugPlace::kFault) request.Add(StopReason::kFault);
  if (kind == DebugPlace::kTime) request.Add(StopReason::kTime);
  if (kind == DebugPlace::kLine) request.Add(StopReason::kLine);
  request.at = place_.at + (cluster_ ? cluster_->formed : 0);
  request.line = static_cast<uint64_t>(std::max<int64_t>(place_.line, 1));
  return request;
}

bool Debugger::Fits(const StoppedThread& thread) const {
  return !thread.is_own && (place_.node.empty() || thread.node_name == place_.node) &&
         (place_.process.empty() || IsNamed(thread, place_.process));
}

bool Debugger::IsPlace(const WorldStop& stop) const {
  const StoppedThread subject = stop.subject();
  switch (stop.reason()) {
    case StopReason::kCrash:
      return place_.kind <= DebugPlace::kCrash && Fits(subject);
    case StopReason::kExit:
      return place_.kind == DebugPlace::kEnd && Fits(subject) &&
             (!place_.process.empty() || (cluster_ ? IsNamed(subject, cluster_->daemon)
                                                   : subject.process == stop.first_process()));
    case StopReason::kSpin:
    case StopReason::kFailure:
      return false;
    default:
      return true;
  }
}

ErrorOr<StoppedThread> Debugger::Choose(const WorldStop& stop) const {
  const StoppedThread subject = stop.subject();
  const bool is_at_time = stop.reason() == StopReason::kTime;
  const bool has_named = !place_.node.empty() || !place_.process.empty();
  if (!is_at_time && Fits(subject) && (subject.of_program || stop.reason() != StopReason::kLine))
    return subject;
  std::vector<StoppedThread> threads = stop.Threads();
  std::erase_if(threads, [](const StoppedThread& thread) { return thread.is_own; });
  // The lowest comes first. After `rewind` that is the process from before.
  const auto rank = [&](const StoppedThread& thread) {
    const bool is_other = last_ && !has_named && thread.number != last_->number;
    return std::array{!Fits(thread), is_other,
                      is_other && (thread.node != last_->node || thread.program != last_->program),
                      cluster_ ? !IsNamed(thread, cluster_->daemon) : !thread.of_program,
                      thread.waits_for_child};
  };
  const auto best = std::ranges::min_element(threads, {}, rank);
  if (best != threads.end() && Fits(*best)) return *best;
  std::string running;
  for (const StoppedThread& thread : threads) {
    const bool is_there = place_.node.empty() || thread.node_name == place_.node;
    if (is_there && thread.number == thread.process)
      AddListed(running, fmt::format("{} ({})", thread.program, thread.process));
  }
  return Error(fmt::format("no such process runs{} then; there {}",
                           place_.node.empty() ? "" : " on " + place_.node,
                           running.empty() ? "is none" : "are " + running));
}

ErrorOr<void> Debugger::Open(WorldStop& stop) {
  const auto thread = Choose(stop);
  if (!thread) return Error(thread.error());
  const auto view = stop.View(*thread);
  if (!view) return Error(view.error() + "; expected a machine that allows ptrace");
  if (auto allowed = CheckPtrace(view->pid); !allowed) return allowed;
  Inform(fmt::format("cmapsim: {} s: {} (process {}{}) is stopped {}", FormatSeconds(now_),
                     thread->program, thread->process, cluster_ ? " on " + thread->node_name : "",
                     WhatHappens(stop)));
  const GdbTarget target = {.pid = view->pid,
                            .program = view->program,
                            .kernel = view->kernel,
                            .preload = view->preload,
                            .preload_fd = view->preload_fd,
                            .registers = view->threads[0].address,
                            .stack = StackOf(*view),
                            .gets_signal = stop.reason() == StopReason::kCrash &&
                                           stop.state().is_fault && stop.state().signal != SIGTRAP};
  if (!target.stack.advice.empty()) Inform("cmapsim: " + target.stack.advice);
  if (!last_) Inform("cmapsim: in gdb, `rewind` goes back; `help rewind` says how");
  last_ = *thread;
  if (auto attached = gdb_.Attach(target); !attached) return attached;
  attached_ = view->pid;
  stop.GiveToDebugger(*thread);
  stop.request().Add(StopReason::kEnd);
  return {};
}

ErrorOr<void> Debugger::WriteCore(const WorldStop& stop) {
  // An earlier signal of the same process was one that it has handled.
  const StoppedThread thread = stop.subject();
  if (core_process_ > 0 && core_process_ != thread.process) return {};
  core_process_ = thread.process;
  const auto view = stop.View(thread);
  const auto core = view ? CoreOf(*view, stop.state().signal) : Error(view.error());
  if (!core) return Error("--core: " + core.error());
  return WriteOutput(options_.core, *core).map([&] {
    Inform("cmapsim: debug: gdb " + ShellWord(view->program) + " " + AbsoluteWord(options_.core));
  });
}

void Debugger::OnStop(WorldStop& stop) {
  Follow(stop.moment());
  if (stop.reason() == StopReason::kRelease) {
    while (!rewinds_ && IsTraced(attached_)) Serve(1);
    return;
  }
  // Under gdb the limit on processor time only interrupts.
  if (stop.reason() == StopReason::kEnd && stop.state().interrupts && is_reached_ &&
      IsTraced(attached_) && stop.subject().process == last_->process) {
    Inform("cmapsim: it has computed for the time of --cpu-limit without a call");
    kill(attached_, SIGINT);
    return stop.request().Add(StopReason::kEnd);
  }
  if (stop.reason() == StopReason::kCrash && !options_.core.empty() && done_)
    done_ = WriteCore(stop);
  // It has handled its signal, so a later crash replaces its core.
  if (stop.reason() == StopReason::kExit && stop.subject().process == core_process_)
    core_process_ = -1;
  if (is_reached_ || !IsPlace(stop)) return;
  is_reached_ = true;
  if (auto opened = Open(stop); !opened) done_ = Error("--gdb: " + opened.error());
}

void Debugger::Follow(const WorldMoment& moment) {
  // At a stop for a time, the clock has not moved there yet.
  const Nanos at = moment.at - (cluster_ ? cluster_->formed : 0);
  now_ = is_reached_ ? std::max(now_, at) : at;
  const std::string_view more = moment.trace.substr(std::min(counted_, moment.trace.size()));
  lines_ += std::ranges::count(more, '\n');
  counted_ += more.size();
}

bool Debugger::GoesOn(const WorldMoment& moment) {
  Follow(moment);
  if (is_reached_ && done_ && !rewinds_) Serve(0);
  return !rewinds_ && done_.has_value();
}

void Debugger::Serve(int timeout_ms) {
  const std::optional<std::string> words = gdb_.TakeRewind(timeout_ms);
  if (!words) return;
  auto place = ParseDebugPlace(!words->empty() ? *words : cluster_ ? "-1s" : "line=-1");
  if (place && place->at < 0) place->at += now_;
  // A stop for a line comes just before it, or just after.
  const bool is_there = place_.kind == DebugPlace::kLine && lines_ <= place_.line;
  if (place && place->line < 0 && !cluster_)
    place->line = std::max<int64_t>(place->line + (is_there ? place_.line : lines_ + 1), 1);
  const auto aimed = place ? Aim(*place) : Error("rewind: " + place.error());
  if (!aimed) Inform("cmapsim: " + aimed.error());
  rewinds_ = aimed.has_value();
  return rewinds_ ? gdb_.Accept() : gdb_.Refuse();
}

uint64_t Debugger::Attach(pid_t worker, const std::string& executable) {
  if (std::exchange(is_reached_, true)) return 0;
  std::string_view rest = plan_trace_;
  TraceLine line;
  for (int64_t number = 0; number < place_.line; ++number) line = TakeLine(rest);
  done_ = CheckPtrace(worker).and_then([&] {
    Inform(fmt::format("cmapsim: gdb stops at line {} of the trace: {}", place_.line, line.text));
    return gdb_.Attach({.pid = worker, .program = executable});
  });
  if (!done_) done_ = Error("--gdb: " + done_.error());
  if (!done_ || (line.mark == '=' && line.Word(0) == "crash")) return 0;
  // The command itself writes the last line of a worker that does not come so far.
  const bool is_missing = line.mark == '=' && (line.Word(0) == "hang" || line.Word(0) == "exit");
  return plan_trace_.size() - rest.size() - (is_missing ? line.text.size() + 1 : 0);
}

WorkerDebugger::State Debugger::Look(std::string_view trace) {
  std::string_view lines = trace;
  const Nanos at = lines.empty() ? 0 : ParseNumber<Nanos>(TakeLastLine(lines).time).value_or(0);
  return !GoesOn({at, trace}) ? State::kEndsRun : gdb_.runs() ? State::kAttached : State::kGone;
}

}  // namespace tools
}  // namespace cmapsim
