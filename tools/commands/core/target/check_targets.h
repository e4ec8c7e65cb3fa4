// Chooses the targets of a check from its options, and says how each one is run.
//
//   CheckTargets targets;
//   auto found = targets.Find(options, /*cases=*/0, /*jobs=*/2);
//   for (const PlannedTarget& one : targets.all()) CheckTarget(AllProperties(), one.runner);
#pragma once

#include <string>
#include <vector>

#include "conformance/search/runner.h"
#include "tools/commands/core/target/target_options.h"

namespace cmapsim {
inline namespace tools {

// The options that say what a check tests.
struct CheckTargetOptions {
  TargetOptions target;
  std::string service;  // empty: like "both", but a machine without corosync skips the live targets
  std::string transport = "both";
  std::string expectations;  // a file; empty: the known departures of corosync
};

void AddCheckTargetOptions(CommandLine& command, CheckTargetOptions& options);

struct PlannedTarget {
  std::string name;          // "libcmap, simulated, shm"
  RunnerOptions runner;      // they refer to the CheckTargets
  std::string why_not = {};  // empty: it can be run
};

class CheckTargets {
 public:
  CheckTargets() = default;
  CheckTargets(const CheckTargets&) = delete;
  CheckTargets& operator=(const CheckTargets&) = delete;

  // `cases`: of each target; 0: as many as usual. The error says what is missing.
  [[nodiscard]] ErrorOr<void> Find(const CheckTargetOptions& options, int64_t cases, int jobs);

  [[nodiscard]] const std::vector<PlannedTarget>& all() const { return all_; }
  [[nodiscard]] const TestSetup& setup() const { return setup_; }
  [[nodiscard]] const Expectations& expectations() const { return expectations_; }
  // A line for each reason why targets are left out.
  [[nodiscard]] const std::vector<std::string>& skipped() const { return skipped_; }
  // Why something that the user has named cannot be tested. Empty: all can. The targets run anyway,
  // because a finding matters more.
  [[nodiscard]] const std::string& unchecked() const { return unchecked_; }
  // The cases of a target, if they are fewer than usual. Otherwise 0.
  [[nodiscard]] int64_t few_cases() const { return few_cases_; }

 private:
  void Add(Transport transport, bool live, int64_t cases, int jobs);
  RunnerOptions OptionsFor(Transport transport, bool live, int64_t cases, int jobs);

  Expectations expectations_;
  TestSetup setup_;
  std::vector<PlannedTarget> all_;
  std::vector<std::string> skipped_;
  std::string unchecked_;
  int64_t few_cases_ = 0;
};

}  // namespace tools
}  // namespace cmapsim
