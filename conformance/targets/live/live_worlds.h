// The worlds of a live worker, one after the other. A worker that needs a new daemon between two
// cases ends its world. The next one goes on from a checkpoint in which the daemon has just started
// (sim/kernel/checkpoint/checkpoint.h), or begins from nothing where that cannot be had.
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

// With it the worker inside is told the descriptor for a WorldSequence.
inline constexpr std::string_view kSuccessionArgument = "--succession-fd";

// Returns the status of the last worker, as from wait. `spec` has an OwnInitEntry.
[[nodiscard]] ErrorOr<int> RunLiveWorlds(const std::shared_ptr<ChildHost>& host, WorldSpec spec,
                                         bool can_copy);

class WorldSequence {
 public:
  explicit WorldSequence(int fd) : fd_(fd) {}

  // When the daemon has started.
  // Returns what the worker before has left, which may be empty. Nothing: this is the first one.
  [[nodiscard]] std::optional<std::string> Arrive() const;
  // Returns the exit status after which the next worker begins, and answers `request`.
  [[nodiscard]] int Leave(std::string_view request) const;

 private:
  int fd_;
};

// Statistics count all that a daemon has done since it began, so such a plan needs a new one.
[[nodiscard]] bool ReadsStatistics(const Plan& plan);

}  // namespace targets
}  // namespace cmapsim
