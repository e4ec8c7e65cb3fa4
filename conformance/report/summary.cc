#include "conformance/report/summary.h"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <set>
#include <string_view>

#include "conformance/report/dispatch_table.h"
#include "conformance/report/record/known_departures.h"
#include "conformance/report/terminal/paths.h"
#include "conformance/report/terminal/wrap.h"
#include "conformance/spec/clause.h"
#include "conformance/targets/replay_command.h"
#include "sim/core/lists.h"

namespace cmapsim {
inline namespace report {
namespace {

constexpr size_t kAlsoNamed = 6;
constexpr size_t kLackingInSummary = 5;
constexpr size_t kPartsInSummary = 3;
constexpr size_t kMendedNamed = 5;
constexpr size_t kHarmfulNamed = 3;

// The name of a verdict, in the words of the summary.
std::string_view VerdictNameInSummary(Verdict verdict) {
  return verdict == Verdict::kExpectedFail ? "known departure" : VerdictName(verdict);
}

// "simulated, shm" of "libcmap, simulated, shm".
std::string ShortName(const TargetReport& report) {
  const size_t comma = report.target.name.find(", ");
  return comma == std::string::npos ? report.target.name : report.target.name.substr(comma + 2);
}

std::string PageOf(const std::string& clause) {
  return clause.starts_with("cmap.h") ? "cmap.h" : clause.substr(0, clause.find('.'));
}

class Summary {
 public:
  Summary(const CheckResults& check, const TextOptions& options)
      : check_(check), reports_(check.reports), options_(options) {}

  std::string Text() {
    if (!check_.identity.files.empty()) out_ += FormatIdentity(check_.identity);
    WriteTargets();
    WriteEnumeratedCaseCount();
    WriteMeaningOfNotReached();
    WriteShortenedWaits();
    WriteModes();
    WritePagesByVerdict();
    if (!fails_) WriteKnownDepartures();
    WriteUnmetSituations();
    WriteFixedDepartures();
    WriteCauses();
    // Do not list missing evidence if the check fails, because a failing target gets no further
    // cases.
    if (!fails_) WriteMissingEvidence();
    for (const std::string& line : check_.skipped) out_ += line + "\n";
    for (const TargetReport& report : reports_) {
      if (!report.problem.empty()) {
        out_ += fmt::format("{}: not complete: {}\n", report.target.name, report.problem);
      }
    }
    if (fails_ && !check_.identity.command.empty()) WriteNextStep();
    if (!reports_.empty()) out_ += "\n" + OutcomeOf(reports_, check_.scope).line + "\n";
    return WrapLines(WithPathsFrom(options_.directory, out_), options_.width);
  }

 private:
  void WriteTargets() {
    size_t width = 0;
    for (const TargetReport& report : reports_) {
      width = std::max(width, report.target.name.size());
    }
    if (!out_.empty() && !reports_.empty()) out_ += "\n";
    for (const TargetReport& report : reports_) {
      VerdictCounts counts;
      for (const ClauseResults& clause : ClausesOf(report))
        ++counts[VerdictFor(report, clause.sum)];
      const std::string text = CountsInWords(counts, &VerdictNameInSummary);
      out_ += fmt::format("{:<{}}  {} in {:.1f} s  clauses: {}\n", report.target.name, width,
                          Count(report.cases + report.cases_enumerated + report.cases_written +
                                    report.cases_steered,
                                "case"),
                          static_cast<double>(report.search_time.count()) / 1000, text);
      for (const std::string& line : DescribeOmittedCases(report))
        out_ += fmt::format("{:<{}}  {}\n", "", width, line);
    }
  }

  void WriteEnumeratedCaseCount() {
    int64_t cases = 0;
    for (const TargetReport& report : reports_) cases += report.cases_enumerated;
    if (cases == 0) return;
    out_ +=
        fmt::format("{} of these cases are enumerated, and are the same for every seed\n", cases);
  }

  // Only a check that has all its evidence can say that nothing is missing.
  void WriteMeaningOfNotReached() {
    const auto lacks = [](const TargetReport& report) {
      return !report.lacking.empty() || !report.target.not_offered().empty();
    };
    if (fails_ || !HasRunAllUsualCases() || check_.scope.shard.total > 1 ||
        check_.scope.clause_glob != "*" || reports_.empty() || std::ranges::any_of(reports_, lacks))
      return;
    out_ += "\"not reached\" clauses cannot be tested on that target; -v gives the reasons\n";
  }

  void WriteShortenedWaits() {
    std::vector<std::string> lines;
    for (const TargetReport& report : reports_) AddIfNew(NoteOnShortenedWaits(report), lines);
    for (const std::string& line : lines) out_ += line;
  }

  void WriteModes() {
    const bool is_asked = check_.scope.clause_glob != "*";
    const std::string table =
        is_asked ? FormatDispatchCounts(reports_, options_) + "\n" + FormatDispatchCauses(reports_)
                 : FormatDispatchVerdicts(reports_, fails_, options_);
    if (table.size() > 1) out_ += "\n" + table;
  }

  // Groups the pages by their worst verdict over all targets, with one line for each verdict.
  void WritePagesByVerdict() {
    std::map<std::string, std::map<Verdict, std::set<std::string>>> pages;  // with their clauses
    for (const TargetReport& report : reports_) {
      for (const ClauseResults& clause : ClausesOf(report)) {
        const std::string& id = clause.sum.clause;
        pages[PageOf(id)][VerdictFor(report, clause.sum)].insert(id);
      }
    }
    std::map<Verdict, std::string> lines;
    for (const auto& [page, clauses] : pages) {
      Verdict worst = Verdict::kSkipped;
      for (const auto& [verdict, ids] : clauses) worst = Worse(worst, verdict);
      AddListed(lines[worst], page);
      if (worst != Verdict::kPass) lines[worst] += fmt::format(" ({})", clauses.at(worst).size());
    }
    // Omit the manual pages with known departures: those of cmap_dispatch follow its table, and -v
    // shows the others. If there are any, omit the passing pages too, because listing only those
    // would suggest that the rest fail.
    if (lines.erase(Verdict::kExpectedFail) > 0) lines.erase(Verdict::kPass);
    if (!lines.empty()) out_ += "\n";
    for (const Verdict verdict : kAllVerdicts) {
      if (lines.contains(verdict))
        out_ += fmt::format("{}: {}\n", VerdictNameInSummary(verdict), lines[verdict]);
    }
    std::set<std::string> functions;
    std::set<std::string> of_service;
    for (const TargetReport& report : reports_) {
      for (const std::string& name : report.target.lacking_functions) functions.insert(name);
      for (const std::string& name : report.target.lacking_features) of_service.insert(name);
    }
    if (!functions.empty()) {
      out_ += fmt::format(
          "not reached: all clauses for these functions, which the library does not offer: {}\n",
          fmt::join(functions, ", "));
    }
    if (!of_service.empty()) {
      out_ += fmt::format("not offered by the service: {}\n", fmt::join(of_service, ", "));
    }
  }

  [[nodiscard]] std::vector<const TargetReport*> PointersToReports() const {
    std::vector<const TargetReport*> pointers;
    for (const TargetReport& report : reports_) pointers.push_back(&report);
    return pointers;
  }

  void WriteKnownDepartures() {
    const std::vector<KnownDeparture> departures = KnownDeparturesOf(PointersToReports());
    if (departures.empty()) return;
    out_ += "\n" + DescribeHarm(departures) + "; `cmapsim explain CLAUSE` describes them.\n";
    std::map<Harm, std::vector<std::string>> harmful;
    for (const KnownDeparture& one : departures) {
      for (const Harm harm : one.harms) harmful[harm].push_back(one.clause);
    }
    harmful.erase(Harm::kOther);
    for (const auto& [harm, clauses] : harmful)
      out_ += fmt::format("  {}: {}\n", HarmName(harm), Few(clauses, kHarmfulNamed));
    if (const std::string patches = DescribePatches(departures); !patches.empty())
      out_ += patches + "\n";
  }

  void WriteUnmetSituations() {
    if (check_.scope.clause_glob != "*" || reports_.empty()) return;
    const SituationCoverage coverage = CoverageOf(reports_);
    if (coverage.unmet.empty() || !HasRunAllUsualCases()) return;
    out_ +=
        InRed(fmt::format("No case reached these situations: {}", fmt::join(coverage.unmet, ", ")),
              options_) +
        "\n";
  }

  // Tells whether the check had as many cases as usual, and finished.
  [[nodiscard]] bool HasRunAllUsualCases() const {
    return check_.scope.few_cases == 0 &&
           std::ranges::all_of(reports_,
                               [](const TargetReport& report) { return report.problem.empty(); });
  }

  void WriteFixedDepartures() {
    if (AnyBlocksAfterReadyPoll(PointersToReports()))
      out_ += fmt::format("{}\n", kNoteOnBlockingDispatch);
    std::vector<std::string> mended;
    for (const TargetReport& report : reports_) {
      for (const SituationSummary& met : report.situations) {
        if (!met.mended) continue;
        AddIfNew(fmt::format("fixed in this build: known departure {} [{}] no longer occurs",
                             met.clause, met.situation),
                 mended);
      }
    }
    const size_t most = fails_ ? 1 : kMendedNamed;
    for (size_t i = 0; i < std::min(mended.size(), most); ++i) out_ += mended[i] + "\n";
    if (mended.size() > most)
      out_ += fmt::format("and {} more fixed (use -v to list them)\n", mended.size() - most);
  }

  // Writes each cause once, even if several targets show it.
  void WriteCauses() {
    struct Told {
      const CheckCause* cause = nullptr;
      std::string targets;
      std::string debug;
    };
    InOrder<std::string, Told> told;
    for (const TargetReport& report : reports_) {
      for (const CheckCause& cause : report.causes) {
        Told& one = told[cause.Key()];
        if (one.cause == nullptr && !cause.plan.empty())
          one.debug = DebugCommand(report.target, cause.plan, "clause=" + cause.clause);
        if (one.cause == nullptr) one.cause = &cause;
        AddListed(one.targets, ShortName(report), "; ");
      }
    }
    size_t number = 0;
    for (const auto& [key, one] : told) {
      const auto& [cause, targets, debug] = one;
      if (number == kCausesShown) {
        out_ += fmt::format("and {} more (use -v to list them)\n",
                            Count(told.size() - number, "cause"));
        break;
      }
      if (number == 0) out_ += "\n";
      const Failure& failure = cause->failure;
      out_ += fmt::format("{}. {}\n", ++number,
                          failure.headline.empty() ? cause->detail : failure.headline);
      out_ += fmt::format("   {}: fails in {} of {} ({})\n", cause->clause, cause->cases,
                          Count(cause->of, "case"), targets);
      out_ += failure.Text("   ", /*is_brief=*/number > 1);
      if (!cause->plan.empty()) out_ += fmt::format("   plan: {}\n", cause->plan);
      if (!debug.empty() && number == 1) out_ += fmt::format("   debug: {}\n", debug);
      // List the failed calls, because each of them may reveal a separate defect.
      if (cause->failed_calls.size() > 1)
        out_ += "   triggered by a failure of: " + Few(cause->failed_calls, kAlsoNamed) + "\n";
      if (!cause->also.empty()) out_ += "   also fails: " + Few(cause->also, kAlsoNamed) + "\n";
    }
  }

  void WriteNextStep() {
    out_ += "\n";
    if (std::ranges::all_of(reports_, &KeepsManualPages))
      out_ += std::string(kOnlyUndocumentedDiffers) + "\n";
    out_ +=
        "next: fix the first cause or, if the behaviour is intended, record it in an "
        "--expectations file: " +
        check_.identity.command + " --update-expectations=new-expectations.yaml\n";
  }

  void WriteMissingEvidence() {
    for (const TargetReport& report : reports_) {
      if (report.lacking.empty()) continue;
      out_ += fmt::format("\n{}: too little evidence for {}\n", report.target.name,
                          Count(report.lacking.size(), "clause"));
      out_ += ListMissingEvidence(report, "  ", kLackingInSummary, kPartsInSummary);
    }
  }

  const CheckResults& check_;
  const std::vector<TargetReport>& reports_;
  const TextOptions& options_;
  const bool fails_ =
      std::ranges::any_of(reports_, [](const TargetReport& one) { return IsBad(one); });
  std::string out_;
};

}  // namespace

bool HasSummary(std::string_view clause_glob) {
  const ClauseRegister& all = ClauseRegister::Get();
  return clause_glob == "*" || all.Select(clause_glob) == all.Match("cmap_dispatch.*");
}

std::string FormatSummary(const CheckResults& check, const TextOptions& options) {
  return Summary(check, options).Text();
}

}  // namespace report
}  // namespace cmapsim
