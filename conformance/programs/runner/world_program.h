// Runs one program many times in worlds, each time from the latest snapshot that fits the plan.
//
//   const auto programs = MakeWorldPrograms(*prepared, jobs, bounds, "first-cmap-call");
//   const auto outcome = programs->front()->Run(plan);
//
// | snapshot        | its runs                                                               |
// | at a function   | have the plan that comes most often, with later faults                 |
// | at main         | have any plan                                                          |
// | of the service  | start the program anew                                                 |
//
// A script never calls libcmap itself, so its latest snapshot is before its first pipe or child. If
// possible, the service starts only after that, and so the snapshot serves most plans.
//
// Some plans lose a snapshot, for example by an exec after a fault. Similar ones then begin
// earlier, or in a new world. The outcome is the same wherever a run begins: samples are compared.
//
// Each run changes the machine's files only in a layer of its own, so runs can go side by side.
#pragma once

#include <sched.h>

#include <array>
#include <atomic>
#include <cstdint>
#include <map>
#include <memory>
#include <mutex>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "conformance/programs/runner/prepared_world.h"
#include "conformance/programs/runner/run_check.h"
#include "conformance/programs/runs/outcome.h"
#include "sim/core/error_or.h"
#include "sim/core/machine/memory_file.h"
#include "sim/world/sandboxed/sandbox_host.h"

namespace cmapsim {
inline namespace programs {

inline constexpr char kFirstCmapCall[] = "first-cmap-call";

// The limits on time, output and memory for one run of the program.
struct ProgramRunLimits {
  int64_t cpu_seconds = 2;
  int64_t real_seconds = 60;
  int64_t output_bytes = 16 << 20;
  uint64_t memory_bytes = 0;  // 0: no limit
};

// The ProgramRunner of one parallel job. It keeps worlds with snapshots, and begins runs there.
class WorldProgram : public ProgramRunner {
 public:
  [[nodiscard]] ErrorOr<ProgramOutcome> Run(const Plan& plan) override;
  [[nodiscard]] ErrorOr<ProgramOutcome> RunAfresh(const Plan& plan) override;
  [[nodiscard]] ErrorOr<std::vector<FirstCallAtSite>> FindPlaces(const Plan& plan) override;
  [[nodiscard]] RunStacks Locate(const Plan& plan, const WantedStacks& wanted) override;
  // Affects the programs of all jobs.
  [[nodiscard]] bool StartAfresh() override { return !jobs_->afresh.exchange(true); }

  // How many runs began at the snapshot at `place`. kNone: in a new world.
  [[nodiscard]] int64_t RunsFrom(SnapshotPoint place) const;
  // Why runs took longer than they could, as a sentence for the user. Empty: they did not.
  [[nodiscard]] std::string WhySlow() const;

 private:
  friend ErrorOr<std::vector<std::unique_ptr<WorldProgram>>> MakeWorldPrograms(
      const PreparedWorld& prepared, int jobs, const ProgramRunLimits& bounds,
      const std::string& snapshot, const std::string& check);

  struct StartPoint {
    SnapshotPoint place = {};
    std::shared_ptr<SandboxHost> host;  // null: no run begins here
    std::unique_ptr<World> world;       // the last one
    MemoryFile output{"cmapsim-output"};
    MemoryFile errors{"cmapsim-errors"};
    SnapshotObstacle obstacle = {};
    int64_t runs = 0;
    int64_t losses = 0;
    std::map<std::string, int64_t> risks;  // by RiskKeyOf; above 0: such plans lose the snapshot

    [[nodiscard]] const WorldSnapshot* snapshot() const {
      return world ? world->snapshot() : nullptr;
    }
    [[nodiscard]] bool LosesSnapshotTooOften() const { return losses >= 3 && 2 * losses > runs; }
  };

  // What the programs of all jobs share.
  struct Jobs {
    // Runs call PinToProcessor, so the command's affinity is restored here.
    Jobs() { sched_getaffinity(0, sizeof processors, &processors); }
    ~Jobs() { sched_setaffinity(0, sizeof processors, &processors); }

    cpu_set_t processors = {};
    std::atomic<bool> afresh = false;
    std::array<std::atomic<bool>, 4> has_early_sample = {};  // by SnapshotPoint
    // Most jobs have only a few runs from main, and the first job's snapshot serves for those.
    StartPoint* first_main = nullptr;
    std::timed_mutex first_main_mutex;
    std::atomic<bool> reaches_main = false;  // a job has taken a snapshot at main
    std::atomic<bool> is_script = false;     // the first run's first process has not connected
    std::once_flag has_usual;
    std::set<std::string> usual;  // the files that the first run writes
  };

  // Whether the latest run from `start` is to be compared with one that begins earlier.
  [[nodiscard]] bool ShouldVerifyRun(const StartPoint& start);
  // Repeats the sample's plan in a new world, unless `with_main` and a run from main agrees.
  [[nodiscard]] ErrorOr<ProgramOutcome> VerifySample(ProgramOutcome sample, const Plan& plan,
                                                     bool with_main);
  [[nodiscard]] bool NeedsNewWorld(const Plan& plan) const;
  // Returns SnapshotState::function for this plan's snapshot at a function.
  [[nodiscard]] std::string_view FunctionFor(const Plan& plan) const;
  [[nodiscard]] bool FitsSnapshotAtFunction(const Plan& plan);
  // Runs a new world, up to its end or its snapshot.
  [[nodiscard]] ErrorOr<RunResult> RunNew(const Plan& plan, StartPoint& start);
  [[nodiscard]] ErrorOr<void> TakeSnapshot(const Plan& plan, StartPoint& start);
  // Nothing: the plan cannot run from the snapshot of `start`.
  [[nodiscard]] ErrorOr<std::optional<RunResult>> RunFrom(const Plan& plan, StartPoint& start,
                                                          WorldWatcher* watcher = nullptr);
  // StartPointAt locks a StartPoint that jobs share. It returns null if another job holds that too
  // long.
  using SharedLock = std::unique_lock<std::timed_mutex>;
  [[nodiscard]] StartPoint* StartPointAt(SnapshotPoint place, SharedLock& lock);
  [[nodiscard]] ProgramOutcome OutcomeOf(RunResult ended, const Plan& plan,
                                         const StartPoint& start);

  PreparedWorld prepared_;
  std::string snapshot_;           // as the user has named it
  std::string_view script_point_;  // used in place of `snapshot_` if the program is a script
  std::array<StartPoint, 4> start_points_;  // by SnapshotPoint
  std::shared_ptr<Jobs> jobs_;
  std::vector<std::pair<int, int>> stand_ins_;  // inherited.h
  std::string common_;                    // the plan of the snapshot at a function, without faults
  std::map<std::string, int64_t> asked_;  // how often each plan came, faults aside
  std::string last_keys_;                 // a cache: most runs end with the same map
  std::string last_lines_;                // last_keys_ as text
  int64_t shared_runs_ = 0;               // attempts to run from Jobs::first_main
  std::unique_ptr<RunCheck> check_;       // null: no --check
};

// Makes one runner for each job. Call this while cmapsim has one thread. `snapshot` is the latest
// place for a snapshot: "main", kFirstCmapCall, or a function. `check`: the command of --check.
[[nodiscard]] ErrorOr<std::vector<std::unique_ptr<WorldProgram>>> MakeWorldPrograms(
    const PreparedWorld& prepared, int jobs, const ProgramRunLimits& bounds,
    const std::string& snapshot, const std::string& check = {});

}  // namespace programs
}  // namespace cmapsim
