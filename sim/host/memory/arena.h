// The memory behind the target's malloc.
//
//   Arena arena;                       // reserves address space, touches none
//   void* p = arena.Allocate(100);     // 16-byte aligned; null if the memory is used up
//   arena.Free(p);
//   arena.Reset();                     // frees everything that a case left
//
// A target's allocations come from here while it runs client code. They are freed with the case,
// leaked or not, so that every case begins with the same memory. Fresh memory holds kFreshByte
// (small blocks) or zeros (large ones), never the data of an earlier case. Not thread-safe: one
// task runs at a time.
//
// A freed block is filled with kFreedByte, and waits in a quarantine before it is given out again.
// So a use after free reads nonsense, and a write after free is detected when the block leaves.
// Guard bytes follow each block but the large zeroed ones, and an overflow is detected when the
// block is freed. If the target has ASan, that reports both mistakes at once.
//
// Large zeroed blocks are write-protected until they are written (OnWrite, from the fault handler).
// libqb allocates 1 MiB for each connection and never touches it, so thousands of connections need
// only address space. The memory that a case can write is bounded, because each page of 4 KiB costs
// a page fault, which takes 10 us on some machines.
#pragma once

#include <array>
#include <bitset>
#include <cstddef>
#include <cstdint>

namespace cmapsim {
inline namespace host {

// Reports that the target's heap is broken and aborts, as the C library does.
[[noreturn]] void AbortOnInvalidFree();

class Arena {
 public:
  static constexpr unsigned char kFreshByte = 0xA5;
  static constexpr unsigned char kFreedByte = 0xDD;

  Arena();
  ~Arena();
  Arena(const Arena&) = delete;
  Arena& operator=(const Arena&) = delete;

  [[nodiscard]] void* Allocate(size_t size, size_t alignment = 16);
  [[nodiscard]] void* AllocateZeroed(size_t size);
  [[nodiscard]] void* Reallocate(void* block, size_t size);  // of a block that it owns
  void Free(void* block);
  [[nodiscard]] bool Owns(const void* p) const {
    return p >= begin_ && p < begin_ + kSmallCapacity + kLargeCapacity + kZeroedCapacity;
  }
  // For the fault handler. Returns true if the address was write-protected and now can be written.
  bool OnWrite(const void* address);
  [[nodiscard]] size_t SizeOf(const void* block) const;
  // The number of blocks that are allocated now.
  [[nodiscard]] size_t live_blocks() const { return live_blocks_; }
  [[nodiscard]] size_t live_bytes() const { return live_bytes_; }
  // Aborts if a block was written after it was freed.
  void EndQuarantine() {
    while (waiting_ > 0) ReleaseOldest();
  }
  void Reset();

 private:
  static constexpr size_t kSmallCapacity = size_t{64} << 20;
  static constexpr size_t kLargeCapacity = size_t{128} << 20;
  static constexpr size_t kZeroedCapacity = size_t{4} << 30;  // of address space
  static constexpr size_t kZeroedBlocks = 4096;
  // Zeroed blocks become writable in pieces. After kPiecesBeforeNoMore written pieces there are no
  // more blocks; after kPiecesMost, a write to another piece fails.
  static constexpr size_t kPiece = size_t{16} << 20;
  static constexpr size_t kPieces = kZeroedCapacity / kPiece;
  static constexpr size_t kPiecesBeforeNoMore = 8;
  static constexpr size_t kPiecesMost = 16;
  static constexpr size_t kClearedByHand = size_t{1} << 20;  // more is given back to the kernel
  static constexpr size_t kSmallMax = 65536;                 // larger ones are whole pages
  static constexpr size_t kGuard = 16;                       // bytes
  static constexpr unsigned char kGuardByte = 0xFD;
  static constexpr size_t kClasses = 48;
  static constexpr size_t kMostPoisoned = 16384;  // bytes of a block
  // The newest block stays in the quarantine even if it is larger.
  static constexpr size_t kQuarantineBytes = size_t{256} << 10;
  static constexpr size_t kQuarantineBlocks = 256;
  struct Header {    // directly before each block
    uint64_t size;   // as asked for
    uint32_t klass;  // size class; kLargeClass
    uint32_t state;  // kLive or kFree
  };
  struct FreeBlock {
    FreeBlock* next;
  };

  struct ZeroedBlock {  // stored apart from the block, which stays untouched
    char* begin;
    size_t size;
    bool live;
  };

  static size_t ClassOf(size_t size);
  static size_t ClassSize(size_t klass);
  [[nodiscard]] char* zeroed_begin() const { return begin_ + kSmallCapacity + kLargeCapacity; }
  [[nodiscard]] bool IsZeroed(const void* p) const { return p >= zeroed_begin(); }
  [[nodiscard]] const ZeroedBlock* FindZeroedBlock(const void* block) const;
  [[nodiscard]] void* AllocateLargeZeroed(size_t size);
  void* AllocateLarge(size_t size, bool& zero);
  void* AllocateBlock(size_t size, bool& zero);
  static void AddGuard(char* block, size_t size);
  void ReleaseOldest();
  void ClearLarge();
  void ClearZeroed();

  char* begin_ = nullptr;
  char* small_ = nullptr;  // next free byte
  char* large_ = nullptr;
  std::array<FreeBlock*, kClasses> free_{};
  FreeBlock* free_large_ = nullptr;
  size_t live_blocks_ = 0;
  size_t live_bytes_ = 0;
  std::array<char*, kQuarantineBlocks> quarantine_{};  // a ring
  size_t oldest_ = 0;                                  // an index into quarantine_
  size_t waiting_ = 0;
  size_t waiting_bytes_ = 0;
  char* zeroed_ = nullptr;        // next free byte of the zeroed part
  std::bitset<kPieces> written_;  // pieces of the zeroed part
  size_t zeroed_count_ = 0;
  std::array<ZeroedBlock, kZeroedBlocks> zeroed_blocks_;
};

}  // namespace host
}  // namespace cmapsim
