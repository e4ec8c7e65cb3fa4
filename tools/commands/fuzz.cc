// cmapsim fuzz: searches for combinations of faults that break a program. A seed determines them.

#include <strings.h>

#include <algorithm>
#include <cstdio>
#include <filesystem>
#include <functional>
#include <memory>
#include <string>
#include <system_error>
#include <utility>

#include "conformance/programs/program_fuzz.h"
#include "conformance/report/terminal/wrap.h"
#include "sim/core/files/atomic_file.h"
#include "sim/core/files/read_file.h"
#include "sim/core/sha256.h"
#include "sim/core/text.h"
#include "sim/core/time.h"
#include "sim/core/words.h"
#include "sim/plan/yaml/plan_yaml.h"
#include "tools/commands/cluster/cluster_rules.h"
#include "tools/commands/cluster/searches.h"
#include "tools/commands/commands.h"
#include "tools/commands/core/interrupt.h"
#include "tools/commands/core/options/option_rules.h"
#include "tools/commands/plan_options.h"
#include "tools/commands/program/program_search.h"
#include "tools/commands/search/status_screen.h"

namespace cmapsim {
inline namespace tools {
namespace {

constexpr std::string_view kFormats = "# cmapsim fuzz: a case, format ";
constexpr std::string_view kFormat = "1";
constexpr size_t kNameSize = 16;  // digits of a case's hash

struct FuzzCommandOptions {
  ProgramLine program;
  SearchOptions search;
  std::string corpus;
  std::string faults = "*";
  std::vector<std::string> cluster;  // its plan, or its files
};

// A directory of cases. Each file is named by a hash of its case, so users can merge corpora of
// several machines by copying the files.
class CorpusDirectory {
 public:
  explicit CorpusDirectory(std::string path) : path_(std::move(path)) {}

  // Reads cases until `late`.
  ErrorOr<std::vector<FuzzCase>> Read(const std::function<bool()>& late) {
    std::vector<FuzzCase> cases;
    if (path_.empty()) return cases;
    MakeDirectories(path_, 0777, /*always=*/0700);
    std::error_code error;
    std::vector<std::string> files;
    for (const auto& entry : std::filesystem::directory_iterator(path_, error)) {
      const std::string extension = entry.path().extension();
      // Skip hidden files, because archives from macOS have a file "._NAME" beside each file.
      const bool hidden = entry.path().filename().string().starts_with('.');
      if (!hidden && (strcasecmp(extension.c_str(), ".yaml") == 0 || extension == ".yml")) {
        files.push_back(entry.path());
      }
    }
    if (error) return Error("--corpus=" + path_ + ": " + error.message());
    std::sort(files.begin(), files.end());
    size_ = files.size();
    for (const std::string& file : files) {
      if (late()) break;
      const std::string text = ReadFile(file).value_or("");
      std::string head = text.substr(0, text.find_first_of("\r\n"));
      head.erase(head.find_last_not_of(" \t") + 1);
      if (head.starts_with(kFormats) && head.substr(kFormats.size()) != kFormat) {
        return Error("--corpus: " + file + ": unsupported format " + Quoted(head) +
                     " (expected format 1); use a newer cmapsim or another directory");
      }
      const auto plan = ReadProgramPlan(file);
      if (!plan) return Error("--corpus: " + plan.error());
      cases.push_back({TrialIn(*plan), plan->transport});
    }
    return cases;
  }

  void Write(const FuzzCase& one) {
    if (path_.empty() || !problem_.empty()) return;
    const std::string head = std::string(kFormats).append(kFormat) + "\n";
    const Plan plan = TrialPlan(one.trial, one.transport);
    // The hash leaves out the field `generated`, so that a case has one name with and without it.
    const std::string name = Sha256Hex(head + FormatPlan(plan)).substr(0, kNameSize) + ".yaml";
    const std::string text = head + FormatGeneratedPlan(plan);
    // Do not overwrite a file, because the user may have added a comment or changed its line ends.
    if (std::error_code error; std::filesystem::exists(path_ + "/" + name, error)) return;
    if (auto written = WriteFileAtomically(path_ + "/" + name, text); !written) {
      problem_ = written.error();
    }
  }
  [[nodiscard]] const std::string& problem() const { return problem_; }
  [[nodiscard]] size_t size() const { return size_; }

 private:
  std::string path_;
  std::string problem_;
  size_t size_ = 0;  // files at first
};

std::string FormatFuzzStatistics(const FuzzState& state, double seconds) {
  const auto rate =
      static_cast<int64_t>(static_cast<double>(state.runs) / std::max(seconds, 0.001));
  return Count(state.runs, "run") + ", " + std::to_string(rate) + " per second; " +
         Count(state.corpus, "case") + " with new coverage, most recently in run " +
         std::to_string(state.last_new);
}

class Watch : public FuzzWatch {
 public:
  Watch(CorpusDirectory& corpus, StatusScreen& screen, int64_t runs, const SearchLimits& limits)
      : corpus_(corpus), screen_(screen), runs_(runs), limits_(limits) {}

  void Keep(const FuzzCase& fresh) override { corpus_.Write(fresh); }

  bool Enough(const FuzzState& state) override {
    screen_.Update({.runs = state.runs,
                    .total = runs_,
                    .for_ns = runs_ > 0 ? 0 : limits_.duration,
                    .reached = Count(state.features, "coverage feature") + " in " +
                               Count(state.corpus, "case"),
                    .findings = state.findings,
                    .last_new = state.last_new});
    return limits_.Stops();
  }

 private:
  CorpusDirectory& corpus_;
  StatusScreen& screen_;
  const int64_t runs_;
  const SearchLimits limits_;
};

ErrorOr<int> Fuzz(FuzzCommandOptions& options) {
  constexpr Nanos kDefault = 60 * kSecond;
  SearchOptions& common = options.search;
  common.seed = common.seed.value_or(1);
  SearchLimits limits = common.limits;
  auto search = PrepareProgramSearch(common, options.program);
  if (!search) return Error(search.error());
  StatusScreen screen(stderr, "fuzz " + search->command.Name());
  // Reading the corpus may take only half of the time, so that the rest is left for runs.
  CorpusDirectory corpus(options.corpus);
  auto cases = corpus.Read(
      [half = SearchLimits{.duration = (limits.duration + 1) / 2}] { return half.IsLate(); });
  if (!cases) return Error(cases.error());
  ProgramFuzzOptions fuzz;
  fuzz.baseline = search->baseline;
  fuzz.baseline.needs_service = options.corpus.empty();
  fuzz.unfair = options.program.unfair;
  // Give each shard its own seed. Shards cannot split one sequence, as each run guides the next.
  const auto shards = static_cast<uint64_t>(limits.shard.total);
  fuzz.seed = (*common.seed - 1) * shards + static_cast<uint64_t>(limits.shard.index) + 1;
  fuzz.runs = common.runs == 0 ? 0 : std::max<int64_t>(limits.shard.Count(0, common.runs), 1);
  fuzz.corpus = std::move(*cases);
  InstallInterruptHandlers();
  if (fuzz.runs == 0 && limits.duration == 0) limits.duration = kDefault;
  Watch watch(corpus, screen, fuzz.runs, limits);
  auto report = FuzzProgram(search->plan, search->runners(), fuzz, watch);
  screen.End();
  if (!report) return Error(search->command.Text() + ": " + report.error());
  const FuzzState& state = report->state;
  const size_t of_corpus = std::min(static_cast<size_t>(state.runs), fuzz.corpus.size());
  if (of_corpus < corpus.size()) {
    Inform("cmapsim: --corpus: only " + std::to_string(of_corpus) + " of its " +
           Count(corpus.size(), "case") + " ran; increase --runs or --for");
  }
  std::string problem = report->problem.empty() ? "" : "the search ended early: " + report->problem;
  if (problem.empty() && !corpus.problem().empty()) problem = "--corpus: " + corpus.problem();
  const auto seed = static_cast<int64_t>(*common.seed);
  return ReportProgramFindings(common, *search,
                               {.head = FormatFuzzStatistics(state, screen.Seconds()) + "\n",
                                .baseline = report->baseline,
                                .sorted = *report,
                                .share = report->share,
                                .counts = {{"runs", state.runs},
                                           {"not_judged", state.not_judged},
                                           {"cases", static_cast<int64_t>(state.corpus)},
                                           {"features", static_cast<int64_t>(state.features)},
                                           {"seed", seed}},
                                .of_whole = {{"seed", seed}},
                                .problem = problem,
                                .seconds = screen.Seconds(),
                                .directory_suffix = common.ShardSuffix()});
}

}  // namespace

Command AddFuzz(CommandLine& line, const std::string& findings_directory) {
  auto options = std::make_shared<FuzzCommandOptions>();
  options->search.findings = findings_directory;
  CommandLine& fuzz =
      line.AddSubcommand("fuzz", "Search for combinations of faults that break a program");
  fuzz.SetForms({.usual = kFuzzProgram,
                 .with_cluster = kFuzzClusters,
                 .of_clusters = "Search for combinations of failures that break a cluster"});
  AddSearchOptions(fuzz, options->search);
  AddClusterRules(fuzz);
  fuzz.OnlyFor(kFuzzClusters);
  fuzz.AddOption("file", takes::kPlanOrFiles, options->cluster,
                 "Cluster to test: a cluster plan, or the cluster's corosync.conf, CIB and sbd "
                 "settings (default: generate clusters)");
  fuzz.AddOption("--faults", "GLOB,...", options->faults,
                 "If a cluster is given, inject only the steps whose names match one of these "
                 "globs, such as 'cut,kill*' (default: *)");
  AddProgramOptions(fuzz, options->program);
  fuzz.AddOption("--corpus", takes::kDirectory, options->corpus,
                 "Run the cases in this directory first, and save cases with new coverage there");
  fuzz.AddOption("--expectations", takes::kInputFile, options->program.expectations.file,
                 "File with known findings and with conditions that every run must meet");
  DeclareFuzzRules(fuzz);
  fuzz.SetFooter(
      "The same seed and the same corpus give the same runs.\n\n"
      "Examples:\n"
      "  cmapsim fuzz --runs=2000 -- corosync-cmapctl -g totem.version\n"
      "  cmapsim fuzz --for=10m --corpus=corpus -- PROGRAM ARG...");
  return {&fuzz, [options] {
            SearchOptions& search = options->search;
            return StatusOfSearch(
                search, search.line->form() == kFuzzClusters
                            ? FuzzClusters(search, options->program.corosync.build, options->faults,
                                           options->cluster)
                            : Fuzz(*options));
          }};
}

}  // namespace tools
}  // namespace cmapsim
