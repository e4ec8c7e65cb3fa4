#include "conformance/targets/worker_target.h"

#include <algorithm>
#include <array>
#include <csignal>
#include <cstdio>
#include <cstring>
#include <optional>
#include <string>
#include <string_view>
#include <utility>

#include "conformance/targets/interruption.h"
#include "sim/core/machine/kill_cause.h"
#include "sim/core/text.h"
#include "sim/plan/trace/trace.h"
#include "sim/world/corosync/build_tree.h"

namespace cmapsim {
inline namespace targets {
namespace {

constexpr int kDeathsOfTheTargets = 3;
constexpr int kDeathsOfOthers = 2;

// Tells whether others use this signal to end a process. Crashes have other signals.
bool IsTerminationSignal(int signal) {
  constexpr std::array kSignals = {SIGKILL, SIGTERM, SIGINT, SIGHUP, SIGQUIT};
  return std::find(kSignals.begin(), kSignals.end(), signal) != kSignals.end();
}

// Names the process that was killed, or the error of a live worker. Empty: neither happened.
std::string NameOfKilledProcess(const WorkerProcess& worker, const ErrorOr<std::string_view>& trace,
                                bool live) {
  const int signal = worker.died_of();
  if (signal != 0 && (live || IsTerminationSignal(signal))) {
    return "the worker process (" + SignalName(signal) + ")";
  }
  if (!live) return {};
  if (worker.died()) return "the worker process (exited or stopped responding)";
  // A daemon that is killed while it starts shows only as an error, so the case is repeated too.
  if (!trace) return trace.error();
  const auto ending = EndingOf(*trace);
  if (!ending) return {};
  if (ending->service_ended.starts_with("signal SIGKILL")) return "corosync (SIGKILL)";
  const bool killed = ending->kind == EndingKind::kCrash && ending->detail.starts_with("SIGKILL");
  return killed ? "the client process (SIGKILL)" : "";
}

// Returns the place in the trace where the process died. Empty: client code was not running.
std::string PlaceOfDeath(const WorkerProcess& worker, const ErrorOr<std::string_view>& trace,
                         bool live) {
  if (!trace || (live && worker.died())) return {};
  if (live) return ApiTraceWithoutTime(*trace);
  return worker.calls() == 0 ? "" : std::to_string(worker.calls()) + " " + std::string(*trace);
}

// Runs the plan in the worker and returns its trace. During the case one of our processes may be
// killed: by the kernel's out-of-memory killer, by a limit of a container, or by a user. That says
// nothing about the target, unless the target did it.
//
// The case is then run once more with a fresh worker. A target that kills its own process does so
// each time at the same place. So three deaths at the same call with the same trace are blamed on
// the target. For all others the error names the cause, as far as the kernel tells it.
ErrorOr<std::string_view> RunUnlessKilled(WorkerProcess& worker, const TargetInfo& info,
                                          const Plan& plan, TraceLevel level, uint32_t repeat) {
  const bool live = info.live();
  std::string first_place;
  bool same_place = true;
  for (int deaths = 0;;) {
    auto trace = worker.Run(plan, level, repeat);
    // Discard the run after an interruption: a terminal's signal also reaches the case's processes.
    if (WasInterrupted()) return Error(std::string(kInterrupted));
    if (!trace && !worker.unprepared().empty()) return Error(kUnprepared + worker.unprepared());
    if (worker.exceeded_memory()) return trace;
    const std::string victim = NameOfKilledProcess(worker, trace, live);
    if (victim.empty()) {
      if (trace && deaths == 1) {
        std::fprintf(
            stderr,
            "cmapsim: warning: %s: a test process was killed from outside, so its case was rerun\n",
            info.name.c_str());
      }
      return trace;
    }
    const std::string place = PlaceOfDeath(worker, trace, live);
    if (++deaths == 1) first_place = place;
    same_place = same_place && !place.empty() && place == first_place;
    if (same_place && OutOfMemoryKills() == 0) {
      if (deaths >= kDeathsOfTheTargets) return trace;
    } else if (deaths >= kDeathsOfOthers) {
      if (!trace && live && !worker.died()) return Error(victim);
      return Error("a process was killed twice during the same case: " + victim + "; " +
                   CauseOfKill());
    }
    worker.End();
  }
}

}  // namespace

ErrorOr<std::string_view> WorkerTarget::Run(const Plan& plan, TraceLevel level) {
  return RunRepeated(plan, level, 1);
}

ErrorOr<std::string_view> WorkerTarget::RunRepeated(const Plan& plan, TraceLevel level,
                                                    uint32_t repeat) {
  if (!plan.tasks.empty() && !info_.schedules_client()) {
    return Error(info_.is_driver ? "the plan has `tasks`, but a driver has only one thread; remove "
                                   "`tasks`, or use --library"
                                 : "the plan has `tasks`, but threads cannot be scheduled in real "
                                   "time; omit --real-time");
  }
  const bool fits = plan.transport == info_.transport;
  if (!fits) {
    plan_ = plan;
    plan_.transport = info_.transport;
  }
  auto trace = RunUnlessKilled(*worker_, info_, fits ? plan : plan_, level, repeat);
  if (info_.service != "served" || (!trace && unprepared().empty())) return trace;
  return CheckOwnService(trace.value_or("")).and_then([&] { return trace; });
}

// The service exits with a status other than 0 only after an error, such as a broken invariant.
ErrorOr<void> WorkerTarget::CheckOwnService(std::string_view trace) {
  lost_own_services_ = {};
  const LostDaemons lost = ReceiveLostDaemons();
  const auto ending = EndingOf(trace);
  for (const std::string_view how : {ending ? ending->service_ended : std::string_view(),
                                     std::string_view(lost.ended_by.data())}) {
    if (!how.starts_with("exit status") || how == "exit status 0") continue;
    return Error("internal error: cmapsim's own service terminated with " + std::string(how) +
                 "; this is a bug in cmapsim, please report it with your command line\n" +
                 LogTail(3));
  }
  lost_own_services_ = lost;
  return {};
}

LostDaemons WorkerTarget::AwaitCleanUp() {
  return info_.service == "served" ? std::exchange(lost_own_services_, {}) : ReceiveLostDaemons();
}

// If a live worker has ended meanwhile, its daemon has ended too.
LostDaemons WorkerTarget::ReceiveLostDaemons() {
  if (!info_.live() || worker_->died()) return {};
  const std::optional<std::string> said = worker_->AwaitCleanUp();
  LostDaemons lost_daemons;
  if (said && said->size() == sizeof lost_daemons) {
    memcpy(&lost_daemons, said->data(), sizeof lost_daemons);
  } else if (worker_->died()) {
    lost_daemons.daemons_ended = 1;
  }
  return lost_daemons;
}

WorkerOptions WorkerTarget::OptionsFor(const std::string& executable, const std::string& library,
                                       const std::string& libqb_directory) {
  const bool bare = library.find('/') == std::string::npos;
  WorkerOptions options;
  options.executable = executable;
  options.arguments = {"--library=" + (bare ? "./" + library : library)};
  options.library_directory = DirectoriesOfLibrary(library, libqb_directory);
  return options;
}

std::string_view WorkerTarget::LineOf(std::string_view information, std::string_view name) {
  constexpr std::string_view kBehindName = ": ";
  while (!information.empty()) {
    const std::string_view line = TakeTo(information, "\n");
    if (!line.starts_with(name) || !line.substr(name.size()).starts_with(kBehindName)) continue;
    return line.substr(name.size() + kBehindName.size());
  }
  return {};
}

std::vector<std::string> WorkerTarget::ListOf(std::string_view text) {
  constexpr std::string_view kBetween = ", ";
  std::vector<std::string> words;
  while (!text.empty()) {
    const size_t end = std::min(text.find(kBetween), text.size());
    words.emplace_back(text.substr(0, end));
    text.remove_prefix(std::min(end + kBetween.size(), text.size()));
  }
  return words;
}

TargetInfo WorkerTarget::InfoOf(const TargetSpec& spec, std::string_view how,
                                std::string_view said) {
  const bool is_driver = !spec.driver.empty();
  return {.name = std::string(is_driver ? LineOf(said, "name") : "libcmap") + ", " +
                  std::string(how) + ", " + std::string(TransportName(spec.transport)),
          .library = is_driver ? spec.driver : spec.library,
          .library_sha256 = spec.library_sha256,
          .version = spec.version,
          .libqb = spec.libqb,
          .libqb_directory = spec.libqb_directory,
          .service = "sim",
          .transport = spec.transport,
          .lacking_functions = ListOf(LineOf(said, "lacks")),
          .is_driver = is_driver,
          .starts_threads = !LineOf(said, "threads").empty()};
}

}  // namespace targets
}  // namespace cmapsim
