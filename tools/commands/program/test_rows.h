// What the tests of both engines run: served_program_test.cc and world/world_program_test.cc.
#pragma once

#include <cstdint>
#include <string>
#include <utility>
#include <vector>

namespace cmapsim::inline tools {

struct ProgramRow {
  std::string name;
  std::string program;
  std::vector<std::string> arguments;
  std::string plan;
};

inline std::vector<ProgramRow> ProgramRows() {
  return {{"lists", "/usr/sbin/corosync-cmapctl", {}, ""},
          {"fails",
           "/usr/sbin/corosync-cmapctl",
           {"-g", "totem.version"},
           "faults: [{fault: host.malloc.errno, errno: ENOMEM, nth: 9}]\n"},
          {"tracks",
           "/usr/sbin/corosync-cmapctl",
           {"-t", "a."},
           "transport: socket\nsteps: [{op: set, by: peer, after: 1h, key: a.b, value: uint8:1}, "
           "{op: service, action: kill, after: 2h}]\n"},
          {"watches",
           "fixtures/programs/wrong/watcher_right",
           {},
           "steps: [{op: signal, signal: SIGTERM, after: 1h}]\n"}};
}

struct SnapshotRow {
  std::string name;
  std::string program;
  std::vector<std::string> arguments;
  std::string snapshot;
  int64_t before = 0;  // at least this many faults strike before the snapshot
};

inline std::vector<SnapshotRow> SnapshotRows() {
  return {{"gets", "/usr/sbin/corosync-cmapctl", {"-g", "totem.version"}, "first-cmap-call"},
          {"watches", "fixtures/programs/wrong/watcher_right", {}, "first-cmap-call"},
          {"serves", "fixtures/programs/snapshots", {}, "BeginWork", 4}};
}

// Steps and faults of plans. Each fault strikes at its first points, and some of these come before
// the snapshot.
inline std::vector<std::string> EarlyFaults() {
  std::vector<std::string> plans;
  for (int nth = 1; nth <= 8; ++nth) {
    for (const char* const fault :
         {"host.malloc.errno, errno: ENOMEM", "host.clock.jump, jump: 1h",
          "host.poll.delay, delay: 5s", "service.reply.error, error: CS_ERR_TRY_AGAIN"}) {
      plans.push_back("steps: [{op: signal, signal: SIGTERM, after: 1h}]\nfaults: [{nth: " +
                      std::to_string(nth) + ", fault: " + fault + "}]\n");
    }
  }
  return plans;
}

// Scripts that could harm the process that runs them, each with its expected ending.
inline std::vector<std::pair<std::string, std::string>> HarmfulScripts() {
  return {{"while :; do :; done", "hang"},
          {"sleep 100 & sleep 100 & exit 3", "exit 3"},
          {"while :; do echo 0123456789012345678901234567890123456789; done", "limit output"},
          {"kill -SEGV $$", "crash SIGSEGV"}};
}

}  // namespace cmapsim::tools
