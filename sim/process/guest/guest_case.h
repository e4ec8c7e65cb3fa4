// One plan in a new world, for a worker (sim/client/worker_protocol.h) whose client needs more than
// the virtual host has: a driver, or a library with an event loop of its own.
//
//   if (ForkForCase(worker, plan, level)) {    // in a copy of the worker, which is the guest
//     GuestCase a_case(plan);
//     a_case.Run(api);                         // does not return
//   }
//
// The trace has the lines of a run on the virtual host. Its service is the same state machine
// behind real sockets (sim/server), so lines of the host level can differ.
#pragma once

#include <pthread.h>

#include <cstdint>
#include <functional>
#include <map>
#include <string>
#include <string_view>

#include "sim/client/client_task.h"
#include "sim/client/cmap_api.h"
#include "sim/client/message_channel.h"
#include "sim/plan/plan.h"
#include "sim/trace/trace.h"

namespace cmapsim::inline process {

struct CaseWorker {
  const MessageChannel& command;
  char* mapping;        // of the command's trace
  std::string folder;   // as in GuestOptions
  std::string preload;  // likewise
};

// Returns true in a new process, which has joined a new world. In this one it returns false when
// that world has ended, and the command has its answer.
[[nodiscard]] bool ForkForCase(const CaseWorker& worker, const Plan& plan, TraceLevel level);

class GuestCase : public ClientEnvironment {
 public:
  // The plan's time begins now.
  explicit GuestCase(const Plan& plan);

  // `counts_blocks`: all memory that client code has at the end is the implementation's.
  [[noreturn]] void Run(const CmapApi& api, bool counts_blocks);
  [[noreturn]] static void End(std::string_view ending);

  [[nodiscard]] Nanos Now() override;
  void EnterClient() override;
  void LeaveClient() override;
  void OtherStep(const Step& step) override;
  void Sleep(Nanos duration_ns) override;
  int Poll(struct pollfd* fds, int count, Nanos timeout_ns) override;
  bool StartTask(int32_t number, std::function<void()> body) override;
  bool JoinTask(int32_t number) override;
  [[nodiscard]] int32_t RunningTask() override;

 private:
  struct Task {
    std::function<void()> body;
    pthread_t thread = {};
    bool ended = false;
  };

  const Plan& plan_;
  std::map<int32_t, Task> tasks_;
  pthread_mutex_t mutex_ = PTHREAD_MUTEX_INITIALIZER;
  pthread_cond_t task_ended_ = PTHREAD_COND_INITIALIZER;
};

}  // namespace cmapsim::process
