// How a run in a world went.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "sim/core/time.h"
#include "sim/plan/ending/run_ending.h"
#include "sim/world/kernel/shared/snapshot_state.h"

namespace cmapsim {
inline namespace world {

struct RunResult {
  std::string trace;  // with its ending
  RunEnding ending;
  bool in_exit = false;  // it ended in an exit handler or destructor, other than by their end
  Nanos end_ns = 0;      // virtual time of the ending
  uint64_t calls = 0;    // interposed calls
  bool counts_system_calls = false;  // in their place: no call of the program can be interposed
  // The simulated service's keys when the program ended, for DecodePlan. Empty without
  // Recording::keys, or after a crash or a kill.
  std::string encoded_keys;
  uint32_t connections_left = 0;    // that the program had not closed when it ended by itself
  bool lacks_votequorum = false;    // it asked for that service, but there is no quorum provider
  bool missed_events = false;       // it tracks keys and had events, but never dispatched
  std::vector<std::string> frames;  // of a crash: "0x1234 /path/of/module", the innermost first
  std::vector<std::string> told;    // sentences for the user
  std::string log;                  // a line for each system call
  std::string notes;  // as in sim/world/kernel/shared/program_state.h, without keys and trackers
  int crash = 0;      // the signal by which a process of the program has crashed first
  int status = 0;     // of an own first process, as from wait
  bool may_have_files = true;    // in its layers or its own directories, other than /dev/shm
  bool corosync_failed = false;  // it has crashed, or ended with an error
  // The world has paused for its snapshot, and nothing else is set. If not, `obstacle` says why.
  bool paused = false;
  SnapshotObstacle obstacle = {};
  // The world has ended in saving or restoring a checkpoint, and nothing else is set.
  bool saved = false;
  std::string checkpoint_obstacle;  // why either has failed
};

}  // namespace world
}  // namespace cmapsim
