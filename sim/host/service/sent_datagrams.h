// Accounts for the send buffer of a unix datagram socket, which unread datagrams fill. Linux counts
// memory, not bytes, and lets a sender go on until the buffer is full or more than full.
//
//   SentDatagrams sent;
//   if (!sent.HasSpace(send_buffer, waiting.size())) return EAGAIN;
//   sent.Add(bytes.size());
//
// This is the only limit between two sockets that are connected to each other. Otherwise a receiver
// also holds no more than kUnconnectedQueue.
#pragma once

#include <cstddef>
#include <cstdint>
#include <deque>

namespace cmapsim {
inline namespace host {

// net.unix.max_dgram_qlen + 1 (10 by default).
inline constexpr size_t kUnconnectedQueue = 11;

// The part of a message that the kernel keeps in one block, and not in pages.
inline constexpr size_t kDatagramBlock = 16064;

// How much of the send buffer a datagram of `size` bytes takes on a unix socket: its SKB_TRUESIZE
// (measured with SIOCOUTQ, Linux 6.18, x86-64).
[[nodiscard]] constexpr size_t MessageCost(size_t size) {
  constexpr size_t kPage = 4096, kOwn = 256, kShared = 320;
  constexpr size_t kMostPages = 17;
  const auto up = [](size_t value, size_t unit) { return (value + unit - 1) / unit * unit; };
  const size_t over = size > kDatagramBlock ? size - kDatagramBlock : 0;
  const size_t in_pages = up(over < kMostPages * kPage ? over : kMostPages * kPage, kPage);
  const size_t linear = up(size - (in_pages < size ? in_pages : size), 64) + kShared;
  size_t block = 512;  // the kernel rounds the size up to a power of two
  while (block < linear) block *= 2;
  return block + kOwn + in_pages;
}

class SentDatagrams {
 public:
  // `waiting` is how many of them the receiver has not read yet.
  [[nodiscard]] bool HasSpace(size_t buffer, size_t waiting) {
    for (; costs_.size() > waiting; costs_.pop_front()) held_ -= costs_.front();
    return held_ < buffer;
  }
  void Add(size_t size) {
    costs_.push_back(static_cast<uint32_t>(MessageCost(size)));
    held_ += costs_.back();
  }
  void Clear() {
    costs_.clear();
    held_ = 0;
  }

 private:
  std::deque<uint32_t> costs_;
  size_t held_ = 0;
};

}  // namespace host
}  // namespace cmapsim
