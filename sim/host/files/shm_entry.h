// What a path names in the virtual /dev/shm, and what client code can do with it.
//
//   const ShmEntry entry(service, path);
//   return entry.error() != 0 ? entry.error() : entry.Unlink();
//
// The virtual /dev/shm holds only the service's connections: each has a directory and its files. A
// library that makes a file there needs a world. The functions return 0 or -errno.
#pragma once

#include <dirent.h>
#include <sys/stat.h>

#include <string>
#include <string_view>
#include <vector>

#include "sim/host/files/virtual_file.h"
#include "sim/injection/virtual_path.h"

namespace cmapsim {
inline namespace host {

struct VirtualConnection;
class VirtualService;

// The files of a connection: a ring's header or data, or the socket transport's control file. The
// number of a ring's file is its kind plus the RingIndex.
enum class FileKind : int { kHeader = 0, kData = 3, kControl = 6 };  // + ring
inline constexpr int kFileKinds = 7;

// A file or directory in the virtual /dev/shm, looked up by its path.
class ShmEntry {
 public:
  ShmEntry(VirtualService& service, const VirtualPath& path);

  // If this is not 0, the path names nothing, and no other function may be called.
  [[nodiscard]] int error() const { return error_; }
  [[nodiscard]] bool is_directory() const { return kind_ == kFileKinds; }
  // The connection to which the entry belongs. /dev/shm itself has none.
  [[nodiscard]] VirtualConnection& connection() const;
  [[nodiscard]] int kind() const { return kind_; }

  [[nodiscard]] size_t Size() const;
  int Stat(struct stat* out) const;
  [[nodiscard]] int Access(int mode) const;
  [[nodiscard]] int Truncate(off_t size) const;
  [[nodiscard]] int Unlink() const;
  [[nodiscard]] int RemoveDirectory() const;

 private:
  // Counts what the client does to files that the living service still uses.
  void CountDamageIfInUse() const;

  VirtualService& service_;
  int connection_;  // -1: /dev/shm itself
  int kind_ = kFileKinds;
  int error_ = 0;
  bool ends_in_dot_;
};

// An open directory of the virtual /dev/shm, for openat(2) and the like, or for readdir(3).
class OpenDirectory final : public VirtualFile {
 public:
  static constexpr Kind kKind = Kind::kDirectory;
  OpenDirectory(VirtualService& service, std::string_view path)
      : VirtualFile(kKind), service_(service), path_(path) {}

  [[nodiscard]] const std::string& path() const { return path_; }
  // Null at the end. The first call lists the directory.
  [[nodiscard]] dirent* Next();

 private:
  VirtualService& service_;
  std::string path_;
  std::vector<dirent> entries_;
  size_t next_ = 0;
};

}  // namespace host
}  // namespace cmapsim
