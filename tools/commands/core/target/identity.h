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

// The identity of a check: its library, and if `live` its daemon. These functions leave out the
// command and the shard, which FillSearchIdentity adds (search_report.h).
[[nodiscard]] Identity IdentityOf(const TestSetup& setup, bool live);
// The identity of a client program, with those libraries it loads that belong to corosync.
[[nodiscard]] Identity IdentityOfProgram(const std::string& program);
// An identity with only cmapsim's version and commit, and the version of Linux.
[[nodiscard]] Identity IdentityWithoutFiles();

// Describes a file by its role, its absolute path and its SHA-256. The version stays empty.
[[nodiscard]] FileIdentity HashedFile(const std::string& role, const std::string& path);
// Adds a daemon to `identity`, with the libraries of corosync, pacemaker, libqb and knet that it
// loads from `directories` or the system.
void AddDaemon(const std::string& role, const std::string& path, const std::string& directories,
               Identity& identity);
// The program that a shell command starts, and the files among its arguments, such as a script.
[[nodiscard]] std::vector<FileIdentity> FilesOfCommand(const std::string& command);

}  // namespace tools
}  // namespace cmapsim
