// The conformance suite as a program of GoogleTest (docs/guides/googletest.md). Each property and
// each group of written cases is a test for each target, which the runner of `check` judges.

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <chrono>
#include <cstdio>
#include <cstdlib>
#include <deque>
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "conformance/report/dispatch_table.h"
#include "conformance/report/terminal/wrap.h"
#include "conformance/search/findings/finding_directory.h"
#include "conformance/search/search_jobs.h"
#include "conformance/spec/clause_pattern.h"
#include "conformance/targets/replay_command.h"
#include "conformance/written/written_cases.h"
#include "sim/core/process/process.h"
#include "sim/core/text.h"
#include "tools/commands/core/command.h"
#include "tools/commands/core/command_start.h"
#include "tools/commands/core/exit_status.h"
#include "tools/commands/core/gtest/gtest_output.h"
#include "tools/commands/core/interrupt.h"
#include "tools/commands/core/options/option_rules.h"
#include "tools/commands/core/output.h"
#include "tools/commands/core/search/search_options.h"
#include "tools/commands/core/start/bazel_variables.h"
#include "tools/commands/core/target/check_targets.h"

namespace cmapsim {
inline namespace tools {
namespace {

// How one test has ended.
struct TestEnd {
  enum Kind : uint8_t { kPassed, kSkipped, kFailed, kNotJudged };
  Kind kind = kPassed;
  std::string reason = {};      // why it has not passed
  std::string departures = {};  // a line for each known departure that it has met
  int64_t cases = 0;
};

// A test, which GoogleTest runs unless the filter or the shard leaves it out.
struct KnownTest {
  const testing::TestInfo* info;
  std::function<TestEnd()> run;

  [[nodiscard]] std::string name() const {
    return fmt::format("{}.{}", info->test_suite_name(), info->name());
  }
};

// What the tests of all targets share.
struct Session {
  uint64_t seed = 1;
  int64_t cases = 0;  // of each property; 0: its share in a check
  std::string findings;
  std::string outputs;  // the directory that Bazel packs after the test; empty: there is none
  // The time that is left for shrinking. A test may use a tenth of it, because one defect can fail
  // hundreds of tests.
  std::chrono::milliseconds shrink_time{30'000};
  std::vector<TargetReport> tables;  // only the cells of the table of cmap_dispatch
  std::vector<KnownTest> tests;
  std::map<TestEnd::Kind, std::string> reasons;  // of the first test that has ended in each way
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
      return Error(
          fmt::format("RC_PARAMS: {}: expected an integer, as in seed=7 max_success=100; "
                      "max_success must be from 1 to {}",
                      word, kMostRuns));
    } else {
      Inform("cmap_test: note: RC_PARAMS: " + word +
             " has no effect; only seed and max_success are supported");
    }
  }
  return {};
}

// Tells whether the clause is on a page that the property is written for. Only such clauses show
// that a test has judged something, because every case connects and so exercises some others.
bool IsOnPageOfProperty(std::string_view clause, const Property* property) {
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
std::vector<PlannedTarget> WithSuiteNamedByFilter(std::vector<PlannedTarget> targets) {
  for (const bool live : {false, true}) {
    for (const Transport transport : {Transport::kShm, Transport::kSocket}) {
      PlannedTarget other = {"", {}, "this target is excluded by the options"};
      other.runner.generate = {.transport = transport, .live = live};
      if (GTEST_FLAG_GET(filter).starts_with(SuiteOf(other) + ".") &&
          std::ranges::count(targets, SuiteOf(other), &SuiteOf) == 0)
        targets.push_back(other);
    }
  }
  return targets;
}

// Runs a test, and tells GoogleTest how it has ended.
class Test : public testing::Test {
 public:
  Test(Session& session, std::function<TestEnd()> run) : session_(session), run_(std::move(run)) {}

  void TestBody() override {
    TestEnd end = Interrupted() ? TestEnd() : run_();
    if (Interrupted() && end.kind != TestEnd::kFailed) {
      // The XML still lists each remaining test, but a line for each would hide the failures.
      testing::TestEventListeners& listeners = testing::UnitTest::GetInstance()->listeners();
      delete listeners.Release(listeners.default_result_printer());
      end = {TestEnd::kSkipped, std::string(kInterrupted)};
    }
    session_.reasons.try_emplace(end.kind, end.reason);
    if (end.cases > 0) RecordProperty("cases", std::to_string(end.cases));
    std::fputs(end.departures.c_str(), stdout);
    if (end.kind == TestEnd::kSkipped) GTEST_SKIP() << end.reason;
    if (end.kind != TestEnd::kPassed) FAIL() << end.reason;
  }

 private:
  Session& session_;
  std::function<TestEnd()> run_;
};

// The tests of one target, which the first of them opens.
class TargetTests {
 public:
  TargetTests(const PlannedTarget& planned, Session& session)
      : planned_(planned), session_(session) {}

  void Register() {
    for (const Property* property : EveryProperty())
      Register(TestNameOf(property->name, property->mode), [=, this] { return Run(*property); });
    for (const WrittenGroup& group : WrittenGroups()) {
      if (group.runs_live || !planned_.runner.generate.live)
        Register(TestNameOf(group.name), [=, this] { return Run(group); });
    }
  }

 private:
  void Register(const std::string& name, const std::function<TestEnd()>& body) {
    const auto run = [=, this]() -> TestEnd {
      if (!planned_.why_not.empty()) return {TestEnd::kSkipped, planned_.why_not};
      if (!checker_) checker_ = Open();
      if (!*checker_) return {TestEnd::kNotJudged, "not judged: " + checker_->error()};
      return body();
    };
    const testing::TestInfo* const info =
        testing::RegisterTest(SuiteOf(planned_).c_str(), name.c_str(), nullptr, nullptr, __FILE__,
                              __LINE__, [=, this] { return new Test(session_, run); });
    session_.tests.push_back({info, run});
  }

  ErrorOr<TargetChecker> Open() {
    RunnerOptions options = planned_.runner;
    options.threads = 1;
    options.seed = session_.seed;
    options.steered_cases = 0;
    options.enumerated = {};
    options.written_cases = {};
    options.keeps_one_plan = true;
    options.findings_directory = session_.findings;
    options.say = [](const std::string& line) { Inform(line); };
    options.interrupted = &Interrupted;
    auto opened = TargetChecker::Open(options);
    if (!opened) return opened;
    if (std::ranges::count(opened->info().lacking_functions, "cmap_initialize") > 0)
      return Error("the target has no cmap_initialize, which almost every case needs");
    for (const SearchJob& job : ChooseJobs(AllProperties(), opened->options(), opened->info()).jobs)
      shares_[job.property] = job.cases;
    return opened;
  }

  TargetChecker& checker() { return **checker_; }

  TestEnd Run(const Property& property) {
    RunnerOptions options = checker().options();
    options.cases = session_.cases > 0 ? session_.cases : shares_[&property];
    if (property.small_plans) options.enumerated = {&property, 1};
    return Check(&property, options);
  }

  TestEnd Run(const WrittenGroup& group) {
    RunnerOptions options = checker().options();
    options.clause_glob = group.clause_glob;
    options.written_cases = [&group](Target& target, WrittenCaseOptions asked) {
      if (asked.group.empty()) asked.group = group.name;
      return RunWrittenCases(target, asked);
    };
    // A written plan gets a result only if it breaks a clause. So record whether any plan was
    // judged, to distinguish a passing test from a skipped one.
    options.judge = [this](auto&&... run) {
      std::vector<Observation> seen = planned_.runner.judge(run...);
      has_judged_plan_ = has_judged_plan_ || !seen.empty();
      return seen;
    };
    return Check(nullptr, options);
  }

  // `property` is null for written cases.
  TestEnd Check(const Property* property, RunnerOptions& options) {
    std::vector<Property> properties;
    if (property != nullptr && !property->small_plans) properties = {*property};
    has_judged_plan_ = false;
    options.shrink_limit = session_.shrink_time / 10;
    const auto report = checker().Check(properties, options);
    if (!report) return {TestEnd::kNotJudged, "not judged: " + report.error()};
    session_.shrink_time -= std::min(report->shrink_time, options.shrink_limit);
    TargetReport& cells = session_.tables.emplace_back();
    cells.target = report->target;
    cells.claims_compatibility = report->claims_compatibility;
    cells.dispatch_modes = report->dispatch_modes;
    TestEnd end = TestEndOfReport(*report, property);
    end.cases = report->cases + report->cases_enumerated + report->cases_written;
    return end;
  }

  // A test that has judged nothing is skipped.
  [[nodiscard]] TestEnd TestEndOfReport(const TargetReport& report,
                                        const Property* property) const {
    if (IsBad(report)) return {TestEnd::kFailed, FailureText(report)};
    if (!report.problem.empty()) return {TestEnd::kNotJudged, "not complete: " + report.problem};
    if (!report.unprepared.empty())
      return {TestEnd::kNotJudged, "a case could not be prepared: " + report.unprepared};
    bool has_judged = has_judged_plan_;
    std::string why_not = "the test has no case for this target";
    std::string departures;
    std::set<std::string_view> reasons;
    for (const Result& result : report.results) {
      if (result.property.empty()) continue;
      const Verdict verdict = VerdictFor(report, result);
      if (verdict == Verdict::kFlaky)
        return {TestEnd::kNotJudged, "flaky: " + result.clause + ": " + result.detail};
      if (verdict == Verdict::kExpectedFail && reasons.insert(result.reason).second)
        departures += fmt::format("known departure from {}: {}\n", result.clause, result.reason);
      has_judged = has_judged || (result.cases > 0 && IsOnPageOfProperty(result.clause, property));
      if (result.cases == 0 && !result.detail.empty()) why_not = result.detail;
    }
    if (!has_judged) return {TestEnd::kSkipped, "nothing was judged: " + why_not, departures};
    return {TestEnd::kPassed, "", departures};
  }

  [[nodiscard]] std::string FailureText(const TargetReport& report) const {
    const CheckCause& cause = report.causes.at(0);
    const Failure& failure = cause.failure;
    const std::string text = fmt::format("{}\nviolates {}, found with seed {}\n{}",
                                         failure.headline.empty() ? cause.detail : failure.headline,
                                         cause.clause, report.seed, failure.Text(""));
    if (cause.plan.empty()) return text;
    std::string replay = ReplayCommand(report.target, cause.plan);
    const std::string& outputs = session_.outputs;
    if (const size_t at = outputs.empty() ? replay.npos : replay.find(outputs + "/");
        at != replay.npos) {
      replay.erase(at, outputs.size() + 1);
      replay += "\nBazel saves that file in test.outputs, next to the test log.";
    }
    return text + "replay: " + replay;
  }

  const PlannedTarget& planned_;
  Session& session_;
  std::optional<ErrorOr<TargetChecker>> checker_;
  std::map<const Property*, int64_t> shares_;
  bool has_judged_plan_ = false;  // in the test that runs
};

// Adds the table of cmap_dispatch to a run of all tests, and the skipped targets to the last lines.
class Ending : public testing::EmptyTestEventListener {
 public:
  Ending(Session& session, const std::vector<PlannedTarget>& targets)
      : session_(session), targets_(targets) {}

  void OnEnvironmentsTearDownStart(const testing::UnitTest& all) override {
    if (all.test_to_run_count() == all.total_test_count())
      std::puts(FormatDispatchVerdicts(session_.tables, /*fails=*/false, {}).c_str());
    session_.tables.clear();
  }

  void OnTestProgramEnd(const testing::UnitTest& /*all*/) override {
    has_ended_ = true;
    for (const PlannedTarget& target : targets_) {
      if (target.why_not.empty()) continue;
      std::printf("%s: the whole target is skipped: %s\n", SuiteOf(target).c_str(),
                  target.why_not.c_str());
    }
  }

  // False if GoogleTest has only listed the tests, or printed its help.
  [[nodiscard]] bool has_ended() const { return has_ended_; }

 private:
  Session& session_;
  const std::vector<PlannedTarget>& targets_;
  bool has_ended_ = false;
};

// In a filter of GoogleTest, a bracket and a backslash stand for themselves.
ClausePattern PatternOfFilter(const std::string& filter) {
  std::string escaped;
  for (const char character : filter) {
    if (character == '[' || character == '\\') escaped += '\\';
    escaped += character;
  }
  return ClausePattern::Checked(escaped);
}

// For a process in which no test has judged anything. Returns why that is an error, or nothing if
// it is none.
std::optional<std::string> WhyFilterJudgesNothing(const Session& session) {
  const std::string filter = GTEST_FLAG_GET(filter);
  std::optional<std::string> why_skipped;
  if (session.reasons.contains(TestEnd::kSkipped))
    why_skipped = session.reasons.at(TestEnd::kSkipped);
  // A filter with a skipped test's exact name is no error: CTest runs tests so, and counts skips.
  if (why_skipped && std::ranges::count(session.tests, filter, &KnownTest::name) > 0) return {};
  // Only running a test shows whether it judges anything. So run the selected tests of the other
  // shards here, until one of them is not skipped.
  const ClausePattern selected = PatternOfFilter(filter);
  for (const KnownTest& test : session.tests) {
    if (!test.info->is_in_another_shard() || !selected.Matches(test.name())) continue;
    if (test.name() == filter) return {};
    const TestEnd end = test.run();
    if (end.kind != TestEnd::kSkipped) return {};
    if (!why_skipped) why_skipped = end.reason;
  }
  if (why_skipped) return "the filter selects only tests that are skipped: " + *why_skipped;
  return "the filter matches no test; use --gtest_list_tests to list the tests";
}

// Derives the exit status as `check` does. `all_passed` is what GoogleTest says.
int StatusOfTests(const Session& session, bool all_passed) {
  if (Interrupted()) {
    static_cast<void>(FailWith("interrupted; the remaining tests are skipped"));
    return kInterruptedStatus;
  }
  if (session.reasons.contains(TestEnd::kFailed)) return kFinding;
  if (session.reasons.contains(TestEnd::kNotJudged))
    return FailWith(session.reasons.at(TestEnd::kNotJudged));
  if (!all_passed) return FailWith("a test failed with an internal error");
  if (session.reasons.contains(TestEnd::kPassed)) return kConforms;
  const std::optional<std::string> why_idle = WhyFilterJudgesNothing(session);
  return why_idle ? FailWith(*why_idle) : kConforms;
}

// `arguments` are those that GoogleTest has left.
int RunTests(const std::vector<std::string>& arguments) {
  CommandLine line("Run cmapsim's conformance suite with GoogleTest", "cmap_test");
  CheckTargetOptions options;
  AddCheckTargetOptions(line, options);
  DeclareTargetRules(line);
  const auto count = static_cast<int>(arguments.size());
  if (const auto status = line.Parse(count, Pointers(arguments).data(), FailWith)) return *status;
  const auto bazel = ReadBazelTest([](const char* name) { return std::getenv(name); });
  if (!bazel) return FailWith(bazel.error());
  Session session;
  session.seed = bazel->seed.value_or(1);
  if (const auto read = ReadRapidCheckParameters(session); !read) return FailWith(read.error());
  CheckTargets targets;
  if (const auto found = targets.Find(options, 0, 1); !found) return FailWith(found.error());
  if (!targets.unchecked().empty()) session.reasons[TestEnd::kNotJudged] = targets.unchecked();
  for (const std::string& skipped : targets.skipped()) Inform(skipped);
  session.outputs = bazel->outputs_dir;
  session.findings = FindingDirectoryOf(bazel->FindingsDirectory() + "/cmap_test",
                                        targets.setup().library.sha256, session.seed);
  const std::vector<PlannedTarget> all = WithSuiteNamedByFilter(targets.all());
  std::deque<TargetTests> tests;
  for (const PlannedTarget& planned : all) tests.emplace_back(planned, session).Register();
  auto* const ending = new Ending(session, all);  // GoogleTest owns it
  testing::UnitTest::GetInstance()->listeners().Append(ending);
  InstallInterruptHandlers();
  const bool all_passed = RUN_ALL_TESTS() == 0;
  std::fflush(stdout);  // so that a message on standard error comes last
  return ending->has_ended() ? StatusOfTests(session, all_passed) : kConforms;
}

int Main(int argc, char** argv) {
  StartCommand(argc > 0 ? argv[0] : "");
  std::vector<std::string> arguments(argv, argv + argc);
  const GtestOutput output(arguments);
  std::vector<char*> words = Pointers(arguments);
  int count = static_cast<int>(arguments.size());
  testing::InitGoogleTest(&count, words.data());
  const int status = RunTests(WithShippedExamples({words.begin(), words.begin() + count}));
  const auto written = output.Write();
  return ExitStatusOf(written ? StatusAfterOutput(status) : FailWith(written.error()));
}

}  // namespace
}  // namespace tools
}  // namespace cmapsim

int main(int argc, char** argv) {
  return cmapsim::RunTestProgram("cmap_test", &cmapsim::Main, argc, argv);
}
