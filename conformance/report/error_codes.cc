#include "conformance/report/error_codes.h"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <string_view>
#include <utility>

#include "sim/core/lists.h"
#include "sim/core/text.h"

namespace cmapsim {
inline namespace report {
namespace {

constexpr std::string_view kProperty = "errors/";
constexpr std::string_view kPrefix = "CS_ERR_";
constexpr size_t kFunctionWidth = 20;
constexpr size_t kCellWidth = 15;
// The codes that every page lists. The others are in a second table, which is mostly empty.
constexpr std::string_view kCommon[] = {"TRY_AGAIN", "INVALID_PARAM", "ACCESS",        "LIBRARY",
                                        "INTERRUPT", "NOT_SUPPORTED", "MESSAGE_ERROR", "NO_MEMORY"};

std::string_view CellTextOfVerdict(Verdict verdict) {
  if (verdict == Verdict::kPass) return "observed";
  if (verdict == Verdict::kFlaky) return "flaky";
  if (verdict == Verdict::kNotReached) return "not reached";
  return verdict == Verdict::kSkipped ? "skipped" : "departs";
}

// One cell: all results about one code of one function.
struct Pair {
  std::string function;
  std::string code;  // without its prefix
  Verdict verdict = Verdict::kSkipped;
  std::vector<const Result*> results;
};

class ErrorCodes {
 public:
  explicit ErrorCodes(const std::vector<Result>& results) {
    for (const Result& result : results) {
      if (IsErrorCodeResult(result)) AddToPair(result);
    }
  }

  std::string Text(bool details) {
    if (pairs_.empty()) return {};
    WriteMatrix(/*common=*/true);
    WriteMatrix(/*common=*/false);
    out_ += "  " + FormatCountsOfCells() + "\n";
    if (details) {
      WriteWitnesses();
      WriteReasons();
    }
    return std::move(out_);
  }

 private:
  [[nodiscard]] std::string FormatCountsOfCells() const {
    std::map<std::string_view, int> counts;
    for (const Pair& pair : pairs_) ++counts[CellTextOfVerdict(pair.verdict)];
    std::string text;
    for (const std::string_view cell : {"observed", "not reached", "departs", "flaky", "skipped"}) {
      if (counts[cell] > 0) AddListed(text, fmt::format("{} {}", counts[cell], cell));
    }
    return fmt::format("error codes of these functions: {} ({} in total)", text, pairs_.size());
  }

  void AddToPair(const Result& result) {
    std::string_view name = std::string_view(result.property).substr(kProperty.size());
    const std::string function(TakeTo(name, "/"));
    std::string_view code = TakeTo(name, "/");
    if (code.starts_with(kPrefix)) code.remove_prefix(kPrefix.size());
    auto at = std::ranges::find_if(
        pairs_, [&](const Pair& pair) { return pair.function == function && pair.code == code; });
    if (at == pairs_.end()) {
      at = pairs_.insert(at, {.function = function, .code = std::string(code), .results = {}});
    }
    at->verdict = Worse(at->verdict, WorstOf(result));
    at->results.push_back(&result);
  }

  // Returns the functions or codes of one of the two tables, each once, in the order of the
  // results.
  [[nodiscard]] std::vector<std::string> NamesInTable(std::string Pair::*name, bool common) const {
    std::vector<std::string> names;
    for (const Pair& pair : pairs_) {
      if (IsListed(pair.code, kCommon) == common) AddIfNew(pair.*name, names);
    }
    return names;
  }

  [[nodiscard]] std::string_view Cell(const std::string& function, const std::string& code) const {
    const auto at = std::ranges::find_if(
        pairs_, [&](const Pair& pair) { return pair.function == function && pair.code == code; });
    return at == pairs_.end() ? "-" : CellTextOfVerdict(at->verdict);
  }

  void WriteMatrix(bool common) {
    const std::vector<std::string> codes = NamesInTable(&Pair::code, common);
    if (codes.empty()) return;
    std::string head = fmt::format("  {:<{}}", "", kFunctionWidth);
    for (const std::string& code : codes) head += fmt::format("{:<{}}", code, kCellWidth);
    WriteLine(head);
    for (const std::string& function : NamesInTable(&Pair::function, common)) {
      std::string row = fmt::format("  {:<{}}", function, kFunctionWidth);
      for (const std::string& code : codes) {
        row += fmt::format("{:<{}}", Cell(function, code), kCellWidth);
      }
      WriteLine(row);
    }
    out_ += "\n";
  }

  void WriteLine(std::string_view line) {
    out_ += line.substr(0, line.find_last_not_of(' ') + 1);
    out_ += "\n";
  }

  void WriteWitnesses() {
    out_ += "\n";
    for (const Pair& pair : pairs_) {
      for (const Result* result : pair.results) {
        if (result->plan.empty()) continue;
        out_ += fmt::format("  {:<{}}{:<{}}{}: {}\n", pair.function, kFunctionWidth, pair.code,
                            kCellWidth, CellTextOfVerdict(result->verdict), result->detail);
        out_ += fmt::format("  {:<{}}plan: {}\n", "", kFunctionWidth + kCellWidth, result->plan);
      }
    }
  }

  void WriteReasons() {
    InOrder<std::string, std::string> reasons;  // for each reason, its functions and codes
    for (const Pair& pair : pairs_) {
      for (const Result* result : pair.results) {
        if (!result->plan.empty()) continue;
        std::string& whose = reasons[result->detail];
        whose += (whose.empty() ? pair.function + ": " : " ") + pair.code;
      }
    }
    if (!reasons.empty()) out_ += "\n";
    for (const auto& [reason, whose] : reasons) {
      out_ += fmt::format("  not reached: {}\n    {}\n", whose, reason);
    }
  }

  std::vector<Pair> pairs_;
  std::string out_;
};

}  // namespace

bool IsErrorCodeResult(const Result& result) { return result.property.starts_with(kProperty); }

std::string FormatErrorCodes(const std::vector<Result>& results, bool details) {
  return ErrorCodes(results).Text(details);
}

}  // namespace report
}  // namespace cmapsim
