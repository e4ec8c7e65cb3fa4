#include "sim/host/service/stream_buffer.h"

#include <algorithm>
#include <cstring>

namespace cmapsim {
inline namespace host {

void StreamBuffer::Push(const void* data, size_t size) {
  if (!lent_.empty()) {
    bytes_.assign(lent_);
    lent_ = {};
  }
  bytes_.append(static_cast<const char*>(data), size);
  ChargeMessage(size);
}

void StreamBuffer::PushWithoutCopy(std::string_view bytes) {
  lent_ = bytes;
  ChargeMessage(bytes.size());
}

void StreamBuffer::ChargeMessage(size_t size) {
  const size_t cost = std::max(kMessageOverhead, size + kMessageOverhead / 2);
  messages_.push_back({size, cost});
  accounted_ += cost;
}

size_t StreamBuffer::Pull(void* out, size_t size, bool peek) {
  const size_t n = std::min(size, this->size());
  std::memcpy(out, all().data() + head_, n);
  if (peek) return n;
  head_ += n;
  for (size_t left = n; left > 0;) {
    Message& first = messages_[first_message_];
    const size_t part = std::min(left, first.left);
    first.left -= part;
    left -= part;
    if (first.left == 0) {
      accounted_ -= first.cost;
      ++first_message_;
    }
  }
  if (head_ == all().size()) Clear();
  return n;
}

void StreamBuffer::Clear() {
  bytes_.clear();
  lent_ = {};
  head_ = 0;
  messages_.clear();
  first_message_ = 0;
  accounted_ = 0;
}

}  // namespace host
}  // namespace cmapsim
