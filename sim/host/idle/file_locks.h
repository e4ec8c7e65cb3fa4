// The locks of flock(2) and fcntl(2) on the program's files. No other process holds one, but the
// program's own open files can be in each other's way.
#pragma once

#include <fcntl.h>

#include <cstdint>
#include <limits>
#include <vector>

namespace cmapsim {
inline namespace host {

class Inode;
class PlainFile;

struct FileLock {
  static constexpr off_t kEnd = std::numeric_limits<off_t>::max();

  const Inode* inode;
  const PlainFile* owner;  // null: the process, as with F_SETLK
  bool is_flock;           // such locks and those of fcntl do not see each other
  short type;              // F_RDLCK, F_WRLCK or F_UNLCK
  off_t begin = 0;
  off_t end = kEnd;
  int task = 0;  // the one that has asked for it
};

class FileLocks {
 public:
  void Reset() { held_.clear(); }
  // The first lock that is in the way, or null.
  [[nodiscard]] const FileLock* FindConflict(const FileLock& wanted) const;
  // Whether a lock is in the way that the same task has taken.
  [[nodiscard]] bool HasConflictInTask(const FileLock& wanted) const;
  // Replaces what the same owner holds in this range.
  void Set(FileLock wanted);
  void Release(const Inode* inode, const PlainFile* owner);

 private:
  std::vector<FileLock> held_;
};

}  // namespace host
}  // namespace cmapsim
