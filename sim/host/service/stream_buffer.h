// A queue of bytes that remembers the messages in which they were sent, because the kernel accounts
// for a socket's memory by message.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

namespace cmapsim {
inline namespace host {

class StreamBuffer {
 public:
  // How much one small message on a unix stream socket takes of its sender's buffer of 212992 bytes
  // (observed, Linux 6.x: 278 messages of one byte fit).
  static constexpr size_t kMessageOverhead = 768;
  static constexpr size_t kSendBuffer = 212992;

  [[nodiscard]] size_t size() const { return all().size() - head_; }
  [[nodiscard]] bool CanSend() const { return accounted_ < kSendBuffer; }
  void Push(const void* data, size_t size);
  // Like Push, but makes no copy. The queue must be empty. The bytes must not change until they are
  // taken, or until Clear.
  void PushWithoutCopy(std::string_view bytes);
  // Copies up to `size` bytes; takes them out unless `peek`.
  size_t Pull(void* out, size_t size, bool peek);
  void Clear();

 private:
  struct Message {
    size_t left;
    size_t cost;
  };
  void ChargeMessage(size_t size);
  [[nodiscard]] std::string_view all() const { return lent_.empty() ? bytes_ : lent_; }

  std::string bytes_;
  std::string_view lent_;  // in place of bytes_
  size_t head_ = 0;
  std::vector<Message> messages_;
  size_t first_message_ = 0;
  size_t accounted_ = 0;
};

}  // namespace host
}  // namespace cmapsim
