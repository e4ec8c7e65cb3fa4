// A target: a client library with a service, able to run plans.
//
//   auto target = SimulatedTarget::Open({.library = path});         // conformance/targets/
//   std::string_view trace = *target->Run(plan, TraceLevel::kApi);
//
// Whatever the target does (crash, exit, hang, lie), Run comes back with a trace that has an
// ending. An error means that the harness could not do its part (no worker, no daemon). One Target
// object is used by one thread; open several for several threads.
#pragma once

#include <array>
#include <cstdint>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "sim/core/error_or.h"
#include "sim/plan/plan.h"
#include "sim/plan/trace/trace.h"

namespace cmapsim {
inline namespace targets {

// TargetInfo::service begins with this text if a command starts the service. The command follows.
inline constexpr std::string_view kByCommand = "command ";

// Describes a target: its client library, service and transport, and what they lack.
struct TargetInfo {
  std::string name;     // "libcmap, simulated, shm"
  std::string library;  // path; with a driver its command, for a shell
  std::string library_sha256;
  std::string version;               // empty: unknown
  std::string libqb = {};            // the version of its libqb; empty: unknown
  std::string libqb_directory = {};  // of the daemon's own libqb, which the library gets too
  std::string service;  // "sim", "corosync", or "served": ours in a real daemon's place
  Transport transport = Transport::kShm;
  // Calls of the library or its own dependencies that the table of interposed calls lacks: "<call>
  // of <file>". They reach the real host. Only simulated targets have this.
  std::vector<std::string> calls_without_row = {};
  // Functions of libcmap that the library lacks, and features that the service lacks. Their clauses
  // cannot be judged.
  std::vector<std::string> lacking_functions = {};
  std::vector<std::string> lacking_features = {};
  // A driver makes the calls (docs/guides/porting.md), and nobody loads a library.
  bool is_driver = false;
  // Why a plan's faults of the service cannot be injected, and what to do; empty: they can.
  std::string no_service_faults = {};
  // A live target runs on the machine's clock, and not in a world.
  bool real_time = false;
  // The library has started a thread while it was loaded. No case schedules that thread.
  bool starts_threads = false;
  std::string daemon_version = {};  // of a real corosync; empty: there is none

  // Tells whether plans run beside a service in its own process.
  [[nodiscard]] bool live() const { return service != "sim"; }
  // Tells whether the service is one that the user's command starts.
  [[nodiscard]] bool is_other_service() const { return service.starts_with(kByCommand); }
  [[nodiscard]] bool in_world() const { return live() && !real_time; }
  // Tells whether cmapsim's scheduler runs the client's threads. A plan's tasks and gdb need that.
  [[nodiscard]] bool schedules_client() const { return !is_driver && !real_time; }
  [[nodiscard]] std::vector<std::string> not_offered() const {
    std::vector<std::string> all = lacking_functions;
    all.insert(all.end(), lacking_features.begin(), lacking_features.end());
    return all;
  }
};

// Counts daemons that a live target lost outside of the client's run, while it set or restored
// keys. No trace shows them.
struct LostDaemons {
  int64_t daemons_ended = 0;     // by themselves
  int64_t daemons_stuck = 0;     // replaced, because they no longer answered
  int64_t daemons_refusing = 0;  // replaced, because they refused to restore the keys
  // How the last daemon ended by itself: "signal SIGABRT". Empty: none did, or it got SIGKILL.
  std::array<char, 32> ended_by = {};
};

// The prefix of the message about a case whose initial keys could not be set (Target::unprepared).
inline constexpr char kUnprepared[] = "the case cannot be prepared: ";

class Target {
 public:
  virtual ~Target() = default;
  [[nodiscard]] virtual const TargetInfo& info() const = 0;
  // The trace is valid until the next Run. The target's transport is used, not the plan's.
  [[nodiscard]] virtual ErrorOr<std::string_view> Run(const Plan& plan, TraceLevel level) = 0;
  // Says why, if the last Run failed because the service refused the plan's first keys or did not
  // answer. The target can then still run other plans. Otherwise it is empty.
  [[nodiscard]] virtual std::string unprepared() const { return {}; }
  // Waits until the target is ready for another run, and returns what the last one cost. Calling
  // this is optional, because the next Run waits too.
  [[nodiscard]] virtual LostDaemons AwaitCleanUp() { return {}; }
  // The end of what the client, and a real service, have printed in the last run.
  [[nodiscard]] virtual std::string Output() const { return {}; }
  // The next run has new processes, in which nothing is left of earlier runs.
  virtual void Renew() {}
};

}  // namespace targets
}  // namespace cmapsim
