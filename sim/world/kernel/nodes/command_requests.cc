// Records the requests with which a command changes its node's daemon.
#include <fcntl.h>

#include <algorithm>
#include <array>

#include "sim/world/kernel/files/resolve.h"
#include "sim/world/kernel/nodes/command_events.h"
#include "sim/world/kernel/scheduler.h"

namespace cmapsim {
inline namespace kernel {
namespace {

// The paths of this process's rings, without "header" or "data". An empty one is free.
std::array<std::array<char, 96>, 16> request_rings;

// Reads from a ring's file, and wraps around at its end. Returns false if the connection is gone.
bool ReadRing(std::string_view ring, std::string_view part, uint32_t word, void* to, long size) {
  Path scratch;
  const long fd =
      Syscall(SYS_open, FileName((Text<128>(ring) << part).c_str(), scratch), O_RDONLY | O_CLOEXEC);
  if (fd < 0) return false;
  const long got = Syscall(SYS_pread64, fd, to, size, word * sizeof word);
  if (got >= 0 && got < size) Syscall(SYS_pread64, fd, static_cast<char*>(to) + got, size - got, 0);
  Syscall(SYS_close, fd);
  return true;
}

bool RecordRequestIn(std::string_view ring) {
  struct {
    uint32_t written, read;
  } words = {};
  if (!ReadRing(ring, "header", 0, &words, sizeof words)) return false;
  struct {
    uint64_t chunk_head;
    alignas(8) uint32_t id;
    alignas(8) uint32_t size;
    alignas(8) uint16_t key_size;  // of a request of CMAP
    alignas(8) char key[256];
  } request = {};
  if (words.written == words.read || !ReadRing(ring, "data", words.read, &request, sizeof request))
    return true;
  const std::string_view key(request.key, std::min<size_t>(request.key_size, sizeof request.key));
  for (const auto& [name, id, effect] : kChangingRequests) {
    if (!ring.ends_with(name) || request.id != id) continue;
    if (effect != CommandEffect::kSetsKey) {
      RecordEffect(effect);
    } else if (IsKeyOfDaemon(key) && std::ranges::count(key, '\n') == 0) {
      RecordEffect(effect, key);
    }
  }
  return true;
}

}  // namespace

void WatchRequestsIn(std::string_view path) {
  constexpr std::string_view kHeader = "header";
  if (!Me().command.exists || !path.starts_with(kRingPrefix)) return;
  if (!path.ends_with(kHeader)) return;
  path.remove_suffix(kHeader.size());
  const auto is_its = [&](const ChangingRequest& one) { return path.ends_with(one.ring); };
  if (std::ranges::none_of(kChangingRequests, is_its)) return;
  auto& free = *std::ranges::min_element(request_rings, {}, [](auto& ring) { return ring[0]; });
  free[path.copy(free.data(), free.size() - 1)] = '\0';
}

void RecordRequests() {
  if (!Me().command.exists) return;
  for (auto& ring : request_rings) {
    if (ring[0] != '\0' && !RecordRequestIn(ring.data())) ring[0] = '\0';
  }
}

}  // namespace kernel
}  // namespace cmapsim
