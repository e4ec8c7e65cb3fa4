// Runs rehearsals (conformance/generate/rehearsal.h) for all threads of a check, each on a
// simulated target that no other thread uses meanwhile.
//
//   Rehearsals rehearsals(open_simulated);
//   options.rehearse = [&](const Plan& plan) { return rehearsals.Run(plan); };
#pragma once

#include <functional>
#include <memory>
#include <mutex>
#include <string>
#include <utility>
#include <vector>

#include "conformance/generate/rehearsal.h"
#include "conformance/targets/interruption.h"
#include "conformance/targets/target.h"

namespace cmapsim {
inline namespace search {

// A thread-safe pool of simulated targets that runs rehearsals.
class Rehearsals {
 public:
  using Open = std::function<ErrorOr<std::unique_ptr<Target>>()>;
  explicit Rehearsals(Open open) : open_(std::move(open)) {}

  [[nodiscard]] std::optional<Rehearsal> Run(const Plan& plan) {
    auto target = TakeIdleTarget();
    const auto trace = target ? (*target)->Run(plan, TraceLevel::kHost) : Error(target.error());
    std::optional<Rehearsal> ran = trace ? ReadRehearsal(*trace) : std::nullopt;
    const std::lock_guard lock(mutex_);
    if (trace) idle_.push_back(std::move(*target));
    // After an interruption, the failing cases are generated again for the report.
    if (!trace && trace.error() != kInterrupted && problem_.empty()) problem_ = trace.error();
    return ran;
  }

  // Gives an error if a plan could not be run. Some cases then lacked their faults.
  [[nodiscard]] ErrorOr<void> Check() {
    const std::lock_guard lock(mutex_);
    if (problem_.empty()) return {};
    return Error(problem_);
  }

 private:
  ErrorOr<std::unique_ptr<Target>> TakeIdleTarget() {
    std::unique_lock lock(mutex_);
    if (!problem_.empty()) return Error(problem_);
    if (idle_.empty()) {
      lock.unlock();
      return open_();
    }
    std::unique_ptr<Target> target = std::move(idle_.back());
    idle_.pop_back();
    return target;
  }

  Open open_;
  std::mutex mutex_;  // guards all below
  std::vector<std::unique_ptr<Target>> idle_;
  std::string problem_;
};

}  // namespace search
}  // namespace cmapsim
