#include "tools/commands/debug/plan_debugger.h"

#include <fmt/format.h>
#include <sys/socket.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <csignal>
#include <span>
#include <utility>
#include <vector>

#include "conformance/judge/judge.h"
#include "conformance/search/judged_case.h"
#include "conformance/spec/clause.h"
#include "conformance/targets/simulated/simulated_target.h"
#include "sim/core/text.h"
#include "sim/core/words.h"
#include "sim/plan/ending/run_ending.h"
#include "sim/plan/host_calls.h"
#include "sim/plan/operations.h"
#include "sim/plan/trace/ending.h"
#include "sim/plan/trace/line.h"
#include "sim/world/stops/watcher_link.h"
#include "tools/commands/core/options/nearest.h"
#include "tools/commands/debug/debug_place.h"
#include "tools/commands/debug/gdb_session.h"

namespace cmapsim {
inline namespace tools {

namespace {

constexpr std::string_view kClientProcess = "client";

// The library function whose call begins in this line, such as "cmap_get". Empty: none.
std::string FunctionCalledIn(const TraceLine& line) {
  const auto op = line.mark == '>' ? ParseOp(line.Word(1)) : std::nullopt;
  return op && IsLibraryCall(*op) ? FunctionOf(*op) : "";
}

// Whether the line ends a run in which the client crashed or a signal ended the service.
bool ShowsCrash(const TraceLine& line) {
  const std::string text = std::string(line.text) + "\n";
  const auto ending = EndingOf(text);
  return ending &&
         (ending->kind == EndingKind::kCrash || ending->service_ended.starts_with("signal"));
}

// The number of the last such line. 0: there is none.
template <typename Holds>
int64_t LastLineWhere(std::span<const TraceLine> lines, Holds holds) {
  return lines.rend() - std::find_if(lines.rbegin(), lines.rend(), holds);
}

// A wrong cmap_dec shows only in a later cmap_get, so the clause's own function counts.
int64_t LineOfWrongCall(const std::string& clause, std::span<const TraceLine> lines,
                        const std::vector<Observation>& observations) {
  const auto broken = std::ranges::find_if(observations, [&](const Observation& seen) {
    return seen.clause == clause && seen.conformity != Conformity::kConforms;
  });
  const int64_t shown = LastLineWhere(lines, [&](const TraceLine& line) {
    return broken != observations.end() && line.mark == '>' &&
           line.Word(0) == std::to_string(broken->step);
  });
  if (shown > 0) lines = lines.first(static_cast<size_t>(shown));
  const std::string page = clause.substr(0, clause.find('.'));
  const auto last_call = [&](const std::string& prefix) {
    return LastLineWhere(
        lines, [&](const TraceLine& line) { return FunctionCalledIn(line).starts_with(prefix); });
  };
  const int64_t of_page = page.empty() ? 0 : last_call(page);
  return of_page > 0 ? of_page : std::max<int64_t>(last_call("cmap_"), 1);
}

// The number, from 1, of the trace line for `place`. Fails if the run does not come there.
ErrorOr<int64_t> LineOfPlace(const DebugStop& place, const std::vector<TraceLine>& trace,
                             const std::vector<Observation>& observations) {
  const auto first = [&](auto holds) -> ErrorOr<int64_t> {
    const auto found = std::ranges::find_if(trace, holds);
    if (found == trace.end()) return Error(WhyNotReached(place));
    return found - trace.begin() + 1;
  };
  switch (place.kind) {
    case DebugStop::kWrong:
      if (ShowsCrash(trace.back())) return std::ssize(trace);
      return LineOfWrongCall(trace.back().Word(0) == "finished" ? place.clause : "", trace,
                             observations);
    case DebugStop::kCrash:
      return first(&ShowsCrash);
    case DebugStop::kFault:
      if (auto fault = first([](const TraceLine& line) { return line.mark == '*'; })) return fault;
      return first(
          [](const TraceLine& line) { return line.mark == '@' && line.Word(1) == "service"; });
    case DebugStop::kEnd:
      return std::ssize(trace);
    case DebugStop::kTime:
      return first(
          [&](const TraceLine& line) { return ParseNumber<Nanos>(line.time) >= place.at; });
    default:
      if (place.line > std::ssize(trace)) return Error(WhyNotReached(place));
      return place.line;
  }
}

WorldMoment MomentAfter(std::string_view trace) {
  std::string_view lines = trace;
  return {lines.empty() ? 0 : ParseNumber<Nanos>(TakeLastLine(lines).time).value_or(0), trace};
}

// A first run without gdb shows the line at which the next ones stop.
class PlanDebugger : public WorkerDebugger {
 public:
  PlanDebugger(GdbSession& session, const TargetInfo& target, const Plan& plan, std::string trace)
      : session_(session),
        target_(target),
        trace_(std::move(trace)),
        observations_(Judge(plan, trace_, JudgeOptionsOf(target, CorosyncExpectations()))) {
    for (std::string_view rest = trace_; !rest.empty();) lines_.push_back(TakeLine(rest));
  }
  ~PlanDebugger() override { CloseLink(); }
  PlanDebugger(const PlanDebugger&) = delete;
  PlanDebugger& operator=(const PlanDebugger&) = delete;

  [[nodiscard]] ErrorOr<DebugStop> Resolve(const DebugStop& place) {
    const bool is_known = place.process.empty() || place.process == kClientProcess ||
                          (target_.live() && place.process == "corosync");
    if (!place.node.empty() || place.program > 0 || !is_known)
      return Error(
          "a plan that tests a library has no nodes or programs; use process=client, or "
          "process=corosync with a real service");
    if (!place.clause.empty() && ClauseRegister::Get().Find(place.clause) == nullptr) {
      return Error("unknown clause " + Quoted(place.clause) + NearestClauseHint(place.clause) +
                   " (`cmapsim explain '*'` lists all clauses)");
    }
    auto line = LineOfPlace(place, lines_, observations_);
    if (!line) return Error(line.error());
    // Go back to where the call begins: a live target can stop only there, and after a return ('<')
    // the library has no frame to show.
    const bool needs_call = target_.live() || Line(*line).mark == '<';
    while (needs_call && *line > 1 && !ShowsCrash(Line(*line)) &&
           FunctionCalledIn(Line(*line)).empty())
      --*line;
    if (!place.process.empty()) wants_client_ = place.process == kClientProcess;
    return DebugStop{.kind = DebugStop::kLine, .line = *line};
  }

  int NewLink() override {
    CloseLink();
    if (!target_.live() || socketpair(AF_UNIX, SOCK_SEQPACKET | SOCK_CLOEXEC, 0, link_.data()) != 0)
      return -1;
    StopRequest request = {.is_for_debugger = true};
    request.Add(ShowsCrash(wanted()) ? StopReason::kCrash : StopReason::kCall);
    WatcherLink(link_[0]).Ask(request);
    return link_[1];
  }

  uint64_t Attach(pid_t worker, const std::string& executable) override {
    if (target_.live() || session_.is_reached()) return 0;
    const TraceLine& line = wanted();
    session_.Open({.pid = worker,
                   .program = executable,
                   .function = FunctionCalledIn(line),
                   .library = target_.library},
                  "gdb stops " + DescribeWantedLine());
    if (session_.is_rewinding() || ShowsCrash(line)) return 0;
    // After a hang or an exit the worker does not write the last line, so stop it before that line.
    const bool is_missing = line.mark == '=' && (line.Word(0) == "hang" || line.Word(0) == "exit");
    return static_cast<uint64_t>(line.text.data() - trace_.data()) +
           (is_missing ? 0 : line.text.size() + 1);
  }

  State Look(const std::function<std::string_view()>& trace) override {
    constexpr int kNextStopMs = 20;
    const auto on_stop = [&](WorldStop& stop) {
      session_.UpdatePosition(MomentAfter(trace()));
      OnStop(stop);
    };
    while (target_.live() && WatcherLink(link_[0]).Attend(on_stop, kNextStopMs)) {
    }
    if (!session_.GoesOn(MomentAfter(trace()))) return State::kEndsRun;
    return session_.has_gdb() ? State::kAttached : State::kGone;
  }

  // Without the link, a worker no longer waits at its stops.
  void CloseLink() {
    for (int& end : link_) {
      if (end >= 0) close(std::exchange(end, -1));
    }
  }

 private:
  [[nodiscard]] const TraceLine& Line(int64_t number) const {
    return lines_.at(static_cast<size_t>(number - 1));
  }
  [[nodiscard]] const TraceLine& wanted() const { return Line(session_.place().line); }
  [[nodiscard]] std::string DescribeWantedLine() const {
    return fmt::format("at line {} of the trace: {}", session_.place().line, wanted().text);
  }

  // The client and the peer run the worker's program.
  static ErrorOr<StoppedThread> FindServiceThread(const WorldStop& stop) {
    const std::string worker = stop.FileOf(stop.subject());
    for (const StoppedThread& thread : stop.Threads()) {
      if (stop.FileOf(thread) != worker && !thread.waits_for_child) return thread;
    }
    return Error(
        "the service is not running at that point; use process=client, or an earlier line");
  }

  void OnStop(WorldStop& stop) {
    if (stop.reason() == StopReason::kRelease) return session_.AwaitRelease();
    if (session_.is_reached()) return;
    if (stop.reason() == StopReason::kCrash)
      return session_.Open(stop, stop.subject(), "at " + SignalName(stop.state().signal));
    if (session_.lines() < session_.place().line) return;
    stop.request().Remove(StopReason::kCall);
    if (wants_client_)
      return session_.Open(stop, stop.subject(), DescribeWantedLine(), FunctionCalledIn(wanted()));
    session_.Open(stop, FindServiceThread(stop),
                  DescribeWantedLine() +
                      "\ncmapsim: to stop in the request handler, enter `rbreak "
                      "^message_handler_req_lib_cmap` and then `continue` (corosync needs debug "
                      "symbols); to debug the library instead, use process=client");
  }

  GdbSession& session_;
  const TargetInfo& target_;
  const std::string trace_;
  const std::vector<Observation> observations_;
  std::vector<TraceLine> lines_;
  std::array<int, 2> link_ = {-1, -1};
  bool wants_client_ = false;
};

}  // namespace

ErrorOr<std::string> RunPlanInGdb(Target& target, const Plan& plan, TraceLevel level,
                                  const std::string& place) {
  GdbSession session;
  if (auto begun = session.RequestStopAt(place); !begun) return Error(begun.error());
  const auto run = [&] { return ErrorOr<std::string>(target.Run(plan, level)); };
  auto trace = run();
  if (!trace) return trace;
  auto* const worker = dynamic_cast<WorkerTarget*>(&target);
  const auto* const simulated = dynamic_cast<SimulatedTarget*>(&target);
  if (worker == nullptr || !target.info().schedules_client() ||
      (simulated != nullptr && simulated->has_needed_world())) {
    return Error(simulated == nullptr
                     ? "--gdb: cannot debug a driver or a real-time run; debug a library in "
                       "virtual time, or generate a C program from the plan and pass it after --"
                     : "--gdb: this library must run in a world; use --service=served and "
                       "--gdb=PLACE,process=client");
  }
  PlanDebugger debugger(session, target.info(), plan, *trace);
  const auto debugged =
      session.ResolvePlacesWith([&](const DebugStop& one) { return debugger.Resolve(one); })
          .and_then([&] {
            return session.Repeat([&] {
              worker->UseDebugger(&debugger);
              trace = run();
              debugger.CloseLink();
              worker->UseDebugger(nullptr);
            });
          });
  if (!debugged) return Error(debugged.error());
  // Rerun the plan if gdb has quit before the trace line, so that SIGTRAP has killed the worker.
  const auto ending = trace ? EndingOf(*trace) : std::nullopt;
  return ending && RunEnding::Parse(ending->words).signal == SIGTRAP ? run() : trace;
}

}  // namespace tools
}  // namespace cmapsim
