// Unix sockets through which client code talks to itself: one thread listens, another connects.
//
//   auto server = std::make_unique<LocalSocket>(SOCK_STREAM);
//   server->Bind(name);  server->Listen(5);
//   client->Connect(*server);                      // at once, as with the kernel
//   std::unique_ptr<LocalSocket> accepted = server->Accept();
//
// Two connected sockets are joined by a pair (pair_files.h). Datagrams need no listener:
//
//   datagram->SetPeer(other->inbox());
#pragma once

#include <sys/socket.h>
#include <sys/types.h>

#include <deque>
#include <memory>
#include <string>
#include <string_view>
#include <utility>

#include "sim/host/files/virtual_file.h"
#include "sim/program/sockets/local_name.h"

namespace cmapsim::inline program {

class LocalSocket final : public VirtualSocket {
 public:
  // SOCK_STREAM or SOCK_SEQPACKET.
  explicit LocalSocket(int type) : VirtualSocket(type) {}

  // Both return 0 or -errno.
  int Listen(int backlog);
  // Returns -EAGAIN if too many connections wait for Accept.
  int Connect(LocalSocket& listener);
  // Returns null if no connection waits.
  [[nodiscard]] std::unique_ptr<LocalSocket> Accept();

  [[nodiscard]] LocalName& name() { return name_; }
  [[nodiscard]] std::string Name() const override { return name_.text(); }
  [[nodiscard]] std::optional<std::string> PeerName() const override {
    return connected() ? std::optional(peer_name_) : std::nullopt;
  }
  [[nodiscard]] struct ucred Peer() const override;
  [[nodiscard]] bool Listens() const override { return listens_; }
  [[nodiscard]] bool connected() const { return end_ != nullptr; }
  [[nodiscard]] bool CanConnect() const { return waiting_.size() <= backlog_; }

  short Readiness(const ClientThread& asker) override;
  bool CanWrite(size_t size) override { return end_ == nullptr || end_->CanWrite(size); }
  ssize_t Read(ClientThread& reader, char* out, size_t size, int flags) override;
  ssize_t Write(std::string_view bytes) override;
  [[nodiscard]] bool IsStream() const override { return type() == SOCK_STREAM; }
  int BytesToRead() override;
  int Shutdown(int how) override;
  int GoToKernel() override;

 protected:
  void OnAttach() override;

 private:
  LocalName name_;
  std::string peer_name_;
  bool listens_ = false;
  size_t backlog_ = 0;
  std::deque<std::unique_ptr<LocalSocket>> waiting_;
  std::unique_ptr<VirtualFile> end_;  // of a pair; null: not connected
};

// A datagram socket. What it sends goes to the inbox of another one.
class LocalDatagrams final : public VirtualSocket {
 public:
  struct Message {
    std::string bytes;
    std::string sender;
  };
  struct Inbox {
    LocalDatagrams* owner = nullptr;  // null once it is closed
    std::deque<Message> messages;
  };

  LocalDatagrams() : VirtualSocket(SOCK_DGRAM), inbox_(std::make_shared<Inbox>()) {
    inbox_->owner = this;
  }
  ~LocalDatagrams() override { inbox_->owner = nullptr; }

  [[nodiscard]] LocalName& name() { return name_; }
  [[nodiscard]] std::string Name() const override { return name_.text(); }
  [[nodiscard]] std::optional<std::string> PeerName() const override;
  [[nodiscard]] const std::shared_ptr<Inbox>& inbox() const { return inbox_; }
  [[nodiscard]] const std::shared_ptr<Inbox>& peer() const { return peer_; }
  void SetPeer(std::shared_ptr<Inbox> peer) { peer_ = std::move(peer); }
  [[nodiscard]] std::string_view Sender() const override { return sender_; }

  short Readiness(const ClientThread& asker) override;
  bool CanWrite(size_t size) override;
  ssize_t Read(ClientThread& reader, char* out, size_t size, int flags) override;
  ssize_t Write(std::string_view bytes) override;
  int BytesToRead() override;
  int Shutdown(int how) override;
  int GoToKernel() override;

 private:
  LocalName name_;
  std::shared_ptr<Inbox> inbox_;
  std::shared_ptr<Inbox> peer_;
  std::string sender_;
  bool no_reading_ = false;
  bool no_writing_ = false;
};

}  // namespace cmapsim::program
