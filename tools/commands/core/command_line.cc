#include "tools/commands/core/command_line.h"

#include <fmt/format.h>
#include <sys/stat.h>
#include <unistd.h>

#include <CLI/CLI.hpp>
#include <algorithm>
#include <cerrno>
#include <cstring>
#include <filesystem>
#include <iostream>
#include <map>
#include <stdexcept>
#include <string_view>
#include <utility>

#include "conformance/fixed_cases/written_plans.h"
#include "conformance/report/terminal/wrap.h"
#include "sim/core/text.h"
#include "sim/core/words.h"
#include "sim/world/corosync/build.h"
#include "tools/commands/core/command.h"
#include "tools/commands/core/options/nearest.h"
#include "tools/commands/core/output.h"

namespace cmapsim {
inline namespace tools {
namespace {

// CLI11 shows a flag with an optional value as --gdb{auto}.
class HelpFormatter : public CLI::Formatter {
 public:
  std::string make_option_name(const CLI::Option* option, bool is_positional) const override {
    const std::string name = Formatter::make_option_name(option, is_positional);
    const size_t brace = name.find('{');
    return brace == name.npos ? name : name.substr(0, brace) + "[=" + option->get_type_name() + "]";
  }
  std::string make_option_opts(const CLI::Option* option) const override {
    return option->get_fnames().empty() ? Formatter::make_option_opts(option) : "";
  }
};

// Names the unknown word, and suggests a similar one.
std::string DescribeUnexpected(const CLI::App& app) {
  const std::vector<std::string> words = app.remaining();
  if (words.empty()) return "unexpected argument";
  const std::string word = words.front().substr(0, words.front().find('='));
  if (!word.starts_with('-')) return "unexpected argument " + Quoted(word);
  const CLI::Option* const program = app.get_option_no_throw("program");
  if (program != nullptr && program->count() > 0) {
    return "unknown option " + Quoted(word) + "; put the program and its options after --, as in " +
           app.get_name() + " -- " + program->results().front() + " " + word;
  }
  std::vector<std::string> names;
  for (const CLI::Option* const option : app.get_options()) {
    if (option->get_group().empty()) continue;
    for (const std::string& name : option->get_lnames()) names.push_back("--" + name);
  }
  const std::vector<std::string_view> known(names.begin(), names.end());
  return "unknown option " + Quoted(word) + "; " + Suggestion(word, known);
}

// CLI11 would use the next argument as the value of "--clause=". Returns an error message, or an
// empty text if the argument is not of this form.
std::string DescribeEmptyOption(const CLI::App& app, std::string_view argument) {
  if (!argument.starts_with("--") || argument.find('=') != argument.size() - 1) return {};
  const std::string name(argument.substr(0, argument.size() - 1));
  const CLI::Option* const option = app.get_option_no_throw(name);
  if (option == nullptr || option->get_type_name().empty()) return {};
  return name + ": missing value after =; expected " + option->get_type_name();
}

std::string DescribeEmptyArgument(const CLI::App& app) {
  for (const CLI::Option* const option : app.get_options()) {
    if (!option->get_positional() || option->count() == 0) continue;
    if (option->results().front().empty()) return option->get_name() + " is empty";
  }
  return {};
}

std::string TextOf(int64_t number) { return std::to_string(number); }
std::string TextOf(double number) { return fmt::format("{:g}", number); }

std::vector<std::string> TextsOf(const std::vector<std::string>& texts) { return texts; }
std::vector<std::string> TextsOf(const std::string& text) {
  return text.empty() ? std::vector<std::string>() : std::vector{text};
}
std::vector<std::string> TextsOf(const auto& number) { return {fmt::to_string(number)}; }

// CLI11's own message names neither the given text nor the expected one.
template <typename Number>
CLI::Validator RangeValidator(Number least, Number most) {
  const auto check = [range = CLI::Range(least, most), least, most](const std::string& text) {
    if (range(text).empty()) return std::string();
    return Quoted(text) + " is invalid; expected a number from " + TextOf(least) + " to " +
           TextOf(most);
  };
  return {check, ""};
}

// Empty: the path exists, or it is an example that the command finds from any directory.
std::string WhyPathIsMissing(const std::string& path, OptionType::Reads reads) {
  struct stat status = {};
  if (stat(path.c_str(), &status) == 0) {
    const bool fits = reads != OptionType::kDirectories || S_ISDIR(status.st_mode);
    return fits ? "" : std::strerror(ENOTDIR);
  }
  if (errno != ENOENT && errno != ENOTDIR) return {};
  const std::string why = std::strerror(errno);
  if (reads == OptionType::kOnePath && (path == "-" || ReadPlanFile(path))) return {};
  return why + NearestPathHint(path);
}

}  // namespace

CommandOption& CommandOption::OmitFromRerunCommand() {
  is_repeated_ = false;
  return *this;
}

CommandOption& CommandOption::Required() {
  option_->required();
  return *this;
}

// The help does not show validators. So the help text gives the range.

CommandOption& CommandOption::InRange(int64_t least, int64_t most) {
  option_->check(RangeValidator(least, most));
  return *this;
}

CommandOption& CommandOption::InRealRange(double least, double most) {
  option_->check(RangeValidator(least, most));
  return *this;
}

CommandLine::CommandLine(const std::string& description, const std::string& name)
    : own_(std::make_unique<CLI::App>(description, name)), app_(own_.get()) {
  app_->formatter(std::make_shared<HelpFormatter>());
}

CommandLine::CommandLine(CLI::App* subcommand) : app_(subcommand) {}

CommandLine::~CommandLine() = default;

CommandLine& CommandLine::AddSubcommand(const std::string& name, const std::string& description) {
  app_->require_subcommand(1);
  subcommands_.push_back(
      std::unique_ptr<CommandLine>(new CommandLine(app_->add_subcommand(name, description))));
  return *subcommands_.back();
}

CommandOption& CommandLine::RegisterOption(CLI::Option* option, OptionType type,
                                           std::function<std::vector<std::string>()> values) {
  CommandOption& kept = options_.emplace_back(option);
  option->type_name(type.name);
  kept.kind_ = type.kind;
  kept.reads_ = type.reads;
  kept.forms_ = adding_;
  kept.defaults_ = values();
  kept.values_ = std::move(values);
  return kept;
}

CommandOption& CommandLine::AddOption(const std::string& name, OptionType type, Variable value,
                                      const std::string& help) {
  const auto add = [&](auto each) { return app_->add_option(name, each.get(), help); };
  CommandOption& option = RegisterOption(std::visit(add, value), type, [value] {
    return std::visit(
        [](auto each) {
          if constexpr (std::is_same_v<typename decltype(each)::type, std::optional<uint64_t>>) {
            return each.get() ? TextsOf(*each.get()) : std::vector<std::string>();
          } else {
            return TextsOf(each.get());
          }
        },
        value);
  });
  option.variable_ = std::visit([](auto each) -> const void* { return &each.get(); }, value);
  return option;
}

void CommandLine::AddRepeatable(const std::string& name, OptionType type,
                                std::vector<std::string>& values, const std::string& help) {
  AddOption(name, type, values, help).option_->type_size(1)->allow_extra_args(false);
}

CommandOption& CommandLine::AddChoice(const std::string& name, std::vector<std::string> words,
                                      Variable value, const std::string& help) {
  // List the allowed words as the type's name, because the help does not show validators.
  CommandOption& option =
      AddOption(name, fmt::to_string(fmt::join(words, "|")).c_str(), value, help);
  option.option_->check(CLI::Validator(
      [words = std::move(words)](const std::string& text) {
        const std::vector<std::string_view> known(words.begin(), words.end());
        if (std::find(known.begin(), known.end(), text) != known.end()) return std::string();
        return Quoted(text) + " is unknown; " + Suggestion(text, known);
      },
      ""));
  return option;
}

CommandOption& CommandLine::AddParsed(const std::string& name, OptionType type,
                                      std::function<ErrorOr<void>(const std::string&)> parse,
                                      const std::function<std::string()>& print,
                                      const std::string& help) {
  const auto take = [name, parse = std::move(parse)](const std::string& text) {
    if (const auto parsed = parse(text); !parsed) {
      throw CLI::ValidationError(name, parsed.error());
    }
  };
  return RegisterOption(app_->add_option_function<std::string>(name, take, help), type,
                        [print] { return TextsOf(print()); });
}

CommandOption& CommandLine::AddFlag(const std::string& name, bool& value, const std::string& help) {
  return RegisterOption(app_->add_flag(name, value, help), "",
                        [&value] { return std::vector<std::string>(value ? 1 : 0); });
}

CommandOption& CommandLine::AddFlag(const std::string& name, OptionType type, std::string& value,
                                    const std::string& alone, const std::string& help) {
  return RegisterOption(app_->add_flag(name + "{" + alone + "}", value, help), type,
                        [&value] { return TextsOf(value); });
}

void CommandLine::LetLastValueWin() {
  for (const CommandOption& one : options_) {
    if (one.option_->get_expected_max() == 1) one.option_->take_last();
  }
}

void CommandLine::SetForms(CommandForms forms) {
  forms_ = std::move(forms);
  if (forms_.with_cluster == 0) return;
  AddFlag("--cluster", has_cluster_,
          forms_.of_clusters + "; `cmapsim help " + name() +
              " --cluster` lists the options of this mode");
}

void CommandLine::AlsoFor(unsigned forms, const std::vector<std::string>& names) {
  for (CommandOption& option : options_) {
    if (std::ranges::count(names, option.option_->get_name()) != 0) option.forms_ |= forms;
  }
}

unsigned CommandLine::form() const {
  if (has_cluster_) return forms_.with_cluster;
  const bool has_program = program_ != nullptr && !program_->empty();
  return has_program && forms_.with_program != 0 ? forms_.with_program : forms_.usual;
}

std::vector<GivenOption> CommandLine::Given() const {
  std::vector<GivenOption> given;
  for (const CommandOption& one : options_) {
    if (!one.is_repeated_ || (one.forms_ & form()) == 0 || one.values_() == one.defaults_) continue;
    const CLI::Option& option = *one.option_;
    for (const std::string& value : one.values_()) {
      std::error_code error;
      const bool is_missing =
          one.kind_ == OptionType::kPath && !std::filesystem::exists(value, error);
      given.push_back({option.get_lnames().empty() ? "" : "--" + option.get_lnames().front(), value,
                       value.empty() && option.get_expected_max() == 0,
                       is_missing ? OptionType::kText : one.kind_});
    }
  }
  std::ranges::stable_sort(given, {}, [](const GivenOption& one) { return one.name.empty(); });
  return given;
}

std::vector<GivenOption> CommandLine::Typed() const {
  std::vector<GivenOption> typed;
  for (const CommandOption& one : options_) {
    const std::string name = one.option_->get_positional() ? "" : one.option_->get_name();
    for (const std::string& value : one.option_->results()) typed.push_back({name, value});
  }
  for (const std::string& word : app_->remaining()) typed.push_back({"", word});
  if (program_ == nullptr) return typed;
  for (const std::string& word : *program_) typed.push_back({"", word});
  return typed;
}

void CommandLine::HideOtherForms(bool of_clusters) {
  of_clusters = of_clusters && forms_.with_cluster != 0;
  const unsigned shown = of_clusters ? forms_.with_cluster : forms_.usual | forms_.with_program;
  for (const CommandOption& option : options_) {
    if ((option.forms_ & shown) == 0) option.option_->group("");
  }
  if (!of_clusters) return;
  app_->description(forms_.of_clusters)->footer("");
  app_->get_option("--cluster")
      ->description("Test a cluster (see docs/clusters/guides/cluster.md)");
}

std::string CommandLine::DescribeOtherForm() const {
  for (const CommandOption& one : options_) {
    if (one.option_->count() == 0 || (one.forms_ & form()) != 0) continue;
    if (one.option_->get_lnames().empty()) {
      return "unexpected argument " + Quoted(one.option_->results().front()) +
             "; put the program after --, and pass its plan with --plan";
    }
    const std::string option = "--" + one.option_->get_lnames().front();
    if (has_cluster_) return option + " cannot be used with --cluster";
    if ((one.forms_ & forms_.with_program) != 0)
      return option + " can be used only with a program; add -- PROGRAM";
    if ((one.forms_ & forms_.usual) != 0)
      return option + " can be used only with plans, not with a program";
    return option + " can be used only with clusters; add --cluster";
  }
  return {};
}

OptionRule& CommandLine::Needs(OptionRule::Terms options, OptionRule::Terms one_of,
                               std::string_view reason) {
  rules_.push_back({std::move(options), /*needs=*/true, std::move(one_of), reason, adding_});
  return rules_.back();
}

OptionRule& CommandLine::Excludes(OptionRule::Terms options, OptionRule::Terms others,
                                  std::string_view reason) {
  rules_.push_back({std::move(options), /*needs=*/false, std::move(others), reason, adding_});
  return rules_.back();
}

const CommandOption* CommandLine::OptionOf(std::string_view term) const {
  const std::string name(term.substr(0, term.find('=')));
  const auto found = std::ranges::find_if(
      options_, [&](const CommandOption& one) { return one.option_->check_name(name); });
  return found == options_.end() ? nullptr : &*found;
}

bool CommandLine::IsFact(std::string_view term) const {
  return !term.starts_with('-') && OptionOf(term) == nullptr;
}

std::string CommandLine::TypeOf(std::string_view term) const {
  const CommandOption* const option = OptionOf(term);
  return option == nullptr ? "" : option->option_->get_type_name();
}

bool CommandLine::TermHolds(std::string_view term, const std::vector<CommandFact>& facts,
                            bool by_default) const {
  if (term == kWithProgram) return program_ != nullptr && !program_->empty();
  if (const auto fact = std::ranges::find(facts, term, &CommandFact::term); fact != facts.end())
    return fact->holds;
  const CommandOption* const option = OptionOf(term);
  if (option == nullptr)
    throw std::logic_error("an option rule refers to the unknown option " + std::string(term));
  const size_t equals = term.find('=');
  if (equals == term.npos) return option->parsed_ != option->defaults_;
  return (by_default || option->option_->count() > 0) &&
         std::ranges::count(option->parsed_, term.substr(equals + 1)) > 0;
}

std::vector<std::string> CommandLine::DescribeRuleViolations(
    const OptionRule& rule, const std::vector<CommandFact>& facts) const {
  if ((rule.forms & form()) == 0) return {};
  const auto other = std::ranges::find_if(rule.others, [&](std::string_view term) {
    return TermHolds(term, facts, /*by_default=*/true);
  });
  if (rule.needs == (other != rule.others.end())) return {};
  // Name a positional argument as the help does, for example PLAN.
  const auto name_of = [this](std::string_view term) {
    return term.starts_with('-') || IsFact(term) ? std::string(term) : TypeOf(term);
  };
  std::vector<std::string> names;
  for (const std::string_view term : rule.needs ? rule.others : OptionRule::Terms{*other})
    names.push_back(name_of(term));
  const char* const refusal = rule.needs ? "needs" : "cannot be used with";
  const char* const note = rule.needs ? "has no effect without" : "has no effect with";
  std::vector<std::string> messages;
  for (const std::string_view term : rule.options) {
    if (!TermHolds(term, facts, /*by_default=*/false)) continue;
    messages.push_back(fmt::format("{} {} {}: {}", name_of(term), rule.is_note ? note : refusal,
                                   fmt::join(names, " or "), rule.reason));
  }
  return messages;
}

ErrorOr<void> CommandLine::CheckRules(const std::vector<CommandFact>& facts) const {
  std::vector<std::string> notes;
  for (const OptionRule& rule : rules_) {
    OptionRule::Terms named = rule.options;
    named.insert(named.end(), rule.others.begin(), rule.others.end());
    std::erase_if(named, [this](std::string_view term) { return !IsFact(term); });
    const auto is_given = [&](std::string_view term) {
      return std::ranges::count(facts, term, &CommandFact::term) > 0;
    };
    if (named.empty() != facts.empty() || !std::ranges::all_of(named, is_given)) continue;
    for (std::string& message : DescribeRuleViolations(rule, facts)) {
      if (!rule.is_note) return Error(std::move(message));
      notes.push_back(std::move(message));
    }
  }
  for (const std::string& note : notes) Inform(g_speaker + (": note: " + note));
  return {};
}

ErrorOr<void> CommandLine::CheckAliasesAgree() const {
  std::map<const void*, const CLI::Option*> given;
  for (const CommandOption& one : options_) {
    if (one.variable_ == nullptr || one.option_->count() == 0) continue;
    const CLI::Option* const first = given.emplace(one.variable_, one.option_).first->second;
    if (first->results() == one.option_->results()) continue;
    return Error(fmt::format("--{} is an alias for --{}; use only one of them",
                             one.option_->get_single_name(), first->get_single_name()));
  }
  return {};
}

ErrorOr<void> CommandLine::CheckInputs() const {
  for (const CommandOption& one : options_) {
    const OptionType::Reads reads = one.reads_;
    if (reads == OptionType::kNothing || one.option_->count() == 0) continue;
    const std::string name = one.option_->get_name();
    for (const std::string& value : one.parsed_) {
      if (reads == OptionType::kBuild && value == kMachinesCorosync) continue;
      for (const std::string_view path :
           SplitAt(value, reads == OptionType::kDirectories ? ':' : 0)) {
        const std::string why = path.empty() ? "" : WhyPathIsMissing(std::string(path), reads);
        if (why.empty()) continue;
        return Error(fmt::format("{}{}{}: {}", name, name.starts_with('-') ? '=' : ' ', path, why));
      }
    }
  }
  return {};
}

ErrorOr<void> CommandLine::CheckParsedOptions() {
  for (CommandOption& option : options_) option.parsed_ = option.values_();
  return CheckAliasesAgree().and_then([this] { return CheckRules({}); }).and_then([this] {
    return CheckInputs();
  });
}

void CommandLine::AddValueToLoneOption(std::vector<std::string>& words) const {
  const auto& [option, alone] = alone_;
  for (size_t i = 2; i < words.size() && !option.empty(); ++i) {
    if (words[i] != option) continue;
    const std::string next = i + 1 < words.size() ? words[i + 1] : "";
    const bool has_value =
        next == alone || (access(next.c_str(), X_OK) == 0 && !next.ends_with(".yaml"));
    words[i] += "=" + (has_value ? next : alone);
    if (has_value) words.erase(words.begin() + static_cast<ptrdiff_t>(i) + 1);
  }
}

void CommandLine::SetVersion(const std::string& text) {
  app_->set_version_flag("--version", text, "Print the version and exit");
}

void CommandLine::SetFooter(const std::string& text) { app_->footer(text); }

std::string CommandLine::help(const std::string& command, bool of_clusters) {
  HideOtherForms(of_clusters);
  return app_->help(command);
}

std::string CommandLine::name() const { return app_->get_name(); }

bool CommandLine::parsed() const { return app_->parsed(); }

int CommandLine::SplitProgram(int argc, char** argv) {
  for (const auto& subcommand : subcommands_) {
    if (argc < 2 || subcommand->program_ == nullptr || subcommand->name() != argv[1]) continue;
    for (int i = 2; i < argc; ++i) {
      if (std::string_view(argv[i]) != "--") continue;
      subcommand->program_->assign(argv + i + 1, argv + argc);
      return i;
    }
  }
  return argc;
}

std::optional<int> CommandLine::Parse(
    int argc, char** argv, const std::function<int(const std::string& problem)>& refuse) {
  std::vector<std::string> words(argv, argv + SplitProgram(argc, argv));
  CommandLine* named = this;
  for (const auto& subcommand : subcommands_) {
    if (argc >= 2 && subcommand->name() == argv[1]) named = subcommand.get();
  }
  named->AddValueToLoneOption(words);
  // The other words are parsed even then, so that Typed has them.
  std::string empty_option;
  std::vector<const char*> pointers;
  for (const std::string& word : words) {
    const std::string problem = DescribeEmptyOption(*named->app_, word);
    if (problem.empty()) pointers.push_back(word.c_str());
    if (empty_option.empty()) empty_option = problem;
  }
  try {
    app_->parse(static_cast<int>(pointers.size()), pointers.data());
  } catch (const CLI::CallForHelp&) {
    named->HideOtherForms(named->has_cluster_);
    std::cout << WrapLines(app_->help(), OutputWidth());
    return 0;
  } catch (const CLI::CallForVersion& e) {
    std::cout << e.what() << '\n';
    return 0;
  } catch (const CLI::ExtrasError&) {
    named->HideOtherForms(named->has_cluster_);
    return refuse(empty_option.empty() ? DescribeUnexpected(*named->app_) : empty_option);
  } catch (const CLI::ParseError& e) {
    if (!empty_option.empty()) return refuse(empty_option);
    // If an unknown option stands in place of the subcommand, name that option in the message.
    const bool unknown = argc > 1 && argv[1][0] == '-' && !app_->remaining().empty();
    return refuse(unknown ? DescribeUnexpected(*app_) : e.what());
  }
  // A cluster has no program, so `--` only ends the options.
  if (named->has_cluster_ && named->program_ != nullptr && !named->program_->empty()) {
    CLI::Option* const plan = named->app_->get_option("file");
    plan->add_result(std::exchange(*named->program_, {}));
    plan->run_callback();
  }
  for (const std::string& problem :
       {empty_option, DescribeEmptyArgument(*named->app_), named->DescribeOtherForm()}) {
    if (!problem.empty()) return refuse(problem);
  }
  const auto usable = named->CheckParsedOptions();
  if (usable) return std::nullopt;
  if (!named->fail_) return refuse(usable.error());
  if (named->before_failure_) named->before_failure_();
  return named->fail_(usable.error());
}

}  // namespace tools
}  // namespace cmapsim
