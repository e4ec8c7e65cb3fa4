#include "sim/world/files/writable.h"

#include <filesystem>

#include "sim/core/lists.h"
#include "sim/core/process/process.h"
#include "sim/core/shell.h"

namespace cmapsim {
inline namespace world {
namespace {

constexpr char kWritableVariable[] = "CMAPSIM_WORLD_WRITABLE";

std::string AbsolutePath(const std::string& path) {
  std::error_code error;
  return std::filesystem::absolute(path, error).lexically_normal();
}

}  // namespace

std::vector<std::string>& WritableDirectories() {
  static std::vector<std::string> directories = SplitLines(OwnVariable(kWritableVariable));
  return directories;
}

ErrorOr<void> CheckWritable() {
  for (const std::string& path : WritableDirectories()) {
    std::error_code error;
    if (!std::filesystem::is_directory(path, error) || path.find('\n') != path.npos)
      return Error("--writable=" + path + ": not an existing directory");
  }
  return {};
}

std::string WritableVariable() {
  std::string variable = kWritableVariable;
  variable.push_back('=');
  for (const std::string& path : WritableDirectories()) variable += AbsolutePath(path) + "\n";
  return variable;
}

std::string WritableWords() {
  std::string words;
  for (const std::string& path : WritableDirectories())
    words += " --writable=" + ShellWord(AbsolutePath(path));
  return words;
}

}  // namespace world
}  // namespace cmapsim
