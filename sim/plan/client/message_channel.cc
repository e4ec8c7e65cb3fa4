#include "sim/plan/client/message_channel.h"

#include <poll.h>
#include <sys/socket.h>
#include <unistd.h>

#include <cstddef>
#include <cstdint>

#include "sim/core/process/files.h"

namespace cmapsim {
inline namespace client {
namespace {

bool ReceiveAll(int fd, char* data, size_t size) {
  while (size > 0) {
    const ssize_t got = TEMP_FAILURE_RETRY(recv(fd, data, size, 0));
    if (got <= 0) return false;
    data += got;
    size -= static_cast<size_t>(got);
  }
  return true;
}

}  // namespace

MessageChannel::~MessageChannel() { close(fd_); }

bool MessageChannel::Send(std::string_view message) const {
  const auto length = static_cast<uint32_t>(message.size());
  std::string framed(reinterpret_cast<const char*>(&length), sizeof length);
  return SendAll(fd_, framed.append(message));
}

bool MessageChannel::Receive(std::string& message) const {
  uint32_t length = 0;
  if (!ReceiveAll(fd_, reinterpret_cast<char*>(&length), sizeof length)) return false;
  message.resize(length);
  return ReceiveAll(fd_, message.data(), length);
}

bool MessageChannel::WaitReadable(int timeout_ms) const {
  pollfd state = {fd_, POLLIN, 0};
  return TEMP_FAILURE_RETRY(poll(&state, 1, timeout_ms)) != 0;
}

}  // namespace client
}  // namespace cmapsim
