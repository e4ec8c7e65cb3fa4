#include "sim/host/memory/stack_memory.h"

#include <pthread.h>
#include <sys/mman.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <cstring>

#include "sim/plan/plan.h"

namespace cmapsim {
inline namespace host {
namespace {

constexpr uintptr_t kPageSize = 4096;
constexpr uintptr_t kDepth = 4 << 20;          // cleared if written pages are not noted
constexpr uintptr_t kShallow = 4 * kPageSize;  // the part that calls made from here may use
constexpr size_t kGuard = 1;                   // pages at the end that stay inaccessible
// When a page is noted, so are this many pages below it, and gaps of up to this size between noted
// pages. The kernel can write into a frame without a fault. In a frame of less than 8 KiB, such
// pages lie between pages that client code has written.
constexpr size_t kBelow = 2;
constexpr size_t kUsual = 16;  // pages; a case that notes more is deep
// After this many faults in one case, each fault unprotects twice as many pages as the one before.
constexpr int kFewFaults = 8;

std::array<StackMemory*, kMaxTask + 1> g_stacks;  // by the task's number

#if defined(__SANITIZE_ADDRESS__)
constexpr bool kCanWatch =
    false;  // the sanitizer's frames are elsewhere, and its shadow is not ours
#else
constexpr bool kCanWatch = true;
#endif

// Clears as much of the stack as the harness uses between two calls of client code.
__attribute__((noinline)) void ClearShallowStack() {
  char bytes[kShallow + 2 * kPageSize];
  std::memset(bytes, 0, sizeof bytes);
  asm volatile("" : : "r"(bytes) : "memory");
}

// Clears the stack from `begin` up to this frame. It calls no function, because the frame of that
// call would be in this part.
__attribute__((noinline)) void ForgetUpToHere(uintptr_t begin) {
  constexpr uintptr_t kRedZone = 128;  // the compiler may use it below the frame
  uintptr_t here = 0;
  asm volatile("mov %%rsp, %0" : "=r"(here));
  size_t words = (here - kRedZone - begin) / 8;
  asm volatile("rep stosq" : "+D"(begin), "+c"(words) : "a"(0) : "memory");
}

void* Pointer(uintptr_t address) {
  return reinterpret_cast<void*>(address);  // NOLINT(performance-no-int-to-ptr): pages are counted
}

void* RunBody(void* body) {
  (*static_cast<const std::function<void()>*>(body))();
  return nullptr;
}

}  // namespace

StackMemory* StackOf(const void* address) {
  const uintptr_t number = (reinterpret_cast<uintptr_t>(address) - kStacks) / kStackStep;
  return number < g_stacks.size() ? g_stacks[number] : nullptr;
}

void ClearNearStack() { ClearShallowStack(); }

void PrefaultNearStack() {
  if (g_stacks[0] != nullptr) ClearShallowStack();
}

StackMemory::StackMemory(int number) : number_(number) {
  const int flags = MAP_PRIVATE | MAP_ANONYMOUS | MAP_NORESERVE | MAP_STACK;
  void* const place = Pointer(kStacks + static_cast<uintptr_t>(number) * kStackStep);
  void* memory = mmap(place, kSize, PROT_READ | PROT_WRITE, flags, -1, 0);
  if (memory == MAP_FAILED) return;
  begin_ = reinterpret_cast<uintptr_t>(memory);
  (void)madvise(memory, kSize, MADV_NOHUGEPAGE);  // a huge page would be cleared as a whole
  (void)mprotect(memory, kGuard * kPage, PROT_NONE);
  g_stacks[static_cast<size_t>(number)] = this;
}

StackMemory::~StackMemory() {
  g_stacks[static_cast<size_t>(number_)] = nullptr;
  if (begin_ != 0) munmap(Pointer(begin_), kSize);
}

int StackMemory::Start(pthread_t& thread, void* (*body)(void*), void* argument) {
  if (begin_ == 0) return ENOMEM;
  pthread_attr_t attributes;
  pthread_attr_init(&attributes);
  pthread_attr_setstack(&attributes, Pointer(begin_ + kGuard * kPage), kSize - kGuard * kPage);
  const int error = pthread_create(&thread, &attributes, body, argument);
  pthread_attr_destroy(&attributes);
  return error;
}

int StackMemory::Run(const std::function<void()>& body) {
  pthread_t thread = {};
  // NOLINTNEXTLINE: a thread's argument is not const
  const int error = Start(thread, RunBody, const_cast<std::function<void()>*>(&body));
  return error != 0 ? error : pthread_join(thread, nullptr);
}

void StackMemory::Watch() {
  const auto here = reinterpret_cast<uintptr_t>(__builtin_frame_address(0));
  if (!kCanWatch || here - begin_ >= kSize) return;
  const size_t end = PageOf(here - kShallow);
  ReleasePages(end);
  for (size_t page = end; page < kPages; ++page) noted_.set(page);
  noted_count_ = noted_.count();
  given_back_ = 0;
  watches_ = true;
}

// Clearing ----------------------------------------------------------------------------------------

__attribute__((noinline)) void StackMemory::ClearBelowCaller() {
  const uintptr_t end =
      (reinterpret_cast<uintptr_t>(__builtin_frame_address(0)) - kShallow) / kPageSize * kPageSize;
  if (watches_) {
    Clear(PageOf(end));
    ReleasePagesIfWorthIt(PageOf(end));
    ForgetUpToHere(end);
  } else {
    // The stack may be smaller than kDepth, so an error is ignored: the unmapped part holds no
    // data.
    (void)madvise(Pointer(end - kDepth), kDepth, MADV_DONTNEED);
    ClearShallowStack();
  }
}

void StackMemory::Clear(size_t end) {
  for (size_t page = noted_._Find_first(); page < end; page = noted_._Find_next(page)) {
    std::memset(Pointer(begin_ + page * kPage), 0, kPage);
  }
}

// Decides whether to give the noted pages back to the kernel. That costs two system calls, and new
// page faults in the next cases. Keeping them costs too, because the pages of one deep case are
// then cleared for every later case. If most cases are deep, giving back does not help, so the
// interval doubles each time.
void StackMemory::ReleasePagesIfWorthIt(size_t end) {
  faults_ = 0;
  ++cases_;
  const size_t cleared = noted_count_ - (kPages - end);
  if (cleared <= kUsual) return;
  ++deep_cases_;
  surplus_ += static_cast<int64_t>(cleared - kUsual);
  if (surplus_ < patience_) return;
  constexpr int64_t kMostPatience = INT64_MAX / 4;
  patience_ = deep_cases_ * 2 > cases_ ? std::min(patience_ * 2, kMostPatience) : kPatience;
  ReleasePages(end);
}

void StackMemory::ReleasePages(size_t end) {
  void* const first = Pointer(begin_ + kGuard * kPage);
  const size_t size = (end - kGuard) * kPage;
  (void)madvise(first, size, MADV_DONTNEED);
  if (mprotect(first, size, PROT_READ) == 0) {
    for (size_t page = kGuard; page < end; ++page) noted_.reset(page);
    noted_count_ = noted_.count();
  }
  cases_ = deep_cases_ = surplus_ = 0;
  ++given_back_;
}

// Noting ------------------------------------------------------------------------------------------

bool StackMemory::Unprotect(size_t first, size_t last) {
  if (mprotect(Pointer(begin_ + first * kPage), (last - first + 1) * kPage,
               PROT_READ | PROT_WRITE) != 0) {
    return false;
  }
  for (size_t page = first; page <= last; ++page) noted_.set(page);
  noted_count_ = noted_.count();
  return true;
}

bool StackMemory::OnWrite(const void* address) {
  const uintptr_t offset = reinterpret_cast<uintptr_t>(address) - begin_;
  if (!watches_ || offset >= kSize) return false;
  const size_t page = offset / kPage;
  if (page < kGuard || noted_[page]) return false;
  ++faults_;
  const size_t reach = faults_ <= kFewFaults ? 0 : size_t{1} << std::min(faults_ - kFewFaults, 10);
  size_t first = page - std::min(page - kGuard, kBelow + reach);
  size_t last = std::min(page + reach, kPages - 1);
  for (size_t gap = kBelow + 1; gap > 0; --gap) {
    if (first >= kGuard + gap && noted_[first - gap]) first -= gap - 1;
    if (last + gap < kPages && noted_[last + gap]) last += gap - 1;
  }
  return Unprotect(first, last);
}

}  // namespace host
}  // namespace cmapsim
