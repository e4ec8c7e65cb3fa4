#include "sim/world/kernel/program.h"

#include <elf.h>
#include <fcntl.h>
#include <sys/mman.h>
#include <sys/prctl.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <cstddef>
#include <cstring>
#include <string_view>

#include "sim/world/kernel/calls/imports.h"
#include "sim/world/kernel/calls/memory.h"
#include "sim/world/kernel/calls/processes.h"
#include "sim/world/kernel/clock.h"
#include "sim/world/kernel/shortage.h"
#include "sim/world/kernel/syscall.h"

namespace cmapsim {
inline namespace kernel {
namespace {

constexpr uint64_t kProgram = 0x555555554000;
constexpr uint64_t kVdso = kProgram - (uint64_t{1} << 20);
constexpr uint64_t kStackEnd = 0x7ef000000000;
constexpr uint64_t kStackSize = uint64_t{8} << 20;
constexpr int kMostSegments = 32;
// AT_RANDOM, fixed so that runs repeat. The C library derives its stack guard from it.
constexpr std::array<uint64_t, 2> kRandomBytes = {0x5a17c3d2b4e69700, 0x1234567890abcdef};

bool stops_at_main = false;

[[noreturn]] void Fail(std::string_view what, const char* file) {
  Text<512> message("cmapsim: ");
  message << file << ": " << what << "\n";
  Syscall(SYS_write, STDERR_FILENO, message.c_str(), message.size());
  constexpr int kCannotExecute = 126;  // as in shells
  for (;;) Syscall(SYS_exit_group, kCannotExecute);
}

struct Mapped {
  Elf64_Ehdr header;
  std::array<Elf64_Phdr, kMostSegments> segments;
  uint64_t base;
  uint64_t end;
  uint64_t headers;  // where the program headers are
  Text<256> loader;
};

uint64_t PageOf(uint64_t address) { return address & ~(kPage - 1); }
uint64_t PagesTo(uint64_t address) { return PageOf(address + kPage - 1); }

void MapSegment(const Elf64_Phdr& segment, uint64_t base, int fd, const char* file) {
  const int protection = ((segment.p_flags & PF_R) != 0 ? PROT_READ : 0) |
                         ((segment.p_flags & PF_W) != 0 ? PROT_WRITE : 0) |
                         ((segment.p_flags & PF_X) != 0 ? PROT_EXEC : 0);
  const uint64_t begin = base + segment.p_vaddr;
  const uint64_t file_end = begin + segment.p_filesz;
  const uint64_t end = begin + segment.p_memsz;
  const uint64_t before = begin - PageOf(begin);
  uint64_t mapped = PageOf(begin);
  if (segment.p_filesz > 0) {
    const long result = Syscall(SYS_mmap, PageOf(begin), segment.p_filesz + before, protection,
                                MAP_PRIVATE | MAP_FIXED, fd, segment.p_offset - before);
    if (result == -ENOMEM) GiveUpIfShortOfMemory(segment.p_filesz);
    if (result < 0) Fail("cannot map the file into memory", file);
    mapped = PagesTo(file_end);
    // Clear the start of .bss, which shares a page with other bytes of the file.
    if (end > file_end && (protection & PROT_WRITE) != 0) {
      std::memset(reinterpret_cast<void*>(file_end), 0, mapped - file_end);
    }
  }
  if (PagesTo(end) > mapped) {
    const long result = Syscall(SYS_mmap, mapped, PagesTo(end) - mapped, protection,
                                MAP_PRIVATE | MAP_ANONYMOUS | MAP_FIXED, -1, 0);
    if (result == -ENOMEM) GiveUpIfShortOfMemory(PagesTo(end) - mapped);
  }
}

void MapFile(const char* file, uint64_t base, Mapped& mapped) {
  const auto fd = static_cast<int>(Syscall(SYS_open, file, O_RDONLY | O_CLOEXEC));
  Elf64_Ehdr& header = mapped.header;
  if (fd < 0 || Syscall(SYS_pread64, fd, &header, sizeof header, 0) != sizeof header ||
      header.e_machine != EM_X86_64 || header.e_phnum > kMostSegments) {
    Fail("not an x86-64 executable", file);
  }
  Syscall(SYS_pread64, fd, mapped.segments.data(), header.e_phnum * sizeof(Elf64_Phdr),
          header.e_phoff);
  mapped.base = header.e_type == ET_EXEC ? 0 : base;
  for (size_t i = 0; i < header.e_phnum; ++i) {
    const Elf64_Phdr& segment = mapped.segments[i];
    if (segment.p_type == PT_INTERP) {
      std::array<char, 256> name = {};
      Syscall(SYS_pread64, fd, name.data(), std::min(segment.p_filesz, name.size() - 1),
              segment.p_offset);
      mapped.loader = Text<256>(name.data());
    }
    if (segment.p_type != PT_LOAD) continue;
    MapSegment(segment, mapped.base, fd, file);
    mapped.end = std::max(mapped.end, mapped.base + segment.p_vaddr + segment.p_memsz);
    if (header.e_phoff >= segment.p_offset &&
        header.e_phoff < segment.p_offset + segment.p_filesz) {
      mapped.headers = mapped.base + segment.p_vaddr + header.e_phoff - segment.p_offset;
    }
  }
  Syscall(SYS_close, fd);
}

// The names of the symbols and libraries that a mapped program needs.
std::string_view DynamicNames(const Mapped& program) {
  uint64_t names = 0;
  uint64_t size = 0;
  for (size_t i = 0; i < program.header.e_phnum; ++i) {
    if (program.segments[i].p_type != PT_DYNAMIC) continue;
    const auto* entry =
        reinterpret_cast<const Elf64_Dyn*>(program.base + program.segments[i].p_vaddr);
    for (; entry->d_tag != DT_NULL; ++entry) {
      if (entry->d_tag == DT_STRTAB) names = program.base + entry->d_un.d_ptr;
      if (entry->d_tag == DT_STRSZ) size = entry->d_un.d_val;
    }
  }
  return {reinterpret_cast<const char*>(names), size};
}

// Preloads the library that counts calls, except with ThreadSanitizer, MemorySanitizer or cgo.
void ChoosePreloaded(const Mapped& program) {
  const std::string_view names = DynamicNames(program);
  const auto has = [&](std::string_view name) { return names.find(name) != names.npos; };
  if (has("__tsan_init") || has("__msan_init") || has("_cgo_topofstack")) return;
  // The library of a sanitizer that replaces malloc must be loaded first.
  for (const std::string_view library : {"libasan.so.", "liblsan.so."}) {
    if (const size_t at = names.find(library); at != names.npos)
      Preloaded() << names.data() + at << " ";
  }
  Preloaded() << "/proc/self/fd/" << static_cast<uint64_t>(kPreloadFd) << "\n";
}

// The size of the address range that the segments of an ELF file span.
uint64_t SizeOf(const char* file) {
  const long fd = Syscall(SYS_open, file, O_RDONLY | O_CLOEXEC);
  Elf64_Ehdr header = {};
  std::array<Elf64_Phdr, kMostSegments> segments = {};
  Syscall(SYS_pread64, fd, &header, sizeof header, 0);
  Syscall(SYS_pread64, fd, segments.data(), sizeof segments, header.e_phoff);
  Syscall(SYS_close, fd);
  uint64_t size = 0;
  for (size_t i = 0; i < std::min<size_t>(header.e_phnum, kMostSegments); ++i) {
    if (segments[i].p_type == PT_LOAD) {
      size = std::max(size, segments[i].p_vaddr + segments[i].p_memsz);
    }
  }
  return size;
}

// The stack of a new program, from its end downwards.
class Stack {
 public:
  Stack() {
    const long result =
        Syscall(SYS_mmap, kStackEnd - kStackSize, kStackSize, PROT_READ | PROT_WRITE,
                MAP_PRIVATE | MAP_ANONYMOUS | MAP_FIXED | MAP_NORESERVE, -1, 0);
    if (result == -ENOMEM) GiveUpIfShortOfMemory(kStackSize);
  }

  uint64_t Put(const void* bytes, size_t size) {
    top_ -= size;
    std::memcpy(reinterpret_cast<void*>(top_), bytes, size);
    return top_;
  }
  uint64_t Put(std::string_view text) {
    top_ -= text.size() + 1;  // fresh memory is zero, so the NUL is already there
    std::memcpy(reinterpret_cast<void*>(top_), text.data(), text.size());
    return top_;
  }
  // Space that the caller fills.
  uint64_t Take(size_t size) { return top_ -= size; }
  // Where the program's stack begins. It is the same place however long the paths above it are:
  // mkstemp and mkdtemp make their names of an address on the stack.
  uint64_t* Words(size_t count) {
    constexpr uint64_t kStep = 64 << 10;
    top_ = (top_ - count * sizeof(uint64_t)) / kStep * kStep;
    return reinterpret_cast<uint64_t*>(top_);
  }

 private:
  uint64_t top_ = kStackEnd - 64;
};

size_t SizeOf(char** texts) {
  size_t size = 0;
  for (; *texts != nullptr; ++texts) size += std::strlen(*texts) + 1;
  return size;
}

size_t Count(char** texts) {
  size_t count = 0;
  while (texts[count] != nullptr) ++count;
  return count;
}

// Where /proc/PID/cmdline and environ read, so that they follow a program that changes its title.
struct {
  uint64_t arguments = 0;
  uint64_t variables = 0;
  uint64_t end = 0;
  __u64* auxiliary = nullptr;  // by this vector a debugger finds the program and its libraries
  uint32_t auxiliary_size = 0;
} shown;

bool IsInheritedAuxvType(uint64_t type) {
  constexpr uint64_t kMinimalSignalStack = 51;
  return type == AT_HWCAP || type == AT_HWCAP2 || type == AT_PAGESZ || type == AT_CLKTCK ||
         type == AT_UID || type == AT_EUID || type == AT_GID || type == AT_EGID ||
         type == kMinimalSignalStack;
}

}  // namespace

Text<128>& Preloaded() {
  static Text<128> libraries;
  return libraries;
}

// Without privileges, PR_SET_MM sets only the whole map, and no single address.
bool PublishArgvAndEnvironment() {
  const auto heap = static_cast<uint64_t>(Syscall(SYS_brk, 0));
  const prctl_mm_map map = {.start_code = kKernelAddress,
                            .end_code = kKernelAddress + kPage,
                            .start_data = kKernelAddress,
                            .end_data = kKernelAddress,
                            .start_brk = heap,
                            .brk = heap,
                            .start_stack = reinterpret_cast<uint64_t>(&heap),
                            .arg_start = shown.arguments,
                            .arg_end = shown.variables,
                            .env_start = shown.variables,
                            .env_end = shown.end,
                            .auxv = shown.auxiliary,
                            .auxv_size = shown.auxiliary_size,
                            .exe_fd = ~0U};
  return Syscall(SYS_prctl, PR_SET_MM, PR_SET_MM_MAP, &map, sizeof map, 0) == 0;
}

bool StopsAtMain() { return stops_at_main; }

LoadedProgram LoadProgram(const ProgramStart& start) {
  static Mapped program;
  static Mapped loader;
  MapFile(start.file, kProgram, program);
  if (start.counted) ChoosePreloaded(program);
  stops_at_main = !start.counted || (Preloaded().size() > 0 && program.loader.size() > 0);
  uint64_t entry = program.base + program.header.e_entry;
  const uint64_t program_entry = entry;
  if (program.loader.size() > 0) {
    if (program.base != 0) NoteLoadedObject(program.base, program.end - program.base);
    MapFile(program.loader.c_str(), ReserveAddresses(SizeOf(program.loader.c_str())), loader);
    entry = loader.base + loader.header.e_entry;
  }

  Stack stack;
  const uint64_t name = stack.Put(start.name);
  // Programs that change their title rely on this order: arguments, then variables, without a gap.
  uint64_t text = stack.Take(SizeOf(start.arguments) + SizeOf(start.variables));
  shown = {text, text + SizeOf(start.arguments), name};
  PublishArgvAndEnvironment();
  const uint64_t random = stack.Put(kRandomBytes.data(), sizeof kRandomBytes);
  const uint64_t platform = stack.Put("x86_64");
  constexpr size_t kMostOthers = 64;
  uint64_t* const begin =
      stack.Words(Count(start.arguments) + Count(start.variables) + kMostOthers);
  uint64_t* word = begin;
  *word++ = Count(start.arguments);
  for (char** texts : {start.arguments, start.variables}) {
    for (; *texts != nullptr; ++texts) {
      const size_t size = std::strlen(*texts) + 1;
      std::memcpy(reinterpret_cast<void*>(text), *texts, size);
      *word++ = text;
      text += size;
    }
    *word++ = 0;
  }
  uint64_t* const auxiliary = word;
  const auto put = [&](uint64_t type, uint64_t value) {
    *word++ = type;
    *word++ = value;
  };
  for (const uint64_t* given = start.auxiliary; given[0] != AT_NULL; given += 2) {
    if (IsInheritedAuxvType(given[0])) put(given[0], given[1]);
    if (given[0] == AT_SYSINFO_EHDR) {
      put(AT_SYSINFO_EHDR, CopyVdso(reinterpret_cast<const char*>(given[1]), kVdso));
    }
  }
  put(AT_PHDR, program.headers);
  put(AT_PHENT, program.header.e_phentsize);
  put(AT_PHNUM, program.header.e_phnum);
  put(AT_BASE, loader.base);
  put(AT_FLAGS, 0);
  put(AT_ENTRY, program_entry);
  put(AT_SECURE, 0);
  put(AT_RANDOM, random);
  put(AT_EXECFN, name);
  put(AT_PLATFORM, platform);
  put(kIsCounted, start.counted ? 1 : 0);
  put(AT_NULL, 0);
  if (TheStops().request.is_for_debugger) {
    shown.auxiliary = reinterpret_cast<__u64*>(auxiliary);
    shown.auxiliary_size = static_cast<uint32_t>(word - auxiliary) * sizeof *word;
    PublishArgvAndEnvironment();
  }
  return {entry, reinterpret_cast<uint64_t>(begin)};
}

}  // namespace kernel
}  // namespace cmapsim
