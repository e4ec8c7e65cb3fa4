// What libqb allocates inside the calls of libcmap. The client never gets such a block, so it needs
// no sanitizer, in whose heap it would cost a third of an input.
//
//   void* block = ConnectionHeap::Get().Allocate(size);   // null: take the usual heap
//   ConnectionHeap::Get().Clear();                        // no single block is ever freed
#pragma once

#include <optional>

#include "testing/fuzz/memory/snapshot.h"

namespace cmapsim {
inline namespace fuzz {

class ConnectionHeap {
 public:
  [[nodiscard]] static ConnectionHeap& Get();
  // The block is filled with zeros.
  [[nodiscard]] void* Allocate(size_t size);
  // Nothing if the block is of another heap.
  [[nodiscard]] std::optional<size_t> SizeOf(const void* block) const;
  void Clear();
  // The search for leaks scans these blocks, because they hold the client's context pointers.
  [[nodiscard]] Memory small_blocks() const { return {small_, small_size_}; }

 private:
  ConnectionHeap();

  char* const small_;  // each block follows its size
  size_t small_size_ = 0;
  size_t large_count_ = 0;
};

}  // namespace fuzz
}  // namespace cmapsim
