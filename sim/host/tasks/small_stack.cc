#include "sim/host/tasks/small_stack.h"

#include <sys/mman.h>

#include <algorithm>
#include <csignal>

#include "sim/host/calls/real_calls.h"

// NOLINTNEXTLINE(bugprone-reserved-identifier): null without AddressSanitizer
extern "C" [[gnu::weak]] void __asan_handle_no_return();

namespace cmapsim {
inline namespace host {
namespace {

// The virtual host and the simulated service run on the caller's stack, and need this much.
constexpr size_t kSmallestStack = size_t{64} << 10;
constexpr size_t kStackOfCrashHandler = size_t{256} << 10;
constexpr size_t kBelowSmallStack = kStackOfCrashHandler + (size_t{16} << 20);

}  // namespace

size_t DefaultStackSize() {
  pthread_attr_t attributes;
  pthread_attr_init(&attributes);
  size_t size = 0;
  pthread_attr_getstacksize(&attributes, &size);
  pthread_attr_destroy(&attributes);
  return size;
}

SmallStack::SmallStack(size_t size)
    : size_(std::max(size, kSmallestStack)),
      memory_(static_cast<char*>(Real().mmap(nullptr, kBelowSmallStack + size_, PROT_NONE,
                                             MAP_PRIVATE | MAP_ANONYMOUS | MAP_STACK, -1, 0))) {}

SmallStack::~SmallStack() {
  if (memory_ != MAP_FAILED) Real().munmap(memory_, kBelowSmallStack + size_);
}

bool SmallStack::AddTo(pthread_attr_t& attributes) const {
  return memory_ != MAP_FAILED &&
         mprotect(memory_ + kBelowSmallStack, size_, PROT_READ | PROT_WRITE) == 0 &&
         pthread_attr_setstack(&attributes, memory_ + kBelowSmallStack, size_) == 0;
}

void SmallStack::UseSignalStack() const {
  // AddressSanitizer sets its own, and unmaps whichever the thread has at its end.
  if (&__asan_handle_no_return != nullptr) return;
  const stack_t stack = {memory_, 0, kStackOfCrashHandler};
  if (mprotect(memory_, stack.ss_size, PROT_READ | PROT_WRITE) == 0) sigaltstack(&stack, nullptr);
}

}  // namespace host
}  // namespace cmapsim
