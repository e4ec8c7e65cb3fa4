// The directory in the machine's /dev/shm that has the files of a world. It is removed when this
// object or this process ends, in whatever way.
#pragma once

#include <sys/types.h>

#include <memory>
#include <string>

#include "sim/core/error_or.h"

namespace cmapsim {
inline namespace world {

class WorldDirectory {
 public:
  [[nodiscard]] static ErrorOr<std::unique_ptr<WorldDirectory>> Make();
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
