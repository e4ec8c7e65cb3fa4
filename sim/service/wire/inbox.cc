#include "sim/service/wire/inbox.h"

#include <algorithm>

#include "sim/service/wire/messages.h"
#include "sim/service/wire/setup.h"

namespace cmapsim::wire {

std::string_view ReadChunk(const Ring& ring, std::string_view chunk) {
  return ring.ExtendChunk(chunk,
                          BytesThatDaemonReads(ring.ExtendChunk(chunk, BytesThatDaemonReads({}))));
}

std::optional<std::string_view> Inbox::Take(std::string_view datagram) {
  if (datagram.size() < kRequestHead) return std::nullopt;
  // The cast turns a negative size into a huge one, so the whole datagram is used.
  const auto said = static_cast<size_t>(Load<int32_t>(datagram.data(), 8));
  const size_t size = std::min(datagram.size(), said);
  if (size == 0 || size > max_message_) return std::nullopt;
  // Copy at least the whole header, because libqb has already read it to learn the size.
  const std::string_view taken = datagram.substr(0, std::max(size, kRequestHead));
  if (!is_of_cmap_) return taken;
  memory_.resize(std::max(memory_.size(), taken.size()));
  CopyBytes(memory_.data(), taken);
  const size_t needed = BytesThatDaemonReads(memory_);
  memory_.resize(std::max(memory_.size(), needed));
  return std::string_view(memory_).substr(0, needed);
}

}  // namespace cmapsim::wire
