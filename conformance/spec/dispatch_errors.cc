#include "conformance/spec/dispatch_errors.h"

#include "sim/plan/plan.h"

namespace cmapsim {
inline namespace spec {

std::string_view DispatchErrorIn(std::string_view outcome) {
  if (!outcome.starts_with("CS_ERR_")) return {};
  const std::string_view result = outcome.substr(0, outcome.find_first_of(", "));
  for (const std::string_view code : kDispatchErrorCodes) {
    if (code == result) return code;
  }
  return {};
}

DispatchRows RowOfCode(std::string_view code) {
  for (size_t row = kDispatchSituations.size(); row < kDispatchRowCount; ++row) {
    if (DispatchRowName(row) == code) return Bit(static_cast<DispatchRow>(row));
  }
  return 0;
}

std::string_view WhyImpossible(int32_t mode, std::string_view code) {
  if (code != "CS_ERR_TRY_AGAIN") return {};
  switch (mode) {
    case kDispatchOne:
      return "The call must block until a callback has run. If no event is available, libcmap "
             "keeps waiting.";
    case kDispatchAll:
      return "The call is complete when no event is available, so libcmap returns CS_OK instead of "
             "this code.";
    case kDispatchBlocking:
      return "The call must block while the connection is open. If no event is available, libcmap "
             "keeps waiting.";
    default:
      return {};
  }
}

}  // namespace spec
}  // namespace cmapsim
