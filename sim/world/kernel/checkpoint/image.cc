#include "sim/world/kernel/checkpoint/image.h"

#include <fcntl.h>
#include <sys/mman.h>

#include <utility>

#include "sim/world/kernel/scheduler.h"
#include "sim/world/kernel/syscall.h"

namespace cmapsim {
inline namespace kernel {
namespace {

constexpr uint64_t kImageAt = (kWorldSize + kPage - 1) & ~(kPage - 1);

void MapTables(int sharing, int fd) {
  Must(Syscall(SYS_mmap, kImageAddress, sizeof(Image), PROT_READ | PROT_WRITE,
               sharing | MAP_FIXED | MAP_NORESERVE, fd, kImageAt),
       "mmap");
}

// Whether two full extents are equal, and so are saved once. knet fills 32 MB with one pattern.
bool AreEqualExtents(const Extent& one, const Extent& other, uint64_t shift) {
  if (one.size != kLargestExtent || other.size != kLargestExtent) return false;
  const auto* const words = reinterpret_cast<const uint64_t*>(one.place + shift);
  const auto* const others = reinterpret_cast<const uint64_t*>(other.place + shift);
  uint64_t bits = 0;
  for (size_t i = 0; i < kLargestExtent / sizeof bits; ++i) bits |= words[i] ^ others[i];
  return bits == 0;
}

}  // namespace

void Refuse(std::string_view obstacle) {
  if (TheCheckpoint().obstacle.empty()) TheCheckpoint().obstacle = obstacle;
  EndWorld(WorldEnd::kCheckpoint, 0);
}

long Must(long result, std::string_view call) {
  if (result >= 0) return result;
  Text<128> obstacle(call);
  Refuse((obstacle << " failed with errno " << static_cast<uint64_t>(-result)).view());
}

void MakeImage() {
  Must(Syscall(SYS_ftruncate, kMemoryFd, kImageAt + sizeof(Image)), "ftruncate");
  MapImage();
  TheImage().directory = TheConfig().directory;
  TheImage().end = kImageAt + sizeof(Image);
  TheImage().first_spare = kMemoryFd + 1;
}

void MapImage() { MapTables(MAP_SHARED, kMemoryFd); }

void MapImageToRestore() {
  MapTables(MAP_PRIVATE, kCheckpointFd);
  Image& image = TheImage();
  image.fd = static_cast<int>(
      Must(Syscall(SYS_fcntl, kCheckpointFd, F_DUPFD, image.first_spare), "fcntl"));
  RenameWorld(image.names.All());
}

void UnmapImage() { Syscall(SYS_munmap, kImageAddress, sizeof(Image)); }

char* AddName(std::string_view name) {
  auto& names = TheImage().names;
  const size_t first = names.size;
  for (const char c : name) names.Add() = c;
  names.Add();
  return &names.rows[first];
}

void RenameWorld(std::span<char> names) {
  // Match only the random suffix of "/cmapsim-AbCdEf": abstract socket names have only that part.
  const auto random_part = [](std::string_view directory) {
    return directory.substr(directory.rfind('-'));
  };
  const std::string_view before = random_part(TheImage().directory.view());
  const std::string_view text(names.data(), names.size());
  for (size_t at = 0; (at = text.find(before, at)) != text.npos; at += before.size()) {
    random_part(TheConfig().directory.view()).copy(&names[at], before.size());
  }
}

void AddPage(size_t first, uint64_t place) {
  auto& extents = TheImage().extents;
  const std::span<Extent> own = extents.From(first);
  if (!own.empty() && own.back().place + own.back().size == place &&
      own.back().size < kLargestExtent) {
    own.back().size += kPage;
  } else {
    extents.Add() = {place, kPage, 0};
  }
}

std::span<Extent> FinishExtents(size_t first, uint64_t shift) {
  Image& image = TheImage();
  const Extent* before = nullptr;
  for (Extent& extent : image.extents.From(first)) {
    if (const Extent* const last = std::exchange(before, &extent);
        last != nullptr && AreEqualExtents(*last, extent, shift)) {
      extent.at = last->at;
      continue;
    }
    extent.at = image.end;
    image.end += extent.size;
    if (image.end - kImageAt - sizeof(Image) > kLargestCheckpoint) Refuse("the world is too large");
    const long written =
        Syscall(SYS_pwrite64, kMemoryFd, extent.place + shift, extent.size, extent.at);
    if (written != static_cast<long>(extent.size)) Refuse("there is no space for the checkpoint");
  }
  return image.extents.From(first);
}

void ReadExtent(const Extent& extent, uint64_t address) {
  // MADV_POPULATE_WRITE is quicker than a fault for each page. Before Linux 5.14 it just fails.
  constexpr int kPopulateWrite = 23;
  Syscall(SYS_madvise, address, extent.size, kPopulateWrite);
  const long got = Syscall(SYS_pread64, TheImage().fd, address, extent.size, extent.at);
  if (got != static_cast<long>(extent.size)) Refuse("the checkpoint cannot be read");
}

bool IsZeroPage(uint64_t address) {
  const auto* const words = reinterpret_cast<const uint64_t*>(address);
  constexpr size_t kAtOnce = 16;
  for (size_t i = 0; i < kPage / sizeof *words; i += kAtOnce) {
    uint64_t bits = 0;
    for (size_t j = i; j < i + kAtOnce; ++j) bits |= words[j];
    if (bits != 0) return false;
  }
  return true;
}

std::string_view ReadIntoScratch(const char* path) {
  auto& scratch = TheImage().scratch;
  const long fd = Must(Syscall(SYS_open, path, O_RDONLY | O_CLOEXEC), "opening a file in /proc");
  size_t size = 0;
  while (const long more =
             Must(Syscall(SYS_read, fd, scratch.data() + size, scratch.size() - size), "read")) {
    size += static_cast<size_t>(more);
  }
  Syscall(SYS_close, fd);
  if (size == scratch.size()) Refuse("the world is too large");
  return {scratch.data(), size};
}

}  // namespace kernel
}  // namespace cmapsim
