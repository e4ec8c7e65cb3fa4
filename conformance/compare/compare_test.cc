#include "conformance/compare/compare.h"

#include <gtest/gtest.h>

#include "conformance/report/made_up_reports.h"

namespace cmapsim {
inline namespace compare {
namespace {

using report::made_up::Has;
using report::made_up::kFail;
using report::made_up::kKnown;
using report::made_up::kNotReached;
using report::made_up::kPass;
using report::made_up::Of;
using report::made_up::Report;

using Kind = Change::Kind;

RecordedTarget Target(const std::vector<SituationSummary>& situations, uint64_t seed = 1) {
  RecordedTarget target = {{Report({}, situations)}};
  target.seed = seed;
  for (const SituationSummary& met : situations) {
    target.results.push_back(
        Of(met.clause, "p", met.verdict, met.compatible, "expected, got", "p.yaml"));
  }
  return target;
}

SituationSummary SituationWith(std::string clause, Verdict verdict, int64_t cases,
                               int64_t failing = 0, NamedCounts outcomes = {}) {
  const Verdict compatible = verdict == kKnown ? kPass : verdict;
  return {std::move(clause), "usual", verdict, compatible, cases, failing, std::move(outcomes)};
}

std::vector<Kind> KindsOfChanges(const Comparison& comparison) {
  std::vector<Kind> kinds;
  for (const Change& change : comparison.changes) kinds.push_back(change.kind);
  return kinds;
}

std::vector<Kind> Changes(const RecordedTarget& before, const RecordedTarget& after) {
  return KindsOfChanges(Compare({before}, {after}));
}

using List = std::vector<Kind>;

TEST(CompareTraces, ShowsTheFirstDifference) {
  RecordedTarget before = Target({});
  before.traces = {{"a.yaml", "1", {"0 > 0 get", "0 < 0 CS_OK", "0 = finished"}},
                   {"same.yaml", "2", {"0 = finished"}},
                   {"gone.yaml", "3", {"0 = finished"}}};
  RecordedTarget after = before;
  after.traces[0] = {"a.yaml", "4", {"0 > 0 get", "0 = crash SIGSEGV"}};
  after.traces[2].plan = "new.yaml";
  const std::string text = FormatComparison(Compare({before}, {after}));
  EXPECT_EQ(text,
            "libcmap: /lib/libcmap.so.4 (sha256 ab12), unchanged\n"
            "\n"
            "libcmap, simulated, shm: plans whose traces differ (left: before, right: now)\n"
            "  a.yaml, from line 2\n"
            "    0 > 0 get      0 > 0 get\n"
            "    0 < 0 CS_OK  | 0 = crash SIGSEGV\n"
            "    0 = finished | \n"
            "\n"
            "0 newly failing, 0 fixed, 0 known departures gone, 0 new known departures, 0 no "
            "longer reached, 0 changed outcomes, 1 changed trace\n");
}

TEST(Compare, ShowsNewFailuresWithTheirEvidence) {
  const Comparison comparison = Compare({Target({SituationWith("a", kPass, 100)}, 1)},
                                        {Target({SituationWith("a", kFail, 100, 1)}, 2)});
  ASSERT_EQ(KindsOfChanges(comparison), List{Kind::kNewlyFailing});
  const Change& change = comparison.changes[0];
  EXPECT_EQ(change.before, "pass in 100 cases");
  EXPECT_EQ(change.after, "fail in 1 of 100 cases");
  EXPECT_EQ(change.detail, "expected, got");
  EXPECT_EQ(change.plan, "p.yaml");
  EXPECT_TRUE(Has(FormatComparison(comparison), "\n1 newly failing, 0 fixed, "));
}

TEST(Compare, CallsARareFailureFixedOnlyAfterTheSameCases) {
  RecordedTarget before = Target({SituationWith("a", kFail, 100, 1)});
  before.cases = 1000;
  const auto changes = [&before](const auto& change) {
    RecordedTarget after = Target({SituationWith("a", kPass, 100)});
    after.cases = before.cases;
    change(after);
    return Changes(before, after);
  };
  const List fixed = {Kind::kFixed};
  const List by_chance = {Kind::kByChance};
  EXPECT_EQ(changes([](auto&) {}), fixed);
  EXPECT_EQ(changes([](auto& after) { after.cases = 2000; }), fixed);
  EXPECT_EQ(changes([](auto& after) { after.scope.clause_glob = "a"; }), fixed);
  EXPECT_EQ(changes([](auto& after) { after.cases = 20; }), by_chance);
  EXPECT_EQ(changes([](auto& after) { after.seed = 2; }), by_chance);
  EXPECT_EQ(changes([](auto& after) { after.problem = "interrupted"; }), by_chance);
  EXPECT_EQ(changes([](auto& after) { after.identity.shard.count = 2; }), by_chance);
  EXPECT_EQ(changes([](auto& after) { after.situations[0].verdict = Verdict::kFlaky; }), by_chance);
  EXPECT_EQ(changes([](auto& after) {
              after.identity.shard.inputs = {{"--expectations", "known.yaml", "", "12"}};
            }),
            List{Kind::kNotRetested});
}

TEST(Compare, CallsARareDepartureGoneOnlyAfterTheSameCases) {
  const RecordedTarget known =
      Target({SituationWith("a", kKnown, 100, 0, {{"CS_OK", 98}, {"crash", 2}})});
  SituationSummary kept = SituationWith("a", kPass, 100, 0, {{"CS_OK", 100}});
  kept.mended = true;
  EXPECT_EQ(Changes(known, Target({kept})), List{Kind::kDepartureGone});
  EXPECT_EQ(Changes(known, Target({kept}, 2)), List{Kind::kByChance});
}

TEST(Compare, ALostTargetGives2UnlessSomethingIsNewlyFailing) {
  std::vector before(2, Target({SituationWith("a", kPass, 100)}));
  before[1].target.name = "libcmap, live, shm";
  const Comparison comparison = Compare(before, {before[0]});
  EXPECT_EQ(comparison.problem, "the target \"libcmap, live, shm\" is missing from the new file");
  EXPECT_EQ(comparison.status(), 2);
  EXPECT_EQ(Compare(before, {Target({SituationWith("a", kFail, 100, 1)})}).status(), 1);
  EXPECT_EQ(Compare({before[0]}, before).status(), 0);
}

// If a build has a rare defect, another seed may miss it, or show it in another clause.
TEST(Compare, DoesNotCountDifferencesThatChanceExplains) {
  const RecordedTarget one =
      Target({SituationWith("a", kFail, 100, 90), SituationWith("b", kFail, 100, 2)}, 1);
  const RecordedTarget two =
      Target({SituationWith("a", kFail, 100, 91), SituationWith("b", kPass, 100)}, 2);
  EXPECT_EQ(Changes(one, two), List{Kind::kByChance});
  EXPECT_EQ(Changes(two, one), List{Kind::kByChance});
}

TEST(Compare, CountsDifferencesThatChanceDoesNotExplain) {
  const RecordedTarget one =
      Target({SituationWith("a", kFail, 100, 90), SituationWith("b", kFail, 100, 60)}, 1);
  const RecordedTarget two =
      Target({SituationWith("a", kFail, 100, 91), SituationWith("b", kPass, 100)}, 2);
  EXPECT_EQ(Changes(one, two), List{Kind::kFixed});
  EXPECT_EQ(Changes(two, one), List{Kind::kNewlyFailing});
}

TEST(Compare, CountsEveryDifferenceInTheSameCases) {
  const RecordedTarget one =
      Target({SituationWith("a", kFail, 100, 90), SituationWith("b", kFail, 100, 2)});
  const RecordedTarget two =
      Target({SituationWith("a", kFail, 100, 91), SituationWith("b", kPass, 100)});
  EXPECT_EQ(Changes(one, two), List{Kind::kFixed});
}

TEST(Compare, ShowsKnownDeparturesThatCameOrWent) {
  SituationSummary mended = SituationWith("a", kPass, 100);
  mended.mended = true;
  const RecordedTarget known = Target({SituationWith("a", kKnown, 100)});
  EXPECT_EQ(Changes(known, Target({mended}, 2)), List{Kind::kDepartureGone});
  const std::string text = FormatComparison(Compare({known}, {Target({mended}, 2)}));
  EXPECT_NE(text.find("0 newly failing, 1 fixed, 1 known departures gone"), text.npos) << text;
  EXPECT_EQ(Changes(Target({mended}, 2), known), List{Kind::kNewDeparture});
  // Two cases are too few to say that the departure is gone.
  EXPECT_EQ(Changes(known, Target({SituationWith("a", kPass, 2)}, 2)), List{});
}

TEST(Compare, ShowsClausesThatAreNoLongerReached) {
  RecordedTarget after = Target({SituationWith("a", kPass, 100)}, 2);
  const auto before = [](int64_t cases) {
    return Target({SituationWith("a", kPass, 100), SituationWith("b", kPass, cases)});
  };
  // Clause b has no result, so the new check did not select it. That is no change.
  EXPECT_EQ(Changes(before(100), after), List{});
  after.results.push_back({.clause = "b"});
  EXPECT_EQ(Changes(before(100), after), List{Kind::kNotReached});
  EXPECT_EQ(Changes(before(3), after), List{});
}

TEST(Compare, ShowsChangedOutcomes) {
  const auto with = [](NamedCounts outcomes, uint64_t seed) {
    return Target({SituationWith("undocumented.order", kPass, 100, 0, std::move(outcomes))}, seed);
  };
  const Comparison comparison =
      Compare({with({{"in order", 100}}, 1)}, {with({{"by key", 100}}, 2)});
  ASSERT_EQ(KindsOfChanges(comparison), List{Kind::kOutcomeChanged});
  EXPECT_EQ(comparison.changes[0].before, "in order in 100 cases");
  EXPECT_EQ(comparison.changes[0].after, "by key in 100 cases");
  // Chance can explain a difference in one of a hundred cases.
  EXPECT_EQ(Changes(with({{"in order", 100}}, 1), with({{"in order", 99}, {"by key", 1}}, 2)),
            List{});
}

TEST(Compare, MatchesByClauseIfAFileHasNoSituations) {
  RecordedTarget old = Target({SituationWith("a", kPass, 100), SituationWith("b", kPass, 100)});
  old.has_situations = false;
  old.situations.clear();
  const Comparison comparison = Compare(
      {old}, {Target({SituationWith("a", kFail, 100, 4), SituationWith("b", kPass, 100)}, 2)});
  EXPECT_EQ(KindsOfChanges(comparison), List{Kind::kNewlyFailing});
  EXPECT_NE(FormatComparison(comparison).find("does not record situations"), std::string::npos);
}

TEST(Compare, SaysThatNoTargetIsInBoth) {
  const Comparison comparison = Compare({Target({})}, {});
  EXPECT_EQ(comparison.problem, "the two files have no target in common, so nothing was compared");
  EXPECT_TRUE(Has(FormatComparison(comparison), "only in the old file; not compared"));
  EXPECT_TRUE(Has(FormatComparison(comparison), "\nthe two files have no target in common"));
  EXPECT_EQ(Compare({Target({})}, {Target({})}).problem, "");
}

// An interrupted check generated only the first properties. The clauses that it did not reach prove
// nothing.
TEST(Compare, UsesOnlyVerdictsOfAnIncompleteCheck) {
  const RecordedTarget whole =
      Target({SituationWith("a", kPass, 100), SituationWith("b", kPass, 100)});
  RecordedTarget half =
      Target({SituationWith("a", kFail, 100, 1), SituationWith("b", kNotReached, 0)});
  half.situations.pop_back();
  half.problem = "interrupted";
  const Comparison comparison = Compare({whole}, {half});
  EXPECT_EQ(KindsOfChanges(comparison), List{Kind::kNewlyFailing});
  EXPECT_EQ(comparison.problem, "the new check is not complete");
  EXPECT_EQ(Changes(half, whole), List{Kind::kFixed});
  EXPECT_EQ(Compare({half}, {whole}).problem, "");
}

TEST(Compare, DoubtsNewFailuresOnlyOfATargetWhoseOldSearchIsUnfinished) {
  std::vector before(2, Target({SituationWith("a", kPass, 100)}));
  std::vector after(2, Target({SituationWith("a", kFail, 100, 1)}));
  before[1].target.name = after[1].target.name = "other";
  before[0].identity.shard.unfinished = "shard 2 of 2 is missing";
  const Comparison comparison = Compare(before, after);
  EXPECT_EQ(KindsOfChanges(comparison), (List{Kind::kByChance, Kind::kNewlyFailing}));
  EXPECT_EQ(comparison.problem, "the old search is not complete");
  // This failure is so frequent that the old cases would have shown it, so it is new.
  EXPECT_EQ(Changes(before[0], Target({SituationWith("a", kFail, 100, 90)})),
            List{Kind::kNewlyFailing});
}

TEST(Compare, AnOldFailureExcusesNoNewOneAfterAnUnfinishedCheck) {
  RecordedTarget before = Target({SituationWith("a", kFail, 9, 9), SituationWith("b", kPass, 1)});
  before.problem = before.identity.shard.unfinished = "interrupted";
  EXPECT_EQ(Compare({before},
                    {Target({SituationWith("a", kFail, 9, 9), SituationWith("b", kFail, 3, 2)})})
                .problem,
            "the old search is not complete");
  // With the same seed, the case that passed before must be among those that fail now.
  RecordedTarget after = Target({SituationWith("a", kFail, 9, 9), SituationWith("b", kFail, 3, 3)});
  EXPECT_EQ(Changes(before, after), List{Kind::kNewlyFailing});
  after.identity.shard.search = "--seed=2";
  EXPECT_EQ(Changes(before, after), List{Kind::kByChance});
}

TEST(Compare, NamesEachFileThatDiffers) {
  RecordedTarget before = Target({});
  before.identity.files = {{"libcmap", "/lib/libcmap.so.4", "3.1.7", "ab12"},
                           {"corosync", "/sbin/corosync", "3.1.7", "cd34"}};
  RecordedTarget after = before;
  after.identity.files[1] = {"corosync", "/new/corosync", "3.1.8", "ef56"};
  const std::string text = FormatComparison(Compare({before}, {after}));
  EXPECT_TRUE(
      text.starts_with("corosync: /sbin/corosync, version 3.1.7 (sha256 cd34), now "
                       "/new/corosync, version 3.1.8 (sha256 ef56)\n"))
      << text;
}

TEST(Compare, IgnoresCompatibilityThatIsNotClaimed) {
  SituationSummary met = SituationWith("a", kPass, 100);
  met.compatible = kFail;
  RecordedTarget after = Target({met}, 2);
  EXPECT_EQ(Changes(Target({SituationWith("a", kPass, 100)}), after), List{Kind::kNewlyFailing});
  after.claims_compatibility = false;
  EXPECT_EQ(Changes(Target({SituationWith("a", kPass, 100)}), after), List{});
}

TEST(Compare, CallsNothingFixedIfARunOfTheNewSweepWasNotJudged) {
  RecordedSearch before = {{}, {}, "sweep", {"client"}, {}, {}, {}};
  RecordedSearch after = before;
  before.findings.emplace_back().id = "crash";
  const auto compared = [&] {
    return CompareFiles({"old", {}, {Concluded(before)}}, {"new", {}, {Concluded(after)}});
  };
  EXPECT_EQ(KindsOfChanges(compared()), List{Kind::kFixed});
  after.counts = {{"not_judged", 1}};
  EXPECT_EQ(KindsOfChanges(compared()), List{Kind::kByChance});
  EXPECT_EQ(compared().status(), 2);
}

TEST(Compare, CallsAFindingFixedOnlyIfTheNewSweepHadTheOldRuns) {
  const auto is_fixed = [](const ShardIdentity& old, const ShardIdentity& now) {
    RecordedSearch before = {{}, {}, "sweep", {"client"}, {}, {}, {}};
    RecordedSearch after = before;
    before.findings.emplace_back().id = "crash";
    before.identity.shard = old;
    after.identity.shard = now;
    const Comparison comparison = CompareFiles({"old", {}, {before}}, {"new", {}, {after}});
    EXPECT_EQ(comparison.Count(Kind::kFixed) + comparison.Count(Kind::kNotRetested), 1);
    return comparison.Count(Kind::kFixed) == 1;
  };
  const ShardIdentity whole = {"sweep -- client -f"};
  for (const char* wider : {"sweep --pairs -- client -f", "sweep --unfair -- client -f"}) {
    EXPECT_TRUE(is_fixed(whole, {wider})) << wider;
    EXPECT_FALSE(is_fixed({wider}, whole)) << wider;
  }
  for (const char* narrower :
       {"sweep --faults='host.*' -- client -f", "sweep -- client -f (a sample)"}) {
    EXPECT_TRUE(is_fixed({narrower}, whole)) << narrower;
    EXPECT_FALSE(is_fixed(whole, {narrower})) << narrower;
  }
  for (const char* other : {"sweep -- client", "sweep --transport=socket -- client -f",
                            "sweep --corosync -- client -f", "sweep --again -- client -f"}) {
    EXPECT_FALSE(is_fixed(whole, {other})) << other;
  }
  EXPECT_FALSE(is_fixed(whole, {whole.search, 1, 2}));
  const auto with_input = [&whole](const std::string& role, const std::string& sha256) {
    return ShardIdentity{whole.search, 1, 1, {{role, "file", "", sha256}}};
  };
  EXPECT_FALSE(is_fixed(with_input("--plan", "1"), with_input("--plan", "2")));
  // The fix of a script changes a file among the arguments of its interpreter.
  EXPECT_TRUE(is_fixed(with_input("argument", "1"), with_input("argument", "2")));
}

}  // namespace
}  // namespace compare
}  // namespace cmapsim
