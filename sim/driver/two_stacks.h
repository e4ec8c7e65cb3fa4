// Two stacks on one thread: that of the plan's client, and that of the driver that makes its calls.
//
//   TwoStacks stacks([&] { ... stacks.ToDriver(); ... });   // the plan's client
//   stacks.ToPlan();                                        // returns at the next ToDriver
//
// Both run on the same thread, so thread-local data is the same for both. The function of the
// plan's client never returns.
#pragma once

#include <ucontext.h>

#include <functional>

namespace cmapsim {
inline namespace driver {

class TwoStacks {
 public:
  explicit TwoStacks(std::function<void()> plan);
  TwoStacks(const TwoStacks&) = delete;
  TwoStacks& operator=(const TwoStacks&) = delete;

  void ToPlan() { swapcontext(&driver_, &plan_); }
  void ToDriver() { swapcontext(&plan_, &driver_); }

 private:
  static void Begin(unsigned high, unsigned low);

  std::function<void()> body_;
  ucontext_t driver_ = {};
  ucontext_t plan_ = {};
};

}  // namespace driver
}  // namespace cmapsim
