#include "conformance/targets/killed_worker.h"

#include <algorithm>
#include <array>
#include <csignal>
#include <string>

#include "sim/core/machine/kill_cause.h"
#include "sim/trace/trace.h"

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

// Names the process that was killed. Empty: none.
std::string Victim(const WorkerProcess& worker, const KilledCase::Trace& trace, bool live) {
  const int signal = worker.died_of();
  if (signal != 0 && (live || EndsFromOutside(signal))) {
    return "its worker process (" + SignalName(signal) + ")";
  }
  if (!live) return {};
  if (worker.died()) return "its worker process, which ended or no longer answered";
  // For example, a daemon could not be started.
  if (!trace) return trace.error();
  const auto ending = EndingOf(*trace);
  if (!ending) return {};
  if (ending->service_ended.starts_with("signal SIGKILL")) return "its corosync (SIGKILL)";
  const bool killed = ending->kind == EndingKind::kCrash && ending->detail.starts_with("SIGKILL");
  return killed ? "its client process (SIGKILL)" : "";
}

// Returns the place in the trace where the process died. Empty: client code was not running.
std::string Place(const WorkerProcess& worker, const KilledCase::Trace& trace, bool live) {
  if (!trace || (live && worker.died())) return {};
  if (live) return ApiTraceWithoutTime(*trace);
  return worker.calls() == 0 ? "" : std::to_string(worker.calls()) + " " + std::string(*trace);
}

}  // namespace

KilledCase::KilledCase() { NoteOutOfMemoryKills(); }

KilledCase::Next KilledCase::After(const WorkerProcess& worker, const Trace& trace, bool live) {
  const std::string victim = Victim(worker, trace, live);
  if (victim.empty()) {
    if (trace) return Next::kDone;
    error_ = trace.error();
    return Next::kError;
  }
  const std::string place = Place(worker, trace, live);
  if (++deaths_ == 1) place_ = place;
  same_place_ = same_place_ && !place.empty() && place == place_;
  if (same_place_ && OutOfMemoryKills() == 0) {
    return deaths_ < kDeathsOfTheTargets ? Next::kAgain : Next::kDone;
  }
  if (deaths_ < kDeathsOfOthers) return Next::kAgain;
  error_ = trace || !live || worker.died()
               ? "killed twice in the middle of one case: " + victim + "; " + CauseOfKill()
               : victim;
  return Next::kError;
}

}  // namespace targets
}  // namespace cmapsim
