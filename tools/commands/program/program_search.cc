#include "tools/commands/program/program_search.h"

#include <algorithm>
#include <cstdio>
#include <limits>
#include <utility>

#include "conformance/programs/findings/source_places.h"
#include "conformance/programs/runner/executable.h"
#include "conformance/report/results/program_results.h"
#include "conformance/report/terminal/wrap.h"
#include "conformance/search/lists.h"
#include "conformance/targets/replay_command.h"
#include "sim/core/shell.h"
#include "sim/core/time.h"
#include "sim/world/environment.h"
#include "sim/world/files/writable.h"
#include "tools/commands/exit_status.h"
#include "tools/commands/output.h"
#include "tools/commands/plan_options.h"
#include "tools/commands/program/run_bounds.h"
#include "tools/commands/target/identity.h"
#include "tools/commands/target/own_command.h"

namespace cmapsim {
inline namespace tools {
namespace {

constexpr int64_t kMostSeconds = 3600;

ErrorOr<ServedBounds> BoundsOf(const ProgramLine& options) {
  ServedBounds bounds;
  const auto cpu_ns = ParseDuration(options.cpu_limit);
  if (!cpu_ns || *cpu_ns < kSecond || *cpu_ns > kMostSeconds * kSecond) {
    return Error("--cpu-limit=" + options.cpu_limit +
                 ": expected a duration from 1s to 1h, such as 10s");
  }
  bounds.cpu_seconds = *cpu_ns / kSecond;
  bounds.real_seconds = std::max(bounds.real_seconds, 2 * bounds.cpu_seconds);
  const std::pair<std::string, int64_t*> sizes[] = {{options.memory_limit, &bounds.memory_bytes},
                                                    {options.output_limit, &bounds.output_bytes}};
  for (const auto& [text, bytes] : sizes) {
    const auto size = ParseSize(text);
    if (!size || *size == 0 || *size > std::numeric_limits<int64_t>::max()) {
      return Error(
          std::string(bytes == &bounds.memory_bytes ? "--memory-limit=" : "--output-limit=") +
          text + ": expected a size, such as 64MiB");
    }
    *bytes = static_cast<int64_t>(*size);
  }
  return bounds;
}

void Say(const ProgramSearch& search, const std::string& sentence) {
  Inform("cmapsim: " + search.command.Name() + ": " + sentence);
}

// The command that repeats this search from any folder.
std::string CommandOf(const ProgramSearch& search) {
  const ProgramLine& options = search.options;
  std::string command = search.command.cmapsim + " " + search.name + search.words;
  const auto add_all = [&command](const std::string& name, const std::vector<std::string>& values) {
    for (const std::string& value : values) command += OptionWord(name, value);
  };
  command += PathOptionWord("--plan", options.plan);
  command += PathOptionWord("--baseline", options.known);
  command += PathOptionWord("--expectations", options.expectations.file);
  add_all("--expect-output", options.expectations.output);
  add_all("--expect-key", options.expectations.keys);
  add_all("--expect-exit", options.expectations.exits);
  add_all("--ignore", options.expectations.ignored);
  command += OptionWord("--check", options.expectations.check);
  if (options.unfair) command += " --unfair";
  command += WritableWords() + search.command.run_words;
  const ProgramLine usual;
  command += OptionWord("--for", options.duration);
  if (options.snapshot != usual.snapshot) command += OptionWord("--snapshot", options.snapshot);
  if (options.cpu_limit != usual.cpu_limit) command += OptionWord("--cpu-limit", options.cpu_limit);
  if (options.memory_limit != usual.memory_limit)
    command += OptionWord("--memory-limit", options.memory_limit);
  if (options.output_limit != usual.output_limit)
    command += OptionWord("--output-limit", options.output_limit);
  return command + " -- " + search.command.TextAnywhere();
}

std::string Findings(size_t count) { return count == 0 ? "no finding" : Count(count, "finding"); }

std::string FormatText(const ProgramResults& results, const ProgramFindings& found) {
  size_t known = 0;
  for (const Finding& told : results.findings) known += told.known.empty() ? 0 : 1;
  return found.head + FormatLibraryCauses(results.of_libraries) +
         (known == 0 ? "" : "known: " + Findings(known) + "\n") +
         FormatCauses(results.findings, results.command) + results.outcome + "\n";
}

ErrorOr<void> WriteReports(const ProgramSearch& search, const ProgramFindings& found,
                           const ProgramResults& results) {
  const ProgramLine& options = search.options;
  if (!options.junit.empty()) {
    auto written = WriteOutput(options.junit, FormatProgramJunit(results));
    if (!written) return written;
  }
  if (!options.json.empty()) {
    auto written = WriteOutput(options.json, FormatProgramJson(results));
    if (!written) return written;
  }
  if (options.format == "text") return WriteText(FormatText(results, found));
  Inform(results.outcome);
  return WriteOutput(
      {}, options.format == "json" ? FormatProgramJson(results) : FormatProgramJunit(results));
}

}  // namespace

void AddProgramOptions(CommandLine& line, ProgramLine& options) {
  line.TakeProgram(options.program);
  line.AddOption("--plan", "FILE", options.plan,
                 "For programs: initial keys, steps of others, and faults for every run");
  line.AddFlag("--unfair", options.unfair,
               "For programs: also faults that no correct kernel and service show");
  line.AddRepeatable(
      "--env", "NAME=VALUE", options.variables,
      "For programs: give it this variable; NAME alone takes its value here. Repeatable");
  line.Ignore({"--world"});
  AddCorosyncOptions(line, options.corosync);
  AddExpectationOptions(line, options.expectations);
  line.AddOption("--baseline", "DIR", options.known,
                 "For programs: an earlier directory of findings; only new ones are findings");
  line.AddOption("--for", "DURATION", options.duration, "How long to search, in real time");
  line.AddOption("--snapshot", "PLACE", options.snapshot,
                 "For programs: where runs fork, so that what comes before is done once: main, "
                 "first-cmap-call, or a function of the program (default: first-cmap-call)");
  line.AddOption("--cpu-limit", "DURATION", options.cpu_limit,
                 "For programs: processor time between two calls (default: 2s)");
  line.AddOption("--memory-limit", "SIZE", options.memory_limit,
                 "For programs: memory of each process (default: 2GiB)");
  line.AddOption("--output-limit", "SIZE", options.output_limit,
                 "For programs: what one run can print (default: 16MiB)");
  line.AddChoice("--format", {"text", "json", "junit"}, options.format,
                 "For programs: form of the report on standard output (default: text)");
  line.AddOption("--json", "FILE", options.json,
                 "For programs: also write the report there, as JSON");
  line.AddOption("--junit", "FILE", options.junit,
                 "For programs: also write the report there, as JUnit XML");
}

std::vector<ProgramRunner*> ProgramSearch::runners() const {
  std::vector<ProgramRunner*> all;
  for (const auto& world : worlds) all.push_back(world.get());
  return all;
}

ErrorOr<ProgramSearch> PrepareProgramSearch(const std::string& name, const ProgramLine& options,
                                            int jobs, const PlanChange& change) {
  if (options.program.empty()) {
    return Error("a program is required: expected it after --, with its arguments");
  }
  const auto file = FindExecutable(options.program.front());
  if (!file) return Error(file.error());
  const auto bounds = BoundsOf(options);
  if (!bounds) return Error(bounds.error());
  ProgramSearch search;
  search.name = name;
  search.options = options;
  search.command = {
      options.program.front(), {options.program.begin() + 1, options.program.end()}, OwnCommand()};
  search.path = *file;
  for (const auto& [option, path] :
       {std::pair("--junit", options.junit), {"--json", options.json}}) {
    auto can = CheckOutput(option, path, {options.plan, options.expectations.file});
    if (!can) return Error(can.error());
  }
  if (!options.duration.empty()) {
    const auto duration = ParseDuration(options.duration);
    if (!duration || *duration <= 0) {
      return Error("--for: \"" + options.duration +
                   "\" is not a duration; expected a whole number and a unit, such as 10m");
    }
    search.for_ns = *duration;
  }
  auto expectations = ReadExpectations(options.expectations);
  if (!expectations) return Error(expectations.error());
  search.baseline.expected = std::move(expectations->every_run);
  search.baseline.ignored.patterns = std::move(expectations->ignored);
  search.known = std::move(expectations->known);
  if (!options.known.empty()) {
    const auto ids = ReadFindingIds(options.known);
    if (!ids) return Error("--baseline=" + ids.error());
    for (const std::string& id : *ids) {
      if (search.known.Find(id) == nullptr) search.known.AddId(id, "in " + options.known);
    }
  }
  if (!options.plan.empty()) {
    auto plan = ReadProgramPlan(options.plan);
    if (!plan) return Error(plan.error());
    search.plan = std::move(*plan);
  }
  if (auto changed = change ? change(search.plan) : ErrorOr<void>(); !changed) {
    return Error(changed.error());
  }
  std::vector<std::string> variables;
  for (const std::string& text : options.variables) {
    auto variable = ReadVariable(text);
    if (!variable) return Error(variable.error());
    variables.push_back(std::move(*variable));
    // A name alone stays so, because its value may be a secret.
    search.command.run_words += " --env=" + ShellWord(text);
  }
  const auto corosync = SetupOf(options.corosync);
  if (!corosync) return Error(corosync.error());
  const auto prepared =
      PrepareWorld({options.plan, variables, options.program, *corosync}, search.plan);
  if (!prepared) return Error(prepared.error());
  auto worlds = MakeWorldPrograms(*prepared, jobs, *bounds, options.snapshot, expectations->check);
  if (!worlds) return Error(worlds.error());
  search.worlds = std::move(*worlds);
  for (const std::string& sentence : prepared->told) Say(search, sentence);
  search.command.run_words += options.corosync.Words();
  search.baseline.command = options.program;
  search.baseline.real_corosync = corosync->has_value();
  return search;
}

ErrorOr<int> TellFindings(const ProgramSearch& search, const ProgramFindings& found,
                          const std::string& folder) {
  for (const std::string& sentence : found.baseline.told) Say(search, sentence);
  if (const std::string why = search.worlds.front()->WhySlow(); !why.empty()) Say(search, why);
  ProgramResults results;
  results.search = search.name;
  results.program = search.options.program;
  results.command = search.command;
  results.counts = found.counts;
  results.notes = found.baseline.told;
  results.seconds = found.seconds;
  results.findings = std::move(found.causes);
  results.of_libraries = std::move(found.of_libraries);
  for (auto* const causes : {&results.findings, &results.of_libraries}) {
    for (ProgramCause& cause : *causes) {
      if (!found.interrupted) LocateInSource(cause, *search.worlds.front());
    }
  }
  NameCauses(results.findings, search.known);
  const auto written = WriteProgramFindings(
      search.command, folder + "/" + search.command.Name(found.baseline.run.trace),
      results.findings, found.whole && found.trouble.empty());
  results.trouble = found.trouble.empty() && !written ? written.error() : found.trouble;
  const auto fresh = static_cast<size_t>(std::ranges::count(results.findings, "", &Finding::known));
  results.outcome = Findings(fresh) + (found.sample.empty() ? "" : " in " + found.sample);
  results.status = found.interrupted          ? kInterruptedStatus
                   : !results.trouble.empty() ? kTrouble
                   : fresh > 0                ? kFinding
                   : found.complete           ? kConforms
                                              : kTrouble;
  const ProgramLine& options = search.options;
  if (options.format != "text" || !options.json.empty() || !options.junit.empty()) {
    results.identity = IdentityOfProgram(search.path, CommandOf(search));
  }
  if (auto told = WriteReports(search, found, results); !told) return Error(told.error());
  if (results.trouble.empty()) return results.status;
  if (!found.interrupted) return Error(results.trouble);
  Say(search, results.trouble);
  return results.status;
}

}  // namespace tools
}  // namespace cmapsim
