// The engine of all sweeps: runs each trial, and then pairs it with each fault that is possible
// after it. It knows neither plans nor programs. A SweepSubject runs and judges a trial, and keeps
// the findings. A fault or a point is *taken* if the injection really happened in the run.
//
//   Sweeper sweeper(subject, jobs, most_hangs);
//   sweeper.InjectEach(trials);
//   sweeper.InjectPairs();
//   sweeper.swept().singles.Complete();      // all faults were injected at all points
//
// The counts do not depend on the number of jobs. One job takes all trials with the same first
// fault, in order, so that the number of earlier hangs does not depend on other jobs.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <mutex>
#include <span>
#include <string>
#include <vector>

#include "conformance/targets/jobs.h"
#include "sim/core/error_or.h"
#include "sim/plan/plan.h"

namespace cmapsim {
inline namespace sweep {

// What goes wrong in one run: faults, outages of the service, or changes of keys by others.
struct Trial {
  std::vector<Fault> faults;
  std::vector<Step> steps;
  std::vector<Switch> switches = {};  // forced changes of the turn between a program's threads

  [[nodiscard]] size_t size() const { return faults.size() + steps.size() + switches.size(); }
  bool operator==(const Trial&) const = default;
};

// Counts the distinct fault points of these trials. A trial without a fault counts as one point.
[[nodiscard]] int64_t PointsOf(const std::vector<Trial>& trials);

// How many points, faults and runs a sweep had, either with single faults or with pairs.
struct SweepCounts {
  int64_t points = 0;
  int64_t points_taken = 0;
  int64_t faults = 0;  // single faults, or second faults after each first one
  int64_t runs = 0;
  int64_t taken = 0;        // runs in which all their faults were injected
  int64_t left_out = 0;     // faults that were left out because of hangs
  int64_t repeated = 0;     // points of long plans that were left out, because they repeat others
  int64_t ended_early = 0;  // first faults of pairs after which the run did not finish
  int64_t of_one = 0;       // findings of pairs that one of the two shows alone
  int64_t not_judged = 0;   // runs without a verdict
  bool stopped = false;     // by the subject
  std::vector<std::string> not_taken;  // the first faults that were not injected

  void Add(const SweepCounts& other);
  [[nodiscard]] bool Complete() const {
    return runs == taken && left_out == 0 && points == points_taken && !stopped;
  }
};

// The counts of a whole sweep, and why it is incomplete, if it is.
struct SweepResult {
  SweepCounts singles;
  SweepCounts pairs;
  std::string problem;  // why a part is missing, such as a worker that was killed

  [[nodiscard]] bool stopped() const { return singles.stopped || pairs.stopped; }
  [[nodiscard]] bool ended() const { return stopped() || !problem.empty(); }
};

// What a SweepSubject tells the engine about the run of one trial.
struct TrialResult {
  std::string not_taken = {};  // names the trial, if not all its faults were injected
  bool takes_point = true;     // its point counts as taken
  bool costly = false;         // it hung, or reached a bound
  bool ended_early = false;    // a second fault should follow, but the run did not finish
  bool not_judged = false;     // it has no verdict
  int64_t of_one = 0;          // findings of a pair that one of the two shows alone
  // Lists the faults that can be injected after this trial. Empty: no pair begins with it.
  std::function<std::vector<Trial>()> seconds = {};
};

// The place of a run in a sweep: which parallel job makes it, and its number.
struct RunPosition {
  size_t job = 0;
  size_t order = 0;  // among single trials or among pairs, whatever the number of jobs
  bool is_pair = false;
};

// The interface to what is swept, a library or a program: it runs and judges single trials.
class SweepSubject {
 public:
  virtual ~SweepSubject() = default;
  // Describes a trial without its point: "host.poll.errno EINTR".
  [[nodiscard]] virtual std::string TextOf(const Trial& trial) const = 0;
  // All jobs call it at the same time. An error ends the sweep.
  [[nodiscard]] virtual ErrorOr<TrialResult> Try(const Trial& trial, const RunPosition& turn) = 0;
  // One job at a time asks this before each run. False: the sweep stops.
  [[nodiscard]] virtual bool GoesOn(const SweepResult& swept) = 0;
};

// Distributes a sweep's trials over parallel jobs, has the subject run them, and counts them.
class Sweeper {
 public:
  // Hangs cost time. After `most_hangs` with one text, its other points are left out and counted.
  Sweeper(SweepSubject& subject, size_t jobs, int64_t most_hangs)
      : subject_(subject), jobs_(jobs), most_hangs_(most_hangs) {}

  // A second call adds to the first.
  void InjectEach(const std::vector<Trial>& trials);
  // Counts all pairs at once. Without it, the counts grow while the pairs are tried.
  void CountPairs();
  void InjectPairs();

  // Returns the indices of the trials with each text, in the order of their first ones.
  [[nodiscard]] std::vector<std::vector<size_t>> GroupsOf(std::span<const Trial> trials) const;
  [[nodiscard]] const SweepResult& swept() const { return swept_; }

 private:
  struct First {
    std::function<std::vector<Trial>()> seconds;
    bool is_counted = false;
  };

  // Returns whether the trial has taken its point.
  bool Inject(const Trial& trial, const RunPosition& turn, int64_t& hangs);
  std::vector<Trial> SecondFaultsOf(First& first);
  void MoveUninjectedFaultsTo(SweepCounts& counts);

  SweepSubject& subject_;
  const size_t jobs_;
  const int64_t most_hangs_;
  std::vector<Trial> singles_;
  std::mutex mutex_;  // guards all below
  std::vector<Trial> taken_;
  std::map<size_t, First> firsts_;           // by order
  std::map<size_t, std::string> not_taken_;  // by order
  SweepResult swept_;
};

}  // namespace sweep
}  // namespace cmapsim
