#include "tools/commands/core/target/check_targets.h"

#include <algorithm>
#include <utility>

#include "conformance/debug/crash_stack.h"
#include "conformance/fixed_cases/written_cases.h"
#include "conformance/properties/properties.h"
#include "conformance/report/terminal/wrap.h"
#include "conformance/targets/daemon/service_offer.h"
#include "conformance/targets/replay_command.h"
#include "sim/world/corosync/build_environment.h"
#include "tools/commands/core/search/expectations_file.h"
#include "tools/commands/core/target/own_command.h"

namespace cmapsim {
inline namespace tools {
namespace {

// Cases for each transport. They take some seconds simulated, and about 15 seconds live.
constexpr int64_t kSimulatedCases = 10'000;
constexpr int64_t kLiveCases = 750;
// Fewer simulated cases, or fewer live ones than usual, get a share of the enumerated ones.
constexpr int64_t kCasesWithAllEnumerated = 2'000;
// If clauses lack evidence after these cases, up to a fifth more are run.
constexpr int64_t kSteeredShare = 5;
// In real time a case mostly waits: for the daemon, or to see that something does not happen. So
// threads help. Each has its own daemon.
constexpr int kLiveThreadsOfJob = 3;

// Empty if the user has asked for no particular daemon.
std::string DescribeRequestedDaemon(const TargetOptions& target) {
  if (!target.corosync.empty()) return "the daemon given by --corosync";
  if (!target.corosync_library_dir.empty()) return "the daemon required by --corosync-library-dir";
  return target.real_time ? "the daemon required by --real-time" : "";
}

// Empty unless --corosync is the directory of a build, and the machine's libcmap would be tested in
// place of the build's.
std::string DescribeMissingLibcmap(const CheckTargetOptions& options) {
  const TargetOptions& target = options.target;
  if (!IsDirectory(target.corosync) || !target.library.empty() || !target.driver.empty() ||
      options.service == "corosync" || !LookIntoTree(target.corosync).library.empty()) {
    return {};
  }
  return "--corosync=" + target.corosync +
         ": there is no libcmap in this directory; build the library with make, specify another "
         "with --library, or check only the daemon with --service=corosync";
}

}  // namespace

void AddCheckTargetOptions(CommandLine& command, CheckTargetOptions& options) {
  AddTargetOptions(command, options.target);
  command.AddChoice("--service", {"sim", "corosync", "served", "both"}, options.service,
                    "CMAP service to use: sim (simulated), corosync (the real daemon), served (the "
                    "server that `cmapsim serve` runs), or both (sim and corosync). The default is "
                    "sim, plus corosync if it is available");
  command.AddChoice("--transport", {"shm", "socket", "both"}, options.transport,
                    "IPC transport of libqb (default: both)");
  command.AddOption(
      "--expectations", takes::kInputFile, options.expectations,
      "File of known departures from the manual pages (default: those of corosync 3.1)");
}

ErrorOr<void> CheckTargets::Find(const CheckTargetOptions& options, int64_t cases, int jobs) {
  const bool is_other = !options.target.service_command.empty();
  auto expectations = ReadExpectations(options.expectations, is_other);
  if (!expectations) return Error(expectations.error());
  expectations_ = std::move(*expectations);
  OptionOfExpectations() = PathOptionWord("--expectations", options.expectations);
  TargetOptions target = options.target;
  target.served = options.service == "served";
  target.is_check = true;
  target.runs_service = options.service != "sim";
  auto setup = PrepareTestSetup(target);
  if (!setup) return Error(setup.error());
  setup_ = std::move(*setup);
  unchecked_ = setup_.unused.empty() ? DescribeMissingLibcmap(options) : setup_.unused;
  for (const auto& supported : {CheckSanitizers(setup_.corosync, setup_.corosync_library_dir),
                                CheckSanitizers(setup_.library.path, "")}) {
    if (!supported) return supported;
  }
  if (HasCoverageCounters(setup_.library.path)) {
    Inform(
        "cmapsim: note: the library is instrumented for gcov or llvm-cov, but coverage is not "
        "supported in a check, because the library is reloaded for each case");
  }
  if (IsSanitized(setup_.corosync, setup_.corosync_library_dir) ||
      IsSanitized(setup_.library.path, ""))
    Inform(kNoteOnSanitizers);
  const std::vector<Transport> transports = TransportsOf(options.transport);
  if (std::ranges::none_of(transports,
                           [this](Transport one) { return setup_.SupportsTransport(one); })) {
    return Error("--service-command=" + setup_.service_command +
                 ": the service does not support the transport \"" + options.transport +
                 "\"; omit --transport");
  }
  ApplyStatedVersions(expectations_, setup_.library);
  if (options.service != "corosync" && !target.served && !is_other) {
    for (const Transport transport : transports) Add(transport, /*live=*/false, cases, jobs);
  } else if (!setup_.no_live.empty()) {
    return Error("--service=" + options.service + ": " + setup_.no_live);
  }
  const std::string daemon = DescribeRequestedDaemon(target);
  if (options.service == "sim") {
    if (!daemon.empty())
      skipped_.push_back("live: skipped: " + daemon + " was not run because of --service=sim");
    return {};
  }
  if (!setup_.no_live.empty()) {
    skipped_.push_back("live: skipped: " + setup_.no_live);
    if (options.service == "both") unchecked_ = "--service=both: " + setup_.no_live;
    if (!daemon.empty()) unchecked_ = daemon + " did not run: " + setup_.no_live;
  }
  for (const Transport transport : transports) Add(transport, /*live=*/true, cases, jobs);
  return {};
}

void CheckTargets::Add(Transport transport, bool live, int64_t cases, int jobs) {
  const std::string service = !setup_.service_command.empty() ? "service"
                              : setup_.served                 ? "served"
                              : live                          ? "live"
                                                              : "simulated";
  const std::string name = service + ", " + std::string(TransportName(transport));
  PlannedTarget& target =
      all_.emplace_back(PlannedTarget{(setup_.driver.empty() ? "libcmap, " : "driver, ") + name,
                                      OptionsFor(transport, live, cases, jobs)});
  if (live) target.why_not = setup_.no_live;
  if (setup_.SupportsTransport(transport)) return;
  target.why_not = "the service does not support this transport";
  skipped_.push_back(name + ": skipped: " + target.why_not);
}

RunnerOptions CheckTargets::OptionsFor(Transport transport, bool live, int64_t cases, int jobs) {
  RunnerOptions runner;
  const int64_t usual = live ? kLiveCases : kSimulatedCases;
  runner.cases = cases > 0 ? cases : usual;
  // Cases are added for missing evidence only if the user has not asked for fewer than usual.
  if (runner.cases >= usual) {
    runner.steered_cases = usual / kSteeredShare;
  } else {
    few_cases_ = runner.cases;
  }
  runner.enumerated = EnumeratedProperties();
  runner.enumerated_share =
      std::min(1.0, static_cast<double>(runner.cases) /
                        static_cast<double>(live ? kLiveCases : kCasesWithAllEnumerated));
  runner.generate = {.transport = transport, .live = live, .in_world = live && !setup_.real_time};
  runner.expectations = &expectations_;
  runner.open = [this, transport, live] {
    return live ? setup_.OpenLive(transport) : setup_.OpenSimulated(transport);
  };
  if (!live || !setup_.real_time) {
    runner.open_simulated = [this, transport] { return setup_.OpenSimulated(transport); };
  }
  runner.threads = jobs;
  if (live && setup_.real_time) {
    runner.threads *= kLiveThreadsOfJob;
    runner.open_patient = [this, transport] {
      return setup_.OpenLive(transport, /*patient=*/true);
    };
  }
  // Do not judge cases that need a feature that the service does not offer.
  runner.judge = [this](const Plan& plan, std::string_view trace, const JudgeOptions& options) {
    const bool beyond = !WhyServiceCannotRun(plan, setup_.service.not_offered).empty();
    return beyond ? std::vector<Observation>() : Judge(plan, trace, options);
  };
  runner.written_cases = &RunWrittenCases;
  runner.crash_stack = &CrashStackOf;
  return runner;
}

}  // namespace tools
}  // namespace cmapsim
