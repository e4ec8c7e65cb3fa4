#include "conformance/judge/observation_text.h"

#include <fmt/format.h>

#include <string_view>

namespace cmapsim {
inline namespace judge {

std::string ObservationText(const Observation& seen, const Judgement& judgement) {
  // The words are in the order of the enumerators of Conformity.
  constexpr std::string_view kWords[] = {"conforms", "departs", "undocumented", "unknown"};
  return fmt::format("{}\t{}\t{}\t{}\t{}\t{}\t{}", seen.clause, seen.situation.Id(), seen.outcome,
                     seen.step, kWords[static_cast<size_t>(seen.conformity)],
                     VerdictName(judgement.documented), VerdictName(judgement.compatible));
}

}  // namespace judge
}  // namespace cmapsim
