// The folder in the machine's /dev/shm that is the /dev/shm of a world. It is removed when this
// object or this process ends, in whatever way. Files of the machine that a run has left changed
// are restored then, too.
#pragma once

#include <sys/types.h>

#include <memory>
#include <string>

#include "sim/core/error_or.h"

namespace cmapsim {
inline namespace tools {

class WorldFolder {
 public:
  // `saved`: as in saved_files.h; -1: no run saves files.
  [[nodiscard]] static ErrorOr<std::unique_ptr<WorldFolder>> Make(int saved = -1);
  ~WorldFolder();
  WorldFolder(const WorldFolder&) = delete;
  WorldFolder& operator=(const WorldFolder&) = delete;

  [[nodiscard]] const std::string& path() const { return path_; }

 private:
  WorldFolder() = default;

  std::string path_;
  int link_ = -1;  // its end tells the remover
  pid_t remover_ = -1;
};

}  // namespace tools
}  // namespace cmapsim
