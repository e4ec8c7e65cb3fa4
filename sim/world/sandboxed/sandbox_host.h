// Runs one world after the other in a sandbox. Their processes and files are gone when this object
// or this process ends, in whatever way. Several hosts can work at once, each on a thread of its
// own.
//
//   const auto result = RunWorld(spec, plan);
#pragma once

#include <memory>

#include "sim/world/sandbox/isolation/isolation.h"
#include "sim/world/world.h"

namespace cmapsim {
inline namespace world {

class SandboxHost final : public WorldHost {
 public:
  // Call this while the command has one thread. The worlds of the nth `job` keep to the nth
  // processor; -1: to the one on which they begin.
  [[nodiscard]] static ErrorOr<std::shared_ptr<SandboxHost>> Make(int job = -1,
                                                                  WorldFiles files = {});

  [[nodiscard]] ErrorOr<void> Prepare(bool writes_files) override;
  [[nodiscard]] ErrorOr<void> Start(const IsolatedStart& first) override {
    return isolation_->Start(first);
  }
  [[nodiscard]] bool Ended(IsolatedEnd& end, int timeout_ms) override {
    return isolation_->Ended(end, timeout_ms);
  }
  void Kill() override { isolation_->Kill(); }
  [[nodiscard]] pid_t root_process() const override { return isolation_->keeper(); }

 private:
  DirectoryRemover remover_;
  std::unique_ptr<Isolation> isolation_;  // it ends before the directory is removed
};

// One run, in a sandbox of its own.
[[nodiscard]] ErrorOr<RunResult> RunWorld(const WorldSpec& spec, const WorldScenario& scenario,
                                          const World::Follower& follows = {});

}  // namespace world
}  // namespace cmapsim
