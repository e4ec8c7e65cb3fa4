// Calls on paths, and the streams of directories: see counted.inc.
#include <array>

#include "sim/injection/counted/counting.h"
#include "sim/injection/definitions.h"

namespace cmapsim {
inline namespace injection {

namespace {

// It is not inlined, so that other paths need no room for its buffer on a small stack.
[[gnu::noinline]] bool AppendPathOf(int directory, VirtualPath& at) {
  std::array<char, 64> link;
  std::snprintf(link.data(), link.size(), "/proc/self/fd/%d", directory);
  std::array<char, PATH_MAX> name;
  const ssize_t size = readlink(link.data(), name.data(), name.size());
  return size > 0 && name[0] == '/' && at.Append({name.data(), static_cast<size_t>(size)});
}

}  // namespace

bool IsCountedPath(int directory, const char* path, VirtualPath& at) {
  if (!InClient() || IsEmptyPath(path)) return false;
  if (path[0] != '/' && (directory < 0 || !AppendPathOf(directory, at))) return false;
  return at.Append(path) && at.IsVirtual();
}

namespace {

// closedir(3) accepts null, although it is declared nonnull. `volatile` keeps the compiler from
// removing the check.
bool IsCountedStream(DIR* given) {
  DIR* const volatile stream = given;
  return InWorld() && stream != nullptr && IsCounted(dirfd(stream));
}

}  // namespace
}  // namespace injection
}  // namespace cmapsim

using namespace cmapsim;  // NOLINT(google-build-using-namespace): the C library's names follow

extern "C" {

int openat(int directory, const char* path, int flags, ...) {
  const auto mode = CMAPSIM_ARGUMENT_AFTER(flags, mode_t);
  const auto real = [&](Faults) { return Real().openat(directory, path, flags, mode); };
  VirtualPath at;
  if (IsCountedPath(directory, path, at) && (flags & O_TMPFILE) != O_TMPFILE) {
    return Counted(LibcCall::open, real, at.text);
  }
  const int fd = real({});
  if (InWorld()) SetUncounted(fd);
  return fd;
}

int fstatat(int directory, const char* path, struct stat* out, int flags) noexcept {
  if ((flags & AT_EMPTY_PATH) != 0 && directory >= 0 && IsEmptyPath(path))
    return fstat(directory, out);
  return OnPath(LibcCall::stat, directory, path,
                [&](Faults) { return Real().fstatat(directory, path, out, flags); });
}

int renameat2(int old_directory, const char* old_path, int directory, const char* path,
              unsigned flags) noexcept {
  const auto real = [&](Faults) {
    return Real().renameat2(old_directory, old_path, directory, path, flags);
  };
  VirtualPath from;
  if (IsCountedPath(old_directory, old_path, from))
    return Counted(LibcCall::rename, real, from.text);
  return OnPath(LibcCall::rename, directory, path, real);
}

DIR* opendir(const char* path) {
  VirtualPath at;
  if (!IsCountedPath(AT_FDCWD, path, at)) return Real().opendir(path);
  DIR* stream = nullptr;
  const auto real = [&](Faults) {
    stream = Real().opendir(path);
    return stream == nullptr ? -1 : 0;
  };
  if (Counted(LibcCall::opendir, real, at.text) == 0 && InWorld()) SetCounted(dirfd(stream));
  return stream;
}

DIR* fdopendir(int fd) {
  if (!InWorld() || !IsCounted(fd)) return Real().fdopendir(fd);
  DIR* stream = nullptr;
  Counted(LibcCall::opendir, [&](Faults) {
    stream = Real().fdopendir(fd);
    return stream == nullptr ? -1 : 0;
  });
  return stream;
}

dirent* readdir(DIR* stream) {
  if (!IsCountedStream(stream)) return Real().readdir(stream);
  dirent* entry = nullptr;
  Counted(LibcCall::readdir, [&](Faults) {
    entry = Real().readdir(stream);
    return entry == nullptr ? 0 : 1;
  });
  return entry;
}

int closedir(DIR* stream) {
  if (!IsCountedStream(stream)) return Real().closedir(stream);
  SetUncounted(dirfd(stream));
  const int result = Real().closedir(stream);
  return Counted(LibcCall::closedir, [result](Faults) { return result; });
}

}  // extern "C"
