#include "conformance/judge/baseline/run_record.h"

#include "sim/core/text.h"

namespace cmapsim::inline judge {
namespace {

template <typename Fn>
void ForEachNumber(std::string_view fields, Fn fn) {
  while (!fields.empty()) {
    const TraceField field = TakeField(fields);
    if (const auto number = ParseNumber<int64_t>(field.value)) fn(field.name, *number);
  }
}

void ReadLeft(std::string_view fields, Left& left) {
  ForEachNumber(fields, [&](std::string_view name, int64_t number) {
    if (name == "fds") left.fds = number;
    if (name == "maps") left.maps = number;
    if (name == "files") left.files = number;
    if (name == "heap_blocks") left.heap_blocks = number;
    if (name == "connections") left.connections = number;
    if (name == "empty_folders") left.empty_folders = number;
    if (name == "damaged") left.damaged = number;
  });
}

}  // namespace

void ReadOccurrences(std::string_view fields, Occurrences& out) {
  ForEachNumber(fields, [&](std::string_view name, int64_t number) {
    if (const auto call = ParseLibcCall(name)) {
      out.calls[static_cast<size_t>(*call)] = number;
    } else if (const FaultRow* row = FindFaultRow(name)) {
      out.kinds[static_cast<size_t>(row->kind)] = number;
    }
  });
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
  ReadOccurrences(SummaryIn(trace, "struck-at"), run.at_strike);
  const std::string_view left = SummaryIn(trace, "left");
  ReadLeft(left, run.left);
  run.has_summary = !left.empty();
  return run;
}

}  // namespace cmapsim::judge
