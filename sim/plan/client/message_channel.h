// Messages between the command and its workers, over a stream socket: u32 length (native endian),
// then that many bytes. See worker_protocol.h. Not for client code, whose calls go to the virtual
// host.
//
//   MessageChannel channel(fd);
//   channel.Send("Rloaded");
//   std::string message;
//   if (!channel.Receive(message)) return;   // the other side has gone
#pragma once

#include <optional>
#include <string>
#include <string_view>

namespace cmapsim {
inline namespace client {

class MessageChannel {
 public:
  explicit MessageChannel(int fd) : fd_(fd) {}
  // Closes the descriptor.
  ~MessageChannel();
  MessageChannel(const MessageChannel&) = delete;
  MessageChannel& operator=(const MessageChannel&) = delete;

  // Returns false if the other side has closed the socket. Raises no SIGPIPE.
  [[nodiscard]] bool Send(std::string_view message) const;
  // Waits for a whole message. Returns false if the other side has closed the socket.
  [[nodiscard]] bool Receive(std::string& message) const;
  // Waits until there is something to read, or the socket is closed. Returns false after
  // `timeout_ms`; -1 waits for ever.
  [[nodiscard]] bool WaitReadable(int timeout_ms) const;
  [[nodiscard]] int fd() const { return fd_; }

 private:
  int fd_;
};

}  // namespace client
}  // namespace cmapsim
