// Gives a daemon a private directory for its lock file, so that another daemon does not keep it
// from starting. The path, LOCALSTATEDIR/run/corosync.pid, is compiled in, and no option changes
// it.
//
//   const std::string directory = LockDirectory("/opt/x/sbin/corosync");     // "/opt/x/var/run"
//   ...                                                                 // in the daemon's process:
//   if (const auto made = MakeOwnDirectory(directory, "/run/cmapsim"); !made) ... made.error() ...
//   execl(...);
#pragma once

#include <string>

#include "sim/core/error_or.h"

namespace cmapsim {
inline namespace corosync {

// Reads the directory of the lock file from the program's file. For a script, reads the programs
// that the script names. Empty: not found.
[[nodiscard]] std::string LockDirectory(const std::string& program);

// Makes `directory` exist, writable and empty, for the calling process only. The process gets
// mounts of its own, and the real file system does not change. It must have one thread and be root
// of its namespace. If the directory is in /run, nothing is mounted, because a sandbox has its own
// /run (sim/world/sandbox). `scratch` is a directory in /run. The error says what failed.
[[nodiscard]] ErrorOr<void> MakeOwnDirectory(const std::string& directory,
                                             const std::string& scratch);

// The message for users if MakeOwnDirectory has failed.
[[nodiscard]] inline std::string NoLockDirectory(const std::string& directory,
                                                 const std::string& why) {
  return "cannot give corosync a private directory for its lock file, " + directory + ": " + why +
         "; use a build that was configured with --localstatedir=/var";
}

}  // namespace corosync
}  // namespace cmapsim
