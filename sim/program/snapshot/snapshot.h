// Many runs can go on from the middle of one run. This keeps the part of that run's state that is
// outside of the process's memory.
//
//   Snapshot snapshot({STDOUT_FILENO, STDERR_FILENO, notes});        // where the run begins
//   const SnapshotObstacle obstacle = snapshot.Take(host, shared);   // where others fork
//   snapshot.Restore(shared);                                        // in each of their processes
//
// Runs that begin here share open files, file offsets, and the memory of connections. So the
// program must not have opened files or connections yet, nor shared memory, nor started processes.
#pragma once

#include <sys/types.h>

#include <cstdint>
#include <string>
#include <utility>
#include <vector>

#include "sim/client/worker_protocol.h"
#include "sim/host/machine/virtual_host.h"
#include "sim/program/snapshot/run_server.h"

namespace cmapsim::inline program {

class Snapshot {
 public:
  // `written`: files that the command empties before each run.
  explicit Snapshot(const std::vector<int>& written);

  [[nodiscard]] SnapshotObstacle Take(VirtualHost& host, const SharedState& shared);
  void Restore(SharedState& shared) const;

 private:
  [[nodiscard]] static std::vector<std::string> OpenFiles();
  // The sizes of mappings that forked processes share, and that they may write.
  [[nodiscard]] static std::vector<uintptr_t> SharedMemory();

  std::vector<std::string> files_at_begin_;
  std::vector<uintptr_t> memory_at_begin_;
  std::vector<std::pair<int, std::string>> written_;  // and what the run has written there
  std::string state_;                                 // the bytes of SharedState
  int input_flags_ = 0;
};

}  // namespace cmapsim::program
