// The call stack of a thread, with functions, files and lines, and how findings show it.
//
//   PlaceOf(stack) == "print_key at client.c:19"
//   LinesOf(stack)    // "strlen (libc.so.6+0x156ad9)", "print_key at client.c:19 (client+0x11a9)"
#pragma once

#include <array>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace cmapsim {
inline namespace search {

// The prefixes of the file names of corosync's client libraries. Each library from the index
// kFirstOfService on is the client of one service.
inline constexpr std::array<std::string_view, 7> kClientLibraries = {
    "libqb.so",  "libcorosync_common.so", "libcmap.so",      "libcfg.so",
    "libcpg.so", "libquorum.so",          "libvotequorum.so"};
inline constexpr size_t kFirstOfService = 2;
inline constexpr std::array<std::string_view, 10> kSystemLibraries = {
    "libc.so",    "libpthread.so", "ld-linux",    "libstdc++.so", "libgcc_s.so",
    "linux-vdso", "libasan.so",    "libubsan.so", "liblsan.so",   "libtsan.so"};
// Tells whether the file is part of the C or C++ runtime, or of a sanitizer (kSystemLibraries).
[[nodiscard]] bool IsSystemLibrary(std::string_view file_name);

// A function's name without its parameters, and without what depends on the build:
// "(anonymous namespace)::Table::Add(int) [clone .cold]" is "Table::Add".
[[nodiscard]] std::string ShortNameOf(std::string_view function);

struct CallFrame {
  std::string module;    // the path of the program or library
  uint64_t offset = 0;   // of the instruction in it
  uint64_t address = 0;  // in the process: where execution continues in this frame
  std::string function;  // empty: it is not known
  std::string source;    // the path of its source file; empty: it is not known
  int line = 0;
};

// Tells whether the frame is of a language's library, and not of the code that uses it.
[[nodiscard]] bool IsRuntimeFrame(const CallFrame& frame);

struct CallStack {
  std::string program;            // its name
  std::vector<CallFrame> frames;  // from the innermost. An inlined function has one of its own
  std::string advice;             // how to get the lines that are missing
  bool has_left_main = false;     // its only frame is then the beginning of main, if that is known

  // The innermost frame of the program's own code: not of corosync's client libraries, nor of the
  // language's. Null: there is none.
  [[nodiscard]] const CallFrame* OwnFrame() const;
  // The innermost function outside the language's libraries. Empty: its name is not known.
  [[nodiscard]] std::string Function() const;
};

// Formats the innermost frame of the program's own code: "print_key at client.c:19", "print_key
// (client+0x11a9)" or "client+0x11a9". Empty: the stack has no such frame.
[[nodiscard]] std::string PlaceOf(const CallStack& stack);
[[nodiscard]] std::string PlaceOf(const CallFrame& frame);
// A line for each of the innermost frames, and one for the advice.
[[nodiscard]] std::vector<std::string> LinesOf(const CallStack& stack);

}  // namespace search
}  // namespace cmapsim
