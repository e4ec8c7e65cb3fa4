// The program behind tools/dev/baseline: writes the results of plans and checks.
//
//   baseline plans --output=FILE [--library=PATH] PLAN...
//   baseline check --output=FILE [--library=PATH] [--expectations=FILE] [--clause=GLOB] [--seeds=N]
//                  [--cases=N] [--generated-alone]
//
// All lines are sorted, so two runs give the same bytes. Tabs separate the fields.

#include <algorithm>
#include <chrono>
#include <cstdio>
#include <cstdlib>
#include <filesystem>
#include <functional>
#include <map>
#include <string>
#include <utility>
#include <vector>

#include "conformance/fixed_cases/written_cases.h"
#include "conformance/generate/suite.h"
#include "conformance/judge/judge.h"
#include "conformance/judge/observation_text.h"
#include "conformance/judge/verdict.h"
#include "conformance/properties/properties.h"
#include "conformance/search/runner.h"
#include "conformance/spec/expectations.h"
#include "conformance/sweep/judge_plan.h"
#include "sim/core/machine/runfiles.h"
#include "sim/core/sha256.h"
#include "sim/plan/trace/trace.h"
#include "tools/commands/core/command_line.h"
#include "tools/commands/core/output.h"
#include "tools/commands/core/search/expectations_file.h"
#include "tools/commands/core/target/target_options.h"
#include "tools/commands/plan_options.h"

namespace cmapsim {
inline namespace tools {
namespace {

using Written = ErrorOr<void>;

constexpr Transport kTransports[] = {Transport::kShm, Transport::kSocket};

struct Options {
  TargetOptions target;
  std::string output;
  std::string expectations;
  std::string clause = "*";
  int64_t seeds = 5;
  int64_t cases = 300;
  bool generated_alone = false;
  std::vector<std::string> plans;
};

Written WriteSorted(const std::string& path, std::vector<std::string> lines) {
  std::sort(lines.begin(), lines.end());
  std::string text;
  for (const std::string& line : lines) text += line + "\n";
  return WriteOutput(path, text);
}

// --- Plans --------------------------------------------------------------------

// Adds the results of one plan over the target's transport. Each line starts with `begin`.
Written AddLinesOfPlan(const Plan& plan, Target& target, const std::string& begin,
                       std::vector<std::string>& lines) {
  const auto api = target.Run(plan, TraceLevel::kApi);
  if (!api) return Error(api.error());
  lines.push_back(begin + "api\t" + Sha256Hex(*api));
  const auto host = target.Run(plan, TraceLevel::kHost);
  if (!host) return Error(host.error());
  lines.push_back(begin + "host\t" + Sha256Hex(*host));
  // Count equal observations instead of listing them, because a livelock repeats the same one a
  // million times.
  std::map<std::string, int64_t> counts;
  for (const Observation& seen : Judge(plan, *host, {})) {
    ++counts[ObservationText(seen, JudgementOf(seen, CorosyncExpectations(),
                                               {target.info().version, target.info().libqb}))];
  }
  for (const auto& [text, count] : counts) {
    lines.push_back(begin + "seen\t" + text + "\t" + std::to_string(count));
  }
  // Also record what a sweep would find, by comparing this run with the run without faults.
  if (plan.faults.empty() || !plan.tasks.empty()) return {};
  const auto signatures = SignaturesOf(plan, target);
  if (!signatures) {
    lines.push_back(begin + "sweep\t" + signatures.error());
    return {};
  }
  for (const std::string& signature : *signatures) lines.push_back(begin + "sweep\t" + signature);
  return {};
}

Written WritePlanResults(const Options& options) {
  const auto setup = PrepareTestSetup(options.target);
  if (!setup) return Error(setup.error());
  std::vector<std::string> lines;
  for (const Transport transport : kTransports) {
    const auto target = setup->OpenSimulated(transport);
    if (!target) return Error(target.error());
    for (const std::string& path : options.plans) {
      const auto plan = ReadPlan(path);
      if (!plan) return Error(plan.error());
      const std::string begin = path + "\t" + std::string(TransportName(transport)) + "\t";
      if (auto noted = AddLinesOfPlan(*plan, **target, begin, lines); !noted) {
        return Error(path + ": " + noted.error());
      }
    }
  }
  return WriteSorted(options.output, std::move(lines));
}

// --- Checks -------------------------------------------------------------------

// A temporary directory for findings, which the baseline does not use.
class ScratchDirectory {
 public:
  ScratchDirectory() {
    std::string path = std::filesystem::temp_directory_path() / "cmapsim-baseline-XXXXXX";
    if (mkdtemp(path.data()) != nullptr) path_ = path;
  }
  ~ScratchDirectory() {
    std::error_code ignored;
    if (!path_.empty()) std::filesystem::remove_all(path_, ignored);
  }
  ScratchDirectory(const ScratchDirectory&) = delete;
  ScratchDirectory& operator=(const ScratchDirectory&) = delete;
  [[nodiscard]] const std::string& path() const { return path_; }

 private:
  std::string path_;
};

// The judge's observations in all runs of one check, with their counts, and a hash of all traces.
class Seen {
 public:
  Seen(const Expectations& expectations, TestedVersions build)
      : expectations_(expectations), build_(std::move(build)) {}

  std::vector<Observation> Judge(const Plan& plan, std::string_view trace,
                                 const JudgeOptions& options) {
    std::vector<Observation> observations = cmapsim::Judge(plan, trace, options);
    ++runs_;
    traces_ = Sha256Hex(traces_ + Sha256Hex(trace));
    for (Observation seen : observations) {
      // Drop the step's number, because in generated plans it means nothing and would give each
      // observation its own line.
      seen.step = -1;
      ++counts_[ObservationText(seen, JudgementOf(seen, expectations_, build_))];
    }
    return observations;
  }

  void AddLines(const std::string& begin, std::vector<std::string>& lines) const {
    lines.push_back(begin + "runs\t" + std::to_string(runs_) + "\t" + traces_);
    for (const auto& [text, count] : counts_) {
      lines.push_back(begin + "seen\t" + text + "\t" + std::to_string(count));
    }
  }

 private:
  const Expectations& expectations_;
  TestedVersions build_;
  int64_t runs_ = 0;
  std::string traces_;
  std::map<std::string, int64_t> counts_;
};

// Results of clauses and properties. Thousands of them pass. Passing results get one line for each
// clause, with their number and a hash.
class Results {
 public:
  void Add(const std::string& seed, const std::string& transport, const Result& result,
           std::vector<std::string>& lines) {
    std::string line = result.clause + "\t" + result.property + "\t";
    line += std::string(VerdictName(result.verdict)) + "\t";
    line += std::string(VerdictName(result.compatible)) + "\t" + std::to_string(result.cases);
    for (const int64_t part : result.parts) line += " " + std::to_string(part);
    const auto quiet = [](Verdict v) { return v == Verdict::kPass || v == Verdict::kNotReached; };
    if (!quiet(result.verdict) || !quiet(result.compatible)) {
      lines.push_back(seed + transport + "result\t" + line);
      return;
    }
    Passing& passing = passing_[transport + "pass\t" + result.clause];
    ++passing.results;
    passing.cases += result.cases;
    passing.hash = Sha256Hex(passing.hash + seed + line);
  }

  void AddLines(std::vector<std::string>& lines) const {
    for (const auto& [clause, passing] : passing_) {
      lines.push_back(clause + "\t" + std::to_string(passing.results) + "\t" +
                      std::to_string(passing.cases) + "\t" + passing.hash.substr(0, 16));
    }
  }

 private:
  struct Passing {
    int64_t results = 0;
    int64_t cases = 0;
    std::string hash;
  };
  std::map<std::string, Passing> passing_;
};

Written WriteCheckResults(const Options& options) {
  auto setup = PrepareTestSetup(options.target);
  if (!setup) return Error(setup.error());
  auto expectations = ReadExpectations(options.expectations);
  if (!expectations) return Error(expectations.error());
  ApplyStatedVersions(*expectations, setup->library);
  const ScratchDirectory scratch;
  Results results;
  std::vector<std::string> lines;
  for (int64_t seed = 1; seed <= options.seeds; ++seed) {
    for (const Transport transport : kTransports) {
      Seen seen(*expectations, {setup->library.version, setup->library.libqb});
      RunnerOptions runner;
      runner.seed = static_cast<uint64_t>(seed);
      runner.cases = options.cases;
      runner.clause_glob = options.clause;
      // One thread keeps the order of the runs the same.
      runner.threads = 1;
      runner.shrink_limit = std::chrono::milliseconds(0);
      runner.findings_directory = scratch.path();
      runner.judge = std::bind_front(&Seen::Judge, &seen);
      // Written cases are the same for each seed, so they run only once.
      if (seed == 1 && !options.generated_alone) runner.written_cases = &RunWrittenCases;
      runner.generate = {.transport = transport};
      runner.expectations = &*expectations;
      runner.open = [&] { return setup->OpenSimulated(transport); };
      const auto report = CheckTarget(AllProperties(), runner);
      if (!report) return Error(report.error());
      if (!report->problem.empty()) return Error(report->problem);
      const std::string seed_field = "seed " + std::to_string(seed) + "\t";
      const std::string transport_field = std::string(TransportName(transport)) + "\t";
      seen.AddLines(seed_field + transport_field, lines);
      for (const Result& result : report->results) {
        results.Add(seed_field, transport_field, result, lines);
      }
    }
  }
  results.AddLines(lines);
  return WriteSorted(options.output, std::move(lines));
}

// --- The command line ---------------------------------------------------------

int Refuse(const std::string& problem) {
  std::fprintf(stderr, "baseline: %s\n", problem.c_str());
  return 2;
}

int Main(int argc, char** argv) {
  RememberCommand(argc > 0 ? argv[0] : "");
  Options options;
  CommandLine line("writes what plans and checks come to", "baseline");
  CommandLine& plans = line.AddSubcommand("plans", "note what each plan gives");
  CommandLine& check = line.AddSubcommand("check", "note what checks at some seeds give");
  for (CommandLine* writing : {&plans, &check}) {
    AddTargetOptions(*writing, options.target);
    writing->AddOption("--output", takes::kFile, options.output, "the file to write").Required();
  }
  plans.AddOption("plan", "FILE...", options.plans, "plans' files").Required();
  check.AddOption("--expectations", takes::kFile, options.expectations,
                  "what is known of the library");
  check.AddOption("--clause", "GLOB", options.clause, "check only clauses that fit (*)");
  check.AddOption("--seeds", "N", options.seeds, "seeds 1 to this (5)").InRange(1, 1000);
  check.AddOption("--cases", "N", options.cases, "cases for each seed and transport (300)")
      .InRange(1, 1'000'000);
  check.AddFlag("--generated-alone", options.generated_alone,
                "leave out the cases that are written down: error codes, errnos of cmap_dispatch");
  if (const auto status = line.Parse(argc, argv, Refuse)) return *status;
  const Written written = plans.parsed() ? WritePlanResults(options) : WriteCheckResults(options);
  return written ? 0 : Refuse(written.error());
}

}  // namespace
}  // namespace tools
}  // namespace cmapsim

int main(int argc, char** argv) { return cmapsim::Main(argc, argv); }
