#include "tools/commands/core/search/search_report.h"

#include <filesystem>
#include <utility>

#include "conformance/report/junit.h"
#include "conformance/report/terminal/paths.h"
#include "conformance/report/terminal/wrap.h"
#include "conformance/targets/replay_command.h"
#include "sim/core/process/files.h"
#include "tools/commands/core/command.h"
#include "tools/commands/core/exit_status.h"
#include "tools/commands/core/interrupt.h"
#include "tools/commands/core/output.h"
#include "tools/commands/core/target/identity.h"

namespace cmapsim {
inline namespace tools {
namespace {

// A path differs from machine to machine, so its content stands for it.
bool AddInput(const std::string& role, const std::string& path, ShardIdentity& shard) {
  if (!IsFile(path)) return false;
  shard.inputs.push_back(HashedFile(role, path));
  return true;
}

}  // namespace

void FillSearchIdentity(const SearchOptions& options, Identity& identity,
                        const std::vector<std::string>& program) {
  ShardIdentity& shard = identity.shard;
  shard.search = options.line->name();
  for (const GivenOption& option : options.line->Given()) {
    // --for does not identify the search, so that a shard can be run again with more time.
    if (option.name == "--shard" || option.name == "--for") continue;
    if (!option.name.empty()) shard.search += " " + option.name;
    if (option.kind == OptionType::kPath) {
      AddInput(option.name.empty() ? "plan" : option.name, option.value, shard);
    } else if (!option.is_flag) {
      shard.search += (option.name.empty() ? " " : "=") + ShellWord(option.value);
    }
    if (option.kind != OptionType::kShellCommand) continue;
    for (const FileIdentity& file : FilesOfCommand(option.value))
      AddInput(option.name, file.path, shard);
  }
  std::string words = program.empty() ? "" : " --";
  shard.search += words;
  for (const std::string& word : program) {
    const bool is_first = &word == program.data();
    const bool is_file = is_first || AddInput("argument", word, shard);
    shard.search +=
        " " + ShellWord(is_file ? std::filesystem::path(word).filename().string() : word);
    // Make the program's path absolute, unless it has no slash and so is looked up in PATH.
    words += " " + ShellWord(is_first && word.find('/') != word.npos
                                 ? std::filesystem::absolute(word).lexically_normal().string()
                                 : word);
  }
  identity.command = RerunCommand(options) + words;
  shard.index = options.limits.shard.index + 1;
  shard.count = options.limits.shard.total;
  if (shard.count == 1) return;
  shard.command = RerunCommand(options, /*of_all_shards=*/true) + words;
  shard.directory = WorkingDirectory();
  shard.program = OwnCommand();
}

ErrorOr<void> WriteSearchReport(const SearchOptions& options, const SearchReport& report) {
  const bool has_json = options.format == "json" || !options.json.empty();
  const std::string json = has_json ? report.json() : "";
  const bool has_junit = options.format == "junit" || !options.junit.empty();
  const std::string junit = has_junit ? report.junit() : "";
  const std::string& chosen = options.prints_text()      ? report.text
                              : options.format == "json" ? json
                                                         : junit;
  const auto print = [&] {
    return options.prints_text() ? WriteText(chosen) : WriteOutput({}, chosen);
  };
  ErrorOr<void> all = options.output.empty() ? print() : WriteOutput(options.output, chosen);
  if (!all && !options.output.empty()) static_cast<void>(print());
  for (const auto& [path, text] :
       {std::pair(&options.json, &json), std::pair(&options.junit, &junit)}) {
    const auto written = path->empty() ? ErrorOr<void>() : WriteOutput(*path, *text);
    if (all) all = written;
  }
  const bool is_on_screen = options.prints_text() && options.output.empty();
  if (!is_on_screen && !report.last_line.empty()) Inform(report.last_line);
  return all ? all : Error("the results are not complete: " + all.error());
}

int StatusOfSearch(const SearchOptions& options, const ErrorOr<int>& status) {
  const bool is_cut = !status && Interrupted();
  const int plain = status ? StatusAfterOutput(*status)
                           : FailWith(is_cut ? "not complete: interrupted" : status.error());
  if (std::error_code error;
      !status && !options.junit.empty() && !std::filesystem::exists(options.junit, error)) {
    JunitSuite suite(options.line->name(), options.line->name());
    suite.AddCompleteness(status.error());
    static_cast<void>(WriteOutput(options.junit, JunitDocument(suite.Text())));
  }
  if (is_cut) return kInterruptedStatus;
  if (options.bisect.empty() || plain == kInterruptedStatus) return plain;
  if (plain == kProblem) return kSkipCommit;
  return (plain == kFinding) == (options.bisect == "mended") ? kConforms : kFinding;
}

}  // namespace tools
}  // namespace cmapsim
