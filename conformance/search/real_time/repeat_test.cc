// Tests which cases are run again, how often, and which verdict follows.
#include "conformance/search/real_time/repeat.h"

#include <gtest/gtest.h>

#include <algorithm>

#include "conformance/properties/properties.h"
#include "conformance/search/made_up_observations.h"

namespace cmapsim {
inline namespace search {
namespace {

constexpr std::string_view kClause = "test.clause";

class Repeats : public testing::Test {
 protected:
  Repeats() : property_{"p/a", {}, "", true, nullptr}, live_(known_, {}, true) {
    jobs_.resize(2);
    for (SearchJob& job : jobs_) job.property = &property_;
  }

  void See(size_t job, int64_t index, const Observation& seen) {
    jobs_[job].tally.Add(index, seen, live_);
  }
  // `fails` decides by a run's number whether it fails.
  void Repeat(const std::function<bool(int run)>& fails, bool costly = false,
              const std::string& asked = "*") {
    const auto done = RepeatFindings(
        jobs_,
        [&](const SearchJob&, int64_t index) -> ErrorOr<Rerun> {
          cases_.push_back(index);
          Rerun rerun = {.failing = {}, .costly = costly};
          if (fails(static_cast<int>(cases_.size()) - 1)) rerun.failing = {seen_};
          return rerun;
        },
        ClauseFilter(asked));
    EXPECT_TRUE(done);
  }
  [[nodiscard]] const ClauseTally& Of(size_t job) const {
    return jobs_[job].tally.clauses().at(kClause);
  }

  Property property_;
  Expectations known_;
  ObservationJudge live_;
  std::vector<SearchJob> jobs_;
  std::vector<int64_t> cases_;
  Observation seen_ = Seen(kClause, Conformity::kDeparts, "not called");
};

TEST_F(Repeats, EvidenceOfTimeCountsOnlyAfterItIsSeenAgain) {
  See(0, 1, seen_);
  EXPECT_EQ(Of(0).result.verdict, Verdict::kSkipped);
  EXPECT_FALSE(Of(0).first_failing);
  EXPECT_EQ(Of(0).situations.at(0).cases.count, 1) << "its situation is met at once";
  EXPECT_EQ(Of(0).situations.at(0).worst.documented, Verdict::kSkipped);
  Repeat([](int) { return true; });
  EXPECT_EQ(Of(0).situations.at(0).worst.documented, Verdict::kFail);
}

TEST_F(Repeats, AFailureThatIsNeverSeenAgainIsFlaky) {
  See(0, 1, seen_);
  See(0, 7, seen_);
  Repeat([](int) { return false; });
  EXPECT_EQ(cases_.size(), 24u);
  EXPECT_EQ(std::count(cases_.begin(), cases_.end(), 7), 12) << "in turn";
  EXPECT_EQ(Of(0).result.verdict, Verdict::kFlaky);
  EXPECT_EQ(Of(0).result.compatible, Verdict::kFlaky);
  EXPECT_FALSE(Of(0).first_failing);
  EXPECT_EQ(Of(0).result.detail,
            "not called; failed in 2 cases, but was not reproduced in 24 repetitions");
}

TEST_F(Repeats, OneFailureInAllRepetitionsIsEnough) {
  See(0, 1, seen_);
  See(0, 7, seen_);
  Repeat([](int run) { return run == 21; });
  EXPECT_EQ(Of(0).result.verdict, Verdict::kFail);
  ASSERT_TRUE(Of(0).first_failing);
  EXPECT_EQ(Of(0).first_failing->case_index, 7) << "the one that failed again is shown";
  EXPECT_EQ(Of(0).result.detail, "not called; failed again in 1 of 22 repetitions");
}

TEST_F(Repeats, ThreeRepetitionsCountTheFailures) {
  See(0, 1, seen_);
  Repeat([](int) { return true; });
  EXPECT_EQ(cases_.size(), 3u);
  EXPECT_EQ(Of(0).result.detail, "not called; failed again in 3 of 3 repetitions");
}

TEST_F(Repeats, OneRepeatedCaseConfirmsTheClauseInAllProperties) {
  See(0, 1, seen_);
  See(1, 2, seen_);
  Repeat([](int run) { return run == 0; });
  EXPECT_EQ(Of(0).result.verdict, Verdict::kFail);
  EXPECT_EQ(Of(1).result.verdict, Verdict::kFail);
  ASSERT_TRUE(Of(1).first_failing);
  EXPECT_EQ(Of(1).first_failing->case_index, 2);
}

TEST_F(Repeats, HardEvidenceFailsAtFirstSight) {
  See(0, 1, Seen(kClause, Conformity::kDeparts, "crash SIGSEGV"));
  EXPECT_EQ(Of(0).result.verdict, Verdict::kFail);
  Repeat([](int) { return false; });
  EXPECT_EQ(Of(0).result.verdict, Verdict::kFail);
  EXPECT_EQ(Of(0).result.detail, "crash SIGSEGV; failed again in 0 of 3 repetitions");
}

TEST_F(Repeats, HardEvidenceIsSeenAgainOnlyWithItsClauseAndOutcome) {
  const Observation crash = Seen(kClause, Conformity::kDeparts, "crash SIGSEGV");
  const Observation later[] = {Seen("test.other", Conformity::kDeparts, "crash SIGSEGV"),
                               Seen(kClause, Conformity::kDeparts, "crash SIGABRT"), crash};
  See(0, 1, crash);
  Repeat([&](int run) {
    seen_ = later[run];
    return true;
  });
  EXPECT_EQ(Of(0).result.detail, "crash SIGSEGV; failed again in 1 of 3 repetitions");
}

TEST_F(Repeats, EvidenceOfTimeIsConfirmedByAFailureOfAnyClause) {
  See(0, 1, seen_);
  seen_.clause = "test.other";
  Repeat([](int) { return true; });
  EXPECT_EQ(Of(0).result.verdict, Verdict::kFail);
}

TEST_F(Repeats, FailuresThatCannotBeRepeatedAreFlaky) {
  See(0, 1, seen_);
  MarkUnrepeatedAsFlaky(jobs_);
  EXPECT_EQ(Of(0).result.verdict, Verdict::kFlaky);
}

TEST_F(Repeats, AfterSlowRepetitionsOtherFailuresCountAtOnce) {
  static const std::vector<std::string> clauses = [] {
    std::vector<std::string> names;
    for (int i = 10; i < 40; ++i) names.push_back("test." + std::to_string(i));
    return names;
  }();
  for (size_t i = 0; i < clauses.size(); ++i) {
    See(0, static_cast<int64_t>(i), Seen(clauses[i], Conformity::kDeparts, "stall"));
  }
  Repeat([](int) { return true; }, /*costly=*/true);
  EXPECT_EQ(cases_.size(), 8U);
  for (const std::string& clause : clauses) {
    EXPECT_EQ(jobs_[0].tally.clauses().at(clause).result.verdict, Verdict::kFail) << clause;
  }
}

TEST_F(Repeats, ClausesThatWereNotRequestedAreNotRepeated) {
  See(0, 1, seen_);
  Repeat([](int) { return true; }, /*costly=*/false, /*asked=*/"test.other");
  EXPECT_TRUE(cases_.empty());
}

}  // namespace
}  // namespace search
}  // namespace cmapsim
