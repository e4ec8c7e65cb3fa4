#include "sim/plan/client/outputs.h"

#include <sys/mman.h>

#include <cstdio>
#include <cstdlib>
#include <cstring>

namespace cmapsim {
inline namespace client {
namespace {

constexpr size_t kPage = 4096;

}  // namespace

GuardedBytes::~GuardedBytes() {
  if (begin_ != nullptr) munmap(begin_, capacity_ + kPage);
}

char* GuardedBytes::Take(size_t size) {
  // If the buffer size is 0, corosync's own library writes as many bytes as the value has. On a
  // real machine some memory follows the buffer, so the write succeeds. Provide a page, so that the
  // write succeeds here too.
  if (size == 0) size = kPage;
  if (size > capacity_ || begin_ == nullptr) Map(size);
  size_ = size;
  char* const begin = begin_ + capacity_ - size;
  std::memset(begin, kUntouched, size);
  return begin;
}

void GuardedBytes::Map(size_t size) {
  if (begin_ != nullptr) munmap(begin_, capacity_ + kPage);
  capacity_ = (size + kPage - 1) / kPage * kPage;
  void* memory = mmap(nullptr, capacity_ + kPage, PROT_READ | PROT_WRITE,
                      MAP_PRIVATE | MAP_ANONYMOUS | MAP_NORESERVE, -1, 0);
  if (memory == MAP_FAILED) {
    std::perror("cmapsim: cannot allocate an output buffer for the client");
    std::abort();
  }
  begin_ = static_cast<char*>(memory);
  mprotect(begin_ + capacity_, kPage, PROT_NONE);
}

Outputs::Memory& Outputs::FindUnused() {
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

size_t OutputBytes::CountTouchedBytesFrom(size_t offset) const {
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
