// Callbacks from a service to the code that runs a program under test. They record in the trace
// what the service does, and deliver a plan's signals and input to the program.
//
//   PlannedService service({.plan = plan, .environment = &trace});
//
// All but Reach are called in the service's own process, too, so only shared memory can keep
// what they note.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "sim/plan/plan.h"
#include "sim/service/wire/messages.h"
#include "sim/service/wire/other_requests.h"

namespace cmapsim::server {

class ServerEnvironment {
 public:
  virtual ~ServerEnvironment() = default;
  // The fault with this index in the plan was injected, at the nth of what it counts.
  virtual void OnInjection(size_t fault, int64_t nth) = 0;
  // The service has come to the nth point that a fault of this kind can hit.
  virtual void OnPoint(FaultKind kind, int64_t nth) = 0;
  virtual void OnEvent() = 0;
  // Other faults in place of the plan's, once. None of them would have been injected before.
  [[nodiscard]] virtual const std::vector<Fault>* NewFaults() { return nullptr; }
  // A client has asked for votequorum, but the configuration has no quorum provider.
  virtual void OnVotequorumRefused() = 0;
  // A client has sent a request that is not simulated, so the run must end.
  virtual void OnUnsimulated(const std::string& message) = 0;
  virtual void OnRequest(int64_t connection, const wire::OtherRequest& request, int64_t nth) = 0;
  virtual void OnRequest(int64_t connection, const wire::Request& request, int64_t nth) = 0;
  virtual void OnStep(const Step& step, std::string_view result) = 0;
  // The service is about to be stopped or killed, or its last client has left. `keys`: EncodeKeys.
  virtual void OnLastKeys(std::string_view keys) = 0;
  // Whether those keys still hold, so that nobody need ask for them.
  virtual void OnKeysHold(bool hold) = 0;
  // Beside a guest: the service is about to wait. `waits`: it has events that found no space.
  virtual void OnBacklog(bool waits) = 0;
  // Beside a guest, around each wait of the leader. `only`: nothing but a signal, a new connection
  // or its timeout can end that wait.
  virtual void OnListening(bool only) = 0;
  // Carries out a signal or an input.
  virtual void Reach(const Step& step) = 0;
};

}  // namespace cmapsim::server
