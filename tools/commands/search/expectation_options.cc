#include "tools/commands/search/expectation_options.h"

#include "conformance/report/terminal/wrap.h"
#include "conformance/spec/yaml_fields.h"
#include "sim/core/files/read_file.h"
#include "sim/core/text.h"
#include "sim/core/words.h"
#include "sim/core/yaml_tree.h"
#include "tools/commands/core/target/own_command.h"
#include "tools/commands/search/known_ids.h"

namespace cmapsim {
inline namespace tools {
namespace {

constexpr size_t kMaxDepth = 4;
constexpr int kMaxExit = 255;

// Each returns what is wrong with the text. Empty: nothing is.
std::string WhyPatternIsInvalid(const std::string& text) {
  const auto pattern = Pattern::Parse(text);
  if (pattern) return {};
  return pattern.error() + "; expected an extended regular expression, as for grep -E";
}

std::string WhyKeyValueIsInvalid(const std::string& text) {
  const size_t equals = text.find('=');
  const bool fits = equals != std::string::npos && equals > 0 && text.find(' ') > equals;
  return fits ? "" : "expected KEY=VALUE without a space before =, such as totem.version=2";
}

std::string WhyExitStatusIsInvalid(const std::string& text) {
  const auto status = ParseNumber<int>(text);
  return status && *status >= 0 && *status <= kMaxExit ? "" : "expected a number from 0 to 255";
}

// The lists that both the file and options can give.
struct List {
  std::string_view field;
  std::string_view option;
  std::vector<std::string> ExpectationOptions::*texts;
  std::string (*problem)(const std::string& text);
};
constexpr List kLists[] = {
    {"output", "--expect-output", &ExpectationOptions::output, &WhyPatternIsInvalid},
    {"keys", "--expect-key", &ExpectationOptions::keys, &WhyKeyValueIsInvalid},
    {"exit", "--expect-exit", &ExpectationOptions::exits, &WhyExitStatusIsInvalid},
    {"ignore", "--ignore", &ExpectationOptions::ignored, &WhyPatternIsInvalid}};

void ReadList(FieldReader& fields, const List& list, ExpectationOptions& options) {
  const std::vector<std::string> texts = fields.TextsOrNone(list.field);
  for (size_t i = 0; i < texts.size(); ++i) {
    const YamlNode& node = *fields.Find(list.field);
    if (const std::string problem = list.problem(texts[i]); !problem.empty()) {
      fields.RefuseAt(node.children.empty() ? node : node.children[i],
                      Quoted(texts[i]) + ": " + problem);
    }
    (options.*list.texts).push_back(texts[i]);
  }
}

// Adds the file's expectations to the options.
ErrorOr<void> AddExpectationsOfFile(ExpectationOptions& options, GivenExpectations& given) {
  if (options.file.empty()) return {};
  const auto text = ReadFile(options.file);
  if (!text) return Error("--expectations=" + options.file + ": " + text.error());
  const auto root = ReadYaml(*text, options.file, kMaxDepth);
  if (!root) return Error(root.error());
  FieldReader fields(*root, options.file);
  for (const List& list : kLists) ReadList(fields, list, options);
  const std::string check = fields.TextOr("check", "");
  if (options.check.empty()) options.check = check;
  if (!check.empty() && check != options.check)
    Inform("cmapsim: note: --check overrides `check` in " + options.file);
  for (const YamlNode* const node : fields.Maps("known")) {
    FieldReader one(*node, options.file);
    const std::string finding = one.Text("finding");
    if (const std::string problem = WhyFindingIdIsInvalid(finding); !problem.empty())
      one.Refuse("finding", problem);
    given.known.AddId(finding, one.Text("reason"), one.TextOr("calling_function", ""));
    given.known_ids.push_back(finding);
    if (auto error = one.Finish()) return Error(*error);
  }
  if (auto error = fields.Finish()) return Error(*error);
  return {};
}

}  // namespace

void AddExpectationOptions(CommandLine& line, ExpectationOptions& options) {
  line.AddRepeatable(
      "--expect-output", "RE", options.output,
      "Require the program to print a line that matches RE in every run; repeatable");
  line.AddRepeatable(
      "--expect-key", "KEY=VALUE", options.keys,
      "Require KEY to have this value at the end of every run of the program; repeatable");
  line.AddRepeatable(
      "--expect-exit", "N", options.exits,
      "Require the program to exit with N in every run; repeatable (default: 0 without a fault; "
      "after a fault, a status that reports an error is also accepted)");
  line.AddOption(
      "--check", takes::kCommand, options.check,
      "Shell command that checks each run of the program and exits with 0 if the run passes; the "
      "paths of the run's files are in $CMAPSIM_OUTPUT, $CMAPSIM_KEYS and $CMAPSIM_TRACE");
  line.AddRepeatable("--ignore", "RE", options.ignored,
                     "Ignore lines that match RE when comparing the program's output; repeatable");
}

ErrorOr<GivenExpectations> ReadExpectations(ExpectationOptions options) {
  GivenExpectations given;
  for (const List& list : kLists) {
    for (const std::string& text : options.*list.texts) {
      const std::string problem = list.problem(text);
      if (problem.empty()) continue;
      return Error(std::string(list.option).append("=").append(text).append(": ").append(problem));
    }
  }
  if (auto read = AddExpectationsOfFile(options, given); !read) return Error(read.error());
  for (const std::string& text : options.output) {
    given.every_run.output.push_back({text, *Pattern::Parse(text)});
  }
  for (const std::string& text : options.ignored) given.ignored.push_back(*Pattern::Parse(text));
  for (const std::string& text : options.keys) {
    const size_t equals = text.find('=');
    given.every_run.keys.push_back({text.substr(0, equals), text.substr(equals + 1)});
  }
  for (const std::string& text : options.exits) {
    given.every_run.exits.push_back(ParseNumber<int>(text).value_or(0));
  }
  given.check = options.check;
  for (const List& list : kLists) {
    for (const std::string& text : options.*list.texts)
      given.words += OptionWord(std::string(list.option), text);
  }
  given.words += OptionWord("--check", options.check);
  return given;
}

}  // namespace tools
}  // namespace cmapsim
