// What is behind a virtual descriptor. Each kind of file is a class.
//
//   const int fd = descriptors.Open(std::make_unique<Epoll>());
//   if (auto* const epoll = descriptors.Find(fd)->As<Epoll>()) ...
//
// A file says what it is ready for, and never waits. Only the calls wait (sim/host/calls).
#pragma once

#include <poll.h>
#include <sys/types.h>

#include <cerrno>
#include <cstdint>
#include <string_view>

namespace cmapsim {
inline namespace host {

class VirtualFile {
 public:
  enum class Kind : uint8_t {
    kStream,
    kOfOtherService,  // a stream to a stand-in of testing/fuzz/services
    kSilentSocket,    // only the idle machine has this, kPairedSocket and kPlain
    kPairedSocket,
    kDatagrams,
    kOfService,
    kDirectory,
    kPlain,
    kPipe,
    kEpoll,
    kEvents,
    kTimer,
    kSignals,
  };

  explicit VirtualFile(Kind kind) : kind_(kind) {}
  virtual ~VirtualFile() = default;
  VirtualFile(const VirtualFile&) = delete;
  VirtualFile& operator=(const VirtualFile&) = delete;

  // Null if the file is of another class.
  template <typename File>
  [[nodiscard]] File* As() {
    return kind_ == File::kKind ? static_cast<File*>(this) : nullptr;
  }
  [[nodiscard]] bool IsSocket() const { return kind_ <= Kind::kDatagrams; }
  [[nodiscard]] bool IsPlain() const { return kind_ == Kind::kPlain; }
  [[nodiscard]] bool HasPath() const {
    return kind_ == Kind::kOfService || kind_ == Kind::kDirectory;
  }

  // These return the number of bytes, -EAGAIN if they would have to wait, or another -errno. Only
  // a pipe takes a part of the bytes, and a write raises no SIGPIPE.
  virtual ssize_t Read(char* /*out*/, size_t /*size*/, bool /*peek*/) { return -EINVAL; }
  virtual ssize_t Write(std::string_view /*bytes*/) { return -EINVAL; }
  // How many bytes a long read would get now. 0 for a file whose reads all have one size.
  [[nodiscard]] virtual int BytesToRead() { return 0; }
  // Whether a write can begin, after one has returned -EAGAIN.
  [[nodiscard]] virtual bool CanWrite() { return true; }

  // Bits of poll(2).
  [[nodiscard]] virtual short Readiness() { return POLLIN | POLLOUT; }
  // Readiness() plus POLLRDNORM for POLLIN and POLLWRNORM for POLLOUT. Linux does not report these
  // two for an eventfd, a timerfd or a signalfd.
  [[nodiscard]] short AllReadiness() {
    const short ready = Readiness();
    if (kind_ >= Kind::kEvents) return ready;
    return static_cast<short>(ready | ((ready & POLLIN) != 0 ? POLLRDNORM : 0) |
                              ((ready & POLLOUT) != 0 ? POLLWRNORM : 0));
  }
  // OnClose is called when client code has closed this file, and OnCloseOf when it has closed
  // another file that is `watched`. Neither is called at the end of a run.
  virtual void OnClose() {}
  virtual void OnCloseOfNumber() {}  // also if the file has other numbers
  virtual void OnCloseOf(const VirtualFile& /*other*/) {}
  // Keeps the file alive until Descriptors::Release, even if another task closes it during a wait.
  void Hold() { ++holders_; }
  // Call this when bytes, space or an end have come (POLLIN, POLLOUT). It is an edge for epoll.
  void Wake(int conditions) {
    ++wakes_;
    if ((conditions & POLLIN) != 0) woke_in = wakes_;
    if ((conditions & POLLOUT) != 0) woke_out = wakes_;
  }

  bool nonblocking = false;
  bool is_internal = false;  // no other process than the program and its forks can use it
  bool watched = false;      // by an epoll
  uint64_t woke_in = 0;      // the sequence number of the last Wake with POLLIN
  uint64_t woke_out = 0;

 private:
  friend class Descriptors;
  static inline uint64_t wakes_ = 0;
  const Kind kind_;
  int holders_ = 0;  // its numbers, and the calls that wait for it
};

}  // namespace host
}  // namespace cmapsim
