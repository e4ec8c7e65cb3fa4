// The names of files on the idle machine. A name is looked for first among those that the program
// has changed, then in the directory of given files, and then on the machine.
//
//   PathEntry entry = tree.Find(AT_FDCWD, "state/pid", Links::kFollow);
//   if (entry.is_free) tree.Create(entry, S_IFREG | 0644);
//
// The tree only ever reads the machine. A file that the program changes is copied into memory
// first, and so the program may change any file. The functions return 0 or -errno.
#pragma once

#include <sys/stat.h>

#include <cstdint>
#include <map>
#include <memory>
#include <set>
#include <string>
#include <string_view>

#include "sim/host/idle/inode.h"

namespace cmapsim {
inline namespace host {

class VirtualHost;

enum class Links : uint8_t { kFollow, kKeepLast };

// The end of a path whose last name is created, removed or renamed.
enum class PathEnd : uint8_t { kName, kSlash, kDot, kDotDot };

inline constexpr std::string_view kChangeOfLargeMapping =
    "a change to a file of more than 1 MiB that is mapped through a read-only descriptor";

// What a path names.
struct PathEntry {
  [[nodiscard]] const struct stat& status() const { return inode ? inode->status : real_status; }
  [[nodiscard]] bool Is(mode_t type) const { return (status().st_mode & S_IFMT) == type; }
  [[nodiscard]] bool IsBelow(std::string_view top) const {
    return path.starts_with(top) && path[top.size()] == '/';
  }

  int error = 0;
  bool is_free = false;              // the error is ENOENT, but the directory exists
  std::string path;                  // absolute and without links; empty for the root
  std::shared_ptr<Inode> inode;      // null unless it is in memory
  std::shared_ptr<Inode> directory;  // likewise, of the directory that has it
  std::string real_path;             // of the given file or the machine's
  struct stat real_status = {};
  struct stat real_directory_status = {};
  bool is_given = false;
  PathEnd end = PathEnd::kName;
  // For a link in /proc/self/fd, and for its target if that has no path, such as a pipe.
  int descriptor = -1;
};

class FileTree {
 public:
  explicit FileTree(VirtualHost& host) : host_(host) {}
  // Forgets all changes. No file may be open.
  void Reset();

  [[nodiscard]] PathEntry Find(int directory, const char* path, Links links);
  // Like Find, but never follows the last name, even before a slash, and sets the entry's `end`.
  [[nodiscard]] PathEntry FindName(int directory, const char* path);
  // Gives an older entry its inode, if the file has been copied into memory since.
  PathEntry& Refresh(PathEntry& entry) const;
  // The names in a directory, without "." and "..", each with its type as in readdir(3).
  [[nodiscard]] std::map<std::string, uint8_t> List(const PathEntry& directory);
  [[nodiscard]] std::string TargetOf(const PathEntry& link);
  // access(2).
  [[nodiscard]] int Check(const PathEntry& entry, int access) const;

  // An inode without a name. Null if there is no space.
  [[nodiscard]] std::shared_ptr<Inode> MakeInode(mode_t mode);
  int Create(PathEntry& entry, mode_t mode);
  // Copies an existing file into memory, unless it is there already, and returns its inode.
  Inode& CopyToMemory(PathEntry& entry);
  int Truncate(Inode& inode, off_t size) const;
  int Link(PathEntry& from, const PathEntry& to);
  int Remove(PathEntry entry, bool is_directory);
  int Rename(PathEntry& from, PathEntry to);

  [[nodiscard]] const PathEntry& working_directory();
  int ChangeDirectory(PathEntry entry);
  [[nodiscard]] off_t used() const { return used_; }
  [[nodiscard]] timespec Now() const;

  mode_t umask = 0;
  // The machine's files for which the program has got a real descriptor, or a real mapping.
  std::map<FileId, PathEntry> really_opened;
  std::set<FileId> really_mapped;

 private:
  [[nodiscard]] PathEntry Root() const;
  [[nodiscard]] PathEntry FollowDescriptor(PathEntry link);
  [[nodiscard]] PathEntry Walk(PathEntry from, std::string rest, Links links);
  [[nodiscard]] PathEntry Child(const PathEntry& directory, std::string_view name);
  [[nodiscard]] bool StatReal(PathEntry& entry, std::string real_path);
  [[nodiscard]] bool FindReal(PathEntry& entry, bool may_be_given);
  [[nodiscard]] std::string RealPathOf(const std::string& path) const;
  [[nodiscard]] int CheckInode(const Inode* inode, int access) const;
  [[nodiscard]] int CheckNewName(const PathEntry& entry, bool is_directory) const;
  void SetName(const PathEntry& entry, std::shared_ptr<Inode> inode);

  VirtualHost& host_;
  off_t used_ = 0;
  ino_t next_number_ = 0;
  std::map<std::string, std::shared_ptr<Inode>, std::less<>> changed_;  // null: it is removed
  std::map<FileId, std::shared_ptr<Inode>> copies_;                     // of the machine's files
  std::set<std::string> seen_given_;
  std::map<std::string, struct stat> real_directories_;  // by the path that Linux was given
  std::string real_directory_;  // the working directory of the fuzzer's process
  PathEntry working_directory_;
};

}  // namespace host
}  // namespace cmapsim
