#include "sim/world/kernel/files/opening.h"

#include <sys/sysmacros.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>

#include "sim/world/kernel/files/changes.h"
#include "sim/world/kernel/files/file_times.h"
#include "sim/world/kernel/files/layer.h"
#include "sim/world/kernel/files/reactions.h"
#include "sim/world/kernel/files/syncs.h"
#include "sim/world/kernel/nodes/command_events.h"

namespace cmapsim {
inline namespace kernel {
namespace {

constexpr unsigned kTerminal = 5;  // the major number of /dev/tty and /dev/ptmx

// null, zero, full, random, urandom, and pseudo-terminals: none of them is hardware (devices.txt).
bool IsHarmless(const struct stat& device) {
  constexpr unsigned kMemory = 1;
  constexpr unsigned kFirstOfPts = 136;
  constexpr unsigned kLastOfPts = 143;
  const unsigned kind = major(device.st_rdev);
  const unsigned number = minor(device.st_rdev);
  if (!S_ISCHR(device.st_mode)) return false;
  if (kind == kMemory) return number == 3 || number == 5 || (number >= 7 && number <= 9);
  return (kind == kTerminal && (number == 0 || number == 2)) ||
         (kind >= kFirstOfPts && kind <= kLastOfPts);
}

long RefuseDevice(const FileEntry& entry) {
  Path note("told ");
  note << entry.path.view() << " is a real device, which cannot be opened in a world\n";
  TheProgram().Note(note.view());
  return -EACCES;
}

bool Writes(int flags) { return (flags & O_ACCMODE) != O_RDONLY; }

}  // namespace

long PrepareOpening(FileEntry& entry, int flags, const struct stat& status) {
  if (S_ISCHR(status.st_mode) || S_ISBLK(status.st_mode)) {
    if (status.st_rdev == makedev(kTerminal, 2)) TheScheduler().linux_sends_signals = true;
    const auto& outside = TheFiles().outside;
    const bool is_given = std::ranges::count(outside, IdentityOf(status)) != 0;
    return IsHarmless(status) || is_given ? 0 : RefuseDevice(entry);
  }
  // A named pipe is copied up even for reading, or its two ends would open different files.
  const bool changes =
      Writes(flags) || (flags & (O_CREAT | O_TRUNC)) != 0 || S_ISFIFO(status.st_mode);
  if (!changes || (flags & O_PATH) != 0) return 0;
  if (const long refused = RefuseIfReadOnly(entry); refused != 0) return refused;
  const bool is_temporary = (flags & O_TMPFILE) == O_TMPFILE;
  if (Writes(flags) && !is_temporary) NoteWriting(entry, (flags & O_TRUNC) != 0);
  if (!entry.is_layered()) return 0;
  if (!entry.exists()) return (flags & O_CREAT) != 0 ? BeginCreation(entry) : -ENOENT;
  if ((flags & (O_CREAT | O_EXCL)) == (O_CREAT | O_EXCL)) return -EEXIST;
  if (S_ISDIR(status.st_mode)) return -EISDIR;
  if (const long refused = Writes(flags) || (flags & O_TRUNC) != 0 ? CheckAccess(entry, W_OK) : 0)
    return refused;
  const bool loses_data = is_temporary || ((flags & O_TRUNC) != 0 && !TheConfig().tracks_syncs);
  return CopyUp(entry, loses_data ? Copy::kWithoutData : Copy::kWithData);
}

void FinishOpening(FileEntry& entry, int flags, long fd) {
  if (entry.is_layered() && (flags & O_CREAT) != 0) EndCreation(entry, fd);
  if (fd >= 0 && (flags & O_CREAT) != 0 && !entry.exists())
    NoteEntryChange(entry, FileEvent::kCreated);
  if (fd < 0 || !Writes(flags)) return;
  RecordChangeOfFile(entry.path.view());
  if ((flags & O_TMPFILE) != O_TMPFILE) NoteChangeOfMachine(entry);
  WatchRequestsIn(entry.path.view());
  if ((flags & O_DSYNC) != 0) NoteAlwaysSynced(fd);
  if ((flags & O_TMPFILE) == O_TMPFILE) NoteFileEvent(StatusOfDescriptor(fd), FileEvent::kCreated);
  if ((flags & O_TRUNC) != 0) NoteFileEvent(StatusOfDescriptor(fd), FileEvent::kWritten);
}

}  // namespace kernel
}  // namespace cmapsim
