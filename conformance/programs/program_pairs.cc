#include "conformance/programs/program_pairs.h"

#include <algorithm>
#include <map>
#include <thread>
#include <utility>

#include "conformance/sweep/points.h"
#include "sim/trace/trace.h"

namespace cmapsim::inline programs {
namespace {

constexpr size_t kIndexBits = 32;

Trial Both(const Trial& first, const Trial& second) {
  Trial both = first;
  both.faults.insert(both.faults.end(), second.faults.begin(), second.faults.end());
  both.steps.insert(both.steps.end(), second.steps.begin(), second.steps.end());
  return both;
}

// Returns the parts of a run that distinguish causes, as if only the `nth` fault had struck.
ProgramOutcome StruckAt(const ProgramOutcome& run, size_t nth) {
  ProgramOutcome one;
  one.where = run.where;
  if (nth < run.struck.size()) one.struck.push_back(run.struck[nth]);
  return one;
}

}  // namespace

void PairSweep::AddFirst(size_t index, const Trial& trial, const ProgramOutcome& run) {
  const auto record = ReadRun(run.trace);
  const bool ends =
      ParseEnding(run.ending) == EndingKind::kExit || run.ending == baseline_.run.ending;
  if (!ends || !record || !record->has_summary) {
    const std::lock_guard<std::mutex> lock(mutex_);
    ++counts_.ended_early;
    return;
  }
  First first = {index, trial, {}, record->counts, AlikePoints(run.trace, record->counts)};
  if (!trial.faults.empty()) {
    first.after = record->at_strike;
    PassOver(trial.faults.back(), first.after);
  }
  const std::lock_guard<std::mutex> lock(mutex_);
  firsts_.push_back(std::move(first));
}

void PairSweep::AddFinding(const ProgramFinding& finding, const ProgramOutcome& run,
                           const Trial& trial) {
  const std::lock_guard<std::mutex> lock(mutex_);
  alone_.insert(CauseKey(finding, run, trial));
}

std::vector<Trial> PairSweep::SecondsOf(const First& first) const {
  std::vector<Trial> seconds =
      FaultTrialsOf(baseline_, first.after, first.until, first.alike, options_.unfair);
  if (options_.faults) {
    std::erase_if(seconds, [this](const Trial& second) {
      return !options_.faults->Matches(TroubleText(second));
    });
  }
  return seconds;
}

void PairSweep::Prepare() {
  std::sort(firsts_.begin(), firsts_.end(),
            [](const First& a, const First& b) { return a.index < b.index; });
  std::string before;
  for (size_t i = 0; i < firsts_.size(); ++i) {
    const std::string text = TroubleText(firsts_[i].trial);
    if (i == 0 || text != before) groups_.emplace_back(i, i);
    before = text;
    groups_.back().second = i + 1;
    std::vector<Fault> faults;
    for (const Trial& second : SecondsOf(firsts_[i])) faults.push_back(second.faults.front());
    counts_.faults += static_cast<int64_t>(faults.size());
    counts_.points += CountPoints(faults);
  }
}

ErrorOr<void> PairSweep::Run(const std::vector<ProgramRunner*>& runners,
                             const PairProgress& progress) {
  std::vector<std::thread> threads;
  for (size_t i = 1; i < runners.size(); ++i) {
    threads.emplace_back([this, &progress, runner = runners[i]] { Work(*runner, progress); });
  }
  Work(*runners.front(), progress);
  for (std::thread& thread : threads) thread.join();
  return done_;
}

// One runner takes all pairs with the same first fault, so that the number of earlier hangs does
// not depend on other runners.
void PairSweep::Work(ProgramRunner& runner, const PairProgress& progress) {
  for (size_t group = next_++; group < groups_.size() && !ended_; group = next_++) {
    std::map<std::string, int64_t> hangs;
    for (size_t i = groups_[group].first; i < groups_[group].second && !ended_; ++i) {
      const std::vector<Trial> seconds = SecondsOf(firsts_[i]);
      std::vector<Fault> taken;
      for (size_t nth = 0; nth < seconds.size() && !ended_; ++nth) {
        int64_t& of_pair = hangs[TroubleText(seconds[nth])];
        if (of_pair >= options_.most_hangs) {
          const std::lock_guard<std::mutex> lock(mutex_);
          ++counts_.left_out;
          continue;
        }
        of_pair += Try(firsts_[i], nth, seconds[nth], runner, progress) ? 1 : 0;
        taken.push_back(seconds[nth].faults.front());
      }
      const std::lock_guard<std::mutex> lock(mutex_);
      counts_.points_taken += CountPoints(taken);
    }
  }
}

bool PairSweep::Try(const First& first, size_t nth, const Trial& second, ProgramRunner& runner,
                    const PairProgress& progress) {
  const Trial trial = Both(first.trial, second);
  const Plan plan = PlanOf(baseline_, trial);
  const auto run = runner.Run(plan);
  if (!run) {
    const std::lock_guard<std::mutex> lock(mutex_);
    done_ = Error(run.error());
    ended_ = true;
    return false;
  }
  const bool struck = NeverStruck(run->trace, plan.faults.size()).empty();
  const auto finding = judge_.Find(trial, *run, runner);
  const std::lock_guard<std::mutex> lock(mutex_);
  ++counts_.runs;
  if (struck) ++counts_.taken;
  std::optional<FindingKind> fresh;
  if (finding && IsOfOne(*finding, *run, trial)) {
    ++counts_.of_one;
  } else if (finding) {
    causes_.Add((first.index << kIndexBits) + nth, *finding, *run, trial);
    const bool is_new = met_.insert(CauseKey(*finding, *run, trial)).second;
    if (is_new && finding->library.empty()) fresh = finding->kind;
  }
  if (!progress(struck, fresh)) ended_ = true;
  const auto ending = ParseEnding(run->ending);
  return ending == EndingKind::kHang || ending == EndingKind::kLimit;
}

bool PairSweep::IsOfOne(const ProgramFinding& finding, const ProgramOutcome& run,
                        const Trial& trial) const {
  const auto is_alone = [&](const Trial& one, size_t nth) {
    return alone_.count(CauseKey(finding, StruckAt(run, nth), one)) != 0;
  };
  for (size_t i = 0; i < trial.faults.size(); ++i) {
    if (is_alone({{trial.faults[i]}, {}}, i)) return true;
  }
  return !trial.steps.empty() && is_alone({{}, trial.steps}, run.struck.size());
}

std::vector<ProgramCause> PairSweep::Take(const std::function<void(ProgramCause&)>& confirm) {
  std::vector<ProgramCause> causes;
  for (ProgramCause& cause : causes_.Take()) {
    confirm(cause);
    if (!alone_.insert(CauseKey(cause.finding, cause.run, cause.trial)).second) {
      counts_.of_one += cause.count();
      continue;
    }
    causes.push_back(std::move(cause));
  }
  return causes;
}

}  // namespace cmapsim::programs
