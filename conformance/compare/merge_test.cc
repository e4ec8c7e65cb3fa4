#include "conformance/report/shards/merge.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <string>
#include <utility>
#include <vector>

#include "conformance/cluster/report/cluster_results.h"
#include "conformance/compare/result_file.h"
#include "conformance/programs/report/program_results.h"
#include "conformance/report/made_up_reports.h"
#include "sim/core/random.h"

namespace cmapsim {
inline namespace compare {
namespace {

constexpr uint64_t kSeeds = 30;
constexpr int64_t kShards = 4;

std::string TextOf(const RecordedTarget& record) { return FormatJson({record}); }
std::string TextOf(const RecordedSearch& record) { return FormatJson({}, {record}); }

// A shard comes to a merge through its file.
RecordedTarget RoundTripThroughJson(const RecordedTarget& record) {
  return ReadResults(TextOf(Concluded(record)), "a.json").value().targets.at(0);
}
RecordedSearch RoundTripThroughJson(const RecordedSearch& record) {
  return ReadResults(TextOf(Concluded(record)), "a.json").value().searches.at(0);
}

int64_t Below(Random& random, uint64_t bound) { return static_cast<int64_t>(random.Below(bound)); }
std::string RandomWordOf(Random& random, const std::vector<std::string>& words) {
  return words[random.Below(words.size())];
}

RecordedTarget RandomCheckShard(Random& random, int64_t shard) {
  constexpr Verdict kVerdicts[] = {Verdict::kNotReached, Verdict::kPass, Verdict::kPass,
                                   Verdict::kExpectedFail, Verdict::kFail};
  RecordedTarget record = {{made_up::Report({})}};
  record.cases = Below(random, 50);
  for (const std::string clause : {"cmap_dispatch.all", "cmap_dispatch.one", "cmap_get.value"}) {
    const Verdict verdict = kVerdicts[random.Below(std::size(kVerdicts))];
    const std::string plan = clause + std::to_string(shard);
    record.results.push_back(made_up::Of(clause, RandomWordOf(random, {"p", "q"}), verdict, verdict,
                                         "in " + plan, plan));
    record.situations.push_back({clause,
                                 RandomWordOf(random, {"s", "t"}),
                                 verdict,
                                 verdict,
                                 9,
                                 Below(random, 3),
                                 {{RandomWordOf(random, {"x", "y"}), 9}}});
    record.plans.push_back({plan, {clause}, {}, {}, {}, {}});
    if (verdict == Verdict::kFail) record.causes.push_back({clause, "s", 1, 9, "in " + plan});
  }
  return record;
}

RecordedSearch RandomSweepShard(Random& random, int64_t shard) {
  RecordedSearch record = {
      {}, {}, "sweep", {"client"}, CountsOfSweep({}, 0), {RandomWordOf(random, {"m", "n"})}, {}};
  record.identity.shard.count = kShards;
  AddCounts({{"faults", 20}, {"runs", 20}, {"struck", 20}}, record.counts);
  record.share.of_whole = {{"points", 30}};
  record.share.needs_further = random.Below(12) != 0;
  for (int64_t i = 0; i < 4; ++i) {
    if (random.Below(3) == 0) continue;
    ProgramCause& cause = record.share.causes.emplace_back();
    cause.key = "key " + std::to_string(i);
    cause.finding.kind = i == 0 ? FindingKind::kCrash : FindingKind::kWrongAnswer;
    cause.kind = FindingKindName(cause.finding.kind);
    cause.detail = RandomWordOf(random, {"it lies", "it errs"});  // equal details mean one defect
    const int64_t order = (Below(random, 9) * 4 + i) * kShards + shard;
    const std::string fault = RandomWordOf(random, {"f", "g"});
    cause.AddRuns(1, static_cast<size_t>(order));
    cause.faults[fault] = 1;
    cause.repeated = true;
    cause.path = "of run " + std::to_string(order);
    if (random.Below(2) == 0)
      record.share.further.push_back({cause.key, order, fault, i == 1, cause.key});
  }
  record.findings = SortOut(record.share.causes).causes;
  NameCauses(record.findings, {});
  return record;
}

RecordedSearch RandomLibrarySweepShard(Random& random, int64_t shard) {
  RecordedSearch record = RandomSweepShard(random, shard);
  record.concerns_library = true;
  record.share.further.clear();
  record.findings = record.share.causes;
  for (ProgramCause& cause : record.findings) cause.id = cause.key;
  return record;
}

// Counts a run as a search does. The seed alone decides what it shows.
void AddRandomRun(uint64_t seed, int64_t number, RecordedTarget& record) {
  Random random(seed);
  ClusterTrace trace;
  if (random.Below(2) == 0)
    trace.events.emplace_back(
        TimeAndNode(),
        ev::Finding{1, RandomWordOf(random, {"group.order", "group.gap/a", "group.gap/b"}),
                    "in run " + std::to_string(number)});
  if (random.Below(4) == 0)
    trace.events.emplace_back(TimeAndNode(), ev::LeftOut{NotJudgedReason::kInapplicable, "links.*",
                                                         "", "it has one link"});
  AddClusterRun(trace, record);
  for (ClusterFinding& finding :
       FindingsOfRun(trace, "*", "plan " + std::to_string(number), "replay")) {
    finding.rank = random.Below(3);
    finding.example = number;
    finding.numbers = {number};
    finding.is_by_chance = random.Below(4) != 0;
    record.clusters.Add(finding);
  }
}

RecordedTarget RandomClusterShard(Random& random, int64_t shard) {
  RecordedTarget record = NewClusterRecord(1, "*");
  for (int64_t i = Below(random, 4); i > 0; --i)
    AddRandomRun(random.Next(), i * kShards + shard, record);
  return record;
}

RecordedTarget RandomTableShard(Random& random, int64_t shard) {
  RecordedTarget record = RandomClusterShard(random, shard);
  FailureTable& table = record.clusters.table;
  for (const int64_t number : {shard - 1, shard - 1 + kShards}) {
    table.rows.push_back({.kind = "{} dies",
                          .node = "n" + std::to_string(number),
                          .severity = static_cast<Severity>(random.Below(4)),
                          .number = number});
  }
  table.remedies = {{.id = RandomWordOf(random, {"r", "s"}),
                     .runs = 4,
                     .failing_runs = Below(random, 3),
                     .outcome = std::to_string(shard)}};
  return record;
}

template <typename Record>
void ExpectLawsOfMerging(Record (*generate)(Random&, int64_t)) {
  const auto merge = [](std::vector<Record> shards) { return Merge(std::move(shards), ""); };
  for (uint64_t seed = 1; seed <= kSeeds; ++seed) {
    SCOPED_TRACE("seed " + std::to_string(seed));
    Random random(seed);
    std::vector<Record> shards;
    for (int64_t index = 1; index <= kShards; ++index) {
      Record shard = generate(random, index);
      shard.identity.shard = {.index = index, .count = kShards};
      shards.push_back(RoundTripThroughJson(shard));
    }
    const std::string whole = TextOf(merge(shards));
    std::vector<Record> mixed = shards;
    for (Record& one : mixed) std::swap(one, mixed[random.Below(mixed.size())]);
    ASSERT_EQ(TextOf(merge(mixed)), whole) << "it is not commutative";
    while (shards.size() > 1) {
      const auto left = shards.begin() + Below(random, shards.size() - 1);
      *left = merge({left[0], left[1]});
      shards.erase(left + 1);
    }
    ASSERT_EQ(TextOf(shards.front()), whole) << "it is not associative";
  }
}

TEST(MergeIsAssociativeAndCommutative, ForChecks) { ExpectLawsOfMerging(&RandomCheckShard); }
TEST(MergeIsAssociativeAndCommutative, ForPrograms) { ExpectLawsOfMerging(&RandomSweepShard); }
TEST(MergeIsAssociativeAndCommutative, ForLibrarySweeps) {
  ExpectLawsOfMerging(&RandomLibrarySweepShard);
}
TEST(MergeIsAssociativeAndCommutative, ForClusters) { ExpectLawsOfMerging(&RandomClusterShard); }
TEST(MergeIsAssociativeAndCommutative, ForTables) { ExpectLawsOfMerging(&RandomTableShard); }

TEST(MergeOfChecks, HasOneCauseForOneFaultInSeveralFunctions) {
  std::vector<RecordedTarget> shards;
  for (const char* const clause : {"cmap_get.returns", "cmap_set.returns"}) {
    RecordedTarget shard = {{made_up::Report({})}};
    shard.identity.shard = {.index = std::ssize(shards) + 1, .count = 2};
    shard.causes = {{.clause = clause, .cases = 3, .of = 9, .fault = "a failed allocation: crash"}};
    shards.push_back(RoundTripThroughJson(shard));
  }
  const RecordedTarget merged = Merge(shards, "");
  ASSERT_EQ(merged.causes.size(), 1u);
  EXPECT_EQ(merged.causes[0].cases, 6);
  EXPECT_EQ(merged.causes[0].also, std::vector<std::string>{"cmap_set.returns"});
}

TEST(MergeOfClusters, IsTheWholeSearch) {
  for (uint64_t seed = 1; seed <= kSeeds; ++seed) {
    Random random(seed);
    RecordedTarget whole = NewClusterRecord(1, "*");
    std::vector<RecordedTarget> shards(kShards, whole);
    for (int64_t number = 1; number <= 12; ++number) {
      const uint64_t run = random.Next();
      AddRandomRun(run, number, whole);
      AddRandomRun(run, number, shards[random.Below(shards.size())]);
    }
    for (RecordedTarget& shard : shards) shard = RoundTripThroughJson(shard);
    ASSERT_EQ(TextOf(Merge(shards, "")), TextOf(Concluded(whole))) << "seed " << seed;
  }
}

TEST(MergeOfClusters, DecidesOverAllShardsWhatIsRare) {
  const auto shard_with = [](const std::vector<int64_t>& numbers, size_t rank) {
    RecordedTarget shard = NewClusterRecord(1, "*");
    shard.cases = 10;
    ClusterFinding& finding =
        shard.clusters.Add({{.id = "group.order", .runs = std::ssize(numbers), .rank = rank}});
    finding.numbers = numbers;
    finding.example = numbers.front();
    finding.plan = "of run " + std::to_string(finding.example);
    finding.is_by_chance = true;
    return RoundTripThroughJson(shard);
  };
  const RecordedTarget twice = Merge(std::vector{shard_with({4}, 9), shard_with({7}, 2)}, "");
  EXPECT_EQ(twice.outcome.status, 0) << twice.outcome.line;
  EXPECT_EQ(twice.plans.at(0).text, "of run 7");
  const RecordedTarget often = Merge(std::vector{shard_with({4, 8}, 2), shard_with({7}, 2)}, "");
  EXPECT_EQ(often.outcome.line, "1 finding in 20 runs");
  EXPECT_EQ(often.clusters.findings.at(0).numbers, (std::vector<int64_t>{4, 7, 8}));
  EXPECT_EQ(often.plans.at(0).text, "of run 4");
  RecordedTarget repeated = shard_with({4}, 9);
  repeated.clusters.findings[0].is_by_chance = false;
  repeated.clusters.findings[0].repeats.on_build = {.runs = 8, .showing = 1};
  const RecordedTarget confirmed = Merge(std::vector{repeated, shard_with({7}, 2)}, "");
  EXPECT_EQ(confirmed.outcome.status, 1);
  EXPECT_EQ(confirmed.plans.at(0).text, "of run 4");
}

}  // namespace
}  // namespace compare
}  // namespace cmapsim
