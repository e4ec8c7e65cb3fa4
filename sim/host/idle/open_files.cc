#include "sim/host/idle/open_files.h"

#include <cstring>

#include "sim/host/calls/carry_out.h"
#include "sim/host/idle/idle_calls.h"

namespace cmapsim {
inline namespace host {
namespace {

ssize_t ResultOrNegativeErrno(ssize_t result) { return result == -1 ? -errno : result; }

}  // namespace

ssize_t MemoryFile::Read(char* out, size_t size, bool /*peek*/) {
  const ssize_t result = ReadAt(out, size, position_);
  if (result > 0) position_ += result;
  return result;
}

ssize_t MemoryFile::Write(std::string_view bytes) {
  if ((flags & O_APPEND) != 0) position_ = inode_->status.st_size;
  const ssize_t result = WriteAt(bytes, position_);
  if (result > 0) position_ += result;
  return result;
}

// With O_APPEND, Linux appends even in pwrite(2), and ignores the offset.
ssize_t MemoryFile::WriteAt(std::string_view bytes, off_t at) {
  if (inode_->reboots) EndByReboot(host_);
  inode_->status.st_mtim = inode_->status.st_ctim = host_.files().Now();
  return inode_->Write(bytes, (flags & O_APPEND) != 0 ? inode_->status.st_size : at);
}

off_t MemoryFile::Seek(off_t by, int whence) {
  return SeekWithinSize(inode_->status.st_size, position_, by, whence);
}

int MemoryFile::Resize(off_t size) { return host_.files().Truncate(*inode_, size); }

ssize_t MemoryFile::Map(void* address, size_t size, int protection, int how, off_t at) {
  const bool writes = (how & MAP_SHARED) != 0 && (protection & PROT_WRITE) != 0;
  if (!MayRead() || (writes && !MayWrite())) return -EACCES;
  return inode_->Map(address, size, protection, how, at);
}

void MemoryFile::OnClose() { host_.file_locks().Release(*this); }

off_t ListedDirectory::Seek(off_t by, int whence) {
  if (whence == SEEK_SET && by >= 0) next_ = static_cast<size_t>(by);
  return static_cast<off_t>(next_);
}

ssize_t ListedDirectory::ReadNames(char* out, size_t size) {
  if (next_ == 0) {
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
      is_own_(is_own) {}

MachineFile::~MachineFile() { Real().close(real_); }

int MachineFile::WritableFd() const {
  return is_own_ ? real_ : host_.NeedWorld("a change of a file that was open before the run");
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

int OutputPipe::Stat(struct stat* out) {
  *out = {};
  out->st_mode = S_IFIFO | 0600;
  out->st_nlink = 1;
  out->st_blksize = 4096;
  return 0;
}

ssize_t OutputPipe::Write(std::string_view bytes) {
  host_.Print(bytes);
  return std::ssize(bytes);
}

void RedirectReadersToCopy(VirtualHost& host, const std::shared_ptr<Inode>& copy) {
  Descriptors& all = host.descriptors();
  for (const int fd : all.OpenReal()) {
    struct stat status = {};
    if (Real().fstat(fd, &status) != 0 || status.st_dev != copy->status.st_dev ||
        status.st_ino != copy->status.st_ino)
      continue;
    auto file = std::make_unique<MemoryFile>(host, O_RDONLY, copy);
    file->Seek(Real().lseek(fd, 0, SEEK_CUR), SEEK_SET);
    all.Put(all.Keep(std::move(file)), fd, Real().fcntl(fd, F_GETFD) != 0 ? O_CLOEXEC : 0);
  }
}

const std::string* DirectoryPathOf(VirtualHost& host, int fd) {
  VirtualFile* const file = host.descriptors().Find(fd);
  if (file == nullptr) return nullptr;
  if (const auto* const of_service = file->As<OpenDirectory>()) return &of_service->path();
  return file->As<PlainFile>() != nullptr ? file->As<PlainFile>()->directory() : nullptr;
}

}  // namespace host
}  // namespace cmapsim
