// The system calls of the idle machine that take a descriptor. A call on a real descriptor is left
// to harmless_calls.h, unless it duplicates or locks the descriptor.
#include <sys/syscall.h>

#include <algorithm>
#include <span>

#include "sim/host/calls/carry_out.h"
#include "sim/host/idle/idle_calls.h"
#include "sim/host/idle/open_files.h"

namespace cmapsim {
inline namespace host {
namespace {

// Returns the virtual file that a duplicate of `fd` shares. A real descriptor is first wrapped in a
// MachineFile, which also replaces it if it is the program's own. `fd` must be open.
VirtualFile& FileToCopy(VirtualHost& host, int fd) {
  Descriptors& all = host.descriptors();
  if (VirtualFile* const file = all.Find(fd)) return *file;
  VirtualFile& file = all.Keep(std::make_unique<MachineFile>(host, fd, all.IsOwn(fd)));
  if (all.IsOwn(fd)) all.Put(file, fd, Real().fcntl(fd, F_GETFD) != 0 ? O_CLOEXEC : 0);
  return file;
}

int DuplicateTo(VirtualHost& host, int fd, int to, int flags) {
  if (!host.descriptors().IsOpen(fd) || to < 0 || to >= Descriptors::kEnd) return -EBADF;
  if (fd != to) host.descriptors().Put(FileToCopy(host, fd), to, flags);
  return to;
}

// A read or write that may wait is counted and subject to faults, like the interposed function.
template <typename Body>
long RunAsCountedCall(LibcCall id, int fd, Body body) {
  RequireRun(*g_host, "blocking I/O on a pipe or a device outside `run`");
  const HarnessScope harness;
  const int64_t result = OnFile(id, fd, body);
  return result < 0 ? -errno : result;
}

// Without `at`, these two use the file's position.
long ReadPart(VirtualFile& file, int fd, iovec part, std::optional<off_t> at) {
  auto* const plain = file.As<PlainFile>();
  auto* const out = static_cast<char*>(part.iov_base);
  if (plain != nullptr && !plain->MayRead()) return -EBADF;
  if (at) return plain != nullptr ? plain->ReadAt(out, part.iov_len, *at) : -ESPIPE;
  const long result = plain != nullptr ? file.Read(out, part.iov_len, false) : -EAGAIN;
  if (result != -EAGAIN) return result;
  return RunAsCountedCall(LibcCall::read, fd, [&](HostCall& call, VirtualFile& same) {
    return Receive(call, same, out, part.iov_len, 0);
  });
}

long WritePart(VirtualFile& file, int fd, iovec part, std::optional<off_t> at) {
  const std::string_view bytes(static_cast<char*>(part.iov_base), part.iov_len);
  if (auto* const plain = file.As<PlainFile>())
    return !plain->MayWrite() ? -EBADF : at ? plain->WriteAt(bytes, *at) : file.Write(bytes);
  if (at) return -ESPIPE;
  return RunAsCountedCall(LibcCall::write, fd, [&](HostCall& call, VirtualFile& same) {
    return Send(call, same, bytes.data(), bytes.size(), 0);
  });
}

template <typename Move>
long TransferIovecs(VirtualHost& host, int fd, std::span<const iovec> parts,
                    std::optional<off_t> at, Move move) {
  if (at && *at < 0) return -EINVAL;
  long done = 0;
  for (const iovec& part : parts) {
    VirtualFile* const file = host.descriptors().Find(fd);  // it may be closed during a wait
    const long result = file == nullptr                                ? -EBADF
                        : part.iov_base == nullptr && part.iov_len > 0 ? -EFAULT
                                                                       : move(*file, fd, part, at);
    if (result < 0) return done > 0 ? done : result;
    done += result;
    if (at) *at += result;
    if (static_cast<size_t>(result) < part.iov_len) break;
  }
  return done;
}

// The errors of sendfile(2), or else of copy_file_range(2), that depend only on the two files.
int CheckCopy(VirtualHost& host, int from, int to, bool is_sendfile) {
  const auto flags_of = [&host](int fd) {
    const long flags = MakeSystemCallIfHarmless(host, {SYS_fcntl, {fd, F_GETFL}});
    return flags < 0 ? O_PATH : flags;
  };
  const long in = flags_of(from);
  const long out = flags_of(to);
  struct stat source = {};
  struct stat target = {};
  if (((in | out) & O_PATH) != 0) return -EBADF;
  StatDescriptor(host, from, &source);
  StatDescriptor(host, to, &target);
  if (!is_sendfile && (S_ISDIR(source.st_mode) || S_ISDIR(target.st_mode))) return -EISDIR;
  if (!is_sendfile && (!S_ISREG(source.st_mode) || !S_ISREG(target.st_mode))) return -EINVAL;
  if ((in & O_ACCMODE) == O_WRONLY || (out & O_ACCMODE) == O_RDONLY) return -EBADF;
  if ((out & O_APPEND) != 0) return is_sendfile ? -EINVAL : -EBADF;
  if (S_ISDIR(source.st_mode)) return -EINVAL;
  return IdOf(source) == IdOf(target) ? host.NeedWorld("a copy within one file") : 0;
}

// sendfile(2) and copy_file_range(2), which may move fewer bytes than were asked for.
long CopyBytes(VirtualHost& host, int from, off_t* from_at, int to, off_t* to_at, size_t size) {
  std::string& bytes = host.tasks().current().ScratchBuffer();
  bytes.resize(std::min<size_t>(size, 1 << 20));
  const auto serve = [&](long number, int fd, long second, long third, long fourth = 0) {
    return MakeSystemCallIfHarmless(host, {number, {fd, second, third, fourth}});
  };
  const auto buffer = reinterpret_cast<long>(bytes.data());
  const off_t begin = from_at != nullptr ? *from_at : serve(SYS_lseek, from, 0, SEEK_CUR);
  if (begin < 0) return -EINVAL;
  long moved = serve(SYS_pread64, from, buffer, std::ssize(bytes), begin);
  if (moved > 0)
    moved = serve(to_at ? SYS_pwrite64 : SYS_write, to, buffer, moved, to_at ? *to_at : 0);
  if (moved <= 0) return moved;
  if (to_at != nullptr) *to_at += moved;
  if (from_at != nullptr) {
    *from_at += moved;
  } else {
    serve(SYS_lseek, from, moved, SEEK_CUR);
  }
  return moved;
}

int TakeFileLock(VirtualHost& host, PlainFile& file, FileLock wanted, bool waits) {
  wanted.task = host.RunningTask();
  FileLocks& locks = host.file_locks();
  const auto is_free = [&] { return locks.FindConflict(wanted) == nullptr; };
  // flock(2) gives up the file's old lock before it waits for the new one.
  if (!is_free() && wanted.is_flock) locks.Set({wanted.inode, &file, true, F_UNLCK});
  if (!is_free() && !waits) return -EAGAIN;
  if (!is_free()) RequireRun(host, "a wait for a file lock outside `run`");
  file.Hold();
  const bool has_it =
      is_free() ||
      host.waits().Until(kForever, is_free, wanted.is_flock ? "flock" : "fcntl", OnSignal::kRestart,
                         EndedBy::kThread, &wanted) == WakeReason::kReady;
  if (has_it) locks.Set(wanted);
  host.descriptors().Release(file);
  if (!has_it) host.OnReturn();
  return has_it ? 0 : -EINTR;
}

// Returns the file in memory, and so with an inode. Null for a file without a path. The program
// cannot open that a second time, so its locks are always free.
PlainFile* FileToLock(VirtualHost& host, int fd) {
  PathEntry* const entry = EntryOfDescriptor(host, fd);
  if (entry == nullptr) return nullptr;
  host.files().CopyToMemory(*entry);
  return host.descriptors().FindAs<PlainFile>(fd);
}

int LockWholeFile(VirtualHost& host, int fd, int operation) {
  const int how = operation & ~LOCK_NB;
  if (how != LOCK_SH && how != LOCK_EX && how != LOCK_UN) return -EINVAL;
  PlainFile* const file = FileToLock(host, fd);
  if (file == nullptr) return 0;
  const short type = how == LOCK_SH ? F_RDLCK : how == LOCK_EX ? F_WRLCK : F_UNLCK;
  return TakeFileLock(host, *file, {file->entry()->inode.get(), file, true, type},
                      how == operation);
}

int LockRange(VirtualHost& host, int fd, int command, struct flock* range) {
  if (range == nullptr) return -EFAULT;
  const bool asks = command == F_GETLK || command == F_OFD_GETLK;
  const bool is_of_file = command >= F_OFD_GETLK;
  if (range->l_whence < SEEK_SET || range->l_whence > SEEK_END ||
      (is_of_file && range->l_pid != 0) || (command == F_GETLK && range->l_type == F_UNLCK))
    return -EINVAL;
  PlainFile* const file = FileToLock(host, fd);
  if (file == nullptr) {
    if (asks) range->l_type = F_UNLCK;
    return 0;
  }
  const Inode* const inode = file->entry()->inode.get();
  off_t from = range->l_whence == SEEK_CUR   ? file->Seek(0, SEEK_CUR)
               : range->l_whence == SEEK_END ? inode->status.st_size
                                             : 0;
  off_t to = FileLock::kEnd;
  if (__builtin_add_overflow(from, range->l_start, &from) ||
      (range->l_len != 0 && __builtin_add_overflow(from, range->l_len, &to)))
    return -EOVERFLOW;
  const FileLock wanted = {inode,         is_of_file ? file : nullptr, false,
                           range->l_type, std::min(from, to),          std::max(from, to)};
  if (wanted.begin < 0 || wanted.type < F_RDLCK || wanted.type > F_UNLCK) return -EINVAL;
  if (!asks) {
    if ((wanted.type == F_RDLCK && !file->MayRead()) ||
        (wanted.type == F_WRLCK && !file->MayWrite()))
      return -EBADF;
    return TakeFileLock(host, *file, wanted, command == F_SETLKW || command == F_OFD_SETLKW);
  }
  const FileLock* const other = host.file_locks().FindConflict(wanted);
  if (other == nullptr) {
    range->l_type = F_UNLCK;
    return 0;
  }
  *range = {other->type, SEEK_SET, other->begin,
            other->end == FileLock::kEnd ? 0 : other->end - other->begin,
            other->owner != nullptr ? -1 : host.processes().own()};
  return 0;
}

std::optional<long> ServeFcntl(VirtualHost& host, int fd, int command, long argument) {
  Descriptors& all = host.descriptors();
  if (command == F_DUPFD || command == F_DUPFD_CLOEXEC)
    return Duplicate(host, fd, static_cast<int>(argument), command == F_DUPFD ? 0 : O_CLOEXEC);
  if (!all.IsOpen(fd)) return -EBADF;
  if ((command >= F_GETLK && command <= F_SETLKW) ||
      (command >= F_OFD_GETLK && command <= F_OFD_SETLKW))
    return IsUsable(host, fd) ? LockRange(host, fd, command, PointerIn<struct flock>(argument))
                              : -EBADF;
  if (command == F_SETFL && !IsUsable(host, fd)) return -EBADF;
  if (all.Find(fd) == nullptr) return std::nullopt;
  return ControlFile(host, fd, command, argument);
}

int Allocate(VirtualHost& host, PlainFile& file, long mode, off_t at, off_t size) {
  struct stat status = {};
  file.Stat(&status);
  if (at < 0 || size <= 0) return -EINVAL;
  if (!file.MayWrite()) return -EBADF;
  if (!S_ISREG(status.st_mode)) return S_ISFIFO(status.st_mode) ? -ESPIPE : -ENODEV;
  if (mode != 0)
    return mode == FALLOC_FL_KEEP_SIZE ? 0 : host.NeedWorld("fallocate with this mode");
  if (size > FileLock::kEnd - at) return -EFBIG;
  return file.Resize(std::max(status.st_size, at + size));
}

bool IsOnDisk(PlainFile& file) {
  struct stat status = {};
  file.Stat(&status);
  return S_ISREG(status.st_mode) || S_ISDIR(status.st_mode) || S_ISBLK(status.st_mode);
}

// Serves the calls that the idle machine handles only for a virtual descriptor. `file` is null if
// the descriptor is not IsUsable.
std::optional<long> ServeOnFile(VirtualHost& host, VirtualFile* file, const RealSystemCall& call) {
  const auto& a = call.arguments;
  const auto fd = static_cast<int>(a[0]);
  const iovec one = {PointerIn(a[1]), static_cast<size_t>(a[2])};
  const auto parts = [&] { return std::span(PointerIn<iovec>(a[1]), static_cast<unsigned>(a[2])); };
  PlainFile* const plain = file == nullptr ? nullptr : file->As<PlainFile>();
  // The error of a call that needs a plain file.
  const auto unless_plain = [&](int error) { return file == nullptr ? -EBADF : -error; };
  switch (call.number) {
    case SYS_read:
      return TransferIovecs(host, fd, {&one, 1}, {}, ReadPart);
    case SYS_readv:
      return TransferIovecs(host, fd, parts(), {}, ReadPart);
    case SYS_pread64:
      return TransferIovecs(host, fd, {&one, 1}, a[3], ReadPart);
    case SYS_preadv:
      return TransferIovecs(host, fd, parts(), a[3], ReadPart);
    case SYS_write:
      return TransferIovecs(host, fd, {&one, 1}, {}, WritePart);
    case SYS_writev:
      return TransferIovecs(host, fd, parts(), {}, WritePart);
    case SYS_pwrite64:
      return TransferIovecs(host, fd, {&one, 1}, a[3], WritePart);
    case SYS_pwritev:
      return TransferIovecs(host, fd, parts(), a[3], WritePart);
    case SYS_close:
      return host.descriptors().Close(fd);
    case SYS_lseek:
      return plain ? plain->Seek(a[1], static_cast<int>(a[2])) : unless_plain(ESPIPE);
    case SYS_getdents64:
      return plain ? plain->ReadNames(PointerIn(a[1]), one.iov_len) : unless_plain(ENOTDIR);
    case SYS_ftruncate:
      return plain && plain->MayWrite() ? plain->Resize(a[1]) : unless_plain(EINVAL);
    case SYS_fallocate:
      return plain ? Allocate(host, *plain, static_cast<int>(a[1]), a[2], a[3])
                   : unless_plain(ESPIPE);
    case SYS_fsync:
    case SYS_fdatasync:
    case SYS_sync_file_range:
      return plain && IsOnDisk(*plain) ? 0 : unless_plain(EINVAL);
    case SYS_syncfs:
    case SYS_fadvise64:
      return plain && !plain->CanBePolled() ? 0 : unless_plain(EINVAL);
    case SYS_fgetxattr:
    case SYS_flistxattr:
      return unless_plain(EOPNOTSUPP);
    case SYS_ioctl:
      return file ? ControlDevice(host, fd, static_cast<unsigned>(a[1]), PointerIn<int>(a[2]))
                  : -EBADF;
    default:
      return std::nullopt;
  }
}

}  // namespace

bool IsUsable(VirtualHost& host, int fd) {
  const PlainFile* const file = host.descriptors().FindAs<PlainFile>(fd);
  return file != nullptr ? !file->IsOnlyPath() : host.descriptors().IsOpen(fd);
}

int StatDescriptor(VirtualHost& host, int fd, struct stat* out) {
  if (VirtualFile* const file = host.descriptors().Find(fd))
    return file->As<PlainFile>() ? file->As<PlainFile>()->Stat(out) : Stat(host, *file, out);
  return host.descriptors().IsOpen(fd) && Real().fstat(fd, out) == 0 ? 0 : -EBADF;
}

int Duplicate(VirtualHost& host, int fd, int least, int flags) {
  if (!host.descriptors().IsOpen(fd)) return -EBADF;
  if (least < 0 || least >= Descriptors::kEnd) return -EINVAL;
  return host.descriptors().Add(FileToCopy(host, fd), least, flags);
}

// The file keeps a real descriptor if possible. Virtual ones are closed after each input, but the C
// library keeps some files open from one input to the next, such as that of getpwent(3).
int AdoptRealDescriptor(VirtualHost& host, long real, int flags) {
  Descriptors& all = host.descriptors();
  auto fd = static_cast<int>(real);
  if (fd < 0) return fd;
  const bool has_streams = all.Find(0) && all.Find(1) && all.Find(2);
  const int command = (flags & O_CLOEXEC) != 0 ? F_DUPFD_CLOEXEC : F_DUPFD;
  while (has_streams && fd >= 0 && fd < Descriptors::kFirst && all.Find(fd) != nullptr)
    Real().close(std::exchange(fd, Real().fcntl(fd, command, fd + 1)));
  if (fd < 0) host.LackResource("a descriptor for a file", EMFILE);
  if (has_streams && fd < Descriptors::kFirst) {
    all.NoteSystemCall(fd, true);
    return fd;
  }
  VirtualFile& file = all.Keep(std::make_unique<MachineFile>(host, fd, true));
  Real().close(fd);
  return all.Add(file, 0, flags);
}

std::optional<long> ServeDescriptorCall(VirtualHost& host, const RealSystemCall& call) {
  Descriptors& all = host.descriptors();
  const auto& a = call.arguments;
  const auto fd = static_cast<int>(a[0]);
  const auto second = static_cast<int>(a[1]);
  switch (call.number) {
    case SYS_dup:
      return Duplicate(host, fd, 0, 0);
    case SYS_dup2:
      return DuplicateTo(host, fd, second, 0);
    case SYS_dup3:
      if (fd == second || (a[2] & ~O_CLOEXEC) != 0) return -EINVAL;
      return DuplicateTo(host, fd, second, static_cast<int>(a[2]));
    case SYS_fcntl:
      return ServeFcntl(host, fd, second, a[2]);
    case SYS_flock:
      return IsUsable(host, fd) ? LockWholeFile(host, fd, second) : -EBADF;
    case SYS_sendfile:
      if (const int error = CheckCopy(host, second, fd, true)) return error;
      return CopyBytes(host, second, PointerIn<off_t>(a[2]), fd, nullptr, a[3]);
    case SYS_copy_file_range:
      if (const int error = CheckCopy(host, fd, static_cast<int>(a[2]), false)) return error;
      return CopyBytes(host, fd, PointerIn<off_t>(a[1]), static_cast<int>(a[2]),
                       PointerIn<off_t>(a[3]), a[4]);
    case SYS_mmap: {
      const auto mapped = static_cast<int>(a[4]);
      if ((a[3] & MAP_ANONYMOUS) != 0 || all.Find(mapped) == nullptr) return std::nullopt;
      PlainFile* const file = all.FindAs<PlainFile>(mapped);
      // Ask for a world, because nothing would unmap the file at the end of the fuzzer's input.
      if (file == nullptr || (file->entry() != nullptr && file->entry()->Is(S_IFREG)))
        host.NeedWorld("mmap of an in-memory file from inside the C library");
      return file->Map(PointerIn(a[0]), a[1], static_cast<int>(a[2]), static_cast<int>(a[3]), a[5]);
    }
    default:
      if (all.Find(fd) == nullptr && !Descriptors::IsVirtual(fd) && !all.IsHidden(fd))
        return std::nullopt;
      return ServeOnFile(host, IsUsable(host, fd) ? all.Find(fd) : nullptr, call);
  }
}

}  // namespace host
}  // namespace cmapsim
