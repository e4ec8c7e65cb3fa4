#include "sim/host/idle/file_locks.h"

#include <algorithm>
#include <utility>

namespace cmapsim {
inline namespace host {
namespace {

bool LocksConflict(const FileLock& a, const FileLock& b) {
  return a.inode == b.inode && a.is_flock == b.is_flock && a.begin < b.end && b.begin < a.end &&
         a.owner != b.owner && (a.type == F_WRLCK || b.type == F_WRLCK);
}

}  // namespace

const FileLock* FileLocks::FindConflict(const FileLock& wanted) const {
  if (wanted.type == F_UNLCK) return nullptr;
  for (const FileLock& each : held_) {
    if (LocksConflict(each, wanted)) return &each;
  }
  return nullptr;
}

bool FileLocks::HasConflictInTask(const FileLock& wanted) const {
  return std::ranges::any_of(held_, [&](const FileLock& each) {
    return each.task == wanted.task && LocksConflict(each, wanted);
  });
}

void FileLocks::Set(FileLock wanted) {
  for (const FileLock& each : std::exchange(held_, {})) {
    const bool is_own = each.inode == wanted.inode && each.is_flock == wanted.is_flock &&
                        each.owner == wanted.owner;
    if (!is_own || each.end < wanted.begin || each.begin > wanted.end) {
      held_.push_back(each);
    } else if (each.type == wanted.type) {  // neighbours merge
      wanted.begin = std::min(wanted.begin, each.begin);
      wanted.end = std::max(wanted.end, each.end);
    } else {
      if (each.begin < wanted.begin) held_.emplace_back(each).end = wanted.begin;
      if (each.end > wanted.end) held_.emplace_back(each).begin = wanted.end;
    }
  }
  if (wanted.type != F_UNLCK) held_.push_back(wanted);
}

void FileLocks::Release(const Inode* inode, const PlainFile* owner) {
  std::erase_if(held_,
                [&](const FileLock& each) { return each.inode == inode && each.owner == owner; });
}

}  // namespace host
}  // namespace cmapsim
