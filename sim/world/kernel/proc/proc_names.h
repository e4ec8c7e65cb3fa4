// Names below /proc. Programs have the world's numbers of processes there, and Linux has its own.
//
//   ProcFileName("/proc/104/task/105/stat", scratch)   // "/proc/7/task/8/stat"
//
// Each `path` is absolute, and has no "." or "..". Null: it stays as it is.
#pragma once

#include <string_view>

#include "sim/world/kernel/syscall.h"

namespace cmapsim {
inline namespace kernel {

// Linux's name of a program's path. `scratch` may hold it.
[[nodiscard]] const char* ProcFileName(std::string_view path, Path& scratch);
// The inverse of ProcFileName. The result can be longer than `path`.
[[nodiscard]] const char* ProgramsProcName(std::string_view path, Path& scratch);

// Reads a link to a process or its program, by Linux's name. Returns the size of `target`, -errno,
// or 0 for any other name.
[[nodiscard]] long ReadProcLink(std::string_view path, Path& target);

// A path below /proc, split into the process or thread and its file: "/proc/7/task/8/stat" is {8,
// "stat"}. The pid is 0 if the path is not below a process.
struct ProcessFile {
  int pid = 0;
  std::string_view file = {};
};
[[nodiscard]] ProcessFile ProcessFileOf(std::string_view path);

}  // namespace kernel
}  // namespace cmapsim
