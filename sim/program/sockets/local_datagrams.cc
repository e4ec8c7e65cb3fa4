#include <poll.h>

#include <cerrno>

#include "sim/program/sockets/local_socket.h"

namespace cmapsim::inline program {
namespace {

// How many messages the kernel holds for one socket (net.unix.max_dgram_qlen + 1), and the size of
// the largest.
constexpr size_t kMostMessages = 11;
constexpr size_t kLargest = 212992 - 32;

}  // namespace

std::optional<std::string> LocalDatagrams::PeerName() const {
  if (peer_ == nullptr) return std::nullopt;
  return peer_->owner != nullptr ? peer_->owner->name_.text() : std::string();
}

short LocalDatagrams::Readiness(const ClientThread&) {
  const bool in = !inbox_->messages.empty() || no_reading_;
  return static_cast<short>((in ? POLLIN : 0) | (CanWrite(0) ? POLLOUT : 0));
}

bool LocalDatagrams::CanWrite(size_t) {
  return peer_ == nullptr || peer_->owner == nullptr || peer_->messages.size() < kMostMessages;
}

ssize_t LocalDatagrams::Read(ClientThread&, char* out, size_t size, int flags) {
  if (inbox_->messages.empty()) return no_reading_ ? 0 : -EAGAIN;
  const Message& first = inbox_->messages.front();
  const size_t n = first.bytes.copy(out, size);
  sender_ = first.sender;
  if ((flags & MSG_PEEK) == 0) inbox_->messages.pop_front();
  return static_cast<ssize_t>(n);
}

ssize_t LocalDatagrams::Write(std::string_view bytes) {
  if (bytes.size() > kLargest) return -EMSGSIZE;
  if (no_writing_) return -EPIPE;
  if (peer_ == nullptr) return -ENOTCONN;
  if (peer_->owner == nullptr) {  // the kernel forgets the peer
    peer_ = nullptr;
    return -ECONNREFUSED;
  }
  if (!CanWrite(bytes.size())) return -EAGAIN;
  peer_->messages.push_back({std::string(bytes), name_.text()});
  peer_->owner->Wake(POLLIN);
  return static_cast<ssize_t>(bytes.size());
}

int LocalDatagrams::BytesToRead() {
  return inbox_->messages.empty() ? 0 : static_cast<int>(inbox_->messages.front().bytes.size());
}

int LocalDatagrams::Shutdown(int how) {
  if (how < SHUT_RD || how > SHUT_RDWR) return -EINVAL;
  no_reading_ = no_reading_ || how != SHUT_WR;
  no_writing_ = no_writing_ || how != SHUT_RD;
  Wake(POLLIN | POLLOUT);
  return 0;
}

// Only for a socket with a name, because processes that the program starts may send to it.
int LocalDatagrams::GoToKernel() {
  return inbox_->messages.empty() && peer_ == nullptr ? name_.TakeReal() : -1;
}

}  // namespace cmapsim::program
