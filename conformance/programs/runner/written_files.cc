#include "conformance/programs/runner/written_files.h"

#include <algorithm>
#include <cstdint>
#include <filesystem>
#include <fstream>
#include <iterator>
#include <optional>
#include <system_error>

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
  std::ifstream file(path, std::ios::binary);
  return std::string(std::istreambuf_iterator<char>(file), {});
}

std::string NameOf(const std::string& path) {
  std::error_code error;
  const std::string folder = std::filesystem::current_path(error).string() + "/";
  return path.starts_with(folder) ? path.substr(folder.size()) : path;
}

}  // namespace

std::string LinesOfFiles(const std::string& directory, const std::set<std::string>& paths) {
  std::string lines;
  for (const std::string& path : paths) {
    const auto content = ContentOf(PathAfterRun(directory, path));
    if (!content || content->find('\0') != content->npos) continue;
    const std::string name = NameOf(path);
    if (content->empty()) lines += name + " is empty\n";
    for (size_t begin = 0; begin < content->size();) {
      const size_t end = std::min(content->find('\n', begin), content->size());
      lines += name + ": " + content->substr(begin, end - begin) + "\n";
      begin = end + 1;
    }
  }
  return lines;
}

}  // namespace programs
}  // namespace cmapsim
