// Runs each plan in a new world, for a worker (sim/plan/client/worker_protocol.h) whose client
// needs more than the virtual host has: a driver, or a library with an event loop of its own. The
// "guest" is the forked copy of the worker that joins the world.
//
//   const Plan plan = ServeCases(...);   // returns in a copy of the worker, which is the guest
//   GuestCase(plan).Run(api, true);      // does not return
//
// The trace has the lines of a run on the virtual host. Its service is the same state machine
// behind real sockets (sim/service/server), so lines of the host level can differ.
#pragma once

#include <pthread.h>

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <string_view>

#include "sim/plan/client/client_task.h"
#include "sim/plan/client/cmap_api.h"
#include "sim/plan/plan.h"
#include "sim/plan/trace/trace.h"

namespace cmapsim {
inline namespace preload {

// Tells the command that this process is ready, and forks for each plan. Returns only in the new
// process, which has joined a new world. `preload` is the place of WorldFiles::preload below the
// `root` of cmapsim's files.
[[nodiscard]] Plan ServeCases(const std::string& root, std::string_view preload,
                              const std::string& information);

// Runs one plan in the guest, and gives its ClientTask the time and the threads of the world.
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
  [[nodiscard]] RestPeriod RestNeeded() override;
  [[nodiscard]] std::optional<MemoryInUse> LiveMemory() override;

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

}  // namespace preload
}  // namespace cmapsim
