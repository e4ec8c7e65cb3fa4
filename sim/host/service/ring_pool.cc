#include "sim/host/service/ring_pool.h"

#include <sys/mman.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <cstdio>
#include <cstdlib>
#include <cstring>

#include "sim/host/calls/real_calls.h"
#include "sim/host/machine/virtual_host.h"
#include "sim/service/wire/ring.h"

namespace cmapsim {
inline namespace host {
namespace {

// How many free blocks are kept. More are kept if they hold little memory, for plans with many
// connections.
constexpr size_t kBlocksKept = 16;
constexpr size_t kSmallBlocksKept = 1024;
constexpr size_t kSmall = size_t{64} << 10;

[[noreturn]] void Fail(const char* resource) {
  if (g_host != nullptr) g_host->LackResource(resource, errno);
  std::perror(resource);
  std::abort();
}

}  // namespace

RingBlock::RingBlock(size_t data_size) : data_size_(data_size) {
  const int memory = memfd_create("cmapsim-rings", MFD_CLOEXEC);
  const size_t bytes = kRingCount * (kRingHeaderMapping + data_size_);
  if (memory < 0 || ftruncate(memory, static_cast<off_t>(bytes)) != 0) {
    Fail("shared memory for ring buffers");
  }
  MapView(client, memory);
  MapView(server, memory);
  Real().close(memory);
}

RingBlock::~RingBlock() {
  Real().munmap(client.base_, client.size());
  Real().munmap(server.base_, server.size());
}

void RingBlock::MapView(View& view, int memory) const {
  view.data_size_ = data_size_;
  void* base = Real().mmap(nullptr, view.size(), PROT_NONE, MAP_PRIVATE | MAP_ANONYMOUS, -1, 0);
  if (base == MAP_FAILED) Fail("address space for ring buffers");
  view.base_ = static_cast<char*>(base);
  const auto map = [memory](char* at, size_t size, size_t offset) {
    if (Real().mmap(at, size, PROT_READ | PROT_WRITE, MAP_SHARED | MAP_FIXED, memory,
                    static_cast<off_t>(offset)) == MAP_FAILED) {
      Fail("a mapping for ring buffers");
    }
  };
  map(view.header(0), kRingCount * kRingHeaderMapping, 0);
  for (int ring = 0; ring < kRingCount; ++ring) {
    const size_t offset = kRingCount * kRingHeaderMapping + static_cast<size_t>(ring) * data_size_;
    map(view.data(ring), data_size_, offset);
    map(view.data(ring) + data_size_, data_size_, offset);
  }
}

void RingBlock::Protect() {
  if (protected_) return;
  mprotect(client.base_, kRingCount * kRingHeaderMapping, PROT_NONE);
  protected_ = true;
}

void RingBlock::RevokeClientAccess(bool header, int ring) {
  mprotect(header ? client.header(ring) : client.data(ring),
           header ? kRingHeaderMapping : 2 * data_size_, PROT_NONE);
  taken_ = true;
}

void RingBlock::Unprotect() {
  if (taken_) mprotect(client.base_, client.size(), PROT_READ | PROT_WRITE);
  taken_ = false;
  if (!protected_) return;
  mprotect(client.base_, kRingCount * kRingHeaderMapping, PROT_READ | PROT_WRITE);
  protected_ = false;
}

void RingBlock::Clean() {
  size_t all = 0;
  for (int ring = 0; ring < kRingCount; ++ring) {
    char* header = server.header(ring);
    const wire::Ring view(header, server.data(ring), data_size_);
    const size_t written = std::max(view.Written() + 16, written_[ring]);
    const size_t size = std::min(written, data_size_);
    std::memset(server.data(ring), 0, size);
    written_[ring] = 0;
    all += size;
  }
  held_ = std::max(held_, all);
}

RingBlock* RingPool::Acquire(size_t data_size) {
  const auto fits = [data_size](const RingBlock* block) { return block->data_size() == data_size; };
  const auto at = std::find_if(free_.rbegin(), free_.rend(), fits);
  if (at != free_.rend()) {
    used_.push_back(*at);
    free_.erase(std::next(at).base());
  } else {
    used_.push_back(new RingBlock(data_size));
    blocks_[used_.back()->client.end()].reset(used_.back());
  }
  used_.back()->Unprotect();
  return used_.back();
}

RingBlock* RingPool::Find(const char* address) const {
  const auto at = blocks_.upper_bound(address);
  if (at == blocks_.end()) return nullptr;
  RingBlock* const block = at->second.get();
  return address >= block->client.header(0) && block->connection >= 0 ? block : nullptr;
}

void RingPool::Recycle(RingBlock* block) {
  block->connection = -1;
  block->Clean();
  if (free_.size() < (block->held() <= kSmall ? kSmallBlocksKept : kBlocksKept)) {
    free_.push_back(block);
  } else {
    blocks_.erase(block->client.end());
  }
}

void RingPool::Release(RingBlock* block) {
  std::erase(unmapped_, block);
  if (std::erase(used_, block) > 0) Recycle(block);
}

// Releases in reverse, so that the next run acquires the blocks in the same order as this one.
void RingPool::ReleaseAll() {
  unmapped_.clear();
  for (; !used_.empty(); used_.pop_back()) Recycle(used_.back());
}

}  // namespace host
}  // namespace cmapsim
