#include "sim/program/snapshot/ring_spare.h"

#include <sys/mman.h>

#include <cstring>

#include "sim/host/calls/real_calls.h"
#include "sim/host/files/descriptors.h"
#include "sim/host/service/ring_pool.h"
#include "sim/wire/ring.h"

namespace cmapsim::inline program {
namespace {

RingBlock* g_spare = nullptr;
int g_spare_memory = -1;

}  // namespace

void KeepSpareRings() {
  constexpr uint32_t kUsual = 1 << 20;  // ring size of libcmap's connections
  g_spare_rings = g_spare = new RingBlock(wire::RingDataSize(kUsual), &g_spare_memory);
  g_spare_memory = Descriptors::Hide(g_spare_memory);
}

// Clears only pages that were ever written through any mapping. The kernel finds them (SEEK_DATA).
void EmptySpareRings() {
  constexpr int64_t kPageSize = 4096;
  if (g_spare == nullptr) return;
  const RingBlock::View& client = g_spare->client;
  if (mprotect(client.header(0), client.size(), PROT_READ | PROT_WRITE) != 0) return;  // unmapped
  const size_t size = g_spare->data_size();
  const off_t headers = static_cast<off_t>(kRingCount * kRingHeaderMapping);
  for (off_t at = 0; (at = Real().lseek(g_spare_memory, at, SEEK_DATA)) >= 0;) {
    const off_t end = Real().lseek(g_spare_memory, at, SEEK_HOLE);
    for (; at < end; at += kPageSize) {
      char* const page = at < headers ? client.header(0) + at
                                      : client.data(static_cast<int>((at - headers) / size)) +
                                            (at - headers) % size;
      std::memset(page, 0, kPageSize);
    }
  }
}

}  // namespace cmapsim::program
