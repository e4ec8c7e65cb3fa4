#include "sim/world/corosync/build_tree.h"

#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cstdlib>
#include <memory>
#include <span>
#include <string_view>

#include "sim/core/lists.h"
#include "sim/core/process/files.h"
#include "sim/core/text.h"

namespace cmapsim {
inline namespace corosync {
namespace {

// libtool's scripts, such as exec/corosync, are meant for calls by hand, because they may link
// again. So exec/.libs comes first.
constexpr std::array<std::string_view, 5> kDaemons = {
    "exec/.libs/corosync", "exec/corosync", "sbin/corosync", "usr/sbin/corosync", "corosync"};
constexpr std::array<std::string_view, 7> kLibraries = {"lib/.libs",
                                                        "lib",
                                                        "lib64",
                                                        "lib/x86_64-linux-gnu",
                                                        "usr/lib",
                                                        "usr/lib64",
                                                        "usr/lib/x86_64-linux-gnu"};
// Other directories of a build, if they exist. A libqb that is built beside corosync is taken
// before the system's.
constexpr std::array<std::string_view, 3> kOthers = {"common_lib/.libs", "libqb/lib/.libs",
                                                     "../libqb/lib/.libs"};
constexpr std::array<std::string_view, 7> kPlacesOfTools = {
    "tools/.libs/", "tools/", "sbin/", "bin/", "usr/sbin/", "usr/bin/", ""};
constexpr std::string_view kLibrary = "libcmap.so.4";

std::string Absolute(const std::string& path) {
  const std::unique_ptr<char, decltype(&std::free)> real(realpath(path.c_str(), nullptr),
                                                         &std::free);
  return real ? std::string(real.get()) : path;
}

void AddDirectory(const std::string& directory, std::string& directories) {
  if (IsDirectory(directory)) AddListed(directories, directory, ":");
}

std::string ListOfPlaces(std::span<const std::string_view> places, std::string_view behind) {
  std::string text;
  for (const std::string_view place : places) AddListed(text, std::string(place).append(behind));
  return text;
}

}  // namespace

bool IsDirectory(const std::string& path) {
  struct stat status = {};
  return stat(path.c_str(), &status) == 0 && S_ISDIR(status.st_mode);
}

BuildTree LookIntoTree(const std::string& directory) {
  const std::string root = Absolute(directory) + "/";
  BuildTree tree;
  for (const std::string_view place : kDaemons) {
    const std::string path = root + std::string(place);
    if (!IsFile(path, X_OK)) continue;
    tree.daemon = path;
    break;
  }
  for (const std::string_view place : kLibraries) {
    const std::string path = root + std::string(place);
    const auto has = [&](std::string_view name) { return IsFile(path + "/" + std::string(name)); };
    if (std::ranges::none_of(kCorosyncLibraries, has)) continue;
    AddDirectory(path, tree.directories);
    if (!has(kLibrary)) continue;
    tree.library = path + "/" + std::string(kLibrary);
    break;
  }
  for (const std::string_view tool : kCorosyncTools) {
    for (const std::string_view place : kPlacesOfTools) {
      const std::string path = (root + std::string(place)).append(tool);
      if (!IsFile(path, X_OK)) continue;
      tree.tools.push_back(path);
      break;
    }
  }
  for (const std::string_view place : kOthers)
    AddDirectory(root + std::string(place), tree.directories);
  return tree;
}

std::string DirectoriesOfLibrary(const std::string& library, const std::string& more) {
  const size_t slash = library.rfind('/');
  const std::string own = slash == library.npos ? "." : library.substr(0, slash);
  std::string directories = IsOfSystem(library) ? "" : own;
  const auto add_of_tree = [&](std::string_view place) {
    if (own.ends_with(kLibraries[0]))
      AddDirectory(own.substr(0, own.size() - kLibraries[0].size()).append(place), directories);
  };
  add_of_tree(kOthers[0]);
  AddDirectory(more, directories);
  if (IsOfSystem(library)) AddDirectory(own, directories);
  std::ranges::for_each(std::span(kOthers).subspan(1), add_of_tree);
  return directories;
}

std::string DirectoryWith(std::string_view file, std::string_view directories) {
  while (!directories.empty()) {
    std::string directory(TakeTo(directories, ":;"));
    if (!directory.empty() && IsFile((directory + "/").append(file))) return directory;
  }
  return {};
}

bool IsOfSystem(const std::string& library) {
  return std::ranges::any_of(std::array{"/usr/lib/", "/lib/", "/usr/lib64/", "/lib64/"},
                             [&](const char* begin) { return library.starts_with(begin); });
}

std::string PlacesOfDaemon() { return ListOfPlaces(kDaemons, ""); }
std::string PlacesOfLibrary() { return ListOfPlaces(kLibraries, "/" + std::string(kLibrary)); }

}  // namespace corosync
}  // namespace cmapsim
