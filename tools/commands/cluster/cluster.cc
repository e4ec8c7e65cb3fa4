// cmapsim cluster: takes a cluster of real corosync daemons through trouble, on one virtual clock.

#include <algorithm>
#include <cstdint>
#include <cstdio>
#include <memory>
#include <optional>
#include <string>
#include <utility>

#include "tools/commands/cluster/cluster_search.h"
#include "tools/commands/commands.h"
#include "tools/commands/exit_status.h"
#include "tools/commands/output.h"
#include "tools/commands/program/run_bounds.h"

namespace cmapsim::inline tools {
namespace {

struct ClusterOptions {
  std::string plan;
  BuildOptions builds;
  VerdictOptions verdict;
  std::optional<uint64_t> seed;
  int64_t runs = 1;
  std::string trace;
  std::string log;
  bool verbose = false;
};

void Say(const std::string& line) { std::fputs(Fitted("cmapsim: " + line + "\n").c_str(), stderr); }

bool NeedsOtherBuild(const ClusterPlan& plan) {
  return std::ranges::count(plan.nodes, 1, &PlannedNode::build) > 0 ||
         std::ranges::count(plan.steps, 1, &ClusterStep::build) > 0;
}

ErrorOr<int> Show(const ClusterOptions& options, const ClusterTrace& trace) {
  if (auto written = WriteOutput({}, FormatStory(trace, options.verbose, &Fitted)); !written) {
    return Error(written.error());
  }
  if (!options.trace.empty()) {
    if (auto written = WriteOutput(options.trace, FormatClusterTrace(trace)); !written) {
      return Error(written.error());
    }
  }
  const bool found = !Counting(options.verdict, trace).empty();
  Say(std::string("finished, with ") + (found ? "findings" : "nothing found") + ", after " +
      RoundedDuration(trace.events.back().at - trace.formed()) + " of virtual time");
  return found ? kFinding : kConforms;
}

ErrorOr<int> Cluster(const ClusterOptions& options) {
  if (auto right = CheckVerdictOptions(options.verdict); !right) return Error(right.error());
  auto plan = ReadClusterPlan(options.plan);
  if (!plan) return Error(plan.error());
  for (const auto& [option, path] :
       {std::pair("--trace", options.trace), std::pair("--world-log", options.log)}) {
    if (auto ready = CheckOutput(option, path, {options.plan, plan->configuration}); !ready) {
      return Error(ready.error());
    }
  }
  const auto builds = FindBuilds(options.builds);
  if (!builds) return Error(builds.error());
  if (NeedsOtherBuild(*plan) && !builds->has_other) {
    Say("note: without --other=BUILD, the other build is the first one");
  }
  plan->seed = options.seed.value_or(plan->seed);
  for (int64_t run = 1; run <= options.runs; ++run, ++plan->seed) {
    const auto trace = RunCluster(*plan, *builds, options.log);
    if (!trace) return Error(trace.error());
    if (options.runs == 1) return Show(options, *trace);
    if (Counting(options.verdict, *trace).empty()) continue;
    Say("found in run " + std::to_string(run) + "; --seed=" + std::to_string(plan->seed) +
        " repeats it");
    return Show(options, *trace);
  }
  Say("nothing found in " + std::to_string(options.runs) + " runs");
  return kConforms;
}

}  // namespace

Command AddCluster(CommandLine& line) {
  auto options = std::make_shared<ClusterOptions>();
  CommandLine& cluster =
      line.AddSubcommand("cluster", "Take a cluster of real corosync daemons through trouble");
  cluster.AddOption("plan", options->plan, "The cluster and its steps; - reads standard input")
      .Required()
      .TypeName("PLAN");
  AddBuildOptions(cluster, options->builds);
  AddVerdictOptions(cluster, options->verdict);
  cluster.AddOption("--seed", options->seed, "Seed of drawn delays and losses, not the plan's")
      .TypeName("N");
  cluster
      .AddOption("--runs", options->runs,
                 "Run so many times, each with the next seed, until something is found")
      .InRange(int64_t{1}, int64_t{1'000'000'000})
      .TypeName("N");
  cluster.AddOption("--trace", options->trace, "Write the events to PATH, for `cmapsim report`")
      .TypeName("PATH");
  cluster.AddOption("--world-log", options->log, "Write each system call of all nodes to PATH")
      .TypeName("PATH");
  cluster.AddFlag("-v", options->verbose, "Also show the daemons' logs, and who is in the group");
  cluster.SetFooter(
      "With --cluster, the commands fuzz, sweep, shrink and check are about clusters.\n\n"
      "Examples:\n"
      "  cmapsim cluster fixtures/clusters/partition.yaml\n"
      "  cmapsim fuzz --cluster --help");
  return {&cluster, [options] { return StatusFor(options->verdict, Cluster(*options)); }};
}

}  // namespace cmapsim::tools
