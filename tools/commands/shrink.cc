// cmapsim shrink: makes a plan that shows a finding as small as possible.

#include "conformance/search/findings/shrink.h"

#include <algorithm>
#include <chrono>
#include <cstdio>
#include <filesystem>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "conformance/generate/explicit_schedule.h"
#include "conformance/report/terminal/wrap.h"
#include "conformance/search/findings/c_program.h"
#include "conformance/spec/clause_pattern.h"
#include "conformance/spec/expectations.h"
#include "conformance/sweep/plan_findings.h"
#include "sim/core/text.h"
#include "sim/plan/trace/ending.h"
#include "sim/plan/trace/trace.h"
#include "sim/plan/yaml/plan_yaml.h"
#include "tools/commands/cluster/cluster_rules.h"
#include "tools/commands/cluster/searches.h"
#include "tools/commands/commands.h"
#include "tools/commands/core/exit_status.h"
#include "tools/commands/core/options/nearest.h"
#include "tools/commands/core/options/option_rules.h"
#include "tools/commands/core/output.h"
#include "tools/commands/core/search/expectations_file.h"
#include "tools/commands/plan_options.h"

namespace cmapsim {
inline namespace tools {
namespace {

using Clock = std::chrono::steady_clock;

constexpr size_t kTraceLines = 200;

struct ShrinkCommandOptions {
  PlanOptions run;
  std::string expectations;
  std::string clause;
  double seconds = 60;
  std::string output;
  std::string c_program;
  SearchOptions of_cluster;
};

// Returns the first finding whose clause matches. An empty `clause` matches all.
const PlanFinding* FirstMatchingFinding(const std::vector<PlanFinding>& findings,
                                        const std::string& clause) {
  const ClausePattern pattern = ClausePattern::Checked(clause);
  for (const PlanFinding& finding : findings) {
    if (clause.empty() || pattern.Matches(finding.clause)) return &finding;
  }
  return nullptr;
}

const PlanFinding* PlanFindingWithId(const std::vector<PlanFinding>& findings,
                                     const std::string& id) {
  const auto at = std::ranges::find(findings, id, &Finding::id);
  return at == findings.end() ? nullptr : &*at;
}

// Returns why a run without a finding does not show that the plan is harmless. Empty: it does.
std::string WhyNotJudged(std::string_view trace) {
  if (const auto ending = EndingOf(trace); ending && ending->kind == EndingKind::kLimit) {
    return "the run ended early with " + std::string(ending->words);
  }
  if (trace.find(" NOT_OFFERED") != trace.npos)
    return "it calls a function that the target does not provide";
  return {};
}

// One run of the command, with its target.
class ShrinkRun {
 public:
  ShrinkRun(const ShrinkCommandOptions& options, Target& target, const Expectations& expectations)
      : options_(options), target_(target), judge_(target, expectations) {}

  // Returns the exit status.
  ErrorOr<int> Run(const TestSetup& setup, Plan plan, Clock::time_point begin) {
    plan.transport = target_.info().transport;
    const auto findings = judge_.Judge(plan);
    if (!findings) return Error(findings.error());
    PrintPlanNotes(options_.run.plan, plan, judge_.trace(),
                   PlanUseForLibrary(setup, target_, TraceLevel::kHost));
    // Reserve the time of one run: the last try may begin just before the deadline, and the report
    // runs the plan once more.
    const Clock::time_point deadline =
        begin + std::chrono::milliseconds(static_cast<int64_t>(options_.seconds * 1000)) -
        (Clock::now() - begin);
    const PlanFinding* chosen = FirstMatchingFinding(*findings, options_.clause);
    if (chosen == nullptr) return ReportNothingToShrink(*findings);
    name_ = chosen->id;
    Inform("cmapsim: the plan reproduces: " + name_);
    plan = WithExplicitSchedule(std::move(plan));
    const size_t steps = CountSteps(plan);
    const ShrunkPlan small = ShrinkStructure(
        std::move(plan), [this](const Plan& p) { return StillShowsFinding(p); }, deadline);
    if (!error_.empty()) return Error(error_);
    return Report(small, steps);
  }

 private:
  ErrorOr<int> ReportNothingToShrink(const std::vector<PlanFinding>& findings) {
    if (const std::string why = WhyNotJudged(judge_.trace()); !why.empty()) {
      return Error(options_.run.plan + " was not judged on " + target_.info().name + ": " + why);
    }
    Inform("cmapsim: " + options_.run.plan + " has no finding on " + target_.info().name +
           (options_.clause.empty() ? "" : " that matches --clause"));
    for (const PlanFinding& other : findings) {
      Inform("cmapsim: the plan reproduces: " + other.id);
    }
    return kConforms;
  }

  [[nodiscard]] bool StillShowsFinding(const Plan& plan) {
    if (!error_.empty()) return false;
    const auto findings = judge_.Judge(plan);
    // It is no error if a real daemon refuses a smaller plan, as for too short an initial key.
    if (!findings && target_.unprepared().empty()) error_ = findings.error();
    return findings && PlanFindingWithId(*findings, name_) != nullptr;
  }

  // Replaces a random schedule by an explicit one, so that shrinking can remove single switches.
  Plan WithExplicitSchedule(Plan plan) {
    if (plan.tasks.empty() || plan.schedule.one_in == 0) return plan;
    Plan same = ExplicitSchedule(plan, judge_.trace());
    return StillShowsFinding(same) ? same : plan;
  }

  ErrorOr<int> Report(const ShrunkPlan& small, size_t steps) {
    const auto findings = judge_.Judge(small.plan);
    if (!findings) return Error(findings.error());
    const PlanFinding* still = PlanFindingWithId(*findings, name_);
    std::fprintf(stderr, "cmapsim: shrunk from %s to %zu after trying %s%s\n",
                 Count(steps, "step").c_str(), CountSteps(small.plan),
                 Count(small.tried, "plan").c_str(),
                 small.complete ? "" : "; the time limit (--seconds) was reached");
    std::string head = "# shows: " + name_ + "\n# on: " + target_.info().name + "\n";
    if (still == nullptr) {
      Inform("cmapsim: note: the shrunk plan did not reproduce the failure when it was rerun");
    } else {
      Inform("cmapsim: the shrunk plan reproduces: " + name_ + (still->detail.empty() ? "" : ": ") +
             still->detail);
      if (!still->known.empty()) {
        Inform("cmapsim: known departure: " + still->known);
      }
    }
    const std::string trace = IndentedApiTrace(judge_.trace(), kTraceLines);
    Inform(trace.substr(0, trace.size() - 1));
    if (auto written = WriteOutput(options_.output, head + FormatPlan(small.plan)); !written) {
      return Error(written.error());
    }
    if (auto written = WriteCProgram(small.plan); !written) return Error(written.error());
    return kFinding;
  }

  [[nodiscard]] ErrorOr<void> WriteCProgram(const Plan& plan) const {
    if (options_.c_program.empty()) return {};
    const auto program = FormatCProgram(
        plan, name_, std::filesystem::absolute(options_.c_program).lexically_normal(),
        options_.run.target.library);
    if (program) return WriteOutput(options_.c_program, *program);
    Inform("cmapsim: note: cannot write the plan as a C program: " + program.error());
    return {};
  }

  const ShrinkCommandOptions& options_;
  Target& target_;
  PlanJudge judge_;
  std::string name_;
  std::string error_;
};

ErrorOr<int> Shrink(const ShrinkCommandOptions& options) {
  const Clock::time_point begin = Clock::now();
  if (auto known = options.clause.empty() ? ErrorOr<void>() : CheckLibraryClauses(options.clause);
      !known)
    return Error(known.error());
  if (!options.output.empty() && options.output == options.c_program)
    return Error("--output and --c-program name the same file; use a separate file for each");
  const auto plan = ReadPlan(options.run.plan);
  if (!plan) return Error(plan.error());
  for (const auto& [option, path] :
       {std::pair("--output", options.output), std::pair("--c-program", options.c_program)}) {
    if (auto ready = CheckOutput(option, path, {options.run.plan, options.expectations}); !ready) {
      return Error(ready.error());
    }
  }
  const auto expectations = ReadExpectations(options.expectations);
  if (!expectations) return Error(expectations.error());
  auto setup = PrepareTestSetup(options.run);
  if (!setup) return Error(setup.error());
  ApplyStatedVersions(*expectations, setup->library);
  const auto target = OpenTargetOf(*setup, options.run, *plan);
  if (!target) return Error(target.error());
  return ShrinkRun(options, **target, *expectations).Run(*setup, *plan, begin);
}

}  // namespace

Command AddShrink(CommandLine& line) {
  auto options = std::make_shared<ShrinkCommandOptions>();
  CommandLine& shrink =
      line.AddSubcommand("shrink", "Minimise a failing plan and print the result");
  shrink.SetForms({.usual = kShrinkPlan,
                   .with_cluster = kShrinkCluster,
                   .of_clusters = "Minimise a failing cluster plan and print the result"});
  AddSearchOptions(shrink, options->of_cluster);
  AddClusterRules(shrink);
  shrink.OnlyFor(kShrinkPlan);
  AddPlanOptions(shrink, options->run);
  shrink.AddOption(
      "--expectations", takes::kInputFile, options->expectations,
      "File of known departures from the manual pages (default: those of corosync 3.1)");
  shrink.AddOption(
      "--clause", "GLOB", options->clause,
      "Clause that the shrunk plan must still violate (default: the most severe finding)");
  shrink.AddOption("--seconds", "N", options->seconds, "Time limit in seconds (default: 60)")
      .InRealRange(0, 86400);
  shrink.AddOption("--output", takes::kPath, options->output,
                   "Write the plan to PATH (default: standard output)");
  shrink.AddOption(
      "--c-program", takes::kPath, options->c_program,
      "If possible, also write to PATH a C program that reproduces the finding using only libcmap");
  shrink.AlsoFor(kShrinkCluster, {"plan", "--corosync", "--corosync-library-dir", "--writable",
                                  "--memory-limit", "--clause", "--output"});
  DeclareShrinkRules(shrink);
  shrink.SetFooter(
      "Exit status:\n"
      "  0  the plan does not fail, so there is nothing to shrink\n"
      "  1  the plan fails, and the shrunk plan was written\n"
      "  2  a usage error, or the plan could not be run to completion\n\n"
      "Examples:\n"
      "  cmapsim shrink --library=BUILD/lib/libcmap.so.4 found.yaml >small.yaml\n"
      "  cmapsim shrink --clause='cmap_dispatch.*' --c-program=small.c found.yaml");
  return {&shrink, [options] {
            SearchOptions& cluster = options->of_cluster;
            if (cluster.line->form() == kShrinkPlan) return StatusOrFail(Shrink(*options));
            if (!options->clause.empty()) cluster.clause = options->clause;
            cluster.output = options->output;
            return StatusOrFail(
                ShrinkCluster(cluster, options->run.target.corosync, options->run.plan));
          }};
}

}  // namespace tools
}  // namespace cmapsim
