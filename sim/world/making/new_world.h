// Makes a world (world.h): its memory, its folder, and what its first process starts with.
//
//   const auto folder = MakeWorldFolder();
//   const auto made = NewWorld::Make(*folder, preload);
//   (*made)->world().until = kHour;
//   const auto first = (*made)->Spawn(kernel, KernelWords(program, {"name"}), variables, link);
//
// Somebody must end its processes and remove its folder: the keeper of a sandbox
// (sim/sandbox/keeper.h) and the world's owner, or for a guest the kernel (guest/visit.h).
#pragma once

#include <sys/types.h>

#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "sim/core/error_or.h"
#include "sim/kernel/shared/memory.h"

namespace cmapsim {
inline namespace world {

// Makes a folder in /dev/shm, which becomes the /dev/shm of a world. Returns its path.
[[nodiscard]] ErrorOr<std::string> MakeWorldFolder();

// The kernel's arguments, to start `program` as the first process. `arguments` begin with argv[0].
[[nodiscard]] std::vector<std::string> KernelWords(const std::string& program,
                                                   std::vector<std::string> arguments);

// Moves a descriptor above those of a world, so that no dup2 overwrites it.
[[nodiscard]] int AboveWorld(int fd);

class NewWorld {
 public:
  // `preload` is the library that counts calls. A world that counts none takes /dev/null, so that
  // the kernel never gives that descriptor's number to a program.
  [[nodiscard]] static ErrorOr<std::unique_ptr<NewWorld>> Make(const std::string& folder,
                                                               const std::string& preload);
  ~NewWorld();
  NewWorld(const NewWorld&) = delete;
  NewWorld& operator=(const NewWorld&) = delete;

  [[nodiscard]] World& world() const { return *world_; }

  // This process's descriptors, and the numbers that they have in the world. `log` is for
  // World::logs.
  [[nodiscard]] std::vector<std::pair<int, int>> Descriptors(int log = -1, int saved = -1) const;
  // Gives them these numbers in this process, which is about to enter the world.
  void PlaceDescriptors();

  // Starts the kernel as a child of this process. `link` becomes its standard input.
  [[nodiscard]] ErrorOr<pid_t> Spawn(const std::string& kernel,
                                     const std::vector<std::string>& words,
                                     const std::vector<std::string>& variables, int link) const;

 private:
  NewWorld() = default;
  void CloseDescriptors();

  World* world_ = nullptr;
  int memory_ = -1;
  int preload_ = -1;
};

}  // namespace world
}  // namespace cmapsim
