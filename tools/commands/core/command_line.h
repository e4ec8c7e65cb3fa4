// The command line: subcommands and their options.
//
//   CommandLine line("what the command does", "cmapsim");
//   CommandLine& run = line.AddSubcommand("run", "run a program in a world");
//   run.AddOption("--plan", takes::kFile, options.plan, "faults and first keys");
//   run.AddOption("program", "PROGRAM ARG...", options.program, "the program").Required();
//   run.Needs({"--nth"}, {"--trace"}, "it numbers the calls in a trace");
//   if (const auto status = line.Parse(argc, argv)) return *status;
//   if (run.parsed()) ...
//
// It uses CLI11. Only command_line.cc includes CLI11's header, because that takes seven seconds to
// compile.
#pragma once

#include <cstdint>
#include <deque>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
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

// The ways to call a subcommand (*forms*), each with its own options: plain, with `-- PROGRAM`, and
// with --cluster. Each form is one bit (search/search_options.h); 0: there is no such form.
struct CommandForms {
  unsigned usual = ~0U;
  unsigned with_program = 0;     // behind `--`
  unsigned with_cluster = 0;     // with the flag --cluster
  std::string of_clusters = {};  // what the command does then

  [[nodiscard]] unsigned all() const { return usual | with_program | with_cluster; }
};

// The type of an option's value: its name in the help, and whether it is a path that must exist.
struct OptionType {
  enum Kind : uint8_t { kText, kPath, kShellCommand };
  // Parse refuses a path that the command reads, if it does not exist.
  enum Reads : uint8_t {
    kNothing,
    kOnePath,
    kBuild,        // or the word for the machine's corosync
    kDirectories,  // with colons between them
  };

  // NOLINTNEXTLINE(google-explicit-constructor): most values are only text.
  constexpr OptionType(const char* word, Kind of = kText, Reads what = kNothing)
      : name(word), kind(of), reads(what) {}

  const char* name;  // in the help
  Kind kind;
  Reads reads;
};
namespace takes {
inline constexpr OptionType kBuild("BUILD", OptionType::kPath, OptionType::kBuild);
inline constexpr OptionType kDaemon("PATH", OptionType::kPath, OptionType::kBuild);
inline constexpr OptionType kDirectory("DIR", OptionType::kPath);
inline constexpr OptionType kFile("FILE", OptionType::kPath);
inline constexpr OptionType kInputDirectory("DIR", OptionType::kPath, OptionType::kOnePath);
inline constexpr OptionType kInputFile("FILE", OptionType::kPath, OptionType::kOnePath);
inline constexpr OptionType kInputPath("PATH", OptionType::kPath, OptionType::kOnePath);
inline constexpr OptionType kLibraryDirectory("DIR", OptionType::kPath, OptionType::kDirectories);
inline constexpr OptionType kPath("PATH", OptionType::kPath);
inline constexpr OptionType kPlan("PLAN", OptionType::kPath, OptionType::kOnePath);
inline constexpr OptionType kPlanOrFiles("PLAN|FILE...", OptionType::kPath, OptionType::kOnePath);
inline constexpr OptionType kResults("RESULT.json...", OptionType::kPath, OptionType::kOnePath);
inline constexpr OptionType kCommand("COMMAND", OptionType::kShellCommand);
}  // namespace takes

// An option whose variable differs from its default.
struct GivenOption {
  std::string name;  // empty: a positional argument
  std::string value;
  bool is_flag = false;
  OptionType::Kind kind = OptionType::kText;  // a path that does not exist counts as text
};

// A rule about which options go together: each of `options` needs one of `others`, or excludes all
// of them. A term is one of these:
//
//   "--trace", "-v", "plan"   an option or an argument, with another value than its default
//   "--service=sim"           an option with this value; among `others` also by default
//   kWithProgram              a program after --
//   "a test program"          any other words: a fact that the command gives to CheckRules
struct OptionRule {
  using Terms = std::vector<std::string_view>;

  Terms options;
  bool needs = false;
  Terms others;
  std::string_view reason;
  unsigned forms = ~0U;
  bool is_note = false;

  // The command goes on after a note that the option has no effect. This is only for what the
  // manual allows, or what the commands that cmapsim prints or ships may contain.
  void OnlyNote() { is_note = true; }
};
// The term of an OptionRule for a program after `--`.
inline constexpr std::string_view kWithProgram = "-- PROGRAM";

// A condition that an OptionRule names, and whether it holds. A command learns that only from its
// files, or from several options together.
struct CommandFact {
  std::string_view term;
  bool holds = false;
};

// One option, which the command line owns.
class CommandOption {
 public:
  explicit CommandOption(CLI::Option* option) : option_(option) {}

  // It does not change what the command finds, so CommandLine::Given leaves it out.
  CommandOption& OmitFromRerunCommand();
  CommandOption& Required();
  // Its value is a number from `least` to `most`.
  CommandOption& InRange(int64_t least, int64_t most);
  CommandOption& InRealRange(double least, double most);

 private:
  friend class CommandLine;
  CLI::Option* option_;
  OptionType::Kind kind_ = OptionType::kText;
  OptionType::Reads reads_ = OptionType::kNothing;
  const void* variable_ = nullptr;  // another name of the option has the same
  unsigned forms_ = ~0U;
  bool is_repeated_ = true;
  std::function<std::vector<std::string>()> values_;
  std::vector<std::string> defaults_;
  std::vector<std::string> parsed_;  // the values before the command changes them
};

// The parser of a command or of one subcommand, with its options and their rules.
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
  // Parse writes the value. A name without dashes makes a positional argument. From version 2.4 on,
  // CLI11 refuses one that has the name of an option, such as `plan` beside `--plan`.
  CommandOption& AddOption(const std::string& name, OptionType type, Variable value,
                           const std::string& help);
  // Each value needs its own option, as in `--env A=1 --env B=2`.
  void AddRepeatable(const std::string& name, OptionType type, std::vector<std::string>& values,
                     const std::string& help);
  // The value is one of `words`, which the help lists.
  CommandOption& AddChoice(const std::string& name, std::vector<std::string> words, Variable value,
                           const std::string& help);
  // The error of `parse` says what is wrong with the text. `print` gives the value's text.
  CommandOption& AddParsed(const std::string& name, OptionType type,
                           std::function<ErrorOr<void>(const std::string&)> parse,
                           const std::function<std::string()>& print, const std::string& help);
  CommandOption& AddFlag(const std::string& name, bool& value, const std::string& help);
  // --name gives `value` the text `alone`, and --name=TEXT another one.
  CommandOption& AddFlag(const std::string& name, OptionType type, std::string& value,
                         const std::string& alone, const std::string& help);

  // If one of the options that were added so far is given twice, the last value counts.
  void LetLastValueWin();

  // Adds --cluster if the command has such a form. Parse refuses the options of other forms.
  void SetForms(CommandForms forms);
  // The options that are added from now on are only for these forms.
  void OnlyFor(unsigned forms) { adding_ = forms; }
  void AlsoFor(unsigned forms, const std::vector<std::string>& names);
  [[nodiscard]] const CommandForms& forms() const { return forms_; }
  // After Parse: the one that the user has chosen.
  [[nodiscard]] unsigned form() const;
  // The options that repeat the command, with the present values of their variables.
  [[nodiscard]] std::vector<GivenOption> Given() const;

  // After Parse, even one that has failed: each value on the command line, with the name of its
  // option. Arguments, unknown words and the words of a program have no name.
  [[nodiscard]] std::vector<GivenOption> Typed() const;

  // Rules for the forms of OnlyFor. Their texts must outlive the line. Parse checks the rules that
  // name no fact, in this order.
  OptionRule& Needs(OptionRule::Terms options, OptionRule::Terms one_of, std::string_view reason);
  OptionRule& Excludes(OptionRule::Terms options, OptionRule::Terms others,
                       std::string_view reason);
  // After Parse: checks the rules that name some of these facts and no others. Prints the notes.
  [[nodiscard]] ErrorOr<void> CheckRules(const std::vector<CommandFact>& facts) const;
  [[nodiscard]] const std::deque<OptionRule>& rules() const { return rules_; }
  // One message for each option that breaks the rule.
  [[nodiscard]] std::vector<std::string> DescribeRuleViolations(
      const OptionRule& rule, const std::vector<CommandFact>& facts) const;
  [[nodiscard]] bool IsFact(std::string_view term) const;
  // What the help shows for the value of a term's option, such as FILE or shm|socket.
  [[nodiscard]] std::string TypeOf(std::string_view term) const;
  // For a subcommand: Parse calls this in place of `refuse` once it has read all options, that is,
  // for a broken rule and for a missing path.
  void SetFailure(std::function<int(const std::string& problem)> fail) { fail_ = std::move(fail); }
  void BeforeFailure(std::function<void()> prepare) { before_failure_ = std::move(prepare); }

  // For a subcommand: `words` gets the program and its arguments after `--`.
  void TakeProgram(std::vector<std::string>& words) { program_ = &words; }

  // For a subcommand: this option, whose value is a program or a directory, may stand without one.
  // It then gets `alone`.
  void AllowAlone(const std::string& name, const std::string& alone) { alone_ = {name, alone}; }

  // Sets the text that --version prints. Only for the command itself.
  void SetVersion(const std::string& text);
  // Sets the text of the help after the options.
  void SetFooter(const std::string& text);

  [[nodiscard]] std::string name() const;
  // `command`: the words before the name in the usage line.
  [[nodiscard]] std::string help(const std::string& command = {}, bool of_clusters = false);
  [[nodiscard]] bool parsed() const;  // whether the user named this subcommand

  // Returns an exit status if the command must end now: 0 after the help or the version, or the
  // result of `refuse` after wrong use. `refuse` reports the problem.
  [[nodiscard]] std::optional<int> Parse(
      int argc, char** argv, const std::function<int(const std::string& problem)>& refuse);

 private:
  explicit CommandLine(CLI::App* subcommand);
  // Returns how many of the arguments are left for the command itself.
  int SplitProgram(int argc, char** argv);
  CommandOption& RegisterOption(CLI::Option* option, OptionType type,
                                std::function<std::vector<std::string>()> values);
  // Gives the option of AllowAlone its value after "=".
  void AddValueToLoneOption(std::vector<std::string>& words) const;
  void HideOtherForms(bool of_clusters);
  [[nodiscard]] std::string DescribeOtherForm() const;
  [[nodiscard]] ErrorOr<void> CheckAliasesAgree() const;
  [[nodiscard]] ErrorOr<void> CheckInputs() const;
  [[nodiscard]] ErrorOr<void> CheckParsedOptions();
  // Null if the term names no option.
  [[nodiscard]] const CommandOption* OptionOf(std::string_view term) const;
  [[nodiscard]] bool TermHolds(std::string_view term, const std::vector<CommandFact>& facts,
                               bool by_default) const;

  std::unique_ptr<CLI::App> own_;  // null for a subcommand, whose parent owns it
  CLI::App* app_;
  std::vector<std::string>* program_ = nullptr;
  std::pair<std::string, std::string> alone_;
  CommandForms forms_;
  bool has_cluster_ = false;
  unsigned adding_ = ~0U;
  std::deque<CommandOption> options_;
  std::deque<OptionRule> rules_;
  std::function<int(const std::string& problem)> fail_;
  std::function<void()> before_failure_;
  std::vector<std::unique_ptr<CommandLine>> subcommands_;
};

}  // namespace tools
}  // namespace cmapsim
