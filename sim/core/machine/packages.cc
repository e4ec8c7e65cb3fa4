#include "sim/core/machine/packages.h"

#include <algorithm>
#include <filesystem>
#include <vector>

#include "sim/core/process/files.h"
#include "sim/core/text.h"

namespace cmapsim {
inline namespace core {

// Reads dpkg's lists itself, because `dpkg-query --search` takes longer than most plans.
std::string PackageOf(const std::string& path) {
  std::error_code error;
  const std::string real = std::filesystem::canonical(path, error);
  if (!BeginsWithOneOf(real, {"/usr/", "/lib", "/opt/"}) || real.starts_with("/usr/local/"))
    return {};
  const std::string directory = "/var/lib/dpkg/info/";
  std::vector<std::string> lists;
  for (const auto& entry : std::filesystem::directory_iterator(directory, error)) {
    const std::string_view name = BaseNameOf(entry.path().native());
    if (name.ends_with(".list")) lists.emplace_back(name);
  }
  // Try the likely packages first: most names begin like those of their files.
  std::string_view file = BaseNameOf(real);
  const std::string_view stem = TakeTo(file, "-_.");
  std::partition(lists.begin(), lists.end(),
                 [stem](const std::string& list) { return list.starts_with(stem); });
  // A package's list may name the file without the leading /usr.
  const std::string line = real.substr(real.starts_with("/usr/") ? 4 : 0) + "\n";
  for (const std::string& list : lists) {
    const std::string files = ReadWhole(directory + list).value_or("");
    if (files.find("\n" + line) != files.npos || files.find("\n/usr" + line) != files.npos)
      return list.substr(0, list.rfind('.'));
  }
  return {};
}

// A package that is installed for several architectures has the same version in all.
std::string VersionOfPackage(std::string_view package) {
  static const std::string status = "\n" + ReadWhole("/var/lib/dpkg/status").value_or("");
  const std::string head = "\nPackage: " + std::string(TakeTo(package, ":")) + "\n";
  constexpr std::string_view kVersion = "\nVersion: ";
  for (size_t at = 0; (at = status.find(head, at)) != status.npos; ++at) {
    std::string_view entry = std::string_view(status).substr(at, status.find("\n\n", at) - at);
    const size_t version = entry.find(kVersion);
    if (version == entry.npos || entry.find(" config-files\n") != entry.npos) continue;
    entry.remove_prefix(version + kVersion.size());
    return std::string(TakeTo(entry, "\n"));
  }
  return {};
}

}  // namespace core
}  // namespace cmapsim
