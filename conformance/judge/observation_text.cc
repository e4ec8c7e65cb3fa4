#include "conformance/judge/observation_text.h"

#include <fmt/format.h>

#include <string_view>

namespace cmapsim {
inline namespace judge {

std::string DepartureText(const Observation& seen) {
  if (seen.detail.empty()) return seen.outcome;
  return (seen.adds_to_outcome ? seen.outcome + ": " : "") + seen.detail;
}

std::string Describe(const Observation& seen) {
  std::string text = DepartureText(seen);
  // Do not prepend the situation for a written case, because its detail names it already.
  const bool is_written = seen.situation.id() == SituationId::kPlan ||
                          seen.situation.id() == SituationId::kDispatchCell;
  if (!seen.situation.IsUsual() && !is_written) text.insert(0, seen.situation.Sentence() + ": ");
  const bool names_failed_call = !seen.situation.IsFault() && !seen.suspects.empty() &&
                                 !seen.suspects[0].fault.parameter().empty();
  return names_failed_call ? text + ", after " + seen.suspects[0].fault.Sentence() : text;
}

std::string ObservationText(const Observation& seen, const Judgement& judgement) {
  // The words are in the order of the enumerators of Conformity.
  constexpr std::string_view kWords[] = {"conforms", "departs", "undocumented", "unknown"};
  return fmt::format("{}\t{}\t{}\t{}\t{}\t{}\t{}", seen.clause, seen.situation.Id(), seen.outcome,
                     seen.step, kWords[static_cast<size_t>(seen.conformity)],
                     VerdictName(judgement.documented), VerdictName(judgement.compatible));
}

}  // namespace judge
}  // namespace cmapsim
