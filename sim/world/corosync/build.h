// Finds the build of corosync that a user has named: the one installed on the machine, the path of
// a daemon, or the directory in which it was built.
//
//   const auto build = FindCorosyncBuild("/home/me/corosync");
//   build->daemon == "/home/me/corosync/exec/.libs/corosync";
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "sim/core/error_or.h"

namespace cmapsim {
inline namespace corosync {

// What --corosync alone means.
inline constexpr char kMachinesCorosync[] = "machine";

// The path of a corosync daemon, and what is needed to run it.
struct CorosyncBuild {
  std::string daemon;
  std::string libraries = {};  // for LD_LIBRARY_PATH; empty: the machine's
  // Lines for `totem`, if the build refuses `crypto_cipher: none`. It does so even if a later line
  // replaces that one. Empty: it runs without encryption.
  std::string encryption = {};
  std::vector<std::string> tools = {};  // BuildTree::tools
};

// Finds the build that `name` stands for: a program, a directory, or kMachinesCorosync. The error
// begins with `option`.
[[nodiscard]] ErrorOr<CorosyncBuild> FindCorosyncBuild(const std::string& name,
                                                       const std::string& option = "--corosync");

// The path of the installed daemon. Searches PATH, and also /usr/sbin and /usr/local/sbin.
[[nodiscard]] std::optional<std::string> FindCorosync();

// Sets LD_LIBRARY_PATH and clears LD_PRELOAD in this process, so that a program that it executes
// uses these libraries and no others. An empty `library_dir` means the system's.
void UseLibraries(const std::string& library_dir);

// Returns the version that `corosync -v` prints, such as "3.1.7". The error says what to do.
[[nodiscard]] ErrorOr<std::string> CorosyncVersion(const std::string& binary,
                                                   const std::string& library_dir = {});

// The builds that a user has named for the nodes of a cluster.
struct BuildOptions {
  std::string corosync = kMachinesCorosync;
  std::string other = {};  // empty: the same as `corosync`
  // Directories for LD_LIBRARY_PATH, such as that of a build of libknet or libqb.
  std::string libraries = {};
  std::string other_libraries = {};  // if this and `other` are empty, both builds are the same
  bool real_time = false;
};

}  // namespace corosync
}  // namespace cmapsim
