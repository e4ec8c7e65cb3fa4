#include "sim/world/sandbox/cluster_names.h"

#include <algorithm>
#include <array>
#include <vector>

#include "sim/core/text.h"

namespace cmapsim {
inline namespace sandbox {
namespace {

// Without mon and wd, which take no clients.
constexpr std::array<std::string_view, 6> kServices = {"cmap",   "cfg",   "cpg",
                                                       "quorum", "pload", "votequorum"};

bool IsService(std::string_view word) { return std::ranges::count(kServices, word) != 0; }

// libqb puts the service and the direction into a name. Their order depends on its version.
std::optional<std::string> ServiceOf(std::string_view name) {
  if (IsService(name)) return std::string(name);
  const std::vector<std::string_view> words = SplitAt(name, '-');
  const auto service = std::find_if(words.begin(), words.end(), IsService);
  if (service == words.end()) return std::nullopt;
  for (const std::string_view word : words) {
    if (word == "request" || word == "response" || word == "event") return std::string(*service);
  }
  return std::nullopt;
}

// The first component of `path` below `directory`; empty if `path` is not below it.
std::string_view FirstComponentBelow(std::string_view path, std::string_view directory) {
  if (!path.starts_with(directory)) return {};
  path.remove_prefix(directory.size());
  if (!path.starts_with('/')) return {};
  path.remove_prefix(1);
  return path.substr(0, path.find('/'));
}

}  // namespace

std::span<const std::string_view> CorosyncServices() { return kServices; }

std::optional<std::string> ServiceOfAbstractName(std::string_view name) {
  const size_t last = name.find_last_not_of('\0');
  if (last == name.npos) return std::nullopt;
  name = name.substr(0, last + 1);
  // Ignore the names of a test's world, which begin with a prefix such as "a-AbCdEf".
  if (name.size() > 1 && name[1] == '-') return std::nullopt;
  // libqb's strings end at the first NUL. What follows is padding that was not cleared.
  return ServiceOf(BaseNameOf(name.substr(0, name.find('\0'))));
}

std::optional<std::string> ServiceOfSocketPath(std::string_view path) {
  return ServiceOf(BaseNameOf(path));
}

bool IsLibqbFile(std::string_view path, std::string_view shm) {
  for (const std::string_view directory :
       {shm, std::string_view("/run"), std::string_view("/var/run")}) {
    if (FirstComponentBelow(path, directory).starts_with("qb-")) return true;
  }
  return false;
}

pid_t ServerOfLibqbFile(std::string_view path) {
  for (const std::string_view component : SplitAt(path, '/')) {
    if (!component.starts_with("qb-")) continue;
    for (const std::string_view word : SplitAt(component, '-')) {
      if (const auto pid = ParseNumber<pid_t>(word); pid && *pid > 0) return *pid;
    }
    return 0;
  }
  return 0;
}

}  // namespace sandbox
}  // namespace cmapsim
