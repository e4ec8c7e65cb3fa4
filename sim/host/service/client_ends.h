// What a client of the service has behind its descriptors: the stream of a connection, the datagram
// sockets of the socket transport, and the files of rings.
//
//   auto stream = std::make_unique<ServiceStream>(service);
//   stream->Connect();                  // from now on the service holds it, until it is closed
//   stream->Give(bytes);                // by the service
#pragma once

#include <sys/socket.h>

#include <cstddef>
#include <list>
#include <map>
#include <new>
#include <optional>
#include <string>
#include <string_view>
#include <utility>

#include "sim/host/files/shm_entry.h"
#include "sim/host/files/virtual_file.h"
#include "sim/host/service/stream_buffer.h"
#include "sim/service/model/daemon.h"

namespace cmapsim {
inline namespace host {

class VirtualService;

// The abstract name at which the service listens.
inline constexpr std::string_view kServiceName = "cmap";

// A base class whose operators new and delete reuse the memory of deleted objects. A connection
// opens and closes seven files, and malloc would take a fiftieth of a short run for them.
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

// What setsockopt(2) has set.
struct SocketOptions {
  bool pass_credentials = false;
  int send_buffer = 212992;
  int receive_buffer = 212992;
  int64_t receive_timeout_ns = -1;  // SO_RCVTIMEO; -1: none
  int64_t send_timeout_ns = -1;
};

// A client's socket on the virtual host. It can connect only to the service.
class ServiceSocket : public VirtualFile {
 public:
  virtual int Shutdown(int how);
  int TakeError() { return std::exchange(error_, 0); }  // SO_ERROR
  // The credentials of the process at the other end.
  [[nodiscard]] virtual ucred Peer();
  [[nodiscard]] bool connected() const { return connected_; }

  SocketOptions options;
  int domain = AF_UNIX;
  int type;
  // Only the idle machine sets these.
  bool listens = false;
  mode_t permissions = 0777;
  std::string address;                               // the bytes of a sockaddr, or empty
  std::map<std::pair<int, int>, int> other_options;  // by level and name

 protected:
  ServiceSocket(VirtualService& service, Kind kind)
      : VirtualFile(kind),
        type(kind == Kind::kDatagrams ? SOCK_DGRAM : SOCK_STREAM),
        service_(service) {}

  VirtualService& service_;
  int connection_ = -1;  // the index of the service's connection
  bool connected_ = false;
  bool shut_ = false;  // by this end
  bool shut_for_reading_ = false;
  int error_ = 0;
};

// The client's end of the stream socket over which it connects to the service.
class ServiceStream final : public ServiceSocket, public Recycled<ServiceStream> {
 public:
  static constexpr Kind kKind = Kind::kStream;
  explicit ServiceStream(VirtualService& service) : ServiceSocket(service, kKind) {}

  // Returns 0 or -errno.
  int Connect(std::optional<model::Service> service = {});  // nothing: CMAP

  // The service calls these to send to the client. For PushWithoutCopy, see StreamBuffer.
  [[nodiscard]] bool HasSpace() const { return incoming_.CanSend(); }
  void Give(std::string_view bytes);
  void PushWithoutCopy(std::string_view bytes);
  // The service closes its end. `unread`: it has not read all that the client sent.
  void End(bool unread);
  [[nodiscard]] bool ended() const { return ended_; }

  short Readiness() override;
  ssize_t Read(char* out, size_t size, bool peek) override;
  ssize_t Write(std::string_view bytes) override;
  int BytesToRead() override { return static_cast<int>(incoming_.size()); }
  int Shutdown(int how) override;
  void OnClose() override;

 private:
  StreamBuffer incoming_;
  bool ended_ = false;
};

// A client's datagram socket, for requests, replies or events of libqb's socket transport.
class ServiceDatagrams final : public ServiceSocket, public Recycled<ServiceDatagrams> {
 public:
  static constexpr Kind kKind = Kind::kDatagrams;
  explicit ServiceDatagrams(VirtualService& service) : ServiceSocket(service, kKind) {}

  // Both take an abstract name without its NULs. The caller of Bind makes sure that it is free.
  void Bind(std::string_view name);
  // Returns false if the service has no socket of this name.
  bool Connect(std::string_view name);
  [[nodiscard]] const std::string& bound() const { return name_; }

  // Queues an empty datagram for the client, and returns it for the service to fill.
  [[nodiscard]] std::string& Give();
  // Makes the socket report a hang-up. Linux itself does that only for streams.
  void HangUp() {
    shut_ = true;
    Wake(POLLIN | POLLOUT);
  }
  [[nodiscard]] size_t waiting() const { return incoming_.size(); }

  short Readiness() override;
  bool CanWrite() override;
  ssize_t Read(char* out, size_t size, bool peek) override;
  ssize_t Write(std::string_view bytes) override;
  int BytesToRead() override;
  void OnClose() override;

 private:
  [[nodiscard]] size_t send_buffer() { return static_cast<size_t>(options.send_buffer); }

  std::string name_;
  ServiceDatagrams** held_at_ = nullptr;  // the connection's pointer to this socket
  std::list<std::string> incoming_;
};

// A file of a connection in /dev/shm that the client has opened. It can only be mapped.
class ServiceFile final : public VirtualFile, public Recycled<ServiceFile> {
 public:
  static constexpr Kind kKind = Kind::kOfService;
  // `opener` is the task's number.
  ServiceFile(const ShmEntry& entry, int opener);

  [[nodiscard]] const ShmEntry& entry() const { return entry_; }
  void OnClose() override;

  off_t position = 0;

 private:
  const ShmEntry entry_;
};

}  // namespace host
}  // namespace cmapsim
