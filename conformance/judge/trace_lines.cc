#include "conformance/judge/trace_lines.h"

namespace cmapsim {
inline namespace judge {

const Fault* FaultOf(std::span<const Fault> faults, const TraceEvent& event) {
  const auto index = static_cast<size_t>(event.step);
  return event.mark == '*' && index < faults.size() ? &faults[index] : nullptr;
}

std::string KeyText(std::string_view key) {
  std::string text;
  AppendTraceKey(key, text);
  return text;
}

std::string ValueText(ValueType type, std::string_view bytes) {
  std::string text;
  AppendTraceValue(type, bytes, text);
  return text;
}

std::string_view EventWord(int32_t event) {
  switch (event) {
    case kTrackAdd:
      return "ADD";
    case kTrackDelete:
      return "DELETE";
    case kTrackModify:
      return "MODIFY";
    default:
      return "?";
  }
}

std::string_view WithoutData(std::string_view value) {
  return value == "unset!data" ? std::string_view("unset") : value;
}

}  // namespace judge
}  // namespace cmapsim
