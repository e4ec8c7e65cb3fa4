#include "tools/commands/command_line.h"

#include <fmt/format.h>
#include <unistd.h>

#include <CLI/CLI.hpp>
#include <algorithm>
#include <iostream>
#include <string_view>
#include <utility>

#include "conformance/report/terminal/wrap.h"
#include "sim/core/words.h"
#include "tools/commands/output.h"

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
  if (words.empty()) return "an argument was not expected";
  const std::string word = words.front().substr(0, words.front().find('='));
  if (!word.starts_with('-')) return "unexpected argument " + Quoted(word);
  const CLI::Option* const program = app.get_option_no_throw("program");
  if (program != nullptr && program->count() > 0) {
    return "unknown option " + Quoted(word) + "; options of the program go after --, as in " +
           app.get_name() + " -- " + program->results().front() + " " + word;
  }
  std::vector<std::string> names;
  for (const CLI::Option* const option : app.get_options()) {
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
  return name + ": there is no value after =; expected " + option->get_type_name();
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

// CLI11's own message names neither the given text nor the expected one.
template <typename Number>
CLI::Validator Between(Number least, Number most) {
  const auto check = [range = CLI::Range(least, most), least, most](const std::string& text) {
    if (range(text).empty()) return std::string();
    return Quoted(text) + " is invalid; expected a number from " + TextOf(least) + " to " +
           TextOf(most);
  };
  return {check, ""};
}

}  // namespace

CommandOption& CommandOption::Required() {
  option_->required();
  return *this;
}

// The help does not show validators. So the help text gives the range.

CommandOption& CommandOption::InRange(int64_t least, int64_t most) {
  option_->check(Between(least, most));
  return *this;
}

CommandOption& CommandOption::InRealRange(double least, double most) {
  option_->check(Between(least, most));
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

CommandOption CommandLine::AddOption(const std::string& name, const std::string& type_name,
                                     Variable value, const std::string& help) {
  const auto add = [&](auto each) { return app_->add_option(name, each.get(), help); };
  return CommandOption(std::visit(add, value)->type_name(type_name));
}

void CommandLine::AddRepeatable(const std::string& name, const std::string& type_name,
                                std::vector<std::string>& values, const std::string& help) {
  AddOption(name, type_name, values, help).option_->type_size(1)->allow_extra_args(false);
}

void CommandLine::AddChoice(const std::string& name, std::vector<std::string> words, Variable value,
                            const std::string& help) {
  // The help does not show validators. So the type's name lists the words.
  CLI::Option* const option =
      AddOption(name, fmt::to_string(fmt::join(words, "|")), value, help).option_;
  option->check(CLI::Validator(
      [words = std::move(words)](const std::string& text) {
        const std::vector<std::string_view> known(words.begin(), words.end());
        if (std::find(known.begin(), known.end(), text) != known.end()) return std::string();
        return Quoted(text) + " is unknown; " + Suggestion(text, known);
      },
      ""));
}

CommandOption CommandLine::AddParsed(const std::string& name, const std::string& type_name,
                                     std::function<ErrorOr<void>(const std::string&)> parse,
                                     const std::string& help) {
  const auto take = [name, parse = std::move(parse)](const std::string& text) {
    if (const auto parsed = parse(text); !parsed) {
      throw CLI::ValidationError(name, parsed.error());
    }
  };
  return CommandOption(
      app_->add_option_function<std::string>(name, take, help)->type_name(type_name));
}

CommandOption CommandLine::AddFlag(const std::string& name, bool& value, const std::string& help) {
  return CommandOption(app_->add_flag(name, value, help));
}

CommandOption CommandLine::AddFlag(const std::string& name, const std::string& type_name,
                                   std::string& value, const std::string& alone,
                                   const std::string& help) {
  return CommandOption(app_->add_flag(name + "{" + alone + "}", value, help)->type_name(type_name));
}

void CommandLine::Ignore(const std::vector<std::string>& names) {
  for (const std::string& name : names) app_->add_flag(name)->group("");
}

void CommandLine::SetVersion(const std::string& text) {
  app_->set_version_flag("--version", text, "Print the version and exit");
}

void CommandLine::SetFooter(const std::string& text) { app_->footer(text); }

std::string CommandLine::help(const std::string& command) const { return app_->help(command); }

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
  const int own_arguments = SplitProgram(argc, argv);
  std::vector<const char*> words(argv, argv + own_arguments);
  std::string completed;
  for (const auto& subcommand : subcommands_) {
    if (argc < 2 || subcommand->name() != argv[1]) continue;
    const auto& [option, alone] = subcommand->alone_;
    completed.assign(option).append("=").append(alone);
    for (int i = 2; i < own_arguments; ++i) {
      const bool has_value = i + 1 < own_arguments && access(argv[i + 1], X_OK) == 0 &&
                             !std::string_view(argv[i + 1]).ends_with(".yaml");
      if (!option.empty() && option == argv[i] && !has_value) {
        words[static_cast<size_t>(i)] = completed.c_str();
        continue;
      }
      const std::string problem = DescribeEmptyOption(*subcommand->app_, argv[i]);
      if (!problem.empty()) return refuse(problem);
    }
  }
  try {
    app_->parse(own_arguments, words.data());
  } catch (const CLI::CallForHelp&) {
    std::cout << WrapLines(app_->help(), OutputWidth());
    return 0;
  } catch (const CLI::CallForVersion& e) {
    std::cout << e.what() << '\n';
    return 0;
  } catch (const CLI::ExtrasError&) {
    for (const auto& subcommand : subcommands_) {
      if (subcommand->parsed()) return refuse(DescribeUnexpected(*subcommand->app_));
    }
    return refuse(DescribeUnexpected(*app_));
  } catch (const CLI::ParseError& e) {
    // An option stands where the subcommand should be.
    const bool unknown = argc > 1 && argv[1][0] == '-' && !app_->remaining().empty();
    return refuse(unknown ? DescribeUnexpected(*app_) : e.what());
  }
  for (const auto& subcommand : subcommands_) {
    if (!subcommand->parsed()) continue;
    const std::string problem = DescribeEmptyArgument(*subcommand->app_);
    if (!problem.empty()) return refuse(problem);
  }
  return std::nullopt;
}

}  // namespace tools
}  // namespace cmapsim
