// Memory for outputs of client code, followed by an inaccessible page. A write past its end crashes
// at once and cannot damage the harness.
//
//   GuardedBytes bytes;
//   char* const begin = bytes.Take(4);     // 4 bytes, each kUntouched; writing a fifth crashes
//   bytes.Take(100);                       // the same memory with a new size
//   bytes.Take(0);                         // a page
//   bytes.size();                          // 4096
//
// A library that trusts the length in a broken reply writes more than the buffer holds.
#pragma once

#include <cstddef>
#include <cstdint>

namespace cmapsim {
inline namespace client {

// The value of bytes that nobody has written. A library is unlikely to write it, and memory from
// the target's own malloc begins with another value (arena.h).
inline constexpr unsigned char kUntouched = 0xd7;

class GuardedBytes {
 public:
  GuardedBytes() = default;
  ~GuardedBytes();
  GuardedBytes(const GuardedBytes&) = delete;
  GuardedBytes& operator=(const GuardedBytes&) = delete;

  // Makes the memory of the last Take invalid.
  char* Take(size_t size);
  // The size of the last Take.
  [[nodiscard]] size_t size() const { return size_; }

 private:
  void Map(size_t size);

  char* begin_ = nullptr;
  size_t size_ = 0;
  size_t capacity_ = 0;  // in whole pages; the inaccessible page follows
};

}  // namespace client
}  // namespace cmapsim
