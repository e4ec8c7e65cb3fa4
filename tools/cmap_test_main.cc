// The conformance suite as a program of GoogleTest (docs/guides/googletest.md). Each property and
// each group of written cases is a test for each target, which the runner of `check` judges.

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <chrono>
#include <cstdlib>
#include <deque>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "conformance/report/dispatch_table.h"
#include "conformance/report/terminal/wrap.h"
#include "conformance/search/findings/finding_directory.h"
#include "conformance/search/lists.h"
#include "conformance/search/search_jobs.h"
#include "conformance/spec/clause.h"
#include "conformance/targets/replay_command.h"
#include "conformance/written/project_plans.h"
#include "conformance/written/written_cases.h"
#include "sim/core/process/process.h"
#include "sim/core/text.h"
#include "tools/bazel_variables.h"
#include "tools/commands/core/command.h"
#include "tools/commands/core/command_start.h"
#include "tools/commands/core/options/option_rules.h"
#include "tools/commands/core/search/search_options.h"
#include "tools/commands/core/target/check_targets.h"

namespace cmapsim {
inline namespace tools {
namespace {

// What the tests of all targets share.
struct Session {
  uint64_t seed = 1;
  int64_t cases = 0;  // of each property; 0: its share in a check
  std::string findings;
  std::string outputs;  // the directory that Bazel packs after the test; empty: there is none
  // A test may use a tenth of what is left, because one defect can fail hundreds of tests.
  std::chrono::milliseconds shrink_time{30'000};
  std::vector<TargetReport> tables;  // only the cells of the table of cmap_dispatch
};

ErrorOr<void> ReadRapidCheckParameters(Session& session) {
  for (const std::string& word : SplitWords(OwnVariable("RC_PARAMS"))) {
    std::string_view value = word;
    const std::string_view name = TakeTo(value, "=");
    const auto number = ParseNumber<uint64_t>(Trimmed(value, "\"'"));
    if (name == "seed" && number) {
      session.seed = *number;
    } else if (name == "max_success" && number > 0U && number <= uint64_t{kMostRuns}) {
      session.cases = static_cast<int64_t>(*number);
    } else if (name == "seed" || name == "max_success") {
      return Error(fmt::format(
          "RC_PARAMS: {}: expected a whole number, as in seed=7 max_success=100, and 1 to {} cases",
          word, kMostRuns));
    } else {
      Inform("cmap_test: note: RC_PARAMS: " + word +
             " has no effect; only seed and max_success have one");
    }
  }
  return {};
}

// Returns the beginning of a plan, without its comments.
std::string StepsOfPlan(const std::string& path) {
  constexpr size_t kMostLines = 60;
  std::vector<std::string> lines = SplitLines(TextOfPlan(path));
  std::erase_if(lines, [](const std::string& line) { return line.starts_with('#'); });
  if (lines.size() > kMostLines) {
    lines.resize(kMostLines);
    lines.back() = "  ...";
  }
  return fmt::format("  {}\n", fmt::join(lines, "\n  "));
}

// Each case connects, so only the clauses of the pages that a property is written for show that it
// has judged something.
bool IsOwn(std::string_view clause, const Property* property) {
  const std::string_view page = clause.substr(0, clause.find('.') + 1);
  return property == nullptr ||
         std::ranges::any_of(property->clauses,
                             [page](const std::string& own) { return own.starts_with(page); });
}

std::string SuiteOf(const PlannedTarget& target) {
  const GenerateOptions& where = target.runner.generate;
  return fmt::format("{}_{}", where.live ? "live" : "simulated", TransportName(where.transport));
}

// CMake lists the tests without the user's options, and then asks for each by its name. So a suite
// that the options leave out is skipped if the filter begins with it.
std::vector<PlannedTarget> WithFilteredSuite(std::vector<PlannedTarget> targets) {
  for (const bool live : {false, true}) {
    for (const Transport transport : {Transport::kShm, Transport::kSocket}) {
      PlannedTarget other = {"", {}, "the options leave this target out"};
      other.runner.generate = {.transport = transport, .live = live};
      if (GTEST_FLAG_GET(filter).starts_with(SuiteOf(other) + ".") &&
          std::ranges::count(targets, SuiteOf(other), &SuiteOf) == 0)
        targets.push_back(other);
    }
  }
  return targets;
}

// The tests of one target, which the first of them opens.
class TargetTests {
 public:
  TargetTests(const PlannedTarget& planned, Session& session)
      : planned_(planned), session_(session) {}

  void Register() {
    for (const Property* property : EveryProperty())
      Register(TestNameOf(property->name, property->mode), [=, this] { Run(*property); });
    for (const FixedGroup& group : FixedGroups()) {
      if (group.runs_live || !planned_.runner.generate.live)
        Register(TestNameOf(group.name), [=, this] { Run(group); });
    }
  }

 private:
  class Test : public testing::Test {
   public:
    Test(TargetTests& target, std::function<void()> body)
        : target_(target), body_(std::move(body)) {}
    void SetUp() override { target_.Open(); }
    void TestBody() override { body_(); }

   private:
    TargetTests& target_;
    std::function<void()> body_;
  };

  void Register(const std::string& name, const std::function<void()>& body) {
    testing::RegisterTest(SuiteOf(planned_).c_str(), name.c_str(), nullptr, nullptr, __FILE__,
                          __LINE__, [=, this] { return new Test(*this, body); });
  }

  void Open() {
    if (!planned_.why_not.empty()) GTEST_SKIP() << planned_.why_not;
    if (!checker_) {
      RunnerOptions options = planned_.runner;
      options.threads = 1;
      options.seed = session_.seed;
      options.steered_cases = 0;
      options.enumerated = {};
      options.fixed_cases = {};
      options.keeps_one_plan = true;
      options.findings_directory = session_.findings;
      options.say = [](const std::string& line) { Inform(line); };
      checker_ = TargetChecker::Open(options);
      if (*checker_) {
        for (const SearchJob& job :
             ChooseJobs(AllProperties(), checker().options(), checker().info()).jobs)
          shares_[job.property] = job.cases;
      }
    }
    if (!*checker_) FAIL() << "not judged: " << checker_->error();
  }

  TargetChecker& checker() { return **checker_; }

  void Run(const Property& property) {
    RunnerOptions options = checker().options();
    options.cases = session_.cases > 0 ? session_.cases : shares_[&property];
    if (property.small_plans) options.enumerated = {&property, 1};
    Check(&property, options);
  }

  void Run(const FixedGroup& group) {
    RunnerOptions options = checker().options();
    options.clause_glob = group.clause_glob;
    options.fixed_cases = [&group](Target& target, WrittenCaseOptions asked) {
      if (asked.group.empty()) asked.group = group.name;
      return RunWrittenCases(target, asked);
    };
    // The judge gives a shipped plan a result only if it breaks a clause.
    options.judge = [this](auto&&... run) {
      std::vector<Observation> seen = planned_.runner.judge(run...);
      has_judged_plan_ = has_judged_plan_ || !seen.empty();
      return seen;
    };
    Check(nullptr, options);
  }

  // `property` is null for written cases.
  void Check(const Property* property, RunnerOptions& options) {
    std::vector<Property> properties;
    if (property != nullptr && !property->small_plans) properties = {*property};
    has_judged_plan_ = false;
    options.shrink_limit = session_.shrink_time / 10;
    const auto report = checker().Check(properties, options);
    if (!report) FAIL() << "not judged: " << report.error();
    session_.shrink_time -= std::min(report->shrink_time, options.shrink_limit);
    TargetReport& cells = session_.tables.emplace_back();
    cells.target = report->target;
    cells.claims_compatibility = report->claims_compatibility;
    cells.dispatch_modes = report->dispatch_modes;
    if (const int64_t cases = report->cases + report->cases_enumerated; cases > 0)
      testing::Test::RecordProperty("cases", std::to_string(cases));
    if (IsBad(*report)) FAIL() << Failure(*report);
    if (!report->problem.empty()) FAIL() << "not complete: " << report->problem;
    if (!report->unprepared.empty()) FAIL() << "not prepared: " << report->unprepared;
    Conclude(*report, property);
  }

  // Prints the known departures, and skips a test that has judged nothing.
  void Conclude(const TargetReport& report, const Property* property) const {
    bool has_judged = has_judged_plan_;
    std::string why_not = "it has no case for this target";
    std::set<std::string_view> reasons;
    for (const Result& result : report.results) {
      if (result.property.empty()) continue;
      const Verdict verdict = VerdictFor(report, result);
      if (verdict == Verdict::kFlaky) FAIL() << "flaky: " << result.clause << ": " << result.detail;
      if (verdict == Verdict::kExpectedFail && reasons.insert(result.reason).second)
        fmt::print("known departure from {}: {}\n", result.clause, result.reason);
      has_judged = has_judged || (result.cases > 0 && IsOwn(result.clause, property));
      if (result.cases == 0 && !result.detail.empty()) why_not = result.detail;
    }
    if (!has_judged) GTEST_SKIP() << "nothing was judged: " << why_not;
  }

  [[nodiscard]] std::string Failure(const TargetReport& report) const {
    const CheckCause& cause = report.causes.at(0);
    const Clause* const clause = ClauseRegister::Get().Find(cause.clause);
    std::string text =
        fmt::format("broken promise {}: {}\nseen at seed {}: {}\n", cause.clause,
                    clause == nullptr ? "" : clause->text, report.seed, cause.detail);
    if (!cause.stack.empty()) text += fmt::format("stack:\n  {}\n", fmt::join(cause.stack, "\n  "));
    if (cause.plan.empty()) return text;
    std::string replay = ReplayCommand(report.target, cause.plan);
    const std::string& outputs = session_.outputs;
    if (const size_t at = outputs.empty() ? replay.npos : replay.find(outputs + "/");
        at != replay.npos) {
      replay.erase(at, outputs.size() + 1);
      replay += "\nBazel keeps that file in test.outputs, beside the log of this test.";
    }
    return text + "plan:\n" + StepsOfPlan(cause.plan) + "replay: " + replay;
  }

  const PlannedTarget& planned_;
  Session& session_;
  std::optional<ErrorOr<TargetChecker>> checker_;
  std::map<const Property*, int64_t> shares_;
  bool has_judged_plan_ = false;  // in the test that runs
};

// Adds the table of cmap_dispatch to a run of all tests, and notes if the filter has selected none.
class Ending : public testing::EmptyTestEventListener {
 public:
  Ending(Session& session, bool& is_idle) : session_(session), is_idle_(is_idle) {}

  void OnEnvironmentsTearDownStart(const testing::UnitTest& all) override {
    if (all.test_to_run_count() == all.total_test_count())
      fmt::print("{}\n", FormatDispatchVerdicts(session_.tables, /*fails=*/false, {}));
    session_.tables.clear();
  }

  void OnTestProgramEnd(const testing::UnitTest& all) override {
    // A later shard may have no test although the filter matches some.
    const char* const shard = std::getenv("GTEST_SHARD_INDEX");
    is_idle_ = all.test_to_run_count() == 0 && (shard == nullptr || shard == std::string_view("0"));
  }

 private:
  Session& session_;
  bool& is_idle_;
};

int Main(int argc, char** argv) {
  StartCommand(argc > 0 ? argv[0] : "");
  testing::InitGoogleTest(&argc, argv);
  const std::vector<std::string> arguments = WithShippedExamples({argv, argv + argc});
  CommandLine line("cmapsim's conformance suite, as tests of GoogleTest", "cmap_test");
  CheckTargetOptions options;
  AddCheckTargetOptions(line, options);
  DeclareTargetRules(line);
  if (const auto status = line.Parse(argc, Pointers(arguments).data(), FailWith)) return *status;
  const auto bazel = ReadBazelTest([](const char* name) { return std::getenv(name); });
  if (!bazel) return FailWith(bazel.error());
  Session session;
  session.seed = bazel->seed.value_or(1);
  if (const auto read = ReadRapidCheckParameters(session); !read) return FailWith(read.error());
  CheckTargets targets;
  if (const auto found = targets.Find(options, 0, 1); !found) return FailWith(found.error());
  if (!targets.unchecked().empty()) return FailWith(targets.unchecked());
  for (const std::string& skipped : targets.skipped()) Inform(skipped);
  session.outputs = bazel->outputs_dir;
  session.findings = FindingDirectoryOf(bazel->FindingsDirectory() + "/cmap_test",
                                        targets.setup().library.sha256, session.seed);
  const std::vector<PlannedTarget> all = WithFilteredSuite(targets.all());
  std::deque<TargetTests> tests;
  for (const PlannedTarget& planned : all) tests.emplace_back(planned, session).Register();
  bool is_idle = false;
  testing::UnitTest::GetInstance()->listeners().Append(new Ending(session, is_idle));
  const int status = RUN_ALL_TESTS();
  return is_idle ? FailWith("the filter matches no test; --gtest_list_tests lists them") : status;
}

}  // namespace
}  // namespace tools
}  // namespace cmapsim

int main(int argc, char** argv) {
  return cmapsim::RunTestProgram("cmap_test", &cmapsim::Main, argc, argv);
}
