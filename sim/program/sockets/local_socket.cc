#include "sim/program/sockets/local_socket.h"

#include <poll.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <utility>

#include "sim/host/calls/real_calls.h"
#include "sim/host/tasks/signals.h"
#include "sim/program/files/pair_files.h"

namespace cmapsim::inline program {
int LocalSocket::Listen(int backlog) {
  if (name_.text().empty() || connected()) return -EINVAL;
  listens_ = true;
  backlog_ = static_cast<size_t>(std::max(backlog, 0));
  return 0;
}

int LocalSocket::Connect(LocalSocket& listener) {
  if (connected()) return -EISCONN;
  if (listens_) return -EINVAL;
  if (listener.type() != type()) return -EPROTOTYPE;
  if (!listener.listens_) return -ECONNREFUSED;
  if (!listener.CanConnect()) return -EAGAIN;
  FilePair pair = MakeSocketPair(type());
  auto other = std::make_unique<LocalSocket>(type());
  other->end_ = std::move(pair.second);
  other->name_.Inherit(listener.name_);
  other->peer_name_ = name_.text();
  peer_name_ = listener.name_.text();
  end_ = std::move(pair.first);
  OnAttach();
  listener.waiting_.push_back(std::move(other));
  listener.Wake(POLLIN);
  Wake(POLLOUT);
  return 0;
}

std::unique_ptr<LocalSocket> LocalSocket::Accept() {
  if (waiting_.empty()) return nullptr;
  auto first = std::move(waiting_.front());
  waiting_.pop_front();
  return first;
}

// Attaches the end of the pair to this descriptor, so that the end wakes tasks that wait for it.
void LocalSocket::OnAttach() {
  if (end_ != nullptr) end_->Attach(descriptors(), self());
}

struct ucred LocalSocket::Peer() const {
  return connected() || listens_ ? ucred{kClientPid, geteuid(), getegid()} : kNobody;
}

short LocalSocket::Readiness(const ClientThread& asker) {
  if (end_ != nullptr) return end_->Readiness(asker);
  if (listens_) return waiting_.empty() ? short{0} : POLLIN;
  return POLLOUT | POLLHUP;
}

ssize_t LocalSocket::Read(ClientThread& reader, char* out, size_t size, int flags) {
  if (end_ != nullptr) return end_->Read(reader, out, size, flags);
  return type() == SOCK_STREAM ? -EINVAL : -ENOTCONN;
}

ssize_t LocalSocket::Write(std::string_view bytes) {
  return end_ != nullptr ? end_->Write(bytes) : -ENOTCONN;
}

int LocalSocket::BytesToRead() { return end_ != nullptr ? end_->BytesToRead() : -EINVAL; }

int LocalSocket::Shutdown(int how) {
  if (end_ != nullptr) return end_->Shutdown(how);
  return how < SHUT_RD || how > SHUT_RDWR ? -EINVAL : 0;
}

// A listening socket becomes real too, because processes that the program starts may connect to it.
// It stays virtual while a connection waits to be accepted.
int LocalSocket::GoToKernel() {
  if (end_ != nullptr) return end_->GoToKernel();
  const int real = listens_ && waiting_.empty() ? name_.TakeReal() : -1;
  if (real >= 0) Real().listen(real, static_cast<int>(backlog_));
  return real;
}

}  // namespace cmapsim::program
