#include "sim/program/snapshot/rewind.h"

#include <fcntl.h>
#include <sys/mman.h>
#include <sys/syscall.h>
#include <ucontext.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <csignal>
#include <cstdint>
#include <cstdlib>
#include <cstring>
#include <span>

#include "sim/host/calls/real_calls.h"
#include "sim/host/files/descriptors.h"
#include "sim/host/machine/virtual_host.h"
#include "sim/program/snapshot/kernel_state.h"
#include "sim/program/snapshot/mappings.h"

namespace cmapsim::inline program {
namespace {

constexpr size_t kPage = 4096;
constexpr size_t kMostPages = 8192;  // 32 MiB; comparing more takes longer than a fork
constexpr size_t kMostFiles = 32;

struct File {
  int number;
  int flags;
  int kept;  // a hidden duplicate, which client code cannot reach
};

struct Range {
  unsigned first;
  unsigned last;
};

// The saved state. It is in shared memory, because going back restores only private memory.
struct Mark {
  ucontext_t begin;
  ucontext_t other;  // save or restore
  alignas(16) std::array<char, 256 << 10> stack;
  bool (*wait)();
  pid_t process;
  uintptr_t heap_end;
  KernelState state;
  uint64_t signals;  // bit N: the program has an action for signal N
  std::array<File, kMostFiles> files;
  size_t file_count;
  std::array<Range, kMostFiles + 2> unused;  // descriptors that were free
  size_t unused_count;
  int maps;   // /proc/self/maps
  int pages;  // /proc/self/pagemap
  int load;   // /proc/loadavg
  MappingList mappings;
  MappingList now;
  std::array<uint64_t, kMostPages> entries;  // of the page map
  std::array<bool, kMostPages> saved;        // by page: whether `contents` has it
  bool unlocked;  // the program has made memory writable that is not saved
  alignas(kPage) std::array<char, kMostPages * kPage> contents;
};

Mark* g_mark = nullptr;

// Returns the id of the newest process or thread in this namespace: the fifth word of
// /proc/loadavg.
int LastNumber(int fd) {
  char text[128] = {};
  if (pread(fd, text, sizeof text - 1, 0) <= 0) return -1;
  const char* const last = std::strrchr(text, ' ');
  return last == nullptr ? -1 : std::atoi(last);
}

bool IsSaved(const Mapping& mapping) { return mapping.writable() && !mapping.shared(); }

struct PageRange {
  uintptr_t begin;
  uintptr_t end;
};

// Reads the page map of the first of these mappings, and of those that follow closely, because a
// system call costs as much as many entries.
PageRange ReadEntries(Mark& mark, std::span<const Mapping> mappings) {
  constexpr size_t kGap = 128 * kPage;
  PageRange range = {mappings.front().begin, mappings.front().end};
  for (const Mapping& next : mappings.subspan(1)) {
    if (next.begin > range.end + kGap || next.end > range.begin + kMostPages * kPage) break;
    if (IsSaved(next)) range.end = next.end;
  }
  const auto size = static_cast<ssize_t>((range.end - range.begin) / kPage * sizeof(uint64_t));
  const auto from = static_cast<off_t>(range.begin / kPage * sizeof(uint64_t));
  if (pread(mark.pages, mark.entries.data(), static_cast<size_t>(size), from) != size) {
    Real()._exit(0);
  }
  return range;
}

// Calls `visit` for each private writable page with its index, its address, its mapping, and
// whether it has a content of its own. If not, it has the file's content, or zeros without a file.
template <typename Visit>
void ForEachPage(Mark& mark, Visit visit) {
  constexpr uint64_t kPresent = 1ULL << 63;
  constexpr uint64_t kSwappedOut = 1ULL << 62;
  constexpr uint64_t kOfFile = 1ULL << 61;  // nobody has written it
  const std::span<const Mapping> all = mark.mappings.all();
  size_t number = 0;
  PageRange read = {};
  for (size_t at = 0; at < all.size(); ++at) {
    const Mapping& mapping = all[at];
    if (!IsSaved(mapping)) continue;
    if (mapping.end > read.end) read = ReadEntries(mark, all.subspan(at));
    const uint64_t* entry = &mark.entries[(mapping.begin - read.begin) / kPage];
    for (uintptr_t page = mapping.begin; page < mapping.end; page += kPage, ++number, ++entry) {
      const bool own = (*entry & kSwappedOut) != 0 || (*entry & (kPresent | kOfFile)) == kPresent;
      visit(number, reinterpret_cast<char*>(page), mapping, own);
    }
  }
}

void Save() {
  Mark& mark = *g_mark;
  ForEachPage(mark, [&mark](size_t number, const char* at, const Mapping& /*mapping*/, bool own) {
    mark.saved[number] = own;
    if (own) std::memcpy(&mark.contents[number * kPage], at, kPage);
  });
  setcontext(&mark.begin);
}

bool IsZero(const char* page) {
  return page[0] == 0 && std::memcmp(page, page + 1, kPage - 1) == 0;
}

void RestoreMemory(Mark& mark) {
  ForEachPage(mark, [&mark](size_t number, char* at, const Mapping& mapping, bool own) {
    char* const before = &mark.contents[number * kPage];
    if (!own && !mark.saved[number]) return;
    if (mark.saved[number]) {
      if (!own || std::memcmp(at, before, kPage) != 0) std::memcpy(at, before, kPage);
    } else if (mapping.inode == 0) {
      if (!IsZero(at)) std::memset(at, 0, kPage);
    } else {
      // The file has the content from before the first write. Later runs find it saved, because
      // each new page costs more than a copy.
      madvise(at, kPage, MADV_DONTNEED);
      std::memcpy(before, at, kPage);
      std::memcpy(at, before, kPage);
      mark.saved[number] = true;
    }
  });
}

void RestoreFiles(const Mark& mark) {
  for (const Range& range : std::span(mark.unused.data(), mark.unused_count)) {
    Real().close_range(range.first, range.last, 0);
  }
  for (const File& file : std::span(mark.files.data(), mark.file_count)) {
    Real().dup3(file.kept, file.number, (file.flags & FD_CLOEXEC) != 0 ? O_CLOEXEC : 0);
  }
}

// Returns false if a mapping is gone.
bool RestoreMappings(Mark& mark) {
  syscall(SYS_brk, mark.heap_end);
  return mark.now.Read(mark.maps) &&
         ForEachAdded(mark.mappings, mark.now, [](uintptr_t begin, uintptr_t end) {
           syscall(SYS_munmap, begin, end - begin);
         });
}

void Restore() {
  Mark& mark = *g_mark;
  RestoreFiles(mark);
  munlockall();
  if (!RestoreMappings(mark)) Real()._exit(0);
  RestoreMemory(mark);
  RestoreSignals(mark.signals);
  if (!mark.wait()) Real()._exit(0);
  setcontext(&mark.begin);
}

void GoOnOtherStack(void (*function)()) {
  ucontext_t& other = g_mark->other;
  getcontext(&other);
  other.uc_stack.ss_sp = g_mark->stack.data();
  other.uc_stack.ss_size = g_mark->stack.size();
  other.uc_link = nullptr;
  makecontext(&other, function, 0);
}

int OpenHidden(const char* path) {
  return Descriptors::Hide(Real().open(path, O_RDONLY | O_CLOEXEC));
}

// Keeps a duplicate of each open descriptor, except the reserved ones of the virtual host.
bool KeepFiles(Mark& mark) {
  std::array<int, kMostFiles> open;
  size_t count = 0;
  const auto reserved = [](int fd) {
    return fd >= Descriptors::kFirst && fd < Descriptors::kFirst + Descriptors::kReserved;
  };
  DIR* const folder = Real().opendir("/proc/self/fd");
  if (folder == nullptr) return false;
  while (const dirent* const entry = Real().readdir(folder)) {
    const int fd = std::atoi(entry->d_name);
    if (entry->d_name[0] == '.' || reserved(fd) || fd == Real().dirfd(folder)) continue;
    if (count == open.size()) break;
    open[count++] = fd;
  }
  Real().closedir(folder);
  if (count == open.size()) return false;
  for (const int fd : std::span(open.data(), count)) {
    if (Descriptors::IsHidden(fd)) continue;
    const int flags = Real().fcntl(fd, F_GETFD);
    const int kept = Descriptors::Hide(Real().fcntl(fd, F_DUPFD_CLOEXEC, 0));
    if (kept < 0) return false;
    mark.files[mark.file_count++] = {fd, flags, kept};
  }
  return true;
}

// Finds the ranges of numbers that are not open.
void FindUnused(Mark& mark) {
  unsigned next = 0;
  const auto skip = [&](unsigned first, unsigned last) {
    if (first > next) mark.unused[mark.unused_count++] = {next, first - 1};
    next = last + 1;
  };
  std::array<unsigned, 2 * kMostFiles + 1> open;
  size_t count = 0;
  for (const File& file : std::span(mark.files.data(), mark.file_count)) {
    open[count++] = static_cast<unsigned>(file.number);
  }
  for (const int fd : Descriptors::AllHidden()) {
    if (count < open.size()) open[count++] = static_cast<unsigned>(fd);
  }
  std::sort(open.begin(), open.begin() + count);
  constexpr unsigned kFirst = Descriptors::kFirst;
  for (const unsigned fd : std::span(open.data(), count)) {
    if (fd > kFirst && next <= kFirst) skip(kFirst, kFirst + Descriptors::kReserved - 1);
    skip(fd, fd);
  }
  if (next <= kFirst) skip(kFirst, kFirst + Descriptors::kReserved - 1);
  mark.unused[mark.unused_count++] = {next, ~0U};
}

// Notes it if memory that is not saved becomes writable.
void NoteWritable(uintptr_t begin, uintptr_t end) {
  for (const Mapping& mapping : g_mark->mappings.all()) {
    const bool touched = begin < mapping.end && mapping.begin < end;
    if (touched && !mapping.writable() && !mapping.shared()) g_mark->unlocked = true;
  }
}

bool IsSmall(const MappingList& mappings) {
  size_t pages = 0;
  for (const Mapping& mapping : mappings.all()) {
    if (IsSaved(mapping)) pages += (mapping.end - mapping.begin) / kPage;
  }
  return pages <= kMostPages;
}

bool Prepare(Mark& mark) {
  const int maps = Real().open("/proc/self/maps", O_RDONLY | O_CLOEXEC);
  if (maps < 0) return false;
  if (!mark.mappings.Read(maps) || !IsSmall(mark.mappings)) {
    Real().close(maps);
    return false;
  }
  mark.process = Real().getpid();
  mark.maps = Descriptors::Hide(maps);
  mark.pages = OpenHidden("/proc/self/pagemap");
  mark.load = OpenHidden("/proc/loadavg");
  if (mark.pages < 0 || mark.load < 0 || !KeepFiles(mark)) return false;
  FindUnused(mark);
  mark.heap_end = static_cast<uintptr_t>(syscall(SYS_brk, 0));
  mark.state.Read();
  // Reads the mappings again, because the calls above may have allocated memory.
  return mark.mappings.Read(mark.maps) && IsSmall(mark.mappings);
}

}  // namespace

bool MarkBegin() {
  void* const memory = Real().mmap(nullptr, sizeof(Mark), PROT_READ | PROT_WRITE,
                                   MAP_SHARED | MAP_ANONYMOUS | MAP_NORESERVE, -1, 0);
  if (memory == MAP_FAILED) return false;
  auto* const mark = static_cast<Mark*>(memory);
  if (!Prepare(*mark)) {
    Real().munmap(memory, sizeof(Mark));
    return false;
  }
  g_mark = mark;
  GoOnOtherStack(&Save);
  swapcontext(&mark->begin, &mark->other);
  return true;
}

bool CanGoBack() {
  if (g_mark == nullptr || Real().getpid() != g_mark->process || Descriptors::HasGiven()) {
    return false;
  }
  if (g_mark->unlocked || LastNumber(g_mark->load) != g_mark->process) return false;
  KernelState state;
  state.Read();
  return state == g_mark->state;
}

void GoBack(bool (*wait)()) {
  g_mark->wait = wait;
  g_mark->signals = 0;
  for (int signal = 1; signal <= kSignalMax && CurrentHost() != nullptr; ++signal) {
    if (CurrentHost()->signals().action(signal).sa_handler == SIG_DFL) continue;
    g_mark->signals |= SignalBit(signal);
  }
  GoOnOtherStack(&Restore);
  setcontext(&g_mark->other);
  Real()._exit(0);
  __builtin_unreachable();
}

}  // namespace cmapsim::program

extern "C" int mprotect(void* address, size_t size, int rights) noexcept {
  static const decltype(&::mprotect) real = cmapsim::NextFunction{"mprotect"};
  if (cmapsim::g_mark != nullptr && (rights & PROT_WRITE) != 0) {
    const auto begin = reinterpret_cast<uintptr_t>(address);
    cmapsim::NoteWritable(begin, begin + size);
  }
  return real(address, size, rights);
}
