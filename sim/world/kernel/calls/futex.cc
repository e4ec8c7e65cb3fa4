// Futexes. Linux's cannot be used: a thread that waits there would still have the turn.
#include <linux/futex.h>

#include <algorithm>
#include <cerrno>
#include <climits>

#include "sim/world/kernel/calls/calls.h"
#include "sim/world/kernel/calls/processes.h"
#include "sim/world/kernel/clock.h"
#include "sim/world/kernel/scheduler.h"
#include "sim/world/kernel/syscall.h"

namespace cmapsim {
inline namespace kernel {
namespace {

constexpr uint64_t kInPage = 4095;

uint32_t ValueAt(uint64_t address) { return *reinterpret_cast<const volatile uint32_t*>(address); }

long WaitAt(const Call& call, uint64_t address, bool shared, Nanos deadline, uint32_t expected) {
  Thread& me = Me();
  if (ValueAt(address) != expected) return -EAGAIN;
  me.futex = address;
  me.shares_futex = shared;
  me.futex_order = ++TheScheduler().order;
  me.woken = false;
  for (;;) {
    if (TheClock().now >= deadline) return -ETIMEDOUT;
    const bool interrupted = WaitInterrupted(call, kFutex, deadline, true);
    if (me.woken || ValueAt(address) != expected) return 0;
    if (interrupted) return -EINTR;
  }
}

// Processes may map one page at different addresses. So a shared wake reaches every waiter whose
// word has the same offset in its page, whatever count the waker gave. Waiters on another word see
// a spurious wakeup, which futex(2) allows.
bool IsWokenBy(const Thread& thread, uint64_t address, bool shared) {
  if (thread.state != State::kWaits || (thread.awaits & kFutex) == 0 || thread.woken) return false;
  if (shared && thread.shares_futex) return (thread.futex & kInPage) == (address & kInPage);
  return thread.futex == address && thread.pid == Me().pid;
}

long WakeAt(uint64_t address, bool shared, int most) {
  int woken = 0;
  for (; woken < most || shared; ++woken) {
    Thread* first = nullptr;
    TheScheduler().waits.ForEachAtFutex(TheScheduler().top, [&](int index) {
      Thread& thread = ThreadAt(index);
      if (!IsWokenBy(thread, address, shared)) return;
      if (first == nullptr || thread.futex_order < first->futex_order) first = &thread;
    });
    if (first == nullptr) break;
    first->woken = true;
    MarkForPoll(*first);
  }
  return std::min(woken, most);
}

uint32_t& WordAt(uint64_t address) { return *reinterpret_cast<uint32_t*>(address); }

// Locks a priority-inheriting mutex as a plain one, because a world has no priorities.
long LockAt(const Call& call, uint64_t address, bool shared, Nanos deadline) {
  for (uint32_t& word = WordAt(address);;) {
    const uint32_t owner = word & FUTEX_TID_MASK;
    const auto mine = static_cast<uint32_t>(Me().number);
    if (owner == mine) return -EDEADLK;
    word |= FUTEX_WAITERS | (owner == 0 ? mine : 0);
    if (owner == 0) return 0;
    const long result = WaitAt(call, address, shared, deadline, word);
    if (result == -EINTR) Own().restarts = true;
    if (result == -ETIMEDOUT || result == -EINTR) return result;
  }
}

}  // namespace

// Linux would miss these locks: it compares its own thread ids, and the words hold the world's.
void GiveUpRobustLocks() {
  robust_list_head* head = nullptr;
  size_t size = 0;
  if (Syscall(SYS_get_robust_list, 0, &head, &size) != 0 || head == nullptr) return;
  const auto next = [](uint64_t entry) {
    return *reinterpret_cast<uint64_t*>(entry) & ~uint64_t{1};
  };
  const auto end = reinterpret_cast<uint64_t>(head);
  uint64_t entry = next(end);
  for (int i = 0; i < ROBUST_LIST_LIMIT && entry != end && entry != 0; ++i, entry = next(entry)) {
    const uint64_t address = entry + static_cast<uint64_t>(head->futex_offset);
    uint32_t& word = WordAt(address);
    if ((word & FUTEX_TID_MASK) != static_cast<uint32_t>(Me().number)) continue;
    word = (word & FUTEX_WAITERS) | FUTEX_OWNER_DIED;
    WakeAt(address, true, 1);
  }
}

long Futex(Call& call) {
  const uint64_t address = call.arguments[0];
  const int operation = call.Int(1) & FUTEX_CMD_MASK;
  const bool shared = (call.Int(1) & FUTEX_PRIVATE_FLAG) == 0;
  const auto* const time = call.Pointer<timespec>(3);
  const int clock = (call.Int(1) & FUTEX_CLOCK_REALTIME) != 0 ? CLOCK_REALTIME : CLOCK_MONOTONIC;
  const bool waits = operation == FUTEX_WAIT || operation == FUTEX_WAIT_BITSET;
  if (waits && time != nullptr && !IsTime(*time)) return -EINVAL;
  if (address % sizeof(uint32_t) != 0) return -EINVAL;
  if (operation == FUTEX_WAIT_BITSET && call.Int(5) == 0) return -EINVAL;
  if (waits && address == 0) return -EFAULT;
  const auto expected = static_cast<uint32_t>(call.arguments[2]);
  switch (operation) {
    case FUTEX_WAIT:
      return WaitAt(call, address, shared, After(time), expected);
    case FUTEX_WAIT_BITSET:
      return WaitAt(call, address, shared, time == nullptr ? kNever : AtTime(clock, *time),
                    expected);
    case FUTEX_LOCK_PI:
      return LockAt(call, address, shared,
                    time == nullptr ? kNever : AtTime(CLOCK_REALTIME, *time));
    case FUTEX_TRYLOCK_PI:
      return LockAt(call, address, shared, 0) == 0 ? 0 : -EAGAIN;
    case FUTEX_UNLOCK_PI:
      if ((ValueAt(address) & FUTEX_TID_MASK) != static_cast<uint32_t>(Me().number)) return -EPERM;
      WordAt(address) = 0;
      WakeAt(address, shared, 1);
      return 0;
    case FUTEX_WAKE:
    case FUTEX_WAKE_BITSET:
      return WakeAt(address, shared, call.Int(2));
    case FUTEX_REQUEUE:
    case FUTEX_CMP_REQUEUE:
      if (operation == FUTEX_CMP_REQUEUE &&
          ValueAt(address) != static_cast<uint32_t>(call.arguments[5])) {
        return -EAGAIN;
      }
      // Wakes all in place of requeueing: waiters must cope with spurious wakeups anyway.
      return WakeAt(address, shared, INT_MAX);
    default:
      return -ENOSYS;
  }
}

}  // namespace kernel
}  // namespace cmapsim
