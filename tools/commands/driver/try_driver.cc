// cmapsim driver-test: shows the author of a driver, function by function, what is missing.

#include <fmt/format.h>

#include <memory>
#include <string>
#include <vector>

#include "conformance/targets/driver/driver_target.h"
#include "sim/core/machine/runfiles.h"
#include "sim/core/shell.h"
#include "sim/core/text.h"
#include "tools/commands/commands.h"
#include "tools/commands/core/exit_status.h"
#include "tools/commands/core/output.h"
#include "tools/commands/driver/lessons.h"

namespace cmapsim {
inline namespace tools {
namespace {

// No lesson has so many lines.
constexpr size_t kMostLines = 100;

struct DriverTestOptions {
  std::vector<std::string> program;
  std::string transport = "shm";
  bool verbose = false;
};

// The lines of the last plan. Each plan begins with a connection.
std::string LastSession(const std::string& talk) {
  constexpr size_t kMark = 2;  // who says the line
  const size_t begin = talk.rfind(R"({"call":"cmap_initialize",)");
  return begin == talk.npos ? talk : talk.substr(begin - kMark);
}

std::string Indented(std::string_view text) {
  if (text.ends_with('\n')) text.remove_suffix(1);
  return fmt::format("      {}", fmt::join(SplitAt(text, '\n'), "\n      "));
}

std::string Told(const DriverTest& lesson, const DriverTestResult& tried) {
  constexpr std::string_view kOutcomes[] = {"ok", "not offered", "WRONG"};
  std::string text = fmt::format("{:<12} {}\n", kOutcomes[tried.outcome], lesson.functions);
  if (tried.outcome != DriverTestResult::kOtherwise) return text;
  return text + fmt::format("    call      {}\n    expected  {}\n    got       {}\n", tried.step,
                            tried.expected, tried.got);
}

int Run(const DriverTestOptions& options) {
  if (options.program.empty()) {
    return FailWith("expected a driver after --, as in: cmapsim driver-test -- python3 driver.py");
  }
  auto host = FindPreload(kDriverHost);
  if (!host) return FailWith(host.error());
  std::string command;
  for (const std::string& word : options.program)
    command += (command.empty() ? "" : " ") + ShellWord(word);
  const Transport transport = options.transport == "shm" ? Transport::kShm : Transport::kSocket;
  const auto target = DriverTarget::Open(
      {.worker = *host, .driver = command, .transport = transport}, /*talks=*/true);
  if (!target) return FailWith(target.error());
  std::string text = (*target)->introduction() + "\n";
  int outcomes[3] = {};
  for (const DriverTest& lesson : DriverLessons()) {
    const auto tried = Try(lesson, **target);
    if (!tried) return FailWith(tried.error());
    ++outcomes[tried->outcome];
    text += Told(lesson, *tried);
    if (options.verbose || tried->outcome == DriverTestResult::kOtherwise) {
      text += Indented(LastSession((*target)->LogTail(kMostLines))) + "\n";
    }
  }
  text += fmt::format(
      "{} as expected, {} wrong, {} not offered\n", outcomes[DriverTestResult::kAsExpected],
      outcomes[DriverTestResult::kOtherwise], outcomes[DriverTestResult::kNotOffered]);
  const bool tried_none =
      outcomes[DriverTestResult::kAsExpected] + outcomes[DriverTestResult::kOtherwise] == 0;
  if (tried_none) text += "nothing was judged: the driver does not offer cmap_initialize\n";
  if (auto written = WriteText(text); !written) return FailWith(written.error());
  if (tried_none) return kProblem;
  return outcomes[DriverTestResult::kOtherwise] > 0 ? kFinding : kConforms;
}

}  // namespace

Command AddDriverTest(CommandLine& line) {
  auto options = std::make_shared<DriverTestOptions>();
  CommandLine& test = line.AddSubcommand(
      "driver-test", "Report what a driver for another language does not do yet");
  test.TakeProgram(options->program);
  test.AddChoice("--transport", {"shm", "socket"}, options->transport,
                 "Transport of the service (default: shm)");
  test.AddFlag("-v", options->verbose, "Show the lines of both sides for all functions");
  test.SetFooter(
      "Examples:\n"
      "  cmapsim driver-test -- python3 fixtures/drivers/driver.py\n"
      "  cmapsim check --driver='python3 fixtures/drivers/driver.py'");
  return {&test, [options] { return Run(*options); }};
}

}  // namespace tools
}  // namespace cmapsim
