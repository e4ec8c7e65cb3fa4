#include "conformance/report/record/known_departures.h"

#include <fmt/format.h>

#include <algorithm>
#include <tuple>
#include <utility>

#include "conformance/search/tally/situations_met.h"
#include "conformance/spec/clause.h"
#include "conformance/spec/expectations.h"
#include "conformance/spec/situations.h"
#include "sim/core/lists.h"
#include "sim/core/text.h"

namespace cmapsim {
inline namespace report {
namespace {

// Outcomes as expectations name them.
constexpr std::pair<std::string_view, Harm> kHarmfulOutcomes[] = {
    {"crash", Harm::kCrash},
    {"crash in the call", Harm::kCrash},
    {"writes behind the value", Harm::kCrash},
    {"blocked", Harm::kHang},
    {"never returns", Harm::kHang},
    {"treated as CS_DISPATCH_BLOCKING", Harm::kHang},
    {"not ready though the service is gone", Harm::kHang},
    {"event lost", Harm::kLostEvent}};

Harm HarmOf(std::string_view outcome) {
  const auto* const row = std::ranges::find(kHarmfulOutcomes, ExpectedForm(outcome),
                                            &std::pair<std::string_view, Harm>::first);
  return row == std::end(kHarmfulOutcomes) ? Harm::kOther : row->second;
}

void AddSituation(const SituationSummary& met, KnownDeparture& departure) {
  const Situation situation = ParseSituation(met.situation).value_or(Situation());
  for (const auto& [outcome, cases] : met.outcomes) {
    // A situation records only one reason, but several entries may cover its outcomes.
    const Expectation* entry = CorosyncExpectations().Find(met.clause, situation, outcome);
    if (entry != nullptr && !entry->Accepts(outcome)) entry = nullptr;
    if (entry != nullptr && !entry->patch.empty()) AddIfNew(entry->patch, departure.patches);
    departure.harms.insert(HarmOf(outcome));
    if (HarmOf(outcome) >= departure.harm && !departure.reason.empty()) continue;
    departure.harm = HarmOf(outcome);
    departure.situation = situation.IsUsual() ? "" : situation.Sentence();
    departure.reason = entry != nullptr && situation.IsFault() ? entry->reason : met.known;
  }
}

}  // namespace

std::string_view HarmName(Harm harm) {
  constexpr std::string_view kNames[] = {"crash", "hang", "lost event", "other"};
  return kNames[static_cast<size_t>(harm)];
}

std::vector<KnownDeparture> KnownDeparturesOf(std::span<const TargetReport* const> reports) {
  InOrder<std::string, KnownDeparture> by_clause;
  for (const TargetReport* report : reports) {
    for (const auto& [sum, all] : ClausesOf(*report)) {
      if (VerdictFor(*report, sum) != Verdict::kExpectedFail) continue;
      KnownDeparture& departure = by_clause[sum.clause];
      departure.clause = sum.clause;
      const Clause* const clause = ClauseRegister::Get().Find(sum.clause);
      departure.is_derived = clause != nullptr && !clause->judged_as.empty();
      for (const SituationSummary& met : report->situations) {
        const bool is_its = departure.is_derived ? IsListed(met.clause, clause->judged_as)
                                                 : met.clause == sum.clause;
        if (is_its && VerdictFor(*report, met) == Verdict::kExpectedFail)
          AddSituation(met, departure);
      }
      if (departure.reason.empty()) departure.reason = sum.DetailWithReason();
    }
  }
  std::vector<KnownDeparture> departures;
  for (const auto& [clause, departure] : by_clause) departures.push_back(departure);
  std::ranges::stable_sort(departures, {}, [](const KnownDeparture& one) {
    return std::tuple(one.harm, one.is_derived, one.patches.empty());
  });
  return departures;
}

bool AnyBlocksAfterReadyPoll(std::span<const TargetReport* const> reports) {
  return std::ranges::any_of(
      reports, [](const TargetReport* one) { return BlocksAfterReadyPoll(one->situations); });
}

std::string DescribeHarm(std::span<const KnownDeparture> departures) {
  std::string text;
  for (const Harm harm : {Harm::kCrash, Harm::kHang, Harm::kLostEvent}) {
    const auto has_it = [harm](const KnownDeparture& one) { return one.harms.contains(harm); };
    AddListed(text, fmt::format("{} with a {}", std::ranges::count_if(departures, has_it),
                                HarmName(harm)));
  }
  return fmt::format("{} {} known departures: {}", Count(departures.size(), "clause"),
                     departures.size() == 1 ? "has" : "have", text);
}

std::string DescribePatches(std::span<const KnownDeparture> departures) {
  std::string clauses;
  for (const KnownDeparture& one : departures) {
    if (!one.is_derived && !one.patches.empty()) AddListed(clauses, one.clause);
  }
  if (clauses.empty()) return clauses;
  return "Patches exist for known departures in " + clauses +
         ". To get them, run this in cmapsim's source tree: tools/dev/corrections --only-patches "
         "--patches=DIR";
}

}  // namespace report
}  // namespace cmapsim
