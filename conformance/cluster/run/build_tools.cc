#include "conformance/cluster/run/build_tools.h"

#include <algorithm>
#include <filesystem>
#include <string_view>

#include "sim/core/files/read_file.h"
#include "sim/core/lists.h"
#include "sim/core/process/process.h"
#include "sim/core/shell.h"
#include "sim/world/corosync/build_tree.h"

namespace cmapsim {
inline namespace cluster {
namespace {

bool HasOwnLibrary(const CorosyncBuild& build, std::string_view name) {
  return !DirectoryWith(name, build.libraries).empty();
}

}  // namespace

void UseToolsOf(const CorosyncBuild& build, std::vector<PlannedFile>& files,
                std::vector<std::string>& variables) {
  const std::string directory = "/usr/lib/cmapsim-tools";
  const size_t before = files.size();
  for (const std::string& tool : build.tools) {
    const std::string name = std::filesystem::path(tool).filename();
    std::error_code error;
    if (std::filesystem::equivalent(tool, FindInPath(name, "").value_or(""), error)) continue;
    files.push_back({.path = (directory + "/").append(name),
                     .content = "#!/bin/sh\nexec " + ShellWord(tool) + " \"$@\"\n",
                     .mode = 0755});
  }
  constexpr std::string_view kPath = "PATH=";
  for (std::string& variable : variables) {
    if (files.size() > before && variable.starts_with(kPath))
      variable.insert(kPath.size(), directory + ":");
  }
}

ErrorOr<void> CheckMemoryFootprint(const CorosyncBuild& build) {
  // Search the daemon's file for the feature's name, which it contains for `corosync -v`.
  if (build.daemon == FindCorosync() || HasOwnLibrary(build, "libcpg.so.4") ||
      ReadFile(build.daemon).value_or("").find(" small-memory-footprint") == std::string::npos)
    return {};
  return Error("not judged: " + build.daemon +
               " is built with --enable-small-memory-footprint, and the installed libcpg may send "
               "messages that are too long for it; pass the build directory to --corosync, so that "
               "the build's own libraries are used");
}

std::string LineOfTools(const CorosyncBuild& build) {
  std::string own;
  std::string others;
  const auto add = [&](std::string_view name, bool is_own) {
    AddListed(is_own ? own : others, std::string(name));
  };
  for (const std::string_view name : kCorosyncTools) {
    add(name, std::ranges::any_of(build.tools, [&](auto& tool) { return tool.ends_with(name); }));
  }
  for (const std::string_view name : kCorosyncLibraries) {
    add(name, HasOwnLibrary(build, name));
  }
  if (own.empty())
    return "tools and libraries: from this machine; to use those of a build, pass the build "
           "directory to --corosync\n";
  if (others.empty()) return "tools and libraries: from the build\n";
  return "tools and libraries from the build: " + own + "; from this machine: " + others + "\n";
}

}  // namespace cluster
}  // namespace cmapsim
