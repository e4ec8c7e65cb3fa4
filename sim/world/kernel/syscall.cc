#include "sim/world/kernel/syscall.h"

#include <fcntl.h>
#include <unistd.h>

#include <algorithm>

namespace {

// Keeps the compiler from making a loop of memmove into a call of memmove.
[[gnu::always_inline]] inline void KeepLoop() { asm volatile(""); }

// Copies at least kSize bytes, forwards. The last piece may overlap the one before it.
template <size_t kSize>
[[gnu::always_inline]] inline void CopyInPieces(char* to, const char* from, size_t size) {
  using Bytes [[gnu::vector_size(kSize), gnu::aligned(1), gnu::may_alias]] = char;
  const Bytes last = *reinterpret_cast<const Bytes*>(from + size - kSize);
  for (size_t at = 0; at + kSize < size; at += kSize, KeepLoop()) {
    *reinterpret_cast<Bytes*>(to + at) = *reinterpret_cast<const Bytes*>(from + at);
  }
  *reinterpret_cast<Bytes*>(to + size - kSize) = last;
}

}  // namespace

// The compiler emits calls of these functions, and the kernel has no C library to provide them.
extern "C" {

void* memcpy(void* to, const void* from, size_t size) {
  // `rep movsb` is slow to start, so medium sizes are copied in a loop.
  constexpr size_t kLong = 2048;
  char* const begin = static_cast<char*>(to);
  if (size >= 16 && size < kLong) {
    CopyInPieces<16>(begin, static_cast<const char*>(from), size);
  } else if (size >= 4 && size < kLong) {
    CopyInPieces<4>(begin, static_cast<const char*>(from), size);
  } else {
    asm volatile("rep movsb" : "+D"(to), "+S"(from), "+c"(size) : : "memory");
  }
  return begin;
}

void* memset(void* to, int byte, size_t size) {
  void* const begin = to;
  asm volatile("rep stosb" : "+D"(to), "+c"(size) : "a"(byte) : "memory");
  return begin;
}

void* memmove(void* to, const void* from, size_t size) {
  if (to <= from || static_cast<char*>(to) >= static_cast<const char*>(from) + size) {
    return memcpy(to, from, size);
  }
  for (size_t i = size; i-- > 0; KeepLoop()) {
    static_cast<char*>(to)[i] = static_cast<const char*>(from)[i];
  }
  return to;
}

int memcmp(const void* left, const void* right, size_t size) {
  const auto* const a = static_cast<const unsigned char*>(left);
  const auto* const b = static_cast<const unsigned char*>(right);
  const auto word_at = [](const unsigned char* at) {
    uint32_t word = 0;
    __builtin_memcpy(&word, at, sizeof word);
    return word;
  };
  size_t i = 0;
  while (i + sizeof(uint32_t) <= size && word_at(a + i) == word_at(b + i)) i += sizeof(uint32_t);
  for (; i < size; ++i) {
    if (a[i] != b[i]) return a[i] - b[i];
  }
  return 0;
}

void* memchr(const void* bytes, int byte, size_t size) {
  const auto* const at = static_cast<const unsigned char*>(bytes);
  for (size_t i = 0; i < size; ++i) {
    if (at[i] == static_cast<unsigned char>(byte)) return const_cast<unsigned char*>(at + i);
  }
  return nullptr;
}

size_t strlen(const char* text) {
  size_t size = 0;
  for (; text[size] != '\0'; KeepLoop()) ++size;
  return size;
}

}  // extern "C"

// What std::string_view calls for a position that is not there.
namespace std {
void __throw_out_of_range_fmt(const char* /*format*/, ...) { __builtin_trap(); }
}  // namespace std

namespace cmapsim {
inline namespace kernel {

long ReadBeginning(const char* name, std::span<char> to) {
  const long fd = Syscall(SYS_open, name, O_RDONLY | O_CLOEXEC);
  if (fd < 0) return fd;
  const long size = Syscall(SYS_read, fd, to.data(), to.size());
  Syscall(SYS_close, fd);
  return size;
}

long FileOf(std::string_view bytes) {
  const long fd = Syscall(SYS_memfd_create, "cmapsim", 0);
  if (fd < 0) return fd;
  Syscall(SYS_write, fd, bytes.data(), bytes.size());
  Syscall(SYS_lseek, fd, 0, SEEK_SET);
  return fd;
}

uint64_t TakeNumber(std::string_view& text, uint64_t base) {
  text.remove_prefix(std::min(text.find_first_not_of(" \t"), text.size()));
  uint64_t number = 0;
  while (!text.empty()) {
    const size_t digit = kHexDigits.find(text.front());
    text.remove_prefix(1);
    if (digit >= base) break;
    number = number * base + digit;
  }
  return number;
}

}  // namespace kernel
}  // namespace cmapsim
