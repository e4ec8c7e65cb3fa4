// Calls on paths of files and folders: see interposed.inc. Folders are read in
// interpose_folders.cc.
#include "sim/host/calls/interpose_paths.h"

#include <fcntl.h>
#include <sys/stat.h>
#include <sys/sysmacros.h>
#include <unistd.h>

#include <cerrno>
#include <cstdarg>
#include <cstdio>
#include <cstring>
#include <string_view>

#include "sim/host/calls/descriptor_calls.h"
#include "sim/host/calls/real_calls.h"
#include "sim/host/files/descriptor_names.h"
#include "sim/host/files/folder_tree.h"

namespace cmapsim::inline host {
namespace {

// Opens a file of the real machine.
int OpenReal(int folder, const char* path, int flags, mode_t mode) {
  if (InProgram()) return CurrentHost()->program()->files().OpenReal(folder, path, flags, mode);
  const int fd = Real().openat(folder, path, flags, mode);
  if (InWorld()) SetCounted(fd, false);
  return fd;
}

int OpenAt(int folder, const char* path, int flags, mode_t mode) {
  if (t_client == Caller::kNone) return Real().openat(folder, path, flags, mode);
  ResolvedPath at;
  ResolveForClient(folder, path, at);
  const int number = InClient() ? NumberIn(at.path.view()) : -1;
  if (number >= 0 && CurrentHost()->descriptors().IsVirtual(number)) {
    PlainCall call(true);
    return call.Leave(OpenByNumber(call.host, number, flags));
  }
  const bool nameless = (flags & O_TMPFILE) == O_TMPFILE && at.path.view() == "/dev/shm";
  if (at.owner == PathOwner::kRealHost || nameless) return OpenReal(folder, path, flags, mode);
  if (at.owner == PathOwner::kRealHostAt) return OpenReal(AT_FDCWD, at.path.text, flags, mode);
  if (t_client == Caller::kReal) {
    return OnRealHost(
        LibcCall::open, [&](size_t) { return Real().openat(folder, path, flags, mode); },
        at.path.text);
  }
  HostCall call(LibcCall::open);
  bool real = false;
  int result = call.struck.error != 0 ? -call.struck.error : at.error != 0 ? -at.error : 0;
  if (result == 0) result = call.host.folders().Open(at.path, flags, mode, real);
  if (!real) return ReturnPath(call, at.path.text, result);
  // The trace does not show the number of a real descriptor, because it depends on the machine.
  if (TraceWriter* line = call.host.lines().Line("open"))
    line->Word(at.path.text).Word("result=real").End();
  return call.Leave(result);
}

bool IsEmpty(const char* path) { return path != nullptr && path[0] == '\0'; }

// stat of a path, or of the descriptor `folder` if the path is empty and AT_EMPTY_PATH is set.
int StatAt(int folder, const char* path, struct stat* out, int flags) {
  if ((flags & AT_EMPTY_PATH) != 0 && IsEmpty(path) && folder >= 0) {
    return fstat(folder, out);
  }
  return OnPathAt(
      LibcCall::stat, folder, path,
      [&](VirtualHost& host, const VirtualPath& at) { return host.folders().Stat(at, out); },
      [&](int from, const char* name) {
        return ShowTimes(Real().fstatat(from, name, out, flags), out);
      });
}

struct statx_timestamp ToStamp(const struct timespec& t) {
  struct statx_timestamp stamp = {};
  stamp.tv_sec = t.tv_sec;
  stamp.tv_nsec = static_cast<uint32_t>(t.tv_nsec);
  return stamp;
}

void ToStatx(const struct stat& from, struct statx* out) {
  std::memset(out, 0, sizeof *out);
  out->stx_mask = STATX_BASIC_STATS;
  out->stx_blksize = static_cast<uint32_t>(from.st_blksize);
  out->stx_nlink = static_cast<uint32_t>(from.st_nlink);
  out->stx_mode = static_cast<uint16_t>(from.st_mode);
  out->stx_ino = from.st_ino;
  out->stx_size = static_cast<uint64_t>(from.st_size);
  out->stx_blocks = static_cast<uint64_t>(from.st_blocks);
  out->stx_dev_minor = static_cast<uint32_t>(from.st_dev);
  out->stx_atime = ToStamp(from.st_atim);
  out->stx_mtime = ToStamp(from.st_mtim);
  out->stx_ctime = ToStamp(from.st_ctim);
}

int UnlinkAt(LibcCall id, int folder, const char* path, bool is_folder) {
  return OnPathAt(
      id, folder, path,
      [&](VirtualHost& host, const VirtualPath& at) {
        return is_folder ? host.folders().RemoveFolder(at) : host.folders().Unlink(at);
      },
      [&](int from, const char* name) {
        return Real().unlinkat(from, name, is_folder ? AT_REMOVEDIR : 0);
      });
}

// fchmod and fchown. They do not change virtual files, because there are no other users.
template <typename RealCall>
int OnOwnership(LibcCall id, int fd, RealCall real) {
  return OnDescriptor(
      id, fd,
      [&](HostCall& call) {
        const Descriptor* const d = call.host.descriptors().Find(fd);
        return d == nullptr || d->IsOnlyPath() ? -EBADF : 0;
      },
      real);
}

// For mkdtemp and mkstemp: tries random names until `make` succeeds with one that is free.
template <typename Make>
int MakeNamed(char* path, int suffix, Make make) {
  for (int tries = 0; tries < 1000; ++tries) {
    const size_t at = std::strlen(path) - static_cast<size_t>(suffix < 0 ? 0 : suffix) - 6;
    if (const int error = CurrentHost()->folders().FillTemplate(path, suffix); error != 0) {
      errno = -error;
      return -1;
    }
    const int made = make();
    if (made >= 0 || errno != EEXIST) return made;
    std::memset(path + at, 'X', 6);
  }
  errno = EEXIST;
  return -1;
}

}  // namespace

int ShowTimes(int result, struct stat* status) {
  if (result == 0 && InProgram()) CurrentHost()->program()->files().ShowTimes(*status);
  return result;
}

void ResolveForClient(int folder, const char* path, ResolvedPath& at) {
  Resolve(InClient() ? &CurrentHost()->descriptors() : nullptr, folder, path, at);
}

bool IsOnVirtualHost(const char* path) {
  if (!InClient()) return false;
  ResolvedPath at;
  ResolveForClient(AT_FDCWD, path, at);
  return at.owner == PathOwner::kVirtualHost;
}

int ReturnPath(HostCall& call, const char* path, int result) {
  if (TraceWriter* line = call.host.lines().Line(LibcCallName(call.id))) {
    line->Word(path).Field("result", result).End();
  }
  return call.Leave(result);
}

}  // namespace cmapsim::host

using namespace cmapsim;  // NOLINT(google-build-using-namespace): the C library's names follow

extern "C" {

// Opening ----------------------------------------------------------------------------------------

int open(const char* path, int flags, ...) {
  va_list arguments;
  va_start(arguments, flags);
  const auto mode = va_arg(arguments, mode_t);
  va_end(arguments);
  return OpenAt(AT_FDCWD, path, flags, mode);
}

int openat(int folder, const char* path, int flags, ...) {
  va_list arguments;
  va_start(arguments, flags);
  const auto mode = va_arg(arguments, mode_t);
  va_end(arguments);
  return OpenAt(folder, path, flags, mode);
}

int mkostemps(char* path, int suffix, int flags) {
  if (!IsOnVirtualHost(path)) return Real().mkostemps(path, suffix, flags);
  return MakeNamed(path, suffix, [&] {
    return OpenAt(AT_FDCWD, path, (flags & ~O_ACCMODE) | O_RDWR | O_CREAT | O_EXCL, 0600);
  });
}

// Properties of a path ---------------------------------------------------------------------------

int stat(const char* path, struct stat* out) noexcept { return StatAt(AT_FDCWD, path, out, 0); }
int fstatat(int folder, const char* path, struct stat* out, int flags) noexcept {
  return StatAt(folder, path, out, flags);
}

int __xstat(int, const char* path, struct stat* out) noexcept { return stat(path, out); }
int __lxstat(int, const char* path, struct stat* out) noexcept { return lstat(path, out); }
int __fxstatat(int, int folder, const char* path, struct stat* out, int flags) noexcept {
  return fstatat(folder, path, out, flags);
}

int statx(int folder, const char* path, int flags, unsigned mask, struct statx* out) noexcept {
  if (InClient()) {
    ResolvedPath at;
    ResolveForClient(folder, path, at);
    const bool of_descriptor = IsEmpty(path) && CurrentHost()->descriptors().IsVirtual(folder);
    if (at.owner != PathOwner::kRealHost || of_descriptor) {
      struct stat status = {};
      const int result = StatAt(folder, path, &status, flags);
      if (result == 0) ToStatx(status, out);
      return result;
    }
  }
  const int result = Real().statx(folder, path, flags, mask, out);
  struct stat status = {};
  status.st_dev = makedev(out->stx_dev_major, out->stx_dev_minor);
  status.st_ino = out->stx_ino;
  if (result != 0 || !InClient()) return result;
  struct statx_timestamp* const stamps[] = {&out->stx_atime, &out->stx_mtime, &out->stx_ctime};
  struct timespec* const times[] = {&status.st_atim, &status.st_mtim, &status.st_ctim};
  for (size_t i = 0; i < 3; ++i) *times[i] = {stamps[i]->tv_sec, stamps[i]->tv_nsec};
  ShowTimes(0, &status);
  for (size_t i = 0; i < 3; ++i) *stamps[i] = ToStamp(*times[i]);
  return 0;
}

int faccessat(int folder, const char* path, int mode, int flags) noexcept {
  return OnPathAt(
      LibcCall::access, folder, path,
      [&](VirtualHost& host, const VirtualPath& at) { return host.folders().Access(at, mode); },
      [&](int from, const char* name) { return Real().faccessat(from, name, mode, flags); });
}

// Changes ----------------------------------------------------------------------------------------

int truncate(const char* path, off_t size) noexcept {
  return OnPathAt(
      LibcCall::truncate, AT_FDCWD, path,
      [&](VirtualHost& host, const VirtualPath& at) { return host.folders().Truncate(at, size); },
      [&](int, const char* name) { return Real().truncate(name, size); });
}

int rmdir(const char* path) noexcept { return UnlinkAt(LibcCall::rmdir, AT_FDCWD, path, true); }

int unlinkat(int folder, const char* path, int flags) noexcept {
  if ((flags & ~AT_REMOVEDIR) != 0) return Real().unlinkat(folder, path, flags);  // EINVAL
  return UnlinkAt(LibcCall::unlink, folder, path, (flags & AT_REMOVEDIR) != 0);
}

int remove(const char* path) noexcept {
  if (!IsOnVirtualHost(path)) return Real().remove(path);
  const int before = errno;
  if (unlink(path) == 0) return 0;
  if (errno != EISDIR) return -1;
  errno = before;
  return rmdir(path);
}

int mkdirat(int folder, const char* path, mode_t mode) noexcept {
  return OnPathAt(
      LibcCall::mkdir, folder, path,
      [&](VirtualHost& host, const VirtualPath& at) { return host.folders().MakeFolder(at, mode); },
      [&](int from, const char* name) { return Real().mkdirat(from, name, mode); });
}

char* mkdtemp(char* path) noexcept {
  if (!IsOnVirtualHost(path)) return Real().mkdtemp(path);
  return MakeNamed(path, 0, [&] { return mkdir(path, 0700); }) < 0 ? nullptr : path;
}

int renameat2(int old_folder, const char* old_path, int folder, const char* path,
              unsigned flags) noexcept {
  if (t_client == Caller::kNone) {
    return Real().renameat2(old_folder, old_path, folder, path, flags);
  }
  ResolvedPath from;
  ResolvedPath to;
  ResolveForClient(old_folder, old_path, from);
  ResolveForClient(folder, path, to);
  const bool from_virtual = from.owner == PathOwner::kVirtualHost;
  const bool to_virtual = to.owner == PathOwner::kVirtualHost;
  if (!from_virtual && !to_virtual) {
    const bool from_at = from.owner == PathOwner::kRealHostAt;
    const bool to_at = to.owner == PathOwner::kRealHostAt;
    if (InProgram())
      CurrentHost()->program()->files().BeforeWrite(folder, to_at ? to.path.text : path, true);
    return Real().renameat2(old_folder, from_at ? from.path.text : old_path, folder,
                            to_at ? to.path.text : path, flags);
  }
  if (t_client == Caller::kReal) {
    const auto real = [&](size_t) {
      return Real().renameat2(old_folder, old_path, folder, path, flags);
    };
    return OnRealHost(LibcCall::rename, real, from_virtual ? from.path.text : to.path.text);
  }
  HostCall call(LibcCall::rename);
  int result = -call.struck.error;
  if (result == 0) result = -(from.error != 0 ? from.error : to.error);
  if (result == 0) {
    result =
        from_virtual && to_virtual ? call.host.folders().Rename(from.path, to.path, flags) : -EXDEV;
  }
  return ReturnPath(call, from_virtual ? from.path.text : to.path.text, result);
}

int fchmodat(int folder, const char* path, mode_t mode, int flags) noexcept {
  return OnPathAt(
      LibcCall::chmod, folder, path,
      [&](VirtualHost& host, const VirtualPath& at) { return host.folders().SetMode(at, mode); },
      [&](int from, const char* name) { return Real().fchmodat(from, name, mode, flags); });
}
int fchmod(int fd, mode_t mode) noexcept {
  return OnOwnership(LibcCall::chmod, fd, [&](size_t) { return Real().fchmod(fd, mode); });
}

int fchownat(int folder, const char* path, uid_t user, gid_t group, int flags) noexcept {
  return OnPathAt(
      LibcCall::chown, folder, path,
      [&](VirtualHost& host, const VirtualPath& at) { return host.folders().SetOwner(at); },
      [&](int from, const char* name) { return Real().fchownat(from, name, user, group, flags); });
}
int fchown(int fd, uid_t user, gid_t group) noexcept {
  return OnOwnership(LibcCall::chown, fd, [&](size_t) { return Real().fchown(fd, user, group); });
}

}  // extern "C"
