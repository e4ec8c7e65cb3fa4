#include "conformance/search/tally/tally.h"

#include <algorithm>
#include <utility>

#include "conformance/judge/evidence_kind.h"
#include "conformance/judge/parts.h"
#include "conformance/spec/dispatch_errors.h"
#include "conformance/spec/versions.h"
#include "sim/core/lists.h"

namespace cmapsim {
inline namespace search {
namespace {

// Adds the observation to the evidence for its clause.
void AddEvidence(int64_t case_index, const Observation& seen, const Step* step,
                 ClauseTally& tally) {
  if (seen.conformity == Conformity::kUnknown) return;
  tally.decisive.Add(case_index);
  const size_t count = PartsOf(seen.clause).size();
  if (count == 0) return;
  std::vector<size_t> shown;
  AddShownParts(seen, step, shown);
  if (!shown.empty()) tally.result.parts.resize(count);
  for (const size_t part : shown) ++tally.result.parts[part];
}

void KeepWorse(Judgement& worst, const Judgement& by) {
  worst = {Worse(worst.documented, by.documented), Worse(worst.compatible, by.compatible)};
}

Judgement AsFlaky(const Judgement& judgement) {
  return {FlakyIfFinding(judgement.documented), FlakyIfFinding(judgement.compatible)};
}

// Enters the verdicts. Tells whether they are graver than those before.
bool KeepWorse(Result& result, const Judgement& by) {
  const Verdict before = WorstOf(result);
  result.verdict = Worse(result.verdict, by.documented);
  result.compatible = Worse(result.compatible, by.compatible);
  return WorstOf(result) != before;
}

// Makes the result's situation and detail describe this observation.
void SetShownObservation(const Observation& seen, const std::string& note, Result& result) {
  result.situation = seen.situation.Id();
  result.detail = Describe(seen) + note;
  result.note = note;
  result.reason.clear();
}

// Returns the outcome's tally, and adds one if it is new. Null: the list is full. The limit is
// higher for findings, because new expectations are written from their outcomes.
OutcomeTally* SlotFor(const std::string& outcome, std::vector<OutcomeTally>& outcomes, bool fails) {
  constexpr size_t kWithFindings = 128;
  const auto at = std::ranges::find(outcomes, outcome, &OutcomeTally::outcome);
  if (at != outcomes.end()) return &*at;
  if (outcomes.size() >= (fails ? kWithFindings : SituationSummary::kOutcomes)) return nullptr;
  return &outcomes.emplace_back(OutcomeTally{outcome});
}

// One case without a fault shows that none is needed, so the others no longer matter.
void AddSuspects(const Suspects& suspects, SuspectsOfCases& all) {
  if (suspects.empty()) all = {suspects};
  if (all.empty() || !all[0].empty()) AddIfNew(suspects, all);
}

}  // namespace

bool ObservationJudge::Fails(const Judgement& judgement) const {
  return IsFinding(judgement.documented) ||
         (expectations_.compatible && IsFinding(judgement.compatible));
}

bool ObservationJudge::MustRepeat(const Observation& seen, const Judgement& judgement) const {
  return real_time_ && Fails(judgement) && RestsOnTime(seen);
}

const Expectation* ObservationJudge::ExpectationFor(const Observation& seen) const {
  const Expectation* known = ExpectationOf(seen, expectations_);
  const bool holds = known != nullptr && !known->IsAbsentFrom(build_);
  return holds && Excuses(*known, seen) ? known : nullptr;
}

std::string ObservationJudge::NoteOn(const Observation& seen) const {
  const Expectation* known = ExpectationOf(seen, expectations_);
  if (known == nullptr) return {};
  if (Excuses(*known, seen)) {
    if (!known->IsAbsentFrom(build_)) return {};
    if (IsBefore(build_.libqb, known->since_libqb))
      return " (a known departure, but only with libqb " + known->since_libqb + " or later)";
    return known->mended.empty() ? " (fixed in libqb " + known->mended_libqb + ")"
                                 : " (fixed in " + known->mended + ")";
  }
  if (seen.conformity != Conformity::kConforms || known->is_shipped || !known->IsRequiredOf(build_))
    return {};
  return " (the departure recorded for " + expectations_.target + " " +
         VersionWords(known->versions) + " did not occur, so the expectation is out of date)";
}

SituationTally& TallyOf(const Situation& situation, std::vector<SituationTally>& tallies) {
  const auto at = std::ranges::find(tallies, situation, &SituationTally::situation);
  return at != tallies.end() ? *at : tallies.emplace_back(SituationTally{situation});
}

void SituationTally::Meet(int64_t case_index, const Observation& seen) {
  cases.Add(case_index);
  if (seen.conformity == Conformity::kConforms) ++kept;
  if (OutcomeTally* one = SlotFor(seen.outcome, outcomes, false)) one->cases.Add(case_index);
}

void SituationTally::AddVerdicts(const Observation& seen, const Judgement& judgement, bool fails) {
  KeepWorse(worst, judgement);
  if (OutcomeTally* one = fails ? SlotFor(seen.outcome, outcomes, true) : nullptr) {
    AddSuspects(seen.suspects, one->suspects);
    one->finding = Worse(one->finding, Worse(judgement.documented, judgement.compatible));
  }
}

void SituationTally::Add(int64_t case_index, const Observation& seen, const Judgement& judgement,
                         bool fails) {
  AddVerdicts(seen, judgement, fails);
  Meet(case_index, seen);
  if (fails) failing.Add(case_index);
}

void SituationTally::Merge(const SituationTally& later) {
  cases.count += later.cases.count;
  failing.count += later.failing.count;
  kept += later.kept;
  KeepWorse(worst, later.worst);
  for (const OutcomeTally& from : later.outcomes) {
    OutcomeTally* one = SlotFor(from.outcome, outcomes, IsFinding(from.finding));
    if (one == nullptr) continue;
    one->cases.count += from.cases.count;
    one->finding = Worse(one->finding, from.finding);
    for (const Suspects& suspects : from.suspects) AddSuspects(suspects, one->suspects);
  }
}

void AddCause(const CauseTally& cause, std::vector<CauseTally>& causes) {
  const auto at = std::ranges::find_if(causes, [&cause](const CauseTally& one) {
    return one.clause == cause.clause && one.situation == cause.situation &&
           one.outcome == cause.outcome && one.suspects == cause.suspects;
  });
  if (at == causes.end()) return causes.push_back(cause);
  at->cases += cause.cases;
  for (const auto& [clause, cases] : cause.clauses) at->clauses[clause] += cases;
}

void DispatchTable::Add(int64_t case_index, const Observation& seen, const Judgement& judgement) {
  // Only observations that belong to a row count. A known departure from another function's clause
  // is left out too, because it says nothing about the dispatch mode.
  const bool is_own = seen.rows != 0 && seen.clause.starts_with("cmap_dispatch.");
  if (!is_own && (seen.rows == 0 || judgement.documented == Verdict::kExpectedFail)) return;
  for (size_t row = 0; row < kDispatchRowCount; ++row) {
    if ((seen.rows & Bit(static_cast<DispatchRow>(row))) == 0) continue;
    Cell& cell = cells_[{seen.mode, row}];
    KeepWorse(cell.worst, judgement);
    const bool is_unknown = seen.conformity == Conformity::kUnknown;
    (is_unknown ? cell.unknown : cell.judged).Add(case_index);
    if (!is_unknown && (row < kDispatchSituations.size() || !seen.is_forged))
      cell.unforged.Add(case_index);
  }
}

void DispatchTable::Merge(const DispatchTable& later) {
  for (const auto& [place, from] : later.cells_) {
    Cell& cell = cells_[place];
    KeepWorse(cell.worst, from.worst);
    cell.judged.count += from.judged.count;
    cell.unforged.count += from.unforged.count;
    cell.unknown.count += from.unknown.count;
  }
}

std::vector<DispatchCellSummary> DispatchTable::CellsOf(int32_t mode) const {
  std::vector<DispatchCellSummary> met;
  for (const auto& [place, cell] : cells_) {
    if (place.first != mode) continue;
    met.push_back({std::string(DispatchRowName(place.second)), cell.worst.documented,
                   cell.worst.compatible, cell.judged.count,
                   cell.judged.count - cell.unforged.count, cell.unknown.count});
  }
  return met;
}

bool Tally::Add(int64_t case_index, const Observation& seen,
                const ObservationJudge& observation_judge, const Step* step) {
  ClauseTally& tally = clauses_[seen.clause];
  ++(seen.conformity == Conformity::kUnknown ? tally.result.unknown : tally.result.cases);
  if ((seen.injected & (Bit(DispatchRow::kSignal) | Bit(DispatchRow::kError))) != 0)
    injected_.Add(case_index);
  AddEvidence(case_index, seen, step, tally);
  if (step != nullptr && step->op == Op::kDispatch) {
    const std::string_view code = DispatchErrorIn(seen.outcome);
    if (!code.empty()) dispatch_errors_[{step->mode, code}].Add(case_index);
  }
  const Judgement judgement = observation_judge.Of(seen);
  SituationTally& situation = TallyOf(seen.situation, tally.situations);
  if (observation_judge.MustRepeat(seen, judgement)) {
    situation.Meet(case_index, seen);
    UnconfirmedFindings& findings = tally.to_repeat;
    KeepWorse(findings.worst, judgement);
    if (findings.cases.Add(case_index) && findings.first.size() < UnconfirmedFindings::kKept) {
      findings.first.push_back({case_index, seen});
    }
    return false;
  }
  const bool fails = observation_judge.Fails(judgement);
  situation.Add(case_index, seen, judgement, fails);
  dispatch_table_.Add(case_index, seen, judgement);
  const Verdict gravity = Worse(judgement.documented, judgement.compatible);
  const bool graver = KeepWorse(tally.result, judgement);
  if (graver && gravity == Verdict::kPass) {
    tally.result.situation = kUsualSituation;
    tally.result.detail.clear();
  } else if (graver) {
    SetShownObservation(seen, fails ? observation_judge.NoteOn(seen) : "", tally.result);
  }
  const bool wanted = gravity == Verdict::kExpectedFail && (graver || tally.evidence.empty());
  if (const Expectation* known = wanted ? observation_judge.ExpectationFor(seen) : nullptr) {
    if (tally.evidence.empty()) tally.evidence = known->evidence;
    if (graver) tally.result.reason = known->reason;
  }
  if (fails && !tally.first_failing) tally.first_failing = FailingCase{case_index, seen};
  return fails;
}

// NOLINTNEXTLINE(performance-unnecessary-value-param): it is moved from, part by part
std::vector<std::string_view> Tally::Merge(Tally later) {
  std::vector<std::string_view> first_failures;
  for (auto& [clause, from] : later.clauses_) {
    ClauseTally& into = clauses_[clause];
    AddResult(from.result, into.result);
    into.decisive.count += from.decisive.count;
    if (into.evidence.empty()) into.evidence = std::move(from.evidence);
    UnconfirmedFindings& findings = into.to_repeat;
    KeepWorse(findings.worst, from.to_repeat.worst);
    findings.cases.count += from.to_repeat.cases.count;
    for (FailingCase& failing : from.to_repeat.first) {
      if (findings.first.size() < UnconfirmedFindings::kKept)
        findings.first.push_back(std::move(failing));
    }
    for (const SituationTally& one : from.situations) {
      TallyOf(one.situation, into.situations).Merge(one);
    }
    if (!into.first_failing && from.first_failing) {
      into.first_failing = std::move(from.first_failing);
      first_failures.push_back(clause);
    }
  }
  dispatch_table_.Merge(later.dispatch_table_);
  injected_.count += later.injected_.count;
  for (const CauseTally& cause : later.causes_) AddCause(cause, causes_);
  for (const auto& [key, cases] : later.dispatch_errors_)
    dispatch_errors_[key].count += cases.count;
  return first_failures;
}

void Tally::NoteCause(const std::vector<const Observation*>& findings) {
  if (findings.empty()) return;
  const Observation& first = *findings.front();
  CauseTally cause = {first.clause, first.situation, 1, {}, first.outcome, first.suspects};
  for (const Observation* seen : findings) cause.clauses[seen->clause] = 1;
  AddCause(cause, causes_);
}

void Tally::SaveTraceOfFailingCase(int64_t case_index, std::string_view trace) {
  constexpr size_t kLongest = size_t{64} << 10;
  for (auto& [clause, tally] : clauses_) {
    for (FailingCase& failing : tally.to_repeat.first) {
      if (failing.case_index == case_index && trace.size() <= kLongest) failing.trace = trace;
    }
  }
}

void Tally::Confirm(std::string_view clause, const FailingCase& shown, const std::string& note) {
  ClauseTally& tally = clauses_.at(clause);
  tally.to_repeat.settled = true;
  const Judgement& found = tally.to_repeat.worst;
  KeepWorse(tally.result, found);
  dispatch_table_.Add(shown.case_index, shown.seen, found);
  TallyOf(shown.seen.situation, tally.situations).AddVerdicts(shown.seen, found, true);
  NoteCause({&shown.seen});
  if (tally.first_failing) return;
  tally.first_failing = shown;
  SetShownObservation(shown.seen, note, tally.result);
}

void Tally::MarkFlaky(std::string_view clause, const FailingCase& shown, const std::string& note) {
  ClauseTally& tally = clauses_.at(clause);
  tally.to_repeat.settled = true;
  const Judgement flaky = AsFlaky(tally.to_repeat.worst);
  TallyOf(shown.seen.situation, tally.situations).AddVerdicts(shown.seen, flaky, false);
  dispatch_table_.Add(shown.case_index, shown.seen, flaky);
  if (KeepWorse(tally.result, flaky)) SetShownObservation(shown.seen, note, tally.result);
}

void Tally::AddNote(std::string_view clause, const std::string& note) {
  clauses_.at(clause).result.detail += note;
  clauses_.at(clause).result.note += note;
}

}  // namespace search
}  // namespace cmapsim
