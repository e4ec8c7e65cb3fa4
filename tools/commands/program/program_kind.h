// What the virtual host must know about a program's file before the program starts.
//
//   const ProgramKind kind = KindOf("/usr/bin/daemon");
//   if (!kind.refusal.empty()) ...            // "is built with -fsanitize=thread, ..."
//   preload = kind.preload_first + preload;   // "libasan.so.8 "
#pragma once

#include <string>

namespace cmapsim::inline tools {

struct ProgramKind {
  // Libraries that the dynamic linker must load before the virtual host, each with a space behind
  // it.
  std::string preload_first;
  // Why the virtual host cannot run the program, and what to do instead. Empty if no reason is
  // known.
  std::string refusal;
  // The program consists of tests, and each has a world of its own (cmapsim/test.h).
  bool has_tests = false;
  bool seeks_leaks = false;  // it has LeakSanitizer
};

// For a file that is not ELF, such as a script, nothing is set.
[[nodiscard]] ProgramKind KindOf(const std::string& path);

}  // namespace cmapsim::tools
