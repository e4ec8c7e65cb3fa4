// Shared memory for the three rings of a connection, mapped once for the client and once for the
// service.
//
//   RingPool pool;
//   RingBlock* b = pool.Acquire(RingDataSize(1 << 20));
//   b->client.data(kRequest);   // mapped twice, back to back, like libqb's own mapping
//   b->server.header(kEvent);   // the same bytes at another address
//   pool.ReleaseAll();          // after the run: the blocks are cleaned and wait for the next
//
// Making such mappings costs most of a real connection's time. So blocks are made once and kept,
// and only what a run wrote is cleared.
//
// When the client has unmapped all of a block, the client cannot access the block's headers until
// the block is acquired again. So a use after unmapping crashes, as on a real host. The headers are
// enough, because every use of a ring begins with its header. Protecting the data as well would
// cost as much as the rest of a short run.
#pragma once

#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdint>
#include <map>
#include <memory>
#include <vector>

namespace cmapsim {
inline namespace host {

// Which of a connection's three ring buffers is meant.
enum RingIndex : int { kRequestRing = 0, kResponseRing = 1, kEventRing = 2 };
inline constexpr int kRingCount = 3;
inline constexpr size_t kRingHeaderMapping = 12288;  // a header's 8252 bytes in whole pages

// The shared memory of one connection's three rings, with the client's and the service's mapping.
class RingBlock {
 public:
  class View {
   public:
    [[nodiscard]] char* header(int ring) const {
      return base_ + static_cast<size_t>(ring) * kRingHeaderMapping;
    }
    [[nodiscard]] char* data(int ring) const {
      return base_ + kRingCount * kRingHeaderMapping + static_cast<size_t>(ring) * 2 * data_size_;
    }
    [[nodiscard]] char* end() const { return base_ + size(); }
    [[nodiscard]] size_t size() const { return kRingCount * (kRingHeaderMapping + 2 * data_size_); }

   private:
    friend class RingBlock;
    char* base_ = nullptr;
    size_t data_size_ = 0;
  };

  explicit RingBlock(size_t data_size);
  ~RingBlock();
  RingBlock(const RingBlock&) = delete;
  RingBlock& operator=(const RingBlock&) = delete;

  View client;
  View server;
  int connection = -1;  // the connection that uses this block; -1: none
  [[nodiscard]] size_t data_size() const { return data_size_; }
  void Protect();  // the client's headers become inaccessible
  void Unprotect();
  // The client cut this file short. From now on an access to it kills the client.
  void RevokeClientAccess(bool header, int ring);
  // Clean zeroes what a run may have written: the bytes up to the write index, or up to `bytes` as
  // noted here. `bytes` counts from the start of the data. It is data_size() if the index has
  // wrapped.
  void MarkWritten(int ring, size_t bytes) { written_[ring] = std::max(written_[ring], bytes); }
  void Clean();
  // The most bytes of data that any run has written. The block holds this much memory, plus its
  // headers.
  [[nodiscard]] size_t held() const { return held_; }

 private:
  void MapView(View& view, int memory) const;

  size_t data_size_;
  std::array<size_t, kRingCount> written_{};
  size_t held_ = 0;
  bool protected_ = false;
  bool taken_ = false;
};

// Owns the RingBlocks, and reuses them for later connections and runs.
class RingPool {
 public:
  [[nodiscard]] RingBlock* Acquire(size_t data_size);
  // Call this when neither side uses the block any more.
  void Release(RingBlock* block);
  void ReleaseAll();
  // The connection's block that has this address in the client's view, or null.
  [[nodiscard]] RingBlock* Find(const char* address) const;

  // The client has unmapped all of the block. It is not protected at once, because that costs two
  // system calls and most runs end here. Call ProtectUnmapped before the client runs again.
  void MarkUnmapped(RingBlock* block) { unmapped_.push_back(block); }
  void ProtectUnmapped() {
    for (RingBlock* const block : unmapped_) block->Protect();
    unmapped_.clear();
  }

 private:
  void Recycle(RingBlock* block);

  std::map<const char*, std::unique_ptr<RingBlock>> blocks_;  // by the end of the client's view
  std::vector<RingBlock*> free_;                              // the last one is given out first
  std::vector<RingBlock*> used_;
  std::vector<RingBlock*> unmapped_;
};

}  // namespace host
}  // namespace cmapsim
