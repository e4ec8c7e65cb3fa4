#include "sim/plan/client/outputs.h"

namespace cmapsim {
inline namespace client {

Outputs::Memory& Outputs::Free() {
  const auto free = std::ranges::find(memory_, false, &Memory::used);
  return free != memory_.end() ? *free : memory_.emplace_back();
}

void Outputs::Reset() {
  for (Memory& memory : memory_) memory.used = false;
}

OutputBytes::~OutputBytes() {
  constexpr size_t kMost = 64 << 10;  // more than any value of the map
  std::memset(begin_, kOverwritten, std::min(overwritten_, kMost));
  memory_.used = false;
}

InputText::InputText(Outputs& outputs, const std::string* text) {
  if (text == nullptr) return;
  bytes_.emplace(outputs, text->size() + 1);
  std::memcpy(bytes_->Place(), text->c_str(), text->size() + 1);
  bytes_->overwritten_ = text->size();
}

size_t OutputBytes::TouchedFrom(size_t offset) const {
  const size_t size = memory_.bytes.size();
  if (offset >= size) return 0;
  const auto* from = reinterpret_cast<const unsigned char*>(begin_) + offset;
  const size_t count = size - offset;
  // Usually all bytes are untouched, and memcmp finds this fast.
  if (from[0] == kUntouched && std::memcmp(from, from + 1, count - 1) == 0) return 0;
  return count - static_cast<size_t>(std::count(from, from + count, kUntouched));
}

}  // namespace client
}  // namespace cmapsim
