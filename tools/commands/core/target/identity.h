// Collects the identity of what a check runs: files, versions, hashes.
//
//   const Identity identity = IdentityOf(setup, /*live=*/true);
//
// Libraries are those that the dynamic linker would load for the library under test and for the
// daemon. Nothing is loaded into this process. Asking for the packages' versions takes most of a
// second. So a check does it on another thread.
#pragma once

#include <string>
#include <vector>

#include "conformance/report/identity.h"
#include "tools/commands/core/target/target_options.h"

namespace cmapsim {
inline namespace tools {

// These leave out the command and the shard (tools/commands/core/search/search_report.h).

// `live`: whether the daemon takes part.
[[nodiscard]] Identity IdentityOf(const TestSetup& setup, bool live);
// For a client program, with those libraries it loads that belong to corosync.
[[nodiscard]] Identity IdentityOfProgram(const std::string& program);
// cmapsim and the kernel.
[[nodiscard]] Identity IdentityWithoutFiles();

// With an absolute path, and without a version.
[[nodiscard]] FileIdentity HashedFile(const std::string& role, const std::string& path);
// A daemon, and the libraries of the cluster stack that it loads from `directories` or the system.
void AddDaemon(const std::string& role, const std::string& path, const std::string& directories,
               Identity& identity);
// The program that a shell command starts, and the files among its arguments, such as a script.
[[nodiscard]] std::vector<FileIdentity> FilesOfCommand(const std::string& command);

}  // namespace tools
}  // namespace cmapsim
