#include "sim/world/kernel/proc/process_files.h"

#include <fcntl.h>

#include <algorithm>
#include <cstdint>
#include <utility>

#include "sim/core/fnv.h"
#include "sim/core/text.h"
#include "sim/world/kernel/calls/memory.h"
#include "sim/world/kernel/clock.h"
#include "sim/world/kernel/proc/machine_files.h"
#include "sim/world/kernel/proc/memory_sizes.h"
#include "sim/world/kernel/proc/proc_names.h"
#include "sim/world/kernel/proc/process_table.h"
#include "sim/world/kernel/proc/text.h"
#include "sim/world/kernel/syscall.h"

namespace cmapsim {
inline namespace kernel {
namespace {

uint64_t ShownNumber(int pid) {
  return static_cast<uint64_t>(IsProcessOne(pid) ? 1 : NumberOf(pid));
}

// The state comes from the scheduler, because for Linux every thread without the turn sleeps.
std::string_view ShownState(int tid, std::string_view real) {
  if (real.starts_with('Z')) return "Z (zombie)";
  if (real.starts_with('T')) return "T (stopped)";
  const Thread* const thread = LivingThread(tid);
  const bool waits =
      thread != nullptr && thread->state == State::kWaits && thread->awaits != kNothing;
  return waits ? "S (sleeping)" : "R (running)";
}

long OpenSizes(int pid) {
  const MappedSizes sizes = SizesOfMappings(pid);
  Text<128> text;
  text << sizes.all << " " << sizes.resident << " " << sizes.resident - sizes.data << " "
       << sizes.code << " 0 " << sizes.data << " 0\n";
  return FileOf(text.view());
}

// Opens a copy of /proc/PID/stat as the world shows it, with the counters of work set to 0. `text`
// is the real file: "103 (sh) S 100 103 100 0 -1 ..." (proc(5)).
long OpenRewrittenStat(int pid, std::string_view text) {
  enum Field : uint8_t {
    kState = 3,
    kParent,
    kGroup,
    kSession,
    kForeground = 8,
    kPriority = 18,
    kThreads = 20,
    kStart = 22,
    kMappedBytes,
    kResidentPages,
    kCodeBegin = 26,  // without a code range, pidof takes a process for a kernel thread
    kCodeEnd,
  };
  const size_t name_end = text.rfind(')') + 1;
  const ProcessName* const name = IsProcessOne(pid) ? nullptr : NameOfPid(pid);
  const MappedSizes sizes = SizesOfMappings(pid);
  Contents changed;
  changed << ShownNumber(pid);
  changed << (IsProcessOne(pid) ? " (init)" : text.substr(0, name_end).substr(text.find(' ')));
  text.remove_prefix(std::min(name_end + 1, text.size()));
  for (int field = kState; !text.empty(); ++field) {
    const std::string_view word = TakeTo(text, " ");
    changed << " ";
    if (field == kState) {
      changed << ShownState(pid, word).substr(0, 1);
    } else if (field == kParent) {
      changed << static_cast<uint64_t>(ParentOf(pid, NumberIn(word)));
    } else if (field == kGroup || field == kSession) {
      changed << static_cast<uint64_t>(IsProcessOne(pid) ? 1 : NumberOf(NumberIn(word)));
    } else if (field == kStart) {
      changed << static_cast<uint64_t>(name == nullptr ? 0 : name->uptime / kClockTick);
    } else if (field == kMappedBytes || field == kResidentPages) {
      changed << (field == kMappedBytes ? sizes.all * kPage : sizes.resident);
    } else if (field == kCodeBegin || field == kCodeEnd) {
      changed << "1";  // as Linux shows to a reader without ptrace rights
    } else {
      changed << (field == kThreads      ? word
                  : field == kForeground ? "-1"
                  : field == kPriority   ? "20"
                                         : "0");
    }
  }
  changed << "\n";
  return FileOf(changed.view());
}

long OpenStatus(int pid, std::string_view text) {
  const Thread* const simulated = TheConfig().simulates_users ? LivingThread(pid) : nullptr;
  const MappedSizes sizes = SizesOfMappings(pid);
  using Size = std::pair<std::string_view, uint64_t>;
  const Size pages[] = {
      {"VmPeak:", sizes.peaks.all},     {"VmSize:", sizes.all},
      {"VmHWM:", sizes.peaks.resident}, {"VmRSS:", sizes.resident},
      {"RssAnon:", sizes.data},         {"RssFile:", sizes.resident - sizes.data - sizes.shared},
      {"RssShmem:", sizes.shared},      {"VmData:", sizes.data}};
  Contents changed;
  while (!text.empty()) {
    std::string_view value = TakeTo(text, "\n");
    const std::string_view name = TakeTo(value, "\t");
    const size_t before = changed.size();
    changed << name << "\t";
    if (name == "Pid:" || name == "Tgid:" || name == "Ngid:") {
      changed << ShownNumber(NumberIn(value));
    } else if (name == "PPid:") {
      changed << static_cast<uint64_t>(ParentOf(pid, NumberIn(value)));
    } else if (const Size* size = std::ranges::find(pages, name, &Size::first);
               size != std::end(pages)) {
      changed << size->second * (kPage / 1024) << " kB";
    } else if (name == "State:") {
      changed << ShownState(pid, value);
    } else if (name == "Name:" && IsProcessOne(pid)) {
      changed << "init";
    } else if ((name == "Uid:" || name == "Gid:") && simulated != nullptr) {
      const CredentialIds& ids = name == "Uid:" ? simulated->user : simulated->group;
      changed << uint64_t{ids.real};
      for (int i = 0; i < 3; ++i) changed << "\t" << uint64_t{ids.effective};
    } else if (name == "Name:" || name == "Uid:" || name == "Gid:" || name == "Groups:" ||
               name == "Threads:" || name == "Umask:") {
      changed << value;
    } else {
      changed.Cut(before);
      continue;
    }
    changed << "\n";
  }
  return FileOf(changed.view());
}

// /proc/PID/cmdline. Drops the kernel's three arguments (entry.cc), which Linux shows first unless
// it was told where the program's own are (program.cc).
long OpenCommandLine(std::string_view text) {
  constexpr std::string_view kNul("\0", 1);
  if (TakeTo(text, kNul) != "cmapsim-world") return 0;
  for (int i = 0; i < 2; ++i) TakeTo(text, kNul);
  return FileOf(text);
}

long OpenChildren(std::string_view text) {
  Contents changed;
  while (!text.empty()) {
    const int pid = NumberIn(TakeTo(text, " "));
    if (pid != 0 && PidFor(NumberOf(pid)) == pid && !IsProtected(pid))
      changed << ShownNumber(pid) << " ";
  }
  return FileOf(changed.view());
}

// "7f00-7f01 rw-s 00000000 00:18 1234    /dev/shm/x": without the world's own memory, and without
// the inodes of files that are in memory. The heap gets its name, which Linux does not know.
void CopyMapping(std::string_view line, Contents& to) {
  if (IsMappingOfWorld(line)) return;
  constexpr int kInode = 4;
  size_t at = 0;
  for (int i = 0; i < kInode; ++i) at = std::min(line.find(' ', at), line.size() - 1) + 1;
  const std::string_view begin = line.substr(0, at);
  const bool in_memory = begin.find(" 00:") != begin.npos && !begin.ends_with(" 00:00 ");
  to << (in_memory ? begin : line) << (in_memory ? "0" : "");
  to << (TakeNumber(line, 16) - kHeap < kMostHeap ? " [heap]\n" : "\n");
}

// "157 153 0:51 / /dev/shm rw ..." of mountinfo, or "tmpfs /dev/shm tmpfs rw ..." of mounts:
// without the directories of worlds, and without the numbers that Linux takes from the free ones.
void CopyMount(std::string_view line, Contents& to) {
  if (line.find(" /dev/shm/") != line.npos) return;
  if (line.find_first_of(kDecimalDigits) == 0 &&
      line[line.find_first_not_of(kDecimalDigits)] == ' ') {
    for (int i = 0; i < 2; ++i) TakeTo(line, " ");
    const std::string_view device = TakeTo(line, " ");
    constexpr uint64_t kIds = 1'000'000'007;
    to << Fnv(line, 0) % kIds << " 1 ";
    to << (device.starts_with("0:") ? "0:0" : device) << " ";
  }
  to << line << "\n";
}

// A file with what `copy` makes of each line of another one.
long OpenLines(std::string_view name, void (*copy)(std::string_view, Contents&)) {
  const long file = FileOf({});
  Contents changed;
  const long error = ReadLines(Path(name), [&](std::string_view lines) {
    changed.Cut(0);
    while (!lines.empty()) copy(TakeTo(lines, "\n"), changed);
    Syscall(SYS_write, file, changed.c_str(), changed.size());
  });
  if (error < 0) {
    Syscall(SYS_close, file);
    return error;
  }
  Syscall(SYS_lseek, file, 0, SEEK_SET);
  return file;
}

}  // namespace

long OpenProcFile(std::string_view name) {
  if (name == "/proc/mounts") return OpenLines(name, CopyMount);
  const auto [pid, file] = ProcessFileOf(name);
  if (pid == 0) return OpenMachineFile(name);
  if (file == "maps") return OpenLines(name, CopyMapping);
  if (file == "mounts" || file == "mountinfo") return OpenLines(name, CopyMount);
  if (file == "statm") return OpenSizes(pid);
  if (file == "cgroup") return FileOf("0::/\n");
  if (file == "comm" && IsProcessOne(pid)) return FileOf("init\n");
  if (file == "cmdline" && IsProcessOne(pid)) {
    return FileOf({ProgramOf(pid).data(), ProgramOf(pid).size() + 1});
  }
  if (file != "stat" && file != "status" && file != "cmdline" && file != "children") return 0;
  const Contents contents = ContentsOf(Path(name).c_str());
  const std::string_view text = contents.view();
  if (text.empty()) return 0;
  if (file == "stat") return OpenRewrittenStat(pid, text);
  if (file == "status") return OpenStatus(pid, text);
  return file == "cmdline" ? OpenCommandLine(text) : OpenChildren(text);
}

}  // namespace kernel
}  // namespace cmapsim
