#include "conformance/programs/trials/moved_trials.h"

#include <algorithm>
#include <cmath>
#include <iterator>
#include <numeric>
#include <utility>

#include "conformance/programs/runs/call_site.h"
#include "conformance/programs/runs/history.h"
#include "conformance/programs/situations/situations.h"
#include "conformance/programs/trials/trials.h"
#include "conformance/sweep/points.h"

namespace cmapsim {
inline namespace programs {
namespace {

constexpr double kMostCombinations = 4096;
// After a fault, a program may make more calls than in its baseline run.
constexpr int64_t kExtraPoints = 8;

// Returns the numbers that say where the trial's faults and thread switches happen.
std::vector<int64_t*> PositionsIn(Trial& trial) {
  std::vector<int64_t*> positions;
  for (Fault& fault : trial.faults) positions.push_back(fault.from > 0 ? &fault.from : &fault.nth);
  for (Switch& to : trial.switches) positions.push_back(&to.at);
  return positions;
}

bool DifferOnlyInPosition(const Trial& one, const Trial& other) {
  return one.size() == other.size() && FaultsText(one.faults) == FaultsText(other.faults) &&
         std::ranges::equal(one.faults, other.faults, {}, &Fault::from, &Fault::from) &&
         std::ranges::equal(one.steps, other.steps, {}, &Step::key, &Step::key) &&
         DisturbanceText(one) == DisturbanceText(other);
}

bool IsFaultIn(const std::optional<std::string>& function, const ProgramOutcome& run) {
  return !function || function == FaultyFunctionIn(run);
}

}  // namespace

MovedTrials::MovedTrials(const Baseline& baseline, const Occurrences& counts)
    : all_(TrialsOf(baseline, counts, /*unfair=*/true)),
      calls_(std::accumulate(counts.calls.begin(), counts.calls.end(), int64_t{0})) {
  std::ranges::move(TrialsOfSituations(baseline), std::back_inserter(all_));
}

int64_t MovedTrials::LastPointOf(const Fault& fault) const {
  int64_t last = 0;
  for (const Trial& trial : all_) {
    for (const Fault& other : trial.faults) {
      if (other.kind == fault.kind && other.call == fault.call && other.process == fault.process)
        last = std::max(last, other.nth);
    }
  }
  return last;
}

std::vector<Trial> MovedTrials::Combinations(const Trial& trial) const {
  if (!trial.faults.empty() && LastPointOf(trial.faults.front()) == 0) return {};
  std::vector<Trial> all = {trial};
  const size_t count = trial.faults.size() + trial.switches.size();
  const auto reach = std::max<int64_t>(
      std::llround(std::pow(kMostCombinations, 1.0 / static_cast<double>(count))) / 2, 1);
  for (size_t i = 0; i < count && static_cast<double>(all.size()) < kMostCombinations; ++i) {
    const int64_t old = *PositionsIn(all.front())[i];
    if (old <= 0) continue;  // it names no single point
    const int64_t in_baseline = i < trial.faults.size() ? LastPointOf(trial.faults[i]) : calls_;
    const int64_t last = i == 0 ? in_baseline : std::max(in_baseline, old) + kExtraPoints;
    const int64_t centre = std::min(old, last);
    for (Trial moved : std::vector(all)) {
      for (int64_t at = std::max<int64_t>(centre - reach, 1); at <= std::min(centre + reach, last);
           ++at) {
        *PositionsIn(moved)[i] = at;
        if (at != old) all.push_back(moved);
      }
    }
  }
  return all;
}

std::vector<Trial> MovedTrials::Of(const Trial& trial) const {
  if (trial.faults.empty() && trial.switches.empty()) return {};
  std::vector<Trial> moved;
  std::ranges::copy_if(all_, std::back_inserter(moved),
                       [&trial](const Trial& one) { return DifferOnlyInPosition(one, trial); });
  // A sweep has no such trial if it is a pair, or comes from `fuzz`.
  if (moved.empty()) moved = Combinations(trial);
  std::erase(moved, trial);
  return moved;
}

std::optional<std::string> FunctionToSearch(const EarlierFinding& earlier,
                                            const Baseline& baseline) {
  const auto is_it = [&earlier](const Call& call) {
    return FunctionOf(call.op) == earlier.function;
  };
  const bool is_called =
      earlier.function == "" || std::ranges::any_of(baseline.run.history().calls, is_it);
  return is_called ? earlier.function : std::nullopt;
}

bool RepeatedFindings::IsJudged(size_t order, const ProgramOutcome& run) const {
  const auto moved = search_for_.find(order);
  return moved == search_for_.end() || IsFaultIn(moved->second->function, run);
}

void RepeatedFindings::NoteRun(size_t order, const Trial& trial, const ProgramOutcome& run,
                               bool has_finding, std::string not_taken) {
  const std::lock_guard lock(mutex_);
  const int64_t misses = not_taken.empty() ? 0 : 1;
  if (const auto moved = search_for_.find(order); moved != search_for_.end()) {
    moved->second->misses += misses;
    if (misses == 0) moved->second->not_taken.clear();
    return;
  }
  const auto function =
      FunctionToSearch(*std::ranges::find(earlier_, trial, &EarlierFinding::trial), baseline_);
  if (!has_finding || !IsFaultIn(function, run))
    searches_[order] = {trial, function, std::move(not_taken), misses};
}

std::vector<Trial> RepeatedFindings::MoveTrials(size_t first_order) {
  std::vector<Trial> trials;
  if (searches_.empty()) return trials;
  const MovedTrials moved(baseline_, counts_);
  for (auto& [order, search] : searches_) {
    for (Trial& trial : moved.Of(search.trial)) {
      search_for_[first_order + trials.size()] = &search;
      trials.push_back(std::move(trial));
    }
  }
  return trials;
}

void RepeatedFindings::CountMisses(SweepCounts& counts) const {
  for (const auto& [order, search] : searches_) {
    const int64_t removed = search.not_taken.empty() ? search.misses : search.misses - 1;
    counts.faults -= removed;
    counts.runs -= removed;
    counts.taken -= search.misses;
    if (!search.not_taken.empty()) counts.not_taken.push_back(search.not_taken);
  }
}

}  // namespace programs
}  // namespace cmapsim
