#include "testing/fuzz/program/given_files.h"

#include <unistd.h>

#include <cstdlib>
#include <filesystem>

#include "testing/fuzz/refusal.h"

namespace cmapsim {
inline namespace fuzz {
namespace {

std::string ReadGivenFiles() {
  const char* const path = std::getenv("CMAPSIM_FUZZ_FILES");
  if (path == nullptr || *path == '\0') return {};
  std::error_code error;
  if (!std::filesystem::is_directory(path, error) || access(path, R_OK | X_OK) != 0) {
    Refuse("CMAPSIM_FUZZ_FILES: " + std::string(path) +
           " is no directory that can be read; expected one whose files lie over the machine's, "
           "such as DIRECTORY/sys/kernel/config for /sys/kernel/config");
  }
  return std::filesystem::canonical(path, error).string();
}

}  // namespace

const std::string& GivenFiles() {
  static const auto& path = *new std::string(ReadGivenFiles());
  return path;
}

}  // namespace fuzz
}  // namespace cmapsim
