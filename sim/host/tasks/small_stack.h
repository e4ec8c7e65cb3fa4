// The stack of a thread that has asked for less than the default size.
//
//   SmallStack stack(size);
//   if (stack.AddTo(attributes)) pthread_create(&thread, &attributes, ...);
//   stack.UseSignalStack();     // in that thread
//
// The C library's stacks would hide an overflow: it reuses larger ones of earlier threads, and a
// large frame, such as that of cmap_dispatch, reaches beyond its single guard page.
#pragma once

#include <pthread.h>

#include <cstddef>

namespace cmapsim {
inline namespace host {

// The size that a thread gets if it asks for none.
[[nodiscard]] size_t DefaultStackSize();

class SmallStack {
 public:
  explicit SmallStack(size_t size);
  // The thread must have been joined.
  ~SmallStack();
  SmallStack(const SmallStack&) = delete;
  SmallStack& operator=(const SmallStack&) = delete;

  // Returns false if there was no memory for the stack.
  [[nodiscard]] bool AddTo(pthread_attr_t& attributes) const;
  // Lets the handler of SIGSEGV run after an overflow.
  void UseSignalStack() const;

 private:
  size_t size_;
  char* memory_;  // the signal stack, the guard and the stack
};

}  // namespace host
}  // namespace cmapsim
