#include "conformance/programs/runner/run_files.h"

#include <cstdint>
#include <filesystem>
#include <set>
#include <system_error>

#include "conformance/programs/outcome.h"
#include "sim/core/process/files.h"

namespace cmapsim {
inline namespace programs {

std::string LinesBelowRun(const std::string& folder) {
  namespace fs = std::filesystem;
  constexpr uintmax_t kLargestCompared = 64 << 10;
  const std::string root = folder + "/0";  // of the program's node
  std::set<std::string> paths;
  std::error_code error;
  for (fs::recursive_directory_iterator
           at(root + "/run", fs::directory_options::skip_permission_denied, error),
       end;
       at != end; at.increment(error)) {
    if (is_regular_file(at->symlink_status(error)) && at->file_size(error) <= kLargestCompared) {
      paths.insert(at->path());
    }
  }
  std::string lines;
  for (const std::string& path : paths) {
    if (const auto content = ReadWhole(path))
      lines += LinesOfRunFile(path.substr(root.size()), *content);
  }
  return lines;
}

}  // namespace programs
}  // namespace cmapsim
