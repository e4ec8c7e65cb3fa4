// The file behind a descriptor. Each kind of file is a class, and the calls know only this
// interface of it.
//
//   class ServiceStream final : public VirtualSocket { ... };      // service/client_ends.h
//   host.descriptors().Open(std::make_unique<ServiceStream>(...)); // also: epoll.h, path_file.h
//
// A kind says what it is ready for, and tries to read and write without ever waiting. Only
// descriptor_calls.h waits, and so only it deals with signals, faults and other tasks.
#pragma once

#include <fcntl.h>
#include <sys/socket.h>
#include <sys/types.h>

#include <cerrno>
#include <cstddef>
#include <optional>
#include <string>
#include <string_view>

namespace cmapsim::inline host {

struct ClientThread;
struct Descriptor;
class Descriptors;

class VirtualFile {
 public:
  explicit VirtualFile(bool is_socket = false) : is_socket_(is_socket) {}
  virtual ~VirtualFile() = default;
  VirtualFile(const VirtualFile&) = delete;
  VirtualFile& operator=(const VirtualFile&) = delete;

  // Bits of poll(2) for the task that asks, because pending signals are a task's own.
  [[nodiscard]] virtual short Readiness(const ClientThread& asker) = 0;
  // Whether a write of this many bytes can begin. Called only after Write has returned -EAGAIN.
  [[nodiscard]] virtual bool CanWrite(size_t) { return true; }

  // Returns the number of bytes, 0 at the end, -EAGAIN if it would have to wait, or another -errno.
  virtual ssize_t Read(ClientThread& /*reader*/, char* /*out*/, size_t /*size*/, int /*flags*/) {
    return -EINVAL;
  }
  // Returns the number of bytes taken, -EAGAIN if it would have to wait, -EPIPE, or another -errno.
  virtual ssize_t Write(std::string_view /*bytes*/) { return -EINVAL; }
  // Whether it is a stream of bytes. A write to a stream waits until all bytes are taken, and
  // raises SIGPIPE if nobody can read them.
  [[nodiscard]] virtual bool IsStream() const { return false; }

  // FIONREAD, or -errno.
  [[nodiscard]] virtual int BytesToRead() { return -ENOTTY; }
  // O_RDONLY, O_WRONLY or O_RDWR.
  [[nodiscard]] virtual int AccessMode() const { return O_RDWR; }
  [[nodiscard]] bool IsSocket() const { return is_socket_; }
  [[nodiscard]] bool IsPipe() const { return !IsSocket() && AccessMode() != O_RDWR; }
  // 0 or -errno.
  virtual int Shutdown(int /*how*/) { return -ENOTSOCK; }
  // What the ending of a run calls a wait for its bytes.
  [[nodiscard]] virtual const char* NameOfWait() const { return "read"; }
  // Client code has closed its last number. The end of a run does not call this.
  virtual void OnClose() {}
  // Returns a real descriptor with the content of this file, or -1. Called before a process starts,
  // because a new process has no virtual descriptors. The other end needs its own call.
  [[nodiscard]] virtual int GoToKernel() { return -1; }

  // Called by the table in which the file gets its number.
  void Attach(Descriptors& descriptors, Descriptor& self) {
    descriptors_ = &descriptors;
    self_ = &self;
    OnAttach();
  }
  // Call this when the file has become ready: see Descriptors::Wake.
  void Wake(int conditions);

 protected:
  virtual void OnAttach() {}
  [[nodiscard]] Descriptors& descriptors() { return *descriptors_; }
  [[nodiscard]] Descriptor& self() { return *self_; }

 private:
  const bool is_socket_;
  Descriptors* descriptors_ = nullptr;
  Descriptor* self_ = nullptr;
};

// A unix socket. A name is the part of an address after the family; an empty one is none.
class VirtualSocket : public VirtualFile {
 public:
  static constexpr struct ucred kNobody = {0, static_cast<uid_t>(-1), static_cast<gid_t>(-1)};

  explicit VirtualSocket(int type) : VirtualFile(true), type_(type) {}

  // SOCK_STREAM, SOCK_DGRAM or SOCK_SEQPACKET.
  [[nodiscard]] int type() const { return type_; }
  [[nodiscard]] virtual std::string Name() const { return {}; }
  // Nothing if it is not connected.
  [[nodiscard]] virtual std::optional<std::string> PeerName() const = 0;
  // The sender of the datagram that was read last.
  [[nodiscard]] virtual std::string_view Sender() const { return {}; }
  // The credentials of the process at the other end, as they were when it connected.
  [[nodiscard]] virtual struct ucred Peer() const { return kNobody; }
  [[nodiscard]] virtual bool Listens() const { return false; }
  // SO_ERROR.
  virtual int TakeError() { return 0; }

 private:
  const int type_;
};

// Is notified when an open file ends.
class FileWatcher {
 public:
  virtual ~FileWatcher() = default;
  virtual void FileEnds(const Descriptor& d) = 0;
};

}  // namespace cmapsim::host
