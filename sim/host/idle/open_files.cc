#include "sim/host/idle/open_files.h"

#include <cstring>
#include <map>

#include "sim/host/calls/carry_out.h"
#include "sim/host/idle/idle_calls.h"

namespace cmapsim {
inline namespace host {
namespace {

ssize_t ResultOrNegativeErrno(ssize_t result) { return result == -1 ? -errno : result; }

}  // namespace

PathEntry* NamedFile::entry() { return &host_.files().Refresh(entry_); }

// A process loses its locks on a file when it closes any descriptor of that file (fcntl(2)).
void NamedFile::OnCloseOfNumber() {
  if (!IsOnlyPath()) host_.file_locks().Release(entry()->inode.get(), nullptr);
}

void NamedFile::OnClose() { host_.file_locks().Release(entry()->inode.get(), this); }

ssize_t MemoryFile::Read(char* out, size_t size, bool /*peek*/) {
  const ssize_t result = ReadAt(out, size, position_);
  if (result > 0) position_ += result;
  return result;
}

ssize_t MemoryFile::Write(std::string_view bytes) {
  if ((flags & O_APPEND) != 0 && !bytes.empty()) position_ = inode_->status.st_size;
  const ssize_t result = WriteAt(bytes, position_);
  if (result > 0) position_ += result;
  return result;
}

// With O_APPEND, Linux appends even in pwrite(2), and ignores the offset.
ssize_t MemoryFile::WriteAt(std::string_view bytes, off_t at) {
  if (bytes.empty()) return 0;
  if (inode_->reboots) EndByReboot(host_);
  if (host_.files().really_mapped.contains(IdOf(inode_->status)))
    host_.NeedWorld(kChangeOfLargeMapping);
  if ((flags & O_APPEND) != 0) at = inode_->status.st_size;
  if (at > FileLock::kEnd - std::ssize(bytes)) return -EINVAL;
  RequireSizeWithinLimit(host_, at + std::ssize(bytes));
  inode_->status.st_mtim = inode_->status.st_ctim = host_.files().Now();
  return inode_->Write(bytes, at);
}

off_t MemoryFile::Seek(off_t by, int whence) {
  return SeekWithinSize(inode_->status.st_size, position_, by, whence);
}

int MemoryFile::Resize(off_t size) { return host_.files().Truncate(*inode_, size); }

ssize_t MemoryFile::Map(void* address, size_t size, int protection, int how, off_t at) {
  const int memfd = inode_->MoveToMemfd();
  if (memfd == -ENOSPC) host_.NeedWorld("mappings of more than 64 MiB of modified files");
  if (memfd < 0) host_.LackResource("a memfd for a mapped file", -memfd);
  // Open the memfd with this file's access mode, which Linux checks in mmap(2) and mprotect(2).
  const int access = flags & O_ACCMODE;
  const int fd =
      access == O_RDWR ? memfd : Real().openat(AT_FDCWD, PathOfDescriptor(memfd).c_str(), access);
  if (fd < 0) host_.LackResource("a descriptor for a mapped file", errno);
  const ssize_t made = ResultOrNegativeErrno(
      reinterpret_cast<ssize_t>(Real().mmap(address, size, protection, how, fd, at)));
  if (fd != memfd) Real().close(fd);
  return made;
}

int MemoryFile::Control(unsigned request, void* argument) {
  if (request != FIONREAD) return -ENOTTY;
  if (argument == nullptr) return -EFAULT;
  *static_cast<int*>(argument) = static_cast<int>(inode_->status.st_size - position_);
  return 0;
}

off_t ListedDirectory::Seek(off_t by, int whence) {
  if (whence != SEEK_SET && whence != SEEK_CUR)
    host_.NeedWorld("lseek in a directory with this whence value");
  if (whence == SEEK_CUR) by += static_cast<off_t>(next_);
  if (by < 0) return -EINVAL;
  next_ = static_cast<size_t>(by);
  return by;
}

ssize_t ListedDirectory::ReadNames(char* out, size_t size) {
  if (entry()->inode && entry_.status().st_nlink == 0) return -ENOENT;
  if (next_ == 0 || names_.empty()) {
    names_ = {{".", DT_DIR}, {"..", DT_DIR}};
    for (const auto& each : host_.files().List(entry_)) names_.emplace_back(each);
  }
  size_t done = 0;
  for (; next_ < names_.size(); ++next_) {
    const auto& [name, type] = names_[next_];
    const size_t length = (offsetof(dirent, d_name) + name.size() + 8) / 8 * 8;
    if (done + length > size) return done == 0 ? -EINVAL : static_cast<ssize_t>(done);
    dirent entry = {
        next_ + 1, static_cast<off_t>(next_ + 1), static_cast<uint16_t>(length), type, {}};
    name.copy(entry.d_name, NAME_MAX);
    std::memcpy(out + done, &entry, length);
    done += length;
  }
  return static_cast<ssize_t>(done);
}

// The duplicate gets a number of at least kFirst, so it cannot collide with the program's real
// descriptors.
MachineFile::MachineFile(VirtualHost& host, int real, bool is_own)
    : PlainFile(host, Real().fcntl(real, F_GETFL)),
      real_(Real().fcntl(real, F_DUPFD_CLOEXEC, Descriptors::kFirst)),
      is_own_(is_own) {
  if (real_ < 0) host.LackResource("a duplicate descriptor", errno);
}

MachineFile::~MachineFile() { Real().close(real_); }

int MachineFile::WritableFd() const {
  return is_own_ ? real_ : host_.NeedWorld("a change to a file that was opened before the run");
}

int MachineFile::Stat(struct stat* out) { return Real().fstat(real_, out) == 0 ? 0 : -errno; }

ssize_t MachineFile::Read(char* out, size_t size, bool /*peek*/) {
  return ResultOrNegativeErrno(Real().read(real_, out, size));
}

ssize_t MachineFile::Write(std::string_view bytes) {
  return ResultOrNegativeErrno(Real().write(WritableFd(), bytes.data(), bytes.size()));
}

ssize_t MachineFile::ReadAt(char* out, size_t size, off_t at) {
  return ResultOrNegativeErrno(pread(real_, out, size, at));
}

ssize_t MachineFile::WriteAt(std::string_view bytes, off_t at) {
  return ResultOrNegativeErrno(Real().pwrite(WritableFd(), bytes.data(), bytes.size(), at));
}

off_t MachineFile::Seek(off_t by, int whence) {
  return ResultOrNegativeErrno(Real().lseek(real_, by, whence));
}

int MachineFile::Resize(off_t size) {
  return Real().ftruncate(WritableFd(), size) == 0 ? 0 : -errno;
}

ssize_t MachineFile::Map(void* address, size_t size, int protection, int how, off_t at) {
  const int fd = (how & MAP_SHARED) != 0 && MayWrite() ? WritableFd() : real_;
  return ResultOrNegativeErrno(
      reinterpret_cast<ssize_t>(Real().mmap(address, size, protection, how, fd, at)));
}

int MachineFile::Control(unsigned request, void* argument) {
  if (request != FIONREAD) return -ENOTTY;
  return static_cast<int>(ResultOrNegativeErrno(Real().ioctl(real_, request, argument)));
}

int OutputPipe::Stat(struct stat* out) {
  *out = {};
  out->st_mode = S_IFIFO | 0600;
  out->st_nlink = 1;
  out->st_blksize = 4096;
  return 0;
}

ssize_t OutputPipe::Write(std::string_view bytes) {
  if (!host_.is_running())
    return ResultOrNegativeErrno(Real().write(stream_, bytes.data(), bytes.size()));
  host_.Print(bytes);
  return std::ssize(bytes);
}

int RealDescriptorOf(VirtualHost& host, int fd) {
  Descriptors& all = host.descriptors();
  if (all.Find(fd) == nullptr) return all.IsOpen(fd) ? fd : -1;
  return all.FindAs<PlainFile>(fd) != nullptr ? all.FindAs<PlainFile>(fd)->real() : -1;
}

void RedirectReadersToCopy(VirtualHost& host, const PathEntry& copy) {
  Descriptors& all = host.descriptors();
  std::map<int, VirtualFile*> files;  // by the real descriptor, which duplicates share
  for (int fd = 0; fd < Descriptors::kFirst + std::ssize(all.all()); ++fd) {
    const int real = all.IsOwn(fd) || all.Find(fd) != nullptr ? RealDescriptorOf(host, fd) : -1;
    struct stat status = {};
    if (real < 0 || Real().fstat(real, &status) != 0 || IdOf(status) != IdOf(copy.status()))
      continue;
    const bool is_real = all.Find(fd) == nullptr;
    VirtualFile*& file = files[real];
    if (file == nullptr) {
      const int flags = is_real ? Real().fcntl(fd, F_GETFL) : ControlFile(host, fd, F_GETFL, 0);
      auto made = std::make_unique<MemoryFile>(host, flags, copy);
      made->Seek(Real().lseek(real, 0, SEEK_CUR), SEEK_SET);
      file = &all.Keep(std::move(made));
    }
    const bool closes = is_real ? Real().fcntl(fd, F_GETFD) != 0 : bool{all.ClosesOnExec(fd)};
    all.Put(*file, fd, closes ? O_CLOEXEC : 0);
  }
}

PathEntry* EntryOfDescriptor(VirtualHost& host, int fd) {
  FileTree& tree = host.files();
  struct stat status = {};
  if (const int real = RealDescriptorOf(host, fd); real >= 0 && Real().fstat(real, &status) == 0) {
    const auto opened = tree.really_opened.find(IdOf(status));
    if (opened != tree.really_opened.end()) tree.CopyToMemory(opened->second);
  }
  PlainFile* const file = host.descriptors().FindAs<PlainFile>(fd);
  return file != nullptr ? file->entry() : nullptr;
}

void PrepareForMapping(VirtualHost& host, int fd) {
  constexpr off_t kMostCopied = 1 << 20;
  struct stat status = {};
  if (RealDescriptorOf(host, fd) < 0 || StatDescriptor(host, fd, &status) != 0) return;
  if (status.st_size <= kMostCopied) {
    EntryOfDescriptor(host, fd);
  } else {
    host.files().really_mapped.insert(IdOf(status));
  }
}

}  // namespace host
}  // namespace cmapsim
