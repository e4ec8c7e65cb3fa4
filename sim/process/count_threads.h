// Counts the threads of this process. A process with several threads cannot fork for its runs.
//
//   if (CountThreads() > 1) ...
#pragma once

#include <dirent.h>

namespace cmapsim {
inline namespace process {

// Returns 1 if /proc cannot be read.
[[nodiscard]] inline int CountThreads() {
  DIR* const folder = opendir("/proc/self/task");
  if (folder == nullptr) return 1;
  int count = 0;
  while (const dirent* const entry = readdir(folder)) count += entry->d_name[0] != '.' ? 1 : 0;
  closedir(folder);
  return count;
}

}  // namespace process
}  // namespace cmapsim
