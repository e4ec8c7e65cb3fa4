#include "conformance/search/runner.h"

#include <gtest/gtest.h>

#include <atomic>
#include <filesystem>
#include <mutex>
#include <set>
#include <thread>

#include "conformance/fixed_cases/written_case.h"
#include "conformance/fixed_cases/written_cases.h"
#include "conformance/generate/script.h"
#include "conformance/report/record/recorded_check.h"
#include "conformance/search/evidence.h"
#include "conformance/search/made_up_observations.h"
#include "conformance/targets/simulated/test_support.h"
#include "sim/plan/trace/ending.h"
#include "sim/plan/yaml/plan_yaml.h"

namespace cmapsim {
inline namespace search {
namespace {

// The absolute path, which commands use.
const std::string kFakeLibrary = std::filesystem::absolute("libfake.so");

namespace fs = std::filesystem;
using std::chrono::milliseconds;

constexpr std::string_view kSleeps = "test.sleeps";
constexpr std::string_view kNever = "test.never";
constexpr std::string_view kRefused = "test.refused";

void GenSleeps(suite::Script& s) {
  s.Repeat(1, 20, [&] { s.Add(suite::Sleep(s.Below(100))); });
}

void GenBroken(suite::Script&) { throw std::runtime_error("no plan today"); }

const std::vector<Property>& TestProperties() {
  static const std::vector<Property> properties = {
      {"sleeps/a", {std::string(kSleeps), std::string(kNever)}, "", true, &GenSleeps},
      {"sleeps/b", {std::string(kSleeps)}, "", true, &GenSleeps},
      {"simulated/only", {std::string(kRefused)}, "", false, &GenSleeps},
  };
  return properties;
}

// A target whose trace is the sum of the plan's sleeps. It can be slow, or break down.
class FakeTarget : public Target {
 public:
  struct Behaviour {
    bool jitter = false;
    std::string_view ending = "finished";
    std::atomic<int> runs_until_breakdown{1'000'000};
    std::atomic<int> runs{0};
    std::atomic<int> runs_in_process{0};
    LostDaemons lost_daemons = {};
    Transport transport = Transport::kShm;
    bool keep_plans = false;
    bool starts_threads = false;
    std::mutex mutex;
    std::multiset<std::string> plans;
  };

  explicit FakeTarget(std::shared_ptr<Behaviour> behaviour) : behaviour_(std::move(behaviour)) {
    info_.name = "fake, simulated";
    info_.library = "libfake.so";
    info_.library_sha256 = "00";
    info_.service = "sim";
    info_.transport = behaviour_->transport;
    info_.starts_threads = behaviour_->starts_threads;
  }
  [[nodiscard]] const TargetInfo& info() const override { return info_; }
  [[nodiscard]] ErrorOr<std::string_view> Run(const Plan& plan, TraceLevel) override {
    if (behaviour_->runs_until_breakdown.fetch_sub(1) <= 0) {
      return Error("worn out");
    }
    Nanos sum = 0;
    for (const Step& step : plan.steps) sum += step.duration_ns;
    if (behaviour_->jitter) std::this_thread::sleep_for(std::chrono::microseconds(sum % 200));
    ++behaviour_->runs;
    ++behaviour_->runs_in_process;
    if (behaviour_->keep_plans) {
      const std::lock_guard lock(behaviour_->mutex);
      behaviour_->plans.insert(FormatPlan(plan));
    }
    trace_ = EndingLine(sum, behaviour_->ending);
    return trace_;
  }
  [[nodiscard]] LostDaemons AwaitCleanUp() override { return behaviour_->lost_daemons; }
  void Renew() override { behaviour_->runs_in_process = 0; }

 private:
  std::shared_ptr<Behaviour> behaviour_;
  TargetInfo info_;
  std::string trace_;
};

// A sleep of 77 or more fails, and ten sleeps fail in another way.
std::vector<Observation> JudgeSleeps(const Plan& plan, std::string_view, const JudgeOptions&) {
  Nanos longest = 0;
  for (const Step& step : plan.steps) longest = std::max(longest, step.duration_ns);
  if (longest >= 77) return {Seen(kSleeps, Conformity::kDeparts, "too long")};
  if (plan.steps.size() >= 10) return {Seen(kSleeps, Conformity::kDeparts, "too many")};
  return {Seen(kSleeps, Conformity::kConforms, "slept")};
}

std::vector<Observation> JudgeLeniently(const Plan&, std::string_view, const JudgeOptions&) {
  return {Seen(kSleeps, Conformity::kConforms, "slept")};
}

class Runs : public testing::Test {
 protected:
  Runs() {
    options_.findings_directory = fs::path(testing::TempDir()) / "runner_test_findings";
    fs::remove_all(options_.findings_directory);
    options_.cases = 200;
    options_.clause_glob = "test.*";
    options_.judge = &JudgeSleeps;
    options_.say = [this](const std::string& line) { said_.push_back(line); };
    options_.announce = options_.say;
    known_.target = "fake";
    options_.expectations = &known_;
    options_.open = [this]() -> ErrorOr<std::unique_ptr<Target>> {
      ++opened_;
      return std::make_unique<FakeTarget>(behaviour_);
    };
  }

  TargetReport Check(const std::vector<Property>& properties = TestProperties()) {
    auto report = CheckTarget(properties, options_);
    EXPECT_TRUE(report) << report.error();
    return report.value_or(TargetReport());
  }

  // Returns the report without the durations, which differ from run to run.
  std::string JsonWith(int threads, bool jitter,
                       const std::vector<Property>& properties = TestProperties()) {
    options_.threads = threads;
    behaviour_->jitter = jitter;
    TargetReport report = Check(properties);
    report.search_time = report.shrink_time = milliseconds{0};
    return JsonOfChecks(RecordChecks({{report}}));
  }

  static const Result& Find(const TargetReport& report, std::string_view clause,
                            std::string_view property) {
    for (const Result& result : report.results) {
      if (result.clause == clause && result.property == property) return result;
    }
    static const Result none;
    ADD_FAILURE() << "no result of " << clause << " by " << property;
    return none;
  }

  static const Result& Shown(const TargetReport& report) {
    return Find(report, kSleeps, report.causes.at(0).property);
  }

  static std::string Read(const std::string& path) {
    const auto text = ReadWhole(path);
    EXPECT_TRUE(text) << path;
    return text.value_or("");
  }

  RunnerOptions options_;
  Expectations known_;
  std::shared_ptr<FakeTarget::Behaviour> behaviour_ = std::make_shared<FakeTarget::Behaviour>();
  std::vector<std::string> said_;
  int opened_ = 0;
};

TEST_F(Runs, GiveTheSameReportForAnyNumberOfThreadsAndAnyTiming) {
  const std::string one = JsonWith(1, false);
  EXPECT_EQ(JsonWith(2, true), one);
  EXPECT_EQ(JsonWith(5, true), one);
  options_.seed = 2;
  EXPECT_NE(JsonWith(1, false), one);
}

TEST_F(Runs, EndAtTheSameFirstFailureForAnyNumberOfThreads) {
  options_.fails_fast = true;
  const TargetReport report = Check();
  EXPECT_TRUE(IsBad(report));
  EXPECT_EQ(report.problem, kEndedAtFirstFailure);
  EXPECT_LT(report.cases, 200);
  EXPECT_GT(report.results.front().steps, 0U) << "the plan is shrunk";
  EXPECT_EQ(JsonWith(5, true), JsonWith(1, false));
}

TEST_F(Runs, ShrinkTheFirstFailingCaseBesideTheSearchWithoutChangingTheReport) {
  const std::string without = JsonWith(2, false);
  const fs::path first = options_.findings_directory + "/first";
  EXPECT_FALSE(fs::exists(first));
  options_.shows_first_cause = true;
  EXPECT_EQ(JsonWith(2, false), without);
  std::vector<size_t> steps;
  for (const fs::directory_entry& file : fs::recursive_directory_iterator(first)) {
    if (file.path().extension() == ".yaml") steps.push_back(ReadPlan(file.path()).steps.size());
  }
  EXPECT_EQ(steps, std::vector<size_t>{1});
}

TEST_F(Runs, CountWhatWasObserved) {
  options_.judge = &JudgeLeniently;
  const TargetReport report = Check();
  EXPECT_EQ(report.cases, 200);
  EXPECT_EQ(Find(report, kSleeps, "sleeps/a").cases, 67);
  EXPECT_EQ(Find(report, kSleeps, "sleeps/b").cases, 67);
  EXPECT_EQ(Find(report, kSleeps, "sleeps/a").verdict, Verdict::kPass);
  EXPECT_FALSE(IsBad(report));
}

// --- Evidence for a clause that only one plan in several dozens shows

constexpr std::string_view kRare = "cmap_get.value";

// Judges only plans with at least ten steps and a short last one.
std::vector<Observation> JudgeRarely(const Plan& plan, std::string_view, const JudgeOptions&) {
  if (plan.steps.size() < 10 || plan.steps.back().duration_ns >= 5) return {};
  Observation seen = Seen(kRare, Conformity::kConforms, "as stored");
  seen.part = "int8 least";
  return {seen};
}

class Steers : public Runs {
 protected:
  Steers() {
    options_.clause_glob = std::string(kRare);
    options_.judge = &JudgeRarely;
    options_.cases = 12;
  }

  // Returns how often "int8 least" was seen, the only part that JudgeRarely reports.
  static int64_t PartSeen(const TargetReport& report) {
    int64_t seen = 0;
    for (const Result& result : report.results) {
      for (const int64_t count : result.parts) seen += count;
    }
    return seen;
  }

  const std::vector<Property> rare_ = {{"never", {"cmap_get.no_value"}, "", true, &GenSleeps},
                                       {"rare/a", {std::string(kRare)}, "", true, &GenSleeps},
                                       {"rare/b", {std::string(kRare)}, "", true, &GenSleeps}};
};

TEST_F(Steers, ReportLackingEvidenceIfNoMoreCasesAreAllowed) {
  const TargetReport report = Check(rare_);
  EXPECT_EQ(report.cases, 12 + 4) << "the other property has its share of the whole check";
  ASSERT_EQ(report.lacking.size(), 1U) << "of what was asked for alone";
  EXPECT_EQ(report.lacking[0].clause, kRare);
  EXPECT_LT(report.lacking[0].cases, kCasesWanted);
}

TEST_F(Steers, GenerateMoreUntilThereIsEnoughAndReportTheRest) {
  options_.steered_cases = 3000;
  const TargetReport report = Check(rare_);
  EXPECT_GE(PartSeen(report), kShownWanted);
  // No plan here shows the other parts of the clause, so the search reached its bound.
  EXPECT_EQ(report.cases_steered, 3000);
  EXPECT_EQ(report.cases, 12);
  ASSERT_EQ(report.lacking.size(), 1U);
  EXPECT_GE(report.lacking[0].cases, kCasesWanted);
  EXPECT_EQ(report.lacking[0].parts.size(), 19U);
  EXPECT_EQ(
      std::count(report.lacking[0].parts.begin(), report.lacking[0].parts.end(), "int8 least"), 0);
}

TEST_F(Steers, GenerateTheSameForAnyNumberOfThreadsAndAnyTiming) {
  options_.steered_cases = 400;
  EXPECT_EQ(JsonWith(4, true, rare_), JsonWith(1, false, rare_));
}

// The genuine library also hangs in some cases.
TEST_F(Steers, GenerateMoreEvenIfSimulatedCasesWereLeftOut) {
  options_.steered_cases = 400;
  behaviour_->ending = "hang";
  const TargetReport report = Check(rare_);
  EXPECT_GT(report.cases_left_out, 0);
  EXPECT_GT(report.cases_steered, 0);
}

TEST_F(Steers, LeaveEvidenceToTheFirstShard) {
  options_.steered_cases = 400;
  options_.shard = {.index = 1, .total = 2};
  const TargetReport report = Check(rare_);
  EXPECT_EQ(report.cases_steered, 0);
  EXPECT_TRUE(report.lacking.empty());
}

TEST_F(Steers, AnnounceFindingsOfSteeredCases) {
  options_.steered_cases = 3000;
  options_.cases = 3;
  options_.judge = [](const Plan& plan, std::string_view trace, const JudgeOptions& options) {
    auto seen = JudgeRarely(plan, trace, options);
    for (Observation& one : seen) one.conformity = Conformity::kDeparts;
    return seen;
  };
  const TargetReport report = Check(rare_);
  EXPECT_TRUE(IsBad(report));
  ASSERT_FALSE(said_.empty());
  const Plan plan = ReadPlan(report.results.front().plan);
  EXPECT_FALSE(JudgeRarely(plan, "", {}).empty()) << "the plan that was written shows it";
}

TEST_F(Runs, ReportClausesThatWereNotReached) {
  const TargetReport report = Check();
  const Result& never = Find(report, kNever, "sleeps/a");
  EXPECT_EQ(never.verdict, Verdict::kNotReached);
  EXPECT_EQ(never.cases, 0);
  EXPECT_NE(never.detail.find("67 cases"), std::string::npos) << never.detail;
}

TEST_F(Runs, SkipSimulatedOnlyPropertiesInLiveRuns) {
  options_.generate.live = true;
  const TargetReport report = Check();
  EXPECT_EQ(Find(report, kRefused, "simulated/only").verdict, Verdict::kSkipped);
  EXPECT_NE(Find(report, kSleeps, "sleeps/a").verdict, Verdict::kSkipped);
}

TEST_F(Runs, LeaveOutPropertiesWithoutARequestedClause) {
  options_.clause_glob = "test.ref*";
  const TargetReport report = Check();
  for (const Result& result : report.results) EXPECT_EQ(result.clause, kRefused);
  EXPECT_EQ(Find(report, kRefused, "simulated/only").detail,
            "the situation did not arise in 200 cases");
}

TEST_F(Runs, NameClausesOfTheRegisterThatNothingExercises) {
  options_.clause_glob = "cmap_dispatch.one";
  const TargetReport report = Check();
  ASSERT_EQ(report.results.size(), 1u);
  EXPECT_EQ(report.results[0].verdict, Verdict::kNotReached);
  EXPECT_TRUE(report.results[0].property.empty());
  EXPECT_FALSE(IsBad(report));
}

TEST_F(Runs, JudgeARequestedClauseByTheOnesItIsJudgedAs) {
  options_.judge = [](auto&&...) {
    return std::vector{Seen("cmap_get.value", Conformity::kDeparts, "a value")};
  };
  options_.clause_glob = "cmap.h.cmap_get.retrieves";
  const std::vector<Property> properties = {{"p", {"cmap_get.value"}, "", true, &GenSleeps}};
  const auto report = CheckTarget(properties, options_);
  ASSERT_TRUE(report.has_value() && report->results.size() == 1) << "of what is asked for alone";
  EXPECT_EQ(report->results[0].detail, "as for cmap_get.value: a value");
  EXPECT_TRUE(fs::exists(report->results[0].plan)) << "which is a finding";
}

TEST_F(Runs, SayEachFindingOnceAndWriteTheFirstPlanAtOnce) {
  options_.shrink_limit = milliseconds{0};
  Check();
  ASSERT_EQ(said_.size(), 3u);
  for (const std::string& line : said_) {
    EXPECT_NE(line.find(kSleeps), std::string::npos) << line;
    EXPECT_NE(line.find("seed 1"), std::string::npos) << line;
  }
  const Plan plan = ReadPlan(said_[0].substr(said_[0].rfind(' ') + 1));
  EXPECT_EQ(JudgeSleeps(plan, "", {})[0].conformity, Conformity::kDeparts);
}

TEST_F(Runs, KeepOnePlanOfAClauseBesideThatOfTheCause) {
  std::vector<Property> many;
  for (const char* name : {"a", "b", "c", "d", "e"}) {
    many.push_back({name, {std::string(kSleeps)}, "", true, &GenSleeps});
  }
  options_.shrink_limit = milliseconds{0};
  options_.judge = [](auto&&...) {
    return std::vector{Seen(kSleeps, Conformity::kDeparts, "so"),
                       Seen(kNever, Conformity::kDeparts, "so")};
  };
  const TargetReport report = Check(many);
  const fs::path plan = report.causes.at(0).plan;
  EXPECT_EQ(Find(report, kSleeps, "e").plan, plan);
  std::set<std::string> files;
  for (const auto& entry : fs::directory_iterator(plan.parent_path()))
    files.insert(entry.path().filename());
  EXPECT_EQ(files, (std::set<std::string>{"a.test.sleeps.yaml", "a.test.sleeps.trace",
                                          "a.test.sleeps.c", "a.test.never.yaml"}));
}

TEST_F(Runs, ShrinkFindingsAsLongAsTheyFailInTheSameWay) {
  const TargetReport report = Check();
  EXPECT_TRUE(IsBad(report));
  const Result& result = Shown(report);
  EXPECT_EQ(result.verdict, Verdict::kFail);
  const std::string text = Read(result.plan);
  const Plan plan = ReadPlan(result.plan);
  if (result.detail == "too long") {
    ASSERT_EQ(plan.steps.size(), 1u) << text;
    EXPECT_EQ(plan.steps[0].duration_ns, 77);
  } else {
    ASSERT_EQ(plan.steps.size(), 10u) << text;
    EXPECT_EQ(plan.steps[0].duration_ns, 0);
  }
  EXPECT_NE(text.find("# replay: cmapsim replay --library=" + kFakeLibrary), std::string::npos)
      << text;
  EXPECT_NE(text.find("# outcome: " + result.detail), std::string::npos) << text;
}

TEST_F(Runs, SayIfAFindingNeedsEarlierCases) {
  options_.threads = 1;
  options_.judge = [this](const Plan& plan, std::string_view trace, const JudgeOptions& options) {
    return (behaviour_->runs_in_process > 1 ? JudgeSleeps : JudgeLeniently)(plan, trace, options);
  };
  const TargetReport report = Check();
  const Result& result = Shown(report);
  EXPECT_EQ(result.verdict, Verdict::kFail);
  EXPECT_NE(result.detail.find("the failure depends on earlier cases"), std::string::npos)
      << result.detail;
  EXPECT_NE(Read(result.plan).find("# note: the failure depends on earlier cases"),
            std::string::npos);
}

TEST_F(Runs, ShowTheGeneratedPlanIfOnlyThatFailsAlone) {
  options_.threads = 1;
  options_.judge = [this](const Plan& plan, std::string_view trace, const JudgeOptions& options) {
    const bool is_prepared = behaviour_->runs_in_process > 1 || plan.seed > 0;
    return (is_prepared ? JudgeSleeps : JudgeLeniently)(plan, trace, options);
  };
  const TargetReport report = Check();
  const std::string plan = Read(Shown(report).plan);
  EXPECT_NE(plan.find("# shrunk: 0 times"), std::string::npos) << plan;
  EXPECT_EQ(plan.find("# note:"), std::string::npos) << plan;
}

TEST_F(Runs, ShowSmallFindingsWithTheirStepsAndHowToReplayThem) {
  std::vector<std::string> shown;
  options_.show = [&shown](const std::string& text) { shown.push_back(text); };
  const TargetReport report = Check();
  ASSERT_EQ(shown.size(), 1U) << "all findings shrink to the same plan";
  const std::string path = Shown(report).plan;
  const std::string trace = Read(fs::path(path).replace_extension(".trace"));
  EXPECT_EQ(EndingOf(trace).value().kind, EndingKind::kFinished);
  EXPECT_NE(Read(fs::path(path).replace_extension(".c")).find("nanosleep"), std::string::npos);
  EXPECT_NE(shown[0].find("op: sleep"), std::string::npos) << shown[0];
  EXPECT_NE(shown[0].find("\n  ^ "), std::string::npos) << shown[0];
  EXPECT_NE(shown[0].find("replay: cmapsim replay --library=" + kFakeLibrary + " " + path),
            std::string::npos)
      << shown[0];
}

TEST_F(Runs, TellTheFirstPropertiesThatBreakAClause) {
  std::vector<Property> many;
  for (const char* name : {"a", "b", "c", "d", "e"}) {
    many.push_back({name, {std::string(kSleeps)}, "", true, &GenSleeps});
  }
  options_.show = options_.say;
  ASSERT_TRUE(CheckTarget(many, options_));
  ASSERT_GE(said_.size(), 4U);
  EXPECT_EQ(said_[3].substr(0, 20), "and 2 more findings ");
}

TEST_F(Runs, BlameNoLibraryWhoseOwnThreadsCannotRun) {
  behaviour_->starts_threads = true;
  const TargetReport report = Check();
  EXPECT_FALSE(IsBad(report));
  EXPECT_NE(report.problem.find("starts a thread at load time"), std::string::npos);
  options_.judge = &JudgeLeniently;
  EXPECT_EQ(Check().problem, "");
}

TEST_F(Runs, NameTheEvidenceOfKnownDeparturesAndWriteNothing) {
  known_.Add(Accepting(kSleeps, {"too long", "too many"}));
  const TargetReport report = Check();
  const Result& result = Find(report, kSleeps, "sleeps/a");
  EXPECT_EQ(result.verdict, Verdict::kExpectedFail);
  EXPECT_EQ(result.plan, "evidence.yaml");
  EXPECT_FALSE(IsBad(report));
  EXPECT_TRUE(said_.empty());
  EXPECT_FALSE(fs::exists(options_.findings_directory));
}

TEST_F(Runs, KeepTheFindingsUntilATargetBreaksDown) {
  options_.threads = 1;  // with more, the target may break down in another property
  behaviour_->runs_until_breakdown = 1;
  const TargetReport report = Check();
  EXPECT_NE(report.problem.find("worn out"), std::string::npos) << report.problem;
  EXPECT_NE(report.problem.find("sleeps/b"), std::string::npos) << report.problem;
  EXPECT_EQ(report.cases_left_out, 0) << "they are not left out for being dear";
  EXPECT_EQ(Find(report, kSleeps, "sleeps/b").detail, "the check did not complete");
}

TEST_F(Runs, EndWithAMessageIfATargetCannotBeOpened) {
  options_.open = []() -> ErrorOr<std::unique_ptr<Target>> { return Error("out of stock"); };
  const auto report = CheckTarget(TestProperties(), options_);
  ASSERT_FALSE(report);
  EXPECT_EQ(report.error(), "out of stock");
}

TEST_F(Runs, EndWithAMessageIfAGeneratorThrows) {
  const std::vector<Property> broken = {{"broken", {std::string(kSleeps)}, "", true, &GenBroken}};
  const TargetReport report = Check(broken);
  EXPECT_NE(report.problem.find("no plan today"), std::string::npos) << report.problem;
}

TEST_F(Runs, StopTryingALibraryThatHangsCrashesOrLoops) {
  options_.judge = &JudgeLeniently;
  options_.cases = 3 * 640;  // ten runs of 64 cases for each property
  behaviour_->ending = "hang";
  EXPECT_EQ(Check().cases, 30);
  behaviour_->ending = "crash SIGSEGV";
  behaviour_->runs = 0;
  options_.threads = 1;
  const TargetReport report = Check();
  EXPECT_EQ(report.cases, 159) << "eight in the first turns, and five of each later run";
  EXPECT_EQ(report.cases_left_out, 3 * 640 - 159);
  EXPECT_EQ(behaviour_->runs, 159);
  behaviour_->ending = "deadlock poll";
  EXPECT_EQ(Check().cases, 3 * 640);
  behaviour_->ending = "livelock calls";
  EXPECT_EQ(Check().cases, 640) << "of 600, all of the runs of cases that were begun";
}

// The genuine library also crashes, in cases for which no page says what is correct. Each such case
// is evidence.
TEST_F(Runs, LeaveNothingOutAfterCrashesThatAnExpectationRecords) {
  static constexpr char kCrash[] = "crash SIGSEGV";
  behaviour_->ending = kCrash;
  options_.judge = [](const Plan&, std::string_view, const JudgeOptions&) {
    return std::vector{Seen(kSleeps, Conformity::kDeparts, kCrash)};
  };
  EXPECT_GT(Check().cases_left_out, 0);
  known_.Add(Accepting(kSleeps, {"crash"}));
  EXPECT_EQ(Check().cases_left_out, 0);
}

TEST_F(Runs, StopTryingADaemonThatKeepsDying) {
  options_.judge = &JudgeLeniently;
  options_.cases = 2 * 640;  // only two properties can be run live
  options_.generate.live = true;
  behaviour_->ending = "finished service-ended signal SIGABRT";
  TargetReport report = Check();
  EXPECT_EQ(report.cases, 6);
  EXPECT_EQ(report.cases_left_out, 2 * 640 - 6);
  EXPECT_EQ(Find(report, kSleeps, "sleeps/a").cases, 3);
  EXPECT_EQ(Find(report, kNever, "sleeps/a").detail, "the situation did not arise in 3 cases");
  behaviour_->ending = "finished";
  EXPECT_EQ(Check().cases, 2 * 640);
}

TEST_F(Runs, StopTryingADaemonThatIsLostBetweenCases) {
  options_.judge = &JudgeLeniently;
  options_.cases = 2 * 640;
  options_.steered_cases = 100;
  options_.generate.live = true;
  behaviour_->lost_daemons = {.daemons_stuck = 1};
  const TargetReport report = Check();
  EXPECT_EQ(report.cases, 6) << "three of each property";
  EXPECT_EQ(report.cases_left_out, 2 * 640 - 6);
  EXPECT_EQ(report.cases_steered, 0);
}

TEST_F(Runs, FailADaemonThatBreaksDownBetweenCases) {
  options_.judge = &JudgeLeniently;
  options_.clause_glob = "*";
  options_.shrink_limit = milliseconds{0};
  options_.generate.live = true;
  behaviour_->lost_daemons = {.daemons_stuck = 1};
  EXPECT_FALSE(IsBad(Check())) << "in real time it may only be slow";
  options_.generate.in_world = true;
  EXPECT_TRUE(IsBad(Check()));
  behaviour_->lost_daemons = {.daemons_ended = 1};
  EXPECT_FALSE(IsBad(Check())) << "somebody killed it";
  behaviour_->lost_daemons.ended_by = {"signal SIGABRT"};
  const TargetReport report = Check();
  EXPECT_EQ(Find(report, "cmap_initialize.returns", "sleeps/a").verdict, Verdict::kFail);
}

TEST_F(Runs, FailADaemonThatBreaksDownAfterAWrittenCase) {
  options_.judge = &JudgeLeniently;
  options_.clause_glob = "cmap_iter_next.returns";
  options_.generate.live = options_.generate.in_world = true;
  options_.written_cases = &RunWrittenCases;
  EXPECT_FALSE(IsBad(Check({})));
  behaviour_->lost_daemons = {.daemons_ended = 1, .ended_by = {"signal SIGABRT"}};
  EXPECT_TRUE(IsBad(Check({})));
}

// On a loaded machine a genuine daemon is slow too, and skipped cases would be missing as evidence.
TEST_F(Runs, SkipCasesOfASlowDaemonOnlyAfterAFailure) {
  std::vector<Property> many;
  many.reserve(30);
  for (int i = 0; i < 30; ++i) {
    many.push_back({"p" + std::to_string(i), {std::string(kSleeps)}, "", true, &GenSleeps});
  }
  options_.cases = 10 * 30;
  options_.shrink_limit = milliseconds{0};
  options_.generate.live = true;
  const auto cases = [&](std::string_view ending, Conformity conformity) {
    behaviour_->ending = ending;
    options_.judge = [=](auto&&...) { return std::vector{Seen(kSleeps, conformity, "so")}; };
    return CheckTarget(many, options_).value().cases;
  };
  constexpr char kDies[] = "finished service-ended signal SIGABRT";  // costs five seconds
  EXPECT_EQ(cases(kDies, Conformity::kConforms), 3 * 30);
  EXPECT_EQ(cases(kDies, Conformity::kDeparts), 12);
  EXPECT_EQ(cases("stall", Conformity::kConforms), 10 * 30) << "plans stop the service on purpose";
  EXPECT_EQ(cases("stall", Conformity::kDeparts), 20);
  EXPECT_EQ(cases("finished", Conformity::kDeparts), 10 * 30);
  behaviour_->lost_daemons = {.daemons_ended = 1};
  EXPECT_EQ(cases("finished", Conformity::kConforms), 12) << "that is a failure by itself";
}

TEST_F(Runs, LeaveOutTheSameCasesForAnyTiming) {
  options_.judge = &JudgeLeniently;
  options_.cases = 3 * 64 * 100;  // 300 runs of 64 cases; each case costs a second
  behaviour_->ending = "hang";
  for (const int threads : {1, 3}) {
    options_.threads = threads;
    behaviour_->jitter = threads > 1;
    const TargetReport report = Check();
    EXPECT_EQ(report.cases, 60);
    EXPECT_EQ(Find(report, kSleeps, "sleeps/a").cases, 28);
    EXPECT_EQ(Find(report, kSleeps, "sleeps/b").cases, 16);
  }
}

TEST_F(Runs, LetThePropertiesTakeTurns) {
  options_.threads = 1;
  options_.judge = &JudgeLeniently;
  behaviour_->runs_until_breakdown = 3;
  EXPECT_EQ(Find(Check(), kSleeps, "simulated/only").cases, 1);
}

TEST_F(Runs, TellHowFarTheyAre) {
  int64_t last = 0;
  int64_t whole = 0;
  options_.progress = [&](int64_t done, int64_t total) {
    EXPECT_GE(done, last);
    last = done;
    whole = total;
  };
  Check();
  EXPECT_EQ(last, 200);
  EXPECT_EQ(whole, 200);
}

TEST_F(Runs, SplitTheirCasesOverShards) {
  options_.judge = &JudgeLeniently;
  behaviour_->keep_plans = true;
  EXPECT_EQ(Check().cases, 200);
  const std::multiset<std::string> whole = std::exchange(behaviour_->plans, {});
  int64_t cases = 0;
  int64_t results_without_case = 0;
  for (int64_t shard = 0; shard < 3; ++shard) {
    options_.shard = {shard, 3};
    const TargetReport report = Check();
    cases += report.cases;
    EXPECT_NEAR(static_cast<double>(report.cases), 67, 3);
    EXPECT_EQ(report.cases_left_out, 0);
    EXPECT_GT(Find(report, kSleeps, "sleeps/a").cases, 0);
    for (const Result& result : report.results) results_without_case += result.cases == 0 ? 1 : 0;
  }
  EXPECT_EQ(cases, 200);
  EXPECT_TRUE(behaviour_->plans == whole) << "other plans than without shards";
  EXPECT_EQ(results_without_case, 2) << "told by the first shard alone";
}

TEST_F(Runs, RunWrittenCasesInTheFirstShardOnly) {
  int calls = 0;
  options_.written_cases = [&calls](Target&, const WrittenCaseOptions&) {
    ++calls;
    return ErrorOr<WrittenCases>();
  };
  for (int64_t shard = 0; shard < 3; ++shard) {
    options_.shard = {shard, 3};
    Check();
  }
  EXPECT_EQ(calls, 1);
}

TEST_F(Runs, OpenOneTargetForEachThreadAndGiveAllToTheWrittenCases) {
  options_.judge = &JudgeLeniently;
  options_.threads = 4;
  size_t others = 0;
  options_.written_cases = [&others](Target&, const WrittenCaseOptions& asked) {
    others = asked.others.size();
    return ErrorOr<WrittenCases>();
  };
  Check();
  EXPECT_EQ(opened_, 4);
  EXPECT_EQ(others, 3);
}

TEST_F(Runs, ShrinkNoLongerThanToTheDeadline) {
  options_.shrink_deadline = std::chrono::steady_clock::now();
  const TargetReport report = Check();
  const std::string text = Read(Shown(report).plan);
  EXPECT_NE(text.find("after trying 0 plans; stopped at the time limit"), std::string::npos)
      << text;
}

WrittenCase Written(std::string property, Conformity conformity) {
  WrittenCase written;
  written.clause = "test.written";
  written.property = std::move(property);
  written.plan = "fixtures/" + written.property + ".yaml";
  written.seen = Seen("test.written", conformity, "what came");
  written.detail = "told";
  return written;
}

TEST_F(Runs, GiveAResultForEachWrittenCase) {
  options_.judge = &JudgeLeniently;
  std::vector<std::string> asked_for;
  options_.written_cases = [&](Target&, const WrittenCaseOptions& asked) -> ErrorOr<WrittenCases> {
    asked_for.push_back(asked.clause_glob + " " + asked.group);
    WrittenCases written;
    written.cases = {
        Written("kept", Conformity::kConforms), Written("broken", Conformity::kDeparts),
        Written("unlike", Conformity::kConforms), Written("none", Conformity::kConforms)};
    written.cases[2].unlike_corosync = true;
    written.cases[2].cell.emplace();
    written.cases[3].seen.reset();
    written.tables = {"a table"};
    return written;
  };
  const TargetReport report = Check();
  EXPECT_EQ(report.tables, std::vector<std::string>{"a table"});
  EXPECT_EQ(Find(report, "test.written", "kept").verdict, Verdict::kPass);
  EXPECT_EQ(Find(report, "test.written", "kept").detail, "told");
  EXPECT_EQ(Find(report, "test.written", "broken").verdict, Verdict::kFail);
  EXPECT_EQ(Find(report, "test.written", "broken").plan, "fixtures/broken.yaml");
  EXPECT_EQ(Find(report, "test.written", "none").verdict, Verdict::kNotReached);
  const Result& unlike = Find(report, "test.written", "unlike");
  EXPECT_EQ(unlike.verdict, Verdict::kPass);
  EXPECT_EQ(unlike.compatible, Verdict::kFail);
  EXPECT_NE(Read(unlike.plan).find("op: dispatch"), std::string::npos) << "the plan that shows it";
  EXPECT_EQ(said_.size(), 2U) << "each finding, when it is made";
  EXPECT_EQ(asked_for, (std::vector<std::string>{"test.* ", "test.written broken"}));
  EXPECT_EQ(Find(report, "test.written", "broken").detail, "told");
}

TEST_F(Runs, ReportAWrittenPlanWithTheTransportOverWhichItFailed) {
  options_.written_cases = [](auto&&...) -> ErrorOr<WrittenCases> {
    return WrittenCases{{Written("plans/scenarios/whole", Conformity::kDeparts)}, {}, {}};
  };
  const auto path = [this] { return Find(Check(), "test.written", "plans/scenarios/whole").plan; };
  EXPECT_EQ(path(), "fixtures/plans/scenarios/whole.yaml");
  behaviour_->transport = Transport::kSocket;
  EXPECT_NE(Read(path()).find("\ntransport: socket\n"), std::string::npos);
}

TEST_F(Runs, CallAWrittenCaseThatStallsOnceFlakyOnlyInRealTime) {
  options_.judge = &JudgeLeniently;
  options_.generate.live = true;
  int runs = 0;
  options_.written_cases = [&](Target&, const WrittenCaseOptions&) -> ErrorOr<WrittenCases> {
    WrittenCases written;
    written.cases = {Written("once", ++runs == 1 ? Conformity::kDeparts : Conformity::kConforms)};
    written.cases[0].seen->outcome = "stall";
    return written;
  };
  const TargetReport report = Check();
  EXPECT_EQ(Find(report, "test.written", "once").verdict, Verdict::kFlaky);
  EXPECT_FALSE(IsBad(report));
  options_.generate.in_world = true;
  runs = 0;
  const Result once = Find(Check(), "test.written", "once");
  EXPECT_EQ(once.verdict, Verdict::kFail);
  EXPECT_NE(once.detail.find("the failure depends on earlier cases"), std::string::npos)
      << once.detail;
}

TEST_F(Runs, ReportWrittenCasesThatCannotRun) {
  options_.written_cases = [](Target&, const WrittenCaseOptions&) {
    return ErrorOr<WrittenCases>(Error("worn out"));
  };
  EXPECT_EQ(Check().problem, "worn out");
}

}  // namespace
}  // namespace search
}  // namespace cmapsim
