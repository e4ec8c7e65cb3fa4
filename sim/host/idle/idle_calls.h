// The idle machine surrounds a program that cmapsim-cc has built: the files that it writes live in
// memory, and nobody else is there.
//
// It serves system calls, and not functions of the C library, because fopen(3), opendir(3) and the
// like make their calls where nothing can interpose them. The watch (call_watch.h) brings each call
// here before the list of harmless ones is asked. All results are as the kernel's.
//
// Known differences from Linux: a new file's st_dev differs from its directory's, and d_ino from
// readdir(3) differs from st_ino. Files in memory have no extended attributes or holes, and neither
// a read nor a write through a mapping updates their timestamps. Locks on a memfd, a pipe or an
// inherited file never conflict. /proc/self is a directory instead of a link.
//
//   file_tree.h     the names of files          path_calls.cc         calls with a path
//   inode.h         the bytes of a file         descriptor_calls.cc   calls with a descriptor
//   open_files.h    open files                  idle_sockets.h        sockets
//   devices.cc      devices                     idle_calls.cc         mounts, reboots
//   file_locks.h    locks                       pretended.h           what the user is told
//   settings.cc     priorities and limits       processes.h           other processes
#pragma once

#include <cstdio>
#include <optional>
#include <string>
#include <string_view>

#include "sim/host/calls/harmless_calls.h"

namespace cmapsim {
inline namespace host {

// Turns the idle machine off for the later runs of this process. This is for a trial run of code
// that will run unwatched afterwards: a call that would change the real machine must then be
// refused, not simulated.
void ForgoIdleMachine();
[[nodiscard]] bool ForgoesIdleMachine();

// Forgets what the last run has changed, and gives this one its standard output and error.
void BeginIdleMachine(VirtualHost& host);

// These return nothing for a call that is not the idle machine's.
[[nodiscard]] std::optional<long> ServeOnIdleMachine(VirtualHost& host, const RealSystemCall& call);
[[nodiscard]] std::optional<long> ServePathCall(VirtualHost& host, const RealSystemCall& call);
[[nodiscard]] std::optional<long> ServeDescriptorCall(VirtualHost& host,
                                                      const RealSystemCall& call);
// It also returns nothing for a setting that Linux must supply.
[[nodiscard]] std::optional<long> ServeSettingCall(VirtualHost& host, const RealSystemCall& call);
void ResetSimulatedSettings();
// Refuses a file of this size if the program has set a lower RLIMIT_FSIZE.
void RequireSizeWithinLimit(VirtualHost& host, off_t size);
// Refuses what needs virtual time, if a fuzz target does it before or after its run.
void RequireRun(VirtualHost& host, std::string_view what);

// An argument of a system call that is a pointer.
template <typename T = char>
[[nodiscard]] T* PointerIn(long argument) {
  return reinterpret_cast<T*>(argument);  // NOLINT(performance-no-int-to-ptr)
}

[[nodiscard]] inline std::string PathOfDescriptor(int fd) {
  return "/proc/self/fd/" + std::to_string(fd);
}
// Whether the descriptor is open, and not with O_PATH.
[[nodiscard]] bool IsUsable(VirtualHost& host, int fd);
// fstat(2) of any descriptor.
int StatDescriptor(VirtualHost& host, int fd, struct stat* out);
// fcntl(2) with F_DUPFD. `flags` may have O_CLOEXEC.
int Duplicate(VirtualHost& host, int fd, int least, int flags);
// Gives the program a descriptor that the harness has just opened, or passes on its -errno.
int AdoptRealDescriptor(VirtualHost& host, long real, int flags);
[[noreturn]] void EndByReboot(VirtualHost& host);

// temporary_files.cc. These replace the C library's functions, which derive names from the real
// clock.
int MakeTemporaryFile(VirtualHost& host, char* path, int suffix, int flags);
char* MakeTemporaryDirectory(VirtualHost& host, char* path);

}  // namespace host
}  // namespace cmapsim
