// The virtual host's table of file descriptors. A library that duplicates a descriptor needs a
// world. Only on the idle machine can a virtual file have several numbers, or one below kFirst.
//
//   const int fd = descriptors.Open(std::make_unique<Epoll>());
//   VirtualFile* const file = descriptors.Find(fd);
//   descriptors.Close(fd);
//
// The kernel does not know these numbers. Real files that client code opens have lower ones, and
// are closed at the end of the run. So the plan alone decides which number is given out.
#pragma once

#include <poll.h>
#include <unistd.h>

#include <array>
#include <bitset>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <span>
#include <utility>
#include <vector>

#include "sim/host/files/virtual_file.h"

namespace cmapsim {
inline namespace host {

class Descriptors {
 public:
  static constexpr int kFirst = 64;
  static constexpr int kMost = 8192;
  static constexpr int kEnd = kFirst + kMost;

  // Whether the virtual host handles calls on this number, open or not.
  [[nodiscard]] static bool IsVirtual(int fd) { return fd >= kFirst; }

  // Returns the lowest free number, or -EMFILE. `flags`: O_NONBLOCK and O_CLOEXEC. The flags of all
  // calls that make descriptors have the same values.
  [[nodiscard]] int Open(std::unique_ptr<VirtualFile> file, int flags = 0);
  // Null if the number is no open virtual descriptor.
  [[nodiscard]] VirtualFile* Find(int fd) {
    const auto index = static_cast<size_t>(fd) - kFirst;
    return index < files_.size() ? files_[index] : IsInRealRange(fd) ? low_[fd] : nullptr;
  }
  template <typename File>
  [[nodiscard]] File* FindAs(int fd) {
    VirtualFile* const file = Find(fd);
    return file == nullptr ? nullptr : file->As<File>();
  }
  // Calls `visit(fd, file)` for each open virtual descriptor, in the order of their numbers.
  template <typename Visit>
  void ForEach(Visit visit) {
    for (int fd = 0; fd < kFirst + std::ssize(files_); ++fd) {
      if (VirtualFile* const file = Find(fd)) visit(fd, *file);
    }
  }
  // Makes standard input an empty pipe that is never closed.
  void OpenInput();
  // From now on the standard streams are virtual files, or else closed.
  void VirtualiseStreams() { has_streams_ = true; }

  // Whether client code has this number, for a virtual file or a real one.
  [[nodiscard]] bool IsOpen(int fd);
  [[nodiscard]] std::vector<int> Numbers();
  // Takes ownership of a new file, which lives until its last descriptor is closed.
  VirtualFile& Keep(std::unique_ptr<VirtualFile> file) {
    return *kept_.emplace_back(std::move(file));
  }
  // Gives a kept file the lowest number from `least` on that is not open, or returns -EMFILE.
  // `flags` may have O_CLOEXEC.
  [[nodiscard]] int Add(VirtualFile& file, int least, int flags);
  // Gives a kept file the number `fd`, and first closes whatever has that number.
  void Put(VirtualFile& file, int fd, int flags);
  [[nodiscard]] auto ClosesOnExec(int fd) { return closes_on_exec_[static_cast<size_t>(fd)]; }

  // Returns 0 or -EBADF.
  int Close(int fd);
  // Close first calls this function, which may hold the file.
  void BeforeClose(std::function<void(int fd, VirtualFile& file)> function) {
    before_close_ = std::move(function);
  }
  // This function gets each descriptor that client code opens, except on the idle machine.
  void AfterOpen(void (*function)(int fd)) { after_open_ = function; }
  void NotifyOfOpen(int fd) const {
    if (after_open_ != nullptr && fd >= 0) after_open_(fd);
  }
  // Ends a VirtualFile::Hold.
  void Release(VirtualFile& file);
  // A mapping keeps its file open, and so the file's locks held.
  void HoldForMapping(const void* address, VirtualFile& file);
  // Ends that for each mapping that begins in the range.
  void ReleaseMapping(const void* address, size_t size = 1);
  void CloseAll();
  // Like CloseAll, but the real files and the plain ones (open_files.h) stay open.
  void CloseAllButFiles();
  // No number below `fd` is given out any more, as if the client had opened files of its own.
  void ReserveNumbersBelow(int fd);
  [[nodiscard]] bool has_reserved_numbers() const { return filled_ > 0; }

  // Client code has opened or closed a real file. RecordRealOpen closes it and returns false if
  // there are too many.
  [[nodiscard]] bool RecordRealOpen(int fd);
  void RecordRealClose(int fd) {
    if (fd >= 0 && !IsVirtual(fd)) real_.reset(static_cast<size_t>(fd));
  }

  // Whether client code has opened this real file, itself or inside the C library.
  [[nodiscard]] bool IsOwn(int fd) const {
    const auto index = static_cast<size_t>(fd);
    return fd >= 0 && !IsVirtual(fd) && (real_[index] || by_system_call_[index]);
  }
  // Records a real file that was opened or closed inside the C library. The C library may keep it
  // for itself, so it is no leak, and stays open after the run.
  void NoteSystemCall(int fd, bool is_open) {
    if (fd >= 0 && !IsVirtual(fd)) by_system_call_[static_cast<size_t>(fd)] = is_open;
  }

  // For the rest of this run, client code has only its own real files, the standard streams and
  // these. The others belong to the harness, and seem closed.
  using RealSet = std::bitset<kFirst>;
  void Inherit(RealSet inherited) { inherited_ = inherited; }
  [[nodiscard]] bool has_inherited() const { return inherited_.has_value(); }
  [[nodiscard]] bool IsHidden(int fd) const {
    if (!IsInRealRange(fd) || low_[fd] != nullptr) return false;
    if (fd <= STDERR_FILENO) return has_streams_;
    return inherited_ && !IsOwn(fd) && !(*inherited_)[static_cast<size_t>(fd)];
  }
  // close(2) of a descriptor that client code has not opened in this run: returns 0 or -EBADF. An
  // inherited file only seems closed, and stays open for the next run. Returns nothing if the
  // caller must do an ordinary close, which is always so unless Inherit was called.
  [[nodiscard]] std::optional<int> CloseIfNotOpenedByClient(int fd);

  // The real files that client code has opened, and not closed.
  [[nodiscard]] std::vector<int> OpenReal() const;

  // poll(2) without a wait. Some of the descriptors may be real.
  int Poll(std::span<pollfd> fds);
  // By number from kFirst on, and null where that is free.
  [[nodiscard]] const std::vector<VirtualFile*>& all() const { return files_; }
  [[nodiscard]] int open_count() const { return open_count_; }

 private:
  [[nodiscard]] static bool IsInRealRange(int fd) { return fd >= 0 && fd < kFirst; }
  [[nodiscard]] VirtualFile*& Slot(int fd);

  std::vector<VirtualFile*> files_;
  std::array<VirtualFile*, kFirst> low_ = {};
  std::vector<std::unique_ptr<VirtualFile>> kept_;  // also those that are closed, but still held
  std::map<const void*, VirtualFile*> mapped_;
  std::function<void(int, VirtualFile&)> before_close_;
  void (*after_open_)(int fd) = nullptr;
  std::bitset<kEnd> closes_on_exec_;
  bool has_streams_ = false;
  RealSet real_;
  RealSet by_system_call_;
  std::optional<RealSet> inherited_;
  size_t lowest_free_ = 0;  // no number below it is free
  size_t filled_ = 0;
  int open_count_ = 0;
};

}  // namespace host
}  // namespace cmapsim
