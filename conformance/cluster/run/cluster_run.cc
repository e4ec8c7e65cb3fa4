#include "conformance/cluster/run/cluster_run.h"

#include <fmt/format.h>
#include <unistd.h>

#include <algorithm>
#include <filesystem>
#include <iterator>
#include <optional>
#include <string_view>
#include <utility>
#include <vector>

#include "conformance/cluster/judge/cluster_judge.h"
#include "conformance/cluster/plan/cluster_files.h"
#include "conformance/cluster/run/build_tools.h"
#include "conformance/cluster/run/coverage.h"
#include "conformance/cluster/run/node_configuration.h"
#include "conformance/cluster/run/node_environment.h"
#include "conformance/cluster/run/pacemaker_setup.h"
#include "conformance/cluster/run/stack_reader.h"
#include "conformance/spec/versions.h"
#include "conformance/targets/interruption.h"
#include "conformance/targets/replay_command.h"
#include "sim/cluster/plan/cluster_scenario.h"
#include "sim/core/files/read_file.h"
#include "sim/core/machine/memory_file.h"
#include "sim/core/machine/runfiles.h"
#include "sim/core/process/files.h"
#include "sim/core/process/process.h"
#include "sim/core/sha256.h"
#include "sim/core/text.h"
#include "sim/world/corosync/build.h"
#include "sim/world/corosync/build_environment.h"
#include "sim/world/files/mounts.h"
#include "sim/world/files/writable.h"
#include "sim/world/memory/memory_limit.h"
#include "sim/world/sandbox/sandbox.h"

namespace cmapsim {
inline namespace cluster {
namespace {

constexpr std::string_view kCoverageLibrary = "sim/world/init/coverage/libcmapsim_coverage.so";

// Root can become other users, unless its user namespace maps no others.
bool CanBecomeOtherUsers() {
  const MemoryFile file("cmapsim-owner");
  return geteuid() == 0 && fchown(file.fd(), 1, 1) == 0;
}

// Virtual time has no bound here, because the cluster's first process limits it.
constexpr RunBounds kClusterBounds = {.call_limit = kDefaultCallLimit,
                                      .cpu_limit_ns = 20 * kSecond,
                                      .real_limit_ns = kDefaultRealLimit,
                                      .output_limit = kDefaultOutputLimit};

// The cost of a run grows about as the cube of its nodes.
RunBounds BoundsFor(const ClusterPlan& plan, const Builds& builds) {
  RunBounds bounds = kClusterBounds;
  if (plan.size() > 24) bounds.real_limit_ns = kHour;
  if (builds.real_time) bounds.real_limit_ns = 0;
  // In real time allocations are not limited, because only the simulated kernel can lift that limit
  // for a sanitizer.
  bounds.memory_limit = MemoryLimit();
  if (!builds.real_time) bounds.LimitAllocations(bounds.memory_limit);
  return bounds;
}

// Reads the content of each file that has a `from`. Fails if a file's path is in a directory that
// the nodes share with the real machine, because writing it would change the user's files.
ErrorOr<void> LoadFiles(std::vector<PlannedFile>& files, const WorldSpec& spec) {
  for (PlannedFile& file : files) {
    if (IsMachinesToChange(spec, file.path)) {
      return Error("files: " + file.path +
                   " would be written to this machine's real file system; use a path outside /tmp, "
                   "the working directory and any --writable directory");
    }
    if (file.from.empty()) continue;
    auto content = ReadFile(file.from);
    if (!content) return Error("files: " + file.from + ": " + content.error());
    file.content = std::move(*content);
  }
  return {};
}

// Puts the colon-separated `directories` before the build's own library directories. `option` is
// the command-line option that named them, for messages.
ErrorOr<CorosyncBuild> WithLibraries(CorosyncBuild build, const std::string& option,
                                     const std::string& directories) {
  if (directories.empty()) return build;
  std::vector<std::string> all;
  for (const auto& directory : SplitAt(directories, ':')) {
    std::error_code error;
    all.push_back(std::filesystem::canonical(directory, error));
    if (error) return Error(fmt::format("{}={}: {}", option, directory, error.message()));
  }
  build.libraries = fmt::format("{}{}{}", fmt::join(all, ":"), build.libraries.empty() ? "" : ":",
                                build.libraries);
  // Check that the daemon loads from each directory, or the machine's libraries would be tested.
  const auto loaded =
      OutputOf({build.daemon}, {"LD_TRACE_LOADED_OBJECTS=1", "LD_LIBRARY_PATH=" + build.libraries});
  for (const std::string& directory : all) {
    if (loaded.value_or("").find("=> " + directory + "/") != std::string::npos) continue;
    return Error(
        fmt::format("{}={}: {} loads no library from this directory; expected the directory that "
                    "contains libknet.so.1 or libqb.so.100 (.libs in a libtool build)",
                    option, directory, build.daemon));
  }
  return build;
}

// Simulates the plan for ClusterCase::simulated_effects. Fails if that run cannot be judged.
ErrorOr<std::multimap<size_t, ClusterEvent>> SimulatedEffects(const ClusterPlan& plan,
                                                              Builds builds,
                                                              const PlanSource& source) {
  std::multimap<size_t, ClusterEvent> effects;
  const auto run_step = std::ranges::find(plan.steps, Verb::kRun, &ClusterStep::verb);
  const bool has_programs = plan.qnetd >= 0 || plan.has_programs();
  if (run_step == plan.steps.end() && !has_programs && plan.oracles.empty()) return effects;
  builds.real_time = false;
  const auto run = RunCluster(plan, builds, {.source = source});
  if (!run) return Error(run.error());
  if (run->problem)
    return Error("not judged: the simulation that precedes the real-time run stopped early: " +
                 run->problem->line);
  // In real time a command may act earlier relative to the steps than it did in the simulation. So
  // each effect is entered for every step from the first command up to where it was simulated.
  const size_t first = has_programs ? 0 : static_cast<size_t>(run_step - plan.steps.begin()) + 1;
  size_t steps = 0;
  for (const ClusterEvent& event : run->trace.events) {
    if (event.kind == EventKind::kStep) ++steps;
    if (event.kind != EventKind::kEffect && event.kind != EventKind::kSignal) continue;
    for (size_t before = first; before <= steps; ++before) effects.emplace(before, event);
  }
  return effects;
}

}  // namespace

std::string NameOfDaemon(const Builds& builds) {
  // For a wrapper script, such as that of libtool, assume the usual name of the daemon's process.
  if (FirstBytesOf(builds.first.daemon, 2) == "#!") return kDaemonProgram;
  return std::filesystem::path(builds.first.daemon).filename().string().substr(0, 15);
}

ErrorOr<Builds> FindBuilds(const BuildOptions& options, const std::string& option) {
  const auto first =
      FindCorosyncBuild(options.corosync, option).and_then([&](const CorosyncBuild& build) {
        return WithLibraries(build, "--corosync-library-dir", options.libraries);
      });
  if (!first) return Error(first.error());
  const bool has_other = !options.other.empty() || !options.other_libraries.empty();
  auto other = first;
  if (has_other) {
    other = FindCorosyncBuild(options.other.empty() ? options.corosync : options.other, "--other")
                .and_then([&](const CorosyncBuild& build) {
                  return WithLibraries(build, "--other-library-dir", options.other_libraries);
                });
  }
  if (!other) return Error(other.error());
  Builds builds = {.first = *first, .other = *other, .has_other = has_other};
  for (const CorosyncBuild* const build : {&builds.other, &builds.first}) {
    const auto bytes = ReadFile(build->daemon);
    if (!bytes) return Error(build->daemon + ": " + bytes.error());
    // Search the daemon's file for the names of its features, which it contains for `corosync -v`.
    if (bytes->find(" without_udpu") != std::string::npos) builds.has_udpu = false;
    if (bytes->find(std::string_view(".gcda\0", 6)) != std::string::npos)
      builds.has_coverage = true;
    if (IsSanitized(build->daemon, build->libraries)) builds.is_sanitized = true;
    builds.sha256 = Sha256Hex(*bytes);
  }
  const auto word = [](const std::string& build) {
    return build == kMachinesCorosync ? build : AbsoluteWord(build);
  };
  if (options.corosync != kMachinesCorosync) builds.words = " --corosync=" + word(options.corosync);
  if (!options.other.empty()) builds.words += " --other=" + word(options.other);
  if (!options.libraries.empty())
    builds.words += " --corosync-library-dir=" + ShellWord(first->libraries);
  if (!options.other_libraries.empty())
    builds.words += " --other-library-dir=" + ShellWord(other->libraries);
  builds.words += WritableWords() + MemoryLimitWords();
  if (options.real_time) {
    if (const auto why = SandboxUnavailable(SandboxPurpose::kCluster))
      return Error("--real-time: " + *why);
    builds.real_time = true;
    builds.has_coverage = false;
    builds.words += " --real-time";
  }
  return CheckWritable().map([&] { return builds; });
}

const std::string& Builds::version() const {
  if (!known_version) known_version = CorosyncVersion(first.daemon, first.libraries).value_or("");
  return *known_version;
}

std::string UnmetNeed(const ClusterPlan& plan, const Builds& builds) {
  for (const std::string& version : plan.needs) {
    if (IsBefore(builds.version(), version)) return "corosync " + version;
  }
  return {};
}

ErrorOr<ClusterRun> RunCluster(const ClusterPlan& plan, const Builds& builds,
                               const ClusterRunOptions& options) {
  if (const std::string need = UnmetNeed(plan, builds); !need.empty())
    return Error("the plan needs " + need + ", but " + builds.first.daemon + " is older");
  const auto configuration = ConfigurationFor(plan, builds);
  if (!configuration) return Error(configuration.error());
  const auto corosync = SetupFor(plan, builds, *configuration);
  if (!corosync) return Error(corosync.error());
  ClusterCase judged = {plan, RulesOf(plan, *configuration), options.source};
  for (size_t i = 0; i < plan.nodes.size(); ++i) judged.files.push_back(corosync->FileOf(i));
  // Messages can name lines of the user's file only if the configuration begins with that file
  // unchanged. It does not if the file was converted from the format of corosync 2.
  if (!plan.configuration.empty() &&
      configuration->starts_with(
          ReadClusterFile(plan.configuration, ClusterFileKind::kConfiguration).value_or(""))) {
    judged.own_lines = static_cast<int>(std::ranges::count(*configuration, '\n') -
                                        std::ranges::count(plan.corosync, '\n'));
  }
  judged.read_script = [](const std::string& path) -> std::optional<std::string> {
    std::error_code error;
    if (!std::filesystem::is_regular_file(path, error)) return std::nullopt;
    return ReadFile(path).value_or("");
  };
  const auto pacemaker =
      SetUpPacemaker(plan, ConfigurationFile(*configuration).settings(), corosync->nodes);
  if (!pacemaker) return Error(pacemaker.error());
  judged.secrets = pacemaker->secrets;
  if (builds.real_time) {
    auto effects = SimulatedEffects(plan, builds, options.source);
    if (!effects) return Error(effects.error());
    judged.simulated_effects = std::move(*effects);
  }
  ClusterJudge judge(judged);
  size_t read = 0;
  const auto follow = [&](std::string_view events) {
    const std::string_view lines = events.substr(0, events.rfind('\n') + 1);
    // If a run from a checkpoint fails, the run starts over and `events` is shorter than before.
    // The judge gets only the lines that it has not read yet.
    if (lines.size() > read) judge.Read(lines.substr(std::exchange(read, lines.size())));
    if (options.follows) options.follows(judge.trace());
    return !judge.problem() && !WasInterrupted();
  };
  StackReader stacks(judge, follow, NameOfDaemon(builds), options.debugger);
  WorldSpec spec = {
      .entry = ClusterEntry{.disks = plan.disks, .is_real = builds.real_time},
      .variables = VariablesOfNodes(plan, builds.first, builds.is_sanitized),
      .corosync = *corosync,
      .files = {.changes =
                    options.is_single && !builds.real_time ? FileSpec::kNodes : FileSpec::kPrivate,
                .shared = plan.shared,
                .daemons = {builds.other.daemon},
                .tracks_syncs = plan.loses_unsynced()},
      .bounds = BoundsFor(plan, builds),
      .recording = {.logs = options.logs},
      .watcher = builds.real_time ? nullptr : &stacks,
      .simulates_users = !CanBecomeOtherUsers()};
  ClusterScenario scenario = {.plan = plan,
                              .timing = judged.rules.timing,
                              .daemons = {builds.first.daemon, builds.other.daemon},
                              .libraries = {builds.first.libraries, builds.other.libraries},
                              .device_poll = judged.rules.device_poll,
                              .needs_certificates = pacemaker->needs_certificates};
  std::ranges::copy(pacemaker->variables, std::back_inserter(spec.variables));
  std::ranges::copy(pacemaker->shared, std::back_inserter(spec.files.shared));
  scenario.plan.files.insert(scenario.plan.files.begin(), pacemaker->files.begin(),
                             pacemaker->files.end());
  UseToolsOf(builds.first, scenario.plan.files, spec.variables);
  for (const PlannedFile& log : LogFilesOf(*configuration)) {
    if (!IsMachinesToChange(spec, log.path))
      scenario.plan.files.insert(scenario.plan.files.begin(), log);
  }
  std::optional<CoverageOfRun> coverage;
  if (builds.has_coverage) {
    const auto library = FindPreload(kCoverageLibrary);
    if (!library) return Error(library.error());
    spec.files.coverage = scenario.coverage_directory = coverage.emplace().directory();
    if (spec.files.coverage.empty()) return SystemError("creating a directory in /tmp");
    scenario.coverage_library = *library;
  }
  auto loaded = LoadFiles(scenario.plan.files, spec);
  for (PlannedNode& node : scenario.plan.nodes)
    loaded = loaded.and_then([&] { return LoadFiles(node.files, spec); });
  if (!loaded) return Error(loaded.error());
  CheckpointUse start;
  const auto world = RunFromCommonStart(options.start, plan, spec, scenario, follow, start);
  if (auto saved = coverage ? coverage->Save() : ErrorOr<void>(); !saved)
    judge.GiveUp(saved.error());
  if (WasInterrupted()) judge.GiveUp("interrupted");
  if (!world && !judge.problem()) return Error(world.error());
  if (world) follow(world->trace);
  const RunEnding ending = world ? world->ending : RunEnding();
  if (ending.limit == RunLimit::kRealTime) {
    judge.GiveUp("the run took more than " + FormatDuration(BoundsFor(plan, builds).real_limit_ns) +
                 " of real time");
  }
  judge.Finish(ending);
  if (options.follows) options.follows(judge.trace());
  ClusterRun run = {judge.trace(), judge.problem(), world ? world->log : "", start,
                    judge.scheduler_output()};
  std::ranges::stable_sort(run.trace.events, {}, &ClusterEvent::at);
  return run;
}

}  // namespace cluster
}  // namespace cmapsim
