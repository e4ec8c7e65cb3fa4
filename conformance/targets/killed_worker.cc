#include "conformance/targets/killed_worker.h"

#include <algorithm>
#include <array>
#include <csignal>
#include <cstdio>
#include <string>

#include "conformance/targets/interruption.h"
#include "sim/core/machine/kill_cause.h"
#include "sim/plan/trace/trace.h"

namespace cmapsim {
inline namespace targets {
namespace {

constexpr int kDeathsOfTheTargets = 3;
constexpr int kDeathsOfOthers = 2;

// Tells whether others use this signal to end a process. Crashes have other signals.
bool EndsFromOutside(int signal) {
  constexpr std::array kSignals = {SIGKILL, SIGTERM, SIGINT, SIGHUP, SIGQUIT};
  return std::find(kSignals.begin(), kSignals.end(), signal) != kSignals.end();
}

// Names the process that was killed, or the error of a live worker. Empty: neither happened.
std::string Victim(const WorkerProcess& worker, const ErrorOr<std::string_view>& trace, bool live) {
  const int signal = worker.died_of();
  if (signal != 0 && (live || EndsFromOutside(signal))) {
    return "its worker process (" + SignalName(signal) + ")";
  }
  if (!live) return {};
  if (worker.died()) return "its worker process, which ended or no longer answered";
  // A daemon that is killed while it starts shows only as an error, so the case is repeated too.
  if (!trace) return trace.error();
  const auto ending = EndingOf(*trace);
  if (!ending) return {};
  if (ending->service_ended.starts_with("signal SIGKILL")) return "its corosync (SIGKILL)";
  const bool killed = ending->kind == EndingKind::kCrash && ending->detail.starts_with("SIGKILL");
  return killed ? "its client process (SIGKILL)" : "";
}

// Returns the place in the trace where the process died. Empty: client code was not running.
std::string Place(const WorkerProcess& worker, const ErrorOr<std::string_view>& trace, bool live) {
  if (!trace || (live && worker.died())) return {};
  if (live) return ApiTraceWithoutTime(*trace);
  return worker.calls() == 0 ? "" : std::to_string(worker.calls()) + " " + std::string(*trace);
}

}  // namespace

ErrorOr<std::string_view> RunUnlessKilled(WorkerProcess& worker, const TargetInfo& info,
                                          const Plan& plan, TraceLevel level, uint32_t repeat) {
  const bool live = info.live();
  std::string first_place;
  bool same_place = true;
  for (int deaths = 0;;) {
    auto trace = worker.Run(plan, level, repeat);
    // The signal of a terminal also reaches the processes of the case.
    if (WasInterrupted()) return Error(std::string(kInterrupted));
    if (!trace && !worker.unprepared().empty()) return Error(kUnprepared + worker.unprepared());
    const std::string victim = Victim(worker, trace, live);
    if (victim.empty()) {
      if (trace && deaths == 1) {
        std::fprintf(stderr,
                     "cmapsim: warning: %s: a process of a case was killed from outside; the case "
                     "was run once more\n",
                     info.name.c_str());
      }
      return trace;
    }
    const std::string place = Place(worker, trace, live);
    if (++deaths == 1) first_place = place;
    same_place = same_place && !place.empty() && place == first_place;
    if (same_place && OutOfMemoryKills() == 0) {
      if (deaths >= kDeathsOfTheTargets) return trace;
    } else if (deaths >= kDeathsOfOthers) {
      if (!trace && live && !worker.died()) return Error(victim);
      return Error("killed twice in the middle of one case: " + victim + "; " + CauseOfKill());
    }
    worker.End();
  }
}

}  // namespace targets
}  // namespace cmapsim
