// Where the processes of a world run, and who ends them and removes their files. That is a sandbox
// (sandboxed/sandbox_host.h), or for those who cannot have one, this process (child_host.h).
#pragma once

#include <sys/types.h>

#include <optional>
#include <string>

#include "sim/core/error_or.h"
#include "sim/world/sandbox/isolated.h"

namespace cmapsim {
inline namespace world {

// The files of cmapsim with which each world begins.
struct WorldFiles {
  std::string kernel = "sim/world/kernel/kernel";
  std::string init = "sim/world/init/first_process";
  std::string preload = "sim/preload/libcmapsim_preload.so";  // counts the program's calls

  // The same files below the root of cmapsim's files.
  [[nodiscard]] WorldFiles Below(const std::string& root) const {
    return {root + "/" + kernel, root + "/" + init, root + "/" + preload};
  }
};

// What a world must know of its WorldHost.
struct HostFacts {
  WorldFiles files = {};
  std::string directory = {};  // in /dev/shm; empty until the first world begins
  bool has_namespaces = false;
  int processor = -1;  // the one that its worlds keep to; -1: where each begins
  std::string (*name_of_call)(int number) = nullptr;  // null: the names that the kernel knows
};

// The interface that starts and kills a world's processes and owns its directory. It has one world
// at a time.
class WorldHost {
 public:
  WorldHost() = default;
  virtual ~WorldHost() = default;
  WorldHost(const WorldHost&) = delete;
  WorldHost& operator=(const WorldHost&) = delete;

  [[nodiscard]] const HostFacts& facts() const { return facts_; }

  // Makes or empties the directory. Unless the caller `writes_files` there before Start, it may be
  // made only when the world begins.
  [[nodiscard]] virtual ErrorOr<void> Prepare(bool writes_files) = 0;
  [[nodiscard]] virtual ErrorOr<void> Start(const IsolatedStart& first) = 0;
  // Waits up to `timeout_ms` (-1: without a limit), and returns whether all processes are gone.
  [[nodiscard]] virtual bool Ended(IsolatedEnd& end, int timeout_ms) = 0;
  virtual void Kill() = 0;
  // An ancestor of all processes that Start has started.
  [[nodiscard]] virtual pid_t root_process() const = 0;
  // In a child of this process that must not keep the world alive.
  virtual void Release() {}

 protected:
  HostFacts facts_;
};

// Makes a directory in /dev/shm for the files of a world, and returns its path.
[[nodiscard]] ErrorOr<std::string> MakeWorldDirectory();
// Returns an unused path for such a directory, or nothing if it probably could not be made.
[[nodiscard]] std::optional<std::string> NameWorldDirectory();

// A process that makes such a directory, and removes it when this object or its process has ended.
// So no signal, however early, leaves the directory behind.
class DirectoryRemover {
 public:
  DirectoryRemover() = default;
  ~DirectoryRemover() { End(); }
  DirectoryRemover(const DirectoryRemover&) = delete;
  DirectoryRemover& operator=(const DirectoryRemover&) = delete;

  // Returns the path of the directory.
  [[nodiscard]] ErrorOr<std::string> Start();
  // Ends the process and leaves the directory, because another one removes it from now on.
  void Dismiss();

 private:
  void End();

  int link_ = -1;  // its end tells the process
  pid_t pid_ = -1;
};

// Removes a tree, also where a program has taken permissions away. Returns whether it is gone.
bool RemoveTree(const std::string& path);
// Removes all that a directory contains, in the same way.
void EmptyDirectory(const std::string& path);
// Moves a descriptor above those of a world, so that no dup2 overwrites it.
[[nodiscard]] int MoveAboveWorldDescriptors(int fd);

}  // namespace world
}  // namespace cmapsim
