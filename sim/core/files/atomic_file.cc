#include "sim/core/files/atomic_file.h"

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include <cerrno>
#include <cstdio>
#include <cstring>
#include <mutex>

#include "sim/core/process/files.h"

namespace cmapsim {
inline namespace core {
namespace {

std::mutex g_unwritten_mutex;
std::string& StoredWriteError() {
  static auto* const first = new std::string;
  return *first;
}

std::string RecordUnwritableFile(const std::string& path, int error) {
  return NoteWriteError(path + ": cannot be written: " + std::strerror(error));
}

// Returns the mode that open(2) gives a new file.
mode_t NewFileMode() {
  const mode_t mask = umask(0);
  umask(mask);
  return 0666 & ~mask;
}

// Tells whether the path is something that cannot be replaced, such as /dev/stdout or a pipe.
bool IsSpecialFile(const std::string& path) {
  struct stat status = {};
  return stat(path.c_str(), &status) == 0 && !S_ISREG(status.st_mode);
}

bool IsLink(const std::string& path) {
  struct stat status = {};
  return lstat(path.c_str(), &status) == 0 && S_ISLNK(status.st_mode);
}

ErrorOr<void> WriteInPlace(const std::string& path, std::string_view text) {
  const int fd = open(path.c_str(), O_WRONLY | O_CLOEXEC);
  if (fd < 0) return Error(RecordUnwritableFile(path, errno));
  const bool written = WriteAll(fd, text);
  const int error = errno;
  close(fd);
  if (!written) return Error(RecordUnwritableFile(path, error));
  return {};
}

}  // namespace

bool MakeDirectories(const std::string& path, mode_t mode, mode_t always) {
  struct stat status = {};
  for (size_t end = 0; end != path.npos;) {
    end = path.find('/', end + 1);
    const std::string part = path.substr(0, end);
    const bool is_new = mkdir(part.c_str(), mode) == 0;
    const int error = errno;
    if (stat(part.c_str(), &status) != 0) {
      errno = error;
      return false;
    }
    if (is_new && (status.st_mode & always) != always) chmod(part.c_str(), status.st_mode | always);
  }
  errno = ENOTDIR;
  return S_ISDIR(status.st_mode);
}

int StandardStreamAt(const std::string& path) {
  struct stat file = {};
  if (stat(path.c_str(), &file) != 0) return -1;
  for (const int fd : {STDOUT_FILENO, STDERR_FILENO, STDIN_FILENO}) {
    struct stat stream = {};
    if (fstat(fd, &stream) == 0 && stream.st_dev == file.st_dev && stream.st_ino == file.st_ino)
      return fd;
  }
  return -1;
}

std::string NoteWriteError(const std::string& error) {
  const std::lock_guard lock(g_unwritten_mutex);
  if (StoredWriteError().empty()) StoredWriteError() = error;
  return error;
}

std::string FirstWriteError() {
  const std::lock_guard lock(g_unwritten_mutex);
  return StoredWriteError();
}

ErrorOr<void> WriteFileAtomically(const std::string& path, std::string_view text) {
  if (IsSpecialFile(path)) return WriteInPlace(path, text);
  // Do not replace a link such as /dev/stdout, even if standard output goes to a file.
  if (const int fd = IsLink(path) ? StandardStreamAt(path) : -1; fd >= 0) {
    if (WriteAll(fd, text)) return {};
    return Error(RecordUnwritableFile(path, errno));
  }
  std::string temporary = path + ".XXXXXX";
  const int fd = mkostemp(temporary.data(), O_CLOEXEC);
  if (fd < 0) return Error(RecordUnwritableFile(path, errno));
  const bool written = WriteAll(fd, text) && fchmod(fd, NewFileMode()) == 0;
  int error = written ? 0 : errno;
  if (close(fd) != 0 && error == 0) error = errno;
  if (error == 0 && std::rename(temporary.c_str(), path.c_str()) != 0) error = errno;
  if (error == 0) return {};
  unlink(temporary.c_str());
  return Error(RecordUnwritableFile(path, error));
}

}  // namespace core
}  // namespace cmapsim
