#include "sim/world/files/archive.h"

#include <fcntl.h>
#include <sys/stat.h>
#include <sys/xattr.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <filesystem>
#include <optional>
#include <utility>
#include <vector>

#include "sim/core/process/files.h"
#include "sim/world/kernel/shared/checkpoint_state.h"

namespace cmapsim {
inline namespace world {
namespace {

// Behind it come the file's name, and then its pieces. A link has one, with its target.
struct ArchivedFile {
  struct stat status;
  size_t name_size;
  size_t pieces;
};
struct ArchivedPiece {
  off_t at;
  size_t size;  // of the bytes that follow
};

template <typename Head>
void AppendHead(const Head& head, std::string& to) {
  to.append(reinterpret_cast<const char*>(&head), sizeof head);
}

// Ignores the attributes of security modules, because Linux gives them to a restored file too.
bool HasAttributes(const std::string& path) {
  std::array<char, 1024> names = {};
  const ssize_t size = llistxattr(path.c_str(), names.data(), names.size());
  const std::string_view text(names.data(), static_cast<size_t>(std::max<ssize_t>(size, 0)));
  return text.find("user.") != text.npos || text.find("system.") != text.npos;
}

ErrorOr<std::string> ArchiveEntryOf(const std::string& path, std::string_view name) {
  ArchivedFile file = {.status = {}, .name_size = name.size(), .pieces = 0};
  if (lstat(path.c_str(), &file.status) != 0) return SystemError(path);
  if (HasAttributes(path)) return Error(path + " has extended attributes");
  if (static_cast<uint64_t>(file.status.st_size) > kLargestCheckpoint) {
    return Error(path + " is too large");
  }
  std::string pieces;
  const auto add = [&](off_t at, std::string_view bytes) {
    ++file.pieces;
    AppendHead(ArchivedPiece{at, bytes.size()}, pieces);
    pieces += bytes;
  };
  std::error_code error;
  if (S_ISLNK(file.status.st_mode)) add(0, std::filesystem::read_symlink(path, error).native());
  if (S_ISREG(file.status.st_mode)) {
    const int fd = open(path.c_str(), O_RDONLY | O_CLOEXEC | O_NOFOLLOW);
    if (fd < 0) return SystemError(path);
    const auto read = ForEachData(fd, file.status.st_size, add);
    close(fd);
    if (!read) return Error(read.error());
  }
  std::string bytes;
  AppendHead(file, bytes);
  return bytes.append(name).append(pieces);
}

class ArchiveReader {
 public:
  ArchiveReader(int archive, off_t at) : archive_(archive), at_(at) {}

  // Returns false at the end of the archive.
  template <typename Head>
  bool Take(Head& head) {
    return Take(reinterpret_cast<char*>(&head), sizeof head);
  }
  std::string TakeText(size_t size) {
    std::string text(size, '\0');
    Take(text.data(), size);
    return text;
  }

  // Creates the file. RestoreStatus sets its owner, mode and times later.
  bool Make(const std::string& path, const ArchivedFile& file) {
    const mode_t kind = file.status.st_mode & S_IFMT;
    ArchivedPiece piece = {};
    if (kind == S_IFDIR) return mkdir(path.c_str(), 0) == 0 && chmod(path.c_str(), S_IRWXU) == 0;
    if (kind == S_IFLNK) {
      return Take(piece) && symlink(TakeText(piece.size).c_str(), path.c_str()) == 0;
    }
    if (kind != S_IFREG) return mknod(path.c_str(), kind | S_IRUSR | S_IWUSR, 0) == 0;
    const int fd = open(path.c_str(), O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, S_IRUSR | S_IWUSR);
    bool is_whole = ftruncate(fd, file.status.st_size) == 0;
    for (size_t i = 0; i < file.pieces && is_whole; ++i) {
      is_whole = Take(piece) && pwrite(fd, TakeText(piece.size).data(), piece.size, piece.at) ==
                                    static_cast<ssize_t>(piece.size);
    }
    close(fd);
    return is_whole;
  }

  void SkipPieces(const ArchivedFile& file) {
    ArchivedPiece piece = {};
    for (size_t i = 0; i < file.pieces && Take(piece); ++i) at_ += static_cast<off_t>(piece.size);
  }

 private:
  bool Take(char* to, size_t size) {
    const off_t at = std::exchange(at_, at_ + static_cast<off_t>(size));
    return pread(archive_, to, size, at) == static_cast<ssize_t>(size);
  }

  int archive_;
  off_t at_;
};

// Returns the inode that the file has now.
std::optional<uint64_t> RestoreStatus(const std::string& path, const struct stat& wanted) {
  struct stat now = {};
  const std::array<timespec, 2> times = {wanted.st_atim, wanted.st_mtim};
  const bool is_given = lstat(path.c_str(), &now) == 0 &&
                        ((now.st_uid == wanted.st_uid && now.st_gid == wanted.st_gid) ||
                         lchown(path.c_str(), wanted.st_uid, wanted.st_gid) == 0) &&
                        (S_ISLNK(wanted.st_mode) || chmod(path.c_str(), wanted.st_mode) == 0) &&
                        utimensat(AT_FDCWD, path.c_str(), times.data(), AT_SYMLINK_NOFOLLOW) == 0;
  return is_given ? std::optional<uint64_t>(now.st_ino) : std::nullopt;
}

}  // namespace

ErrorOr<void> WriteArchive(const std::string& directory, int archive) {
  std::error_code error;
  uint64_t size = 0;
  for (std::filesystem::recursive_directory_iterator at(directory, error), end; !error && at != end;
       at.increment(error)) {
    const std::string& path = at->path();
    const auto bytes = ArchiveEntryOf(path, std::string_view(path).substr(directory.size()));
    if (!bytes) return Error(bytes.error());
    if ((size += bytes->size()) > kLargestCheckpoint) return Error(directory + " is too large");
    if (!WriteAll(archive, *bytes)) return SystemError("writing an archive");
  }
  if (error) return Error(directory + ": " + error.message());
  return {};
}

ErrorOr<NewInodes> ReadArchive(int archive, off_t at, const std::string& directory) {
  ArchiveReader reader(archive, at);
  std::vector<std::pair<std::string, struct stat>> made;
  std::map<uint64_t, std::string> paths;  // by original inode, to restore hard links
  for (ArchivedFile file = {}; reader.Take(file);) {
    const std::string path = directory + reader.TakeText(file.name_size);
    if (const auto [first, is_new] = paths.emplace(file.status.st_ino, path); !is_new) {
      reader.SkipPieces(file);
      if (link(first->second.c_str(), path.c_str()) != 0) return SystemError("linking " + path);
      continue;
    }
    if (!reader.Make(path, file)) return SystemError("creating " + path);
    made.emplace_back(path, file.status);
  }
  NewInodes inodes;
  // Go backwards, so that a directory gets its mode, which may forbid changes, after its files.
  for (auto file = made.rbegin(); file != made.rend(); ++file) {
    const std::optional<uint64_t> inode = RestoreStatus(file->first, file->second);
    if (!inode) return SystemError("restoring " + file->first);
    inodes[file->second.st_ino] = *inode;
  }
  return inodes;
}

ErrorOr<void> ForEachData(int fd, off_t end,
                          const std::function<void(off_t, std::string_view)>& visit) {
  static constexpr std::array<char, 4096> kZeros = {};
  std::vector<char> bytes(16 * kZeros.size());
  for (off_t at = 0; at < end && (at = lseek(fd, at, SEEK_DATA)) >= 0 && at < end;) {
    const ssize_t size = pread(fd, bytes.data(), std::min<size_t>(bytes.size(), end - at), at);
    if (size <= 0) return SystemError("reading a file in a world");
    const std::string_view read(bytes.data(), static_cast<size_t>(size));
    size_t begin = 0;
    for (size_t page = 0; begin < read.size(); page += kZeros.size()) {
      const std::string_view next = read.substr(std::min(page, read.size()), kZeros.size());
      if (next != std::string_view(kZeros.data(), next.size())) continue;
      if (page > begin) visit(at + static_cast<off_t>(begin), read.substr(begin, page - begin));
      begin = page + kZeros.size();
    }
    at += size;
  }
  return {};
}

}  // namespace world
}  // namespace cmapsim
