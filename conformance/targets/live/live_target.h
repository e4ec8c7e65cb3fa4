// A Target that runs a client library beside a real corosync. Its worker runs every plan live, in
// its own namespaces.
//
//   auto target = LiveTarget::Open(
//       {.worker = worker, .library = library, .corosync = "/usr/sbin/corosync"});
//   if (!target) std::cerr << target.error();     // what is missing, the daemon's last log lines
//
// It runs in a world, or on the machine's clock. The plan's faults strike too; a shim in the daemon
// carries out those of the service. In real time, long delays of faults are errors (live_faults.h).
#pragma once

#include <memory>
#include <string>
#include <vector>

#include "conformance/targets/worker_target.h"
#include "sim/core/error_or.h"

namespace cmapsim::inline targets {

struct LiveTargetOptions {
  std::string worker;       // path of the live worker
  std::string library;      // its folder is searched first for the libraries that it needs
  std::string driver = {};  // a shell command that makes the calls, in place of a library
  std::string library_sha256;
  std::string version;               // of the library; empty: unknown
  std::string libqb = {};            // the version of its libqb; empty: unknown
  std::string corosync;              // path of the daemon
  std::string corosync_library_dir;  // the daemon's own libraries; empty: the system's
  Transport transport = Transport::kShm;
  // "corosync", "served", or kByCommand and the command that starts another service; see Daemon.
  std::string service = "corosync";
  std::vector<std::string> not_offered = {};  // by the service (service_offer.h)
  // Waits three times as long before it decides that a client makes no progress. Used for repeated
  // cases.
  bool patient = false;
  bool real_time = false;  // on the machine's clock, and not in a world
};

class LiveTarget : public WorkerTarget {
 public:
  [[nodiscard]] static ErrorOr<std::unique_ptr<LiveTarget>> Open(LiveTargetOptions options);
  // The daemon's version, as it prints it: "3.1.7".
  [[nodiscard]] std::string service_version() const;

 private:
  using WorkerTarget::WorkerTarget;
};

}  // namespace cmapsim::targets
