// The folder in the machine's /dev/shm that is the /dev/shm of a world. It is removed when this
// object or this process ends, in whatever way. Files of the machine that a run has left changed
// are restored then, too.
#pragma once

#include <sys/types.h>

#include <memory>
#include <string>

#include "sim/core/error_or.h"

namespace cmapsim {
inline namespace world {

class WorldDirectory {
 public:
  // `saved`: as in saved_files.h; -1: no run saves files.
  [[nodiscard]] static ErrorOr<std::unique_ptr<WorldDirectory>> Make(int saved = -1);
  ~WorldDirectory();
  WorldDirectory(const WorldDirectory&) = delete;
  WorldDirectory& operator=(const WorldDirectory&) = delete;

  [[nodiscard]] const std::string& path() const { return path_; }

 private:
  WorldDirectory() = default;

  std::string path_;
  int link_ = -1;  // its end tells the remover
  pid_t remover_ = -1;
};

}  // namespace world
}  // namespace cmapsim
