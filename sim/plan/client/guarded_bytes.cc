#include "sim/plan/client/guarded_bytes.h"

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
  // real machine some memory follows the buffer, so the write succeeds. A page makes it succeed
  // here too.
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
    std::perror("cmapsim: cannot make memory that client code writes into");
    std::abort();
  }
  begin_ = static_cast<char*>(memory);
  mprotect(begin_ + capacity_, kPage, PROT_NONE);
}

}  // namespace client
}  // namespace cmapsim
