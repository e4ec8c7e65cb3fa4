// The command line: subcommands and their options.
//
//   CommandLine line("what the command does", "cmapsim");
//   CommandLine& run = line.AddSubcommand("run", "run a program in a world");
//   run.AddOption("--plan", "FILE", options.plan, "faults and first keys");
//   run.AddOption("program", "PROGRAM ARG...", options.program, "the program").Required();
//   if (const auto status = line.Parse(argc, argv)) return *status;
//   if (run.parsed()) ...
//
// It uses CLI11. Only command_line.cc includes CLI11's header, because that takes seven seconds to
// compile.
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <variant>
#include <vector>

#include "sim/core/error_or.h"

namespace CLI {
class App;
class Option;
}  // namespace CLI

namespace cmapsim {
inline namespace tools {

// One option, which the command line owns.
class CommandOption {
 public:
  explicit CommandOption(CLI::Option* option) : option_(option) {}

  CommandOption& Required();
  // Its value is a number from `least` to `most`.
  CommandOption& InRange(int64_t least, int64_t most);
  CommandOption& InRealRange(double least, double most);

 private:
  friend class CommandLine;
  CLI::Option* option_;
};

class CommandLine {
 public:
  CommandLine(const std::string& description, const std::string& name);
  ~CommandLine();
  CommandLine(const CommandLine&) = delete;
  CommandLine& operator=(const CommandLine&) = delete;

  // This object owns the subcommand. If there are subcommands, the user must name one.
  CommandLine& AddSubcommand(const std::string& name, const std::string& description);

  template <typename... T>
  using AnyVariable = std::variant<std::reference_wrapper<T>...>;
  using Variable = AnyVariable<std::string, std::vector<std::string>, int, int64_t,
                               std::optional<uint64_t>, double>;
  // Parse writes the value. A name without dashes makes a positional argument.
  // `type_name` is the name of the value in the help.
  CommandOption AddOption(const std::string& name, const std::string& type_name, Variable value,
                          const std::string& help);
  // Each value needs its own option, as in `--env A=1 --env B=2`.
  void AddRepeatable(const std::string& name, const std::string& type_name,
                     std::vector<std::string>& values, const std::string& help);
  // The value is one of `words`, which the help lists.
  void AddChoice(const std::string& name, std::vector<std::string> words, Variable value,
                 const std::string& help);
  // The error of `parse` says what is wrong with the text.
  CommandOption AddParsed(const std::string& name, const std::string& type_name,
                          std::function<ErrorOr<void>(const std::string&)> parse,
                          const std::string& help);
  CommandOption AddFlag(const std::string& name, bool& value, const std::string& help);
  // --name gives `value` the text `alone`, and --name=TEXT another one.
  CommandOption AddFlag(const std::string& name, const std::string& type_name, std::string& value,
                        const std::string& alone, const std::string& help);
  // Flags that have no effect, and that older scripts may have. The help does not show them.
  void Ignore(const std::vector<std::string>& names);

  // For a subcommand: `words` gets the program and its arguments after `--`.
  void TakeProgram(std::vector<std::string>& words) { program_ = &words; }

  // For a subcommand: this option, whose value is a program or a folder, may stand without one. It
  // then gets `alone`.
  void AllowAlone(const std::string& name, const std::string& alone) { alone_ = {name, alone}; }

  // Sets the text that --version prints. Only for the command itself.
  void SetVersion(const std::string& text);
  // Sets the text of the help after the options.
  void SetFooter(const std::string& text);

  [[nodiscard]] std::string name() const;
  // `command`: the words before the name in the usage line.
  [[nodiscard]] std::string help(const std::string& command = {}) const;
  [[nodiscard]] bool parsed() const;  // whether the user named this subcommand

  // Returns an exit status if the command must end now: 0 after the help or the version, or the
  // result of `refuse` after wrong use. `refuse` reports the problem.
  [[nodiscard]] std::optional<int> Parse(
      int argc, char** argv, const std::function<int(const std::string& problem)>& refuse);

 private:
  explicit CommandLine(CLI::App* subcommand);
  // Returns how many of the arguments are left for the command itself.
  int SplitProgram(int argc, char** argv);

  std::unique_ptr<CLI::App> own_;  // null for a subcommand, whose parent owns it
  CLI::App* app_;
  std::vector<std::string>* program_ = nullptr;
  std::pair<std::string, std::string> alone_;
  std::vector<std::unique_ptr<CommandLine>> subcommands_;
};

}  // namespace tools
}  // namespace cmapsim
