#include "conformance/report/table.h"

#include <fmt/format.h>

#include <algorithm>
#include <cstdint>
#include <map>
#include <set>

#include "conformance/report/dispatch_table.h"
#include "conformance/report/error_codes.h"
#include "conformance/report/record/known_departures.h"
#include "conformance/report/terminal/paths.h"
#include "conformance/report/terminal/wrap.h"
#include "conformance/search/tally/situations_met.h"
#include "conformance/spec/clause.h"
#include "sim/core/lists.h"

namespace cmapsim {
inline namespace report {
namespace {

constexpr size_t kVerdictWidth = 16;
// For one clause and verdict, the details of at most this many properties are shown.
constexpr size_t kDetailsShown = 3;
// At most this many clauses are named for one reason why they were not tested.
constexpr size_t kUntestedNamed = 12;
// At most this many clauses that lack evidence are named, and at most this many parts of each.
constexpr size_t kLackingNamed = 12;
constexpr size_t kPartsNamed = 4;

// One row of the matrix: a clause over all properties.
struct Row {
  Result sum;
  std::vector<const Result*> results;  // in the report
  bool counted = false;                // the counts of derived clauses include this row
  std::vector<std::string> also = {};  // clauses that are judged as this one, and have its verdict
};

// Tells whether the result for an error code also gets a row and details, as other departures do.
// Otherwise only the matrix of error codes shows it.
bool NeedsOwnRow(const Result& result) {
  return result.verdict != Verdict::kNotReached && result.verdict != Verdict::kSkipped &&
         !Passes(result);
}

class Table {
 public:
  Table(const TargetReport& report, const CheckScope& scope, const TextOptions& options)
      : report_(report), scope_(scope), options_(options) {
    for (const Result& result : report.results) AddResultToRow(result);
    for (const Result& result : report.results) {
      if (result.property.empty() && !IsNotOffered(result)) AddDerivedClause(result);
    }
    std::ranges::stable_sort(rows_, {}, [](const Row& row) { return row.results.front(); });
  }

  std::string Text() {
    WriteHead();
    WriteMatrix();
    WriteErrorCodes();
    WriteDetails();
    WriteSkippedProperties();
    WriteOfferedFunctionCount();
    WriteUntestedClauses();
    WriteFunctionsNotOffered();
    WriteSituations();
    WriteSummary();
    return std::move(out_);
  }

 private:
  void AddResultToRow(const Result& result) {
    if (IsNotOffered(result)) {
      not_offered_.insert(result.clause);
      return;
    }
    if (result.property.empty()) return;
    if (IsErrorCodeResult(result)) {
      if (result.verdict == Verdict::kSkipped) skipped_[result.detail].insert(result.property);
      if (!NeedsOwnRow(result)) return;
    }
    if (rows_.empty() || rows_.back().sum.clause != result.clause) {
      return rows_.push_back({result, {&result}});
    }
    AddResult(result, rows_.back().sum);
    rows_.back().results.push_back(&result);
  }

  // Adds a clause without a property. If it is judged as another clause, it is listed in that
  // clause's row. If there is no such row, it gets its own.
  void AddDerivedClause(const Result& result) {
    if (result.judged_as.empty()) {
      if (result.verdict == Verdict::kPass) {
        offered_.push_back(result.clause);
      } else {
        untested_[result.detail].push_back(result.clause);
      }
      return;
    }
    const auto base = std::ranges::find(
        rows_, result.judged_as, [](const Row& row) -> const auto& { return row.sum.clause; });
    ++documented_[result.verdict];
    ++compatible_[result.compatible];
    if (base != rows_.end()) return base->also.push_back(result.clause);
    rows_.push_back({result, {&result}, /*counted=*/true});
  }

  // Tells whether the library lacks the clause's function. The head names such functions once.
  [[nodiscard]] bool IsNotOffered(const Result& result) const {
    return result.verdict == Verdict::kNotReached &&
           !LackingFunction(report_.target.lacking_functions, result.clause).empty();
  }

  // The space that a line has left after `columns`. SIZE_MAX: no limit is set, or nothing is left.
  [[nodiscard]] size_t ColumnsLeftAfter(size_t columns) const {
    return options_.width > columns ? options_.width - columns : SIZE_MAX;
  }

  // Returns the name if it fits into its column. Otherwise writes it on a line of its own.
  std::string FitNameIntoColumn(size_t width, const std::string& name) {
    if (name.size() <= width) return name;
    out_ += "  " + name + "\n";
    return {};
  }

  [[nodiscard]] std::string ColouredVerdictName(Verdict verdict, size_t width = 0) const {
    return Painted(fmt::format("{:<{}}", VerdictName(verdict), width), verdict, options_);
  }

  void WriteHead() {
    const TargetInfo& target = report_.target;
    const double seconds = static_cast<double>(report_.search_time.count()) / 1000;
    out_ += fmt::format("{}\n", target.name);
    out_ += fmt::format("  library {}, version {}\n", target.library,
                        target.version.empty() ? "unknown" : target.version);
    out_ += fmt::format("  sha256 {}\n", target.library_sha256);
    out_ += fmt::format("  service {}, seed {}, {} in {:.1f} s\n", target.service, report_.seed,
                        Count(report_.cases, "case"), seconds);
    if (report_.cases_enumerated > 0) {
      out_ += fmt::format("  {}, the same for every seed\n",
                          Count(report_.cases_enumerated, "enumerated case"));
    }
    if (report_.cases_written > 0)
      out_ += fmt::format("  {}, the same for every seed\n",
                          Count(report_.cases_written, "shipped case"));
    if (report_.cases_steered > 0) {
      out_ += fmt::format("  {}, for clauses that had too little evidence\n",
                          Count(report_.cases_steered, "more case"));
    }
    if (report_.cases_injected > 0) {
      out_ += fmt::format("  a signal or an error was injected in {}\n",
                          Count(report_.cases_injected, "case"));
    }
    if (const std::string waits = NoteOnShortenedWaits(report_); !waits.empty())
      out_ += "  " + waits;
    if (BlocksAfterReadyPoll(report_.situations))
      out_ += fmt::format("  {}\n", kNoteOnBlockingDispatch);
    for (const std::string& line : DescribeOmittedCases(report_)) out_ += "  " + line + "\n";
    out_ += "\n";
  }

  void WriteErrorCodes() {
    const std::string codes = FormatErrorCodes(report_.results, options_.error_details);
    if (!codes.empty()) out_ += codes + "\n";
    const std::string by_mode = FormatDispatchCounts({&report_, 1}, options_);
    if (!by_mode.empty()) out_ += by_mode + "\n";
    for (const std::string& table : report_.tables) out_ += table + "\n";
  }

  void WriteMatrix() {
    if (rows_.empty() && !report_.results.empty()) return;
    size_t width = std::string_view("clause").size();
    for (const Row& row : rows_) width = std::max(width, row.sum.clause.size());
    width = std::min(width, ColumnsLeftAfter(2 * kVerdictWidth + 13));
    out_ += fmt::format("  {:<{}}  {:<{}}{:<{}}{:>9}\n", "clause", width, "documented",
                        kVerdictWidth, "compatible", kVerdictWidth, "cases");
    for (const Row& row : rows_) {
      out_ += fmt::format("  {:<{}}  {}{}{:>9}\n", FitNameIntoColumn(width, row.sum.clause), width,
                          ColouredVerdictName(row.sum.verdict, kVerdictWidth),
                          ColouredVerdictName(row.sum.compatible, kVerdictWidth), row.sum.cases);
    }
    out_ += "\n";
  }

  // Results that say the same about a clause stand together; the first ones are shown in full. A
  // property without evidence is shown only if no other has any.
  void WriteDetails() {
    for (const Row& row : rows_) {
      std::map<std::pair<Verdict, Verdict>, std::vector<const Result*>> groups;
      for (const Result* result : row.results) {
        if (result->verdict == Verdict::kSkipped) {
          skipped_[result->detail].insert(result->property);
        } else if (!Passes(*result) && (result->cases > 0 || row.sum.cases == 0)) {
          groups[{result->verdict, result->compatible}].push_back(result);
        }
      }
      for (const auto& [verdicts, results] : groups) WriteGroup(row.sum.clause, results);
      if (!groups.empty() && !Passes(row.sum) && !row.also.empty()) {
        out_ += fmt::format("    also applies to: {}\n", fmt::join(row.also, ", "));
      }
    }
  }

  void WriteGroup(const std::string& clause, const std::vector<const Result*>& results) {
    const Result& first = *results.front();
    out_ += fmt::format("  {}: {}", clause, ColouredVerdictName(first.verdict));
    if (first.compatible != first.verdict) {
      out_ += fmt::format(", compatible: {}", ColouredVerdictName(first.compatible));
    }
    out_ += "\n";
    std::vector<std::string_view> shown;
    for (const Result* result : results) {
      if (shown.size() == kDetailsShown) break;
      if (!AddIfNew(result->detail, shown)) continue;
      if (!result->property.empty()) out_ += fmt::format("    {}\n", result->property);
      if (!result->detail.empty()) out_ += fmt::format("      {}\n", result->detail);
      if (!result->reason.empty()) out_ += fmt::format("      known: {}\n", result->reason);
      if (!result->plan.empty()) out_ += fmt::format("      plan: {}\n", result->plan);
    }
    if (results.size() > shown.size()) {
      out_ += fmt::format("    and {}\n", Count(results.size() - shown.size(), "more property"));
    }
  }

  // Writes how often each situation was met, for -v.
  void WriteSituations() {
    if (!options_.verbose) return;
    constexpr std::string_view kTitle = "situations, by clause";
    const auto name = [](const SituationSummary& met) {
      return met.clause + " [" + met.situation + "]";
    };
    size_t width = kTitle.size();
    for (const SituationSummary& met : report_.situations)
      width = std::max(width, name(met).size());
    width = std::max(kTitle.size(), std::min(width, ColumnsLeftAfter(21)));
    out_ += fmt::format("\n  {:<{}}  {:>8}  {:>7}\n", kTitle, width, "cases", "failing");
    for (const SituationSummary& met : report_.situations) {
      out_ += fmt::format("  {:<{}}  {:>8}  {:>7}{}\n", FitNameIntoColumn(width, name(met)), width,
                          met.cases, met.failing,
                          met.mended ? "  known departure no longer occurs" : "");
    }
  }

  // Counts properties, not clauses: other properties reach most of their clauses.
  void WriteSkippedProperties() {
    for (const auto& [reason, properties] : skipped_) {
      out_ += fmt::format("  {}: {}: {}\n", ColouredVerdictName(Verdict::kSkipped),
                          Count(properties.size(), "property"), reason);
    }
  }

  void WriteOfferedFunctionCount() {
    if (offered_.empty()) return;
    out_ += fmt::format("  {}: {} {} only that a function exists\n",
                        ColouredVerdictName(Verdict::kPass), offered_.size(),
                        offered_.size() == 1 ? "clause requires" : "clauses require");
  }

  // Writes the clauses that were not tested, by reason.
  void WriteUntestedClauses() {
    for (const auto& [reason, clauses] : untested_) {
      out_ += fmt::format("  {}: {}: {}\n", ColouredVerdictName(Verdict::kNotReached),
                          Count(clauses.size(), "clause"), reason);
      out_ += "    " + Few(clauses, kUntestedNamed) + "\n";
    }
  }

  void WriteFunctionsNotOffered() {
    if (not_offered_.empty()) return;
    out_ +=
        fmt::format("  {}: {} of functions that are not offered: {}\n",
                    ColouredVerdictName(Verdict::kNotReached), Count(not_offered_.size(), "clause"),
                    fmt::join(report_.target.not_offered(), ", "));
  }

  void WriteSummary() {
    for (const Row& row : rows_) {
      if (row.counted) continue;
      ++documented_[row.sum.verdict];
      ++compatible_[row.sum.compatible];
    }
    size_t unlisted = not_offered_.size();
    for (const auto& [reason, clauses] : untested_) unlisted += clauses.size();
    const auto words = [&](VerdictCounts counts) {
      counts[Verdict::kPass] += offered_.size();
      counts[Verdict::kNotReached] += unlisted;
      const std::string text =
          CountsInWords(counts, [this](Verdict one) { return ColouredVerdictName(one); });
      return text.empty() ? "none" : text;
    };
    if (!rows_.empty() || unlisted > 0 || !offered_.empty()) out_ += "\n";
    out_ += fmt::format("  clauses, documented: {}\n", words(documented_));
    out_ += fmt::format("  clauses, compatible: {}{}\n", words(compatible_),
                        report_.claims_compatibility ? "" : " (not required)");
    if (!report_.lacking.empty()) {
      out_ += "  too little evidence for " + Count(report_.lacking.size(), "clause") + "\n";
      out_ += options_.verbose ? ListMissingEvidence(report_, "    ", SIZE_MAX, 0)
                               : ListMissingEvidence(report_, "    ", kLackingNamed, kPartsNamed);
    }
    // Do not name the failing clauses here, because the text above and the report's last line
    // already name them.
    const std::string line =
        IsBad(report_) ? "does not conform" : OutcomeOf({&report_, 1}, scope_).line;
    out_ += fmt::format("  {}: {}\n", report_.target.name, line);
    if (!report_.problem.empty()) out_ += "  not complete: " + report_.problem + "\n";
  }

  const TargetReport& report_;
  const CheckScope& scope_;
  const TextOptions& options_;
  std::vector<Row> rows_;
  std::vector<std::string> offered_;
  std::map<std::string, std::vector<std::string>> untested_;  // by reason
  VerdictCounts documented_;
  VerdictCounts compatible_;
  std::set<std::string> not_offered_;
  std::map<std::string, std::set<std::string>> skipped_;  // by reason
  std::string out_;
};

}  // namespace

std::string FormatTable(const CheckResults& check, const TextOptions& options) {
  const auto& [reports, skipped, scope, identity] = check;
  std::string text = identity.files.empty() ? "" : FormatIdentity(identity);
  for (const TargetReport& report : reports) {
    AddListed(text, Table(report, scope, options).Text(), "\n");
  }
  const std::string unmet = fmt::format("{}", fmt::join(CoverageOf(reports).unmet, ", "));
  if (scope.clause_glob == "*" && !unmet.empty() && !reports.empty()) {
    text += "\nsituations that no case reached: " + InRed(unmet, options) + "\n";
  }
  for (const std::string& line : skipped) AddListed(text, line + "\n", "\n");
  if (!reports.empty()) text += "\n" + OutcomeOf(reports, scope).line + "\n";
  return WrapLines(WithPathsFrom(options.directory, text), options.width);
}

}  // namespace report
}  // namespace cmapsim
