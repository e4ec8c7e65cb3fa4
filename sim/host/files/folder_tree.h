// The virtual /dev/shm. It has a folder for each connection, with the service's files
// (virtual_service.h), and what client code makes there.
//
//   FolderTree& tree = host.folders();
//   tree.Find("/dev/shm/qb-1000-4242-30-000000").kind == FolderTree::Kind::kServiceFolder
//   tree.MakeFolder(path, 0700);
//   tree.Open(path, O_RDONLY | O_DIRECTORY | O_PATH, 0, real);
//
// Functions return the result of their call, or -errno, as on a tmpfs (path_resolution(7),
// unlink(2), rmdir(2), mkdir(2), open(2), rename(2)). There are no links, and no users except the
// superuser. The mode of the service's own files never changes. Files that client code makes are
// real files without a name, and so their descriptors are real.
#pragma once

#include <sys/stat.h>

#include <cstdint>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "sim/core/time.h"
#include "sim/host/files/virtual_path.h"

namespace cmapsim::inline host {

class Descriptors;
class FolderStreams;
class PathFile;
class Tasks;
class Timeline;
class VirtualService;

class FolderTree {
 public:
  enum class Kind : uint8_t {
    kRoot,           // /dev/shm
    kServiceFolder,  // index: the connection
    kServiceFile,    // index: VirtualService::FindFile
    kOwnFolder,      // index: in own_
    kOwnFile,
    kAbsent,     // its folder exists
    kNowhere,    // its folder does not exist
    kBelowFile,  // a part of the path is a file
  };
  struct Place {
    Kind kind;
    int index;
    [[nodiscard]] bool IsFolder() const {
      return kind == Kind::kRoot || kind == Kind::kServiceFolder || kind == Kind::kOwnFolder;
    }
    [[nodiscard]] bool IsFile() const {
      return kind == Kind::kServiceFile || kind == Kind::kOwnFile;
    }
    // For a path that must exist: 0, -ENOENT or -ENOTDIR.
    [[nodiscard]] int Error(const VirtualPath& path) const;
  };
  struct Entry {
    std::string name;
    bool is_folder;
    ino_t number;
  };

  FolderTree(const Timeline& time, Descriptors& descriptors, Tasks& tasks, VirtualService& service);
  ~FolderTree();
  FolderTree(const FolderTree&) = delete;
  FolderTree& operator=(const FolderTree&) = delete;

  // Forgets what client code made.
  void Begin();

  [[nodiscard]] Place Find(std::string_view path) const;
  // Sets `real` if the descriptor is real.
  int Open(const VirtualPath& path, int flags, mode_t mode, bool& real);
  // One of the service's files, by its number in VirtualService::FindFile.
  int OpenServiceFile(int file, int flags);
  int Stat(const VirtualPath& path, struct stat* out) const;
  int Stat(const PathFile& file, struct stat* out) const;
  void StatServiceFile(int file, struct stat* out) const {
    Describe({Kind::kServiceFile, file}, out);
  }
  int Access(const VirtualPath& path, int mode) const;
  int Truncate(const VirtualPath& path, off_t size);
  int Unlink(const VirtualPath& path);
  int RemoveFolder(const VirtualPath& path);
  int MakeFolder(const VirtualPath& path, mode_t mode);
  int SetMode(const VirtualPath& path, mode_t mode);
  int SetOwner(const VirtualPath& path) const { return Find(path.view()).Error(path); }
  // Renames only what client code made.
  int Rename(const VirtualPath& from, const VirtualPath& to, unsigned flags);
  // For mkdtemp(3) and similar calls: replaces the six X before the last `suffix` characters.
  int FillTemplate(char* path, int suffix);

  // The streams of opendir(3).
  [[nodiscard]] FolderStreams& streams() { return *streams_; }
  // Lists a folder, beginning with "." and "..".
  void List(std::string_view folder, std::vector<Entry>& entries) const;

  // Whether client code has made a file or folder in it.
  [[nodiscard]] bool HasOwnIn(std::string_view folder) const;
  [[nodiscard]] int64_t own_files() const;
  [[nodiscard]] int64_t own_empty_folders() const;

 private:
  struct Own {
    std::string path;
    int memfd;  // -1: a folder
    mode_t mode;
    Nanos made_at_ns;
    int number;
  };
  void Describe(const Place& place, struct stat* out) const;
  int OpenAs(const VirtualPath& path, bool is_folder, int flags);
  int OpenOwn(const Place& place, int flags, bool& real);
  int MakeFile(const VirtualPath& path, int flags, mode_t mode, bool& real);
  void Remove(int own);

  const Timeline& time_;
  Descriptors& descriptors_;
  Tasks& tasks_;
  VirtualService& service_;
  std::unique_ptr<FolderStreams> streams_;
  std::vector<Own> own_;
  int made_ = 0;  // number of files and folders made in this run
  int named_ = 0;
};

}  // namespace cmapsim::host
