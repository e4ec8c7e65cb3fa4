// A Target that runs a client library beside a real corosync. Its worker runs every plan live, in
// a sandbox, which needs namespaces only in real time.
//
//   auto target = LiveTarget::Open(
//       {.worker = worker, .library = library, .corosync = "/usr/sbin/corosync"});
//   if (!target) std::cerr << target.error();     // what is missing, the daemon's last log lines
//
// It runs in a world, or on the machine's clock. The plan's faults are injected too; a shim in the
// daemon carries out those of the service. In real time, long delays of faults are errors
// (live_faults.h).
//
// In a world, the trace timestamps a service fault or another client's call when the test client
// next runs, which may be later than the event. Without namespaces, a library or service that uses
// System V IPC or message queues ends the check with status 2. In real time, the Linux scheduler
// decides whether another client's call happens before or after the test client's next call.
//
// The client pauses before each dispatch and poll (docs/reference/check.md, Designs) for every
// --service-command. For a corosync other than the installed one, it pauses in real time, or if
// SendsEventsLate.
#pragma once

#include <memory>
#include <string>

#include "conformance/targets/daemon/service_probe.h"
#include "conformance/targets/worker_target.h"
#include "sim/core/error_or.h"

namespace cmapsim {
inline namespace targets {

class LiveTarget : public WorkerTarget {
 public:
  // `may_lag`: the daemon may send an event after its reply, so the client lets it come to rest
  // (sim/plan/client/client_task.h). That always holds for a service other than corosync.
  [[nodiscard]] static ErrorOr<std::unique_ptr<LiveTarget>> Open(const TargetSpec& spec,
                                                                 bool may_lag = false);
  // Finds out what the service of a command offers. `spec.library` makes the requests.
  [[nodiscard]] static ErrorOr<ProbedService> Probe(const TargetSpec& spec);
  // Runs a plan that shows whether an event comes only some time after the reply to its change.
  [[nodiscard]] bool SendsEventsLate();

 private:
  using WorkerTarget::WorkerTarget;
  [[nodiscard]] static WorkerOptions LiveOptionsFor(const TargetSpec& spec);
};

}  // namespace targets
}  // namespace cmapsim
