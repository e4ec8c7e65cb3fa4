#include "tools/commands/cluster/cluster_rules.h"

#include "tools/commands/core/search/search_options.h"

namespace cmapsim {
inline namespace tools {
namespace {

void AddRulesOfCluster(CommandLine& line) {
  line.Needs({"--margins"}, {kTableOfFailures}, "add --each-failure");
  line.Excludes(
      {"--trace", "--world-log"}, {kTableOfFailures},
      "the option applies to a single plan, and the table saves a separate trace for each row");
  line.Excludes(
      {"--gdb", "--core"}, {kTableOfFailures, kSeveralRuns},
      "only a single run can be debugged; give a plan, and omit --runs, --for and --shard");
  line.Excludes({"--reference"}, {kTableOfFailures},
                "builds can be compared only on repeated runs of a single plan");
  line.Needs(
      {"--reference"}, {kSeveralRuns},
      "the builds are compared by how often each finding occurs; add --runs=N, such as --runs=24");
  line.Excludes({"--shard", "--trace", "--world-log", "-v"}, {"--reference"},
                "the comparison performs every run on both builds, and reports only how often each "
                "finding occurs");
  line.Excludes({"--real-time"}, {kTableOfFailures}, "only a single plan can run in real time");
  line.Excludes({"--gdb", "--core", "--world-log"}, {"--real-time"},
                "this option needs the simulator");
  line.Excludes({"--writable"}, {"--real-time"},
                "in real time, nodes cannot modify files on this machine");
  line.Needs({"--shard"}, {"--runs", "--for", kTableOfFailures},
             "a single run cannot be split into shards; add --runs=N or --each-failure");
  line.Needs({"--jobs", "--for"}, {kSeveralRuns, kTableOfFailures}, "the plan runs only once");
  line.Needs({"--findings"}, {kSeveralRuns, kTableOfFailures},
             "a single run saves no findings; use --trace to save its events");
  line.Excludes({"-v"}, {kSeveralRealRuns}, "these runs report only how often each finding occurs");
  line.Excludes({"-v"}, {"--format=json", "--format=junit"}, "-v affects only the text format");
}

}  // namespace

void AddClusterRules(CommandLine& line) {
  const auto is_for = [&line](unsigned forms) {
    line.OnlyFor(forms & line.forms().all());
    return (forms & line.forms().all()) != 0;
  };
  if (is_for(kRunCluster)) AddRulesOfCluster(line);
  // Only print a note: a replay command repeats these options, even if its shrunk plan needs none.
  if (is_for(kRunCluster | kSweepCluster | kFuzzClusters | kShrinkCluster)) {
    line.Needs({"--other", "--other-library-dir"}, {kOtherBuildInPlan},
               "all nodes run the first build")
        .OnlyNote();
  }
  if (is_for(kFuzzClusters))
    line.Needs({"--faults"}, {"file"}, "the selected faults are appended to the steps of a plan");
  if (is_for(kCheckClusters)) {
    line.Excludes({"--reference"}, {"--bisect=mended"},
                  "this bisection must count all findings, including those that the reference "
                  "build also has");
  }
  if (is_for(kCheckClusters | kSweepCluster | kFuzzClusters))
    line.Excludes({"--shrink-runs"}, {"--bisect"}, "a bisection does not shrink its findings");
  line.OnlyFor(line.forms().all());
}

}  // namespace tools
}  // namespace cmapsim
