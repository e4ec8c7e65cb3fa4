// Finds the programs that the command runs: its workers, and the machine's corosync.
//
//   auto worker = FindWorker("sim/host/worker");
//   std::optional<std::string> corosync = FindCorosync();
//
// All files of the command are below one root, at the same paths as in the repository. The command
// itself is ROOT/tools/cmapsim. The root is PREFIX/lib/cmapsim after an installation, or Bazel's
// output folder after a build. docs/install.md explains this to users.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "sim/core/error_or.h"

namespace cmapsim {
inline namespace tools {

// Programs that Bazel builds with the command, by their paths in the repository.
inline constexpr std::string_view kSimulatedWorker = "sim/host/worker";
inline constexpr std::string_view kLiveWorker = "conformance/targets/live_worker";
inline constexpr std::string_view kServedCorosync = "sim/server/corosync";

// `argv0` is that of main. In a test it leads to the test's runfiles, which are another root.
void RememberCommand(const char* argv0);

// The tools of corosync and pacemaker are in directories that an ordinary user's PATH lacks. Call
// this at the start, for all that the command starts.
void AddSystemDirectoriesToPath();

// The manual names its examples as fixtures/..., which an installation has below its root. Returns
// the command's arguments with their paths, in the words of a program, a driver and a service.
[[nodiscard]] std::vector<std::string> WithShippedExamples(std::vector<std::string> arguments);
[[nodiscard]] ErrorOr<std::string> FindWorker(std::string_view place);

// Finds a file of the repository that is installed with the command, such as "fixtures/plans/...".
// Returns nothing if there is none.
[[nodiscard]] std::optional<std::string> FindShippedFile(std::string_view place);

// The library that puts the virtual host into a program, with an absolute path.
inline constexpr std::string_view kProgramHost = "sim/process/libcmapsim_preload.so";
// The library for test programs.
inline constexpr std::string_view kTestHost = "sim/testing/libcmapsim_tests.so";
// The library for drivers.
inline constexpr std::string_view kDriverHost = "sim/driver/libcmapsim_driver.so";
// The two programs with which a world begins.
inline constexpr std::string_view kWorldKernel = "sim/kernel/kernel";
inline constexpr std::string_view kWorldFirstProcess = "sim/init/first_process";
[[nodiscard]] ErrorOr<std::string> FindPreload(std::string_view place = kProgramHost);

// Searches PATH and also /usr/sbin, which is usually only in an administrator's PATH.
[[nodiscard]] std::optional<std::string> FindCorosync();

}  // namespace tools
}  // namespace cmapsim
