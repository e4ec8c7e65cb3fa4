// The stack on which cases run. When a case begins, everything below the harness's frames is zero,
// as in a new process.
//
//   StackMemory stack;                  // reserves the address space, the same in every process
//   const int error = stack.Run([&] {   // in a thread of its own; 0, or an errno
//     stack.Watch();                    // needs a handler of SIGSEGV that calls OnWrite
//     for (...) {
//       stack.ClearBelowCaller();
//       host.Run(...);
//     }
//   });
//
// A library that trusts a broken message reads more of its buffer than it received, and libcmap's
// buffer is 1 MiB on the stack. Without this class, the data of an earlier case would reach the
// trace of a later one.
//
// Pages are write-protected until the first write (OnWrite, from the fault handler, on an
// alternative stack). From then on ClearBelowCaller clears them. So a warmed-up case costs no
// system call and no page fault. Pages that few cases use are given back to the kernel when
// clearing them has cost more than that. Not thread-safe: one task runs at a time.
//
// Each task of a plan has a stack of its own (task_thread.h).
#pragma once

#include <pthread.h>

#include <bitset>
#include <cstddef>
#include <cstdint>
#include <functional>

namespace cmapsim {
inline namespace host {

// Stacks lie where nothing else is mapped, at fixed distances. So a library that returns data from
// its stack returns the same addresses in every process. The first stack is that of the first task.
// A library can load ASan later, which maps its heap over whatever is at 0x5000 << 32 or, in older
// versions, at 0x6000 << 32.
inline constexpr uintptr_t kStacks = uintptr_t{0x4000} << 32;
inline constexpr uintptr_t kStackStep = uintptr_t{1} << 30;

class StackMemory {
 public:
  static constexpr size_t kSize = size_t{8} << 20;  // cmap_dispatch keeps 1 MiB there

  // `number` is the task's, from 0 to kMaxTask. Only one object of each number may exist at a time.
  explicit StackMemory(int number = 0);
  ~StackMemory();
  StackMemory(const StackMemory&) = delete;
  StackMemory& operator=(const StackMemory&) = delete;

  // Runs `body` on this stack and waits for its end. Returns 0, or the errno of the call that
  // failed.
  [[nodiscard]] int Run(const std::function<void()>& body);
  // Starts a thread on this stack. The caller must join it. Returns 0 or an errno.
  [[nodiscard]] int Start(pthread_t& thread, void* (*body)(void*), void* argument);
  // From now on, notes which pages are written. Call this on this stack: the pages below the caller
  // are given back to the kernel. Without Watch, and under a sanitizer, ClearBelowCaller gives back
  // all pages each time.
  void Watch();
  // Sets everything below the caller to zero.
  void ClearBelowCaller();
  // For the fault handler. Returns true if the address was write-protected and now can be written.
  bool OnWrite(const void* address);

  // How often pages were given back since Watch.
  [[nodiscard]] int64_t given_back() const { return given_back_; }
  // The number of pages that ClearBelowCaller clears.
  [[nodiscard]] size_t noted() const { return noted_count_; }

 private:
  static constexpr size_t kPage = 4096;
  static constexpr size_t kPages = kSize / kPage;
  static constexpr int64_t kPatience = 8192;  // cleared pages that cost as much as giving back

  void Clear(size_t end);
  void ReleasePagesIfWorthIt(size_t end);
  void ReleasePages(size_t end);
  [[nodiscard]] bool Unprotect(size_t first, size_t last);
  [[nodiscard]] size_t PageOf(uintptr_t address) const { return (address - begin_) / kPage; }

  int number_;
  uintptr_t begin_ = 0;  // 0: there is none
  bool watches_ = false;
  std::bitset<kPages> noted_;
  size_t noted_count_ = 0;  // kept because counting takes longer than clearing a short case
  int faults_ = 0;          // since the last ClearBelowCaller
  // Since pages were last given back.
  int64_t cases_ = 0;
  int64_t deep_cases_ = 0;
  int64_t surplus_ = 0;  // pages cleared for deep cases
  int64_t patience_ = kPatience;
  int64_t given_back_ = 0;
};

// The stack that has this address, for the fault handler. Null if there is none.
[[nodiscard]] StackMemory* StackOf(const void* address);

// Clears the nearest 24 KiB below the caller.
void ClearNearStack();
// Calls ClearNearStack if the first task has a StackMemory, which makes those pages writable. Call
// this before a C library call that blocks all signals, because SIGSEGV cannot be handled in it.
void PrefaultNearStack();

}  // namespace host
}  // namespace cmapsim
