#include "sim/host/memory/target_memory.h"

#include <link.h>
#include <sys/mman.h>

#include <algorithm>
#include <csignal>
#include <cstdint>
#include <cstring>

#include "sim/host/calls/real_calls.h"
#include "sim/host/memory/stack_memory.h"

extern "C" void* __tls_get_addr(void* local);

namespace cmapsim {
inline namespace host {
namespace {

constexpr size_t kPage = 4096;
constexpr size_t kMostWritten = 1024;

// The target's files that have thread_local variables: number and size.
std::vector<std::pair<size_t, size_t>> g_local_modules;

char* PageOf(const void* address) {
  return reinterpret_cast<char*>(reinterpret_cast<uintptr_t>(address) & ~(kPage - 1));
}

// Notes a write to a watched page, and lets it go on. Any other fault is a crash of the target, and
// kills the worker.
void OnFault(int signal, siginfo_t* info, void*) {
  if (g_target_memory != nullptr && info->si_code == SEGV_ACCERR &&
      g_target_memory->OnWrite(info->si_addr))
    return;
  Real().signal(signal, SIG_DFL);  // the real call, even while client code runs
}

struct Range {
  char* begin;
  char* end;
};

void CollectRanges(const struct dl_phdr_info& info, std::vector<Range>& out) {
  char* base = reinterpret_cast<char*>(info.dlpi_addr);
  Range relro = {nullptr, nullptr};
  for (int i = 0; i < info.dlpi_phnum; ++i) {
    const ElfW(Phdr)& p = info.dlpi_phdr[i];
    if (p.p_type == PT_GNU_RELRO) relro = {base + p.p_vaddr, base + p.p_vaddr + p.p_memsz};
  }
  for (int i = 0; i < info.dlpi_phnum; ++i) {
    const ElfW(Phdr)& p = info.dlpi_phdr[i];
    if (p.p_type != PT_LOAD || (p.p_flags & PF_W) == 0) continue;
    Range range = {PageOf(base + p.p_vaddr), PageOf(base + p.p_vaddr + p.p_memsz + kPage - 1)};
    // Skip the start of the segment, which the dynamic linker makes read-only after relocation.
    if (relro.begin != nullptr && PageOf(relro.begin) <= range.begin) {
      range.begin = std::max(range.begin, PageOf(relro.end));
    }
    if (range.begin < range.end) out.push_back(range);
  }
}

// The dynamic linker's address of a thread_local variable (tls_index).
struct Local {
  size_t module;
  size_t offset;
};

void CollectLocals(const struct dl_phdr_info& info) {
  if (info.dlpi_tls_modid == 0) return;
  for (int i = 0; i < info.dlpi_phnum; ++i) {
    const ElfW(Phdr)& p = info.dlpi_phdr[i];
    if (p.p_type == PT_TLS) g_local_modules.emplace_back(info.dlpi_tls_modid, p.p_memsz);
  }
}

}  // namespace

std::span<const char> LoadedSegmentAt(const void* address) {
  struct Search {
    uintptr_t address;
    std::span<const char> found;
  } search = {reinterpret_cast<uintptr_t>(address), {}};
  dl_iterate_phdr(
      [](dl_phdr_info* file, size_t, void* data) {
        Search& s = *static_cast<Search*>(data);
        for (const ElfW(Phdr) & segment : std::span(file->dlpi_phdr, file->dlpi_phnum)) {
          const uintptr_t begin = file->dlpi_addr + segment.p_vaddr;
          if (segment.p_type == PT_LOAD && s.address - begin < segment.p_memsz)
            s.found = {reinterpret_cast<const char*>(begin), segment.p_memsz};
        }
        return s.found.empty() ? 0 : 1;
      },
      &search);
  return search.found;
}

void TouchTargetLocals() {
  for (const auto& [module, size] : g_local_modules) {
    Local local = {module, 0};
    __tls_get_addr(&local);
  }
}

TargetLocals::TargetLocals() {
  for (const auto& [module, size] : g_local_modules) {
    Local local = {module, 0};
    char* const begin = static_cast<char*>(__tls_get_addr(&local));
    blocks_.push_back({begin, std::string(begin, size)});
  }
}

void TargetLocals::Restore() const {
  for (const Block& block : blocks_) {
    std::memcpy(block.begin, block.content.data(), block.content.size());
  }
}

TargetMemory::TargetMemory() {
  g_target_memory = this;
  static char stack[65536];
  stack_t alternative = {};
  alternative.ss_sp = stack;
  alternative.ss_size = sizeof stack;
  sigaltstack(&alternative, nullptr);
  struct sigaction action = {};
  action.sa_sigaction = OnFault;
  action.sa_flags = SA_SIGINFO | SA_ONSTACK;
  sigaction(SIGSEGV, &action, nullptr);
}

TargetMemory::~TargetMemory() { g_target_memory = nullptr; }

void TargetMemory::Watch(const std::vector<std::string>& files) {
  struct Search {
    const std::vector<std::string>& files;
    std::vector<Range> ranges;
  } search{files, {}};
  dl_iterate_phdr(
      [](struct dl_phdr_info* info, size_t, void* data) {
        auto& s = *static_cast<Search*>(data);
        if (std::ranges::count(s.files, info->dlpi_name) == 0) return 0;
        CollectRanges(*info, s.ranges);
        CollectLocals(*info);
        return 0;
      },
      &search);
  for (const Range& range : search.ranges) {
    const auto size = static_cast<size_t>(range.end - range.begin);
    segments_.push_back({range.begin, size, std::vector<bool>(size / kPage)});
    mprotect(range.begin, size, PROT_READ);
  }
  written_.reserve(kMostWritten);
  locals_ = TargetLocals();
}

bool TargetMemory::OnWrite(const void* address) {
  if (arena_.OnWrite(address)) return true;
  if (StackMemory* const stack = StackOf(address); stack != nullptr && stack->OnWrite(address)) {
    return true;
  }
  const char* at = static_cast<const char*>(address);
  for (Segment& s : segments_) {
    if (at < s.begin || at >= s.begin + s.size) continue;
    const size_t page = static_cast<size_t>(at - s.begin) / kPage;
    if (s.writable[page] || written_.size() == written_.capacity()) return false;
    s.writable[page] = true;
    char* begin = s.begin + page * kPage;
    Page& kept = written_.emplace_back();
    kept.at = begin;
    std::memcpy(kept.content.data(), begin, kPage);
    return mprotect(begin, kPage, PROT_READ | PROT_WRITE) == 0;
  }
  return false;
}

void TargetMemory::Restore() {
  for (const Page& page : written_) std::memcpy(page.at, page.content.data(), kPage);
  locals_.Restore();
  arena_.Reset();
}

}  // namespace host
}  // namespace cmapsim
