#include "conformance/programs/trials/trial_generator.h"

#include <algorithm>
#include <cerrno>
#include <cstddef>

namespace cmapsim {
inline namespace programs {
namespace {

constexpr uint64_t kPiecesMost = 3;  // in a fresh trial
constexpr size_t kMostOfEachKind = 6;

template <typename T>
T& Any(std::vector<T>& list, Random& random) {
  return list[random.Below(list.size())];
}

template <typename T>
void DropAny(std::vector<T>& list, Random& random) {
  if (!list.empty()) {
    list.erase(list.begin() + static_cast<std::ptrdiff_t>(random.Below(list.size())));
  }
}

// Tells whether an error may last. Memory can stay short, but no kernel fails a call with EAGAIN or
// EINTR for ever.
bool CanLast(const Fault& fault) {
  return fault.kind == FaultKind::kHostErrno && fault.number != EAGAIN && fault.number != EINTR;
}

// Returns a duration between half and twice the given one.
Nanos Near(Nanos duration_ns, Random& random) {
  return duration_ns / 2 + duration_ns / 64 * static_cast<Nanos>(random.Below(97));
}

}  // namespace

void TrialGenerator::AddPiece(Trial& trial, Random& random) const {
  // If the program has threads, every other piece says whose turn it is.
  if (quiet_.threads > 1 && random.Below(2) == 0) {
    const auto below = [&random](int64_t most) {
      return static_cast<int64_t>(random.Below(static_cast<uint64_t>(most)));
    };
    const auto task = static_cast<int32_t>(below(quiet_.threads));
    const bool runs_first = task > 0 && below(4) == 0;
    trial.switches.push_back(
        {runs_first ? Switch::kAtCreation : 1 + below(quiet_.calls + 1), task});
    std::ranges::stable_sort(trial.switches, {}, &Switch::at);
    return;
  }
  if (changes_.has_keys() && random.Below(3) == 0) {
    for (uint64_t i = random.Below(kPiecesMost) + 1; i > 0; --i)
      changes_.Append(trial.steps, random);
    return;
  }
  const Trial& piece = pieces_[random.Below(pieces_.size())];
  trial.faults.insert(trial.faults.end(), piece.faults.begin(), piece.faults.end());
  trial.steps.insert(trial.steps.end(), piece.steps.begin(), piece.steps.end());
  trial.switches.insert(trial.switches.begin(), piece.switches.begin(), piece.switches.end());
}

Trial TrialGenerator::Fresh(Random& random) const {
  Trial trial;
  for (uint64_t i = random.Below(kPiecesMost) + 1; i > 0; --i) AddPiece(trial, random);
  return trial;
}

void TrialGenerator::Move(Fault& fault, Random& random) const {
  switch (random.Below(4)) {
    case 0:
      fault.nth = 1 + static_cast<int64_t>(random.Below(static_cast<uint64_t>(fault.nth) * 2 + 2));
      break;
    case 1:
      ++fault.nth;
      break;
    case 2:
      if (CanLast(fault)) fault.from = fault.nth;
      break;
    default:
      if (fault.delay_ns > 0) fault.delay_ns = Near(fault.delay_ns, random);
      break;
  }
}

Trial TrialGenerator::Mutated(Trial trial, Random& random) const {
  for (uint64_t changes = random.Below(3) + 1; changes > 0; --changes) {
    switch (random.Below(7)) {
      case 0:
        DropAny(trial.faults, random);
        break;
      case 1:
        DropAny(trial.steps, random);
        break;
      case 2:
        DropAny(trial.switches, random);
        break;
      case 3:
        if (!trial.faults.empty()) Move(Any(trial.faults, random), random);
        break;
      case 4:
        if (!trial.steps.empty()) {
          Any(trial.steps, random).after_ns =
              static_cast<Nanos>(random.Below(static_cast<uint64_t>(quiet_.end_ns) + 1));
        }
        break;
      case 5:
        changes_.Mutate(trial.steps, random);
        break;
      default:
        AddPiece(trial, random);
        break;
    }
  }
  if (trial.faults.size() > kMostOfEachKind) trial.faults.resize(kMostOfEachKind);
  if (trial.steps.size() > kMostOfEachKind) trial.steps.resize(kMostOfEachKind);
  if (trial.switches.size() > kMostOfEachKind) trial.switches.resize(kMostOfEachKind);
  if (trial.size() == 0) AddPiece(trial, random);
  return trial;
}

}  // namespace programs
}  // namespace cmapsim
