#include "conformance/fixed_cases/dispatch_errnos.h"

#include <fmt/core.h>

#include <algorithm>

#include "conformance/spec/clause_ids.h"
#include "conformance/spec/errno_codes.h"
#include "sim/plan/host_calls.h"

namespace cmapsim {
inline namespace fixed_cases {
namespace {

using Cells = std::vector<DispatchCell>;

Situation SituationOf(const DispatchCell& cell) {
  return {SituationId::kDispatchCell,
          fmt::format("{}.{}.{}.{}.{}", DispatchModeName(cell.mode),
                      cell.pending ? "pending" : "nothing", LibcCallName(cell.call),
                      cell.occurrence, ErrnoName(cell.error))};
}

bool IsUnrecorded(const DispatchCell& cell) { return cell.of_corosync == nullptr; }
bool DiffersFromCorosync(const DispatchCell& cell) {
  return !IsUnrecorded(cell) && *cell.of_corosync != cell.outcome;
}

// Describes the first cell that differs, or else the first that the record does not have.
WrittenCase CompareCall(WrittenCase one, const Cells& cells) {
  auto cell = std::ranges::find_if(cells, &DiffersFromCorosync);
  if (cell == cells.end()) cell = std::ranges::find_if(cells, &IsUnrecorded);
  if (cell == cells.end()) return one.Saw("as corosync 3.1.7");
  const Situation situation = SituationOf(*cell);
  const std::string outcome = cell->outcome.Sentence();
  if (IsUnrecorded(*cell)) {
    return one.Saw(outcome,
                   "got " + outcome +
                       ", but no result is recorded for corosync 3.1.7 in this situation: " +
                       situation.Sentence(),
                   situation, Conformity::kUndocumented);
  }
  one.cell = *cell;
  return one.SawUnlikeCorosync(
      outcome,
      fmt::format("expected {} (as in corosync 3.1.7), got {}; situation: {}",
                  cell->of_corosync->Sentence(), outcome, situation.Sentence()),
      situation);
}

// --- The table for people

// "second recv"
std::string CallWords(const DispatchCell& cell) {
  const int32_t n = cell.occurrence;
  return (n == 1   ? "first "
          : n == 2 ? "second "
                   : std::to_string(n) + "th ") +
         std::string(LibcCallName(cell.call));
}

std::string ErrnoWords(const DispatchCell& cell) {
  return ErrnoName(cell.error) + (IsDocumentedErrno(cell.call, cell.error) ? "" : "*");
}

std::string OutcomeLine(const DispatchCell& cell, std::string_view modes) {
  std::string line = fmt::format("      {} pending, {}: {}", cell.pending ? "event" : "nothing",
                                 modes, cell.outcome.Sentence());
  if (IsUnrecorded(cell)) line += "   (not recorded for corosync 3.1.7)";
  if (DiffersFromCorosync(cell))
    line += "   (corosync 3.1.7: " + cell.of_corosync->Sentence() + ")";
  return line + "\n";
}

// Returns a line for each outcome of one errno, with its modes.
std::string OutcomeLines(const std::pair<std::string, Cells>& of_errno) {
  const auto without_mode = [](const DispatchCell& cell) { return OutcomeLine(cell, ""); };
  std::string text;
  for (const auto& [line, cells] : GroupedByName(of_errno.second, without_mode)) {
    std::string modes;
    for (const DispatchCell& cell : cells) {
      modes += (modes.empty() ? "" : " ") + DispatchModeName(cell.mode);
    }
    text +=
        OutcomeLine(cells[0], cells.size() == DispatchModeNames().size() ? "every mode" : modes);
  }
  return text;
}

}  // namespace

std::vector<WrittenCase> CompareDispatchCells(const Cells& cells) {
  const auto property_of = [](const DispatchCell& cell) {
    return fmt::format("dispatch-errno/{}/{}", LibcCallName(cell.call), cell.occurrence);
  };
  std::vector<WrittenCase> cases;
  for (const auto& [property, of_call] : GroupedByName(cells, property_of)) {
    cases.push_back(CompareCall({.clause = id::undocumented_dispatch_errno,
                                 .property = property,
                                 .cases = std::ssize(of_call)},
                                of_call));
  }
  return cases;
}

std::string FormatDispatchTable(const Cells& cells) {
  std::string text =
      "  result of cmap_dispatch when a C library call fails (*: errno not listed in that call's "
      "manual page)\n";
  for (const auto& [call, of_call] : GroupedByName(cells, &CallWords)) {
    const auto of_errnos = GroupedByName(of_call, &ErrnoWords);
    for (const auto& [lines, errnos] : GroupedByName(of_errnos, &OutcomeLines)) {
      text += "    " + call + ":";
      for (const auto& of_errno : errnos) text += " " + of_errno.first;
      text += "\n" + lines;
    }
  }
  return text;
}

}  // namespace fixed_cases
}  // namespace cmapsim
