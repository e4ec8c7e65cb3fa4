// Makes the environment of each process that loads the files of a build of corosync.
//
//   VariablesOfBuild("/b/lib/.libs", BuildUser::kDaemon)   // LD_LIBRARY_PATH=..., ASAN_OPTIONS=...
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "sim/core/error_or.h"

namespace cmapsim {
inline namespace corosync {

// The PATH that systemd gives a daemon.
inline constexpr std::string_view kPathOfSystemd =
    "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin";

enum class BuildUser : uint8_t {
  // A worker of `check`, with its daemon. A sanitizer's report ends the process, as a crash does.
  kWorker,
  // The nodes of a cluster, whose judge reads the reports.
  kNodes,
  // A process that is started in a world. It inherits the options of that world.
  kDaemon,
};

// `libraries`: directories with colons between them; empty: the system's.
[[nodiscard]] std::vector<std::string> VariablesOfBuild(const std::string& libraries,
                                                        BuildUser user);

// Tells whether the file, or a library of corosync, libqb or knet in these directories, was built
// with ASan or UBSan.
[[nodiscard]] bool IsSanitized(const std::string& file, const std::string& libraries);
// Fails if one of those files has a sanitizer whose findings a check would miss.
[[nodiscard]] ErrorOr<void> CheckSanitizers(const std::string& file, const std::string& libraries);
// Tells whether the file was built for gcov or llvm-cov.
[[nodiscard]] bool HasCoverageCounters(const std::string& file);

// Returns the first line of the first report of a sanitizer in the log, and its stack.
[[nodiscard]] std::vector<std::string> SanitizerReportIn(std::string_view log);

inline constexpr char kNoteOnSanitizers[] =
    "cmapsim: note: the build uses a sanitizer; reports of misaligned accesses and of leaks at "
    "exit in corosync are treated as known defects";

}  // namespace corosync
}  // namespace cmapsim
