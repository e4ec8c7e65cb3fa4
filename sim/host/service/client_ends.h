// What a client of the service has behind its descriptors: the stream of a connection, the datagram
// sockets of the socket transport, and the files of rings.
//
//   auto stream = std::make_unique<ServiceStream>(service);
//   stream->Connect();                  // from now on the service holds it, until it is closed
//   stream->Give(bytes);                // by the service
//
// Every new unix socket begins as one of these. A program's may become a socket of its own
// (ProgramSockets).
#pragma once

#include <sys/socket.h>

#include <cstddef>
#include <list>
#include <new>
#include <optional>
#include <string>
#include <string_view>
#include <utility>

#include "sim/host/files/descriptors.h"
#include "sim/host/files/virtual_file.h"

namespace cmapsim::inline host {

class VirtualService;

// The abstract name at which the service listens.
inline constexpr std::string_view kServiceName = "cmap";

// Keeps the memory of objects of one class for the next ones. A connection opens and closes seven
// files, and the C library's malloc would take a fiftieth of a short run for them.
template <typename File>
class Recycled {
 public:
  static void* operator new(size_t size) {
    return free_ == nullptr ? ::operator new(size) : std::exchange(free_, free_->next);
  }
  static void operator delete(void* memory) { free_ = ::new (memory) Free{free_}; }

 private:
  struct Free {
    Free* next;
  };
  static inline Free* free_ = nullptr;
};

class ServiceSocket : public VirtualSocket {
 public:
  [[nodiscard]] bool connected() const { return connected_; }
  [[nodiscard]] const char* NameOfWait() const final { return "recv"; }
  int Shutdown(int how) override;

 protected:
  ServiceSocket(VirtualService& service, int type) : VirtualSocket(type), service_(service) {}

  VirtualService& service_;
  int connection_ = -1;  // where it leads
  bool connected_ = false;
  bool shut_ = false;  // by this end
};

// A write takes all bytes or none, and raises no SIGPIPE.
class ServiceStream final : public ServiceSocket, public Recycled<ServiceStream> {
 public:
  explicit ServiceStream(VirtualService& service) : ServiceSocket(service, SOCK_STREAM) {}

  // Returns 0 or -errno.
  int Connect();

  // For the service. Lend makes no copy: see StreamBuffer.
  [[nodiscard]] bool HasRoom() const { return incoming_.CanSend(); }
  void Give(std::string_view bytes);
  void Lend(std::string_view bytes);
  // The service closes its end. `unread`: it has not read all that the client sent.
  void End(bool unread);
  [[nodiscard]] bool ended() const { return ended_; }

  short Readiness(const ClientThread& asker) override;
  ssize_t Read(ClientThread& reader, char* out, size_t size, int flags) override;
  ssize_t Write(std::string_view bytes) override;
  int BytesToRead() override { return static_cast<int>(incoming_.size()); }
  int Shutdown(int how) override;
  void OnClose() override;
  [[nodiscard]] std::optional<std::string> PeerName() const override;
  [[nodiscard]] struct ucred Peer() const override;
  int TakeError() override { return std::exchange(error_, 0); }

 private:
  StreamBuffer incoming_;
  bool ended_ = false;
  int error_ = 0;
};

class ServiceDatagrams final : public ServiceSocket, public Recycled<ServiceDatagrams> {
 public:
  explicit ServiceDatagrams(VirtualService& service) : ServiceSocket(service, SOCK_DGRAM) {}

  // Both take an abstract name without its NULs. The caller of Bind makes sure that it is free.
  void Bind(std::string_view name);
  // Returns false if the service has no socket of this name.
  bool Connect(std::string_view name);
  [[nodiscard]] const std::string& bound() const { return name_; }

  // For the service. It writes the new datagram into the string.
  [[nodiscard]] std::string& Give();
  [[nodiscard]] size_t waiting() const { return incoming_.size(); }

  short Readiness(const ClientThread& asker) override;
  bool CanWrite(size_t size) override;
  ssize_t Read(ClientThread& reader, char* out, size_t size, int flags) override;
  ssize_t Write(std::string_view bytes) override;
  int BytesToRead() override;
  void OnClose() override;
  [[nodiscard]] std::string Name() const override;
  [[nodiscard]] std::optional<std::string> PeerName() const override;

 private:
  [[nodiscard]] size_t send_buffer() { return static_cast<size_t>(self().options.send_buffer); }

  std::string name_;
  ServiceDatagrams** held_at_ = nullptr;  // where the service has this socket
  bool of_events_ = false;                // it is connected to the socket of events
  std::list<std::string> incoming_;
};

// One of the service's files. It can only be mapped.
class ServiceFile final : public VirtualFile, public Recycled<ServiceFile> {
 public:
  // `file` is as VirtualService::FindFile returns it. `opener` is the task's number.
  ServiceFile(VirtualService& service, int file, int opener);

  [[nodiscard]] int file() const { return file_; }

  short Readiness(const ClientThread&) override { return POLLIN | POLLOUT; }
  ssize_t Read(ClientThread&, char*, size_t, int) override { return -ENOTSOCK; }
  ssize_t Write(std::string_view) override { return -ENOTSOCK; }
  void OnClose() override;

 private:
  VirtualService& service_;
  int file_;
};

}  // namespace cmapsim::host
