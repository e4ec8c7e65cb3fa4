#include "conformance/report/dispatch_table.h"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <set>
#include <vector>

#include "conformance/fixed_cases/error_codes.h"
#include "conformance/spec/dispatch_errors.h"
#include "conformance/sweep/points.h"

namespace cmapsim {
inline namespace report {
namespace {

constexpr size_t kModeCount = 4;
constexpr std::string_view kCodePrefix = "CS_ERR_";
constexpr std::string_view kInterruptCode = "CS_ERR_INTERRUPT";

// The targets with the simulated service, or those with a real one.
struct ServiceCells {
  std::string name;
  std::array<std::array<DispatchCellSummary, kModeCount>, kDispatchRowCount> cells = {};
};

std::vector<ServiceCells> CellsByService(std::span<const TargetReport> reports) {
  InOrder<std::string, ServiceCells> services;
  for (const TargetReport& report : reports) {
    for (size_t mode = 0; mode < std::min(report.dispatch_modes.size(), kModeCount); ++mode) {
      for (DispatchCellSummary cell : report.dispatch_modes[mode].cells) {
        cell.verdict = VerdictFor(report, cell);
        const std::string& service = report.target.service;
        ServiceCells& sum = services[service == "sim"      ? "simulated"
                                     : service == "served" ? "served"
                                                           : "real"];
        for (size_t row = 0; row < kDispatchRowCount; ++row) {
          if (DispatchRowName(row) == cell.row) sum.cells[row][mode].Add(cell);
        }
      }
    }
  }
  std::vector<ServiceCells> all;
  for (auto& [name, sum] : services) all.push_back({name, sum.cells});
  return all;
}

bool AreAllCasesForged(const DispatchCellSummary& cell) {
  return cell.cases > 0 && cell.forged == cell.cases;
}

// Tells whether no case can reach the cell. A case that has reached it, with any service, shows
// that it is possible for this library.
bool IsImpossible(std::span<const ServiceCells> services, size_t row, size_t mode) {
  return !WhyImpossible(kDispatchOne + static_cast<int32_t>(mode), DispatchRowName(row)).empty() &&
         std::ranges::all_of(services, [&](const ServiceCells& service) {
           return service.cells[row][mode].verdict == Verdict::kNotReached;
         });
}

std::string VerdictTextOfCell(const DispatchCellSummary& cell) {
  if (cell.verdict == Verdict::kNotReached) return "not seen";
  const std::string word(cell.verdict == Verdict::kExpectedFail ? "known"
                                                                : VerdictName(cell.verdict));
  return word + (AreAllCasesForged(cell) ? "*" : "");
}

// If a check fails, the screen is needed for its causes. So it shows only the codes that fail.
std::vector<size_t> ShownRows(std::span<const ServiceCells> services, bool fails) {
  std::vector<size_t> rows;
  for (size_t row = 0; row < kDispatchRowCount; ++row) {
    const bool has_failure = std::ranges::any_of(services, [row](const ServiceCells& service) {
      return std::ranges::count(service.cells[row], Verdict::kFail, &DispatchCellSummary::verdict) >
             0;
    });
    if (!fails || row < kDispatchSituations.size() || has_failure) rows.push_back(row);
  }
  return rows;
}

// Each cell has a word for each of the services. `counted`: also its number of cases.
std::string FormatGrid(std::span<const ServiceCells> services, std::span<const size_t> rows,
                       bool counted, const TextOptions& options) {
  struct Text {
    std::string plain;
    std::string painted;
  };
  std::vector<std::array<Text, kModeCount + 1>> lines(1);
  std::string names;
  for (const ServiceCells& service : services) AddListed(names, service.name, " / ");
  for (size_t mode = 0; mode < kModeCount; ++mode) {
    const std::string name(DispatchModeNames()[mode]);
    lines[0][mode + 1] = {name, name};
  }
  for (const size_t row : rows) {
    std::string_view title = DispatchRowName(row);
    if (title.starts_with(kCodePrefix)) title.remove_prefix(kCodePrefix.size());
    auto& line = lines.emplace_back();
    line[0] = {std::string(title), std::string(title)};
    for (size_t mode = 0; mode < kModeCount; ++mode) {
      Text& text = line[mode + 1];
      if (IsImpossible(services, row, mode)) {
        text = {"impossible", "impossible"};
        continue;
      }
      for (const ServiceCells& service : services) {
        const DispatchCellSummary& cell = service.cells[row][mode];
        std::string word = VerdictTextOfCell(cell);
        if (counted && cell.cases > 0) word += fmt::format(" {}", cell.cases);
        if (counted && cell.unknown > 0) word += fmt::format(" ({}?)", cell.unknown);
        AddListed(text.plain, word, " / ");
        AddListed(text.painted, Painted(word, cell.verdict, options), " / ");
      }
    }
  }
  std::array<size_t, kModeCount + 1> widths = {};
  for (const auto& line : lines) {
    for (size_t i = 0; i < line.size(); ++i)
      widths[i] = std::max(widths[i], line[i].plain.size() + 2);
  }
  std::string out = fmt::format("cmap_dispatch with the {} service{}\n", names,
                                counted ? " (verdict and number of cases)" : "");
  const auto situations = std::ranges::lower_bound(rows, kDispatchSituations.size()) - rows.begin();
  for (const auto& line : lines) {
    if (&line - lines.data() == situations + 1) out += "error codes (CS_ERR_):\n";
    for (size_t i = 0; i < line.size(); ++i) {
      out += line[i].painted;
      out += i == kModeCount ? "\n" : std::string(widths[i] - line[i].plain.size(), ' ');
    }
  }
  return out;
}

// Says in one sentence what the whole table amounts to.
std::string FormatHeadline(std::span<const ServiceCells> services) {
  std::set<Verdict> verdicts;
  for (const ServiceCells& service : services) {
    for (size_t row = 0; row < kDispatchRowCount; ++row) {
      for (size_t mode = 0; mode < kModeCount; ++mode) {
        if (!IsImpossible(services, row, mode)) verdicts.insert(service.cells[row][mode].verdict);
      }
    }
  }
  const bool has_known = verdicts.erase(Verdict::kExpectedFail) > 0;
  verdicts.erase(Verdict::kPass);
  const char* const state =
      std::ranges::any_of(verdicts, &IsFinding) ? "Some cells in this table fail"
      : verdicts.empty()                        ? "No failures in this table"
                         : "No failures in this table, but some cells have no evidence";
  return fmt::format("{}{}.\n", state,
                     has_known ? "; `known` marks recorded defects, such as corosync's own" : "");
}

// Explains the words of the cells, as far as they occur.
std::string FormatLegend(std::span<const ServiceCells> services, std::span<const size_t> rows,
                         bool counted) {
  const auto any = [&](std::string_view only_row, const auto& fits) {
    return std::ranges::any_of(services, [&](const ServiceCells& service) {
      for (const size_t row : rows) {
        if (!only_row.empty() && DispatchRowName(row) != only_row) continue;
        if (std::ranges::any_of(service.cells[row], fits)) return true;
      }
      return false;
    });
  };
  std::string words;
  if (any({}, [](const auto& cell) { return cell.verdict == Verdict::kExpectedFail; })) {
    AddListed(words, "known: a known departure", "; ");
  }
  if (any({}, &AreAllCasesForged))
    AddListed(words, "*: seen only with an injected errno that cannot occur in practice", "; ");
  if (counted && any({}, [](const auto& cell) { return cell.unknown > 0; })) {
    AddListed(words, "?: cases with an unknown result", "; ");
  }
  if (rows.size() < kDispatchRowCount) AddListed(words, "only failing error codes are shown", "; ");
  if (!words.empty()) words += "\n";
  const auto has_cases = [](const DispatchCellSummary& cell) { return cell.cases > 0; };
  const bool by_signal =
      any(kInterruptCode, [](const auto& cell) { return cell.cases > cell.forged; });
  if (rows.size() == kDispatchRowCount && any("signal", has_cases) && !by_signal) {
    words += any(kInterruptCode, has_cases)
                 ? "CS_ERR_INTERRUPT was returned only for an injected EINTR, never for a signal.\n"
                 : "CS_ERR_INTERRUPT was never returned for a real signal.\n";
  }
  return words;
}

std::string FormatKnownDepartures(std::span<const TargetReport> reports) {
  std::set<std::string> effects;
  for (const TargetReport& report : reports) {
    effects.insert(report.dispatch_departures.begin(), report.dispatch_departures.end());
  }
  std::string lines;
  for (const std::string& effect : effects) lines += "known: " + effect + "\n";
  return lines;
}

const Result* ResultOfPlan(std::span<const TargetReport> reports, std::string_view clause,
                           std::string_view plan) {
  for (const TargetReport& report : reports) {
    for (const Result& result : report.results) {
      if (result.clause == clause && result.plan == plan) return &result;
    }
  }
  return nullptr;
}

}  // namespace

std::string FormatDispatchVerdicts(std::span<const TargetReport> reports, bool fails,
                                   const TextOptions& options) {
  const std::vector<ServiceCells> services = CellsByService(reports);
  if (services.empty()) return {};
  const std::vector<size_t> rows = ShownRows(services, fails);
  // The report of a failing check has begun with the causes, so omit headline and departures.
  return (fails ? "" : FormatHeadline(services)) +
         FormatGrid(services, rows, /*counted=*/false, options) +
         FormatLegend(services, rows, /*counted=*/false) +
         (fails ? "" : FormatKnownDepartures(reports));
}

std::string FormatDispatchCounts(std::span<const TargetReport> reports,
                                 const TextOptions& options) {
  const std::vector<ServiceCells> services = CellsByService(reports);
  const std::vector<size_t> rows = ShownRows(services, /*fails=*/false);
  std::string out;
  for (const ServiceCells& one : services)
    AddListed(out, FormatGrid({&one, 1}, rows, /*counted=*/true, options), "\n");
  return out + FormatLegend(services, rows, /*counted=*/true) + FormatKnownDepartures(reports);
}

std::string FormatDispatchCauses(std::span<const TargetReport> reports) {
  std::string out;
  for (const FunctionErrorCode& pair : ErrorPairs()) {
    if (!pair.clause->id.starts_with(kDispatchErrorClauses)) continue;
    const std::string code = pair.code.substr(kCodePrefix.size());
    // Show the usual injection first, and the other ways only until one has produced the code.
    std::vector<const ErrorWitness*> ways;
    for (const ErrorWitness& one : pair.witnesses)
      ways.insert(one.way.empty() ? ways.begin() : ways.end(), &one);
    for (const ErrorWitness* way : ways) {
      const Result* const result = ResultOfPlan(reports, pair.clause->id, way->path);
      if (result == nullptr) continue;
      const std::string faults = FaultsText(way->plan.faults);
      out += fmt::format("{}: {}\n  {}plan: {}\n", code, result->detail,
                         faults.empty() ? "" : faults + "; ", way->path);
      if (result->cases > 0) break;
    }
  }
  for (int32_t mode = kDispatchOne; mode <= kDispatchOneNonblocking && !out.empty(); ++mode) {
    for (const std::string_view code : kDispatchErrorCodes) {
      const std::string_view why = WhyImpossible(mode, code);
      if (!why.empty())
        out += fmt::format("{} is impossible in {}: {}\n", code.substr(kCodePrefix.size()),
                           DispatchModeName(mode), why);
    }
  }
  return out;
}

}  // namespace report
}  // namespace cmapsim
