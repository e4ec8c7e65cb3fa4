#include "conformance/compare/compare.h"

#include <fmt/format.h>

#include <algorithm>
#include <filesystem>
#include <iterator>
#include <map>
#include <string_view>
#include <utility>

#include "conformance/cluster/report/compare_ids.h"
#include "conformance/cluster/table/compare_rows.h"
#include "conformance/compare/omissions.h"
#include "conformance/programs/findings/same_finding.h"
#include "sim/core/lists.h"

namespace cmapsim {
inline namespace compare {
namespace {

using Kind = Change::Kind;

constexpr double kByChance = 1e-6;
// If fewer cases met a situation, another seed may not meet it.
constexpr int64_t kMetForSure = 50;
// If fewer cases judged a clause, another seed may not judge it.
constexpr int64_t kJudgedForSure = 20;

constexpr std::pair<Kind, std::string_view> kKinds[] = {
    {Kind::kNewlyFailing, "newly failing"},          {Kind::kFixed, "fixed"},
    {Kind::kDepartureGone, "known departures gone"}, {Kind::kNewDeparture, "new known departures"},
    {Kind::kNotReached, "no longer reached"},        {Kind::kOutcomeChanged, "changed outcomes"},
    {Kind::kByChance, "possibly by chance"},         {Kind::kNotRetested, "not tested as before"},
};

std::string FormatCaseCount(int64_t cases) { return Count(cases, "case"); }

// An event occurred in `seen` of `of` cases, and in none of `others` cases of another check. Tells
// whether this is more than chance, by Fisher's exact test.
bool IsAbsenceSignificant(int64_t seen, int64_t of, int64_t others) {
  double chance = 1;
  for (int64_t i = 0; i < std::min(seen, of) && chance >= kByChance; ++i) {
    chance *= static_cast<double>(of - i) / static_cast<double>(of + others - i);
  }
  return chance < kByChance;
}

// Tells whether the new check had the seed, the shard and at least the number of the old cases. If
// it selects other clauses, only the number of cases in a situation can be compared.
bool RepeatsOldCases(const RecordedTarget& before, const RecordedTarget& after, int64_t old_cases,
                     int64_t new_cases) {
  const ShardIdentity& old = before.identity.shard;
  const ShardIdentity& now = after.identity.shard;
  if (!after.problem.empty() || before.seed != after.seed) return false;
  if (now.count != 1 && (now.count != old.count || now.index != old.index)) return false;
  if (before.scope.clause_glob != after.scope.clause_glob)
    return before.scope.clause_glob == "*" && new_cases >= old_cases;
  const auto asked = [](const RecordedTarget& one) { return one.cases + one.cases_left_out; };
  return asked(after) >= asked(before);
}

// Compares one target's two records.
class Pair {
 public:
  Pair(const RecordedTarget& before, const RecordedTarget& after, Comparison& out)
      : before_(before),
        after_(after),
        out_(out),
        whole_(before.problem.empty() && after.problem.empty()),
        same_cases_(whole_ && before.seed == after.seed && before.cases == after.cases),
        old_fails_(IsBad(before)),
        clauses_(ClausesOf(after)) {}

  void Run() {
    if (!before_.has_situations || !after_.has_situations) {
      out_.notes.push_back(after_.target.name + ": " +
                           (before_.has_situations ? "the new" : "the old") +
                           " file does not record situations, so only clauses are compared");
      return CompareClauses();
    }
    for (const SituationSummary& met : before_.situations) old_[{met.clause, met.situation}] = &met;
    for (const SituationSummary& met : after_.situations) new_[{met.clause, met.situation}] = &met;
    for (const SituationSummary& met : after_.situations) CompareSituation(met);
    if (!whole_) return;
    for (const SituationSummary& met : before_.situations) CompareLostSituation(met);
  }

 private:
  using Index = std::map<std::pair<std::string_view, std::string_view>, const SituationSummary*>;

  static const SituationSummary* Find(const Index& index, const SituationSummary& met) {
    const auto at = index.find({met.clause, met.situation});
    return at == index.end() ? nullptr : at->second;
  }

  // Null: the check was not asked for the clause.
  static const Result* Find(const std::vector<ClauseResults>& clauses, const std::string& clause) {
    const auto at = std::ranges::find_if(
        clauses, [&clause](const ClauseResults& one) { return one.sum.clause == clause; });
    return at == clauses.end() ? nullptr : &at->sum;
  }

  [[nodiscard]] static bool FailsIn(const RecordedTarget& target, std::string_view clause) {
    return std::ranges::any_of(target.situations, [&](const SituationSummary& met) {
      return met.clause == clause && IsBad(target, met);
    });
  }

  // `judged` is a Result or a SituationSummary of the new check.
  [[nodiscard]] bool IsJudgedRight(const auto& judged) const {
    const Verdict verdict = VerdictFor(after_, judged);
    return verdict == Verdict::kPass || verdict == Verdict::kExpectedFail;
  }

  static std::string DescribeVerdict(const RecordedTarget& target, const SituationSummary* met) {
    if (met == nullptr) return "not reached";
    if (!IsBad(target, *met))
      return fmt::format("{} in {}", VerdictName(met->verdict), FormatCaseCount(met->cases));
    const Verdict verdict = IsFinding(met->verdict) ? met->verdict : met->compatible;
    return fmt::format("{} in {} of {}", VerdictName(verdict), met->failing,
                       FormatCaseCount(met->cases));
  }

  void Add(Kind kind, const std::string& clause, const std::string& situation, std::string before,
           std::string after) {
    Change change = {kind,      after_.target.name, clause,
                     situation, std::move(before),  std::move(after)};
    if (const Result* now = kind == Kind::kNewlyFailing ? Find(clauses_, clause) : nullptr) {
      change.detail = now->DetailWithReason();
      change.plan = now->plan;
    }
    out_.changes.push_back(std::move(change));
  }

  void AddVerdicts(Kind kind, const SituationSummary& met) {
    Add(kind, met.clause, met.situation, DescribeVerdict(before_, Find(old_, met)),
        DescribeVerdict(after_, Find(new_, met)));
  }

  // Tells whether a failure counts that only the new check shows. `before` is null if the old check
  // did not meet the situation.
  [[nodiscard]] bool IsSignificant(const SituationSummary& now,
                                   const SituationSummary* before) const {
    if (same_cases_ || !old_fails_) return true;
    return before != nullptr && IsAbsenceSignificant(now.failing, now.cases, before->cases);
  }

  // Tells whether the new check would have shown what `seen` of the old cases showed.
  [[nodiscard]] bool WouldNewCasesShow(int64_t seen, const SituationSummary& before,
                                       const SituationSummary& now) const {
    return RepeatsOldCases(before_, after_, before.cases, now.cases) ||
           IsAbsenceSignificant(seen, before.cases, now.cases);
  }

  [[nodiscard]] bool WouldOldCasesShowFailure(const SituationSummary& before,
                                              const SituationSummary& now) const {
    const ShardIdentity& shard = after_.identity.shard;
    const bool has_old_cases = shard.search == before_.identity.shard.search && shard.count == 1 &&
                               shard.unfinished.empty();
    return (has_old_cases && before.cases > 0 && now.failing == now.cases) ||
           IsAbsenceSignificant(now.failing, now.cases, before.cases);
  }

  void CompareSituation(const SituationSummary& now) {
    const SituationSummary* before = Find(old_, now);
    const bool fails = IsBad(after_, now);
    const bool failed = before != nullptr && IsBad(before_, *before);
    if (fails && !failed) {
      // The failure is not new if the old check never reached this situation, but the clause
      // already failed there in another situation.
      const bool known = before == nullptr && FailsIn(before_, now.clause);
      // If the old check is unfinished, count the failure and let DowngradeUnprovenFailures decide.
      const bool counts =
          !before_.identity.shard.unfinished.empty() || (!known && IsSignificant(now, before));
      AddVerdicts(counts ? Kind::kNewlyFailing : Kind::kByChance, now);
      out_.changes.back().passed_before =
          before != nullptr && WouldOldCasesShowFailure(*before, now);
      return;
    }
    if (failed && !fails) {
      const bool is_fixed = IsJudgedRight(now) && WouldNewCasesShow(before->failing, *before, now);
      return AddVerdicts(is_fixed ? Kind::kFixed : Kind::kByChance, now);
    }
    if (fails || before == nullptr) return;
    CompareDepartures(*before, now);
    if (whole_) CompareOutcomes(*before, now);
  }

  void CompareDepartures(const SituationSummary& before, const SituationSummary& now) {
    const Verdict known = Verdict::kExpectedFail;
    if (before.verdict == known && now.mended) {
      // The old cases that showed the departure are those whose outcome no longer occurs.
      int64_t departing = before.cases;
      for (const auto& [outcome, cases] : before.outcomes)
        departing -= now.CasesByOutcome().contains(outcome) ? cases : 0;
      const bool is_gone = WouldNewCasesShow(departing, before, now);
      AddVerdicts(is_gone ? Kind::kDepartureGone : Kind::kByChance, now);
    }
    if (now.verdict == known && before.mended) AddVerdicts(Kind::kNewDeparture, now);
  }

  void CompareOutcomes(const SituationSummary& before, const SituationSummary& now) {
    if (before.verdict != now.verdict) return;
    const auto missing = [this](const SituationSummary& from, const SituationSummary& in) {
      std::string words;
      if (in.outcomes.size() >= SituationSummary::kOutcomes) return words;
      const std::map<std::string, int64_t> others = in.CasesByOutcome();
      for (const auto& [outcome, cases] : from.CasesByOutcome()) {
        if (others.contains(outcome)) continue;
        if (!same_cases_ && !IsAbsenceSignificant(cases, from.cases, in.cases)) continue;
        AddListed(words, outcome + " in " + FormatCaseCount(cases), "; ");
      }
      return words;
    };
    std::string gone = missing(before, now);
    std::string come = missing(now, before);
    if (gone.empty() && come.empty()) return;
    Add(Kind::kOutcomeChanged, now.clause, now.situation,
        gone.empty() ? "did not occur" : std::move(gone),
        come.empty() ? "did not occur" : std::move(come));
  }

  void CompareLostSituation(const SituationSummary& before) {
    if (Find(new_, before) != nullptr || Find(clauses_, before.clause) == nullptr) return;
    const bool failed = IsBad(before_, before);
    if (failed && !FailsIn(after_, before.clause)) return AddVerdicts(Kind::kByChance, before);
    if (same_cases_ || before.cases >= kMetForSure) AddVerdicts(Kind::kNotReached, before);
  }

  void CompareClauses() {
    const auto words = [](const Result& one) {
      return fmt::format("{}, compatible {}", VerdictName(one.verdict),
                         VerdictName(one.compatible));
    };
    const std::vector<ClauseResults> old = ClausesOf(before_);
    for (const auto& [now, all] : clauses_) {
      const Result* const before = Find(old, now.clause);
      if (before == nullptr) continue;
      const bool fails = IsBad(after_, now);
      Kind kind = Kind::kNotReached;
      const bool failed = IsBad(before_, *before);
      if (fails && !failed) {
        kind = same_cases_ || !old_fails_ ? Kind::kNewlyFailing : Kind::kByChance;
      } else if (failed && !fails) {
        const bool is_fixed =
            IsJudgedRight(now) && RepeatsOldCases(before_, after_, before->cases, now.cases);
        kind = is_fixed ? Kind::kFixed : Kind::kByChance;
      } else if (now.cases != 0 || before->cases < kJudgedForSure) {
        continue;
      }
      Add(kind, now.clause, {}, words(*before), words(now));
    }
  }

  const RecordedTarget& before_;
  const RecordedTarget& after_;
  Comparison& out_;
  const bool whole_;  // both checks are complete
  const bool same_cases_;
  const bool old_fails_;                      // the old check has a failure
  const std::vector<ClauseResults> clauses_;  // of the new check
  Index old_;
  Index new_;
};

std::string DescribeFile(const FileIdentity& file) {
  return fmt::format("{}{} (sha256 {})", file.path,
                     file.version.empty() ? "" : ", version " + file.version,
                     file.sha256.substr(0, 12));
}

// Returns the tested files. Results of an earlier version name only the library.
std::vector<FileIdentity> FilesOf(const RecordedTarget& report) {
  if (!report.identity.files.empty()) return report.identity.files;
  return {{"libcmap", report.target.library, report.target.version, report.target.library_sha256}};
}

void AddNotesOnChangedSetup(const RecordedTarget& before, const RecordedTarget& after,
                            Comparison& out) {
  const auto note = [&out](const std::string& text) { AddIfNew(text, out.notes); };
  const std::vector<FileIdentity> old_files = FilesOf(before);
  bool differ = false;
  for (const FileIdentity& file : FilesOf(after)) {
    const auto old = std::ranges::find(old_files, file.role, &FileIdentity::role);
    if (old == old_files.end() || old->sha256 == file.sha256) continue;
    differ = true;
    note(file.role + ": " + DescribeFile(*old) + ", now " + DescribeFile(file));
  }
  const std::string tested = after.target.name == "cluster" ? "corosync: " : "libcmap: ";
  if (!differ) note(tested + DescribeFile(FilesOf(after).front()) + ", unchanged");
  if (before.seed != after.seed) note(fmt::format("seed: {}, now {}", before.seed, after.seed));
  if (before.cases != after.cases) {
    note(fmt::format("{}: {}, now {}", after.target.name, FormatCaseCount(before.cases),
                     after.cases));
  }
  const auto incomplete = [&](std::string_view which, const std::string& problem) {
    if (problem.empty()) return;
    note(fmt::format("{}: the {} check is not complete: {}; only verdicts are compared",
                     after.target.name, which, problem));
  };
  incomplete("old", before.problem);
  incomplete("new", after.problem);
}

constexpr size_t kRows = 6;
constexpr size_t kWidest = 72;
// One changed behaviour shows in many plans, so only the first ones are shown.
constexpr size_t kShown = 20;

std::string LineAt(const PlanTrace& trace, size_t index) {
  return index < trace.lines.size() ? trace.lines[index] : std::string();
}

TraceChange FirstTraceChange(const std::string& target, const PlanTrace& before,
                             const PlanTrace& after) {
  const auto differing = std::ranges::mismatch(before.lines, after.lines).in1;
  const auto first = static_cast<size_t>(differing - before.lines.begin());
  TraceChange change = {.target = target, .plan = after.plan, .line = first + 1, .rows = {}};
  const size_t end = std::min(std::max(before.lines.size(), after.lines.size()), first + kRows);
  for (size_t i = first == 0 ? 0 : first - 1; i < end; ++i) {
    change.rows.emplace_back(LineAt(before, i), LineAt(after, i));
  }
  return change;
}

std::string ShortenLine(const std::string& line) {
  return line.size() <= kWidest ? line : line.substr(0, kWidest - 3) + "...";
}

void CompareTraces(const RecordedTarget& before, const RecordedTarget& after,
                   std::vector<TraceChange>& out) {
  std::map<std::string_view, const PlanTrace*> old;
  for (const PlanTrace& trace : before.traces) old.emplace(trace.plan, &trace);
  for (const PlanTrace& trace : after.traces) {
    const auto at = old.find(trace.plan);
    if (at == old.end() || at->second->digest == trace.digest) continue;
    out.push_back(FirstTraceChange(after.target.name, *at->second, trace));
  }
}

//   fixtures/plans/expectations/one-deleted-tracker.yaml, from line 9
//     0 > 5 dispatch connection=0 mode=ONE    0 > 5 dispatch connection=0 mode=ONE
//     0 < 5 CS_ERR_BAD_HANDLE               | 0 < 5 CS_OK
std::string FormatTraceChanges(const std::vector<TraceChange>& changes) {
  std::string text;
  std::string_view target;
  size_t shown = 0;
  size_t left_out = 0;
  for (const TraceChange& change : changes) {
    if (change.target != target) {
      target = change.target;
      shown = 0;
      text += fmt::format("\n{}: plans whose traces differ (left: before, right: now)\n", target);
    }
    if (++shown > kShown) {
      ++left_out;
      continue;
    }
    text += fmt::format("  {}, from line {}\n", change.plan, change.line);
    size_t width = 0;
    for (const auto& [before, now] : change.rows)
      width = std::max(width, ShortenLine(before).size());
    for (const auto& [before, now] : change.rows) {
      text += fmt::format("    {:{}} {} {}\n", ShortenLine(before), width,
                          before == now ? ' ' : '|', ShortenLine(now));
    }
  }
  if (left_out > 0) text += fmt::format("  and {}\n", Count(left_out, "more plan"));
  return text;
}

bool AreInDifferentFunctions(const ProgramCause& one, const ProgramCause& other) {
  return !one.calling_function.empty() && !other.calling_function.empty() &&
         one.calling_function != other.calling_function;
}

bool HaveOneCause(const ProgramCause& one, const ProgramCause& other) {
  const auto is_in_other = [&](const auto& fault) { return other.faults.contains(fault.first); };
  return one.kind == other.kind && one.site.function == other.site.function &&
         one.site.program == other.site.program && !AreInDifferentFunctions(one, other) &&
         std::ranges::any_of(one.faults, is_in_other);
}

std::string DescribeRuns(const ProgramCause& finding) {
  const std::string& function = finding.calling_function;
  return "in " + Count(finding.runs, "run") + (function.empty() ? "" : ", from " + function);
}

// Only a complete sweep shows that a finding is gone.
void CompareFindings(const std::string& name, const RecordedSearch& before,
                     const RecordedSearch& after, std::vector<Change>& out) {
  // If a search is incomplete, match findings by cause too. An id names the finding's first fault,
  // so it differs if a search has not injected that fault.
  const bool by_cause =
      !after.concerns_library && !(before.problem.empty() && after.problem.empty());
  const auto only_in = [by_cause](const RecordedSearch& search, const RecordedSearch& other) {
    const auto pairs =
        PairFindings(NamesOfFindings(other.findings), NamesOfFindings(search.findings));
    std::vector<ProgramCause> only;
    for (size_t i = 0; i < pairs.size(); ++i) {
      const ProgramCause& one = search.findings[i];
      const auto is_same = [&](const ProgramCause& its) {
        return by_cause && HaveOneCause(one, its);
      };
      if (one.known.empty() && !pairs[i] && std::ranges::none_of(other.findings, is_same))
        only.push_back(one);
    }
    return only;
  };
  for (const ProgramCause& one : only_in(after, before)) {
    out.push_back({Kind::kNewlyFailing,
                   name,
                   one.id,
                   {},
                   "not found",
                   DescribeRuns(one),
                   one.detail,
                   one.path});
  }
  const Kind gone =
      after.search == "sweep" && WhyNotComplete(after).empty() ? Kind::kFixed : Kind::kByChance;
  for (const ProgramCause& one : only_in(before, after))
    out.push_back({gone, name, one.id, {}, DescribeRuns(one), "not found"});
}

// The runs that an unfinished old search lacks may have had the same failures.
void DowngradeUnprovenFailures(const std::string& name, const Identity& before, Comparison& out) {
  if (before.shard.unfinished.empty()) return;
  for (Change& change : out.changes) {
    if (change.target != name || change.kind != Kind::kNewlyFailing || change.passed_before)
      continue;
    change.kind = Kind::kByChance;
    out.problem = "the old search is not complete";
  }
}

// Says why the new search may have missed what the old one found. Empty: it has not.
std::string DescribeOmission(const RecordedTarget& old, const RecordedTarget& now) {
  if (!IsClusterRecord(now)) {
    // Pair compares the cases. But other expectations may hide a failure in the same cases.
    const auto expectations = [](const RecordedTarget& one) {
      const std::vector<FileIdentity>& inputs = one.identity.shard.inputs;
      const auto file = std::ranges::find(inputs, "--expectations", &FileIdentity::role);
      return file == inputs.end() ? "" : file->sha256;
    };
    const bool hides = !expectations(now).empty() && expectations(now) != expectations(old);
    return hides ? "it uses a different expectations file" : "";
  }
  const std::string why = OmissionByOptions(old.identity, now.identity, SearchSubject::kCluster);
  // A table has its own failures, and its plan is the configuration under test.
  const bool is_table = !old.clusters.table.rows.empty() && !now.clusters.table.rows.empty();
  return !why.empty() || is_table ? why : OmissionByInputs(old.identity, now.identity);
}

std::string DescribeOmission(const RecordedSearch& old, const RecordedSearch& now) {
  // After a change of the program, the same fault may belong to another shard.
  if (now.identity.shard.count != 1) return "it covers only one shard";
  const std::string why = OmissionByOptions(old.identity, now.identity, SearchSubject::kProgram);
  return !why.empty() ? why : OmissionByInputs(old.identity, now.identity);
}

// A search of clusters with --baseline also runs the plans of the old findings.
bool HasRepeatedPlanOf(const RecordedTarget& now, const std::string& id) {
  const auto found = now.clusters.absent.find(id);
  return found != now.clusters.absent.end() && found->second.on_build.runs > 0;
}
bool HasRepeatedPlanOf(const RecordedSearch& /*now*/, const std::string& /*id*/) { return false; }

template <typename Record>
void DowngradeUnprovenFixes(const Record& old, const Record& now, Comparison& out) {
  const std::string why = DescribeOmission(old, now);
  if (why.empty()) return;
  for (Change& change : out.changes) {
    const bool is_fix = change.kind == Kind::kFixed || change.kind == Kind::kDepartureGone;
    if (change.target != ComparedName(now) || !is_fix || HasRepeatedPlanOf(now, change.clause))
      continue;
    change.kind = Kind::kNotRetested;
    AddIfNew(change.target + ": the new search cannot confirm a fix, because " + why, out.notes);
  }
}

void ComparePair(const RecordedTarget& old, const RecordedTarget& now, Comparison& out) {
  if (!now.problem.empty() || !now.identity.shard.unfinished.empty())
    out.problem = "the new check is not complete";
  AddNotesOnChangedSetup(old, now, out);
  if (!old.clusters.table.rows.empty() && !now.clusters.table.rows.empty()) {
    CompareRows(old, now, out);
  } else if (IsClusterRecord(now)) {
    std::ranges::move(CompareIds(old, now), std::back_inserter(out.changes));
  } else {
    Pair(old, now, out).Run();
  }
  CompareTraces(old, now, out.traces);
}

void ComparePair(const RecordedSearch& old, const RecordedSearch& now, Comparison& out) {
  const std::string name = ComparedName(now);
  const bool is_undecided = now.outcome.status == ExitStatusOf(false, /*is_complete=*/false);
  if (!now.problem.empty() || is_undecided) out.problem = "the new search is not complete";
  for (const auto& [which, one] : {std::pair("old", &old), std::pair("new", &now)}) {
    if (const std::string why = WhyNotComplete(*one); !why.empty())
      out.notes.push_back(fmt::format("{}: the {} search is not complete: {}", name, which, why));
  }
  CompareFindings(name, old, now, out.changes);
}

// Pairs the records by their names. Returns the number of pairs.
template <typename Record>
int ComparePairs(const std::vector<Record>& before, const std::vector<Record>& after,
                 Comparison& out) {
  const auto name_of = [](const Record& one) { return ComparedName(one); };
  int pairs = 0;
  for (const Record& now : after) {
    const auto old = std::ranges::find(before, name_of(now), name_of);
    if (old == before.end()) {
      out.notes.push_back(name_of(now) + ": only in the new file; not compared");
      continue;
    }
    ++pairs;
    ComparePair(*old, now, out);
    DowngradeUnprovenFailures(name_of(now), old->identity, out);
    DowngradeUnprovenFixes(*old, now, out);
  }
  for (const Record& old : before) {
    if (std::ranges::count(after, name_of(old), name_of) > 0) continue;
    out.notes.push_back(name_of(old) + ": only in the old file; not compared");
    out.problem = "the target \"" + name_of(old) + "\" is missing from the new file";
  }
  return pairs;
}

}  // namespace

Comparison Compare(const std::vector<RecordedTarget>& before,
                   const std::vector<RecordedTarget>& after) {
  // A merged file may have the results of both a library and clusters, which no one check repeats.
  std::vector<RecordedTarget> of_kind = before;
  std::erase_if(of_kind, [&after](const RecordedTarget& old) {
    return !after.empty() && IsClusterRecord(old) != IsClusterRecord(after.front());
  });
  return CompareFiles({"", std::move(of_kind)}, {"", after});
}

std::string ComparedName(const RecordedSearch& search) {
  return search.search + " " + std::filesystem::path(search.program.front()).filename().string();
}

Comparison CompareFiles(const ResultFile& before, const ResultFile& after) {
  Comparison comparison;
  const int targets = ComparePairs(before.targets, after.targets, comparison);
  const int searches = ComparePairs(before.searches, after.searches, comparison);
  if (targets + searches == 0)
    comparison.problem = "the two files have no target in common, so nothing was compared";
  return comparison;
}

std::string FormatComparison(const Comparison& comparison) {
  std::string text;
  for (const std::string& note : comparison.notes) text += note + "\n";
  std::vector<std::string_view> targets;
  for (const Change& change : comparison.changes) AddIfNew(change.target, targets);
  for (const std::string_view target : targets) {
    text += fmt::format("\n{}\n", target);
    for (const auto& [kind, title] : kKinds) {
      bool first = true;
      for (const Change& change : comparison.changes) {
        if (change.target != target || change.kind != kind) continue;
        if (std::exchange(first, false)) {
          text += fmt::format("  {}{}\n", title,
                              kind == Kind::kDepartureGone ? ": fixed in this build" : "");
        }
        text += fmt::format("    {}{}\n      before: {}\n      now:    {}\n", change.clause,
                            change.situation.empty() ? "" : " [" + change.situation + "]",
                            change.before, change.after);
        if (!change.detail.empty()) text += fmt::format("      {}\n", change.detail);
        if (!change.plan.empty()) text += fmt::format("      plan: {}\n", change.plan);
      }
    }
  }
  text += FormatTraceChanges(comparison.traces);
  std::string counts;
  for (const auto& [kind, title] : kKinds) {
    int64_t count = comparison.Count(kind);
    if (kind == Kind::kFixed) count += comparison.Count(Kind::kDepartureGone);
    if ((kind == Kind::kByChance || kind == Kind::kNotRetested) && count == 0) continue;
    AddListed(counts, fmt::format("{} {}", count, title));
  }
  if (!comparison.traces.empty()) {
    counts += ", " + Count(comparison.traces.size(), "changed trace");
  }
  if (!comparison.problem.empty()) counts = comparison.problem + "; " + counts;
  return text + (text.empty() ? "" : "\n") + counts + "\n";
}

}  // namespace compare
}  // namespace cmapsim
