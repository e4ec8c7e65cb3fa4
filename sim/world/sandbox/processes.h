// Looks at another process: its memory, its files, its program, its ancestors and children.
//
//   std::string path;
//   if (ReadString(pid, address, path) == MemoryRead::kOk) ...
//   const std::string canonical = ResolveFor(pid, AT_FDCWD, path, /*follow=*/true);
//   ProgramOf(pid);   // "/usr/bin/dash"
//
// Each answer may be out of date a moment later. Process numbers are those of the caller's
// namespace, although /proc may belong to an outer one.
#pragma once

#include <sys/types.h>

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace cmapsim {
inline namespace sandbox {

// The name of a process's directory in /proc; 0: there is none. If /proc belongs to an outer
// namespace, only the first thread of a process is found.
[[nodiscard]] pid_t ProcIdOf(pid_t process);
// The name of this process's directory in /proc, which may differ from getpid().
[[nodiscard]] pid_t OwnProcId();

// The result of reading another process's memory.
enum class MemoryRead { kOk, kNotMapped, kNotAllowed };

// Reads `size` bytes at `address` of the process.
[[nodiscard]] MemoryRead ReadMemory(pid_t process, uint64_t address, void* to, size_t size);

// Reads a string of up to PATH_MAX - 1 bytes. Returns kNotMapped also if the string is longer.
[[nodiscard]] MemoryRead ReadString(pid_t process, uint64_t address, std::string& to);

// The file that `path` names for the process, as a path without symbolic links. A relative path
// starts at `directory`: AT_FDCWD, or one of the process's descriptors. If the file does not exist,
// returns the path of its directory with the last component. If the directory does not exist
// either, returns an empty string. `follow`: also follows a link in the last component.
[[nodiscard]] std::string ResolveFor(pid_t process, int directory, const std::string& path,
                                     bool follow);

// The path of the program that the process runs, or "?" if it is unknown.
[[nodiscard]] std::string ProgramOf(pid_t process);

// The process that a thread belongs to, or the thread itself if that is unknown.
[[nodiscard]] pid_t ProcessOf(pid_t thread);

// Whether `ancestor` is one of the process's ancestors.
[[nodiscard]] bool IsDescendant(pid_t process, pid_t ancestor);

// All descendants of this process.
[[nodiscard]] std::vector<pid_t> Descendants();

// Kills the calling thread's children and waits until none is left. This includes orphans that a
// subreaper adopts meanwhile.
void EndOwnChildren();

// The umask of cmapsim's own processes in a sandbox, and of programs that write to an overlay.
inline constexpr mode_t kWorldUmask = 022;

// Occupies each closed standard descriptor, so that none of cmapsim's own files gets its number.
// Reading or writing it still fails with EBADF.
void ReserveStandardDescriptors();

// Gives this process default signal actions and an empty signal mask, whatever it has inherited.
void ResetSignals();
// Starts a new session if this process ignores or blocks a signal of terminals, as under nohup.
// That signal then still misses it after ResetSignals.
void LeaveTerminalIfProtected();

}  // namespace sandbox
}  // namespace cmapsim
