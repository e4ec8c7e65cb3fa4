#include "sim/host/service/client_ends.h"

#include <poll.h>

#include <cerrno>

#include "sim/host/service/virtual_service.h"

namespace cmapsim {
inline namespace host {

ucred ServiceSocket::Peer() {
  constexpr ucred kNobody = {0, static_cast<uid_t>(-1), static_cast<gid_t>(-1)};
  return connected_ && As<ServiceStream>() != nullptr ? ucred{service_.pid(), 0, 0} : kNobody;
}

int ServiceSocket::Shutdown(int how) {
  if (std::exchange(listens, false)) {
    Wake(POLLIN);
    return 0;
  }
  if (!connected_) return -ENOTCONN;
  shut_ = shut_ || how == SHUT_RDWR;
  shut_for_reading_ = shut_for_reading_ || how == SHUT_RD;
  Wake(POLLIN | POLLOUT);
  return 0;
}

// The stream -------------------------------------------------------------------------------------

int ServiceStream::Connect(std::optional<model::Service> service) {
  const int connection = service_.Connect(this, service);
  if (connection < 0) return connection;
  connection_ = connection;
  connected_ = true;
  return 0;
}

void ServiceStream::Give(std::string_view bytes) {
  incoming_.Push(bytes.data(), bytes.size());
  Wake(POLLIN);
}

void ServiceStream::PushWithoutCopy(std::string_view bytes) {
  incoming_.PushWithoutCopy(bytes);
  Wake(POLLIN);
}

void ServiceStream::End(bool unread) {
  ended_ = true;
  error_ = unread ? ECONNRESET : 0;
  Wake(POLLIN | POLLOUT);
}

short ServiceStream::Readiness() {
  if (!connected_) return listens ? short{0} : short{POLLOUT | POLLHUP};
  short ready = POLLOUT;
  if (incoming_.size() > 0) ready |= POLLIN;
  if (shut_for_reading_) ready |= POLLIN | POLLRDHUP;
  if (ended_ || shut_) ready |= POLLIN | POLLHUP | POLLRDHUP;
  if (error_ != 0) ready |= POLLERR;
  return ready;
}

ssize_t ServiceStream::Read(char* out, size_t size, bool peek) {
  if (!connected_) return -EINVAL;
  if (incoming_.size() > 0) return static_cast<ssize_t>(incoming_.Pull(out, size, peek));
  if (!ended_ && !shut_ && !shut_for_reading_) return -EAGAIN;
  if (!peek) service_.NoteProgress();
  return -TakeError();
}

ssize_t ServiceStream::Write(std::string_view bytes) {
  if (!connected_) return -ENOTCONN;
  if (ended_ || connection_ < 0) return -EPIPE;
  service_.OnStreamBytes(connection_, bytes);
  service_.NoteProgress();
  return static_cast<ssize_t>(bytes.size());
}

int ServiceStream::Shutdown(int how) {
  if (how != SHUT_RD) OnClose();
  return ServiceSocket::Shutdown(how);
}

void ServiceStream::OnClose() {
  if (connection_ >= 0) service_.OnClientClosed(std::exchange(connection_, -1));
}

// Datagrams --------------------------------------------------------------------------------------

void ServiceDatagrams::Bind(std::string_view name) {
  name_ = name;
  held_at_ = service_.FindClientSocketSlot(name);
  if (held_at_ != nullptr) *held_at_ = this;
}

bool ServiceDatagrams::Connect(std::string_view name) {
  const int connection = service_.FindConnectionOfServiceSocket(name);
  if (connection < 0) return false;
  connection_ = connection;
  connected_ = true;
  return true;
}

std::string& ServiceDatagrams::Give() {
  Wake(POLLIN);
  return incoming_.emplace_back();
}

short ServiceDatagrams::Readiness() {
  if (shut_) return POLLIN | POLLOUT | POLLHUP;
  return incoming_.empty() && !shut_for_reading_ ? POLLOUT : POLLIN | POLLOUT;
}

bool ServiceDatagrams::CanWrite() {
  return shut_ || !connected_ || !service_.IsFull(connection_, send_buffer());
}

ssize_t ServiceDatagrams::Read(char* out, size_t size, bool peek) {
  if (incoming_.empty() && !shut_ && (!shut_for_reading_ || nonblocking)) return -EAGAIN;
  if (!peek) service_.NoteProgress();
  if (incoming_.empty()) return 0;
  const size_t n = incoming_.front().copy(out, size);
  if (!peek) incoming_.pop_front();
  return static_cast<ssize_t>(n);
}

ssize_t ServiceDatagrams::Write(std::string_view bytes) {
  if (shut_) return -EPIPE;
  if (!connected_) return -ENOTCONN;
  if (bytes.size() + 32 > send_buffer()) return -EMSGSIZE;
  const int error = service_.OnDatagram(connection_, bytes, send_buffer());
  if (error == ECONNREFUSED) connected_ = false;  // the peer is gone: the kernel disconnects it
  if (error != 0) return -error;
  service_.NoteProgress();
  return static_cast<ssize_t>(bytes.size());
}

int ServiceDatagrams::BytesToRead() {
  return incoming_.empty() ? 0 : static_cast<int>(incoming_.front().size());
}

void ServiceDatagrams::OnClose() {
  if (held_at_ != nullptr && *held_at_ == this) *held_at_ = nullptr;
}

// Files ------------------------------------------------------------------------------------------

ServiceFile::ServiceFile(const ShmEntry& entry, int opener) : VirtualFile(kKind), entry_(entry) {
  entry.connection().open |= 1U << entry.kind();
  entry.connection().opener = opener;
}

void ServiceFile::OnClose() { entry_.connection().open &= ~(1U << entry_.kind()); }

}  // namespace host
}  // namespace cmapsim
