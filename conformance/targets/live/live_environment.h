// The environment of a client beside a real corosync. The worker carries out the steps of the peer
// and of the service. Each clock (case_clock.h) adds how the client waits for them.
//
// The object lives in the client process of one case. The client sends these requests over
// `worker`:
//
//   "N" + i32 step                 carry it out now; the answer is one byte: done, or kept until
//                                  the service goes on
//   "L" + i32 step + i64 due_ns    carry it out at this instant of MonotonicNow; no answer
//
// The worker notes each finished step in LiveState, and the client writes the step's "@" line
// before its own next line. After each call the client waits for a step in flight, so that the
// step's line does not come too late.
#pragma once

#include <csignal>
#include <set>
#include <vector>

#include "conformance/targets/live/live_state.h"
#include "sim/plan/client/client_task.h"
#include "sim/plan/client/message_channel.h"
#include "sim/plan/client/trace_writer.h"
#include "sim/plan/client/worker_protocol.h"
#include "sim/plan/plan.h"
#include "sim/world/corosync/local/service_orders.h"

namespace cmapsim {
inline namespace targets {

class LiveEnvironment : public ClientEnvironment {
 public:
  struct Parts {
    const std::vector<const Step*>& steps;  // StepsById(plan)
    LiveState& state;
    SharedState& shared;
    TraceWriter& trace;
    const MessageChannel& worker;
    const ServiceOrders* orders;   // has the trace lines of the service's faults; null: it has none
    bool service_may_lag = false;  // it may send an event after the reply to the change
  };
  explicit LiveEnvironment(const Parts& parts);

  [[nodiscard]] Nanos Now() override;
  void EnterClient() override;
  void LeaveClient() override;
  void OtherStep(const Step& step) override;
  void Sleep(Nanos duration_ns) override;
  int Poll(struct pollfd* fds, int count, Nanos timeout_ns) override;
  [[nodiscard]] RestPeriod RestNeeded() override;
  virtual void JoinAllTasks() {}

 protected:
  // The maximum number of looks in a wait. The short sleep between two looks takes at least 70 us.
  static constexpr int kLooksMax = 1'000;

  const std::vector<const Step*>& steps_;
  LiveState& state_;

 private:
  class Waiting;

  virtual void BeforeCall() = 0;
  // Returns when the worker has noted each step whose effect the client may have seen.
  virtual void AwaitInFlight() = 0;
  // Returns when the steps with `after` are done that are due at this time.
  virtual void AwaitStepsDue(Nanos now_ns) = 0;
  void AwaitDue();
  // The signals of the plan's steps are blocked while the harness runs, because a handler writes to
  // the trace.
  void MaskSignals(int how);
  // Like ppoll, but these signals can come meanwhile.
  int PollWithSignals(struct pollfd* fds, int count, Nanos timeout_ns);
  void WriteOtherSteps();
  void WriteInjections(uint64_t until);

  SharedState& shared_;
  TraceWriter& trace_;
  const MessageChannel& worker_;
  const ServiceOrders* orders_;
  const bool service_may_lag_;
  sigset_t signals_;
  bool has_stop_pending_ = false;  // a step has sent SIGSTOP, which no mask can hold back
  std::multiset<Nanos> wakes_ns_;  // of the plan's waits that tasks are in
};

// Called in the client after too many calls: marks it as livelocked, and sleeps until the worker
// ends the case.
[[noreturn]] void HaltAsLivelocked(LiveState& state);

// Formats a finished step of the peer or the service for its "@" line in the trace: "<step>
// <operation> <result>".
[[nodiscard]] std::string OtherStepText(const Step& step, int32_t result);

}  // namespace targets
}  // namespace cmapsim
