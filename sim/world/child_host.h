// Starts the first process of a world as a child of this process, so that both have the same
// process ids.
//
//   World::Start(ChildHost::WithKeeper(files), {.entry = AdoptEntry()}, plan);
#pragma once

#include <sys/types.h>

#include <memory>
#include <string>

#include "sim/world/world_host.h"

namespace cmapsim {
inline namespace world {

class ChildHost final : public WorldHost {
 public:
  // For an adopted process. The kernel's keeper (sim/world/kernel/adoption.h) ends the world, also
  // when this process ends.
  [[nodiscard]] static std::shared_ptr<ChildHost> WithKeeper(const WorldFiles& files);
  // Goes on in a daemon's sandbox, as EnterSandbox does (sim/world/sandbox/sandbox.h), with
  // namespaces if the machine allows them. The world ends with that sandbox. The caller may start
  // no other children, because they are killed with each world. `input` becomes the standard input.
  // The world keeps to the nth processor of `job`, counted round.
  [[nodiscard]] static ErrorOr<std::shared_ptr<ChildHost>> InNewSandbox(const WorldFiles& files,
                                                                        int input, int job);
  ~ChildHost() override;

  [[nodiscard]] ErrorOr<void> Prepare(bool writes_files) override;
  [[nodiscard]] ErrorOr<void> Start(const IsolatedStart& first) override;
  [[nodiscard]] bool Ended(IsolatedEnd& end, int timeout_ms) override;
  void Kill() override;
  [[nodiscard]] pid_t root_process() const override { return child_; }
  void Release() override;

 private:
  [[nodiscard]] bool has_keeper() const { return input_ < 0; }

  // For files that are written before the kernel's keeper runs, or a sandbox without namespaces.
  DirectoryRemover remover_;
  int input_ = -1;
  int end_ = -1;  // can be read at the child's end: the socket to the keeper, or a pidfd
  pid_t child_ = -1;
};

}  // namespace world
}  // namespace cmapsim
