#include "sim/plan/occurrences.h"

#include "sim/core/text.h"
#include "sim/plan/trace/line.h"

namespace cmapsim {
inline namespace plan {

void ReadOccurrences(std::string_view fields, Occurrences& out) {
  while (!fields.empty()) {
    const TraceField field = TakeField(fields);
    const auto number = ParseNumber<int64_t>(field.value);
    if (!number) continue;
    if (const auto call = ParseLibcCall(field.name)) {
      out.calls[static_cast<size_t>(*call)] = *number;
    } else if (const FaultRow* row = FindFaultRow(field.name)) {
      out.kinds[static_cast<size_t>(row->kind)] = *number;
    }
  }
}

}  // namespace plan
}  // namespace cmapsim
