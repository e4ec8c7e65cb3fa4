#include "tools/commands/core/start/command_main.h"

#include <algorithm>
#include <cstdlib>
#include <exception>
#include <filesystem>
#include <memory>
#include <string>
#include <string_view>
#include <system_error>
#include <vector>

#include "conformance/targets/replay_command.h"
#include "sim/core/machine/runfiles.h"
#include "sim/core/process/process.h"
#include "sim/core/words.h"
#include "tools/commands/core/command_line.h"
#include "tools/commands/core/command_start.h"
#include "tools/commands/core/exit_status.h"
#include "tools/commands/core/interrupt.h"
#include "tools/commands/core/output.h"
#include "tools/commands/core/search/old_results.h"
#include "tools/commands/core/start/bazel_variables.h"
#include "tools/commands/core/target/own_command.h"
#include "tools/commands/core/version.h"

namespace cmapsim {
inline namespace tools {
namespace {

constexpr const char* kUses =
    "cmapsim: a deterministic simulator of corosync's CMAP service, and a conformance harness for\n"
    "libcmap, CMAP daemons and client programs\n\n"
    "Main uses:\n"
    "  cmap_test                       Test a libcmap with GoogleTest, directly or in Bazel\n"
    "  cmapsim check --corosync=BUILD  Check a build of corosync against its manual pages\n"
    "  make CC=cmapsim-cc              Turn an unmodified client program into a fuzzer\n\n"
    "The manual has a tutorial for each use. Start at\n";

constexpr const char* kFooter =
    "Exit status:\n"
    "  0  success: the tested software conforms, or no defect was found\n"
    "  1  a defect was found, or an expected failure did not occur\n"
    "  2  a usage error, a bad plan, a missing dependency, a problem with this machine,\n"
    "     or an inconclusive result (too little evidence, or a flaky failure)\n"
    "  125  replaces 2 if --bisect is given\n"
    "  130  interrupted by Ctrl-C; partial results are saved, as they are after SIGTERM\n\n"
    "Examples:\n"
    "  cmapsim check --service=sim --cases=300\n"
    "  cmapsim run -- corosync-cmapctl\n"
    "  cmapsim help check";

// An installation has the command in PREFIX/lib/cmapsim/tools.
std::string LocationOfManual() {
  const std::string place = "share/doc/cmapsim/docs/README.md";
  const auto found = FindShippedFile("../../" + place);
  if (!found) return place + " under the installation prefix,\nor docs/README.md in a clone";
  std::error_code error;
  return std::filesystem::canonical(*found, error).string();
}

const Command* FindCommand(const std::vector<Command>& commands, const std::string& name) {
  const auto found =
      std::ranges::find(commands, name, [](const Command& one) { return one.line->name(); });
  return found == commands.end() ? nullptr : &*found;
}

int RefuseCommand(const std::vector<Command>& commands, const std::string& word) {
  std::vector<std::string> names;
  names.reserve(commands.size());
  for (const Command& command : commands) names.push_back(command.line->name());
  const std::vector<std::string_view> known(names.begin(), names.end());
  if (word.empty()) return FailWith("missing command; expected one of " + JoinWords(known));
  return FailWith("unknown command " + Quoted(word) + "; " + Suggestion(word, known));
}

int RefuseWithHelpHint(const std::string& problem) {
  return FailWith(problem + "\nRun `cmapsim help` or `cmapsim help COMMAND` for usage.");
}

// `commands` and `overview`, the help of the whole command, are complete when the line is parsed:
// from then on CLI11 gives the parsed subcommand's help for the whole.
Command AddHelp(CommandLine& line, const std::vector<Command>& commands,
                const std::string& overview) {
  auto word = std::make_shared<std::string>();
  CommandLine& help = line.AddSubcommand("help", "Print this help, or the help of a command");
  help.AddOption("command", "COMMAND", *word, "Command to describe");
  auto of_clusters = std::make_shared<bool>();
  help.AddFlag("--cluster", *of_clusters,
               "List the options that the command accepts with --cluster");
  return {&help, [&commands, &overview, word, of_clusters] {
            const Command* command = FindCommand(commands, *word);
            if (command == nullptr && !word->empty()) return RefuseCommand(commands, *word);
            if (*of_clusters && *word != "cluster" &&
                (command == nullptr || command->line->forms().with_cluster == 0))
              return FailWith(
                  "--cluster needs a command that supports clusters, as in: help fuzz --cluster");
            const std::string text =
                command == nullptr ? overview : command->line->help("cmapsim", *of_clusters);
            if (auto written = WriteText(text); !written) return FailWith(written.error());
            return kConforms;
          }};
}

// Returns the word by which printed commands call cmapsim. In a Bazel test that is the plain name,
// because the test's directory is gone when people read its output.
std::string CommandWord(const std::string& argv0) {
  const auto bazel = ReadBazelTest([](const char* name) { return std::getenv(name); });
  if (!bazel || !bazel->tmpdir.empty()) return "cmapsim";
  return ShellWordForCommand(argv0, OwnVariable("PATH"));
}

int Main(int argc, char** argv, AddCommandsFn add_commands) {
  SurviveSigpipe();
  StartCommand(argc > 0 ? argv[0] : "");
  OwnCommand() = CommandWord(argc > 0 ? argv[0] : "");
  const std::vector<std::string> arguments = WithShippedExamples({argv, argv + argc});
  std::vector<char*> pointers = Pointers(arguments);
  argv = pointers.data();
  CommandLine line(kUses + LocationOfManual() + "\n", "cmapsim");
  line.SetVersion("cmapsim " + std::string(kVersion));
  const std::string findings =
      FindingsDirectory([](const char* name) { return std::getenv(name); });
  const std::string word = argc > 1 ? argv[1] : "";
  std::vector<Command> commands = add_commands(line, findings, word);
  const bool named = FindCommand(commands, word) != nullptr;
  std::string overview;
  if (!named) commands.push_back(AddHelp(line, commands, overview));
  line.SetFooter(kFooter);  // set it last, or the subcommands would inherit it
  if (!named) overview = line.help();
  // Refuse an unknown command here, because CLI11 would say only that a command is required.
  if (!word.starts_with("-") && FindCommand(commands, word) == nullptr)
    return RefuseCommand(commands, word);
  const auto remove_old_results = [&] {
    if (const Command* const command = FindCommand(commands, word))
      RemoveOldResults(*command->line);
  };
  const auto refuse = [&](const std::string& problem) {
    remove_old_results();
    return RefuseWithHelpHint(problem);
  };
  for (const Command& command : commands) command.line->BeforeFailure(remove_old_results);
  if (const auto status = line.Parse(argc, argv, refuse)) return StatusAfterOutput(*status);
  remove_old_results();
  for (const Command& command : commands) {
    if (command.line->parsed()) return ExitStatusOf(StatusAfterOutput(command.run()));
  }
  return kProblem;
}

}  // namespace

int RunCommandLine(int argc, char** argv, AddCommandsFn add_commands) {
  try {
    return Main(argc, argv, add_commands);
  } catch (const std::exception& e) {
    return FailWith(std::string("internal error: ") + e.what() +
                    "; please report this bug in cmapsim, and include the command line");
  } catch (...) {
    return FailWith(
        "internal error; please report this bug in cmapsim, and include the command line");
  }
}

}  // namespace tools
}  // namespace cmapsim
