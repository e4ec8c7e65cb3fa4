#include "sim/host/idle/socket_pair.h"

namespace cmapsim {
inline namespace host {
namespace {

// What the kernel's own bookkeeping takes of a socket's buffer.
constexpr size_t kSpaceOfMessage = 767;

}  // namespace

PairedSocket::PairedSocket(VirtualService& service, int its_type, ucred maker)
    : ServiceSocket(service, kKind), maker_(maker) {
  type = its_type;
  connected_ = true;
}

PairedSocket::Pair PairedSocket::MakePair(VirtualService& service, int type, ucred maker) {
  Pair ends(std::make_unique<PairedSocket>(service, type, maker),
            std::make_unique<PairedSocket>(service, type, maker));
  ends.first->other_ = ends.second.get();
  ends.second->other_ = ends.first.get();
  return ends;
}

bool PairedSocket::CanWrite() {
  return other_ == nullptr || has_output_ended_ ||
         other_->queued_ < static_cast<size_t>(options.send_buffer);
}

short PairedSocket::Readiness() {
  return static_cast<short>((incoming_.empty() ? 0 : POLLIN) | (CanWrite() ? POLLOUT : 0) |
                            (has_input_ended_ ? POLLIN | POLLRDHUP : 0) |
                            (has_input_ended_ && has_output_ended_ ? POLLHUP : 0));
}

int PairedSocket::BytesToRead() {
  if (type == SOCK_DGRAM && !incoming_.empty()) return static_cast<int>(incoming_.front().size());
  return static_cast<int>(queued_ - incoming_.size() * kSpaceOfMessage);
}

ssize_t PairedSocket::Read(char* out, size_t size, bool peek) {
  if (incoming_.empty()) return has_input_ended_ ? 0 : -EAGAIN;
  size_t done = 0;
  auto message = incoming_.begin();
  do {
    const size_t part = message->copy(out + done, size - done);
    done += part;
    if (peek) {
      ++message;
    } else if (type == SOCK_STREAM && part < message->size()) {
      message->erase(0, part);
      queued_ -= part;
    } else {
      queued_ -= message->size() + kSpaceOfMessage;
      message = incoming_.erase(message);
    }
  } while (type == SOCK_STREAM && done < size && message != incoming_.end());
  if (other_ != nullptr && !peek) other_->Wake(POLLOUT);
  return static_cast<ssize_t>(done);
}

ssize_t PairedSocket::Write(std::string_view bytes) {
  if (has_output_ended_ || other_ == nullptr) return has_output_ended_ ? -EPIPE : -ECONNREFUSED;
  if (other_->has_input_ended_) return -EPIPE;
  if (!CanWrite()) return -EAGAIN;
  if (bytes.empty() && type == SOCK_STREAM) return 0;
  other_->incoming_.emplace_back(bytes);
  other_->queued_ += bytes.size() + kSpaceOfMessage;
  other_->Wake(POLLIN);
  return std::ssize(bytes);
}

void PairedSocket::EndInput() {
  has_input_ended_ = true;
  Wake(POLLIN | POLLOUT);
}

// The peer of a datagram socket is not told of a shutdown.
int PairedSocket::Shutdown(int how) {
  if (how < SHUT_RD || how > SHUT_RDWR) return -EINVAL;
  PairedSocket* const told = type == SOCK_DGRAM ? nullptr : other_;
  if (how != SHUT_WR) {
    EndInput();
    if (told != nullptr) told->has_output_ended_ = true;
  }
  if (how != SHUT_RD) {
    has_output_ended_ = true;
    if (told != nullptr) told->EndInput();
  }
  return 0;
}

void PairedSocket::OnClose() {
  Shutdown(SHUT_RDWR);
  if (other_ != nullptr) other_->other_ = nullptr;
}

}  // namespace host
}  // namespace cmapsim
