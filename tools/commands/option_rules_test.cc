// Walks through the rules that the commands declare. It only parses, and runs no command.

#include <fmt/format.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <filesystem>
#include <fstream>
#include <string>
#include <vector>

#include "sim/core/process/process.h"
#include "sim/core/text.h"
#include "sim/world/files/writable.h"
#include "sim/world/memory/memory_limit.h"
#include "tools/commands/commands.h"
#include "tools/commands/core/options/nearest.h"

namespace cmapsim {
namespace {

using Words = std::vector<std::string>;

// A command line that was parsed.
struct ParsedUse {
  explicit ParsedUse(const Words& words, const std::vector<CommandFact>& facts = {}) {
    WritableDirectories().clear();
    EXPECT_TRUE(SetMemoryLimit(kDefaultMemoryLimit).has_value());
    commands = AddCommands(line, "findings", words.front());
    command().SetFailure([this](const std::string& problem) {
      refusal = problem;
      return 2;
    });
    Words all = {"cmapsim"};
    all.insert(all.end(), words.begin(), words.end());
    testing::internal::CaptureStderr();
    const auto status = line.Parse(static_cast<int>(all.size()), Pointers(all).data(),
                                   [this](const std::string& problem) {
                                     syntax_error = problem;
                                     return 2;
                                   });
    if (!status && !facts.empty()) {
      if (const auto kept = command().CheckRules(facts); !kept) refusal = kept.error();
    }
    notes = testing::internal::GetCapturedStderr();
  }

  [[nodiscard]] CommandLine& command() const { return *commands.front().line; }

  CommandLine line{"", "cmapsim"};
  std::vector<Command> commands;
  std::string syntax_error;
  std::string refusal;
  std::string notes;
};

// Each is a number, a duration or a shard, and the name of a directory too.
constexpr const char* kValues[] = {"3", "3s", "3/4"};

class OptionRulesTest : public testing::Test {
 protected:
  void SetUp() override {
    std::filesystem::create_directories(directory_);
    std::filesystem::current_path(directory_);
    for (const char* const value : kValues) std::filesystem::create_directories(value);
    std::filesystem::create_directories("plans");
    std::ofstream("plans/whole.yaml").put('\n');
  }
  void TearDown() override { std::filesystem::current_path(before_); }

 private:
  const std::filesystem::path before_ = std::filesystem::current_path();
  const std::string directory_ = testing::TempDir() + "/option_rules";
};

// One rule in one form of its command.
class RuleWalk {
 public:
  RuleWalk(const CommandLine& line, size_t index, unsigned form)
      : line_(line), index_(index), rule_(line.rules()[index]), form_(form) {}

  // Returns the number of pairs.
  int Walk() {
    int pairs = 0;
    for (const std::string_view option : rule_.options) {
      if (rule_.needs) Expect({option}, /*breaks=*/true);
      for (const std::string_view other : rule_.others)
        pairs += Expect({option, other}, !rule_.needs) ? 1 : 0;
      if (!rule_.needs && !BelongsToForm(rule_.others.front())) Expect({option}, /*breaks=*/false);
    }
    return pairs;
  }

 private:
  [[nodiscard]] bool BelongsToForm(std::string_view term) const {
    return term == kWithProgram && form_ == line_.forms().with_program;
  }

  // The ways to make a term hold, of which its option accepts some.
  [[nodiscard]] std::vector<Words> ArgumentsThatSatisfy(std::string_view term) const {
    if (line_.IsFact(term) || term == kWithProgram) return {{}};
    const std::string type = line_.TypeOf(term);
    if (type.empty() || term.find('=') != term.npos) return {{std::string(term)}};
    std::vector<std::string_view> values(std::begin(kValues), std::end(kValues));
    for (const std::string_view word : SplitAt(type, '|')) values.push_back(word);
    std::vector<Words> ways;
    for (const std::string_view value : values)
      ways.push_back({(term.starts_with('-') ? std::string(term) + "=" : "").append(value)});
    return ways;
  }

  [[nodiscard]] std::vector<Words> CommandLinesWith(const OptionRule::Terms& terms) const {
    std::vector<Words> uses = {{line_.name()}};
    if (form_ == line_.forms().with_cluster) uses.front().push_back("--cluster");
    const auto extend = [&](const std::vector<Words>& ways) {
      std::vector<Words> longer;
      for (const Words& use : uses) {
        for (const Words& way : ways) {
          longer.push_back(use);
          longer.back().insert(longer.back().begin() + 1, way.begin(), way.end());
        }
      }
      uses = longer;
    };
    // Put arguments before options, because --tell would consume an argument as one of its values.
    for (const bool is_option : {true, false}) {
      for (const std::string_view term : terms) {
        if (term.starts_with('-') == is_option) extend(ArgumentsThatSatisfy(term));
      }
    }
    extend({{}, {"3"}});  // an argument that the command may require
    if (BelongsToForm(kWithProgram) || std::ranges::count(terms, kWithProgram) > 0) {
      for (Words& use : uses) use.insert(use.end(), {"--", "true"});
    }
    return uses;
  }

  [[nodiscard]] std::vector<CommandFact> FactsOf(const OptionRule::Terms& terms) const {
    std::vector<CommandFact> facts;
    for (const OptionRule::Terms* const side : {&rule_.options, &rule_.others}) {
      for (const std::string_view term : *side) {
        if (line_.IsFact(term)) facts.push_back({term, std::ranges::count(terms, term) > 0});
      }
    }
    return facts;
  }

  // Returns whether the form has these options. A value that is the default breaks no rule.
  bool Expect(const OptionRule::Terms& terms, bool breaks) {
    const std::vector<CommandFact> facts = FactsOf(terms);
    std::string tried;
    for (const Words& words : CommandLinesWith(terms)) {
      const ParsedUse use(words, facts);
      if (!use.syntax_error.empty()) continue;
      tried = fmt::to_string(fmt::join(words, " "));
      const auto breaches =
          use.command().DescribeRuleViolations(use.command().rules()[index_], facts);
      if (breaches.empty() == breaks) continue;
      if (breaks) ExpectViolationReported(use, breaches.front(), tried);
      return true;
    }
    EXPECT_EQ(tried, "") << (breaks ? "does not break: " : "breaks: ") << rule_.reason;
    return false;
  }

  // An earlier rule may refuse the same words.
  void ExpectViolationReported(const ParsedUse& use, const std::string& breach,
                               const std::string& words) const {
    EXPECT_TRUE(breach.ends_with(rule_.reason) && !rule_.reason.empty()) << words;
    const bool is_noted = use.notes.find("note: " + breach) != std::string::npos;
    EXPECT_TRUE(!use.refusal.empty() || (rule_.is_note && is_noted)) << words;
    EXPECT_TRUE(!rule_.is_note || use.refusal != breach) << words;
  }

  const CommandLine& line_;
  const size_t index_;
  const OptionRule& rule_;
  const unsigned form_;
};

TEST_F(OptionRulesTest, EachDeclaredPairIsRefusedOrGetsItsNote) {
  CommandLine line("", "cmapsim");
  int rules = 0;
  for (const Command& command : AddCommands(line, "findings")) {
    const CommandForms& forms = command.line->forms();
    for (size_t i = 0; i < command.line->rules().size(); ++i) {
      const OptionRule& rule = command.line->rules()[i];
      SCOPED_TRACE(command.line->name() + ": " + std::string(rule.reason));
      // Skip the rules for forms that only the test programs of the Bazel rules have.
      if ((rule.forms & forms.all()) == 0) continue;
      int pairs = 0;
      for (const unsigned form : {forms.usual, forms.with_program, forms.with_cluster}) {
        if ((rule.forms & form) != 0) pairs += RuleWalk(*command.line, i, form).Walk();
      }
      EXPECT_GE(pairs, std::ssize(rule.options) * std::ssize(rule.others));
      ++rules;
    }
  }
  EXPECT_GT(rules, 0);
}

TEST_F(OptionRulesTest, ADefaultBreaksNoRule) {
  EXPECT_EQ(ParsedUse({"check", "--service=both", "--service-command=x"}).refusal, "");
  EXPECT_EQ(ParsedUse({"sweep", "--", "true"}).refusal, "");
  EXPECT_NE(ParsedUse({"sweep", "--transport=both", "--", "true"}).refusal, "");
}

TEST_F(OptionRulesTest, TwoNamesOfAnOptionMustAgree) {
  EXPECT_EQ(ParsedUse({"sweep", "--findings=a", "--output=a"}).refusal, "");
  EXPECT_EQ(ParsedUse({"sweep", "--findings=a", "--output=b"}).refusal,
            "--output is an alias for --findings; use only one of them");
}

TEST_F(OptionRulesTest, TheTypedOptionsAreKnownAfterASyntaxError) {
  for (const char* const mistake : {"--no-such-option", "--cases=x", "--clause="}) {
    const ParsedUse use({"check", mistake, "--json", "a.json"});
    EXPECT_NE(use.syntax_error, "") << mistake;
    const std::vector<GivenOption> typed = use.command().Typed();
    const auto json = std::ranges::find(typed, "--json", &GivenOption::name);
    EXPECT_TRUE(json != typed.end() && json->value == "a.json") << mistake;
  }
}

TEST_F(OptionRulesTest, AMissingPathIsRefusedWithTheNearestOne) {
  EXPECT_EQ(ParsedUse({"replay", "plan/whol.yaml"}).refusal,
            "plan plan/whol.yaml: No such file or directory; did you mean \"plans/whole.yaml\"?");
  EXPECT_EQ(ParsedUse({"check", "--corosync-library-dir=plans:3/other/lib"}).refusal,
            "--corosync-library-dir=3/other/lib: No such file or directory; the longest existing "
            "part of the path is 3");
  EXPECT_EQ(ParsedUse({"check", "--corosync-library-dir=plans/whole.yaml"}).refusal,
            "--corosync-library-dir=plans/whole.yaml: Not a directory");
  for (const char* const plan : {"-", "plans/whole.yaml", "fixtures/plans/scenarios/whole.yaml"})
    EXPECT_EQ(ParsedUse({"replay", "--corosync=machine", plan}).refusal, "") << plan;
}

TEST(NearestTest, KnowsTheBeginningsOfIds) {
  EXPECT_EQ(NearestClauseHint("cmap_dispach.*"), "; did you mean \"cmap_dispatch.*\"?");
  EXPECT_EQ(NearestClauseHint("cmap_dispatch.on"), "; did you mean \"cmap_dispatch.one\"?");
  EXPECT_EQ(NearestClauseHint("quite.another*"), "");
}

}  // namespace
}  // namespace cmapsim
