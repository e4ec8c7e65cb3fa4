#include "conformance/report/error_codes_by_mode.h"

#include <fmt/format.h>

#include <algorithm>
#include <cstdint>
#include <functional>
#include <string_view>

#include "conformance/spec/dispatch_errors.h"

namespace cmapsim {
inline namespace report {
namespace {

constexpr std::string_view kCodePrefix = "CS_ERR_";

struct CasesOfCode {
  int64_t generated = 0;
  int64_t fixed = 0;

  [[nodiscard]] bool seen() const { return generated + fixed > 0; }
};

CasesOfCode CasesThatReturned(std::span<const TargetReport> reports, int32_t mode,
                              std::string_view code) {
  CasesOfCode sum;
  for (const TargetReport& report : reports) {
    for (const DispatchModeMet& met : report.dispatch_modes) {
      if (met.mode != DispatchModeName(mode)) continue;
      for (const auto& [name, cases] : met.generated) sum.generated += name == code ? cases : 0;
      for (const auto& [name, cases] : met.fixed) sum.fixed += name == code ? cases : 0;
    }
  }
  return sum;
}

std::string CodesByMode(std::span<const TargetReport> reports, std::string_view indent,
                        ColumnWidths widths, const TextOptions& options,
                        const std::function<std::string(CasesOfCode)>& seen_words,
                        const std::string& if_impossible = {}) {
  if (std::ranges::all_of(reports, [](const auto& one) { return one.dispatch_modes.empty(); })) {
    return {};
  }
  std::string out;
  bool has_impossible = false;
  const auto add_row = [&](std::string_view title, const auto& cell_of) {
    out += fmt::format("{}{:<{}}", indent, title, widths.title);
    for (int32_t mode = kDispatchOne; mode <= kDispatchOneNonblocking; ++mode) {
      out += cell_of(mode, mode == kDispatchOneNonblocking ? 0 : widths.cell);
    }
    out += "\n";
  };
  add_row(fmt::format("returns {}", kCodePrefix), [](int32_t mode, size_t width) {
    return fmt::format("{:<{}}", DispatchModeName(mode), width);
  });
  for (const std::string_view code : kDispatchErrorCodes) {
    add_row(code.substr(kCodePrefix.size()), [&](int32_t mode, size_t width) {
      // A code that a target returned is shown as seen, even if libcmap cannot return it.
      const CasesOfCode cases = CasesThatReturned(reports, mode, code);
      const bool impossible = !cases.seen() && !WhyImpossible(mode, code).empty();
      has_impossible = has_impossible || impossible;
      const std::string words = cases.seen() ? seen_words(cases)
                                : impossible ? "impossible"
                                             : "not seen";
      return Painted(fmt::format("{:<{}}", words, width),
                     cases.seen() ? Verdict::kPass : Verdict::kNotReached, options);
    });
  }
  return has_impossible ? out + if_impossible : out;
}

}  // namespace

std::string FormatCodesSeen(std::span<const TargetReport> reports, ColumnWidths widths,
                            const TextOptions& options) {
  const std::string hint = fmt::format("why impossible: cmapsim explain {}{}\n",
                                       kDispatchErrorClauses, kDispatchErrorCodes.front());
  return CodesByMode(
      reports, "", widths, options, [](CasesOfCode) { return "seen"; }, hint);
}

std::string FormatCodesCounted(const TargetReport& report) {
  const std::string table =
      CodesByMode({&report, 1}, "  ", {.title = 17, .cell = 15}, {},
                  [](CasesOfCode of) { return fmt::format("{} + {}", of.generated, of.fixed); });
  return table.empty() ? "" : "  cmap_dispatch, in generated + fixed cases\n" + table;
}

}  // namespace report
}  // namespace cmapsim
