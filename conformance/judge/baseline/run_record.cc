#include "conformance/judge/baseline/run_record.h"

namespace cmapsim {
inline namespace judge {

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
