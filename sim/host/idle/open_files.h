// What is behind a descriptor that a program has got from open(2) on the idle machine, and behind
// its standard output. As with a real file, the calls on these are not counted, and no fault hits
// them. They become system calls, which call_watch.h intercepts and descriptor_calls.cc serves.
//
// The functions return a count, 0 or -errno.
#pragma once

#include <fcntl.h>
#include <sys/stat.h>

#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "sim/host/files/virtual_file.h"
#include "sim/host/idle/file_tree.h"

namespace cmapsim {
inline namespace host {

// The defaults are those of a file without positions, such as a pipe.
class PlainFile : public VirtualFile {
 public:
  static constexpr Kind kKind = Kind::kPlain;
  PlainFile(VirtualHost& host, int open_flags)
      : VirtualFile(kKind), flags(open_flags & (O_ACCMODE | O_APPEND | O_PATH)), host_(host) {
    nonblocking = (open_flags & O_NONBLOCK) != 0;
  }

  [[nodiscard]] bool MayRead() const { return (flags & (O_WRONLY | O_PATH)) == 0; }
  [[nodiscard]] bool MayWrite() const { return (flags & O_ACCMODE) != O_RDONLY; }
  virtual int Stat(struct stat* out) = 0;
  virtual ssize_t ReadAt(char* /*out*/, size_t /*size*/, off_t /*at*/) { return -ESPIPE; }
  virtual ssize_t WriteAt(std::string_view /*bytes*/, off_t /*at*/) { return -ESPIPE; }
  virtual off_t Seek(off_t /*by*/, int /*whence*/) { return -ESPIPE; }
  virtual int Resize(off_t /*size*/) { return -EINVAL; }
  // mmap(2). Returns the address.
  virtual ssize_t Map(void* /*address*/, size_t /*size*/, int /*protection*/, int /*how*/,
                      off_t /*at*/) {
    return -ENODEV;
  }
  // ioctl(2).
  virtual int Control(unsigned /*request*/, void* /*argument*/) { return -ENOTTY; }
  // getdents64(2).
  virtual ssize_t ReadNames(char* /*out*/, size_t /*size*/) { return -ENOTDIR; }
  // Null unless it is a regular file in memory.
  [[nodiscard]] virtual Inode* inode() { return nullptr; }
  // Null unless it is a directory.
  [[nodiscard]] virtual const std::string* directory() const { return nullptr; }
  [[nodiscard]] virtual bool CanBePolled() const { return false; }

  int flags;

 protected:
  VirtualHost& host_;
};

class MemoryFile final : public PlainFile {
 public:
  MemoryFile(VirtualHost& host, int open_flags, std::shared_ptr<Inode> inode)
      : PlainFile(host, open_flags), inode_(std::move(inode)) {}

  int Stat(struct stat* out) override {
    *out = inode_->status;
    return 0;
  }
  ssize_t Read(char* out, size_t size, bool peek) override;
  ssize_t Write(std::string_view bytes) override;
  ssize_t ReadAt(char* out, size_t size, off_t at) override { return inode_->Read(out, size, at); }
  ssize_t WriteAt(std::string_view bytes, off_t at) override;
  off_t Seek(off_t by, int whence) override;
  int Resize(off_t size) override;
  ssize_t Map(void* address, size_t size, int protection, int how, off_t at) override;
  Inode* inode() override { return inode_.get(); }
  void OnClose() override;

 private:
  const std::shared_ptr<Inode> inode_;
  off_t position_ = 0;
};

// It lists its names in the order of their bytes.
class ListedDirectory final : public PlainFile {
 public:
  ListedDirectory(VirtualHost& host, int open_flags, PathEntry entry)
      : PlainFile(host, open_flags), entry_(std::move(entry)) {}

  int Stat(struct stat* out) override {
    *out = entry_.status();
    return 0;
  }
  ssize_t Read(char* /*out*/, size_t /*size*/, bool /*peek*/) override { return -EISDIR; }
  off_t Seek(off_t by, int whence) override;
  ssize_t ReadNames(char* out, size_t size) override;
  [[nodiscard]] const std::string* directory() const override { return &entry_.path; }

 private:
  const PathEntry entry_;
  std::vector<std::pair<std::string, uint8_t>> names_;
  size_t next_ = 0;
};

// A real file under another number than Linux has for it, as after dup2(2).
class MachineFile final : public PlainFile {
 public:
  // It makes a copy of the descriptor. Only a file of the program's own, such as a memfd, can be
  // changed through it.
  MachineFile(VirtualHost& host, int real, bool is_own);
  ~MachineFile() override;

  int Stat(struct stat* out) override;
  ssize_t Read(char* out, size_t size, bool peek) override;
  ssize_t Write(std::string_view bytes) override;
  ssize_t ReadAt(char* out, size_t size, off_t at) override;
  ssize_t WriteAt(std::string_view bytes, off_t at) override;
  off_t Seek(off_t by, int whence) override;
  int Resize(off_t size) override;
  ssize_t Map(void* address, size_t size, int protection, int how, off_t at) override;

 private:
  [[nodiscard]] int WritableFd() const;

  const int real_;
  const bool is_own_;
};

// Standard output and standard error are pipes to the fuzzer.
class OutputPipe final : public PlainFile {
 public:
  explicit OutputPipe(VirtualHost& host) : PlainFile(host, O_WRONLY) {}

  int Stat(struct stat* out) override;
  ssize_t Write(std::string_view bytes) override;
  short Readiness() override { return POLLOUT; }
  [[nodiscard]] bool CanBePolled() const override { return true; }
};

// Opens a device or a named pipe (devices.cc).
[[nodiscard]] std::unique_ptr<PlainFile> OpenDevice(VirtualHost& host, int flags,
                                                    const struct stat& status);
// A real file has been copied into memory. Where the program has it open, it now reads the copy.
void RedirectReadersToCopy(VirtualHost& host, const std::shared_ptr<Inode>& copy);
// The path of the directory that the descriptor has open, or null.
[[nodiscard]] const std::string* DirectoryPathOf(VirtualHost& host, int fd);

}  // namespace host
}  // namespace cmapsim
