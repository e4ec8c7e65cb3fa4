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
  static constexpr int kLargeFile = 0100000;  // Linux's O_LARGEFILE, which glibc defines as 0
  static constexpr int kKeptFlags = O_ACCMODE | O_APPEND | O_PATH | O_SYNC | O_NOATIME | O_DIRECT |
                                    O_NOFOLLOW | O_TMPFILE | kLargeFile;
  PlainFile(VirtualHost& host, int open_flags)
      : VirtualFile(kKind), flags(open_flags & kKeptFlags), host_(host) {
    nonblocking = (open_flags & O_NONBLOCK) != 0;
  }

  [[nodiscard]] bool MayRead() const { return (flags & (O_WRONLY | O_PATH)) == 0; }
  [[nodiscard]] bool MayWrite() const { return (flags & O_ACCMODE) != O_RDONLY; }
  [[nodiscard]] bool IsOnlyPath() const { return (flags & O_PATH) != 0; }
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
  // Null unless it is a NamedFile.
  [[nodiscard]] virtual PathEntry* entry() { return nullptr; }
  // Linux's descriptor of a MachineFile, or else -1.
  [[nodiscard]] virtual int real() const { return -1; }
  [[nodiscard]] virtual bool CanBePolled() const { return false; }

  int flags;

 protected:
  VirtualHost& host_;
};

// A file of the FileTree. An object of this class itself is what O_PATH opens.
class NamedFile : public PlainFile {
 public:
  NamedFile(VirtualHost& host, int open_flags, PathEntry entry)
      : PlainFile(host, (open_flags & O_PATH) != 0 ? open_flags : open_flags | kLargeFile),
        entry_(std::move(entry)) {}

  int Stat(struct stat* out) final {
    *out = entry()->status();
    return 0;
  }
  PathEntry* entry() final;
  void OnCloseOfNumber() final;
  void OnClose() final;

 protected:
  PathEntry entry_;
};

// A regular file whose entry has an inode.
class MemoryFile final : public NamedFile {
 public:
  using NamedFile::NamedFile;

  ssize_t Read(char* out, size_t size, bool peek) override;
  ssize_t Write(std::string_view bytes) override;
  ssize_t ReadAt(char* out, size_t size, off_t at) override { return inode_->Read(out, size, at); }
  ssize_t WriteAt(std::string_view bytes, off_t at) override;
  off_t Seek(off_t by, int whence) override;
  int Resize(off_t size) override;
  ssize_t Map(void* address, size_t size, int protection, int how, off_t at) override;
  int Control(unsigned request, void* argument) override;

 private:
  Inode* const inode_ = entry_.inode.get();
  off_t position_ = 0;
};

// It lists its names in the order of their bytes.
class ListedDirectory final : public NamedFile {
 public:
  using NamedFile::NamedFile;

  ssize_t ReadAt(char* /*out*/, size_t /*size*/, off_t /*at*/) override { return -EISDIR; }
  ssize_t Read(char* /*out*/, size_t /*size*/, bool /*peek*/) override { return -EISDIR; }
  off_t Seek(off_t by, int whence) override;
  ssize_t ReadNames(char* out, size_t size) override;

 private:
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
  int Control(unsigned request, void* argument) override;
  [[nodiscard]] int real() const override { return real_; }

 private:
  [[nodiscard]] int WritableFd() const;

  const int real_;
  const bool is_own_;
};

// Standard output and standard error are pipes to the fuzzer.
class OutputPipe final : public PlainFile {
 public:
  OutputPipe(VirtualHost& host, int stream) : PlainFile(host, O_WRONLY), stream_(stream) {}

  int Stat(struct stat* out) override;
  ssize_t Write(std::string_view bytes) override;
  short Readiness() override { return POLLOUT; }
  [[nodiscard]] bool CanBePolled() const override { return true; }

 private:
  const int stream_;  // the real descriptor, for what a fuzz target prints outside of its run
};

// Opens a device or a named pipe (devices.cc).
[[nodiscard]] std::unique_ptr<PlainFile> OpenDevice(VirtualHost& host, int flags,
                                                    const PathEntry& entry);
// A real file has been copied into memory. Where the program has it open, it now reads the copy.
void RedirectReadersToCopy(VirtualHost& host, const PathEntry& copy);
// Linux's descriptor for this one, or -1 if the file is virtual or not open.
[[nodiscard]] int RealDescriptorOf(VirtualHost& host, int fd);
// The entry of an open file. If that is a real file that the program has opened, it is copied into
// memory first. Null for a file without a path, such as a pipe or a memfd, and an inherited one.
PathEntry* EntryOfDescriptor(VirtualHost& host, int fd);
// Call this before the program maps a descriptor. It copies a real file into memory, so that the
// mapping shows later changes. A large file stays real, and such changes are refused.
void PrepareForMapping(VirtualHost& host, int fd);

}  // namespace host
}  // namespace cmapsim
