#include "conformance/search/tally/fault_blame.h"

#include <algorithm>

#include "conformance/judge/aftermath.h"
#include "sim/core/lists.h"
#include "sim/plan/host_calls.h"
#include "sim/plan/trace/ending.h"

namespace cmapsim {
inline namespace search {

std::string_view FailedCallOf(const FaultEffect& effect) {
  std::string_view failed = effect.fault.parameter();
  return TakeTo(failed, ".");
}

std::string GroupOf(const FaultEffect& effect) {
  const auto call = ParseLibcCall(FailedCallOf(effect));
  const std::string kind = !call              ? effect.fault.Sentence()
                           : Allocates(*call) ? "a failed allocation"
                                              : "a failed system call";
  return kind + ": " + effect.outcome;
}

FaultBlame::FaultBlame(const std::vector<SituationSummary>& situations) {
  for (const SituationSummary& met : situations) {
    for (const auto& [outcome, cases] : met.suspects) {
      for (const Suspects& suspects : cases) {
        if (suspects.empty()) without_fault_.emplace_back(&met, outcome);
        if (suspects.size() == 1) AddIfNew(suspects[0], alone_);
      }
    }
  }
}

const FaultEffect* FaultBlame::Of(std::string_view clause, std::string_view situation,
                                  const std::string& outcome, const Suspects& suspects) const {
  if (suspects.empty()) return nullptr;
  const std::string_view page = clause.substr(0, clause.find('.') + 1);
  // With several threads, and after some faults, the judge words a wrong result differently, so the
  // outcomes need not be equal then.
  const Situation parsed = ParseSituation(situation).value_or(Situation());
  const bool is_vague = parsed.row().of_departures && !parsed.IsFault() && !ParseEnding(outcome);
  const auto needs_none = [&](const auto& failure) {
    const auto& [met, its_outcome] = failure;
    const bool is_same = met->clause == clause && met->situation == situation;
    // A function's failure in the usual situation also explains the failures of its other clauses.
    const bool is_usual = met->clause.starts_with(page) && met->situation == kUsualSituation;
    return its_outcome == outcome ? is_same || is_usual : is_vague && is_usual;
  };
  if (std::ranges::any_of(without_fault_, needs_none)) return nullptr;
  const auto likeness = [this](const FaultEffect& suspect) {
    int most = 0;
    for (const FaultEffect& known : alone_) {
      if (known.outcome != suspect.outcome || GroupOf(known) != GroupOf(suspect)) continue;
      most = std::max(most, known.fault.parameter() == suspect.fault.parameter() ? 2 : 1);
    }
    return most;
  };
  const FaultEffect& likeliest = *std::ranges::max_element(suspects, {}, likeness);
  // Blame no fault for a failure that needs a second thread: that is a race, which a signal or a
  // delay merely decides.
  const bool is_race = parsed.id() == SituationId::kSeveralTasks &&
                       FailedCallOf(likeliest).empty() && likeliest.outcome != kCrashInCall;
  return is_race ? nullptr : &likeliest;
}

std::string FaultBlame::GroupFor(std::string_view clause, std::string_view situation,
                                 const std::string& outcome, const Suspects& suspects) const {
  const FaultEffect* const effect = Of(clause, situation, outcome, suspects);
  return effect == nullptr ? "" : GroupOf(*effect);
}

}  // namespace search
}  // namespace cmapsim
