// Datagrams between sockets with abstract names, and a small file that counts them.
#include <sys/socket.h>
#include <sys/uio.h>
#include <unistd.h>

#include <array>
#include <atomic>
#include <cerrno>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "sim/core/process/files.h"
#include "sim/service/server/channel.h"
#include "sim/service/wire/inbox.h"

namespace cmapsim::server {
namespace {

constexpr size_t kControlSize = 24;  // three times {sent, flow control}
enum Direction { kRequests, kResponses, kEvents };

// A bound datagram socket. It connects to the client's socket at the first message, because the
// client binds that one only after the set-up.
class Datagrams {
 public:
  explicit Datagrams(uint32_t max_message) : max_message_(max_message) {}
  Datagrams(const Datagrams&) = delete;
  Datagrams& operator=(const Datagrams&) = delete;
  ~Datagrams() {
    if (fd_ >= 0) close(fd_);
  }

  // 0 or an errno.
  int Bind(const std::string& name, std::string peer) {
    peer_ = std::move(peer);
    fd_ = socket(AF_UNIX, SOCK_DGRAM | SOCK_CLOEXEC | SOCK_NONBLOCK, 0);
    const sockaddr_un address = AbstractAddress(name);
    if (fd_ < 0 || bind(fd_, reinterpret_cast<const sockaddr*>(&address), sizeof address) != 0)
      return errno;
    SetBuffers();
    return 0;
  }

  [[nodiscard]] int fd() const { return fd_; }
  [[nodiscard]] size_t send_buffer() const { return send_buffer_; }

  // 0 or an errno.
  int Send(Parts parts) {
    if (!peer_.empty()) {
      const sockaddr_un address = AbstractAddress(peer_);
      if (connect(fd_, reinterpret_cast<const sockaddr*>(&address), sizeof address) != 0)
        return errno;
      peer_.clear();
      SetBuffers();
    }
    std::array<iovec, 3> vectors;
    size_t count = 0;
    for (const std::string_view part : parts) {
      vectors[count++] = {const_cast<char*>(part.data()), part.size()};
    }
    msghdr message = {};
    message.msg_iov = vectors.data();
    message.msg_iovlen = count;
    return sendmsg(fd_, &message, MSG_NOSIGNAL | MSG_DONTWAIT) < 0 ? errno : 0;
  }

 private:
  // Like libqb, enlarges a buffer that is smaller than a message, as far as the kernel allows.
  void SetBuffers() {
    const int wanted = static_cast<int>(max_message_);
    const auto size_of = [this](int option) {
      int size = 0;
      socklen_t length = sizeof size;
      getsockopt(fd_, SOL_SOCKET, option, &size, &length);
      return size;
    };
    for (const int option : {SO_SNDBUF, SO_RCVBUF}) {
      if (size_of(option) <= wanted) setsockopt(fd_, SOL_SOCKET, option, &wanted, sizeof wanted);
    }
    send_buffer_ = static_cast<size_t>(size_of(SO_SNDBUF));
  }

  int fd_ = -1;
  std::string peer_;  // empty: connected
  uint32_t max_message_;
  size_t send_buffer_ = 0;
};

class SocketChannel final : public Channel {
 public:
  SocketChannel(std::unique_ptr<SharedFile> control, const ChannelOptions& options)
      : control_(std::move(control)),
        max_message_(options.max_message),
        inbox_(max_message_, options.is_of_cmap) {}

  // 0 or an errno.
  int Bind(const std::string& base) {
    const int error = requests_.Bind(base + "-request", base + "-response");
    return error != 0 ? error : events_.Bind(base + "-event-tx", base + "-event");
  }

  Received Receive(std::string& message) override {
    // All connections share this buffer, because it must fit the largest message, which is rare.
    static std::vector<char> buffer(4096);
    if (buffer.size() <= max_message_) buffer.resize(size_t{max_message_} + 1);
    const ssize_t size = recv(requests_.fd(), buffer.data(), buffer.size(), MSG_DONTWAIT);
    if (size < 0) return Received::kNothing;
    Count(kRequests, -1);
    const auto request = inbox_.Take({buffer.data(), static_cast<size_t>(size)});
    if (!request) return Received::kNonsense;
    message.assign(*request);
    return Received::kMessage;
  }

  void Reply(std::string_view bytes) override {
    if (requests_.Send({bytes}) == 0) Count(kResponses, 1);
  }

  bool SendEvent(Parts parts) override {
    const int error = events_.Send(parts);
    if (error == 0) Count(kEvents, 1);
    // An event that is too large is lost, as in corosync, which only logs it.
    return error == 0 || error == EMSGSIZE;
  }

  [[nodiscard]] int request_fd() const override { return requests_.fd(); }
  // The kernel keeps 32 bytes of the buffer for itself.
  [[nodiscard]] size_t largest_message() const override { return requests_.send_buffer() - 32; }
  void SetFlowControl(int32_t flow) override {
    wire::Store<int32_t>(control_->data(), wire::kControlFlowOffset, flow);
  }
  [[nodiscard]] bool broken() const override { return control_->cut_short(); }

 private:
  void Count(Direction direction, int32_t by) {
    auto* const sent = reinterpret_cast<int32_t*>(control_->data()) + 2 * direction;
    std::atomic_ref<int32_t>(*sent).fetch_add(by);
  }

  std::unique_ptr<SharedFile> control_;
  uint32_t max_message_;
  Datagrams requests_{max_message_};  // and their responses
  Datagrams events_{max_message_};
  wire::Inbox inbox_;
};

}  // namespace

OpenedChannel OpenSocketChannel(const ChannelOptions& options, ChannelNames& names) {
  const std::string usual = options.directory + "/qb-" + options.service;
  // Append a number if the name is in use. While a virtual clock stands still, a directory can get
  // the name of a closed connection whose sockets the client still has open.
  std::string base = usual;
  for (int n = 2; Datagrams(0).Bind(base + "-response", {}) == EADDRINUSE; ++n)
    base = usual + std::to_string(n);
  names = {options.directory + "/qb-control-" + options.service, base, {}};
  auto control = SharedFile::Create(names.request, kControlSize, 1, options.owner);
  if (!control) return tl::unexpected(control.error());
  auto channel = std::make_unique<SocketChannel>(std::move(*control), options);
  if (const int error = channel->Bind(base)) return tl::unexpected(error);
  return channel;
}

}  // namespace cmapsim::server
