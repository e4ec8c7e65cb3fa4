#include "sim/driver/two_stacks.h"

#include <sys/mman.h>

#include <cstdint>
#include <cstdlib>
#include <utility>

#include "sim/calls/counted/real_calls.h"

namespace cmapsim {
inline namespace driver {
namespace {

// Enough for callbacks within callbacks. Unused pages cost nothing.
constexpr size_t kStackSize = size_t{8} << 20;

}  // namespace

TwoStacks::TwoStacks(std::function<void()> plan) : body_(std::move(plan)) {
  void* const stack = Real().mmap(nullptr, kStackSize, PROT_READ | PROT_WRITE,
                                  MAP_PRIVATE | MAP_ANONYMOUS | MAP_NORESERVE | MAP_STACK, -1, 0);
  if (stack == MAP_FAILED) std::abort();
  getcontext(&plan_);
  plan_.uc_stack.ss_sp = stack;
  plan_.uc_stack.ss_size = kStackSize;
  // makecontext passes ints.
  const auto self = reinterpret_cast<uintptr_t>(this);
  makecontext(&plan_, reinterpret_cast<void (*)()>(&TwoStacks::Begin), 2,
              static_cast<unsigned>(self >> 32), static_cast<unsigned>(self));
}

void TwoStacks::Begin(unsigned high, unsigned low) {
  // NOLINTNEXTLINE(performance-no-int-to-ptr): see the constructor
  auto* const self = reinterpret_cast<TwoStacks*>((static_cast<uintptr_t>(high) << 32) | low);
  self->body_();
  std::abort();  // not reached: a case ends with its process
}

}  // namespace driver
}  // namespace cmapsim
