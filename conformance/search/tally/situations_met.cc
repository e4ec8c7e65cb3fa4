#include "conformance/search/tally/situations_met.h"

#include <algorithm>
#include <map>
#include <string>

#include "conformance/judge/observations.h"
#include "conformance/spec/clause.h"
#include "conformance/spec/clause_ids.h"
#include "conformance/spec/situations.h"
#include "sim/core/lists.h"

namespace cmapsim {
inline namespace search {
namespace {

// A known departure counts as mended only after the target kept the promise this often. Once is
// enough for a version that is known to show the departure each time.
constexpr int64_t kKeptWanted = 10;

// Tells whether the departure shows on such a target. An expectation that names no transports shows
// on all.
bool ShowsOnTarget(const Expectation& known, const TargetInfo& target) {
  if (known.shows.empty()) return true;
  const std::string place =
      std::string(target.live() ? "live " : "") + std::string(TransportName(target.transport));
  return IsListed(place, known.shows);
}

bool IsMended(const SituationTally& tally, const Expectation& known, const TestedVersions& build) {
  const int64_t wanted = known.IsRequiredOf(build) ? 1 : kKeptWanted;
  if (tally.worst.documented != Verdict::kPass || tally.kept < wanted) return false;
  // An intermittent departure also has conforming outcomes. So it counts as fixed only if none of
  // its known outcomes was seen.
  return std::ranges::none_of(
      tally.outcomes, [&known](const OutcomeTally& one) { return known.Accepts(one.outcome); });
}

bool IsOfDeletedTrackers(const SituationSummary& met) {
  return met.situation == Situation(SituationId::kOnlyDeletedTrackers).Id() ||
         met.situation == Situation(SituationId::kDeletedTrackerFirst).Id();
}

SituationSummary SummaryOfSituation(const Clause& clause, const SituationTally& tally,
                                    const ObservationJudge& observation_judge,
                                    const TargetInfo& target) {
  SituationSummary met = {
      clause.id,         tally.situation.Id(), tally.worst.documented, tally.worst.compatible,
      tally.cases.count, tally.failing.count};
  for (const OutcomeTally& one : tally.outcomes) {
    met.outcomes.emplace_back(one.outcome, one.cases.count);
    if (IsFinding(one.finding)) met.findings[one.outcome] = one.finding;
    if (!one.suspects.empty()) met.suspects[one.outcome] = one.suspects;
  }
  if (const Expectation* known = observation_judge.expectations().Find(
          clause.id, tally.situation, tally.outcomes.empty() ? "" : tally.outcomes[0].outcome)) {
    if (met.verdict == Verdict::kExpectedFail) met.known = known->reason;
    // A departure is not reported as mended if its expectation already says so for this version.
    met.mended = !known->is_inherited && !known->IsAbsentFrom(observation_judge.build()) &&
                 IsMended(tally, *known, observation_judge.build()) &&
                 clause.level != ClauseLevel::kUndocumented && ShowsOnTarget(*known, target);
  }
  return met;
}

}  // namespace

Judgement JudgementOf(const WrittenCase& written, const ObservationJudge& observation_judge) {
  if (!written.tolerated.empty()) return {Verdict::kPass, Verdict::kExpectedFail};
  if (!written.unlike_corosync) return observation_judge.Of(*written.seen);
  const bool known = observation_judge.ExpectationFor(*written.seen) != nullptr;
  const bool is_open = written.seen->conformity == Conformity::kUnknown;
  return {is_open ? Verdict::kInconclusive : Verdict::kPass,
          known ? Verdict::kExpectedFail : Verdict::kFail};
}

bool BlocksAfterReadyPoll(const std::vector<SituationSummary>& situations) {
  return std::ranges::any_of(situations, [](const SituationSummary& met) {
    return met.clause == id::cmap_dispatch_one &&
           met.CasesByOutcome().contains(std::string(kBlockedAfterReadyPoll));
  });
}

std::vector<SituationSummary> SituationsMet(const std::vector<SearchJob>& jobs,
                                            const std::vector<WrittenCase>& written,
                                            const ObservationJudge& observation_judge,
                                            const TargetInfo& target) {
  std::map<std::string_view, std::vector<SituationTally>> by_clause;
  for (const SearchJob& job : jobs) {
    for (const auto& [clause, tally] : job.tally.clauses()) {
      for (const SituationTally& one : tally.situations) {
        TallyOf(one.situation, by_clause[clause]).Merge(one);
      }
    }
  }
  int64_t number = 0;
  for (const WrittenCase& one : written) {
    if (!one.seen) continue;
    const Judgement judgement = JudgementOf(one, observation_judge);
    TallyOf(one.seen->situation, by_clause[one.clause])
        .Add(number++, *one.seen, judgement, observation_judge.Fails(judgement));
  }
  std::vector<SituationSummary> all;
  for (const Clause& clause : ClauseRegister::Get().clauses()) {
    const std::ptrdiff_t first = std::ssize(all);
    for (const SituationTally& tally : by_clause[clause.id]) {
      all.push_back(SummaryOfSituation(clause, tally, observation_judge, target));
    }
    std::sort(all.begin() + first, all.end(),
              [](const auto& a, const auto& b) { return a.situation < b.situation; });
  }
  // A library that blocks instead of returning an error has not fixed that departure.
  if (BlocksAfterReadyPoll(all)) {
    for (SituationSummary& met : all) met.mended = met.mended && !IsOfDeletedTrackers(met);
  }
  return all;
}

}  // namespace search
}  // namespace cmapsim
