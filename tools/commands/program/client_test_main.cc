// The program behind cmap_client_test (conformance/defs.bzl): runs `cmapsim sweep` or `cmapsim
// fuzz` on a client program as a Bazel test.
//
//   client_test sweep --plan=plan.yaml -- ./daemon -f
//
// It takes the options of these two commands. Options that follow from Bazel's environment
// variables are put before the given ones.

#include <algorithm>
#include <filesystem>
#include <string>
#include <string_view>
#include <system_error>
#include <vector>

#include "conformance/compare/page_of_files.h"
#include "sim/core/files/read_file.h"
#include "sim/core/process/process.h"
#include "tools/commands/commands.h"
#include "tools/commands/core/command_line.h"
#include "tools/commands/core/command_start.h"
#include "tools/commands/core/interrupt.h"
#include "tools/commands/core/output.h"
#include "tools/commands/core/start/bazel_variables.h"

namespace cmapsim {
inline namespace tools {
namespace {

namespace fs = std::filesystem;

constexpr std::string_view kCorpus = "--corpus=";

// A Bazel test cannot write to the given corpus. So new cases go into a copy among the outputs. The
// user copies these files back to merge them.
std::string CopyCorpus(const std::string& from, const std::string& to) {
  std::error_code error;
  fs::create_directories(to, error);
  for (const fs::directory_entry& entry : fs::directory_iterator(from, error)) {
    if (entry.path().extension() != ".yaml") continue;
    fs::copy_file(entry.path(), fs::path(to) / entry.path().filename(), error);
    if (error) break;
  }
  return error ? "cannot copy " + from + " to " + to + ": " + error.message() : std::string();
}

// Three quarters of the test's timeout, so that findings are written before Bazel ends the test.
std::string SearchTimeOf(const BazelTest& bazel) {
  return std::to_string(bazel.timeout.count() * 3 / 4) + "s";
}

std::vector<std::string> OptionsFromBazel(const BazelTest& bazel, bool fuzz,
                                          const std::vector<std::string>& given) {
  std::vector<std::string> options;
  if (!bazel.xml_output_file.empty()) options.push_back("--junit=" + bazel.xml_output_file);
  if (!bazel.outputs_dir.empty()) options.push_back("--json=" + bazel.outputs_dir + "/result.json");
  const bool has_time = std::ranges::any_of(
      given, [](const std::string& word) { return word == "--for" || word.starts_with("--for="); });
  if (bazel.timeout.count() > 0 && !has_time) options.push_back("--for=" + SearchTimeOf(bazel));
  const auto shards = static_cast<uint64_t>(bazel.shard_total);
  const auto shard = static_cast<uint64_t>(bazel.shard_index);
  if (!fuzz) {
    options.push_back("--shard=" + std::to_string(shard + 1) + "/" + std::to_string(shards));
    return options;
  }
  // Each run of each shard has a seed of its own.
  const uint64_t run = std::max<uint64_t>(bazel.seed.value_or(1), 1);
  options.push_back("--seed=" + std::to_string((run - 1) * shards + shard + 1));
  return options;
}

// The command line with the options from Bazel. Fails if the corpus cannot be copied.
ErrorOr<std::vector<std::string>> CommandLineFromBazel(const BazelTest& bazel, int argc,
                                                       char** argv) {
  std::vector<std::string> given(argv + std::min(argc, 2), argv + argc);
  const auto end = std::find(given.begin(), given.end(), "--");  // the program's words follow
  const bool fuzz = argc > 1 && std::string_view(argv[1]) == "fuzz";
  const std::vector<std::string> options = OptionsFromBazel(bazel, fuzz, {given.begin(), end});
  if (fuzz && !bazel.outputs_dir.empty()) {
    const std::string corpus = bazel.outputs_dir + "/corpus";
    const auto option = std::find_if(
        given.begin(), end, [](const std::string& word) { return word.starts_with(kCorpus); });
    if (option != end) {
      const std::string problem = CopyCorpus(option->substr(kCorpus.size()), corpus);
      if (!problem.empty()) return Error(problem);
      *option = std::string(kCorpus) + corpus;
    } else {
      given.insert(given.begin(), std::string(kCorpus) + corpus);
    }
  }
  std::vector<std::string> words(argv, argv + std::min(argc, 2));
  words.insert(words.end(), options.begin(), options.end());
  words.insert(words.end(), given.begin(), given.end());
  return words;
}

// Makes a page of the results, if the search came so far that it wrote them.
void WritePage(const std::string& directory) {
  if (directory.empty()) return;
  const auto file = ReadResults(ReadFile(directory + "/result.json").value_or(""), "result.json");
  if (!file) return;
  const auto written = WriteOutput(directory + "/report.html", PageOfFiles({*file}));
  if (!written) static_cast<void>(FailWith(written.error()));
}

int Main(int argc, char** argv) {
  StartCommand(argc > 0 ? argv[0] : "");
  const auto bazel = BeginBazelTest();
  if (!bazel) return FailWith(bazel.error());
  NoteUnusedFilter(*bazel);
  auto words = CommandLineFromBazel(*bazel, argc, argv);
  if (!words) return FailWith(words.error());
  std::vector<char*> pointers = Pointers(*words);
  CommandLine line("Test runner for the Bazel rule cmap_client_test", "client_test");
  const std::string directory = bazel->FindingsDirectory();
  const Command commands[] = {AddSweep(line, directory), AddFuzz(line, directory)};
  const auto status = line.Parse(static_cast<int>(words->size()), pointers.data(), FailWith);
  if (status) return *status;
  const int result = (commands[0].line->parsed() ? commands[0] : commands[1]).run();
  WritePage(bazel->outputs_dir);
  return ExitStatusOf(result);
}

}  // namespace

}  // namespace tools
}  // namespace cmapsim

int main(int argc, char** argv) {
  return cmapsim::RunTestProgram("cmap_client_test", &cmapsim::Main, argc, argv);
}
