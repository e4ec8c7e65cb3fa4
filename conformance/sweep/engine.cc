#include "conformance/sweep/engine.h"

#include <iterator>
#include <utility>

#include "conformance/sweep/points.h"

namespace cmapsim {
inline namespace sweep {
namespace {

// A report lists at most this many faults that were not injected. The others are only counted.
constexpr size_t kNotTakenKept = 20;
constexpr size_t kSecondBits = 32;  // of the order of a pair

}  // namespace

int64_t PointsOf(const std::vector<Trial>& trials) {
  std::vector<Fault> faults;
  int64_t others = 0;
  for (const Trial& trial : trials) {
    faults.insert(faults.end(), trial.faults.begin(), trial.faults.end());
    if (trial.faults.empty()) ++others;
  }
  return others + CountPoints(faults);
}

void SweepCounts::Add(const SweepCounts& other) {
  points += other.points;
  points_taken += other.points_taken;
  faults += other.faults;
  runs += other.runs;
  taken += other.taken;
  left_out += other.left_out;
  repeated += other.repeated;
  ended_early += other.ended_early;
  of_one += other.of_one;
  not_judged += other.not_judged;
  stopped = stopped || other.stopped;
  not_taken.insert(not_taken.end(), other.not_taken.begin(), other.not_taken.end());
  if (not_taken.size() > kNotTakenKept) not_taken.resize(kNotTakenKept);
}

void Sweeper::InjectEach(const std::vector<Trial>& trials) {
  const size_t before = singles_.size();
  singles_.insert(singles_.end(), trials.begin(), trials.end());
  swept_.singles.faults = std::ssize(singles_);
  swept_.singles.points = PointsOf(singles_);
  const auto groups = GroupsOf(trials);
  InThreads(groups.size(), jobs_, [&](size_t job, size_t group) {
    int64_t hangs = 0;
    for (const size_t i : groups[group]) {
      if (!Inject(trials[i], {job, before + i, false}, hangs)) continue;
      const std::lock_guard lock(mutex_);
      taken_.push_back(trials[i]);
    }
  });
  swept_.singles.points_taken = PointsOf(taken_);
  MoveUninjectedFaultsTo(swept_.singles);
}

void Sweeper::CountPairs() {
  for (auto& [order, first] : firsts_) SecondFaultsOf(first);
}

void Sweeper::InjectPairs() {
  const auto groups = GroupsOf(singles_);
  InThreads(groups.size(), jobs_, [&](size_t job, size_t group) {
    std::map<std::string, int64_t> hangs;  // the number of hangs for each second fault
    for (const size_t order : groups[group]) {
      const auto first = firsts_.find(order);
      if (first == firsts_.end()) continue;
      std::vector<Trial> taken;
      RunPosition turn = {job, order << kSecondBits, true};
      for (Trial& second : SecondFaultsOf(first->second)) {
        Trial both = singles_[order];
        both.faults.insert(both.faults.end(), second.faults.begin(), second.faults.end());
        if (Inject(both, turn, hangs[subject_.TextOf(second)])) taken.push_back(std::move(second));
        ++turn.order;
      }
      const std::lock_guard lock(mutex_);
      swept_.pairs.points_taken += PointsOf(taken);
    }
  });
  MoveUninjectedFaultsTo(swept_.pairs);
}

std::vector<std::vector<size_t>> Sweeper::GroupsOf(std::span<const Trial> trials) const {
  std::vector<std::vector<size_t>> groups;
  std::map<std::string, size_t> by_text;
  for (size_t i = 0; i < trials.size(); ++i) {
    const auto [group, is_new] = by_text.try_emplace(subject_.TextOf(trials[i]), groups.size());
    if (is_new) groups.emplace_back();
    groups[group->second].push_back(i);
  }
  return groups;
}

bool Sweeper::Inject(const Trial& trial, const RunPosition& turn, int64_t& hangs) {
  SweepCounts& counts = turn.is_pair ? swept_.pairs : swept_.singles;
  std::unique_lock lock(mutex_);
  if (!swept_.ended()) counts.stopped = !subject_.GoesOn(swept_);
  if (swept_.ended()) return false;
  if (hangs >= most_hangs_) {
    ++counts.left_out;
    return false;
  }
  lock.unlock();
  ErrorOr<TrialResult> tried = subject_.Try(trial, turn);
  lock.lock();
  if (!tried) {
    swept_.problem = tried.error();
    return false;
  }
  ++counts.runs;
  if (tried->not_taken.empty()) {
    ++counts.taken;
  } else {
    not_taken_.emplace(turn.order, std::move(tried->not_taken));
    if (not_taken_.size() > kNotTakenKept) not_taken_.erase(std::prev(not_taken_.end()));
  }
  if (tried->costly) ++hangs;
  if (tried->ended_early) ++swept_.pairs.ended_early;
  if (tried->seconds) firsts_[turn.order].seconds = std::move(tried->seconds);
  if (tried->not_judged) ++counts.not_judged;
  counts.of_one += tried->of_one;
  return tried->takes_point;
}

// All pairs together would not fit into memory, so they are listed anew each time.
std::vector<Trial> Sweeper::SecondFaultsOf(First& first) {
  if (const std::lock_guard lock(mutex_); swept_.ended()) return {};
  std::vector<Trial> seconds = first.seconds();
  if (std::exchange(first.is_counted, true)) return seconds;
  const std::lock_guard lock(mutex_);
  swept_.pairs.faults += std::ssize(seconds);
  swept_.pairs.points += PointsOf(seconds);
  return seconds;
}

void Sweeper::MoveUninjectedFaultsTo(SweepCounts& counts) {
  SweepCounts more;
  for (auto& [order, text] : std::exchange(not_taken_, {})) more.not_taken.push_back(text);
  counts.Add(more);
}

}  // namespace sweep
}  // namespace cmapsim
