// The addresses of a call stack, and the first frame of the user's code among them.
//
//   FirstFrameOfUser(Frames::OfThisThread()) == "/src/nodes.c:17 in main"
#pragma once

#include <array>
#include <cstddef>
#include <string>
#include <string_view>

namespace cmapsim {
inline namespace fuzz {

// It allocates nothing, so a signal handler or a sanitizer's hook can fill it.
struct Frames {
  [[nodiscard]] static Frames OfThisThread();
  // Ignores the address if there is no room.
  Frames& Add(const void* instruction) {
    if (count < instructions.size()) instructions[count++] = instruction;
    return *this;
  }

  std::array<const void*, 48> instructions = {};  // from the innermost frame
  size_t count = 0;
};

// Empty if there is no such frame, or if cmapsim's stack printer is not installed.
[[nodiscard]] std::string FirstFrameOfUser(const Frames& frames);
// Returns "0x1a2b /path/of/file", which is the same in each process. Empty outside of any file.
[[nodiscard]] std::string OffsetAndFileOf(const void* code);
// FirstFrameOfUser for one such place.
[[nodiscard]] std::string DescribeFrameOfUser(std::string_view place);

// The absolute paths of libcmapsim_fuzz_host.so, and of the stack printer that belongs to it.
[[nodiscard]] std::string PathOfFuzzHost();
[[nodiscard]] std::string PathOfStackPrinter();

}  // namespace fuzz
}  // namespace cmapsim
