#include "sim/host/idle/file_locks.h"

#include <utility>

#include "sim/host/idle/open_files.h"

namespace cmapsim {
inline namespace host {
namespace {

bool LocksOverlap(const FileLock& a, const FileLock& b) {
  return a.inode == b.inode && a.is_flock == b.is_flock && a.begin < b.end && b.begin < a.end;
}

}  // namespace

const FileLock* FileLocks::FindConflict(const FileLock& wanted) const {
  if (wanted.type == F_UNLCK) return nullptr;
  for (const FileLock& each : held_) {
    if (LocksOverlap(each, wanted) && each.owner != wanted.owner &&
        (each.type == F_WRLCK || wanted.type == F_WRLCK))
      return &each;
  }
  return nullptr;
}

void FileLocks::Set(const FileLock& wanted) {
  for (const FileLock& each : std::exchange(held_, {})) {
    if (!LocksOverlap(each, wanted) || each.owner != wanted.owner) {
      held_.push_back(each);
      continue;
    }
    if (each.begin < wanted.begin) held_.emplace_back(each).end = wanted.begin;
    if (each.end > wanted.end) held_.emplace_back(each).begin = wanted.end;
  }
  if (wanted.type != F_UNLCK) held_.push_back(wanted);
}

// A process loses its locks on a file when it closes any descriptor of that file (fcntl(2)).
void FileLocks::Release(PlainFile& file) {
  std::erase_if(held_, [&file](const FileLock& each) {
    return each.inode == file.inode() && (each.owner == &file || each.owner == nullptr);
  });
}

}  // namespace host
}  // namespace cmapsim
