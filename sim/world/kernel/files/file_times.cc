#include "sim/world/kernel/files/file_times.h"

#include <string_view>
#include <utility>

#include "sim/world/kernel/clock.h"
#include "sim/world/kernel/files/reactions.h"
#include "sim/world/kernel/nodes/command_events.h"
#include "sim/world/kernel/scheduler.h"
#include "sim/world/kernel/syscall.h"

namespace cmapsim {
inline namespace kernel {
namespace {

bool HasVirtualTimes(const struct stat& status) {
  return S_ISREG(status.st_mode) || S_ISDIR(status.st_mode) || S_ISLNK(status.st_mode);
}

bool IsEarlier(const timespec& one, const timespec& other) {
  return std::pair(one.tv_sec, one.tv_nsec) < std::pair(other.tv_sec, other.tv_nsec);
}

bool IsBeforeWorld(const timespec& real) {
  return IsEarlier(real, ToTimespec(TheConfig().real_start));
}

// Linux's time of change tells whether the world can have changed the file.
RecentFiles& RecentFilesFor(const struct stat& status) {
  return IsBeforeWorld(status.st_ctim) ? TheProgram().only_read : TheProgram().changed;
}

FileTimes* TimesIn(RecentFiles& recent, const struct stat& status) {
  const uint64_t file = IdentityOf(status);
  for (uint64_t i = recent.count; i-- > 0 && i + recent.times.size() >= recent.count;) {
    FileTimes& times = recent.times[i % recent.times.size()];
    if (times.file == file) return &times;
  }
  return nullptr;
}

FileTimes& FindOrAddTimes(RecentFiles& recent, const struct stat& status) {
  if (FileTimes* const times = TimesIn(recent, status)) return *times;
  const FileTimes* const earlier = TimesIn(TheProgram().only_read, status);
  FileTimes times = earlier == nullptr ? FileTimes() : *earlier;
  times.file = IdentityOf(status);
  return recent.times[recent.count++ % recent.times.size()] = times;
}

void SetTime(FileTimes& times, int kind, timespec time) {
  times.at[static_cast<size_t>(kind)] = time;
  times.known |= 1 << kind;
}

// Follows the mount option relatime, which is the default of Linux.
void NoteRead(const struct stat& status) {
  const bool is_older = IsBeforeWorld(status.st_ctim);
  if (is_older && IsBeforeWorld(status.st_atim)) return;  // Linux has not updated atime either
  // Add no entry for a new file, such as one in /proc: such files would evict the useful entries.
  FileTimes* const times = is_older ? &FindOrAddTimes(TheProgram().only_read, status)
                                    : TimesIn(TheProgram().changed, status);
  if (times == nullptr) return;
  const timespec now = ToTimespec(DateNow());
  const timespec& access = times->at[FileTimes::kAccess];
  const time_t age = now.tv_sec - access.tv_sec;
  // An access time that the program has set counts as a read if it is later than the last change.
  const bool is_read = times->is_read || (IsEarlier(times->at[FileTimes::kChange], access) &&
                                          IsEarlier(times->at[FileTimes::kModification], access));
  if (age < 0 || (is_read && age < kDay / kSecond)) return;
  SetTime(*times, FileTimes::kAccess, now);
  times->is_read = true;
}

}  // namespace

void NoteFileEvent(const struct stat& status, FileEvent event) {
  if (!HasVirtualTimes(status)) return;
  if (event == FileEvent::kRead) return NoteRead(status);
  FileTimes& times = FindOrAddTimes(TheProgram().changed, status);
  for (int kind = 0; kind < FileTimes::kKinds; ++kind) {
    if ((static_cast<int>(event) >> kind & 1) != 0) SetTime(times, kind, ToTimespec(DateNow()));
  }
  times.is_read = false;
}

void NoteSetTimes(const struct stat& status, const timespec* times) {
  if (!HasVirtualTimes(status)) return;
  for (const int kind : {FileTimes::kAccess, FileTimes::kModification}) {
    const long way = times == nullptr ? UTIME_NOW : times[kind].tv_nsec;
    if (way == UTIME_OMIT) continue;
    const timespec given = kind == FileTimes::kAccess ? status.st_atim : status.st_mtim;
    SetTime(FindOrAddTimes(TheProgram().changed, status), kind,
            way == UTIME_NOW ? ToTimespec(DateNow()) : given);
    NoteFileEvent(status, FileEvent::kChanged);
  }
}

void NoteEntryChange(const FileEntry& entry, FileEvent event) {
  // Skip libqb's ring files: nobody reads their times, and each connection would add several.
  const std::string_view path = entry.path.view();
  if (entry.mount == nullptr || path.starts_with(kRingPrefix) || path.starts_with(kSpareDirectory))
    return;
  RecordChangeOfFile(path);
  NoteChangeOfMachine(entry);
  const bool belongs_to_world = entry.is_layered() || entry.mount->is_own();
  Path name(belongs_to_world ? RootOf(*entry.mount, Me().node).view() : "");
  name << path;
  struct stat status = {};
  if (event != FileEvent::kNone && Syscall(SYS_lstat, name.c_str(), &status) == 0)
    NoteFileEvent(status, event);
  name.Cut(name.view().rfind('/') + 1);
  if (Syscall(SYS_stat, name.c_str(), &status) == 0) NoteFileEvent(status, FileEvent::kWritten);
}

timespec VirtualTime(const struct stat& status, FileTimes::Kind kind, timespec real) {
  const bool is_untouched = IsBeforeWorld(status.st_ctim) && IsBeforeWorld(real);
  const FileTimes* const times =
      HasVirtualTimes(status) && !is_untouched ? TimesIn(RecentFilesFor(status), status) : nullptr;
  if (times != nullptr && (times->known >> kind & 1) != 0) return times->at[kind];
  return IsBeforeWorld(real) ? real : ToTimespec(kEpoch);
}

void MakeTimesVirtual(struct stat& status) {
  status.st_atim = VirtualTime(status, FileTimes::kAccess, status.st_atim);
  status.st_mtim = VirtualTime(status, FileTimes::kModification, status.st_mtim);
  // Replace st_ctim last, because VirtualTime reads Linux's value of it.
  status.st_ctim = VirtualTime(status, FileTimes::kChange, status.st_ctim);
}

}  // namespace kernel
}  // namespace cmapsim
