#include "sim/world/kernel_image.h"

#include <elf.h>
#include <fcntl.h>
#include <sys/auxv.h>
#include <sys/mman.h>
#include <unistd.h>

#include <array>
#include <cstdint>

// The interface through which gdb learns of code that the dynamic linker has not loaded ("JIT
// Compilation Interface" in its manual). The names are exported, because installed files have no
// other symbols, and weak, because a program may have the interface too.
// NOLINTBEGIN(bugprone-reserved-identifier): gdb chooses the names
extern "C" {
struct CmapsimJitEntry {
  CmapsimJitEntry* next;
  CmapsimJitEntry* previous;
  const void* file;
  uint64_t size;
};
struct CmapsimJitDescriptor {
  uint32_t version;
  uint32_t action;
  CmapsimJitEntry* relevant;
  CmapsimJitEntry* first;
};
[[gnu::weak]] CmapsimJitDescriptor __jit_debug_descriptor = {1, 0, nullptr, nullptr};
// gdb has a breakpoint here.
[[gnu::weak, gnu::noinline]] void __jit_debug_register_code() { asm volatile("" ::: "memory"); }
}
// NOLINTEND(bugprone-reserved-identifier)

namespace cmapsim {
inline namespace world {
namespace {

VisitFunction kernel_entry = nullptr;

constexpr uint64_t kPageSize = 4096;

uint64_t PageOf(uint64_t address) { return address & ~(kPageSize - 1); }

bool MapSegment(int fd, const Elf64_Phdr& segment) {
  auto* const begin = reinterpret_cast<char*>(PageOf(segment.p_vaddr));
  const size_t before = segment.p_vaddr - PageOf(segment.p_vaddr);
  const bool writes = (segment.p_flags & PF_W) != 0;
  constexpr int kFlags = MAP_PRIVATE | MAP_FIXED_NOREPLACE;
  if (!writes) {
    return mmap(begin, before + segment.p_memsz, PROT_READ | PROT_EXEC, kFlags, fd,
                static_cast<off_t>(segment.p_offset - before)) == begin;
  }
  return mmap(begin, before + segment.p_memsz, PROT_READ | PROT_WRITE, kFlags | MAP_ANONYMOUS, -1,
              0) == begin &&
         pread(fd, begin + before, segment.p_filesz, static_cast<off_t>(segment.p_offset)) ==
             static_cast<ssize_t>(segment.p_filesz);
}

// A debugger needs the kernel's unwind tables to find the frames of a thread that waits.
void ShowKernelToDebugger(int fd) {
  constexpr uint32_t kRegister = 1;
  static CmapsimJitEntry entry;
  const auto size = static_cast<size_t>(lseek(fd, 0, SEEK_END));
  const void* const file = mmap(nullptr, size, PROT_READ, MAP_PRIVATE, fd, 0);
  if (file == MAP_FAILED) return;
  CmapsimJitDescriptor& all = __jit_debug_descriptor;
  entry = {.next = all.first, .previous = nullptr, .file = file, .size = size};
  if (all.first != nullptr) all.first->previous = &entry;
  all.first = all.relevant = &entry;
  all.action = kRegister;
  __jit_debug_register_code();
}

}  // namespace

ErrorOr<void> MapKernel(const std::string& path) {
  if (kernel_entry != nullptr) return {};
  struct {
    Elf64_Ehdr header;
    std::array<Elf64_Phdr, 16> segments;
  } file = {};
  const int fd = open(path.c_str(), O_RDONLY | O_CLOEXEC);
  bool mapped = fd >= 0 && read(fd, &file, sizeof file) == sizeof file &&
                file.header.e_phnum <= file.segments.size();
  for (size_t i = 0; mapped && i < file.header.e_phnum; ++i) {
    mapped = file.segments[i].p_type != PT_LOAD || MapSegment(fd, file.segments[i]);
  }
  const auto error = SystemError("cannot map " + path);
  if (mapped) ShowKernelToDebugger(fd);
  close(fd);
  if (!mapped) return error;
  kernel_entry = reinterpret_cast<VisitFunction>(file.header.e_entry);
  return {};
}

long CallKernelForAdoption(Visit visit) {
  return kernel_entry(visit, reinterpret_cast<const char*>(getauxval(AT_SYSINFO_EHDR)));
}

}  // namespace world
}  // namespace cmapsim
