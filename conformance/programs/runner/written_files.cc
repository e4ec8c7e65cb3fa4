#include "conformance/programs/runner/written_files.h"

#include <cstdint>
#include <filesystem>
#include <optional>
#include <system_error>

#include "conformance/programs/runs/outcome.h"
#include "sim/core/process/files.h"
#include "sim/world/files/layer_files.h"

namespace cmapsim {
inline namespace programs {
namespace {

constexpr uintmax_t kLargest = 64 << 10;

// Nothing if there is no regular file, or if it is too large to be compared.
std::optional<std::string> ContentOf(const std::string& path) {
  std::error_code error;
  if (!std::filesystem::is_regular_file(path, error)) return std::nullopt;
  if (std::filesystem::file_size(path, error) > kLargest || error) return std::nullopt;
  return ReadWhole(path).value_or("");
}

std::string NameInWorkingDirectory(const std::string& path) {
  std::error_code error;
  const std::string directory = std::filesystem::current_path(error).string() + "/";
  return path.starts_with(directory) ? path.substr(directory.size()) : path;
}

}  // namespace

std::string LinesOfFiles(const std::string& directory, const std::set<std::string>& paths) {
  std::string lines;
  for (const std::string& path : paths) {
    if (const auto content = ContentOf(PathAfterRun(directory, path)))
      lines += LinesOfFile(NameInWorkingDirectory(path), *content);
  }
  return lines;
}

std::string LinesBelowRun(const std::string& directory) {
  namespace fs = std::filesystem;
  const std::string root = directory + "/0";  // the files of node 0, on which the program runs
  std::set<std::string> paths;
  std::error_code error;
  for (fs::recursive_directory_iterator
           at(root + "/run", fs::directory_options::skip_permission_denied, error),
       end;
       at != end; at.increment(error)) {
    if (is_regular_file(at->symlink_status(error)) && at->file_size(error) <= kLargest) {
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
