// Finds the programs that the command runs, such as its workers.
//
//   auto worker = FindWorker("sim/host/worker");
//
// All files of the command are below one root, at the same paths as in the repository. The command
// itself is ROOT/tools/cmapsim. The root is PREFIX/lib/cmapsim after an installation, or Bazel's
// output directory after a build. docs/guides/install.md explains this to users.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "sim/core/error_or.h"

namespace cmapsim {
inline namespace core {

// Programs that Bazel builds with the command, by their paths in the repository.
inline constexpr std::string_view kSimulatedWorker = "sim/host/worker";
inline constexpr std::string_view kGuestWorker = "sim/preload/guest_worker";
inline constexpr std::string_view kLiveWorker = "conformance/targets/live_worker";
inline constexpr std::string_view kServedCorosync = "sim/service/server/corosync";

// Stores main's argv[0], from which the functions below find the root. In a test it leads to the
// test's runfiles, which are another root. FindWorker and FindPreload fail if `check` does.
using FileCheck = ErrorOr<void> (*)(std::string_view place, const std::string& path);
void RememberCommand(const char* argv0, FileCheck check = nullptr);

// Returns the path of this process's executable. Empty if /proc does not tell.
[[nodiscard]] std::string OwnExecutable();

// Returns the path of the executable that is at `place` below the root.
[[nodiscard]] ErrorOr<std::string> FindWorker(std::string_view place);

// Returns the root, given the path of the file that is at `place` below it.
[[nodiscard]] std::string RootOfFile(const std::string& path, std::string_view place);

// Finds a file of the repository that is installed with the command, such as "fixtures/plans/...".
// Returns nothing if there is none.
[[nodiscard]] std::optional<std::string> FindShippedFile(std::string_view place);

// The library that is preloaded into a program in a world, with an absolute path.
inline constexpr std::string_view kProgramHost = "sim/preload/libcmapsim_preload.so";
// The library for test programs.
inline constexpr std::string_view kTestHost = "testing/unit/libcmapsim_tests.so";
// The library for drivers.
inline constexpr std::string_view kDriverHost = "sim/preload/driver/libcmapsim_driver.so";
// The library for a real corosync.
inline constexpr std::string_view kServiceShim = "conformance/targets/service_shim.so";
// Returns the absolute path of the library at `place` below the root, in a form fit for LD_PRELOAD.
[[nodiscard]] ErrorOr<std::string> FindPreload(std::string_view place = kProgramHost);

}  // namespace core
}  // namespace cmapsim
