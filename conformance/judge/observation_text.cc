#include "conformance/judge/observation_text.h"

#include <string_view>

namespace cmapsim {
inline namespace judge {
namespace {

std::string_view ConformityWord(Conformity conformity) {
  switch (conformity) {
    case Conformity::kConforms:
      return "conforms";
    case Conformity::kDeparts:
      return "departs";
    case Conformity::kUndocumented:
      return "undocumented";
    case Conformity::kUnknown:
      return "unknown";
  }
  return "";
}

}  // namespace

std::string ObservationText(const Observation& seen, const Judgement& judgement) {
  std::string text(seen.clause);
  text += '\t';
  text += seen.situation.Id();
  text += '\t';
  text += seen.outcome;
  text += '\t';
  text += std::to_string(seen.step);
  text += '\t';
  text += ConformityWord(seen.conformity);
  text += '\t';
  text += VerdictName(judgement.documented);
  text += '\t';
  text += VerdictName(judgement.compatible);
  return text;
}

}  // namespace judge
}  // namespace cmapsim
