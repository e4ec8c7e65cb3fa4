// Messages of bytes and descriptors over a SOCK_SEQPACKET socket.
//
//   SendMessage(socket, &header, sizeof header, "text", {fd});
//   Message message;
//   if (ReceiveMessage(socket, message)) ...   // message.As<Header>(), .TextAfter<Header>()
#pragma once

#include <cstring>
#include <string>
#include <vector>

namespace cmapsim {
inline namespace sandbox {

struct Message {
  std::string bytes;
  std::vector<int> descriptors;  // close-on-exec; the receiver must close them

  template <typename Header>
  [[nodiscard]] Header As() const {
    Header header = {};
    std::memcpy(&header, bytes.data(), bytes.size() < sizeof header ? bytes.size() : sizeof header);
    return header;
  }
  // What follows the header.
  template <typename Header>
  [[nodiscard]] std::string TextAfter() const {
    return bytes.size() < sizeof(Header) ? std::string() : bytes.substr(sizeof(Header));
  }
};

// Returns false if the other end is closed, or if the call fails; errno tells why.
bool SendMessage(int socket, const void* header, size_t size, const std::string& text = {},
                 const std::vector<int>& descriptors = {});

// Waits for a message. Returns false if the other end is closed (errno is 0), or if the call fails.
bool ReceiveMessage(int socket, Message& message);

}  // namespace sandbox
}  // namespace cmapsim
