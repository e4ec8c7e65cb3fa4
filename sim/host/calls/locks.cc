// Semaphores, locks and conditions. They are the C library's own objects, but only calls that never
// wait reach the C library. A task that would have to wait is parked until another releases it.
#include <linux/futex.h>

#include <algorithm>
#include <atomic>

#include "sim/host/calls/carry_out.h"
#include "sim/host/calls/exact_calls.h"

namespace cmapsim {
inline namespace host {
namespace {

// `take` returns EBUSY if it would have to wait.
template <typename Take>
int TakeLock(VirtualHost& host, const void* lock, LibcCall id, Deadline until, Take take,
             WaitSubject subject = {}) {
  for (;;) {
    const int error = take();
    if (error != EBUSY) return error;
    if (!until.IsValid()) return EINVAL;
    if (host.waits().Park(lock, until.ToVirtualTime(host), LibcCallName(id).data(),
                          OnSignal::kResume, EndedBy::kThread, subject) == WakeReason::kTimeout)
      return ETIMEDOUT;
  }
}

void RequireExactMutex(VirtualHost& host, const pthread_mutex_t* mutex) {
  host.RequireExact(IsExactMutex(*mutex), "a robust mutex, or one with a priority protocol");
}

// A library's tasks run on threads that do not exit, so only a fuzzer can recover such a mutex.
bool IsRecoverable(VirtualHost& host, const pthread_mutex_t& mutex) {
  constexpr int kRobust = 16;  // a bit of glibc
  return (mutex.__data.__kind & kRobust) != 0 && host.code() == ClientCode::kFuzzTarget;
}

pid_t OwnerOfRobust(pthread_mutex_t* mutex) {
  return std::atomic_ref(mutex->__data.__lock).load() & FUTEX_TID_MASK;
}

// Linux releases a robust mutex when its owner's thread exits, soon after the task's last turn.
bool HasExitingOwner(VirtualHost& host, pthread_mutex_t* mutex) {
  return std::ranges::any_of(host.tasks().all(), [mutex](const auto& task) {
    return task->finished && RealNumberOf(*task) == OwnerOfRobust(mutex);
  });
}

int LockRobust(VirtualHost& host, pthread_mutex_t* mutex, LibcCall id, Deadline until) {
  const auto is_free = [&] { return HasExitingOwner(host, mutex) || OwnerOfRobust(mutex) == 0; };
  for (;;) {
    if (const int error = TryLock(host, mutex); error != EBUSY) return error;
    if (!until.IsValid()) return EINVAL;
    if (host.waits().Until(until.ToVirtualTime(host), is_free, LibcCallName(id).data(),
                           OnSignal::kResume, EndedBy::kThread) == WakeReason::kTimeout)
      return ETIMEDOUT;
  }
}

// The C library does not know of parked writers. The stored traces of libraries ignore them too.
bool PrefersWriters(VirtualHost& host, const pthread_rwlock_t& lock) {
  return lock.__data.__flags == PTHREAD_RWLOCK_PREFER_WRITER_NONRECURSIVE_NP &&
         host.code() == ClientCode::kFuzzTarget;
}

bool ForgetReadLock(ClientThread& task, const pthread_rwlock_t* lock) {
  const auto last = std::find(task.read_locks.rbegin(), task.read_locks.rend(), lock);
  if (last == task.read_locks.rend()) return false;
  task.read_locks.erase(last.base() - 1);
  return true;
}

}  // namespace

Nanos Deadline::ToVirtualTime(VirtualHost& host) const {
  if (time == nullptr) return kForever;
  return ToNanos(*time) - (clock == CLOCK_REALTIME ? host.time().RealtimeStart() : kMonotonicStart);
}

int TakeSemaphore(HostCall& call, sem_t* semaphore, Deadline until) {
  const auto ready = [semaphore] { return ValueOf(semaphore) > 0; };
  int result = call.injected.error != 0 ? -call.injected.error : until.IsValid() ? 0 : -EINVAL;
  if (call.id != LibcCall::sem_trywait && call.host.waits().AcceptPendingCancellation())
    result = -EINTR;
  if (result == 0 && !ready() && call.id == LibcCall::sem_trywait) result = -EAGAIN;
  if (result == 0 && !ready()) {
    ClientThread& me = call.host.tasks().current();
    me.awaited = semaphore;
    const WakeReason woken = call.host.waits().Until(
        until.ToVirtualTime(call.host), ready, LibcCallName(call.id).data(),
        RestartsUnless(call.host, until.time != nullptr), EndedBy::kProgram);
    me.awaited = nullptr;
    if (woken != WakeReason::kReady) result = woken == WakeReason::kTimeout ? -ETIMEDOUT : -EINTR;
  }
  if (result == 0) {
    --ValueOf(semaphore);
    call.host.time().Progress();
  }
  call.host.lines().Result(call.id, result);
  return result;
}

int Lock(VirtualHost& host, pthread_mutex_t* mutex, Deadline until) {
  RequireExactMutex(host, mutex);
  if (!IsWaitClock(until.clock)) return EINVAL;
  const bool checks = (mutex->__data.__kind & 3) == PTHREAD_MUTEX_ERRORCHECK;
  if (checks && mutex->__data.__lock != 0 && mutex->__data.__owner == gettid()) return EDEADLK;
  const LibcCall id =
      until.time == nullptr ? LibcCall::pthread_mutex_lock : LibcCall::pthread_mutex_timedlock;
  ClientThread& me = host.tasks().current();
  me.locking = mutex;
  const auto take = [mutex] { return Real().pthread_mutex_trylock(mutex); };
  const int error = IsRecoverable(host, *mutex) ? LockRobust(host, mutex, id, until)
                                                : TakeLock(host, mutex, id, until, take);
  me.locking = nullptr;
  return error;
}

int TryLock(VirtualHost& host, pthread_mutex_t* mutex) {
  RequireExactMutex(host, mutex);
  while (IsRecoverable(host, *mutex) && HasExitingOwner(host, mutex)) {
    const HarnessScope harness;
    Real().sched_yield();
  }
  return Real().pthread_mutex_trylock(mutex);
}

int TryReadLock(VirtualHost& host, pthread_rwlock_t* lock) {
  const auto writes = [lock](const auto& task) { return task->WaitsToWrite(lock); };
  if (PrefersWriters(host, *lock) && std::ranges::any_of(host.tasks().all(), writes)) return EBUSY;
  const HarnessScope harness;
  const int error = Real().pthread_rwlock_tryrdlock(lock);
  if (error == 0) host.tasks().current().read_locks.push_back(lock);
  return error;
}

int Unlock(VirtualHost& host, pthread_rwlock_t* lock) {
  if (lock->__data.__cur_writer == 0 && !ForgetReadLock(host.tasks().current(), lock)) {
    // The C library lets a thread release the read lock of another one.
    for (const auto& task : host.tasks().all()) {
      if (ForgetReadLock(*task, lock)) break;
    }
  }
  return WakeAfterUnlock(host, lock, Real().pthread_rwlock_unlock(lock));
}

int Lock(HostCall& call, pthread_rwlock_t* lock, Deadline until) {
  call.host.RequireExact(IsExactLock(*lock), "a read-write lock that prefers writers");
  if (!until.IsValid()) return EINVAL;
  if (lock->__data.__cur_writer != 0 && lock->__data.__cur_writer == gettid()) return EDEADLK;
  const bool reads = call.id == LibcCall::pthread_rwlock_rdlock;
  // The C library hands the lock over when it is released, so those who have waited come first.
  Waits& waits = call.host.waits();
  const auto is_handed_over = [&] { return !waits.HasParked(lock, /*is_woken=*/true); };
  if (call.host.must_be_exact() && !is_handed_over())
    waits.Until(kForever, is_handed_over, LibcCallName(call.id).data());
  const auto take = [&] {
    return reads ? TryReadLock(call.host, lock) : pthread_rwlock_trywrlock(lock);
  };
  const int error =
      TakeLock(call.host, lock, call.id, until, take, ReadWriteLockWait{lock, !reads});
  // Readers may have waited behind a writer that gives up.
  if (error == ETIMEDOUT && PrefersWriters(call.host, *lock)) waits.Unpark(lock, /*all=*/true);
  return error;
}

// This uses no atomic instruction. It needs none, because only one task runs at a time, and it must
// be fast: libqb takes a spin lock for each of its handles whenever it makes a new one.
int Lock(VirtualHost& host, pthread_spinlock_t* lock) {
  return TakeLock(host, const_cast<const int*>(lock), LibcCall::pthread_spin_lock, {}, [lock] {
    if (*lock != kSpinIsFree) return EBUSY;
    *lock = 0;
    return 0;
  });
}

int WaitForCondition(HostCall& call, pthread_cond_t* condition, pthread_mutex_t* mutex,
                     Deadline until) {
  if (!until.IsValid()) return EINVAL;
  VirtualHost& host = call.host;
  const Nanos deadline_ns = until.ToVirtualTime(host);
  if (const int error = WakeAfterUnlock(host, mutex, Real().pthread_mutex_unlock(mutex)))
    return error;
  ClientThread& me = host.tasks().current();
  me.awaited = condition;
  ++mutex->__data.__nusers;  // as in the C library, pthread_mutex_destroy then fails
  const WakeReason woken = host.waits().Park(condition, deadline_ns, LibcCallName(call.id).data(),
                                             OnSignal::kCancelOnly, EndedBy::kProgram);
  me.awaited = nullptr;
  --mutex->__data.__nusers;
  if (const int error = Lock(host, mutex)) return error;
  return woken == WakeReason::kTimeout ? ETIMEDOUT : 0;
}

// Waits only while another task runs the function. If it throws, the next call runs it again.
int RunOnce(VirtualHost& host, pthread_once_t* once, void (*run)()) {
  constexpr int kBegun = 1;
  constexpr int kDone = 2;
  while (*once == kBegun) {
    SetClient(Caller::kHarness);
    host.waits().Park(once, kForever, "pthread_once");
    SetClient(Caller::kClient);
  }
  if ((*once & kDone) != 0) return 0;
  *once = kBegun;
  try {
    run();
  } catch (...) {
    *once = PTHREAD_ONCE_INIT;
    host.waits().Unpark(once, true);
    throw;
  }
  *once = kDone;
  return WakeAfterUnlock(host, once, 0);
}

}  // namespace host
}  // namespace cmapsim
