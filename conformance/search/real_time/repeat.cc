#include "conformance/search/real_time/repeat.h"

#include <algorithm>
#include <map>
#include <set>

#include "conformance/search/tally/situations_met.h"
#include "sim/core/lists.h"

namespace cmapsim {
inline namespace search {
namespace {

// The chance that a defect which shows in one run of three is missed this often is 1 in 16,000.
constexpr int kMostTries = 24;
// The number of repetitions that count how often a failure is seen again.
constexpr int kTold = 3;
// After this many runs of one target, cases are not repeated only to count how often they fail.
constexpr int kRunsToTell = 100;
constexpr int kMostRuns = 1'000;
// After this many slow runs in which a target failed again, its other failures count without a
// repetition.
constexpr int kMostCostly = 8;

// One case that showed a clause.
struct Sighting {
  SearchJob* job = nullptr;
  FailingCase failing;
  size_t turn = 0;  // its place among the cases of its job
};

std::string RepetitionsText(int again, int of) {
  return "; failed again in " + std::to_string(again) + " of " + Count(of, "repetition");
}

bool HasSameFailure(const std::vector<Observation>& failing, const Observation& seen) {
  return std::any_of(failing.begin(), failing.end(), [&seen](const Observation& other) {
    return other.clause == seen.clause && other.outcome == seen.outcome;
  });
}

class Repeating {
 public:
  Repeating(std::vector<SearchJob>& jobs, const RerunFn& rerun, const ClauseFilter& asked)
      : jobs_(jobs), rerun_(rerun), asked_(asked) {}

  ErrorOr<void> Run() {
    std::map<std::string_view, std::vector<Sighting>> of_time;
    std::map<std::string_view, Sighting> hard;
    for (SearchJob& job : jobs_) {
      for (const auto& [clause, tally] : job.tally.clauses()) {
        if (!asked_.Needs(clause)) continue;
        if (tally.first_failing) hard.try_emplace(clause, Sighting{&job, *tally.first_failing});
        size_t turn = 0;
        for (const FailingCase& failing : tally.to_repeat.first) {
          of_time[clause].push_back({&job, failing, turn++});
        }
      }
    }
    for (auto& [clause, sightings] : of_time) {
      // Takes the first case of each job, then the second of each, and so on, because cases of one
      // property are similar.
      std::ranges::stable_sort(sightings, {}, &Sighting::turn);
      if (auto tried = RepeatUntilItFails(clause, sightings); !tried) return tried;
    }
    for (const auto& [clause, sighting] : hard) {
      if (auto told = CountRepeatedFailures(clause, sighting); !told) return told;
    }
    return {};
  }

 private:
  [[nodiscard]] bool HasRepeatedEnough(const Rerun& last) const {
    return last.costly || runs_ > kRunsToTell;
  }

  // Runs the cases again until one fails. Any failure in a repeated case counts, also one of
  // another clause: it shows that the first failure was no accident.
  ErrorOr<void> RepeatUntilItFails(std::string_view clause,
                                   const std::vector<Sighting>& sightings) {
    if (costly_again_ >= kMostCostly) {
      for (const Sighting& sighting : sightings) {
        sighting.job->tally.Confirm(
            clause, sighting.failing,
            "; not rerun, because other slow failures were already reproduced");
      }
      return {};
    }
    const Sighting* shown = nullptr;
    int again = 0;
    int of = 0;
    while (of < kMostTries && runs_ < kMostRuns && (shown == nullptr || of < kTold)) {
      // After a case has failed again, only that case is repeated, to count its failures.
      const Sighting& next =
          shown != nullptr ? *shown : sightings[static_cast<size_t>(of) % sightings.size()];
      const auto rerun = rerun_(*next.job, next.failing.case_index);
      if (!rerun) return Error(rerun.error());
      ++runs_;
      ++of;
      if (!rerun->failing.empty()) {
        ++again;
        shown = &next;
        if (rerun->costly) ++costly_again_;
      }
      if (shown != nullptr && HasRepeatedEnough(*rerun)) break;
    }
    SetVerdicts(clause, sightings, shown, again, of);
    return {};
  }

  static void SetVerdicts(std::string_view clause, const std::vector<Sighting>& sightings,
                          const Sighting* shown, int again, int of) {
    std::set<const SearchJob*> settled;
    if (shown != nullptr) {
      shown->job->tally.Confirm(clause, shown->failing, RepetitionsText(again, of));
      settled.insert(shown->job);
    }
    for (const Sighting& sighting : sightings) {
      if (!settled.insert(sighting.job).second) continue;
      Tally& tally = sighting.job->tally;
      if (shown != nullptr) {
        tally.Confirm(clause, sighting.failing,
                      RepetitionsText(again, of) + " of a case from " + shown->job->property->name);
      } else {
        tally.MarkFlaky(clause, sighting.failing,
                        "; failed in " +
                            Count(tally.clauses().at(clause).to_repeat.cases.count, "case") +
                            ", but was not reproduced in " + Count(of, "repetition"));
      }
    }
  }

  // Repeats a failure that does not rest on time, and so counts already. The repetitions only add
  // to its detail how often it was seen again.
  ErrorOr<void> CountRepeatedFailures(std::string_view clause, const Sighting& sighting) {
    int again = 0;
    int of = 0;
    while (of < kTold && runs_ <= kRunsToTell && costly_again_ < kMostCostly) {
      const auto rerun = rerun_(*sighting.job, sighting.failing.case_index);
      if (!rerun) return Error(rerun.error());
      ++runs_;
      ++of;
      if (HasSameFailure(rerun->failing, sighting.failing.seen)) ++again;
      if (rerun->costly) ++costly_again_;
      if (HasRepeatedEnough(*rerun)) break;
    }
    if (of > 0) sighting.job->tally.AddNote(clause, RepetitionsText(again, of));
    return {};
  }

  std::vector<SearchJob>& jobs_;
  const RerunFn& rerun_;
  const ClauseFilter& asked_;
  int runs_ = 0;
  int costly_again_ = 0;
};

// Each repetition runs all written cases of a clause, and a call that never returns takes ten
// seconds. So after this many cases that failed again, the others count without a repetition.
constexpr int kMostAgain = 3;
constexpr int kMostRepeated = 20;
constexpr int kWrittenCaseTries = 3;

bool IsSuspect(const WrittenCase& one, const ObservationJudge& observation_judge) {
  if (!one.seen || one.unlike_corosync) return false;
  return observation_judge.MustRepeat(*one.seen, observation_judge.Of(*one.seen));
}

}  // namespace

ErrorOr<void> RepeatFindings(std::vector<SearchJob>& jobs, const RerunFn& rerun,
                             const ClauseFilter& asked) {
  return Repeating(jobs, rerun, asked).Run();
}

void MarkUnrepeatedAsFlaky(std::vector<SearchJob>& jobs) {
  for (SearchJob& job : jobs) {
    for (const auto& [clause, tally] : job.tally.clauses()) {
      if (tally.to_repeat.first.empty() || tally.to_repeat.settled) continue;
      job.tally.MarkFlaky(clause, tally.to_repeat.first.front(), "; could not be rerun");
    }
  }
}

ErrorOr<bool> FailsOnceMore(const WrittenCase& one, Target& target, const WrittenCasesFn& run,
                            WrittenCaseOptions options, const ObservationJudge& observation_judge) {
  if (one.cell) {
    return RunDispatchCell(target, *one.cell).map([&](const CellOutcome& outcome) {
      return outcome == one.cell->outcome;
    });
  }
  options.clause_glob = one.clause;
  options.group = one.property;
  const auto again = run(target, options);
  if (!again) return Error(again.error());
  return std::ranges::any_of(again->cases, [&](const WrittenCase& other) {
    return other.property == one.property && other.seen &&
           observation_judge.Fails(JudgementOf(other, observation_judge));
  });
}

ErrorOr<std::set<const WrittenCase*>> RepeatWrittenCases(
    std::vector<WrittenCase>& cases, Target& target, const WrittenCasesFn& run,
    const WrittenCaseOptions& options, const ObservationJudge& observation_judge) {
  std::set<const WrittenCase*> flaky;
  int repeated = 0;
  int failed_again = 0;
  for (WrittenCase& one : cases) {
    if (failed_again == kMostAgain || repeated == kMostRepeated) break;
    if (!IsSuspect(one, observation_judge)) continue;
    ++repeated;
    bool again = false;
    for (int of = 0; !again && of < kWrittenCaseTries; ++of) {
      const auto fails = FailsOnceMore(one, target, run, options, observation_judge);
      if (!fails) return Error(fails.error());
      again = *fails;
    }
    if (again) {
      ++failed_again;
      continue;
    }
    one.detail += "; not reproduced in " + Count(kWrittenCaseTries, "run");
    flaky.insert(&one);
  }
  return flaky;
}

}  // namespace search
}  // namespace cmapsim
