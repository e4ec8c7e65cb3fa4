// Runs one program many times: from a snapshot if the result is the same, otherwise from main.
//
//   SnapshotProgram& program = *ServePrograms(options, 1, {}, "first-cmap-call")->front();
//   const auto outcome = program.Run(plan);      // like ServedProgram
//   program.where().from_snapshot;               // how many runs began at the snapshot
//
// The program runs once to its snapshot, without a fault, and forks there for each run. A run can
// begin there if its plan differs only in faults, and if none of these would have struck before.
// Its trace equals that of a run from main. The snapshot is made for the plan that comes most
// often.
#pragma once

#include <atomic>
#include <cstdint>
#include <map>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "sim/core/error_or.h"
#include "tools/commands/program/served_program.h"

namespace cmapsim::inline tools {

class SnapshotProgram : public ProgramRunner {
 public:
  struct Where {
    int64_t from_main = 0;
    int64_t from_snapshot = 0;
    std::string obstacle;  // why no run can begin at the snapshot
  };

  // `from_snapshot` may be null. Then all runs begin at main.
  SnapshotProgram(std::unique_ptr<ServedProgram> from_snapshot,
                  std::unique_ptr<ServedProgram> from_main,
                  std::shared_ptr<std::atomic<bool>> afresh)
      : from_snapshot_(std::move(from_snapshot)),
        from_main_(std::move(from_main)),
        afresh_(std::move(afresh)) {}

  [[nodiscard]] ErrorOr<ProgramOutcome> Run(const Plan& plan) override;
  [[nodiscard]] ErrorOr<ProgramOutcome> RunAfresh(const Plan& plan) override;
  // Also concerns the programs that ServePrograms made together with this one.
  [[nodiscard]] bool StartAfresh() override;
  void SeekChildren() { from_main_->SeekChildren(); }
  [[nodiscard]] const Where& where() const { return where_; }
  // Why it is started for each run. Empty: its runs fork.
  [[nodiscard]] std::string WhyNoFork() const;
  // Ends the servers. Returns sentences for the user.
  std::vector<std::string> Close();

 private:
  // Whether a run of this plan can begin at the snapshot.
  [[nodiscard]] bool Fits(const Plan& plan);

  std::unique_ptr<ServedProgram> from_snapshot_;
  std::unique_ptr<ServedProgram> from_main_;
  std::shared_ptr<std::atomic<bool>> afresh_;  // each run starts the program anew
  std::string common_;                    // the common part of the plans that run from the snapshot
  std::map<std::string, int64_t> asked_;  // how often plans came, by common part
  Where where_;
};

// Makes `count` of them, each with its own sandboxes. Call this while the command has one thread.
// `snapshot` is "main", "first-cmap-call", or the name of a function.
[[nodiscard]] ErrorOr<std::vector<std::unique_ptr<SnapshotProgram>>> ServePrograms(
    const ProgramOptions& options, int count, const ServedBounds& bounds,
    const std::string& snapshot);

}  // namespace cmapsim::tools
