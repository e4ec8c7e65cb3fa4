// The outside's part of a snapshot (sim/world/kernel/snapshot/snapshot.h): the shared memory, the
// world's directory, and the files of its output.
//
//   WorldSnapshot snapshot(world, directory, {output, errors});    // after SnapshotStage::kTaken
//   if (snapshot.IsEarlyFor(plan) && snapshot.PutBack({})) ...  // before each run
#pragma once

#include <sys/types.h>

#include <cstddef>
#include <map>
#include <span>
#include <string>
#include <utility>
#include <vector>

#include "sim/plan/plan.h"
#include "sim/world/kernel/shared/memory.h"
#include "sim/world/kernel/shared/script_points.h"

namespace cmapsim {
inline namespace world {

class WorldSnapshot {
 public:
  WorldSnapshot(WorldMemory& world, std::string directory, const std::vector<int>& outputs);

  // Whether no fault of this plan would have been injected before, and its horizon is still ahead.
  [[nodiscard]] bool IsEarlyFor(const Plan& plan) const;
  // Whether a world would not have stopped before, nor have begun otherwise.
  [[nodiscard]] bool IsEarlyFor(const StopRequest& request) const;
  // False: a run has done to the directory what cannot be undone. `earlier`: as in FileSpec, for
  // the next run.
  [[nodiscard]] bool PutBack(const std::string& earlier);
  // The one on which all processes of the world run.
  [[nodiscard]] int processor() const { return world_.scheduler.processor - 1; }

 private:
  struct Entry {
    mode_t mode = 0;
    off_t size = -1;    // of a regular file
    std::string bytes;  // of a small one
  };

  [[nodiscard]] std::string SpareDirectory() const;
  void HardLinkSpareFiles();
  [[nodiscard]] bool PutSpareFileBack(const std::string& path) const;
  [[nodiscard]] bool PutFilesBack(bool all) const;
  void RemoveNew(const std::string& directory) const;

  WorldMemory& world_;
  std::string directory_;
  std::vector<std::span<char>> parts_;              // of the memory, that runs change
  std::map<char*, std::string> pages_;              // their bytes; other pages are zeros
  std::map<std::string, Entry> entries_;            // by path
  std::map<std::string, std::string> spare_files_;  // a second name, by the first
  std::vector<std::pair<int, off_t>> outputs_;
  Nanos elapsed_;
  uint64_t lines_;  // of the trace
  PointCounts points_;
  std::vector<std::pair<ProgramName, CallCounts>> counts_;  // no name: of the first process
};

}  // namespace world
}  // namespace cmapsim
