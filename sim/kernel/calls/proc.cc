#include "sim/kernel/calls/proc.h"

#include <dirent.h>
#include <fcntl.h>
#include <sys/stat.h>
#include <sys/vfs.h>

#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdint>
#include <cstring>

#include "sim/kernel/calls/calls.h"
#include "sim/kernel/calls/descriptors.h"
#include "sim/kernel/files/listing.h"
#include "sim/kernel/log.h"
#include "sim/kernel/names.h"
#include "sim/kernel/scheduler.h"
#include "sim/kernel/syscall.h"

namespace cmapsim {
inline namespace kernel {
namespace {

constexpr std::string_view kDigits = "0123456789";

using Contents = Text<16384>;

// The whole file, or nothing.
Contents Read(std::string_view name) {
  Contents contents;
  const Path path(name);
  const long fd = Syscall(SYS_open, path.c_str(), O_RDONLY | O_CLOEXEC);
  if (fd < 0) return contents;
  constexpr size_t kRoom = 16383;
  const long size = Syscall(SYS_read, fd, contents.data(), kRoom);
  Syscall(SYS_close, fd);
  contents.Cut(static_cast<size_t>(std::max(size, 0L)));
  return contents;
}

int NumberIn(std::string_view text) {
  int number = 0;
  for (const char c : text.substr(0, text.find_first_not_of(kDigits))) {
    number = number * 10 + (c - '0');
  }
  return number;
}

std::string_view TakeLine(std::string_view& text, char end) {
  const size_t size = std::min(text.find(end), text.size());
  const std::string_view line = text.substr(0, size);
  text.remove_prefix(std::min(size + 1, text.size()));
  return line;
}

bool Waits(int tid) {
  return std::ranges::any_of(UsedThreads(), [tid](const Thread& thread) {
    return thread.tid == tid && thread.state == State::kWaits && thread.awaits != kNothing;
  });
}

// "103 (sh) S 100 103 100 0 -1 ..." (proc(5))
long OpenStat(std::string_view text) {
  constexpr int kState = 3;
  constexpr int kThreads = 20;
  const size_t name_end = text.rfind(')') + 1;
  const int pid = NumberIn(text);
  Contents changed;
  changed << static_cast<uint64_t>(NumberOf(pid));
  changed << text.substr(text.find(' '), name_end - text.find(' '));
  text.remove_prefix(std::min(name_end + 1, text.size()));
  for (int field = kState; !text.empty(); ++field) {
    const std::string_view word = TakeLine(text, ' ');
    changed << " ";
    // The parent, the group and the session. What follows counts work, memory and time.
    if (field == kState) {
      changed << (word == "Z" || word == "T" ? word : Waits(pid) ? "S" : "R");
    } else if (field <= kState + 3) {
      changed << static_cast<uint64_t>(NumberOf(NumberIn(word)));
    } else {
      changed << (field == kThreads ? word : "0");
    }
  }
  changed << "\n";
  return FileOf(changed.view());
}

long OpenStatus(std::string_view text) {
  Contents changed;
  while (!text.empty()) {
    const std::string_view line = TakeLine(text, '\n');
    const std::string_view name = line.substr(0, line.find(':'));
    if (name == "Pid" || name == "Tgid" || name == "PPid" || name == "Ngid") {
      const size_t digit = std::min(line.find_first_of(kDigits), line.size());
      changed << name << ":\t" << static_cast<uint64_t>(NumberOf(NumberIn(line.substr(digit))));
    } else if (name == "State") {
      changed << (line.find('Z') != line.npos ? line : "State:\tS (sleeping)");
    } else if (name == "Name" || name == "Uid" || name == "Gid" || name == "Groups" ||
               name == "Threads" || name == "Umask") {
      changed << line;
    } else {
      continue;
    }
    changed << "\n";
  }
  return FileOf(changed.view());
}

// The kernel has three words before those of the program (entry.cc).
long OpenWords(std::string_view text) {
  for (int i = 0; i < 3; ++i) TakeLine(text, '\0');
  return FileOf(text);
}

// "7f00-7f01 rw-s 00000000 00:18 1234    /dev/shm/x": without the world's own memory, and without
// the inodes of files that are in memory.
void CopyMapping(std::string_view line, Contents& to) {
  if (line.starts_with("7e8")) return;  // from kKernelAddress to kFirstMapping
  constexpr int kInode = 4;
  size_t at = 0;
  for (int i = 0; i < kInode; ++i) at = std::min(line.find(' ', at), line.size() - 1) + 1;
  const std::string_view begin = line.substr(0, at);
  const bool in_memory = begin.find(" 00:") != begin.npos && !begin.ends_with(" 00:00 ");
  to << (in_memory ? begin : line) << (in_memory ? "0\n" : "\n");
}

// "157 153 0:51 / /dev/shm rw ..." of mountinfo, or "tmpfs /dev/shm tmpfs rw ..." of mounts:
// without the folders of worlds, and without the numbers that Linux takes from the free ones.
void CopyMount(std::string_view line, Contents& to) {
  if (line.find(" /dev/shm/") != line.npos) return;
  if (line.find_first_of(kDigits) == 0 && line[line.find_first_not_of(kDigits)] == ' ') {
    for (int i = 0; i < 2; ++i) TakeLine(line, ' ');
    const std::string_view device = TakeLine(line, ' ');
    constexpr uint64_t kIds = 1'000'000'007;
    to << Hash(0, line.data(), line.size()) % kIds << " 1 ";
    to << (device.starts_with("0:") ? "0:0" : device) << " ";
  }
  to << line << "\n";
}

// A file with what `copy` makes of each line of another one.
long OpenLines(std::string_view name, void (*copy)(std::string_view, Contents&)) {
  const Path path(name);
  const long fd = Syscall(SYS_open, path.c_str(), O_RDONLY | O_CLOEXEC);
  if (fd < 0) return fd;
  const long file = FileOf({});
  Contents lines;
  Contents changed;
  constexpr size_t kPart = 4096;
  for (long size = 1; size > 0;) {
    const size_t before = lines.size();
    size = Syscall(SYS_read, fd, lines.data() + before, kPart);
    lines.Cut(before + static_cast<size_t>(std::max(size, 0L)));
    std::string_view left = lines.view();
    changed.Cut(0);
    while (left.find('\n') != left.npos) copy(TakeLine(left, '\n'), changed);
    Syscall(SYS_write, file, changed.c_str(), changed.size());
    std::memmove(lines.data(), left.data(), left.size());
    lines.Cut(left.size());
  }
  Syscall(SYS_close, fd);
  Syscall(SYS_lseek, file, 0, SEEK_SET);
  return file;
}

// On another node of the world.
bool IsElsewhere(int pid) {
  for (const Thread& thread : UsedThreads()) {
    if (thread.state != State::kFree && thread.pid == pid) return thread.node != Me().node;
  }
  return false;
}

// /proc, or /proc/PID/task.
bool IsProc(int fd) {
  struct statfs status = {};
  struct stat file = {};
  struct stat tasks = {};
  constexpr long kProcMagic = 0x9fa0;
  constexpr uint64_t kRoot = 1;
  if (Syscall(SYS_fstatfs, fd, &status) != 0 || status.f_type != kProcMagic) return false;
  return (Syscall(SYS_fstat, fd, &file) == 0 && file.st_ino == kRoot) ||
         (Syscall(SYS_newfstatat, fd, "../task", &tasks, 0) == 0 && tasks.st_ino == file.st_ino);
}

bool IsFolderOfDescriptors(int fd) {
  Text<16> own;
  own << static_cast<uint64_t>(kMemoryFd);
  std::array<char, 64> name;
  const long size = Syscall(SYS_readlinkat, fd, own.c_str(), name.data(), name.size());
  return size > 0 &&
         std::string_view(name.data(), static_cast<size_t>(size)).starts_with("/memfd:cmapsim");
}

}  // namespace

long OpenProcFile(std::string_view name) {
  constexpr std::string_view kProc = "/proc/";
  if (!name.starts_with(kProc)) return 0;
  const std::string_view rest = name.substr(kProc.size());
  const size_t slash = std::min(rest.find('/'), rest.size());
  const std::string_view process = rest.substr(0, slash);
  std::string_view file = rest.substr(std::min(slash + 1, rest.size()));
  if (file.starts_with("task/")) file.remove_prefix(file.rfind('/') + 1);
  if (rest == "mounts") return OpenLines(name, CopyMount);
  if (process != "self" && process.find_first_not_of(kDigits) != process.npos) return 0;
  if (file == "maps") return OpenLines(name, CopyMapping);
  if (file == "mounts" || file == "mountinfo") return OpenLines(name, CopyMount);
  if (file != "stat" && file != "status" && file != "cmdline") return 0;
  const Contents contents = Read(name);
  if (contents.size() == 0) return 0;
  if (file == "stat") return OpenStat(contents.view());
  return file == "status" ? OpenStatus(contents.view()) : OpenWords(contents.view());
}

// Processes have the names of their numbers. Those outside the world are not there, and neither
// are the kernel's descriptors.
long ListFolder(Call& call) {
  const bool is_proc = IsProc(call.Int(0));
  const bool has_descriptors = !is_proc && IsFolderOfDescriptors(call.Int(0));
  if (!is_proc && !has_descriptors) return ListWithLayer(call);
  for (;;) {
    const long size = call.Pass();
    if (size <= 0) return size;
    auto* const begin = call.Pointer<char>(1);
    size_t kept = 0;
    for (size_t at = 0; at < static_cast<size_t>(size);) {
      auto* const entry = reinterpret_cast<dirent64*>(begin + at);
      const size_t length = entry->d_reclen;
      at += length;
      // In an entry of getdents the type comes after the name.
      char* const text =
          begin + at - length + offsetof(dirent64, d_name) - (call.number == SYS_getdents ? 1 : 0);
      const std::string_view name = text;
      if (has_descriptors && IsOwnDescriptor(NumberIn(name))) continue;
      if (is_proc && name.find_first_not_of(kDigits) == name.npos) {
        const int pid = NumberIn(name);
        const Text<16> number = Text<16>()
                                << static_cast<uint64_t>(IsElsewhere(pid) ? 0 : NumberOf(pid));
        const size_t room = length - offsetof(dirent64, d_name);
        if (number.view() == "0" || number.size() >= room) continue;
        std::memcpy(text, number.c_str(), number.size() + 1);
      }
      std::memmove(begin + kept, entry, length);
      kept += length;
    }
    if (kept > 0) return static_cast<long>(kept);
  }
}

}  // namespace kernel
}  // namespace cmapsim
