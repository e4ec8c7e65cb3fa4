#include "testing/fuzz/memory/snapshot.h"

#include <sys/mman.h>

#include <algorithm>
#include <array>
#include <cstring>
#include <utility>

#include "sim/host/calls/real_calls.h"
#include "sim/injection/caller.h"
#include "testing/fuzz/engine/refusal.h"

namespace cmapsim {
inline namespace fuzz {
namespace {

// A shorter run of zeros is saved like other data, because copying it back is quicker than asking
// Linux which of its pages were touched.
constexpr ptrdiff_t kLeastZeros = 16 * kPageBytes;
constexpr std::array<char, kPageBytes> kZeroPage = {};

char* PageAt(char* address) { return address - reinterpret_cast<uintptr_t>(address) % kPageBytes; }

}  // namespace

char* ReserveZeroPages(size_t size, int sharing) {
  const HarnessScope unwatched;
  void* const memory = Real().mmap(nullptr, size, PROT_READ | PROT_WRITE,
                                   sharing | MAP_ANONYMOUS | MAP_NORESERVE, -1, 0);
  if (memory == MAP_FAILED)
    Refuse("out of address space: cannot reserve " + std::to_string(size >> 20) + " MiB");
  return static_cast<char*>(memory);
}

void ForEachTouchedPage(Memory memory, const std::function<void(Memory)>& take) {
  std::array<unsigned char, 512> states;
  char* const end = memory.data() + memory.size();
  for (char* page = PageAt(memory.data()); page < end;) {
    const size_t size = std::min<size_t>(end - page, states.size() * kPageBytes);
    if (mincore(page, size, states.data()) != 0) states.fill(errno == ENOMEM ? 0 : 1);
    for (size_t i = 0; i * kPageBytes < size; ++i, page += kPageBytes) {
      if ((states[i] & 1) != 0)
        take({std::max(page, memory.data()), std::min(page + kPageBytes, end)});
    }
  }
}

void ZeroTouchedPages(Memory memory) {
  ForEachTouchedPage(memory, [](Memory page) { std::memset(page.data(), 0, page.size()); });
}

void Snapshot::Add(Memory memory) {
  char* begin = memory.data();
  char* const end = begin + memory.size();
  for (char* page = PageAt(begin + kPageBytes - 1); end - page >= kLeastZeros; page += kPageBytes) {
    char* const first = page;
    while (page + kPageBytes <= end && std::memcmp(page, kZeroPage.data(), kPageBytes) == 0)
      page += kPageBytes;
    const Memory zeros(first, page);
    if (std::ssize(zeros) < kLeastZeros ||
        Real().mmap(first, zeros.size(), PROT_READ | PROT_WRITE,
                    MAP_PRIVATE | MAP_ANONYMOUS | MAP_FIXED, -1, 0) == MAP_FAILED) {
      continue;
    }
    madvise(first, zeros.size(), MADV_NOHUGEPAGE);
    zeros_.push_back(zeros);
    copies_.emplace_back(begin, std::string(begin, first));
    begin = page;
  }
  copies_.emplace_back(begin, std::string(begin, end));
}

void Snapshot::Restore() const {
  for (const auto& [at, bytes] : copies_) bytes.copy(at, bytes.size());
  for (const Memory zeros : zeros_) ZeroTouchedPages(zeros);
}

}  // namespace fuzz
}  // namespace cmapsim
