// Queues of bytes in the world's memory, where the sockets of the network keep their data.
//
//   Parts from(message);                                  // the program's buffers
//   if (size <= FreeBytes()) Append(socket.unsent, from, size);
#pragma once

#include <sys/socket.h>
#include <sys/uio.h>

#include <cstddef>
#include <span>

#include "sim/world/kernel/shared/memory.h"

namespace cmapsim {
inline namespace kernel {

// A cursor over a list of buffers (iovecs), which reads or fills them in order.
class Parts {
 public:
  explicit Parts(const msghdr& message);
  Parts(const void* bytes, size_t size);

  [[nodiscard]] size_t left() const { return left_; }
  // The next bytes that are in one piece. `most` must not be more than are left.
  std::span<char> Take(size_t most);

 private:
  std::span<char> piece_;
  const iovec* next_ = nullptr;
  size_t left_ = 0;
};

// How many bytes the world has space for, in all queues together.
[[nodiscard]] size_t FreeBytes();
void Append(ByteQueue& queue, Parts& from, size_t size);
// Appends the first `size` bytes of `from`, which keeps them.
void Append(ByteQueue& queue, const ByteQueue& from, size_t size);
// Copies `size` bytes from the offset `skipped` on into `to`. The queue keeps them.
void Peek(const ByteQueue& queue, size_t skipped, Parts& to, size_t size);
// Removes the first `size` bytes.
void Drop(ByteQueue& queue, size_t size);
inline void Clear(ByteQueue& queue) { Drop(queue, queue.size); }

}  // namespace kernel
}  // namespace cmapsim
