#include "tools/commands/program/program_search.h"

#include <algorithm>
#include <cmath>
#include <filesystem>
#include <limits>
#include <utility>

#include "conformance/programs/findings/source_places.h"
#include "conformance/programs/report/program_results.h"
#include "conformance/report/terminal/wrap.h"
#include "conformance/targets/replay_command.h"
#include "sim/core/machine/sizes.h"
#include "sim/core/sha256.h"
#include "sim/core/shell.h"
#include "sim/core/time.h"
#include "sim/plan/yaml/plan_yaml.h"
#include "sim/world/environment.h"
#include "tools/commands/core/interrupt.h"
#include "tools/commands/core/memory_limit_option.h"
#include "tools/commands/core/search/plan_directory.h"
#include "tools/commands/core/target/identity.h"
#include "tools/commands/core/writable_option.h"
#include "tools/commands/plan_options.h"
#include "tools/commands/program/find_program.h"
#include "tools/commands/program/plan_notes.h"
#include "tools/commands/program/run_bounds.h"
#include "tools/commands/search/known_ids.h"

namespace cmapsim {
inline namespace tools {
namespace {

constexpr int64_t kMostSeconds = 3600;

ErrorOr<ProgramRunLimits> BoundsOf(const ProgramLine& options) {
  ProgramRunLimits bounds;
  const auto cpu_ns = ParseDuration(options.cpu_limit);
  if (!cpu_ns || *cpu_ns < kSecond || *cpu_ns > kMostSeconds * kSecond) {
    return Error("--cpu-limit=" + options.cpu_limit +
                 ": expected a duration from 1s to 1h, such as 10s");
  }
  bounds.cpu_seconds = *cpu_ns / kSecond;
  bounds.real_seconds = std::max(bounds.real_seconds, 2 * bounds.cpu_seconds);
  const auto output = ParseSize(options.output_limit);
  if (!output) return Error("--output-limit: " + SizeProblem(options.output_limit));
  if (*output == 0 || *output > std::numeric_limits<int64_t>::max())
    return Error("--output-limit: a search needs a limit from 1 byte to 8 EiB, such as 64MiB");
  bounds.output_bytes = static_cast<int64_t>(*output);
  bounds.memory_bytes = MemoryLimit();
  return bounds;
}

void InformAboutProgram(const ProgramSearch& search, const std::string& sentence) {
  Inform("cmapsim: " + search.command.Name() + ": " + sentence);
}

auto NotesOnPlan(const ProgramSearch& search) {
  const std::string file = search.options.plan.empty() ? "" : search.options.plan + ": ";
  return [file, plan = search.plan,
          use = PlanUseForProgram(search.corosync)](const ProgramOutcome& run) {
    std::vector<std::string> notes = PlanNotes(plan, run.trace, use);
    for (std::string& note : notes) note.insert(0, file);
    return notes;
  };
}

// The known findings of --expectations do not count, because users add them between two searches.
std::string OwnerOfProgramSearch(const SearchOptions& common, const ProgramSearch& search) {
  const ProgramCommand& command = search.command;
  return Sha256Hex(command.TextAnywhere() + command.run_words) + "\n" +
         PlanLineOfOwner(search.plan) +
         OwnerOfSearch(common, command.expectation_words, {"--expectations", "--transport"}) + "\n";
}

Identity IdentityOfSearch(const SearchOptions& common, const ProgramSearch& search) {
  Identity identity = IdentityOfProgram(search.path);
  if (search.corosync) {
    AddDaemon("corosync", search.corosync->build.daemon, search.corosync->build.libraries,
              identity);
  }
  FillSearchIdentity(common, identity, search.options.program);
  return identity;
}

std::string FormatText(const ProgramSearch& search, const ProgramFindings& found) {
  const std::vector<ProgramCause>& causes = found.sorted.causes;
  const auto known = std::ssize(causes) - std::ranges::count(causes, "", &Finding::known);
  return found.head + FormatLibraryCauses(found.sorted.of_libraries) +
         (known == 0 ? "" : "known: " + Count(known, "finding") + "\n") +
         FormatCauses(causes, search.command);
}

// Returns the usual name of the search's directory, or another if the search could then write into
// its --baseline. A new finding would be known there when the job is retried.
std::string BesideBaseline(const std::string& findings, const std::string& name,
                           const ProgramSearch& search) {
  const auto is_baseline = [&search](const std::string& path) {
    std::error_code error;
    return std::filesystem::equivalent(path, search.options.known, error);
  };
  if (std::error_code error; is_baseline(findings))
    return std::filesystem::canonical(findings, error).string() + "-new/" + name;
  const std::string usual = findings + "/" + name;
  const bool collides =
      is_baseline(usual) || is_baseline(PlanDirectory::WithSuffix(usual, search.owner));
  return collides ? usual + "-new" : usual;
}

}  // namespace

std::string PlanLineOfOwner(const Plan& plan) { return Sha256Hex(FormatPlan(plan)) + "\n"; }

void AddProgramOptions(CommandLine& line, ProgramLine& options) {
  line.TakeProgram(options.program);
  line.OnlyFor(kSweepProgram | kFuzzProgram);
  line.AddOption(
      "--plan", takes::kInputFile, options.plan,
      "For programs: the plan for every run, with initial keys, other clients' steps and faults");
  line.AddFlag("--unfair", options.unfair,
               "For programs: also inject faults that a correct kernel or service never causes");
  line.AddRepeatable("--env", "NAME=VALUE", options.variables,
                     "For programs: set an environment variable; NAME without a value copies it "
                     "from the current environment; repeatable");
  AddCorosyncOptions(line, options.corosync);
  line.AllowAlone("--corosync", kMachinesCorosync);
  AddWritableOption(line);
  AddMemoryLimitOption(line);
  line.AlsoFor(kSweepCluster | kFuzzClusters, {"--corosync", "--writable", "--memory-limit"});
  AddExpectationOptions(line, options.expectations);
  line.AddOption("--baseline", takes::kInputDirectory, options.known,
                 "For programs: ignore the findings that are already in this directory");
  line.AddOption("--snapshot", "PLACE", options.snapshot,
                 "For programs: where to take the snapshot from which each run starts: main, "
                 "first-cmap-call, or a function of the program (default: first-cmap-call)");
  line.AddOption("--cpu-limit", "DURATION", options.cpu_limit,
                 "For programs: maximum CPU time between two interposed calls (default: 2s)");
  line.AddOption("--output-limit", "SIZE", options.output_limit,
                 "For programs: maximum output per run (default: 16MiB)");
}

std::vector<ProgramRunner*> ProgramSearch::runners() const {
  std::vector<ProgramRunner*> all;
  for (const auto& world : worlds) all.push_back(world.get());
  return all;
}

ErrorOr<ProgramSearch> PrepareProgramSearch(const SearchOptions& common, const ProgramLine& options,
                                            const PlanChange& change) {
  if (options.program.empty()) {
    return Error("a program is required; give it and its arguments after --");
  }
  const auto file = FindProgram(options.program.front());
  if (!file) return Error(file.error());
  const auto bounds = BoundsOf(options);
  if (!bounds) return Error(bounds.error());
  ProgramSearch search;
  search.options = options;
  search.command = {
      options.program.front(), {options.program.begin() + 1, options.program.end()}, OwnCommand()};
  search.path = *file;
  if (auto ready = CheckSearchOptions(common, options.program); !ready) return Error(ready.error());
  auto expectations = ReadExpectations(options.expectations);
  if (!expectations) return Error(expectations.error());
  search.baseline.expected = std::move(expectations->every_run);
  search.baseline.ignored.patterns = std::move(expectations->ignored);
  search.known = std::move(expectations->known);
  search.command.expectation_words = expectations->words;
  search.expected_ids = std::move(expectations->known_ids);
  if (!options.known.empty()) {
    const auto ids = ReadFindingIds(options.known);
    if (!ids) return Error("--baseline=" + ids.error());
    for (const std::string& id : *ids) {
      if (search.known.Find(id) != nullptr) continue;
      search.known.AddId(id, "in " + options.known, ReadCallingFunction(options.known + "/" + id));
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
    // Print --env as it was given, and not the variable's value, because the value of a bare NAME
    // may be a secret.
    search.command.run_words += " --env=" + ShellWord(text);
  }
  if (auto added = AddSimulatedCluster(options.corosync, search.plan); !added)
    return Error(added.error());
  const auto corosync = SetupOf(options.corosync);
  if (!corosync) return Error(corosync.error());
  const auto prepared =
      PrepareWorld({options.plan, variables, options.program, *corosync}, search.plan);
  if (!prepared) return Error(prepared.error());
  auto worlds = MakeWorldPrograms(*prepared, common.limits.jobs, *bounds, options.snapshot,
                                  expectations->check);
  if (!worlds) return Error(worlds.error());
  search.worlds = std::move(*worlds);
  for (const std::string& sentence : prepared->told) InformAboutProgram(search, sentence);
  search.command.run_words += options.corosync.Words() + WritableWords() + MemoryLimitWords();
  search.baseline.command = options.program;
  search.corosync = *corosync;
  search.baseline.real_corosync = corosync->has_value();
  search.owner = OwnerOfProgramSearch(common, search);
  search.baseline.plan_notes = NotesOnPlan(search);
  return search;
}

ErrorOr<int> ReportProgramFindings(const SearchOptions& common, const ProgramSearch& search,
                                   const ProgramFindings& found) {
  for (const std::string& sentence : found.baseline.told) InformAboutProgram(search, sentence);
  if (const std::string why = search.worlds.front()->WhySlow(); !why.empty())
    InformAboutProgram(search, why);
  for (auto* const causes : {&found.sorted.causes, &found.sorted.of_libraries}) {
    for (ProgramCause& cause : *causes) {
      if (!Interrupted()) LocateInSource(cause, *search.worlds.front());
    }
  }
  NameCauses(found.sorted.causes, search.known);
  for (const std::string& note : UnmatchedIdNotes(search.expected_ids, found.sorted.causes))
    Inform("cmapsim: note: " + search.options.expectations.file + ": " + note);
  const PlanDirectory directory(
      BesideBaseline(common.findings,
                     search.command.Name(found.baseline.run.trace) + found.directory_suffix,
                     search),
      search.owner);
  if (std::ranges::count(found.sorted.causes, "", &ProgramCause::known) > 0) directory.Claim();
  const auto written = WriteProgramFindings(search.command, directory.path(), found.sorted.causes,
                                            found.whole && found.complete && found.problem.empty());
  RecordedSearch record = {
      .identity = common.wants_records() ? IdentityOfSearch(common, search) : Identity(),
      .outcome = {},
      .search = common.line->name(),
      .program = search.options.program,
      .counts = found.counts,
      .notes = found.baseline.told,
      .problem = found.problem.empty() && !written ? written.error() : found.problem,
      .search_ms = std::llround(found.seconds * 1000),
      .lacks_faults = !found.complete};
  // A sample gets another name, so that its shards are not merged with those of a sweep of all
  // faults, such as one with --for.
  if (found.is_sample) record.identity.shard.search += " (a sample)";
  RecordCauses(found.sorted, search.command, record);
  RecordShare(found.share, search.known, record);
  record.share.of_whole = found.of_whole;
  return ConcludeAndReportSearch(common, std::move(record), FormatText(search, found));
}

}  // namespace tools
}  // namespace cmapsim
