#include "sim/world/kernel/network/bytes.h"

#include <algorithm>
#include <cstring>

namespace cmapsim {
inline namespace kernel {
namespace {

constexpr uint32_t kInBlock = sizeof ByteBlock::bytes;

ByteBlock& BlockAt(uint32_t index) { return TheNetwork().blocks[index]; }

uint32_t NewBlock() {
  NetworkState& network = TheNetwork();
  if (network.free_blocks == 0) return network.block_top++;
  const uint32_t index = network.first_free_block;
  network.first_free_block = BlockAt(index).next;
  --network.free_blocks;
  return index;
}

void FreeBlock(uint32_t index) {
  BlockAt(index).next = TheNetwork().first_free_block;
  TheNetwork().first_free_block = index;
  ++TheNetwork().free_blocks;
}

template <typename Visit>
void ForEachPiece(const ByteQueue& queue, size_t skipped, size_t size, Visit visit) {
  uint32_t block = queue.first;
  for (size_t at = queue.begin + skipped; size > 0;) {
    for (; at >= kInBlock; at -= kInBlock) block = BlockAt(block).next;
    const size_t piece = std::min(size, kInBlock - at);
    visit(Parts(BlockAt(block).bytes.data() + at, piece));
    at += piece;
    size -= piece;
  }
}

void Copy(Parts& from, Parts& to, size_t size) {
  while (size > 0) {
    std::span<char> source = from.Take(size);
    size -= source.size();
    while (!source.empty()) {
      const std::span<char> target = to.Take(source.size());
      std::memcpy(target.data(), source.data(), target.size());
      source = source.subspan(target.size());
    }
  }
}

}  // namespace

Parts::Parts(const msghdr& message) : next_(message.msg_iov) {
  for (size_t i = 0; i < message.msg_iovlen; ++i) left_ += message.msg_iov[i].iov_len;
}

Parts::Parts(const void* bytes, size_t size)
    : piece_(static_cast<char*>(const_cast<void*>(bytes)), size), left_(size) {}

std::span<char> Parts::Take(size_t most) {
  for (; piece_.empty(); ++next_) piece_ = {static_cast<char*>(next_->iov_base), next_->iov_len};
  const std::span<char> taken = piece_.first(std::min(most, piece_.size()));
  piece_ = piece_.subspan(taken.size());
  left_ -= taken.size();
  return taken;
}

size_t FreeBytes() {
  return size_t{kMostBlocks - TheNetwork().block_top + TheNetwork().free_blocks} * kInBlock;
}

void Append(ByteQueue& queue, Parts& from, size_t size) {
  while (size > 0) {
    const size_t end = (queue.begin + queue.size) % kInBlock;
    if (end == 0) {
      const uint32_t block = NewBlock();
      (queue.size == 0 ? queue.first : BlockAt(queue.last).next) = block;
      queue.last = block;
    }
    const size_t piece = std::min(size, kInBlock - end);
    Parts to(BlockAt(queue.last).bytes.data() + end, piece);
    Copy(from, to, piece);
    queue.size += static_cast<uint32_t>(piece);
    size -= piece;
  }
}

void Append(ByteQueue& queue, const ByteQueue& from, size_t size) {
  ForEachPiece(from, 0, size, [&](Parts piece) { Append(queue, piece, piece.left()); });
}

void Peek(const ByteQueue& queue, size_t skipped, Parts& to, size_t size) {
  ForEachPiece(queue, skipped, size, [&](Parts piece) { Copy(piece, to, piece.left()); });
}

void Drop(ByteQueue& queue, size_t size) {
  queue.begin += static_cast<uint32_t>(size);
  queue.size -= static_cast<uint32_t>(size);
  for (; queue.begin >= kInBlock; queue.begin -= kInBlock) {
    const uint32_t next = BlockAt(queue.first).next;
    FreeBlock(queue.first);
    queue.first = next;
  }
  if (queue.size != 0) return;
  if (queue.begin != 0) FreeBlock(queue.first);
  queue = {};
}

}  // namespace kernel
}  // namespace cmapsim
