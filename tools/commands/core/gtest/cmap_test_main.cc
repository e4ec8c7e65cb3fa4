// The conformance suite as a program of GoogleTest (docs/guides/googletest.md). Each property and
// each group of written cases is a test for each target, which the runner of `check` judges.

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <atomic>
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

#include "conformance/fixed_cases/written_cases.h"
#include "conformance/properties/properties.h"
#include "conformance/report/dispatch_table.h"
#include "conformance/report/terminal/wrap.h"
#include "conformance/search/findings/finding_directory.h"
#include "conformance/search/search_jobs.h"
#include "conformance/spec/clause_pattern.h"
#include "conformance/targets/replay_command.h"
#include "sim/core/lists.h"
#include "sim/core/process/process.h"
#include "sim/core/real_machine.h"
#include "sim/core/text.h"
#include "tools/commands/core/command.h"
#include "tools/commands/core/command_start.h"
#include "tools/commands/core/exit_status.h"
#include "tools/commands/core/gtest/gtest_output.h"
#include "tools/commands/core/gtest/test_pool.h"
#include "tools/commands/core/interrupt.h"
#include "tools/commands/core/options/option_rules.h"
#include "tools/commands/core/output.h"
#include "tools/commands/core/search/search_options.h"
#include "tools/commands/core/start/bazel_variables.h"
#include "tools/commands/core/target/check_targets.h"

namespace cmapsim {
inline namespace tools {
namespace {

// The target that one job has open. A job closes it when it gets a test of another target.
struct OpenTarget {
  const PlannedTarget* planned = nullptr;
  std::optional<ErrorOr<TargetChecker>> checker;
  std::map<const Property*, int64_t> shares;  // the cases of each property in a check
};

// What the tests of all targets share. The jobs change only `open` and `shrink_ms`.
struct Session {
  uint64_t seed = 1;
  int64_t cases = 0;  // of each property; 0: its share in a check
  std::string findings;
  std::string outputs;  // the directory that Bazel packs after the test; empty: there is none
  // The time that is left for shrinking. A test may use a third of it, because one defect can fail
  // hundreds of tests.
  std::atomic<int64_t> shrink_ms = 60'000;
  std::vector<OpenTarget> open;      // by job
  std::vector<TargetReport> tables;  // only the cells of the table of cmap_dispatch
  std::deque<KnownTest> tests;
  std::map<TestEnd::Kind, std::string> reasons;  // of the first test that has ended in each way
  std::set<std::string> departures;              // that have been printed
  std::vector<std::pair<std::string, TestEnd>> failures;  // with the names of their tests
  TestPool pool;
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

// The XML still lists each remaining test, but a line for each would hide the failures.
void StopPrintingTests() {
  testing::TestEventListeners& listeners = testing::UnitTest::GetInstance()->listeners();
  delete listeners.Release(listeners.default_result_printer());
}

// Tells GoogleTest how a test has ended.
class Test : public testing::Test {
 public:
  Test(Session& session, const KnownTest& test) : session_(session), test_(test) {}

  void TestBody() override {
    TestEnd end = session_.pool.Await(test_);
    if (Interrupted() && end.kind != TestEnd::kFailed) {
      StopPrintingTests();
      end = {TestEnd::kSkipped, std::string(kInterrupted)};
    }
    session_.reasons.try_emplace(end.kind, end.reason);
    if (end.table) session_.tables.push_back(*std::move(end.table));
    if (end.cases > 0) RecordProperty("cases", std::to_string(end.cases));
    for (const std::string& line : end.departures) {
      if (session_.departures.insert(line).second) std::puts(line.c_str());
    }
    if (end.kind == TestEnd::kSkipped) GTEST_SKIP() << end.reason;
    if (end.kind == TestEnd::kPassed) return;
    if (GTEST_FLAG_GET(fail_fast)) StopPrintingTests();
    ADD_FAILURE() << end.reason;
    session_.failures.emplace_back(test_.name(), std::move(end));
  }

 private:
  Session& session_;
  const KnownTest& test_;
};

// The tests of one target. Each job opens the target for the first of them that it runs.
class TargetTests {
 public:
  TargetTests(const PlannedTarget& planned, Session& session)
      : planned_(planned), session_(session) {}

  void Register() {
    for (const Property* property : EveryProperty()) {
      Register(TestNameOf(property->name, property->mode),
               [=, this](OpenTarget& target) { return Run(*property, target); });
    }
    for (const WrittenGroup& group : WrittenGroups()) {
      if (group.runs_live || !planned_.runner.generate.live)
        Register(TestNameOf(group.name),
                 [=, this](OpenTarget& target) { return Run(group, **target.checker); });
    }
  }

 private:
  void Register(const std::string& name, const std::function<TestEnd(OpenTarget&)>& body) {
    KnownTest& test = session_.tests.emplace_back();
    test.run = [=, this](size_t job) -> TestEnd {
      if (Interrupted()) return {};
      if (!planned_.why_not.empty()) return {TestEnd::kSkipped, planned_.why_not};
      OpenTarget& target = session_.open[job];
      if (target.planned != &planned_) {
        target = {&planned_, std::nullopt, {}};
        target.checker = Open(target.shares);
      }
      if (!*target.checker) return {TestEnd::kNotJudged, "not judged: " + target.checker->error()};
      return body(target);
    };
    test.runs_alone = planned_.runner.generate.live && !planned_.runner.generate.in_world;
    test.info =
        testing::RegisterTest(SuiteOf(planned_).c_str(), name.c_str(), nullptr, nullptr, __FILE__,
                              __LINE__, [this, &test] { return new Test(session_, test); });
  }

  ErrorOr<TargetChecker> Open(std::map<const Property*, int64_t>& shares) const {
    RunnerOptions options = planned_.runner;
    options.threads = 1;
    options.seed = session_.seed;
    options.steered_cases = 0;
    options.enumerated = {};
    options.written_cases = {};
    options.keeps_one_plan = true;
    options.findings_directory = session_.findings;
    options.say = [](const std::string& line) { Inform(line); };
    options.interrupted = [this] { return Interrupted() || session_.pool.is_ending(); };
    auto opened = TargetChecker::Open(options);
    if (!opened) return opened;
    if (std::ranges::count(opened->info().lacking_functions, "cmap_initialize") > 0)
      return Error("the target has no cmap_initialize, which almost every case needs");
    for (const SearchJob& job : ChooseJobs(AllProperties(), opened->options(), opened->info()).jobs)
      shares[job.property] = job.cases;
    return opened;
  }

  TestEnd Run(const Property& property, OpenTarget& target) const {
    RunnerOptions options = (*target.checker)->options();
    options.cases = session_.cases > 0 ? session_.cases : target.shares[&property];
    if (property.small_plans) options.enumerated = {&property, 1};
    return Check(**target.checker, &property, options);
  }

  TestEnd Run(const WrittenGroup& group, TargetChecker& checker) const {
    RunnerOptions options = checker.options();
    options.clause_glob = group.clause_glob;
    options.written_cases = [&group](Target& target, WrittenCaseOptions asked) {
      if (asked.group.empty()) asked.group = group.name;
      return RunWrittenCases(target, asked);
    };
    return Check(checker, nullptr, options);
  }

  // `property` is null for written cases.
  TestEnd Check(TargetChecker& checker, const Property* property, RunnerOptions& options) const {
    std::vector<Property> properties;
    if (property != nullptr && !property->small_plans) properties = {*property};
    // A written plan gets a result only if it breaks a clause. So record whether any plan was
    // judged, to distinguish a passing test from a skipped one.
    bool has_judged_plan = false;
    options.judge = [&](auto&&... run) {
      std::vector<Observation> seen = planned_.runner.judge(run...);
      has_judged_plan = has_judged_plan || (property == nullptr && !seen.empty());
      return seen;
    };
    options.shrink_limit = std::chrono::milliseconds(std::max<int64_t>(session_.shrink_ms, 0) / 3);
    const auto report = checker.Check(properties, options);
    if (!report) return {TestEnd::kNotJudged, "not judged: " + report.error()};
    session_.shrink_ms -= std::min(report->shrink_time, options.shrink_limit).count();
    TestEnd end = TestEndOfReport(*report, property, has_judged_plan);
    end.cases = report->cases + report->cases_enumerated + report->cases_written;
    TargetReport& cells = end.table.emplace();
    cells.target = report->target;
    cells.claims_compatibility = report->claims_compatibility;
    cells.dispatch_modes = report->dispatch_modes;
    return end;
  }

  // A test that has judged nothing is skipped.
  [[nodiscard]] TestEnd TestEndOfReport(const TargetReport& report, const Property* property,
                                        bool has_judged) const {
    if (IsBad(report)) {
      return {.kind = TestEnd::kFailed,
              .reason = FailureText(report),
              .clause = report.causes.at(0).clause,
              .keeps_manual_pages = KeepsManualPages(report)};
    }
    if (!report.problem.empty()) return {TestEnd::kNotJudged, "not complete: " + report.problem};
    if (!report.unprepared.empty())
      return {TestEnd::kNotJudged, "a case could not be prepared: " + report.unprepared};
    std::string why_not = "the test has no case for this target";
    std::vector<std::string> departures;
    std::set<std::string_view> reasons;
    for (const Result& result : report.results) {
      if (result.property.empty()) continue;
      const Verdict verdict = VerdictFor(report, result);
      if (verdict == Verdict::kFlaky)
        return {TestEnd::kNotJudged, "flaky: " + result.clause + ": " + result.detail};
      if (verdict == Verdict::kExpectedFail && reasons.insert(result.reason).second)
        departures.push_back("known departure from " + result.clause + ": " + result.reason);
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
};

// Runs the selected tests in the pool during each repetition.
class RunningAhead : public testing::EmptyTestEventListener {
 public:
  explicit RunningAhead(Session& session) : session_(session) {}

  // GoogleTest has filtered and shuffled the tests by now.
  void OnTestIterationStart(const testing::UnitTest& all, int /*iteration*/) override {
    std::map<const testing::TestInfo*, const KnownTest*> known;
    for (const KnownTest& test : session_.tests) {
      if (test.info->should_run()) known[test.info] = &test;
    }
    std::vector<const KnownTest*> selected;
    for (int i = 0; i < all.total_test_suite_count(); ++i) {
      const testing::TestSuite& suite = *all.GetTestSuite(i);
      for (int j = 0; j < suite.total_test_count(); ++j) {
        if (suite.GetTestInfo(j)->should_run()) selected.push_back(known.at(suite.GetTestInfo(j)));
      }
    }
    session_.pool.Begin(std::move(selected), session_.open.size());
  }

  void OnTestIterationEnd(const testing::UnitTest& /*all*/, int /*iteration*/) override {
    session_.pool.End();
  }

 private:
  Session& session_;
};

// Adds the table of cmap_dispatch to a run of all tests, and ends the output with the skipped
// targets and the failures.
class Ending : public testing::EmptyTestEventListener {
 public:
  Ending(Session& session, const std::vector<PlannedTarget>& targets)
      : session_(session), targets_(targets) {}

  void OnEnvironmentsTearDownStart(const testing::UnitTest& all) override {
    if (all.test_to_run_count() == all.total_test_count() && !HasFailedFast())
      std::puts(FormatDispatchVerdicts(session_.tables, /*fails=*/false, {}).c_str());
    session_.tables.clear();
  }

  void OnTestProgramEnd(const testing::UnitTest& all) override {
    has_ended_ = true;
    for (const PlannedTarget& target : targets_) {
      if (target.why_not.empty()) continue;
      std::printf("%s: the whole target is skipped: %s\n", SuiteOf(target).c_str(),
                  target.why_not.c_str());
    }
    if (all.test_to_run_count() > 1 || HasFailedFast()) PrintFirstFailures();
    const auto keeps_pages = [](const auto& failure) { return failure.second.keeps_manual_pages; };
    if (session_.reasons.contains(TestEnd::kFailed) &&
        std::ranges::all_of(session_.failures, keeps_pages)) {
      std::printf("\n%s\n", std::string(kOnlyUndocumentedDiffers).c_str());
    }
  }

  // False if GoogleTest has only listed the tests, or printed its help.
  [[nodiscard]] bool has_ended() const { return has_ended_; }

 private:
  [[nodiscard]] bool HasFailedFast() const {
    return GTEST_FLAG_GET(fail_fast) && !session_.failures.empty();
  }

  // Prints the first failure of each of the first clauses.
  void PrintFirstFailures() const {
    constexpr size_t kMostShown = 3;
    std::set<std::string_view> clauses;
    for (const auto& [name, end] : session_.failures) {
      if (clauses.size() == kMostShown || !clauses.insert(end.clause).second) continue;
      std::printf("\n[  FAILED  ] %s\n%s\n", name.c_str(), end.reason.c_str());
    }
    if (const size_t more = session_.failures.size() - clauses.size(); more > 0)
      std::printf("\nand %s\n", Count(more, "more failure").c_str());
  }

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
    const TestEnd end = test.run(0);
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
  int jobs = 0;
  line.AddOption("--jobs", "N", jobs,
                 "Number of tests that run at once (default: the number of processors, divided by "
                 "the number of Bazel's shards)")
      .InRange(1, 256);
  DeclareTargetRules(line);
  const auto count = static_cast<int>(arguments.size());
  if (const auto status = line.Parse(count, Pointers(arguments).data(), FailWith)) return *status;
  const auto bazel = ReadBazelTest([](const char* name) { return std::getenv(name); });
  if (!bazel) return FailWith(bazel.error());
  CheckTargets targets;  // outlives the targets that the session opens
  Session session;
  if (jobs == 0) jobs = std::max(1, CountUsableCpus() / bazel->shard_total);
  session.open.resize(static_cast<size_t>(jobs));
  session.seed = bazel->seed.value_or(1);
  if (const auto read = ReadRapidCheckParameters(session); !read) return FailWith(read.error());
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
  testing::UnitTest::GetInstance()->listeners().Append(new RunningAhead(session));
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
