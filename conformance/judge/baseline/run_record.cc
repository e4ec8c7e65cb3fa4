#include "conformance/judge/baseline/run_record.h"

#include "sim/core/text.h"

namespace cmapsim {
inline namespace judge {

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

std::optional<RunRecord> ReadRun(std::string_view trace) {
  auto events = ParseTrace(trace);
  if (!events || events->empty() || events->back().mark != '=') return std::nullopt;
  const auto ending = ParseEnding(events->back().word);
  if (!ending) return std::nullopt;
  RunRecord run;
  run.events = std::move(*events);
  run.ending = *ending;
  ReadOccurrences(SummaryIn(trace, "counts"), run.counts);
  ReadOccurrences(SummaryIn(trace, "reached"), run.counts);
  ReadOccurrences(SummaryIn(trace, "struck-at"), run.at_injection);
  run.left = SummaryIn(trace, "left");
  run.has_summary = !run.left.empty();
  return run;
}

}  // namespace judge
}  // namespace cmapsim
