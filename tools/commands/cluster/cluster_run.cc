#include "tools/commands/cluster/cluster_run.h"

#include <unistd.h>

#include <algorithm>
#include <filesystem>
#include <string_view>
#include <utility>
#include <vector>

#include "conformance/cluster/judge/cluster_judge.h"
#include "conformance/targets/memory_file.h"
#include "conformance/targets/replay_command.h"
#include "sim/core/sha256.h"
#include "sim/world/cluster/orders.h"
#include "tools/commands/interrupt.h"
#include "tools/commands/output.h"
#include "tools/commands/program/environment.h"
#include "tools/commands/program/run_bounds.h"
#include "tools/commands/read_file.h"
#include "tools/commands/runfiles.h"
#include "tools/commands/world/world_run.h"

namespace cmapsim::inline tools {
namespace {

// The leader follows the phases in the log. Nobody reads the black box, which takes 8 MiB.
constexpr std::string_view kLogging =
    "logging {\n  timestamp: off\n  blackbox: off\n  logfile_priority: info\n"
    "  logger_subsys {\n    subsys: TOTEM\n    debug: on\n  }\n"
    "  logger_subsys {\n    subsys: SYNC\n    debug: on\n  }\n}\n";

ErrorOr<std::string> ConfigurationFor(const ClusterPlan& plan, const Builds& builds) {
  if (!plan.configuration.empty()) {
    const auto text = ReadFile(plan.configuration);
    if (!text) return Error(plan.configuration + ": " + text.error());
    return *text + "\n" + plan.corosync;
  }
  std::vector<std::string> names;
  for (const PlannedNode& node : plan.nodes) {
    if (node.member) names.push_back(node.name);
  }
  const RealCorosync& strictest = builds.first.encryption().empty() ? builds.other : builds.first;
  return ConfigurationOf(names, plan.rings, strictest.encryption()) + plan.corosync;
}

std::vector<std::string> VariablesOfNodes(const RealCorosync& corosync) {
  std::vector<std::string> variables = ProgramEnvironment({});
  std::erase_if(variables, [](const std::string& variable) {
    return variable.starts_with("LD_LIBRARY_PATH=");
  });
  if (!corosync.libraries().empty()) variables.push_back("LD_LIBRARY_PATH=" + corosync.libraries());
  return variables;
}

// Root can, unless its user namespace has no others.
bool CanBecomeOtherUsers() {
  const MemoryFile file("cmapsim-owner");
  return geteuid() == 0 && fchown(file.fd(), 1, 1) == 0;
}

ErrorOr<WorldRun> Lead(Orders orders, const RealCorosync& corosync, bool logs,
                       std::function<bool(std::string_view)> follows) {
  const auto leader = FindPreload(kWorldFirstProcess);
  if (!leader) return Error(leader.error());
  Plan plan;
  plan.seed = orders.plan.seed;
  auto bounds = BoundsOf({.cpu_limit = "20s"}, plan, /*real_time=*/false);
  if (!bounds) return Error(bounds.error());
  bounds->until_ns = 36'500 * kDay;  // the leader has its own bounds
  std::vector<std::string> arguments = EncodeOrders(std::move(orders));
  arguments.insert(arguments.begin(), kClusterLeader);
  return RunInWorld({.plan = plan,
                     .program = *leader,
                     .arguments = std::move(arguments),
                     .variables = VariablesOfNodes(corosync),
                     .bounds = *bounds,
                     .logs = logs,
                     .corosync = &corosync,
                     .is_client = false,
                     .follows = std::move(follows)});
}

}  // namespace

void AddBuildOptions(CommandLine& line, BuildOptions& options) {
  line.AddOption("--corosync", options.corosync,
                 "A build of corosync: a program or a folder (default: the machine's)")
      .TypeName("BUILD");
  line.AddOption("--other", options.other, "A second build, for nodes with `build: other`")
      .TypeName("BUILD");
}

ErrorOr<Builds> FindBuilds(const BuildOptions& options) {
  const auto first = FindRealCorosync({.build = options.corosync, .configuration = {}});
  if (!first) return Error(first.error());
  const bool has_other = !options.other.empty();
  const auto other =
      has_other ? FindRealCorosync({.build = options.other, .configuration = {}}) : first;
  constexpr std::string_view kOption = "--corosync";
  if (!other) return Error("--other" + other.error().substr(kOption.size()));
  Builds builds = {.first = *first, .other = *other, .has_other = has_other};
  for (const RealCorosync* const build : {&builds.other, &builds.first}) {
    const auto bytes = ReadFile(build->daemon());
    if (!bytes) return Error(build->daemon() + ": " + bytes.error());
    // `corosync -v` prints these words among its features.
    if (bytes->find(" without_udpu") != std::string::npos) builds.has_udpu = false;
    builds.sha256 = Sha256Hex(*bytes);
  }
  const auto word = [](const std::string& build) {
    return build == kMachinesCorosync ? build : AbsoluteWord(build);
  };
  if (options.corosync != kMachinesCorosync) builds.words = " --corosync=" + word(options.corosync);
  if (has_other) builds.words += " --other=" + word(options.other);
  return builds;
}

ErrorOr<ClusterRules> RulesOfPlan(const ClusterPlan& plan, const Builds& builds) {
  return ConfigurationFor(plan, builds).map([&](const auto& text) { return RulesOf(plan, text); });
}

ErrorOr<ClusterRun> RunCluster(const ClusterPlan& plan, const Builds& builds,
                               const ClusterRunOptions& options) {
  const auto configuration = ConfigurationFor(plan, builds);
  if (!configuration) return Error(configuration.error());
  std::vector<std::string> own;
  std::vector<std::string> hosts;
  for (const PlannedNode& node : plan.nodes) {
    own.push_back(node.corosync);
    if (!node.member) hosts.push_back(node.name);
  }
  const RealCorosync corosync =
      builds.first.ForLeader(*configuration + std::string(kLogging), own, hosts);
  ClusterCase judged = {plan, RulesOf(plan, *configuration), options.source};
  for (size_t i = 0; i < own.size(); ++i) judged.files.push_back(corosync.FileOf(i));
  if (!plan.configuration.empty()) {
    judged.own_lines = static_cast<int>(std::ranges::count(*configuration, '\n') -
                                        std::ranges::count(plan.corosync, '\n'));
  }
  judged.read_script = [](const std::string& path) -> std::optional<std::string> {
    std::error_code error;
    if (!std::filesystem::is_regular_file(path, error)) return std::nullopt;
    return ReadFile(path).value_or("");
  };
  ClusterJudge judge(judged);
  size_t read = 0;
  const auto follow = [&](std::string_view events) {
    const std::string_view lines = events.substr(0, events.rfind('\n') + 1);
    judge.Read(lines.substr(std::exchange(read, lines.size())));
    if (options.follows) options.follows(judge.trace());
    return !judge.trouble() && !Interrupted();
  };
  const auto world = Lead({.plan = plan,
                           .timing = judged.rules.timing,
                           .daemons = {builds.first.daemon(), builds.other.daemon()},
                           .libraries = {builds.first.libraries(), builds.other.libraries()},
                           .simulates_users = !CanBecomeOtherUsers()},
                          corosync, !options.log.empty(), follow);
  if (Interrupted()) judge.GiveUp("interrupted");
  if (!world && !judge.trouble()) return Error(world.error());
  if (world && !options.log.empty()) {
    if (auto written = WriteOutput(options.log, world->log); !written)
      return Error(written.error());
  }
  if (world) follow(world->run.trace);
  const std::string ending = world ? world->run.ending : "";
  if (ending == "limit real-time") judge.GiveUp("the run takes more than ten minutes of real time");
  judge.Finish(ending);
  if (options.follows) options.follows(judge.trace());
  ClusterRun run = {judge.trace(), judge.trouble()};
  std::ranges::stable_sort(run.trace.events, {}, &ClusterEvent::at);
  return run;
}

}  // namespace cmapsim::tools
