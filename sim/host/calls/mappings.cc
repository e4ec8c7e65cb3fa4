// Maps the service's files. The rings are mapped already, so libqb's own pattern costs no system
// call (ring_pool.h).
#include <sys/syscall.h>

#include <algorithm>

#include "sim/host/calls/carry_out.h"
#include "sim/host/idle/open_files.h"
#include "sim/injection/call_lines.h"

namespace cmapsim {
inline namespace host {
namespace {

constexpr unsigned kRingFiles = 0x3f;  // headers and data

unsigned Bit(int kind) { return 1U << kind; }

ssize_t Address(void* p) { return static_cast<ssize_t>(reinterpret_cast<uintptr_t>(p)); }

// Makes a real mapping, and notes it so that the run's end unmaps it.
ssize_t MapReal(VirtualHost& host, void* address, size_t size, int protection, int flags, int fd,
                off_t offset) {
  void* p = Real().mmap(address, size, protection, flags, fd, offset);
  if (p == MAP_FAILED) return -errno;
  if ((flags & MAP_FIXED) == 0) host.client_mappings().push_back({static_cast<char*>(p), size});
  return Address(p);
}

// Maps shared memory a second time, for a mapping that does not follow libqb's pattern.
ssize_t DuplicateSharedMapping(VirtualHost& host, char* memory, char* address, size_t size,
                               int protection, int flags) {
  const bool fixed = (flags & MAP_FIXED) != 0;
  // With an old size of 0, mremap(2) maps the same pages again and keeps the old mapping.
  void* const made = fixed ? mremap(memory, 0, size, MREMAP_MAYMOVE | MREMAP_FIXED, address)
                           : mremap(memory, 0, size, MREMAP_MAYMOVE);
  if (made == MAP_FAILED || mprotect(made, size, protection) != 0) return -errno;
  if (!fixed) host.client_mappings().push_back({static_cast<char*>(made), size});
  return Address(made);
}

// libqb reserves address space for both copies of a ring's data before it maps them. Returns the
// place where both copies are already mapped.
ssize_t FindMappedRing(VirtualHost& host, size_t size) {
  VirtualService& service = host.service();
  for (int i = service.connection_count() - 1; i >= 0; --i) {
    VirtualConnection& c = service.connection(i);
    if (c.block == nullptr || size != 2 * c.block->data_size()) continue;
    if (c.opener != host.tasks().current().number) continue;
    for (int ring = 0; ring < kRingCount; ++ring) {
      const int kind = static_cast<int>(FileKind::kData) + ring;
      if ((c.open & Bit(kind)) != 0 && (c.mapped & Bit(kind)) == 0)
        return Address(c.block->client.data(ring));
    }
  }
  return 0;
}

ssize_t MapFile(VirtualHost& host, VirtualConnection& c, int kind, char* address, size_t size,
                int protection, int flags, size_t offset) {
  if (kind == static_cast<int>(FileKind::kControl)) {
    c.mapped |= Bit(kind);
    return Address(c.control);
  }
  const int ring = kind % 3;
  const bool header = kind < 3;
  char* ours = header ? c.block->client.header(ring) : c.block->client.data(ring);
  const size_t most = header ? kRingHeaderMapping : c.block->data_size();
  const bool follows = offset == 0 && size <= most;
  const bool second_copy = !header && address == ours + c.block->data_size();
  if (follows && (flags & MAP_FIXED) != 0 && (address == ours || second_copy)) {
    c.mapped |= Bit(kind);
    return Address(address);
  }
  if (follows && (flags & MAP_FIXED) == 0 && (c.mapped & Bit(kind)) == 0) {
    c.mapped |= Bit(kind);
    return Address(ours);
  }
  const auto& service = c.block->server;
  char* const theirs = header ? service.header(ring) : service.data(ring);
  return DuplicateSharedMapping(host, theirs + offset, address, size, protection, flags);
}

ssize_t MapMemory(VirtualHost& host, void* address, size_t size, int protection, int flags, int fd,
                  off_t offset) {
  if (fd < 0 || (host.runs_process() && (flags & MAP_ANONYMOUS) != 0)) {
    if (protection == PROT_NONE && address == nullptr) {
      if (const ssize_t reserved = FindMappedRing(host, size)) return reserved;
    }
    return MapReal(host, address, size, protection, flags, -1, 0);
  }
  RequireExactDescriptor(host, fd, "mmap");
  if (host.has_idle_machine()) PrepareForMapping(host, fd);
  if (auto* const plain = host.descriptors().FindAs<PlainFile>(fd)) {
    if (plain->IsOnlyPath()) return -EBADF;
    const bool writes = (flags & MAP_SHARED) != 0 && (protection & PROT_WRITE) != 0;
    if (!plain->MayRead() || (writes && !plain->MayWrite())) return -EACCES;
    const ssize_t made = plain->Map(address, size, protection, flags, offset);
    if (made >= 0) host.descriptors().HoldForMapping(reinterpret_cast<char*>(made), *plain);
    if (made >= 0 && (flags & MAP_FIXED) == 0)
      host.client_mappings().push_back({reinterpret_cast<char*>(made), size});
    return made;
  }
  if (!Descriptors::IsVirtual(fd) && host.descriptors().Find(fd) == nullptr) {
    if (host.code() == ClientCode::kFuzzTarget)
      RequireHarmless(host, {SYS_mmap, {0, 0, protection, flags, fd}});
    return MapReal(host, address, size, protection, flags, fd, offset);
  }
  VirtualFile* const file = host.descriptors().Find(fd);
  if (file == nullptr) return -EBADF;
  const auto* const of_service = file->As<ServiceFile>();
  if (of_service == nullptr) return -ENODEV;
  return MapFile(host, of_service->entry().connection(), of_service->entry().kind(),
                 static_cast<char*>(address), size, protection, flags, static_cast<size_t>(offset));
}

}  // namespace

int Unmap(VirtualHost& host, void* address, size_t size) {
  char* p = static_cast<char*>(address);
  VirtualService& service = host.service();
  if (const int index = service.FindControl(address); index >= 0) {
    service.connection(index).mapped &= ~Bit(static_cast<int>(FileKind::kControl));
    return 0;
  }
  if (const RingBlock* const block = service.rings().Find(p)) {
    VirtualConnection& c = service.connection(block->connection);
    for (int ring = 0; ring < kRingCount; ++ring) {
      if (p == c.block->client.header(ring)) c.mapped &= ~Bit(ring);
      if (p == c.block->client.data(ring) && size >= c.block->data_size())
        c.mapped &= ~Bit(3 + ring);
    }
    if ((c.mapped & kRingFiles) == 0) service.rings().MarkUnmapped(c.block);
    return 0;
  }
  auto& mappings = host.client_mappings();
  const auto at = std::ranges::find(mappings, p, &VirtualHost::Mapping::begin);
  if (at == mappings.end() || size >= at->size) host.descriptors().ReleaseMapping(p, size);
  if (at != mappings.end() && size >= at->size) mappings.erase(at);
  return Real().munmap(address, size) == 0 ? 0 : -errno;
}

}  // namespace host
}  // namespace cmapsim

using namespace cmapsim;  // NOLINT(google-build-using-namespace): the C library's names follow

extern "C" {

void* mmap(void* address, size_t size, int protection, int flags, int fd, off_t offset) noexcept {
  if (!InClient()) return Real().mmap(address, size, protection, flags, fd, offset);
  HostCall call(LibcCall::mmap);
  const int64_t result = call.RunUnlessFaultInjected(
      [&] { return MapMemory(call.host, address, size, protection, flags, fd, offset); });
  TraceMapping(call.host.lines().Line("mmap"), fd, size, result < 0);
  return reinterpret_cast<void*>(call.Leave(result));  // MAP_FAILED is -1
}

}  // extern "C"
