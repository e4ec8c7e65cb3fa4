#include "tools/commands/cluster/cluster_run.h"

#include <algorithm>
#include <array>
#include <utility>
#include <vector>

#include "conformance/cluster/cluster_judge.h"
#include "conformance/cluster/plan_text.h"
#include "conformance/targets/replay_command.h"
#include "sim/core/sha256.h"
#include "sim/world/cluster/orders.h"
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
  return ConfigurationOf(names, plan.rings, !builds.runs_unencrypted) + plan.corosync;
}

// What the leader waited for, and what the daemons say.
std::string WhyUnformed(const ClusterTrace& trace, const Timing& timing) {
  constexpr size_t kMostLines = 6;
  if (const ClusterEvent* const end = trace.First(Happening::kEnd)) {
    std::vector<std::string> lines;
    for (const ClusterEvent& event : trace.events) {
      if (event.kind == Happening::kLog && event.node == end->node) lines.push_back(event.text);
    }
    std::string text =
        "corosync on " + trace.NameOf(end->node) + " ended before the cluster formed; it said:";
    for (size_t i = lines.size() - std::min(lines.size(), kMostLines); i < lines.size(); ++i) {
      text += "\n  " + lines[i];
    }
    return text;
  }
  std::vector<std::string> states(trace.names.size());
  for (const ClusterEvent& event : trace.events) {
    if (event.node == kNoNode) continue;
    std::string& state = states.at(static_cast<size_t>(event.node));
    if (event.kind == Happening::kStart) state = "tells nothing of quorum";
    if (event.kind != Happening::kQuorum) continue;
    state = (event.number(0) != 0 ? "is quorate with " : "is not quorate with ") +
            trace.NamesOf(static_cast<NodeSet>(event.number(1)));
  }
  std::string text = "the cluster has not formed after " +
                     FormatDuration(timing.patience / kSecond * kSecond) +
                     "; waited for all nodes\nthat start at once to be members, and quorate:";
  for (size_t i = 0; i < states.size(); ++i) {
    if (!states[i].empty()) text += "\n  " + trace.names[i] + " " + states[i];
  }
  return text;
}

ErrorOr<WorldRun> Lead(Orders orders, const RealCorosync& corosync, bool logs) {
  const auto leader = FindPreload(kWorldFirstProcess);
  if (!leader) return Error(leader.error());
  Plan plan;
  plan.seed = orders.plan.seed;
  auto bounds = BoundsOf({.cpu_limit = "20s"}, plan, /*real_time=*/false);
  if (!bounds) return Error(bounds.error());
  bounds->until_ns = 36'500 * kDay;  // the leader has its own bounds
  std::vector<std::string> variables = ProgramEnvironment({});
  std::erase_if(variables, [](const std::string& variable) {
    return variable.starts_with("LD_LIBRARY_PATH=");
  });
  if (!corosync.libraries().empty()) variables.push_back("LD_LIBRARY_PATH=" + corosync.libraries());
  std::vector<std::string> arguments = EncodeOrders(std::move(orders));
  arguments.insert(arguments.begin(), kClusterLeader);
  return RunInWorld({.plan = plan,
                     .program = *leader,
                     .arguments = std::move(arguments),
                     .variables = std::move(variables),
                     .bounds = *bounds,
                     .logs = logs,
                     .corosync = &corosync,
                     .is_client = false});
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
    if (NeedsEncryption(*bytes)) builds.runs_unencrypted = false;
    builds.sha256 = Sha256Hex(*bytes);
  }
  const auto word = [](const std::string& build) {
    return build == kMachinesCorosync ? build : AbsoluteWord(build);
  };
  if (options.corosync != kMachinesCorosync) builds.words = " --corosync=" + word(options.corosync);
  if (has_other) builds.words += " --other=" + word(options.other);
  return builds;
}

ErrorOr<ClusterPlan> ReadClusterPlan(const std::string& path) {
  const auto text = ReadFile(path);
  if (!text) return Error("plan " + path + ": " + text.error());
  return ParseClusterPlan(*text, path, [](const std::string& file) {
    return ReadFile(file).map([](const std::string& all) { return NamesInNodelist(all); });
  });
}

ErrorOr<ClusterRules> RulesOfPlan(const ClusterPlan& plan, const Builds& builds) {
  return ConfigurationFor(plan, builds).map([&](const auto& text) { return RulesOf(plan, text); });
}

ErrorOr<ClusterTrace> RunCluster(const ClusterPlan& plan, const Builds& builds,
                                 const std::string& log) {
  const auto configuration = ConfigurationFor(plan, builds);
  if (!configuration) return Error(configuration.error());
  const ClusterRules rules = RulesOf(plan, *configuration);
  std::vector<std::string> own;
  std::vector<std::string> hosts;
  for (const PlannedNode& node : plan.nodes) {
    own.push_back(node.corosync);
    if (!node.member) hosts.push_back(node.name);
  }
  const auto world = Lead(
      {.plan = plan,
       .timing = rules.timing,
       .daemons = {builds.first.daemon(), builds.other.daemon()},
       .libraries = {builds.first.libraries(), builds.other.libraries()}},
      builds.first.ForLeader(*configuration + std::string(kLogging), own, hosts), !log.empty());
  if (!world) return Error(world.error());
  if (!log.empty()) {
    if (auto written = WriteOutput(log, world->log); !written) return Error(written.error());
  }
  const std::string& ending = world->run.ending;
  if (ending == "limit real-time") return Error("the run takes more than ten minutes of real time");
  ClusterTrace trace = ReadEvents(plan, world->run.trace);
  const auto ends = [&](Happening kind) { return trace.First(kind) != nullptr; };
  using enum Happening;
  if (ending == "exit 0" &&
      std::ranges::none_of(std::array{kUnformed, kCalm, kRestless, kUnjudged, kStorm}, ends)) {
    return Error(
        "the run has more events than a trace holds; expected a shorter plan, or less talk");
  }
  JudgeCluster(plan, rules, ending, trace);
  if (ends(kUnformed) && trace.findings().empty()) return Error(WhyUnformed(trace, rules.timing));
  return trace;
}

}  // namespace cmapsim::tools
