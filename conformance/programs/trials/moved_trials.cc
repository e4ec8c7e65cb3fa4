#include "conformance/programs/trials/moved_trials.h"

#include <algorithm>
#include <cmath>
#include <iterator>
#include <numeric>
#include <utility>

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

}  // namespace programs
}  // namespace cmapsim
