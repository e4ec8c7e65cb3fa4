#include "conformance/debug/debug_package.h"

#include <filesystem>
#include <map>
#include <mutex>

#include "sim/core/process/files.h"

namespace cmapsim {
inline namespace debug {

namespace {

// dpkg-query takes ten times as long. Empty: no package has the file.
std::string PackageOf(const std::string& path) {
  std::error_code error;
  const std::string real = std::filesystem::canonical(path, error);
  // A package may name it without /usr.
  const std::string line = real.substr(real.starts_with("/usr/") ? 4 : 0) + "\n";
  if (!real.starts_with("/usr/") && !real.starts_with("/lib") && !real.starts_with("/opt/"))
    return {};
  for (const auto& entry : std::filesystem::directory_iterator("/var/lib/dpkg/info", error)) {
    if (entry.path().extension() != ".list") continue;
    const std::string files = ReadWhole(entry.path()).value_or("");
    if (files.find("\n" + line) == files.npos && files.find("\n/usr" + line) == files.npos)
      continue;
    const std::string name = entry.path().stem();
    return name.substr(0, name.find(':'));
  }
  return {};
}

}  // namespace

std::string AdviceOnLines(const std::string& path) {
  static std::mutex mutex;
  static std::map<std::string, std::string> packages;
  const std::scoped_lock lock(mutex);
  if (!packages.contains(path)) packages[path] = PackageOf(path);
  const std::string& package = packages[path];
  return path.substr(path.rfind('/') + 1) + " has no debugging information; " +
         (package.empty() ? "build it with -g, and do not strip it"
                          : "install the package " + package + "-dbgsym");
}

}  // namespace debug
}  // namespace cmapsim
