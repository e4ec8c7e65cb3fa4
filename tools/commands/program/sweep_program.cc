#include "tools/commands/program/sweep_program.h"

#include <fmt/format.h>

#include <algorithm>
#include <cstdio>
#include <filesystem>
#include <set>
#include <utility>

#include "conformance/programs/program_sweep.h"
#include "conformance/programs/report/program_results.h"
#include "conformance/programs/trials/uninjectable.h"
#include "conformance/report/terminal/wrap.h"
#include "conformance/sweep/report.h"
#include "sim/core/error_or.h"
#include "sim/core/match/glob.h"
#include "sim/core/text.h"
#include "tools/commands/core/interrupt.h"
#include "tools/commands/core/search/plan_directory.h"
#include "tools/commands/plan_options.h"
#include "tools/commands/search/status_screen.h"

namespace cmapsim {
inline namespace tools {
namespace {

// Reads the plan in a finding's directory, and removes the finding's own faults, steps and
// switches.
ErrorOr<Plan> ReadBaselinePlan(const std::string& finding) {
  auto plan = ReadProgramPlan(finding + "/plan.yaml");
  if (!plan) return plan;
  auto trial = ReadProgramPlan(finding + "/" + std::string(kTrialFile));
  if (!trial) return trial;
  const auto drop = [](auto& all, const auto& last) {
    all.resize(all.size() - std::min(all.size(), last.size()));
  };
  drop(plan->faults, trial->faults);
  drop(plan->steps, trial->steps);
  drop(plan->schedule.switches, trial->schedule.switches);
  return plan;
}

bool IsDirectoryOfFinding(const std::string& directory) {
  std::error_code error;
  return !directory.empty() &&
         std::filesystem::exists(directory + "/" + std::string(kTrialFile), error);
}

// The findings that --again names.
struct FindingsToRepeat {
  std::vector<EarlierFinding> findings;
  int64_t of_other_transport = 0;
};

ErrorOr<FindingsToRepeat> ReadFindingsToRepeat(const std::string& directory, Transport transport) {
  FindingsToRepeat read;
  if (directory.empty()) return read;
  auto ids =
      IsDirectoryOfFinding(directory) ? std::set<std::string>{"."} : ReadFindingIds(directory);
  if (!ids) return Error("--again=" + ids.error());
  for (const std::string& id : *ids) {
    const std::filesystem::path own = std::filesystem::path(directory) / id;
    const auto plan = ReadProgramPlan(own / kTrialFile);
    if (!plan) return Error("--again: " + plan.error());
    if (plan->transport == transport) {
      read.findings.push_back({TrialIn(*plan), ReadFaultyFunction(own)});
      continue;
    }
    ++read.of_other_transport;
    Inform("cmapsim: --again: " + id + " is skipped, because it needs --transport=" +
           std::string(TransportName(plan->transport)));
  }
  if (!read.findings.empty()) return read;
  return Error("--again=" + directory +
               ": there is no finding to repeat; expected the directory of a finding, or its "
               "parent, such as cmapsim-findings/PROGRAM");
}

ErrorOr<void> ApplyOptionsToPlan(const ProgramSweepLine& options, Plan& plan) {
  if (IsDirectoryOfFinding(options.again) && options.program.plan.empty()) {
    auto earlier = ReadBaselinePlan(options.again);
    if (!earlier) return Error("--again: " + earlier.error());
    plan = std::move(*earlier);
  }
  if (options.transport != "both") {
    plan.transport = options.transport == "socket" ? Transport::kSocket : Transport::kShm;
  }
  return {};
}

// With --again, findings stay in their directory, unless it is that of another program or plan.
void ReuseEarlierDirectoryOwner(const ProgramSweepLine& options, std::string& owner) {
  const bool is_one = IsDirectoryOfFinding(options.again);
  const std::string earlier = PlanDirectory::OwnerOf(options.again + (is_one ? "/.." : ""));
  size_t end = owner.find('\n');
  if (!is_one || !options.program.plan.empty()) end = owner.find('\n', end + 1);
  if (earlier.starts_with(owner.substr(0, end))) owner = earlier;
}

// Whether --again names the directory of a search that had a plan, and this sweep has none. A fault
// may then show nothing although the defect is still there. One finding brings its own plan.
bool OmitsEarlierPlan(const ProgramSweepLine& options) {
  if (options.again.empty() || IsDirectoryOfFinding(options.again) || !options.program.plan.empty())
    return false;
  const std::string owner = PlanDirectory::OwnerOf(options.again);
  Plan empty;
  for (const Transport transport : {Transport::kShm, Transport::kSocket}) {
    empty.transport = transport;
    if (owner.find(PlanLineOfOwner(empty)) != owner.npos) return false;
  }
  return !owner.empty();
}

}  // namespace

ErrorOr<int> SweepProgramCommand(const SearchOptions& common, const ProgramSweepLine& options) {
  auto faults = Glob::Parse(options.faults);
  if (!faults) return Error("--faults=" + options.faults + ": " + faults.error());
  auto search = PrepareProgramSearch(common, options.program,
                                     [&](Plan& plan) { return ApplyOptionsToPlan(options, plan); });
  if (!search) return Error(search.error());
  if (!options.again.empty()) ReuseEarlierDirectoryOwner(options, search->owner);
  ProgramSweepOptions sweep;
  sweep.baseline = search->baseline;
  sweep.unfair = options.program.unfair;
  sweep.pairs = options.pairs;
  sweep.every_point = options.every_point;
  sweep.bounded = common.limits.duration == 0 && !options.every_point;
  // Do not require the program to use the service if the user selects the faults, because they may
  // all be faults of the machine.
  sweep.baseline.needs_service = options.faults == "*" && options.again.empty();
  if (options.faults != "*") sweep.faults = std::move(*faults);
  sweep.shard = common.limits.shard;
  auto again = ReadFindingsToRepeat(options.again, search->plan.transport);
  if (!again) return Error(again.error());
  sweep.again = std::move(again->findings);
  const bool omits_plan = OmitsEarlierPlan(options);
  InstallInterruptHandlers();
  StatusScreen screen(stderr, "sweep " + search->command.Name());
  const auto go_on = [&](const SweepState& state) {
    screen.Update({.runs = state.done,
                   .total = state.total,
                   .reached = Count(state.injected, "fault") + " injected",
                   .findings = state.findings,
                   .last_new = state.last_new});
    return !common.limits.Stops();
  };
  auto report = SweepProgram(search->plan, search->runners(), sweep, go_on);
  screen.End();
  if (!report) return Error(search->command.Text() + ": " + report.error());
  if (!report->degraded.empty()) {
    // Use a separate directory, because a directory of findings belongs to one search.
    const std::string directory =
        common.findings + "/" + search->command.Name(report->baseline.run.trace) + ".clusters";
    const auto written = WriteDegradedRuns(directory, report->degraded);
    report->baseline.told.push_back(
        "in degraded clusters, only crashes and tracebacks count as findings; " +
        (written ? "review the program's output in " + directory
                 : "the program's output could not be saved: " + written.error()));
  }
  const SweepCounts& counts = report->singles;
  std::string head;
  if (sweep.faults) head += "only faults that match " + options.faults + " were injected\n";
  if (sweep.shard.total > 1)
    head += fmt::format("shard {}/{}\n", sweep.shard.index + 1, sweep.shard.total);
  const bool is_sample = report->not_in_sample > 0;
  head += FormatSweepCounts("single faults", counts, is_sample);
  if (options.pairs) head += FormatSweepCounts("fault pairs", report->pairs, is_sample);
  for (const std::string& one : counts.not_taken) head += "not injected: " + one + "\n";
  const std::string untested = UninjectableFaultsOf(report->baseline.run).names;
  if (!untested.empty() && !sweep.faults) head += "not tested: " + untested + "\n";
  const std::string stopped = fmt::format("{} (after {} of {})", SearchLimits::WhyStopped(),
                                          counts.runs + report->pairs.runs,
                                          Count(counts.faults + report->pairs.faults, "run"));
  std::string problem = report->stopped() ? stopped : report->problem;
  if (problem.empty() && omits_plan) {
    problem =
        "the findings passed to --again were found with a plan; pass that plan with --plan, or "
        "pass the directory of a single finding";
  }
  // With --transport, the user has selected the findings.
  if (problem.empty() && again->of_other_transport > 0 && options.transport == "both") {
    problem = "--again skipped " + Count(again->of_other_transport, "finding") +
              " found with the other transport; check each transport with --transport";
  }
  return ReportProgramFindings(
      common, *search,
      {.head = head,
       .baseline = report->baseline,
       .sorted = *report,
       .share = report->share,
       .counts = CountsOfSweep(*report, report->not_in_sample),
       .of_whole = {{"points", report->points_of_whole}, {"not_in_sample", report->not_in_sample}},
       .problem = problem,
       .complete = counts.Complete() && report->pairs.Complete(),
       .whole = !is_sample && !sweep.faults && sweep.shard.total == 1 && options.again.empty(),
       .is_sample = is_sample,
       .seconds = screen.Seconds()});
}

void AddProgramSweepOptions(CommandLine& line, ProgramSweepLine& options) {
  AddProgramOptions(line, options.program);
  line.AddOption(
      "--again", takes::kInputDirectory, options.again,
      "For programs: verify a fix by injecting only the faults of the findings in this directory");
  line.AddOption(
      "--faults", "GLOB", options.faults,
      "For programs: inject only the faults that match, such as 'service.*' (default: *)");
}

}  // namespace tools
}  // namespace cmapsim
