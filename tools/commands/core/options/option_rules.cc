#include "tools/commands/core/options/option_rules.h"

#include "tools/commands/core/search/search_options.h"

namespace cmapsim {
inline namespace tools {

void DeclareTargetRules(CommandLine& line) {
  line.Excludes({"--driver"}, {"--library"}, "a driver names its library itself");
  line.Excludes({"--service-command"},
                {"--service=sim", "--service=corosync", "--service=served", "--corosync"},
                "the command is the service");
  line.Excludes({"--corosync", "--corosync-library-dir"}, {"--service=served"},
                "that is cmapsim's own service");
  line.Excludes({"--real-time"}, {"--service=sim"}, "the simulated service has a virtual clock");
}

namespace {

// For the options of AddPlanOptions.
void DeclarePlanRules(CommandLine& line) {
  DeclareTargetRules(line);
  line.Needs({"--real-time"},
             {"--corosync", "--service=corosync", "--service=served", "--service-command"},
             "the simulated service has a virtual clock");
  line.Excludes({"--corosync"}, {"--service=sim"},
                "the daemon is not run; only a library in its directory is used")
      .OnlyNote();
}

void DeclareConfigRule(CommandLine& line) {
  line.Needs({"--config"}, {"--corosync"}, "it configures the real corosync");
}

}  // namespace

// With --service=sim, the summary says that a daemon was not run.
void DeclareCheckRules(CommandLine& line) {
  line.OnlyFor(kCheckLibrary | kCheckInTest);
  DeclareTargetRules(line);
  line.OnlyFor(kCheckInTest);
  line.Excludes({"--findings", "--json", "--junit", "--shard"}, {kInBazelTest},
                "Bazel chooses the shard, and where the results go");
}

void DeclareFuzzRules(CommandLine& line) {
  line.OnlyFor(kFuzzProgram);
  DeclareConfigRule(line);
}

void DeclareReplayRules(CommandLine& line) {
  line.Excludes({"--library", "--driver", "--corosync-library-dir"}, {kWithProgram},
                "a program has its own libraries");
  line.Excludes({"--service", "--service-command"}, {kWithProgram},
                "only --corosync and --config choose the service of a program");
  line.Excludes({"--real-time"}, {kWithProgram}, "`cmapsim run` has it for programs");
  line.Needs({"--core"}, {kWithProgram}, "a library has no process of its own; --gdb shows it");
  line.Needs({"--config"}, {kWithProgram}, "the steps of a plan need corosync's initial keys");
  DeclareConfigRule(line);
  line.Excludes({"--gdb"}, {"--driver", "--real-time"},
                "gdb stops a library in virtual time, or the plan's C program after --");
  DeclarePlanRules(line);
}

void DeclareReportRules(CommandLine& line) {
  line.Needs({"--findings"}, {kResultsOfShards}, "only their plans are written").OnlyNote();
}

void DeclareRunRules(CommandLine& line) {
  line.Needs({"--nth"}, {"--trace"}, "it numbers the calls in a trace");
  DeclareConfigRule(line);
  line.Excludes({"--gdb"}, {kWithTestProgram},
                "use CMAPSIM_NO_FORK=1 gdb -ex 'handle SIGSYS noprint' --args PROGRAM");
  line.Excludes({"--plan", "--seed", "--trace", "--dump-keys", "--real-time", "--until",
                 "--world-log", "--same-as", "--core"},
                {kWithTestProgram},
                "it is for a single run; call cmapsim_load_plan in a test, or set CMAPSIM_TRACE");
  line.Excludes({"--call-limit", "--cpu-limit", "--real-limit", "--output-limit", "--strict"},
                {kWithTestProgram}, "it is for a single run")
      .OnlyNote();
}

void DeclareServeRules(CommandLine& line) {
  line.Excludes({"--plan", "--transport", "--name", "command"}, {"--tell"},
                "that only sends lines to a service that runs already");
}

void DeclareShrinkRules(CommandLine& line) {
  line.OnlyFor(kShrinkPlan);
  DeclarePlanRules(line);
}

void DeclareSweepRules(CommandLine& line) {
  line.OnlyFor(kSweepPlans);
  line.Excludes({"--scenario"}, {"file"}, "it chooses among the conformance scenarios");
  line.OnlyFor(kSweepProgram);
  line.Excludes({"--transport=both"}, {kWithProgram},
                "a program is swept over one transport; sweep it with shm, and then with socket");
  DeclareConfigRule(line);
  line.Excludes({"--unfair", "--every-point"}, {kOnlyEarlierFaults},
                "the earlier findings name the faults and their points")
      .OnlyNote();
}

}  // namespace tools
}  // namespace cmapsim
