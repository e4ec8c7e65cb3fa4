#include "tools/commands/program/sweep_program.h"

#include <algorithm>
#include <cstdio>
#include <filesystem>
#include <optional>
#include <set>
#include <string_view>
#include <utility>

#include "conformance/programs/program_sweep.h"
#include "conformance/report/terminal/wrap.h"
#include "conformance/sweep/report.h"
#include "sim/core/error_or.h"
#include "sim/core/match/glob.h"
#include "sim/core/shell.h"
#include "sim/core/text.h"
#include "tools/commands/interrupt.h"
#include "tools/commands/plan_options.h"
#include "tools/commands/search/status_screen.h"
#include "tools/commands/target/own_command.h"

namespace cmapsim {
inline namespace tools {
namespace {

constexpr int32_t kMostShards = 10'000;

// Parses "2/4" to the part, counted from 0, and the number of parts.
std::optional<std::pair<int32_t, int32_t>> ParseShard(std::string_view text) {
  if (text.empty()) return std::pair(0, 1);
  const auto one = ParseNumber<int32_t>(TakeTo(text, "/"));
  const auto all = ParseNumber<int32_t>(text);
  if (!one || !all || *one < 1 || *one > *all || *all > kMostShards) return std::nullopt;
  return std::pair(*one - 1, *all);
}

// Reads the plan in a finding's folder, and removes the finding's own faults, steps and switches.
ErrorOr<Plan> ReadBaselinePlan(const std::string& finding) {
  auto plan = ReadProgramPlan(finding + "/plan.yaml");
  if (!plan) return plan;
  const auto trial = ReadProgramPlan(finding + "/" + std::string(kTrialFile));
  if (!trial) return trial;
  const auto drop = [](auto& all, const auto& last) {
    all.resize(all.size() - std::min(all.size(), last.size()));
  };
  drop(plan->faults, trial->faults);
  drop(plan->steps, trial->steps);
  drop(plan->schedule.switches, trial->schedule.switches);
  return plan;
}

bool IsFinding(const std::string& folder) {
  std::error_code error;
  return !folder.empty() && std::filesystem::exists(folder + "/" + std::string(kTrialFile), error);
}

// Reads the trials of an earlier search's findings.
ErrorOr<std::vector<Trial>> ReadTrials(const std::string& folder, Transport transport) {
  std::vector<Trial> trials;
  if (folder.empty()) return trials;
  auto ids = IsFinding(folder) ? std::set<std::string>{"."} : ReadFindingIds(folder);
  if (!ids) return Error("--again=" + ids.error());
  for (const std::string& id : *ids) {
    const auto plan = ReadProgramPlan(folder + "/" + id + "/" + std::string(kTrialFile));
    if (!plan) return Error("--again: " + plan.error());
    if (plan->transport == transport) {
      trials.push_back(TrialIn(*plan));
      continue;
    }
    Inform("cmapsim: --again: " + id + " is left out: expected a --plan with transport: " +
           std::string(TransportName(plan->transport)));
  }
  if (!trials.empty()) return trials;
  return Error("--again=" + folder + ": there is no finding to run again");
}

std::string WordsOf(const ProgramSweepLine& options) {
  std::string words = options.pairs ? " --pairs" : "";
  if (options.every_point) words += " --every-point";
  if (!options.transport.empty()) words += " --transport=" + options.transport;
  if (options.faults != "*") words += " --faults=" + ShellWord(options.faults);
  if (!options.shard.empty()) words += " --shard=" + options.shard;
  return words + PathOptionWord("--again", options.again);
}

ErrorOr<void> ChangePlan(const ProgramSweepLine& options, Plan& plan) {
  if (!options.transport.empty()) {
    plan.transport = options.transport == "socket" ? Transport::kSocket : Transport::kShm;
  }
  if (!IsFinding(options.again) || !options.program.plan.empty()) return {};
  auto earlier = ReadBaselinePlan(options.again);
  if (!earlier) return Error("--again: " + earlier.error());
  plan = std::move(*earlier);
  return {};
}

}  // namespace

ErrorOr<int> SweepProgramCommand(const ProgramSweepLine& options, int jobs,
                                 const std::string& folder) {
  const auto shard = ParseShard(options.shard);
  if (!shard) {
    return Error("--shard=" + options.shard + ": expected INDEX/COUNT, such as 2/4");
  }
  auto faults = Glob::Parse(options.faults);
  if (!faults) return Error("--faults=" + options.faults + ": " + faults.error());
  auto search = PrepareProgramSearch("sweep", options.program, jobs,
                                     [&](Plan& plan) { return ChangePlan(options, plan); });
  if (!search) return Error(search.error());
  search->words = WordsOf(options);
  ProgramSweepOptions sweep;
  sweep.baseline = search->baseline;
  sweep.unfair = options.program.unfair;
  sweep.pairs = options.pairs;
  sweep.every_point = options.every_point;
  sweep.bounded = search->for_ns == 0 && !options.every_point;
  // Who names faults may want those of the machine alone.
  sweep.baseline.needs_service = options.faults == "*" && options.again.empty();
  if (options.faults != "*") sweep.faults = std::move(*faults);
  sweep.shard = shard->first;
  sweep.shards = shard->second;
  auto trials = ReadTrials(options.again, search->plan.transport);
  if (!trials) return Error(trials.error());
  sweep.trials = std::move(*trials);
  TakeInterrupt();
  StatusScreen screen(stderr, "sweep " + search->command.Name());
  const double most = static_cast<double>(search->for_ns) / static_cast<double>(kSecond);
  const auto go_on = [&](const SweepState& state) {
    screen.Update({.runs = state.done,
                   .total = state.total,
                   .reached = std::to_string(state.struck) + " faults injected",
                   .findings = state.findings,
                   .last_new = state.last_new});
    return !Interrupted() && (most == 0 || screen.Seconds() < most);
  };
  auto report = SweepProgram(search->plan, search->runners(), sweep, go_on);
  screen.End();
  if (!report) return Error(search->command.Text() + ": " + report.error());
  const SweepCounts& counts = report->singles;
  std::string head;
  if (sweep.faults) head += "only faults that match " + options.faults + "\n";
  if (sweep.shards > 1) head += "part " + options.shard + "\n";
  const bool is_sample = report->sample_of > 0;
  const std::string sample = "a sample: " + std::to_string(counts.faults) + " of " +
                             std::to_string(report->sample_of) + " faults; --every-point takes all";
  head += FormatSweepCounts("one at a time", counts, is_sample);
  if (options.pairs) head += FormatSweepCounts("two at a time", report->pairs, is_sample);
  for (const std::string& one : counts.not_taken) head += "not taken: " + one + "\n";
  std::string trouble = report->trouble;
  const std::string done = std::to_string(counts.runs + report->pairs.runs) + " of " +
                           std::to_string(counts.faults + report->pairs.faults);
  if (report->stopped()) {
    trouble = (Interrupted() ? "it was interrupted after " : "the time was over after ") + done +
              " runs" +
              (Interrupted() ? "" : "; give it more with --for, or split it with --shard");
  }
  if (!trouble.empty()) trouble = "the sweep is not complete: " + trouble;
  return TellFindings(
      *search,
      {.head = head,
       .baseline = report->baseline,
       .causes = report->causes,
       .of_libraries = report->of_libraries,
       .counts = {{"points", counts.points},
                  {"faults", counts.faults},
                  {"not_in_sample", is_sample ? report->sample_of - counts.faults : 0},
                  {"runs", counts.runs},
                  {"struck", counts.taken},
                  {"left_out", counts.left_out + report->pairs.left_out},
                  {"pairs", report->pairs.faults},
                  {"pairs_struck", report->pairs.taken}},
       .trouble = trouble,
       .complete = counts.Complete() && report->pairs.Complete(),
       .whole = !is_sample && !sweep.faults && sweep.shards == 1 && options.again.empty(),
       .interrupted = Interrupted(),
       .seconds = screen.Seconds(),
       .sample = is_sample ? sample : ""},
      folder);
}

void AddProgramSweepOptions(CommandLine& line, ProgramSweepLine& options) {
  AddProgramOptions(line, options.program);
  line.AddOption("--again", "DIR", options.again,
                 "For programs: inject only the faults of a finding, or of a directory of them, to "
                 "check a fix");
  line.AddOption(
      "--faults", "GLOB", options.faults,
      "For programs: inject only the faults that match, such as 'service.*' (default: *)");
  line.AddOption("--shard", "N/M", options.shard,
                 "For programs: inject only this shard of the faults, such as 2/4");
}

}  // namespace tools
}  // namespace cmapsim
