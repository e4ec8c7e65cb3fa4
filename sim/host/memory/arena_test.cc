#include "sim/host/memory/arena.h"

#include <gtest/gtest.h>
#include <rapidcheck.h>
#include <rapidcheck/gtest.h>

#include <algorithm>
#include <cstring>
#include <vector>

namespace cmapsim {
inline namespace host {
namespace {

bool All(const void* block, size_t size, unsigned char byte) {
  const auto* at = static_cast<const unsigned char*>(block);
  return std::all_of(at, at + size, [byte](unsigned char c) { return c == byte; });
}

TEST(ArenaTest, ACaseSeesNothingOfTheOneBefore) {
  Arena arena;
  for (const size_t size : {1, 16, 100, 5000, 65536}) {
    void* block = arena.Allocate(size);
    std::memset(block, 0x11, size);
    arena.Reset();
    EXPECT_EQ(arena.Allocate(size), block) << size;
    EXPECT_TRUE(All(block, size, Arena::kFreshByte)) << size;
    arena.Reset();
  }
  void* large = arena.Allocate(300'000);
  std::memset(large, 0x11, 300'000);
  arena.Reset();
  EXPECT_EQ(arena.Allocate(300'000), large);
  EXPECT_TRUE(All(large, 300'000, 0));
}

// A library that reads beyond its block must not find the data of an earlier case.
TEST(ArenaTest, ResetClearsAllMemoryThatWasUsed) {
  Arena arena;
  // A small block, a large one, and one that is returned to Linux.
  for (const size_t size : {5000, 300'000, 3'000'000}) {
    void* const block = std::memset(arena.Allocate(size), 0x11, size);
    arena.Reset();
    EXPECT_TRUE(All(block, size, 0)) << size;
  }
  void* const zeroed = arena.AllocateZeroed(300'000);
  ASSERT_TRUE(arena.OnWrite(zeroed));
  std::memset(zeroed, 0x11, 300'000);
  arena.Reset();
  EXPECT_EQ(arena.AllocateZeroed(300'000), zeroed);
  EXPECT_TRUE(All(zeroed, 300'000, 0));
  EXPECT_TRUE(arena.OnWrite(zeroed)) << "it is write-protected again";
}

TEST(ArenaTest, ResetForgetsFreedBlocks) {
  Arena arena;
  for (const size_t size : {100, 300'000}) {
    void* const first = arena.Allocate(size);
    void* const listed = arena.Allocate(size);
    void* const quarantined = arena.Allocate(size);
    arena.Free(listed);
    arena.EndQuarantine();
    arena.Free(quarantined);
    arena.Reset();
    EXPECT_EQ(arena.live_blocks() + arena.live_bytes(), 0U);
    arena.EndQuarantine();
    EXPECT_EQ(arena.Allocate(size), first) << size;
    arena.Reset();
  }
}

TEST(ArenaTest, ZeroedIsZeroAlsoWhenABlockIsUsedAgain) {
  Arena arena;
  void* block = arena.Allocate(500);
  std::memset(block, 0x11, 500);
  arena.Free(block);
  arena.EndQuarantine();
  void* again = arena.AllocateZeroed(500);
  EXPECT_EQ(again, block);
  EXPECT_TRUE(All(again, 500, 0));
}

TEST(ArenaTest, AFreedBlockIsPoisonedAndNotGivenOutAtOnce) {
  Arena arena;
  void* const block = arena.Allocate(500);
  EXPECT_EQ(arena.live_bytes(), 500U);
  arena.Free(block);
  EXPECT_EQ(arena.live_bytes(), 0U);
  EXPECT_TRUE(All(block, 500, Arena::kFreedByte));
  int others = 0;
  for (;; ++others) {
    void* const other = arena.Allocate(500);
    if (other == block || others == 1000) break;
    arena.Free(other);
  }
  EXPECT_GT(others, 100);
  EXPECT_LT(others, 1000);
}

TEST(ArenaDeathTest, AWriteAfterFreeAborts) {
  Arena arena;
  char* const block = static_cast<char*>(arena.Allocate(100));
  arena.Free(block);
  block[99] = 0;
  EXPECT_DEATH(arena.EndQuarantine(), "written after it was freed");
}

TEST(ArenaDeathTest, AWriteBehindABlockAbortsWhenItIsFreed) {
  Arena arena;
  for (const size_t size : {0, 16, 100, 65536, 300'000}) {
    char* const block = static_cast<char*>(arena.Allocate(size, size == 100 ? 64 : 16));
    block[size] = 0;
    EXPECT_DEATH(arena.Free(block), "heap buffer overflow") << size;
  }
}

TEST(ArenaTest, ReallocationKeepsWhatFits) {
  Arena arena;
  char* block = static_cast<char*>(arena.Allocate(10));
  std::memcpy(block, "0123456789", 10);
  char* larger = static_cast<char*>(arena.Reallocate(block, 100'000));
  EXPECT_EQ(std::memcmp(larger, "0123456789", 10), 0);
  char* smaller = static_cast<char*>(arena.Reallocate(larger, 4));
  EXPECT_EQ(std::memcmp(smaller, "0123", 4), 0);
  EXPECT_EQ(arena.live_blocks(), 1U);
}

TEST(ArenaTest, ABlockThatIsTooLargeIsRefused) {
  Arena arena;
  EXPECT_EQ(arena.Allocate(size_t{1} << 62), nullptr);
  EXPECT_EQ(arena.AllocateZeroed(size_t{1} << 62), nullptr);
  EXPECT_EQ(arena.Allocate(SIZE_MAX), nullptr);
}

// A target may fill memory without end. The bound is on the pages that it writes, because only they
// cost memory. It is not on what the target asks for.
TEST(ArenaTest, ZeroedBlocksAreManyWhileTheyAreNotWritten) {
  Arena arena;
  constexpr size_t kConnection = size_t{1} << 20;
  for (int i = 0; i < 4000; ++i) ASSERT_NE(arena.AllocateZeroed(kConnection), nullptr) << i;
}

TEST(ArenaTest, ZeroedBlocksThatAreWrittenAreBounded) {
  Arena arena;
  constexpr size_t kBlock = size_t{1} << 20;
  constexpr size_t kMost = size_t{512} << 20;
  size_t taken = 0;
  for (; taken < kMost; taken += kBlock) {
    void* const block = arena.AllocateZeroed(kBlock);
    if (block == nullptr) break;
    arena.OnWrite(block);
  }
  EXPECT_GE(taken, size_t{128} << 20) << "what a case needs, with space";
  EXPECT_LT(taken, kMost);
  arena.Reset();
  EXPECT_NE(arena.AllocateZeroed(kBlock), nullptr);
}

TEST(ArenaTest, AZeroedBlockMayBeWrittenUpToABound) {
  Arena arena;
  constexpr size_t kBlock = size_t{1} << 30;
  char* const block = static_cast<char*>(arena.AllocateZeroed(kBlock));
  ASSERT_NE(block, nullptr);
  size_t written = 0;
  while (written < kBlock && arena.OnWrite(block + written)) written += size_t{16} << 20;
  EXPECT_GE(written, size_t{128} << 20);
  EXPECT_LE(written, size_t{512} << 20);
}

TEST(ArenaDeathTest, ADoubleFreeAborts) {
  Arena arena;
  void* block = arena.Allocate(10);
  arena.Free(block);
  EXPECT_DEATH(arena.Free(block), "double free");
  void* large = arena.AllocateZeroed(1'000'000);
  arena.Free(large);
  EXPECT_DEATH(arena.Free(large), "double free");
}

RC_GTEST_PROP(ArenaTest, BlocksDoNotOverlap, ()) {
  static Arena arena;
  arena.Reset();
  struct Block {
    unsigned char* at;
    size_t size;
    unsigned char mark;
  };
  std::vector<Block> blocks;
  const auto sizes = *rc::gen::container<std::vector<int>>(rc::gen::inRange(-20, 70'000));
  for (const int size : sizes) {
    if (size < 0) {
      if (blocks.empty()) continue;
      const size_t i = static_cast<size_t>(-size) % blocks.size();
      arena.Free(blocks[i].at);
      blocks.erase(blocks.begin() + static_cast<ptrdiff_t>(i));
      continue;
    }
    const auto bytes = static_cast<size_t>(size);
    const size_t alignment = size % 7 == 0 ? 64 : 16;
    auto* at = static_cast<unsigned char*>(arena.Allocate(bytes, alignment));
    RC_ASSERT(at != nullptr);
    RC_ASSERT(reinterpret_cast<uintptr_t>(at) % alignment == 0U);
    RC_ASSERT(arena.SizeOf(at) == bytes);
    const auto mark = static_cast<unsigned char>(blocks.size() * 37 + 1);
    std::memset(at, mark, bytes);
    blocks.push_back({at, bytes, mark});
  }
  for (const Block& block : blocks) RC_ASSERT(All(block.at, block.size, block.mark));
}

}  // namespace
}  // namespace host
}  // namespace cmapsim
