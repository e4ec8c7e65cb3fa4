// The namespaces of a sandbox (keeper.h): network, System V and POSIX IPC, mounts, and processes if
// possible. Inside, lo is the only network interface, and abstract socket names are private.
#pragma once

#include <sys/types.h>

#include <vector>

#include "sim/core/error_or.h"

namespace cmapsim {
inline namespace sandbox {

// Whom a sandbox is for. All files that are not named here are the machine's.
enum class SandboxPurpose {
  // A user's program, in a world or not. It keeps its user and group. /dev/shm shows only the
  // machine's directories and executable files that are not libqb's. Connections to corosync's
  // sockets in /run are refused.
  kProgram,
  // A real corosync and its clients in a world. They are root, and /run and /dev/shm are empty.
  kDaemonInWorld,
  // The same on the machine's clock. They always have processes of their own, because no world
  // translates their signals. So /proc stays as it was: containers seldom allow a new one.
  kDaemon,
  // The nodes of a cluster on the machine's clock, which run the user's commands. They always have
  // a user namespace, processes and a /proc of their own.
  kCluster,
};

// Which namespaces a sandbox has. "ButProcesses" means that it has no PID namespace.
enum class NamespaceKind {
  kAll,              // without a user namespace: needs CAP_SYS_ADMIN
  kAllButProcesses,  // like kAll, if /proc cannot be mounted
  kOfUser,           // with a user namespace
  kOfUserButProcesses,
  kNone,
};

// The kinds to try for this purpose, the best first. kNone is not among them.
[[nodiscard]] std::vector<NamespaceKind> KindsFor(SandboxPurpose purpose);

[[nodiscard]] int NamespaceFlags(NamespaceKind kind);  // of clone(2)
// Whether this kind includes a user namespace.
[[nodiscard]] bool HasOwnUsers(NamespaceKind kind);
// Whether this kind includes a PID namespace.
[[nodiscard]] bool HasOwnProcesses(NamespaceKind kind);

// Writes uid_map and gid_map of a process in a new user namespace. Call this outside of it.
// `proc_id` is the process's directory in /proc.
[[nodiscard]] ErrorOr<void> MapUsers(SandboxPurpose purpose, pid_t proc_id);

// Mounts an empty tmpfs, with options such as "mode=755".
[[nodiscard]] ErrorOr<void> MountTmpfs(const char* where, const char* options);

// Makes the sandbox's mounts and brings up lo. Call this in the new process, after MapUsers.
[[nodiscard]] ErrorOr<void> SetUpNamespaces(SandboxPurpose purpose, NamespaceKind kind);

}  // namespace sandbox
}  // namespace cmapsim
