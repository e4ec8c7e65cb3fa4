// cmapsim compare: shows what changed between two checks.

#include "conformance/report/results/compare.h"

#include <memory>
#include <string>

#include "conformance/fixed/read_file.h"
#include "tools/commands/commands.h"
#include "tools/commands/exit_status.h"
#include "tools/commands/output.h"

namespace cmapsim {
inline namespace tools {
namespace {

struct CompareOptions {
  std::string before;
  std::string after;
};

int Run(const CompareOptions& options) {
  const auto before = ReadResultFile(options.before);
  if (!before) return FailWith(before.error());
  const auto after = ReadResultFile(options.after);
  if (!after) return FailWith(after.error());
  const Comparison comparison = Compare(*before, *after);
  if (auto written = WriteText(FormatComparison(comparison)); !written) {
    return FailWith(written.error());
  }
  if (comparison.Count(Change::Kind::kNewlyFailing) > 0) return kFinding;
  return comparison.trouble.empty() ? kConforms : kTrouble;
}

}  // namespace

ErrorOr<std::vector<RecordedTarget>> ReadResultFile(const std::string& path) {
  const auto text = ReadFile(path);
  if (!text) return Error("results " + path + ": " + text.error());
  return ReadResults(*text, path);
}

Command AddCompare(CommandLine& line) {
  auto options = std::make_shared<CompareOptions>();
  CommandLine& compare =
      line.AddSubcommand("compare", "Report what changed between the results of two checks");
  compare.AddOption("OLD.json", "OLD.json", options->before, "Results of the earlier check")
      .Required();
  compare.AddOption("NEW.json", "NEW.json", options->after, "Results of the later check")
      .Required();
  compare.SetFooter(
      "Both files are written by `cmapsim check --format=json --output=PATH`.\n"
      "The exit status is 1 if something is newly failing, and 2 if the files cannot be compared "
      "or\n"
      "the new check is not complete.\n"
      "Example:\n"
      "  cmapsim compare release.json build.json");
  return {&compare, [options] { return Run(*options); }};
}

}  // namespace tools
}  // namespace cmapsim
