#include "sim/world/sandboxed/saved_files.h"

#include <fcntl.h>
#include <sys/mman.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <cstdio>
#include <cstdlib>
#include <cstring>
#include <filesystem>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "sim/core/process/files.h"
#include "sim/kernel/shared/saved_file.h"

namespace cmapsim {
inline namespace world {
namespace {

constexpr mode_t kPermissions = 07777;

struct SavedEntry {
  SavedFile head;
  std::string path;
  std::string_view content;
};

std::vector<SavedEntry> SavedEntriesIn(std::string_view bytes) {
  std::vector<SavedEntry> entries;
  for (SavedFile head = {}; bytes.size() >= sizeof head;) {
    std::memcpy(&head, bytes.data(), sizeof head);
    bytes.remove_prefix(sizeof head);
    if (bytes.size() < head.path_size + head.content_size) break;
    entries.push_back({head, std::string(bytes.substr(0, head.path_size)),
                       bytes.substr(head.path_size, head.content_size)});
    bytes.remove_prefix(head.path_size + head.content_size);
  }
  return entries;
}

size_t SizeOfSaved(int saved) {
  struct stat status = {};
  return fstat(saved, &status) == 0 ? static_cast<size_t>(status.st_size) : 0;
}

bool HasSavedContent(const SavedEntry& entry) {
  const int fd = open(entry.path.c_str(), O_RDONLY | O_CLOEXEC);
  if (fd < 0) return false;
  std::array<char, 65536> block;
  std::string_view rest = entry.content;
  ssize_t size = 0;
  while ((size = read(fd, block.data(), block.size())) > 0 &&
         rest.starts_with(std::string_view(block.data(), static_cast<size_t>(size)))) {
    rest.remove_prefix(static_cast<size_t>(size));
  }
  close(fd);
  return size == 0 && rest.empty();
}

bool WriteAndClose(int fd, std::string_view content) {
  if (fd < 0) return false;
  const bool written = WriteAll(fd, content);
  return close(fd) == 0 && written;
}

// A directory stays if somebody else has put a file into it.
bool RemoveNewEntry(const std::string& path) {
  return std::remove(path.c_str()) == 0 || errno == ENOENT || errno == ENOTEMPTY ||
         errno == ENOTDIR;
}

bool Recreate(const SavedEntry& entry) {
  const char* const path = entry.path.c_str();
  const struct stat& before = entry.head.status;
  if (!RemoveNewEntry(entry.path)) return false;
  switch (before.st_mode & S_IFMT) {
    case S_IFREG:
      return WriteAndClose(open(path, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, S_IRUSR | S_IWUSR),
                           entry.content);
    case S_IFDIR:
      return mkdir(path, S_IRWXU) == 0;
    case S_IFLNK:
      return symlink(std::string(entry.content).c_str(), path) == 0;
    default:
      return mknod(path, before.st_mode, before.st_rdev) == 0;
  }
}

// Writes into the file itself if it is still there, since it may have other names too.
bool RestoreContent(const SavedEntry& entry) {
  const char* const path = entry.path.c_str();
  const struct stat& before = entry.head.status;
  struct stat now = {};
  const bool same_type = lstat(path, &now) == 0 && ((now.st_mode ^ before.st_mode) & S_IFMT) == 0;
  if (!same_type || S_ISLNK(now.st_mode)) return Recreate(entry);
  if (!S_ISREG(now.st_mode) || HasSavedContent(entry)) return true;
  if (now.st_ino != before.st_ino) return Recreate(entry);
  if (access(path, W_OK) != 0) chmod(path, now.st_mode | S_IWUSR);
  return WriteAndClose(open(path, O_WRONLY | O_TRUNC | O_CLOEXEC), entry.content);
}

// As far as this user may.
void RestoreAttributes(const SavedEntry& entry) {
  const char* const path = entry.path.c_str();
  const struct stat& before = entry.head.status;
  struct stat now = {};
  if (lstat(path, &now) != 0) return;
  const bool other_owner = now.st_uid != before.st_uid || now.st_gid != before.st_gid;
  if (other_owner) (void)!lchown(path, before.st_uid, before.st_gid);
  if (!S_ISLNK(now.st_mode) && (other_owner || now.st_mode != before.st_mode)) {
    chmod(path, before.st_mode & kPermissions);
  }
  if (now.st_mtim.tv_sec != before.st_mtim.tv_sec ||
      now.st_mtim.tv_nsec != before.st_mtim.tv_nsec) {
    const std::array times = {before.st_atim, before.st_mtim};
    utimensat(AT_FDCWD, path, times.data(), AT_SYMLINK_NOFOLLOW);
  }
}

bool IsSavedFile(const SavedEntry& entry, const std::string& path) {
  struct stat now = {};
  return lstat(path.c_str(), &now) == 0 && now.st_ino == entry.head.status.st_ino &&
         now.st_dev == entry.head.status.st_dev;
}

bool RenameBack(const SavedEntry& entry) {
  const std::string new_name(entry.content);
  struct stat now = {};
  if (lstat(entry.path.c_str(), &now) != 0) {
    return std::rename(new_name.c_str(), entry.path.c_str()) == 0;
  }
  // The rename has not happened, unless somebody else has taken the old name since.
  if (IsSavedFile(entry, entry.path) || !IsSavedFile(entry, new_name)) return true;
  errno = EEXIST;
  return false;
}

// The change that follows the record may have failed, or may not have come.
bool Undo(const SavedEntry& entry) {
  switch (entry.head.kind) {
    case SavedFile::kAbsent:
      return RemoveNewEntry(entry.path);
    case SavedFile::kRenamed:
      return RenameBack(entry);
    case SavedFile::kPresent:
      break;
  }
  if (!RestoreContent(entry)) return false;
  RestoreAttributes(entry);
  return true;
}

// Lets its owner change a directory that the program has made read-only, for as long as it lives.
class WritableDirectory {
 public:
  explicit WritableDirectory(const std::string& entry)
      : path_(entry.substr(0, entry.rfind('/') + 1)) {
    changed_ = access(path_.c_str(), W_OK | X_OK) != 0 && stat(path_.c_str(), &before_) == 0 &&
               chmod(path_.c_str(), before_.st_mode | S_IRWXU) == 0;
  }
  ~WritableDirectory() {
    if (changed_) chmod(path_.c_str(), before_.st_mode & kPermissions);
  }
  WritableDirectory(const WritableDirectory&) = delete;
  WritableDirectory& operator=(const WritableDirectory&) = delete;

 private:
  std::string path_;
  struct stat before_ = {};
  bool changed_ = false;
};

// Returns the end of a message: where the user finds the file.
std::string Rescue(const SavedEntry& entry) {
  if (entry.head.kind == SavedFile::kRenamed) return "; it is " + std::string(entry.content);
  if (entry.head.kind == SavedFile::kAbsent) return {};
  if (S_ISLNK(entry.head.status.st_mode)) return "; it was a link to " + std::string(entry.content);
  if (!S_ISREG(entry.head.status.st_mode)) return {};
  std::error_code error;
  std::string copy = std::filesystem::temp_directory_path(error) / "cmapsim-saved-XXXXXX";
  return WriteAndClose(mkstemp(copy.data()), entry.content) ? "; its content is in " + copy : "";
}

bool IsAtOrBelow(std::string_view path, std::string_view top) {
  return path.starts_with(top) && (path.size() == top.size() || path[top.size()] == '/');
}

// The two names of each rename that was not undone. They do not name the files that earlier records
// mean, so undoing those would destroy the renamed file.
class StuckNames {
 public:
  void Add(const SavedEntry& rename) { names_.insert(names_.end(), {rename.path, rename.content}); }

  [[nodiscard]] bool Hinder(const SavedEntry& entry) const {
    return std::ranges::any_of(names_, [&](std::string_view name) {
      if (IsAtOrBelow(entry.path, name)) return true;
      return entry.head.kind == SavedFile::kRenamed &&
             (IsAtOrBelow(entry.content, name) || IsAtOrBelow(name, entry.content));
    });
  }

 private:
  std::vector<std::string_view> names_;
};

}  // namespace

bool HasSavedFiles(int saved) { return SizeOfSaved(saved) > 0; }

ErrorOr<void> RestoreSavedFiles(int saved) {
  const size_t size = SizeOfSaved(saved);
  if (size == 0) return {};
  void* const bytes = mmap(nullptr, size, PROT_READ, MAP_SHARED, saved, 0);
  if (bytes == MAP_FAILED) return SystemError("cannot restore the files that the program changed");
  std::vector<SavedEntry> entries = SavedEntriesIn({static_cast<const char*>(bytes), size});
  std::ranges::reverse(entries);
  std::string failures;
  StuckNames stuck;
  std::set<std::pair<std::string_view, std::string_view>> told;  // paths with their contents
  for (const SavedEntry& entry : entries) {
    std::string failure = "cannot restore " + entry.path;
    if (stuck.Hinder(entry)) {
      if (entry.head.kind == SavedFile::kAbsent) continue;
      failure += ": a later rename was not undone";
    } else {
      const WritableDirectory directory(entry.path);
      if (Undo(entry)) continue;
      failure = SystemError(failure).value();
    }
    if (entry.head.kind == SavedFile::kRenamed) stuck.Add(entry);
    if (!told.emplace(entry.path, entry.content).second) continue;
    failures += (failures.empty() ? "" : "\n") + failure + Rescue(entry);
  }
  munmap(bytes, size);
  (void)!ftruncate(saved, 0);
  if (failures.empty()) return {};
  return Error(failures);
}

}  // namespace world
}  // namespace cmapsim
