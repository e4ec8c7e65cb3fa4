// Collects the identity of what a check runs: files, versions, hashes.
//
//   const Identity identity = IdentityOf(setup, /*live=*/true, "cmapsim check --seed=7");
//
// Libraries are those that the dynamic linker would load for the library under test and for the
// daemon. Nothing is loaded into this process. Asking for the packages' versions takes most of a
// second. So a check does it on another thread.
#pragma once

#include <string>

#include "conformance/report/identity.h"
#include "tools/commands/target/target_options.h"

namespace cmapsim {
inline namespace tools {

// `live`: whether the daemon takes part.
[[nodiscard]] Identity IdentityOf(const TestSetup& setup, bool live, std::string command);
// For a client program, with those libraries it loads that belong to corosync.
[[nodiscard]] Identity IdentityOfProgram(const std::string& program, std::string command);

}  // namespace tools
}  // namespace cmapsim
