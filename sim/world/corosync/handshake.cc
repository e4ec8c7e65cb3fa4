#include "sim/world/corosync/handshake.h"

#include <poll.h>
#include <sys/socket.h>
#include <unistd.h>

#include "sim/core/process/files.h"

namespace cmapsim {
inline namespace corosync {
namespace {

// libqb 2.0's connection set-up: each int32 takes 8 bytes.
struct Int32In8 {
  alignas(8) int32_t value = 0;
};
struct Request {
  Int32In8 id = {-1};  // QB_IPC_MSG_AUTHENTICATE
  Int32In8 size = {sizeof(Request)};
  Int32In8 max_message_size = {1 << 20};
};
struct ResponseStart {
  Int32In8 id;
  Int32In8 size;
  Int32In8 error;
  int32_t transport = 0;
  int32_t max_message_size = 0;
};
static_assert(sizeof(Request) == 24 && sizeof(ResponseStart) == 32);
constexpr int32_t kSharedMemory = 1;

HandshakeResult AskForConnection(int fd, int timeout_ms, AcceptingService* accepting) {
  const Request request;
  if (send(fd, &request, sizeof request, MSG_NOSIGNAL) != sizeof request) {
    return HandshakeResult::kRefused;
  }
  pollfd answer = {fd, POLLIN, 0};
  if (poll(&answer, 1, timeout_ms) <= 0) return HandshakeResult::kSilent;
  ResponseStart start;
  if (recv(fd, &start, sizeof start, MSG_WAITALL) != sizeof start) return HandshakeResult::kRefused;
  if (start.error.value != 0) return HandshakeResult::kRefused;
  if (accepting != nullptr) {
    accepting->transport = start.transport == kSharedMemory ? Transport::kShm : Transport::kSocket;
    ucred peer = {};
    socklen_t size = sizeof peer;
    if (getsockopt(fd, SOL_SOCKET, SO_PEERCRED, &peer, &size) == 0) accepting->listener = peer.pid;
  }
  return HandshakeResult::kAccepted;
}

// Returns a stream socket that is connected to the service; the caller closes it. -1: nobody
// listens.
int ConnectTo(std::string_view service) {
  const int fd = socket(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0);
  if (fd < 0) return -1;
  const sockaddr_un address = AbstractAddress(service);
  if (connect(fd, reinterpret_cast<const sockaddr*>(&address), sizeof address) == 0) return fd;
  close(fd);
  return -1;
}

}  // namespace

HandshakeResult Handshake(std::string_view service, int timeout_ms, AcceptingService* accepting) {
  const int fd = ConnectTo(service);
  if (fd < 0) return HandshakeResult::kNobody;
  const HandshakeResult result = AskForConnection(fd, timeout_ms, accepting);
  close(fd);
  return result;
}

}  // namespace corosync
}  // namespace cmapsim
