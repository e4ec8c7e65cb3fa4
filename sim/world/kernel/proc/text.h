// Reads the small texts of /proc, and the numbers in its names.
#pragma once

#include <fcntl.h>

#include <algorithm>
#include <cstring>
#include <string_view>

#include "sim/world/kernel/syscall.h"

namespace cmapsim {
inline namespace kernel {

inline constexpr std::string_view kDecimalDigits = "0123456789";

using Contents = Text<16384>;

// As much of the file as fits, or nothing.
[[nodiscard]] inline Contents ContentsOf(const char* name) {
  Contents contents;
  constexpr size_t kCapacity = 16383;
  const long size = ReadBeginning(name, {contents.data(), kCapacity});
  contents.Cut(static_cast<size_t>(std::max(size, 0L)));
  return contents;
}

// Gives `take` the file's lines, a few at a time. Returns 0, or the error of open(2).
long ReadLines(const Path& path, const auto& take) {
  const long fd = Syscall(SYS_open, path.c_str(), O_RDONLY | O_CLOEXEC);
  if (fd < 0) return fd;
  Contents lines;
  constexpr size_t kPart = 4096;
  for (long size = 1; size > 0;) {
    const size_t before = lines.size();
    size = Syscall(SYS_read, fd, lines.data() + before, kPart);
    lines.Cut(before + static_cast<size_t>(std::max(size, 0L)));
    const std::string_view left = lines.view().substr(lines.view().rfind('\n') + 1);
    take(lines.view().substr(0, lines.size() - left.size()));
    std::memmove(lines.data(), left.data(), left.size());
    lines.Cut(left.size());
  }
  Syscall(SYS_close, fd);
  return 0;
}

[[nodiscard]] inline bool IsNumber(std::string_view text) {
  return !text.empty() && text.find_first_not_of(kDecimalDigits) == text.npos;
}

// The decimal number with which the text begins. 0 if there is none, or it has more than 9 digits.
[[nodiscard]] inline int NumberIn(std::string_view text) {
  constexpr size_t kMostDigits = 9;
  const std::string_view digits = text.substr(0, text.find_first_not_of(kDecimalDigits));
  int number = 0;
  for (size_t i = 0; i < digits.size() && digits.size() <= kMostDigits; ++i) {
    number = number * 10 + (digits[i] - '0');
  }
  return number;
}

}  // namespace kernel
}  // namespace cmapsim
