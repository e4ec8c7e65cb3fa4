// The CMAP service of a plan as a companion of programs in a sandbox.
//
//   const auto isolation = Isolation::Enter({.companion = LedService({.plan = plan})});
#pragma once

#include <functional>
#include <string>

#include "sim/server/leader.h"

namespace cmapsim {
inline namespace tools {

// Runs in a process of its own (isolation.h), until that gets SIGTERM.
[[nodiscard]] inline auto LedService(const server::LeaderOptions& options) {
  return [options](const std::function<void(const std::string& problem)>& ready) {
    server::Leader leader(options);
    const auto begun = leader.Begin();
    ready(begun ? "" : begun.error());
    if (begun) static_cast<void>(leader.Run());
  };
}

}  // namespace tools
}  // namespace cmapsim
