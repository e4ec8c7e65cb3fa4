// The worlds of a live worker, one after the other. A worker that needs a new daemon between two
// cases ends its world. The next one goes on from a checkpoint in which the daemon has just started
// (sim/world/kernel/checkpoint/checkpoint.h), or begins from nothing where that cannot be had.
//
//   RunLiveWorlds(host, spec, can_copy);                 // outside
//   const WorldSequence worlds(fd);                    // inside
//   if (const auto request = worlds.Arrive()) ...
//   return worlds.Leave(request);
#pragma once

#include <memory>
#include <optional>
#include <string>
#include <string_view>

#include "sim/core/error_or.h"
#include "sim/plan/plan.h"
#include "sim/world/child_host.h"
#include "sim/world/world_spec.h"

namespace cmapsim {
inline namespace targets {

// The option that gives the worker in a world the descriptor for its WorldSequence.
inline constexpr std::string_view kSuccessionArgument = "--succession-fd";

// Runs one world after another, until a worker ends without asking for a new one. Returns that
// worker's status, as from wait. `spec` has an OwnInitEntry. `can_copy`: checkpoints may be used.
[[nodiscard]] ErrorOr<int> RunLiveWorlds(const std::shared_ptr<ChildHost>& host, WorldSpec spec,
                                         bool can_copy);

// Passes an unanswered request from the worker of one world to the worker of the next.
class WorldSequence {
 public:
  explicit WorldSequence(int fd) : fd_(fd) {}

  // The worker calls this when its daemon has started. Returns the request that the previous worker
  // has left, which may be empty. Nothing: this is the first worker.
  [[nodiscard]] std::optional<std::string> Arrive() const;
  // Returns the exit status after which the next worker begins, and answers `request`.
  [[nodiscard]] int Leave(std::string_view request) const;

 private:
  int fd_;
};

// Whether the plan may read the statistics map. Such a plan needs a new daemon, because statistics
// count all that a daemon has done since it began.
[[nodiscard]] bool ReadsStatistics(const Plan& plan);
// Tells whether the daemon may react to a change of the plan in a way that nobody can undo.
[[nodiscard]] bool ChangesKeyOfDaemon(const Plan& plan);

}  // namespace targets
}  // namespace cmapsim
