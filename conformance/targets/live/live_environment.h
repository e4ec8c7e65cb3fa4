// The environment of a client beside a real corosync: real time and real sockets. The worker
// carries out the steps of the peer and of the service.
//
// The object lives in the client process of one case. The client sends these requests over
// `worker`:
//
//   "N" + i32 step                 carry it out now; the answer is one byte: done, or kept until the
//                                  service goes on
//   "L" + i32 step + i64 due_ns    carry it out at this instant of MonotonicNow; no answer
//
// The worker notes each finished step in LiveState, and the client writes the step's "@" line
// before its own next line. After each call the client waits for a step in flight, so that the
// step's line does not come too late.
#pragma once

#include <condition_variable>
#include <functional>
#include <map>
#include <mutex>
#include <set>
#include <vector>

#include "conformance/targets/daemon/service_orders.h"
#include "conformance/targets/live/live_state.h"
#include "sim/client/client_task.h"
#include "sim/client/message_channel.h"
#include "sim/client/trace_writer.h"
#include "sim/client/worker_protocol.h"
#include "sim/plan/plan.h"

namespace cmapsim::inline targets {

class LiveEnvironment final : public ClientEnvironment {
 public:
  // `steps` are StepsById(plan).
  LiveEnvironment(const std::vector<const Step*>& steps, LiveState& state, SharedState& shared,
                  TraceWriter& trace, const MessageChannel& worker)
      : steps_(steps), state_(state), shared_(shared), trace_(trace), worker_(worker) {}

  // From now on each call of the library begins only when the process `proc_id` is idle. The
  // virtual host too lets the service finish its work first. Otherwise the number of calls would
  // depend on timing, and faults that strike the nth call would strike at different places.
  void AwaitService(int32_t proc_id) { service_proc_id_ = proc_id; }

  // In a world, others finish their work before and after each call, and at once.
  void BeInWorld() { in_world_ = true; }

  // Takes the trace lines of the service's faults from `orders`.
  void ReadStrikesFrom(const ServiceOrders* orders) { orders_ = orders; }

  [[nodiscard]] Nanos Now() override;
  void EnterClient() override;
  void LeaveClient() override;
  void OtherStep(const Step& step) override;
  void Sleep(Nanos duration_ns) override;
  int Poll(struct pollfd* fds, int count, Nanos timeout_ns) override;
  // Only a world has tasks.
  bool StartTask(int32_t number, std::function<void()> body) override;
  bool JoinTask(int32_t number) override;
  [[nodiscard]] int32_t RunningTask() override;
  void JoinAllTasks();

 private:
  class Waiting;
  struct RunningBody {
    std::function<void()> body;
    bool finished = false;
  };

  void AwaitInFlight() const;
  void AwaitRestingService() const;
  void AwaitDue() const;
  void WriteOtherSteps();
  void WriteStrikes(uint64_t until);

  const std::vector<const Step*>& steps_;
  LiveState& state_;
  SharedState& shared_;
  TraceWriter& trace_;
  const MessageChannel& worker_;
  const ServiceOrders* orders_ = nullptr;  // null: the plan has no faults of the service
  int32_t service_proc_id_ = 0;            // 0: calls do not wait for it
  bool in_world_ = false;
  size_t entries_ = 0;  // into the library
  std::map<int32_t, RunningBody> tasks_;
  std::mutex finishing_;
  std::condition_variable finished_;
  std::multiset<Nanos> wakes_ns_;  // of the plan's waits that tasks are in
  std::vector<Nanos> due_ns_;      // of the steps with `after`, on MonotonicNow
};

// Stops the client until the worker ends the case.
[[noreturn]] void StopCalling(LiveState& state);

// " <step> <operation> <result>", the rest of an "@" line.
[[nodiscard]] std::string OtherStepText(const Step& step, int32_t result);

}  // namespace cmapsim::targets
