#include "sim/host/service/client_ends.h"

#include <poll.h>
#include <sys/un.h>

#include <cerrno>

#include "sim/host/service/virtual_service.h"

namespace cmapsim::inline host {
namespace {

// libqb pads abstract names to the end of the address.
std::string Padded(std::string_view name) {
  if (name.empty()) return {};
  std::string padded(sizeof(sockaddr_un::sun_path), '\0');
  name.copy(padded.data() + 1, padded.size() - 1);
  return padded;
}

}  // namespace

int ServiceSocket::Shutdown(int how) {
  if (!connected_) return -ENOTCONN;
  shut_ = shut_ || how == SHUT_RDWR;
  return 0;
}

// The stream -------------------------------------------------------------------------------------

int ServiceStream::Connect() {
  const int connection = service_.Connect(this);
  if (connection < 0) return connection;
  connection_ = connection;
  connected_ = true;
  return 0;
}

void ServiceStream::Give(std::string_view bytes) {
  incoming_.Push(bytes.data(), bytes.size());
  Wake(POLLIN);
}

void ServiceStream::Lend(std::string_view bytes) {
  incoming_.Lend(bytes);
  Wake(POLLIN);
}

void ServiceStream::End(bool unread) {
  ended_ = true;
  error_ = unread ? ECONNRESET : 0;
  Wake(POLLIN | POLLOUT);
}

short ServiceStream::Readiness(const ClientThread&) {
  if (!connected_) return POLLOUT | POLLHUP;
  short ready = POLLOUT;
  if (incoming_.size() > 0) ready |= POLLIN;
  if (ended_ || shut_) ready |= POLLIN | POLLHUP | POLLRDHUP;
  if (error_ != 0) ready |= POLLERR;
  return ready;
}

ssize_t ServiceStream::Read(ClientThread&, char* out, size_t size, int flags) {
  if (!connected_) return -EINVAL;
  const bool peek = (flags & MSG_PEEK) != 0;
  if (incoming_.size() > 0) return static_cast<ssize_t>(incoming_.Pull(out, size, peek));
  if (!ended_ && !shut_) return -EAGAIN;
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

std::optional<std::string> ServiceStream::PeerName() const {
  return connected_ ? std::optional(Padded(kServiceName)) : std::nullopt;
}

struct ucred ServiceStream::Peer() const {
  return connected_ ? ucred{service_.pid(), 0, 0} : kNobody;
}

// Datagrams --------------------------------------------------------------------------------------

void ServiceDatagrams::Bind(std::string_view name) {
  name_ = name;
  held_at_ = service_.FindBound(name);
  if (held_at_ != nullptr) *held_at_ = this;
}

bool ServiceDatagrams::Connect(std::string_view name) {
  int channel = 0;
  const int connection = service_.FindRemote(name, channel);
  if (connection < 0) return false;
  connection_ = connection;
  of_events_ = channel == 1;
  return connected_ = true;
}

std::string& ServiceDatagrams::Give() {
  Wake(POLLIN);
  return incoming_.emplace_back();
}

short ServiceDatagrams::Readiness(const ClientThread&) {
  if (shut_) return POLLIN | POLLOUT | POLLHUP;
  return incoming_.empty() ? POLLOUT : POLLIN | POLLOUT;
}

bool ServiceDatagrams::CanWrite(size_t) {
  return shut_ || !connected_ || !service_.IsFull(connection_, send_buffer());
}

ssize_t ServiceDatagrams::Read(ClientThread&, char* out, size_t size, int flags) {
  if (incoming_.empty() && !shut_) return -EAGAIN;
  const bool peek = (flags & MSG_PEEK) != 0;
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

std::string ServiceDatagrams::Name() const { return Padded(name_); }

std::optional<std::string> ServiceDatagrams::PeerName() const {
  if (!connected_) return std::nullopt;
  const std::string& base = service_.connection(connection_).base;
  return Padded(base + (of_events_ ? "-cmap-event-tx" : "-cmap-request"));
}

// Files ------------------------------------------------------------------------------------------

ServiceFile::ServiceFile(VirtualService& service, int file, int opener)
    : service_(service), file_(file) {
  service.connection(file / 8).open |= 1U << (file % 8);
  service.connection(file / 8).opener = opener;
}

void ServiceFile::OnClose() { service_.connection(file_ / 8).open &= ~(1U << (file_ % 8)); }

}  // namespace cmapsim::host
