#include "conformance/search/tally/dispatch_modes.h"

#include <algorithm>
#include <optional>
#include <set>
#include <utility>

#include "conformance/fixed_cases/error_codes.h"
#include "conformance/spec/clause.h"
#include "conformance/spec/clause_ids.h"
#include "conformance/spec/dispatch_errors.h"

namespace cmapsim {
inline namespace search {
namespace {

// Returns the effect that the expectations give for this outcome, or else their reason. Nothing:
// they do not accept the outcome. A user's copy of an earlier release's expectations for corosync
// has no effects, so those of the shipped file are used.
std::optional<std::string> EffectOf(const Expectations& known, std::string_view clause,
                                    const Situation& situation, std::string_view outcome) {
  const Expectation* const entry = known.Find(clause, situation, outcome);
  if (entry == nullptr || !entry->Accepts(outcome)) return std::nullopt;
  if (!entry->effect.empty()) return entry->effect;
  const Expectations& shipped = CorosyncExpectations();
  if (&known == &shipped || known.target != shipped.target) return entry->reason;
  return EffectOf(shipped, clause, situation, outcome).value_or(entry->reason);
}

bool AsksForDispatchErrors(std::string_view clause_glob) {
  return std::ranges::any_of(ClauseRegister::Get().Select(clause_glob), [](const Clause* clause) {
    return clause->id.starts_with(kDispatchErrorClauses) ||
           clause->id == id::undocumented_dispatch_errno;
  });
}

// Counts the results of the written plans that show an error code of cmap_dispatch. Each counts for
// the mode of its last dispatch, which is the call that is judged.
void CountErrorPlanResults(const std::vector<WrittenCase>& cases, DispatchErrorTally& tally) {
  for (const FunctionErrorCode& pair : ErrorPairs()) {
    if (!pair.clause->id.starts_with(kDispatchErrorClauses)) continue;
    for (const ErrorWitness& witness : pair.witnesses) {
      const auto one = std::ranges::find(cases, witness.path, &WrittenCase::plan);
      if (one == cases.end() || !one->seen) continue;
      int32_t mode = 0;
      for (const Step& step : witness.plan.steps)
        mode = step.op == Op::kDispatch ? step.mode : mode;
      ++tally[{mode, DispatchErrorIn(one->seen->outcome)}].count;
    }
  }
}

NamedCounts CountsOfMode(int32_t mode, const DispatchErrorTally& tally) {
  NamedCounts counts;
  for (const std::string_view code : kDispatchErrorCodes) {
    const auto at = tally.find({mode, code});
    if (at != tally.end()) counts.emplace_back(code, at->second.count);
  }
  return counts;
}

}  // namespace

std::vector<DispatchModeSummary> DispatchModesMet(const std::vector<SearchJob>& jobs,
                                                  const WrittenCases& written,
                                                  std::string_view clause_glob,
                                                  const ObservationJudge& observation_judge) {
  if (!AsksForDispatchErrors(clause_glob)) return {};
  DispatchErrorTally of_generated;
  DispatchTable table;
  for (const WrittenCase& one : written.cases) {
    if (one.seen)
      table.Add(&one - written.cases.data(), *one.seen, observation_judge.Of(*one.seen));
  }
  for (const SearchJob& job : jobs) {
    table.Merge(job.tally.dispatch_table());
    for (const auto& [key, cases] : job.tally.dispatch_errors()) {
      of_generated[key].count += cases.count;
    }
  }
  DispatchErrorTally of_written;
  CountErrorPlanResults(written.cases, of_written);
  for (const DispatchCell& cell : written.dispatch_cells) {
    ++of_written[{cell.mode, DispatchErrorIn(cell.outcome.result)}].count;
  }
  std::vector<DispatchModeSummary> modes;
  for (int32_t mode = kDispatchOne; mode <= kDispatchOneNonblocking; ++mode) {
    DispatchModeSummary met = {.mode = DispatchModeName(mode),
                               .generated = CountsOfMode(mode, of_generated),
                               .written = CountsOfMode(mode, of_written),
                               .cells = table.CellsOf(mode)};
    for (const DispatchCell& cell : written.dispatch_cells) {
      if (cell.mode != mode || cell.of_corosync == nullptr) continue;
      ++met.errnos;
      if (*cell.of_corosync != cell.outcome) ++met.errnos_differing;
    }
    modes.push_back(std::move(met));
  }
  return modes;
}

std::vector<std::string> DispatchDepartures(const std::vector<SituationSummary>& met,
                                            const Expectations& known) {
  std::set<std::string> effects;
  for (const SituationSummary& one : met) {
    const auto situation = ParseSituation(one.situation);
    if (!situation || !one.clause.starts_with("cmap_dispatch.")) continue;
    if (Worse(one.verdict, Verdict::kExpectedFail) != one.verdict) continue;
    for (const auto& [outcome, cases] : one.outcomes) {
      if (auto effect = EffectOf(known, one.clause, *situation, outcome)) effects.insert(*effect);
    }
  }
  return {effects.begin(), effects.end()};
}

}  // namespace search
}  // namespace cmapsim
