// Dates files by the virtual clock. Linux dates them by the real one, which no program may see.
//
//   NoteFileEvent(StatusOfDescriptor(fd), FileEvent::kWritten);
//   MakeTimesVirtual(status);    // before a program gets it
//
// Access, modification and change times are virtual for the last 1,024 changed regular files,
// directories and links. A read updates the access time as with relatime. Writes through a mapping
// update no timestamp.
#pragma once

#include <sys/stat.h>

#include <cstdint>

#include "sim/world/kernel/files/resolve.h"
#include "sim/world/kernel/shared/program_state.h"

namespace cmapsim {
inline namespace kernel {

// What a call has done to a file. Each value has a bit for each FileTimes::Kind that it moves.
enum class FileEvent : uint8_t {
  kNone = 0,
  kRead = 0b0001,
  kChanged = 0b0100,  // its mode, owner, attributes or links
  kWritten = 0b0110,
  kCreated = 0b1111,
};

// Dates the event. Only regular files, directories and symbolic links have virtual times.
void NoteFileEvent(const struct stat& status, FileEvent event);
// Dates a call such as utimensat(2). `status` is from after the call. `times`: the call's two
// times, for UTIME_NOW and UTIME_OMIT; null if it sets both to now.
void NoteSetTimes(const struct stat& status, const timespec* times);
// Dates the change of the entry's directory, and `event` of the entry itself.
void NoteEntryChange(const FileEntry& entry, FileEvent event);

// The time that a program sees in place of Linux's `real`.
[[nodiscard]] timespec VirtualTime(const struct stat& status, FileTimes::Kind kind, timespec real);
// Replaces the three times by those that a program sees.
void MakeTimesVirtual(struct stat& status);

}  // namespace kernel
}  // namespace cmapsim
