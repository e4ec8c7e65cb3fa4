// Opens, describes, controls and closes files.
#include <stdio_ext.h>
#include <sys/syscall.h>
#include <sys/sysmacros.h>

#include <algorithm>
#include <cstring>
#include <memory>

#include "sim/host/calls/carry_out.h"
#include "sim/host/files/pipe.h"
#include "sim/host/idle/open_files.h"
#include "sim/injection/definitions.h"

namespace cmapsim {
inline namespace host {
namespace {

int Open(VirtualHost& host, const VirtualPath& at, const ShmEntry& entry, int flags) {
  if (entry.is_directory()) {
    if ((flags & O_PATH) == 0 && (flags & O_ACCMODE) != O_RDONLY) return -EISDIR;
    return host.descriptors().Open(std::make_unique<OpenDirectory>(host.service(), at.view()),
                                   flags);
  }
  if ((flags & O_DIRECTORY) != 0) return -ENOTDIR;
  if ((flags & O_PATH) != 0) host.NeedWorld("open with O_PATH");
  if ((flags & O_TRUNC) != 0) static_cast<void>(entry.Truncate(0));
  auto file = std::make_unique<ServiceFile>(entry, host.tasks().current().number);
  return host.descriptors().Open(std::move(file), flags & O_CLOEXEC);
}

// Whether a real call must be checked here, because the idle machine will not see it.
bool NeedsHarmCheck() { return InFuzzedClient() && !g_host->has_idle_machine(); }

bool IsStandardStream(FILE* stream) {
  return stream == stdin || stream == stdout || stream == stderr;
}

// Whether the simulated service handles this virtual path. With an idle machine, it handles below
// /dev/shm only the directories of its connections, and the idle machine handles the rest.
bool IsPathOfService(const VirtualPath& at) {
  return !g_host->has_idle_machine() || !at.view().starts_with("/dev/shm/") ||
         g_host->service().FindConnection(at.view()) >= 0;
}

}  // namespace

int ControlFile(VirtualHost& host, int fd, int command, long argument) {
  VirtualFile& file = *host.descriptors().Find(fd);
  auto* const plain = file.As<PlainFile>();
  if (command == F_GETFD) return host.descriptors().ClosesOnExec(fd) ? FD_CLOEXEC : 0;
  if (command == F_GETFL && file.As<OpenDirectory>() == nullptr) {
    const auto* const end = file.As<PipeEnd>();
    const int access = end == nullptr ? O_RDWR : end->reads() ? O_RDONLY : O_WRONLY;
    return (plain != nullptr ? plain->flags : access) | (file.nonblocking ? O_NONBLOCK : 0);
  }
  if (command != F_SETFD && command != F_SETFL) host.NeedWorld("fcntl with this command");
  host.RequireExact(command == F_SETFD || (argument & ~(O_ACCMODE | O_NONBLOCK | O_CLOEXEC)) == 0,
                    "fcntl with a flag other than O_NONBLOCK");
  if (command == F_SETFD) host.descriptors().ClosesOnExec(fd) = (argument & FD_CLOEXEC) != 0;
  if (command == F_SETFL) file.nonblocking = (argument & O_NONBLOCK) != 0;
  if (command == F_SETFL && plain != nullptr)
    plain->flags = (plain->flags & ~O_APPEND) | static_cast<int>(argument & O_APPEND);
  return 0;
}

int ControlDevice(VirtualHost& host, int fd, unsigned long request, int* argument) {
  VirtualFile& file = *host.descriptors().Find(fd);
  if (request == FIOCLEX || request == FIONCLEX) {
    host.descriptors().ClosesOnExec(fd) = request == FIOCLEX;
  } else if (request == FIONBIO && argument != nullptr) {
    file.nonblocking = *argument != 0;
  } else if (request == FIONREAD && argument != nullptr &&
             (file.IsSocket() || file.As<PipeEnd>() != nullptr)) {
    *argument = file.BytesToRead();
  } else if (auto* const plain = file.As<PlainFile>()) {
    return plain->Control(static_cast<unsigned>(request), argument);
  } else if (host.runs_process() && (request == TCGETS || request == TIOCGWINSZ)) {
    return -ENOTTY;
  } else {
    host.NeedWorld("ioctl with this request");
  }
  return 0;
}

bool IsVirtualPathToChange(int directory, const char* path, VirtualPath& at,
                           std::string_view lacking) {
  if (IsVirtual(directory, path, at)) return true;
  struct stat status = {};
  if (InClient() && !g_host->has_idle_machine() &&
      Real().fstatat(directory, path, &status, AT_SYMLINK_NOFOLLOW) == 0)
    g_host->NeedWorld(lacking);
  return false;
}

// Without the idle machine, two kinds of paths need a world: one that leads out of a virtual
// directory, and one of the client's own files in /proc.
bool IsVirtual(int directory, const char* path, VirtualPath& at) {
  if (!InClient()) return false;
  const bool in_virtual = Descriptors::IsVirtual(directory) && !IsPlainFd(directory) &&
                          (IsEmptyPath(path) || path[0] != '/');
  if (in_virtual) {
    VirtualFile* const file = g_host->descriptors().Find(directory);
    const auto* const open = file == nullptr ? nullptr : file->As<OpenDirectory>();
    if (open == nullptr || IsEmptyPath(path) || !at.Append(open->path()))
      g_host->NeedWorld("a path relative to this descriptor");
  } else if (IsEmptyPath(path) || path[0] != '/') {
    return false;
  }
  if (at.Append(path) && at.IsVirtual()) return IsPathOfService(at);
  if (g_host->has_idle_machine()) return false;
  static_assert(kClientPid == 4242);
  if (in_virtual || at.view().starts_with("/proc/4242") || at.view().starts_with("/proc/self/fd")) {
    g_host->NeedWorld(in_virtual ? "a path that leaves /dev/shm" : "its own files in /proc");
  }
  return false;
}

// A fuzz target's stream is recorded, so that it can be reported as a leak if it stays open.
FILE* OpenStream(VirtualHost& host, const char* path, const char* mode) {
  const bool writes = std::strpbrk(mode, "wa+") != nullptr;
  if (!host.has_idle_machine() &&
      !HarmOfOpening(AT_FDCWD, path, writes ? O_RDWR | O_CREAT : O_RDONLY).empty())
    host.NeedWorld(writes ? "fopen for writing" : "fopen of a device or a pipe");
  FILE* const stream = Real().fopen(path, mode);
  if (stream != nullptr && host.code() == ClientCode::kFuzzTarget &&
      !host.descriptors().RecordRealOpen(fileno(stream))) {
    host.NeedWorld("fopen of more than 64 real files");
  }
  return stream;
}

// The FILEs of the standard streams outlast the run, so only their descriptors change.
FILE* ReopenStream(VirtualHost& host, const char* path, const char* mode, FILE* stream) {
  if (!host.has_idle_machine()) {
    if (!host.IsOwnStream(fileno(stream)) || path == nullptr || std::strcmp(path, "/dev/null") != 0)
      host.NeedWorld("freopen");
    return stream;
  }
  if (!IsStandardStream(stream)) return Real().freopen(path, mode, stream);
  fflush(stream);
  clearerr(stream);
  if (path == nullptr) return stream;
  FILE* const opened = Real().fopen(path, mode);
  if (opened == nullptr) return nullptr;
  __fpurge(stream);
  if (fileno(opened) == fileno(stream)) {
    opened->_fileno = -1;
  } else {
    Real().dup2(fileno(opened), fileno(stream));
  }
  Real().fclose(opened);
  return stream;
}

bool IsHarmlessRedirect(VirtualHost& host, int fd, int at) {
  const HarnessScope harness;
  struct stat status = {};
  return host.IsOwnStream(at) &&
         (host.IsOwnStream(fd) || (Real().fstat(fd, &status) == 0 && S_ISCHR(status.st_mode) &&
                                   status.st_rdev == makedev(1, 3)));
}

DIR* RecordRealDirectoryStream(VirtualHost& host, DIR* stream) {
  if (stream != nullptr && !host.descriptors().RecordRealOpen(Real().dirfd(stream)))
    host.NeedWorld("opendir of more than 64 real files");
  return stream;
}

int CloseStream(VirtualHost& host, FILE* stream) {
  const int fd = fileno(stream);
  if (host.IsOwnStream(fd)) return fflush(stream);
  if (host.has_idle_machine() && IsStandardStream(stream)) return fflush(stream) | close(fd);
  if (NeedsHarmCheck()) RequireHarmless(host, {SYS_close, {fd}});
  const int result = Real().fclose(stream);
  host.descriptors().RecordRealClose(fd);
  return result;
}

// No program can call exec, so CLOSE_RANGE_CLOEXEC has no effect.
int CloseRange(VirtualHost& host, unsigned first, unsigned last, int flags) {
  Descriptors& all = host.descriptors();
  if (!all.has_inherited()) host.NeedWorld("close_range");
  if (first > last) return FailWithErrno(EINVAL);
  if ((flags & CLOSE_RANGE_CLOEXEC) != 0) return 0;
  const int before = errno;
  for (size_t fd = first; fd <= last && fd < Descriptors::kFirst + all.all().size(); ++fd) {
    const auto number = static_cast<int>(fd);
    if (!Descriptors::IsVirtual(number) || all.Find(number) != nullptr) close(number);
  }
  errno = before;
  return 0;
}

int Stat(VirtualHost& host, VirtualFile& file, struct stat* out) {
  if (const auto* const of_service = file.As<ServiceFile>()) return of_service->entry().Stat(out);
  if (file.HasPath()) host.NeedWorld("fstat of a directory in /dev/shm");
  host.RequireExact(false, "fstat of a socket, a pipe or a similar file");
  *out = {};
  out->st_mode = file.IsSocket() ? S_IFSOCK | static_cast<ServiceSocket&>(file).permissions
                                 : (file.As<PipeEnd>() != nullptr ? S_IFIFO : 0) | 0600;
  return 0;
}

struct statx StatxOf(const struct stat& status) {
  const auto time = [](timespec of) {
    return statx_timestamp{of.tv_sec, static_cast<uint32_t>(of.tv_nsec), 0};
  };
  struct statx out = {};
  out.stx_mask = STATX_BASIC_STATS;
  out.stx_blksize = static_cast<uint32_t>(status.st_blksize);
  out.stx_nlink = static_cast<uint32_t>(status.st_nlink);
  out.stx_uid = status.st_uid;
  out.stx_gid = status.st_gid;
  out.stx_mode = static_cast<uint16_t>(status.st_mode);
  out.stx_ino = status.st_ino;
  out.stx_size = static_cast<uint64_t>(status.st_size);
  out.stx_blocks = static_cast<uint64_t>(status.st_blocks);
  out.stx_atime = time(status.st_atim);
  out.stx_ctime = time(status.st_ctim);
  out.stx_mtime = time(status.st_mtim);
  out.stx_rdev_major = major(status.st_rdev);
  out.stx_rdev_minor = minor(status.st_rdev);
  out.stx_dev_major = major(status.st_dev);
  out.stx_dev_minor = minor(status.st_dev);
  return out;
}

off_t SeekWithinSize(off_t size, off_t& position, off_t by, int whence) {
  if (whence == SEEK_DATA || whence == SEEK_HOLE) {
    if (by < 0 || by >= size) return -ENXIO;
    position = whence == SEEK_DATA ? by : size;
    return position;
  }
  const off_t from = whence == SEEK_CUR ? position : whence == SEEK_END ? size : 0;
  off_t to = 0;
  if (whence < SEEK_SET || whence > SEEK_END || __builtin_add_overflow(from, by, &to) || to < 0)
    return -EINVAL;
  position = to;
  return position;
}

off_t SeekInVirtualFile(VirtualHost& host, VirtualFile& file, off_t by, int whence) {
  if (auto* const of_service = file.As<ServiceFile>())
    return SeekWithinSize(static_cast<off_t>(of_service->entry().Size()), of_service->position, by,
                          whence);
  if (file.HasPath()) host.NeedWorld("lseek of a directory in /dev/shm");
  host.RequireExact(file.IsSocket() || file.As<PipeEnd>() != nullptr, "lseek of this file");
  return -ESPIPE;
}

// posix_fallocate has nothing to do, because the service has already given the file its size.
int Resize(VirtualFile& file, off_t size, bool only_grows) {
  const auto* const of_service = file.As<ServiceFile>();
  if (of_service == nullptr || size < 0) return -EINVAL;
  return only_grows ? 0 : of_service->entry().Truncate(size);
}

}  // namespace host
}  // namespace cmapsim

using namespace cmapsim;  // NOLINT(google-build-using-namespace): the C library's names follow

extern "C" {

int openat(int directory, const char* path, int flags, ...) {
  const auto mode = CMAPSIM_ARGUMENT_AFTER(flags, mode_t);
  VirtualPath at;
  if (IsVirtual(directory, path, at)) {
    if ((flags & O_CREAT) != 0 || (flags & O_TMPFILE) == O_TMPFILE)
      g_host->NeedWorld("open with O_CREAT");
    return OnPath(LibcCall::open, at, [&](HostCall& call, const ShmEntry& entry) {
      return Open(call.host, at, entry, flags);
    });
  }
  if (InClient() && !g_host->has_idle_machine()) {
    if (const std::string_view harm = HarmOfOpening(directory, path, flags); !harm.empty())
      g_host->NeedWorld(harm);
  }
  const int fd = Real().openat(directory, path, flags, mode);
  if (InClient() && fd >= 0 && !g_host->descriptors().RecordRealOpen(fd))
    g_host->NeedWorld("open of more than 64 real files");
  return fd;
}

int fstatat(int directory, const char* path, struct stat* out, int flags) noexcept {
  if ((flags & AT_EMPTY_PATH) != 0 && directory >= 0 && IsEmptyPath(path))
    return fstat(directory, out);
  VirtualPath at;
  if (!IsVirtual(directory, path, at)) return Real().fstatat(directory, path, out, flags);
  return OnPath(LibcCall::stat, at,
                [&](HostCall&, const ShmEntry& entry) { return entry.Stat(out); });
}

// It is counted as fstat or stat.
int statx(int directory, const char* path, int flags, unsigned mask, struct statx* out) noexcept {
  const bool is_of_descriptor = (flags & AT_EMPTY_PATH) != 0 && directory >= 0 && IsEmptyPath(path);
  if (is_of_descriptor ? !IsVirtualFd(directory) : !IsVirtual(directory, path))
    return Real().statx(directory, path, flags, mask, out);
  struct stat status = {};
  if (fstatat(directory, path, &status, flags) != 0) return -1;
  *out = StatxOf(status);
  return 0;
}

DIR* opendir(const char* path) {
  if (!InClient()) return Real().opendir(path);
  VirtualPath at;
  if (!IsVirtual(AT_FDCWD, path, at)) {
    if (!g_host->runs_process()) g_host->NeedWorld("opendir");
    return RecordRealDirectoryStream(*g_host, Real().opendir(path));
  }
  const int fd = OnPath(LibcCall::opendir, at, [&](HostCall& call, const ShmEntry& entry) {
    return Open(call.host, at, entry, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
  });
  return reinterpret_cast<DIR*>(static_cast<intptr_t>(std::max(fd, 0)));
}

dirent* readdir(DIR* stream) {
  if (!InClient() || IsRealDirectory(stream)) return Real().readdir(stream);
  VirtualFile* const file = g_host->descriptors().Find(DescriptorOfDirectory(stream));
  auto* const directory = file == nullptr ? nullptr : file->As<OpenDirectory>();
  if (directory == nullptr) g_host->NeedWorld("readdir");
  HostCall call(LibcCall::readdir);
  dirent* entry = nullptr;
  const int64_t result = call.RunUnlessFaultInjected([&] {
    entry = directory->Next();
    return entry != nullptr;
  });
  if (TraceWriter* const line = call.host.lines().Line("readdir")) {
    line->Word(entry == nullptr ? "" : entry->d_name).Field("result", result).End();
  }
  call.Leave(result);
  return entry;
}

int closedir(DIR* stream) {
  if (!InClient()) return Real().closedir(stream);
  if (IsRealDirectory(stream)) {
    const int real = Real().dirfd(stream);
    const int result = Real().closedir(stream);
    g_host->descriptors().RecordRealClose(real);
    return result;
  }
  const int fd = DescriptorOfDirectory(stream);
  const auto close = [fd](HostCall& call, VirtualFile&) {
    return call.host.descriptors().Close(fd);
  };
  return static_cast<int>(OnFile(LibcCall::closedir, fd, close));
}

// On Linux, close frees the descriptor even if it fails, except with EBADF (close(2)).
int close(int fd) {
  if (InClient() && g_host->IsOwnStream(fd)) return 0;
  // A daemon closes thousands of descriptors that it never opened when it starts. These calls are
  // not counted, so they do not look like a livelock unless they repeat, and no fault hits them.
  if (const auto result =
          InClient() ? g_host->descriptors().CloseIfNotOpenedByClient(fd) : std::nullopt) {
    static int last_fd = 0;
    const HarnessScope harness;
    if (std::exchange(last_fd, fd) == fd || fd < 0) g_host->OnUncountedCall(/*has_read=*/false);
    return *result < 0 ? FailWithErrno(-*result) : 0;
  }
  if (!IsVirtualFd(fd) || (fd <= STDERR_FILENO && g_host->has_idle_machine())) {
    if (NeedsHarmCheck()) RequireHarmless(*g_host, {SYS_close, {fd}});
    const int result = Real().close(fd);
    if (InClient()) g_host->descriptors().RecordRealClose(fd);
    return result;
  }
  HostCall call(LibcCall::close);
  RequireExactDescriptor(call.host, fd, "close");
  const int failed = call.injected.error;
  const int result = failed == EBADF ? 0 : call.host.descriptors().Close(fd);
  return static_cast<int>(call.Return(fd, failed != 0 ? -failed : result));
}

int fcntl(int fd, int command, ...) {
  const auto argument = CMAPSIM_ARGUMENT_AFTER(command, long);
  if (InClient() && (command == F_DUPFD || command == F_DUPFD_CLOEXEC)) {
    if (!g_host->has_idle_machine()) g_host->NeedWorld("fcntl with F_DUPFD");
    return Real().fcntl(fd, command, argument);
  }
  // A daemon may set FD_CLOEXEC on thousands of descriptors that are not open. As in close(), these
  // calls are not counted.
  if (command == F_SETFD && IsVirtualFd(fd) && g_host->descriptors().has_inherited() &&
      g_host->descriptors().Find(fd) == nullptr) {
    errno = EBADF;
    return -1;
  }
  if (NeedsHarmCheck() && !IsVirtualFd(fd)) RequireHarmless(*g_host, {SYS_fcntl, {fd, command}});
  if (!IsVirtualFd(fd)) return Real().fcntl(fd, command, argument);
  return static_cast<int>(OnFile(LibcCall::fcntl, fd, [&](HostCall& call, VirtualFile&) {
    return ControlFile(call.host, fd, command, argument);
  }));
}

int ioctl(int fd, unsigned long request, ...) noexcept {
  auto* const argument = CMAPSIM_ARGUMENT_AFTER(request, int*);
  if (NeedsHarmCheck() && !IsVirtualFd(fd))
    RequireHarmless(*g_host, {SYS_ioctl, {fd, static_cast<long>(request)}});
  if (!IsVirtualFd(fd)) return Real().ioctl(fd, request, argument);
  return static_cast<int>(OnFile(LibcCall::ioctl, fd, [&](HostCall& call, VirtualFile&) {
    return ControlDevice(call.host, fd, request, argument);
  }));
}

int posix_fallocate(int fd, off_t offset, off_t size) {
  if (!IsVirtualFd(fd, LibcCall::posix_fallocate)) return Real().posix_fallocate(fd, offset, size);
  const auto grow = [&](HostCall&, VirtualFile& file) { return Resize(file, offset + size, true); };
  return AsError([&] { return OnFile(LibcCall::posix_fallocate, fd, grow); });
}

}  // extern "C"
