// All that a world (world.h) begins with, apart from its plan.
#pragma once

#include <optional>
#include <string>
#include <utility>
#include <variant>
#include <vector>

#include "sim/world/bounds.h"
#include "sim/world/corosync/setup.h"
#include "sim/world/kernel/shared/snapshot_state.h"

namespace cmapsim {
inline namespace world {

class WorldWatcher;

// A kind of world: the first process starts the service, and then executes this program.
struct ExecEntry {
  std::string program;                 // a path
  std::vector<std::string> arguments;  // argv[0] is the first
  bool own_input = false;              // the plan's `input` steps are the standard input
};

// A kind of world: the first process starts the service, and then a process that runs already
// becomes the program (World::Join).
struct AdoptEntry {
  bool is_plan_client = false;  // as in sim/service/server/planned_service.h
  Nanos call_ns = 0;            // what a call costs
};

// A kind of world: the first process starts the nodes of a cluster, and takes the plan's steps.
struct ClusterEntry {
  std::vector<std::string> disks = {};  // the paths of those that the nodes share
  bool is_real = false;  // without the kernel, on the machine's clock (sim/cluster/init/real)
};

// A kind of world: the command line `words` is the first process, and starts what it needs
// (sim/world/init/persistent). A process that computes for RunBounds::cpu_limit_ns without a system
// call stands still from then on.
struct OwnInitEntry {
  std::vector<std::string> words;
};

// Where the changes of files go. A world's own directories, such as /run, are never the machine's.
struct FileSpec {
  enum Changes : uint8_t {
    kMachine,  // as without cmapsim
    kNodes,    // into a layer of each node; /tmp and the working directory are the machine's
    kPrivate,  // into layers only, for the runs of a search
  };
  Changes changes = kMachine;
  std::vector<std::string> shared = {};   // directories that all nodes of a cluster share
  std::vector<std::string> daemons = {};  // builds of corosync, whose state is the world's, too
  bool tracks_syncs = false;              // a power failure can lose data
  // The directory of a world whose run is over. This one sees its files over the machine's.
  std::string earlier = {};
  std::string coverage = {};  // a directory of the machine for the counters of the daemons
  // What stays real in spite of a layer, beside the command's WritableDirectories. A pair is the
  // beginning and the end of a file's absolute path, as in Mount::kMachineFiles.
  std::vector<std::string> writable = {};
  std::vector<std::pair<std::string, std::string>> real_files = {};
};

// What a run records.
struct Recording {
  bool logs = false;         // each system call
  bool traces = false;       // the trace has the program's calls
  bool lists_calls = false;  // and numbers them, as `nth` of a fault does
  bool keys = false;         // of the service, at the end
  bool notes = false;        // for a search
};

// Where the world pauses for a snapshot. Its plan must have no fault that is injected before.
struct SnapshotSpec {
  SnapshotPoint place = SnapshotPoint::kNone;
  std::string function = {};
};

// The checkpoint that a world is restored from, or saves itself to. The descriptors are of files in
// memory. See sim/world/kernel/checkpoint/checkpoint.h.
struct CheckpointSpec {
  int from = -1;  // the world goes on from this one; all but its plan is then as it was there
  int into = -1;  // the world saves itself there, and ends
  int place = 0;  // for that; its first process knows what this means
};

struct WorldSpec {
  std::variant<ExecEntry, AdoptEntry, ClusterEntry, OwnInitEntry> entry;
  std::vector<std::string> variables = {};     // the whole environment of the first process
  std::optional<CorosyncSetup> corosync = {};  // with the nodes; none: the simulated service
  FileSpec files = {};
  RunBounds bounds = {};
  Recording recording = {};
  SnapshotSpec snapshot = {};
  CheckpointSpec checkpoint = {};
  WorldWatcher* watcher = nullptr;  // stops/watcher.h; World::Restore takes its own
  bool real_time = false;           // virtual time passes no faster than real time
  bool simulates_users = false;     // sim/world/kernel/nodes/users.h
  int output = -1;                  // descriptors for standard output and error; -1: this process's
  int errors = -1;
  std::vector<std::pair<int, int>> descriptors = {};  // more, each with its number in the program
};

}  // namespace world
}  // namespace cmapsim
