// Linux for the kernel, which has no C library: system calls that are not caught, and some text.
//
//   const long fd = Syscall(SYS_openat, AT_FDCWD, path, O_RDONLY);    // or -errno
#pragma once

#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/syscall.h>

#include <cstddef>
#include <cstdint>
#include <span>
#include <string_view>
#include <type_traits>

namespace cmapsim {
inline namespace kernel {

inline constexpr uint64_t kPage = 4096;
inline constexpr std::string_view kHexDigits = "0123456789abcdef";

// Converts an argument of a system call to the value of its register.
template <typename T>
long Word(T value) {
  if constexpr (std::is_null_pointer_v<T>) {
    return 0;
  } else if constexpr (std::is_pointer_v<T>) {
    return reinterpret_cast<long>(value);
  } else {
    return static_cast<long>(value);
  }
}

// Makes a system call that goes straight to Linux. Returns its result, or -errno. Only calls from
// the kernel's own code are not intercepted, so this must be inlined into it.
template <typename... Words>
[[gnu::always_inline]] inline long Syscall(long number, Words... words) {
  const long given[7] = {Word(words)...};
  register long fourth asm("r10") = given[3];
  register long fifth asm("r8") = given[4];
  register long sixth asm("r9") = given[5];
  long result = 0;
  asm volatile("syscall"
               : "=a"(result)
               : "a"(number), "D"(given[0]), "S"(given[1]), "d"(given[2]), "r"(fourth), "r"(fifth),
                 "r"(sixth)
               : "rcx", "r11", "memory");
  return result;
}

// A string with a fixed capacity. Text that does not fit is truncated.
template <size_t kSize>
class Text {
 public:
  Text() { bytes_[0] = '\0'; }
  explicit Text(std::string_view text) : Text() { *this << text; }

  Text& operator<<(std::string_view text) {
    for (const char c : text) {
      if (size_ + 1 < kSize) bytes_[size_++] = c;
    }
    bytes_[size_] = '\0';
    return *this;
  }
  Text& operator<<(uint64_t number) {
    char digits[20];
    size_t first = sizeof digits;
    do digits[--first] = static_cast<char>('0' + number % 10);
    while ((number /= 10) != 0);
    return *this << std::string_view(digits + first, sizeof digits - first);
  }
  void Cut(size_t size) { bytes_[size_ = size] = '\0'; }

  [[nodiscard]] const char* c_str() const { return bytes_; }
  [[nodiscard]] char* data() { return bytes_; }
  [[nodiscard]] size_t size() const { return size_; }
  [[nodiscard]] std::string_view view() const { return {bytes_, size_}; }

 private:
  char bytes_[kSize];  // the rest is not initialised, because that takes time
  size_t size_ = 0;
};

using Path = Text<4096>;

// The path of a process's file in /proc, such as "/proc/17/cwd".
[[nodiscard]] inline Text<64> FileOfProcess(int pid, std::string_view name) {
  Text<64> path("/proc/");
  return path << static_cast<uint64_t>(pid) << "/" << name;
}

// The descriptor's link in /proc, such as "/proc/self/fd/3".
[[nodiscard]] inline Text<64> LinkOfDescriptor(long fd) {
  return Text<64>("/proc/self/fd/") << static_cast<uint64_t>(fd);
}

// The result of fstat(2). All zeros if `fd` is not open.
[[nodiscard]] inline struct stat StatusOfDescriptor(long fd) {
  struct stat status = {};
  Syscall(SYS_fstat, fd, &status);
  return status;
}

// What Linux has for an option of SOL_SOCKET. 0 if the descriptor is no socket.
[[nodiscard]] inline int LinuxOptionOf(int fd, int option) {
  int value = 0;
  socklen_t size = sizeof value;
  Syscall(SYS_getsockopt, fd, SOL_SOCKET, option, &value, &size);
  return value;
}

// Calls `visit(header)` for each control message (cmsg(3)), up to the first that is malformed.
void ForEachControlMessage(const msghdr& message, const auto& visit) {
  auto* const begin = static_cast<char*>(message.msg_control);
  for (size_t at = 0; begin != nullptr && at + sizeof(cmsghdr) <= message.msg_controllen;) {
    auto& header = *reinterpret_cast<cmsghdr*>(begin + at);
    if (header.cmsg_len < sizeof header || header.cmsg_len > message.msg_controllen - at) return;
    visit(header);
    at += CMSG_ALIGN(header.cmsg_len);
  }
}

// Reads the beginning of a file, with one read(2). Returns the number of bytes, or -errno.
[[nodiscard]] long ReadBeginning(const char* name, std::span<char> to);

// A file without a name, with these bytes. Returns its descriptor, or -errno.
[[nodiscard]] long FileOf(std::string_view bytes);

// Parses a number: consumes leading blanks, the digits, and the character after them.
uint64_t TakeNumber(std::string_view& text, uint64_t base);

}  // namespace kernel
}  // namespace cmapsim
