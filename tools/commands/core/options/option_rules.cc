#include "tools/commands/core/options/option_rules.h"

#include "tools/commands/core/search/search_options.h"

namespace cmapsim {
inline namespace tools {

void DeclareTargetRules(CommandLine& line) {
  line.Excludes({"--driver"}, {"--library"}, "a driver loads its own library");
  line.Excludes({"--service-command"},
                {"--service=sim", "--service=corosync", "--service=served", "--corosync"},
                "the command already specifies the service");
  line.Excludes({"--corosync", "--corosync-library-dir"}, {"--service=served"},
                "cmapsim's own service is used instead of corosync");
  line.Excludes({"--real-time"}, {"--service=sim"},
                "the simulated service always uses a virtual clock");
}

namespace {

// For the options of AddPlanOptions.
void DeclarePlanRules(CommandLine& line) {
  DeclareTargetRules(line);
  line.Needs({"--real-time"},
             {"--corosync", "--service=corosync", "--service=served", "--service-command"},
             "the simulated service always uses a virtual clock");
  line.Excludes({"--corosync"}, {"--service=sim"},
                "the daemon is not run; only the library of that build is used")
      .OnlyNote();
}

}  // namespace

// With --service=sim, the summary says that a daemon was not run.
void DeclareCheckRules(CommandLine& line) {
  line.OnlyFor(kCheckLibrary | kCheckInTest);
  DeclareTargetRules(line);
  line.OnlyFor(kCheckInTest);
  line.Excludes({"--findings", "--json", "--junit", "--shard"}, {kInBazelTest},
                "Bazel chooses the shard and the location of the results");
}

void DeclareFuzzRules(CommandLine& line) { line.OnlyFor(kFuzzProgram); }

void DeclareReplayRules(CommandLine& line) {
  line.Excludes({"--library", "--driver", "--corosync-library-dir"}, {kWithProgram},
                "a program loads its own libraries");
  line.Excludes({"--service", "--service-command"}, {kWithProgram},
                "use --corosync and --config to choose the service for a program");
  line.Excludes({"--real-time"}, {kWithProgram}, "use `cmapsim run --real-time` instead");
  line.Excludes({"--expectations"}, {kWithProgram},
                "use `cmapsim sweep --again` to judge a program by its expectations");
  line.Needs({"--core"}, {kWithProgram}, "core files are not supported for a library; use --gdb");
  line.Needs({"--config"}, {kWithProgram},
             "a plan that tests a library relies on corosync's default initial keys");
  line.Excludes({"--gdb"}, {"--driver", "--real-time"},
                "gdb can debug only a library that runs in virtual time; alternatively, generate a "
                "C program from the plan and pass it after --");
  DeclarePlanRules(line);
}

void DeclareReportRules(CommandLine& line) {
  line.Needs({"--findings"}, {kResultsOfShards}, "plans are extracted only when shards are merged")
      .OnlyNote();
}

void DeclareRunRules(CommandLine& line) {
  line.Needs({"--nth"}, {"--trace"}, "the call numbers appear only in a trace");
  line.Excludes({"--gdb"}, {kWithTestProgram},
                "use CMAPSIM_NO_FORK=1 gdb -ex 'handle SIGSYS noprint' --args PROGRAM");
  line.Excludes(
      {"--plan", "--seed", "--trace", "--dump-keys", "--real-time", "--until", "--world-log",
       "--same-as", "--core"},
      {kWithTestProgram},
      "each test runs in a separate world; call cmapsim_load_plan in a test, or set CMAPSIM_TRACE");
  line.Excludes({"--call-limit", "--real-limit", "--output-limit", "--strict"}, {kWithTestProgram},
                "each test runs in a separate world")
      .OnlyNote();
}

void DeclareServeRules(CommandLine& line) {
  line.Excludes({"--plan", "--transport", "--name", "command"}, {"--tell"},
                "--tell only sends lines to a service that is already running");
}

void DeclareShrinkRules(CommandLine& line) {
  line.OnlyFor(kShrinkPlan);
  DeclarePlanRules(line);
}

void DeclareSweepRules(CommandLine& line) {
  line.OnlyFor(kSweepPlans);
  line.Excludes({"--scenario"}, {"file"},
                "sweep either the built-in conformance scenarios or plan files");
  line.OnlyFor(kSweepProgram);
  line.Excludes(
      {"--transport=both"}, {kWithProgram},
      "a sweep of a program uses one transport; run one sweep with shm and another with socket");
  line.Excludes({"--unfair", "--every-point"}, {kOnlyEarlierFaults},
                "the saved findings determine which faults are injected, and where")
      .OnlyNote();
}

}  // namespace tools
}  // namespace cmapsim
