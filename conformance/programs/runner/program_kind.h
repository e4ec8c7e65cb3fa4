// What cmapsim must know about a program's file before the program starts.
//
//   const ProgramKind kind = KindOf("/usr/bin/daemon");
//   preload = kind.preload_first + preload;   // "libasan.so.8 "
#pragma once

#include <string>

namespace cmapsim {
inline namespace programs {

// The traits of an executable that change how cmapsim runs it, such as its sanitizers.
struct ProgramKind {
  // Libraries that the dynamic linker must load before ours, each followed by a space.
  std::string preload_first;
  // The program is in Go, or has the thread or memory sanitizer: its calls cannot be interposed.
  bool is_uncounted = false;
  // The program consists of tests, and each has a world of its own (cmapsim/test.h).
  bool has_tests = false;
  bool seeks_leaks = false;  // the program has LeakSanitizer
};

// For a file that is not ELF, such as a script, nothing is set.
[[nodiscard]] ProgramKind KindOf(const std::string& path);

}  // namespace programs
}  // namespace cmapsim
