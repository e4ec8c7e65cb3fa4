#include "conformance/search/tally/tally.h"

#include <algorithm>
#include <iterator>
#include <utility>

#include "conformance/judge/evidence_kind.h"
#include "conformance/judge/parts.h"
#include "conformance/spec/versions.h"
#include "sim/trace/trace.h"

namespace cmapsim::inline search {
namespace {

// Adds the observation to the evidence for its clause.
void Count(int64_t case_index, const Observation& seen, const Step* step, ClauseTally& tally) {
  if (seen.conformity == Conformity::kUnknown) return;
  if (tally.last_case != case_index) ++tally.cases;
  tally.last_case = case_index;
  const size_t count = PartsOf(seen.clause).size();
  if (count == 0) return;
  std::vector<size_t> shown;
  AddShownParts(seen, step, shown);
  if (!shown.empty()) tally.parts.resize(count);
  for (const size_t part : shown) ++tally.parts[part];
}

bool IsGraver(Verdict a, Verdict b) { return a != b && Worse(a, b) == a; }

void Enter(int64_t case_index, const Observation& seen, const Judgement& judgement,
           ToRepeat& findings) {
  findings.documented = Worse(findings.documented, judgement.documented);
  findings.compatible = Worse(findings.compatible, judgement.compatible);
  if (findings.last_case == case_index) return;
  findings.last_case = case_index;
  ++findings.cases;
  if (findings.first.size() < ToRepeat::kKept) findings.first.push_back({case_index, seen});
}

void Merge(ToRepeat later, ToRepeat& into) {
  into.documented = Worse(into.documented, later.documented);
  into.compatible = Worse(into.compatible, later.compatible);
  into.cases += later.cases;
  const size_t room = ToRepeat::kKept - std::min(ToRepeat::kKept, into.first.size());
  const size_t taken = std::min(room, later.first.size());
  std::move(later.first.begin(), later.first.begin() + static_cast<std::ptrdiff_t>(taken),
            std::back_inserter(into.first));
}

}  // namespace

std::string Describe(const Observation& seen) {
  std::string text;
  if (!seen.situation.IsUsual()) text = seen.situation.Sentence() + ": ";
  if (seen.detail.empty()) return text + seen.outcome;
  // Some details, such as "1 bytes", only add to the outcome.
  const bool whole = seen.conformity != Conformity::kDeparts ||
                     seen.detail.find("expected") != std::string::npos ||
                     seen.detail.find(seen.outcome) != std::string::npos;
  return text + (whole ? "" : seen.outcome + ": ") + seen.detail;
}

bool Weighing::Fails(const Judgement& judgement) const {
  return IsFinding(judgement.documented) ||
         (expectations_.compatible && IsFinding(judgement.compatible));
}

bool Weighing::MustRepeat(const Observation& seen, const Judgement& judgement) const {
  return live_ && Fails(judgement) && RestsOnTime(seen);
}

const Expectation* Weighing::ExpectationFor(const Observation& seen) const {
  const Expectation* known = expectations_.Find(seen.clause, seen.situation);
  const bool holds = known != nullptr && !known->IsMendedIn(build_);
  return holds && known->Accepts(seen.outcome) ? known : nullptr;
}

std::string Weighing::NoteOn(const Observation& seen) const {
  const Expectation* known = expectations_.Find(seen.clause, seen.situation);
  if (known == nullptr) return {};
  if (known->Accepts(seen.outcome)) {
    if (!known->IsMendedIn(build_)) return {};
    return known->mended.empty() ? " (mended in libqb " + known->mended_libqb + ")"
                                 : " (mended in " + known->mended + ")";
  }
  if (seen.conformity != Conformity::kConforms || !known->IsRequiredOf(build_)) return {};
  return " (" + expectations_.target + " " + VersionWords(known->versions) +
         " is known to depart: the expectation no longer holds)";
}

bool Tally::Add(int64_t case_index, const Observation& seen, const Weighing& weighing,
                const Step* step) {
  ClauseTally& tally = clauses_[seen.clause];
  ++tally.observations;
  Count(case_index, seen, step, tally);
  const Judgement judgement = weighing.Of(seen);
  if (weighing.MustRepeat(seen, judgement)) {
    tally.situations.Meet(case_index, seen);
    Enter(case_index, seen, judgement, tally.to_repeat);
    return false;
  }
  const bool fails = weighing.Fails(judgement);
  tally.situations.Add(case_index, seen, judgement, fails);
  tally.documented = Worse(tally.documented, judgement.documented);
  tally.compatible = Worse(tally.compatible, judgement.compatible);
  const Verdict gravity = Worse(judgement.documented, judgement.compatible);
  const bool expected = gravity == Verdict::kExpectedFail;
  const Expectation* known =
      expected && (tally.evidence.empty() || IsGraver(gravity, tally.gravest))
          ? weighing.ExpectationFor(seen)
          : nullptr;
  if (known != nullptr && tally.evidence.empty()) tally.evidence = known->evidence;
  if (IsGraver(gravity, tally.gravest)) {
    tally.gravest = gravity;
    tally.detail = gravity == Verdict::kPass ? std::string() : Describe(seen);
    if (fails) tally.detail += weighing.NoteOn(seen);
    tally.situation = gravity == Verdict::kPass ? Situation() : seen.situation;
    tally.reason = known == nullptr ? std::string() : known->reason;
  }
  if (!tally.first_failing && fails) {
    tally.first_failing = Failing{case_index, seen};
  }
  return fails;
}

// NOLINTNEXTLINE(performance-unnecessary-value-param): it is moved from, part by part
std::vector<std::string_view> Tally::Merge(Tally later) {
  std::vector<std::string_view> first_failures;
  for (auto& [clause, from] : later.clauses_) {
    ClauseTally& into = clauses_[clause];
    into.observations += from.observations;
    into.cases += from.cases;
    if (into.parts.size() < from.parts.size()) into.parts.resize(from.parts.size());
    for (size_t i = 0; i < from.parts.size(); ++i) into.parts[i] += from.parts[i];
    into.documented = Worse(into.documented, from.documented);
    into.compatible = Worse(into.compatible, from.compatible);
    if (IsGraver(from.gravest, into.gravest)) {
      into.gravest = from.gravest;
      into.detail = std::move(from.detail);
      into.situation = std::move(from.situation);
      into.reason = std::move(from.reason);
    }
    if (into.evidence.empty()) into.evidence = std::move(from.evidence);
    cmapsim::Merge(std::move(from.to_repeat), into.to_repeat);
    into.situations.Merge(from.situations);
    if (!into.first_failing && from.first_failing) {
      into.first_failing = std::move(from.first_failing);
      first_failures.push_back(clause);
    }
  }
  causes_.Merge(later.causes_);
  return first_failures;
}

void Tally::NoteTrace(int64_t case_index, std::string_view trace, bool live) {
  constexpr size_t kLongest = size_t{64} << 10;
  const auto ending = EndingOf(trace);
  const bool hangs = ending && ending->kind == EndingKind::kHang;
  std::string digest;
  for (auto& [clause, tally] : clauses_) {
    for (Failing& failing : tally.to_repeat.first) {
      if (failing.case_index == case_index && trace.size() <= kLongest) failing.trace = trace;
    }
    if (live || !tally.first_failing || tally.first_failing->case_index != case_index) continue;
    if (digest.empty() && !hangs) digest = TraceDigest(trace);
    tally.first_failing->digest = digest;
  }
}

void Tally::Confirm(std::string_view clause, const Failing& shown, const std::string& note) {
  ClauseTally& tally = clauses_.at(clause);
  ToRepeat& found = tally.to_repeat;
  found.settled = true;
  tally.documented = Worse(tally.documented, found.documented);
  tally.compatible = Worse(tally.compatible, found.compatible);
  tally.situations.Enter(shown.seen, {found.documented, found.compatible});
  causes_.Add(shown.case_index, {&shown.seen});
  if (tally.first_failing) return;
  tally.first_failing = shown;
  tally.gravest = Worse(found.documented, found.compatible);
  tally.detail = Describe(shown.seen) + note;
  tally.situation = shown.seen.situation;
  tally.reason.clear();
}

void Tally::CallFlaky(std::string_view clause, const Failing& shown, const std::string& note) {
  ClauseTally& tally = clauses_.at(clause);
  tally.to_repeat.settled = true;
  const Verdict documented = FlakyIfFinding(tally.to_repeat.documented);
  const Verdict compatible = FlakyIfFinding(tally.to_repeat.compatible);
  tally.documented = Worse(tally.documented, documented);
  tally.compatible = Worse(tally.compatible, compatible);
  tally.situations.Enter(shown.seen, {documented, compatible});
  if (!IsGraver(Worse(documented, compatible), tally.gravest)) return;
  tally.gravest = Worse(documented, compatible);
  tally.detail = Describe(shown.seen) + note;
  tally.situation = shown.seen.situation;
  tally.reason.clear();
}

void Tally::TakeBack(std::string_view clause, const std::string& note) {
  ClauseTally& tally = clauses_.at(clause);
  tally.documented = FlakyIfFinding(tally.documented);
  tally.compatible = FlakyIfFinding(tally.compatible);
  tally.gravest = Verdict::kFlaky;
  tally.situations.TakeBack();
  causes_.Clear();
  AddNote(clause, note);
}

void Tally::AddNote(std::string_view clause, const std::string& note) {
  clauses_.at(clause).detail += note;
}

}  // namespace cmapsim::search
