#include "tools/commands/cluster/cluster_rules.h"

#include "tools/commands/core/search/search_options.h"

namespace cmapsim {
inline namespace tools {
namespace {

void AddRulesOfCluster(CommandLine& line) {
  line.Needs({"--margins"}, {kTableOfFailures}, "expected --each-failure, too");
  line.Excludes({"--trace", "--world-log"}, {kTableOfFailures},
                "they are for one plan, and each row gets a trace of its own");
  line.Excludes({"--gdb", "--core"}, {kTableOfFailures, kSeveralRuns},
                "they are for one run; expected a plan, without --runs, --for and --shard");
  line.Excludes({"--reference"}, {kTableOfFailures}, "it counts the runs of one plan");
  line.Needs({"--reference"}, {kSeveralRuns}, "it counts them; expected --runs=N, such as 24");
  line.Excludes({"--shard", "--trace", "--world-log", "-v"}, {"--reference"},
                "all runs are made on both builds, and only counted");
  line.Excludes({"--real-time"}, {kTableOfFailures}, "it runs one plan");
  line.Excludes({"--gdb", "--core", "--world-log"}, {"--real-time"}, "it needs the simulator");
  line.Excludes({"--writable"}, {"--real-time"}, "real nodes change no file of the machine");
  line.Needs({"--shard"}, {"--runs", "--for", kTableOfFailures}, "a single run cannot be divided");
  line.Needs({"--jobs", "--for"}, {kSeveralRuns, kTableOfFailures}, "the plan runs once");
  line.Needs({"--findings"}, {kSeveralRuns, kTableOfFailures},
             "a single run saves nothing, but --trace writes its events");
  line.Excludes({"-v"}, {kSeveralRealRuns}, "they are only counted");
  line.Excludes({"-v"}, {"--format=json", "--format=junit"}, "it adds to the text");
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
    line.Needs({"--faults"}, {"file"}, "it selects the faults that follow your steps");
  if (is_for(kCheckClusters)) {
    line.Excludes({"--reference"}, {"--bisect=mended"},
                  "that needs the findings that an unfixed build has, too");
  }
  if (is_for(kCheckClusters | kSweepCluster | kFuzzClusters))
    line.Excludes({"--shrink-runs"}, {"--bisect"}, "a bisection shrinks nothing");
  line.OnlyFor(line.forms().all());
}

}  // namespace tools
}  // namespace cmapsim
