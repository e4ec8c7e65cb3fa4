// Makes `run` of a fuzz target return when the input's plan is over: calls its `settled`, or kills
// the service if it has none.
#pragma once

#include <optional>
#include <string_view>

#include "sim/host/tasks/task_thread.h"
#include "testing/fuzz/search/running_input.h"

namespace cmapsim {
inline namespace fuzz {

class Settling {
 public:
  struct Hooks {
    void (*before)() = nullptr;              // on the thread of `settled`
    void (*after)(RunningInput&) = nullptr;  // `run` has been told to return
  };

  explicit Settling(Hooks hooks) : hooks_(hooks) {}
  void Prepare(const FuzzTarget& target);
  [[nodiscard]] size_t CountThreads() const { return thread_ ? 1 : 0; }
  // Gives handlers to the signals with which inputs interrupt the calls of a fuzz target.
  static void SetHandlers(VirtualHost& host);
  static void HandleFaultSignal(int /*signal*/) {}
  void EndPlan(RunningInput& input);
  // What the author of a fuzz target may have missed if a run ends like this.
  [[nodiscard]] static std::string_view Advice(RunningInput& input, EndingKind ending);

 private:
  void KillService(RunningInput& input) const;
  void Settle(RunningInput& input) const;

  const Hooks hooks_;
  std::optional<TaskThread> thread_;  // kept, because a new thread costs as much as an input
};

}  // namespace fuzz
}  // namespace cmapsim
