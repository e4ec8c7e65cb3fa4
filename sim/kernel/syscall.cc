#include "sim/kernel/syscall.h"

#include <unistd.h>

namespace {

// Keeps the compiler from making a loop of memmove into a call of memmove.
[[gnu::always_inline]] inline void KeepLoop() { asm volatile(""); }

}  // namespace

// What the compiler calls by itself.
extern "C" {

void* memcpy(void* to, const void* from, size_t size) {
  void* const begin = to;
  asm volatile("rep movsb" : "+D"(to), "+S"(from), "+c"(size) : : "memory");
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
  for (size_t i = 0; i < size; ++i) {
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

long FileOf(std::string_view bytes) {
  const long fd = Syscall(SYS_memfd_create, "cmapsim", 0);
  if (fd < 0) return fd;
  Syscall(SYS_write, fd, bytes.data(), bytes.size());
  Syscall(SYS_lseek, fd, 0, SEEK_SET);
  return fd;
}

}  // namespace kernel
}  // namespace cmapsim
