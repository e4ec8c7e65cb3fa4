#include "conformance/report/results/compare.h"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <set>
#include <string_view>
#include <utility>

#include "conformance/judge/verdict.h"
#include "conformance/search/tally/situation_tally.h"

namespace cmapsim::inline report {
namespace {

using Kind = Change::Kind;

constexpr double kByChance = 1e-6;
// If fewer cases met a situation, another draw may not meet it.
constexpr int64_t kMetForSure = 50;
// If fewer cases judged a clause, another draw may not judge it.
constexpr int64_t kJudgedForSure = 20;

struct KindWords {
  Kind kind;
  std::string_view title;
};
constexpr KindWords kKinds[] = {
    {Kind::kNewlyFailing, "newly failing"},          {Kind::kFixed, "fixed"},
    {Kind::kDepartureGone, "known departures gone"}, {Kind::kNewDeparture, "known departures new"},
    {Kind::kNotReached, "newly not reached"},        {Kind::kOutcomeChanged, "changed outcomes"},
    {Kind::kByDraw, "perhaps by the draw"},
};

std::string Cases(int64_t cases) { return fmt::format("{} case{}", cases, cases == 1 ? "" : "s"); }

// An event occurred in `seen` of `of` cases, and in none of `others` cases of another check. Tells
// whether this is more than chance, by Fisher's exact test.
bool IsMissed(int64_t seen, int64_t of, int64_t others) {
  double chance = 1;
  for (int64_t i = 0; i < std::min(seen, of) && chance >= kByChance; ++i) {
    chance *= static_cast<double>(of - i) / static_cast<double>(of + others - i);
  }
  return chance < kByChance;
}

using Key = std::pair<std::string_view, std::string_view>;

// Compares one target's two records.
class Pair {
 public:
  Pair(const RecordedTarget& before, const RecordedTarget& after, Comparison& out)
      : before_(before),
        after_(after),
        out_(out),
        whole_(before.trouble.empty() && after.trouble.empty()),
        same_draw_(whole_ && before.seed == after.seed && before.cases == after.cases),
        old_fails_(FailsAnywhere(before)),
        new_fails_(FailsAnywhere(after)) {}

  void Run() {
    if (!before_.has_situations || !after_.has_situations) {
      out_.notes.push_back(after_.name + ": " + (before_.has_situations ? "the new" : "the old") +
                           " file has no situations; compared by clause");
      return CompareClauses();
    }
    for (const RecordedSituation& met : before_.situations) Enter(met, old_);
    for (const RecordedSituation& met : after_.situations) Enter(met, new_);
    for (const RecordedSituation& met : after_.situations) CompareMet(met);
    if (!whole_) return;
    for (const RecordedSituation& met : before_.situations) CompareUnmet(met);
  }

 private:
  using Index = std::map<Key, const RecordedSituation*>;

  static void Enter(const RecordedSituation& met, Index& index) {
    index.emplace(Key{met.clause, met.situation}, &met);
  }

  static const RecordedSituation* Find(const Index& index, const RecordedSituation& met) {
    const auto at = index.find(Key{met.clause, met.situation});
    return at == index.end() ? nullptr : at->second;
  }

  [[nodiscard]] static bool Fails(const RecordedTarget& target, const RecordedSituation& met) {
    return target.Fails(met.verdict, met.compatible);
  }

  [[nodiscard]] static bool FailsAnywhere(const RecordedTarget& target) {
    return std::any_of(target.clauses.begin(), target.clauses.end(), [&](const auto& clause) {
      return target.Fails(clause.verdict, clause.compatible);
    });
  }

  [[nodiscard]] static bool FailsIn(const RecordedTarget& target, std::string_view clause) {
    return std::any_of(target.situations.begin(), target.situations.end(),
                       [&](const auto& met) { return met.clause == clause && Fails(target, met); });
  }

  static std::string Words(const RecordedTarget& target, const RecordedSituation* met) {
    if (met == nullptr) return "not met";
    const std::string& word =
        target.Fails(met->verdict, "pass") || !target.Fails("pass", met->compatible)
            ? met->verdict
            : met->compatible;
    if (!Fails(target, *met)) return fmt::format("{} in {}", word, Cases(met->cases));
    return fmt::format("{} in {} of {}", word, met->failing, Cases(met->cases));
  }

  void Add(Kind kind, const RecordedSituation& met, std::string before, std::string after) {
    Change change = {.kind = kind,
                     .target = after_.name,
                     .clause = met.clause,
                     .situation = met.situation,
                     .before = std::move(before),
                     .after = std::move(after)};
    const auto clause =
        std::find_if(after_.clauses.begin(), after_.clauses.end(),
                     [&met](const RecordedClause& one) { return one.clause == met.clause; });
    if (kind == Kind::kNewlyFailing && clause != after_.clauses.end()) {
      change.detail = clause->detail;
      change.plan = clause->plan;
    }
    out_.changes.push_back(std::move(change));
  }

  void AddVerdicts(Kind kind, const RecordedSituation& met) {
    Add(kind, met, Words(before_, Find(old_, met)), Words(after_, Find(new_, met)));
  }

  // Tells whether a failure counts that one check shows (`seen`) and the other does not (`unseen`;
  // null if it did not meet the situation). `other_fails`: the other check has some failure.
  [[nodiscard]] bool Counts(bool other_fails, const RecordedSituation& seen,
                            const RecordedSituation* unseen) const {
    if (same_draw_ || !other_fails) return true;
    return unseen != nullptr && IsMissed(seen.failing, seen.cases, unseen->cases);
  }

  void CompareMet(const RecordedSituation& now) {
    const RecordedSituation* before = Find(old_, now);
    const bool fails = Fails(after_, now);
    const bool failed = before != nullptr && Fails(before_, *before);
    if (fails && !failed) {
      // The clause failed before too, in a situation that the old draw met.
      const bool known = before == nullptr && FailsIn(before_, now.clause);
      const bool counts = !known && Counts(old_fails_, now, before);
      return AddVerdicts(counts ? Kind::kNewlyFailing : Kind::kByDraw, now);
    }
    if (failed && !fails) {
      return AddVerdicts(Counts(new_fails_, *before, &now) ? Kind::kFixed : Kind::kByDraw, now);
    }
    if (fails || before == nullptr) return;
    CompareDepartures(*before, now);
    if (whole_) CompareOutcomes(*before, now);
  }

  void CompareDepartures(const RecordedSituation& before, const RecordedSituation& now) {
    const std::string_view known = VerdictName(Verdict::kExpectedFail);
    if (before.verdict == known && now.mended) AddVerdicts(Kind::kDepartureGone, now);
    if (now.verdict == known && before.mended) AddVerdicts(Kind::kNewDeparture, now);
  }

  void CompareOutcomes(const RecordedSituation& before, const RecordedSituation& now) {
    if (before.verdict != now.verdict) return;
    const auto missing = [this](const RecordedSituation& from, const RecordedSituation& in) {
      std::string words;
      if (in.outcomes.size() >= SituationTally::kOutcomes) return words;
      for (const auto& [outcome, cases] : from.outcomes) {
        if (in.outcomes.contains(outcome)) continue;
        if (!same_draw_ && !IsMissed(cases, from.cases, in.cases)) continue;
        words += (words.empty() ? "" : "; ") + fmt::format("{} in {}", outcome, Cases(cases));
      }
      return words;
    };
    std::string gone = missing(before, now);
    std::string come = missing(now, before);
    if (gone.empty() && come.empty()) return;
    Add(Kind::kOutcomeChanged, now, gone.empty() ? "never so" : std::move(gone),
        come.empty() ? "never so" : std::move(come));
  }

  // Tells whether the new check was asked for the clause.
  [[nodiscard]] bool IsAsked(std::string_view clause) const {
    return std::any_of(after_.clauses.begin(), after_.clauses.end(),
                       [clause](const RecordedClause& one) { return one.clause == clause; });
  }

  void CompareUnmet(const RecordedSituation& before) {
    if (Find(new_, before) != nullptr || !IsAsked(before.clause)) return;
    const bool failed = Fails(before_, before);
    if (failed && !FailsIn(after_, before.clause)) return AddVerdicts(Kind::kByDraw, before);
    if (same_draw_ || before.cases >= kMetForSure) AddVerdicts(Kind::kNotReached, before);
  }

  void CompareClauses() {
    for (const RecordedClause& now : after_.clauses) {
      const auto at =
          std::find_if(before_.clauses.begin(), before_.clauses.end(),
                       [&now](const RecordedClause& one) { return one.clause == now.clause; });
      if (at == before_.clauses.end()) continue;
      const bool fails = after_.Fails(now.verdict, now.compatible);
      const bool failed = before_.Fails(at->verdict, at->compatible);
      if (fails != failed) {
        const bool counts = same_draw_ || !(fails ? old_fails_ : new_fails_);
        AddClause(!counts ? Kind::kByDraw : (fails ? Kind::kNewlyFailing : Kind::kFixed), *at, now);
      } else if (now.cases == 0 && at->cases >= kJudgedForSure) {
        AddClause(Kind::kNotReached, *at, now);
      }
    }
  }

  void AddClause(Kind kind, const RecordedClause& before, const RecordedClause& now) {
    const auto words = [](const RecordedClause& clause) {
      return fmt::format("{}, compatible {}", clause.verdict, clause.compatible);
    };
    const bool fails = kind == Kind::kNewlyFailing;
    out_.changes.push_back({.kind = kind,
                            .target = after_.name,
                            .clause = now.clause,
                            .situation = {},
                            .before = words(before),
                            .after = words(now),
                            .detail = fails ? now.detail : std::string(),
                            .plan = fails ? now.plan : std::string()});
  }

  const RecordedTarget& before_;
  const RecordedTarget& after_;
  Comparison& out_;
  const bool whole_;  // both checks are complete
  const bool same_draw_;
  const bool old_fails_;  // the old check has a failure
  const bool new_fails_;
  Index old_;
  Index new_;
};

const RecordedTarget* FindTarget(const std::vector<RecordedTarget>& targets,
                                 const std::string& name) {
  const auto at = std::find_if(targets.begin(), targets.end(),
                               [&name](const RecordedTarget& one) { return one.name == name; });
  return at == targets.end() ? nullptr : &*at;
}

std::string Named(const RecordedFile& file) {
  return fmt::format("{}{} (sha256 {})", file.path,
                     file.version.empty() ? "" : ", version " + file.version,
                     file.sha256.substr(0, 12));
}

// Returns the tested files. Results of an earlier version name only the library.
std::vector<RecordedFile> FilesOf(const RecordedTarget& target) {
  if (target.details && !target.details->files.empty()) return target.details->files;
  return {{"libcmap", target.library, target.version, target.sha256}};
}

void NoteDifferences(const RecordedTarget& before, const RecordedTarget& after, Comparison& out) {
  const auto note = [&out](std::string text) {
    if (std::find(out.notes.begin(), out.notes.end(), text) == out.notes.end()) {
      out.notes.push_back(std::move(text));
    }
  };
  const std::vector<RecordedFile> old_files = FilesOf(before);
  bool differ = false;
  for (const RecordedFile& file : FilesOf(after)) {
    const auto old = std::find_if(old_files.begin(), old_files.end(),
                                  [&](const RecordedFile& one) { return one.role == file.role; });
    if (old == old_files.end() || old->sha256 == file.sha256) continue;
    differ = true;
    note(file.role + ": " + Named(*old) + ", now " + Named(file));
  }
  const std::string tested = after.name == "cluster" ? "corosync: " : "libcmap: ";
  if (!differ) note(tested + Named(FilesOf(after).front()) + ", the same in both");
  if (before.seed != after.seed) note(fmt::format("seed: {}, now {}", before.seed, after.seed));
  if (before.cases != after.cases) {
    note(fmt::format("{}: {}, now {}", after.name, Cases(before.cases), after.cases));
  }
  const auto incomplete = [&](std::string_view which, const std::string& trouble) {
    if (trouble.empty()) return;
    note(fmt::format("{}: the {} check is not complete: {}; only verdicts are compared", after.name,
                     which, trouble));
  };
  incomplete("old", before.trouble);
  incomplete("new", after.trouble);
}

}  // namespace

int64_t Comparison::Count(Kind kind) const {
  return std::count_if(changes.begin(), changes.end(),
                       [kind](const Change& change) { return change.kind == kind; });
}

Comparison Compare(const std::vector<RecordedTarget>& before,
                   const std::vector<RecordedTarget>& after) {
  Comparison comparison;
  comparison.trouble = "no target is in both files: nothing was compared";
  bool whole = true;
  for (const RecordedTarget& target : after) {
    const RecordedTarget* old = FindTarget(before, target.name);
    if (old == nullptr) {
      comparison.notes.push_back(target.name + ": only in the new file; not compared");
      continue;
    }
    whole = whole && target.trouble.empty();
    comparison.trouble = whole ? "" : "the new check is not complete";
    NoteDifferences(*old, target, comparison);
    Pair(*old, target, comparison).Run();
    CompareTraces(*old, target, comparison.traces);
  }
  for (const RecordedTarget& target : before) {
    if (FindTarget(after, target.name) == nullptr) {
      comparison.notes.push_back(target.name + ": only in the old file; not compared");
    }
  }
  return comparison;
}

std::string FormatComparison(const Comparison& comparison) {
  std::string text;
  for (const std::string& note : comparison.notes) text += note + "\n";
  std::vector<std::string_view> targets;
  for (const Change& change : comparison.changes) {
    if (std::find(targets.begin(), targets.end(), change.target) == targets.end()) {
      targets.push_back(change.target);
    }
  }
  for (const std::string_view target : targets) {
    text += fmt::format("\n{}\n", target);
    for (const KindWords& words : kKinds) {
      bool first = true;
      for (const Change& change : comparison.changes) {
        if (change.target != target || change.kind != words.kind) continue;
        if (std::exchange(first, false)) text += fmt::format("  {}\n", words.title);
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
  for (const KindWords& words : kKinds) {
    const int64_t count = comparison.Count(words.kind);
    if (words.kind == Kind::kByDraw && count == 0) continue;
    counts += fmt::format("{}{} {}", counts.empty() ? "" : ", ", count, words.title);
  }
  if (!comparison.traces.empty()) {
    counts += fmt::format(", {} changed traces", comparison.traces.size());
  }
  if (!comparison.trouble.empty()) counts = comparison.trouble + "; " + counts;
  return text + (text.empty() ? "" : "\n") + counts + "\n";
}

}  // namespace cmapsim::report
