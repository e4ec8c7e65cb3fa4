// Threads of client code, and their locks, conditions and barriers: see interposed.inc.
//
// Locks are the C library's own objects, but only calls that never wait reach the C library. A task
// that would have to wait is parked (Waits::Park) until another task releases the lock.
// Beside a real service threads are real.
#include <pthread.h>
#include <sched.h>

#include <cerrno>
#include <cstdint>

#include "sim/host/calls/interpose.h"
#include "sim/host/calls/real_calls.h"

namespace cmapsim::inline host {
namespace {

// Whether real processes may use the object too. The C library stores this in bits of the object.
bool IsShared(const pthread_mutex_t* mutex) { return (mutex->__data.__kind & 0x80) != 0; }
bool IsShared(const pthread_cond_t* condition) { return (condition->__data.__wrefs & 1) != 0; }
bool IsShared(const pthread_rwlock_t* lock) { return lock->__data.__shared != 0; }
bool IsShared(const void*) { return false; }

// Whether the running thread has the lock to write. The C library stores the thread's number.
bool IsOwn(const pthread_rwlock_t* lock) { return lock->__data.__cur_writer == gettid(); }

// Takes a lock with `take`, which returns EBUSY if it would have to wait.
template <typename Object, typename Take>
int Lock(VirtualHost& host, const Object* object, Nanos deadline_ns, LibcCall id, Take take) {
  for (;;) {
    const int error = take();
    if (error != EBUSY) return error;
    const char* const what = LibcCallName(id).data();
    if (host.waits().Park(object, deadline_ns, what, IsShared(object)) == Woken::kTimeout) {
      return ETIMEDOUT;
    }
  }
}

int LockMutex(VirtualHost& host, pthread_mutex_t* mutex, Nanos deadline_ns, LibcCall id) {
  const bool checks = (mutex->__data.__kind & 3) == PTHREAD_MUTEX_ERRORCHECK;
  if (checks && mutex->__data.__lock != 0 && mutex->__data.__owner == gettid()) return EDEADLK;
  return Lock(host, mutex, deadline_ns, id,
              [mutex] { return Real().pthread_mutex_trylock(mutex); });
}

}  // namespace

// Mutexes ---------------------------------------------------------------------------------------

int LockMutex(VirtualHost& host, pthread_mutex_t* mutex) {
  return LockMutex(host, mutex, kForever, LibcCall::pthread_mutex_lock);
}

int TryMutex(VirtualHost& /*host*/, pthread_mutex_t* mutex) {
  return Real().pthread_mutex_trylock(mutex);
}

// A wrong time matters only if the mutex is not free.
int LockMutex(VirtualHost& host, pthread_mutex_t* mutex, clockid_t clock,
              const struct timespec* until) {
  if (!IsWaitClock(clock)) return EINVAL;
  if (!HasNanos(until)) {
    const int error = TryMutex(host, mutex);
    return error == EBUSY ? EINVAL : error;
  }
  return LockMutex(host, mutex, DeadlineOf(host, clock, until), LibcCall::pthread_mutex_timedlock);
}

int UnlockMutex(VirtualHost& host, pthread_mutex_t* mutex) {
  const int error = Real().pthread_mutex_unlock(mutex);
  if (error == 0) host.waits().Unpark(mutex, true);
  return error;
}

// Conditions ------------------------------------------------------------------------------------

namespace {

int WaitForCondition(VirtualHost& host, pthread_cond_t* condition, pthread_mutex_t* mutex,
                     Nanos deadline_ns, LibcCall id) {
  const int error = UnlockMutex(host, mutex);
  if (error != 0) return error;
  const Woken woken =
      host.waits().Park(condition, deadline_ns, LibcCallName(id).data(), IsShared(condition));
  // A cancelled thread holds the mutex again in its cleanup handlers.
  host.tasks().current().cancellation.at_point = false;
  const int locked = LockMutex(host, mutex);
  if (locked != 0) return locked;
  return woken == Woken::kTimeout ? ETIMEDOUT : 0;
}

// The clock of a condition. The C library stores it in a bit of the object.
clockid_t ClockOf(const pthread_cond_t* condition) {
  return (condition->__data.__wrefs & 2) != 0 ? CLOCK_MONOTONIC : CLOCK_REALTIME;
}

}  // namespace

int WaitForCondition(VirtualHost& host, pthread_cond_t* condition, pthread_mutex_t* mutex) {
  return WaitForCondition(host, condition, mutex, kForever, LibcCall::pthread_cond_wait);
}

int WaitForCondition(VirtualHost& host, pthread_cond_t* condition, pthread_mutex_t* mutex,
                     clockid_t clock, const struct timespec* until) {
  if (!IsWaitClock(clock) || !HasNanos(until)) return EINVAL;
  return WaitForCondition(host, condition, mutex, DeadlineOf(host, clock, until),
                          LibcCall::pthread_cond_timedwait);
}

int SignalCondition(VirtualHost& host, pthread_cond_t* condition) {
  host.waits().Unpark(condition, false);
  return IsShared(condition) ? Real().pthread_cond_signal(condition) : 0;
}

int BroadcastCondition(VirtualHost& host, pthread_cond_t* condition) {
  host.waits().Unpark(condition, true);
  return IsShared(condition) ? Real().pthread_cond_broadcast(condition) : 0;
}

// Other locks, and barriers ---------------------------------------------------------------------

int LockToRead(VirtualHost& host, pthread_rwlock_t* lock, clockid_t clock,
               const struct timespec* until) {
  if (!IsWaitClock(clock) || !HasNanos(until)) return EINVAL;
  if (IsOwn(lock)) return EDEADLK;
  return Lock(host, lock, DeadlineOf(host, clock, until), LibcCall::pthread_rwlock_rdlock,
              [lock] { return Real().pthread_rwlock_tryrdlock(lock); });
}
int LockToRead(VirtualHost& host, pthread_rwlock_t* lock) {
  return LockToRead(host, lock, CLOCK_REALTIME, nullptr);
}

int LockToWrite(VirtualHost& host, pthread_rwlock_t* lock, clockid_t clock,
                const struct timespec* until) {
  if (!IsWaitClock(clock) || !HasNanos(until)) return EINVAL;
  if (IsOwn(lock)) return EDEADLK;
  return Lock(host, lock, DeadlineOf(host, clock, until), LibcCall::pthread_rwlock_wrlock,
              [lock] { return Real().pthread_rwlock_trywrlock(lock); });
}
int LockToWrite(VirtualHost& host, pthread_rwlock_t* lock) {
  return LockToWrite(host, lock, CLOCK_REALTIME, nullptr);
}

int UnlockReadWrite(VirtualHost& host, pthread_rwlock_t* lock) {
  const int error = Real().pthread_rwlock_unlock(lock);
  if (error == 0) host.waits().Unpark(lock, true);
  return error;
}

int LockSpin(VirtualHost& host, pthread_spinlock_t* lock) {
  // By value: the pointer is to something volatile.
  const void* const object = const_cast<const int*>(lock);
  return Lock(host, object, kForever, LibcCall::pthread_spin_lock,
              [lock] { return Real().pthread_spin_trylock(lock); });
}

int UnlockSpin(VirtualHost& host, pthread_spinlock_t* lock) {
  const int error = Real().pthread_spin_unlock(lock);
  host.waits().Unpark(const_cast<const int*>(lock), true);
  return error;
}

int WaitAtBarrier(VirtualHost& host, pthread_barrier_t* barrier) {
  struct AsLaidOut {  // by the C library
    unsigned in;
    unsigned round;
    unsigned count;
  };
  auto& state = *reinterpret_cast<AsLaidOut*>(barrier);
  if (++state.in < state.count) {
    host.waits().Park(barrier, kForever, "pthread_barrier_wait");
    return 0;
  }
  state.in = 0;
  host.waits().Unpark(barrier, true);
  return PTHREAD_BARRIER_SERIAL_THREAD;
}

// Waits only while another task runs the function. If the function throws, or its thread is
// cancelled, the next call runs it again.
int RunOnce(VirtualHost& host, pthread_once_t* once, void (*run)()) {
  constexpr int kBegun = 1;
  constexpr int kDone = 2;
  while ((*once & kDone) == 0) {
    if ((*once & kBegun) == 0) {
      *once = kBegun;
      try {
        run();
      } catch (...) {
        *once = PTHREAD_ONCE_INIT;
        host.waits().Unpark(once, true);
        throw;
      }
      *once = kDone;
      host.waits().Unpark(once, true);
      return 0;
    }
    SetClient(Caller::kNone);
    host.waits().Park(once, kForever, "pthread_once");
    SetClient(Caller::kVirtual);
  }
  return 0;
}

// Threads ---------------------------------------------------------------------------------------

namespace {

// Client code, on a task's thread.
void RunThread(void* (*start)(void*), void* argument) {
  SetClient(Caller::kVirtual);
  void* const result = start(argument);
  SetClient(Caller::kNone);
  CurrentHost()->tasks().current().result = result;
}

int CreateThread(VirtualHost& host, pthread_t* out, const pthread_attr_t* attributes,
                 void* (*start)(void*), void* argument) {
  const auto body = [start, argument] { RunThread(start, argument); };
  int error = EAGAIN;
  // The attributes of a library's thread, such as its stack, are the C library's defaults.
  ClientThread* const task =
      host.StartThread(host.program() == nullptr ? nullptr : attributes, body, error);
  if (task == nullptr) return error;
  if (attributes != nullptr) {
    int detached = PTHREAD_CREATE_JOINABLE;
    pthread_attr_getdetachstate(attributes, &detached);
    task->detached = detached == PTHREAD_CREATE_DETACHED;
    sigset_t blocked;
    if (pthread_attr_getsigmask_np(attributes, &blocked) == 0) {
      task->blocked_signals = MaskOf(blocked);
    }
  }
  *out = task->thread;
  if (TraceWriter* line = host.lines().Line("task")) line->Int(task->number).End();
  return 0;
}

}  // namespace

int JoinThread(VirtualHost& host, pthread_t thread, void** result, clockid_t clock,
               const struct timespec* until) {
  ClientThread* const task = host.tasks().FindThread(thread);
  if (task == nullptr) return ESRCH;
  if (task->detached) return EINVAL;
  if (task == &host.tasks().current()) return EDEADLK;
  if (!IsWaitClock(clock) || !HasNanos(until)) return EINVAL;
  const auto over = [task] { return task->finished || task->left; };
  const Woken woken = host.waits().Until(DeadlineOf(host, clock, until), over, "pthread_join");
  if (woken == Woken::kTimeout) return ETIMEDOUT;
  if (woken == Woken::kInterrupted) return EINTR;  // and then cancelled
  task->joined = true;
  if (result != nullptr) *result = task->result;
  return 0;
}
int JoinThread(VirtualHost& host, pthread_t thread, void** result) {
  return JoinThread(host, thread, result, CLOCK_REALTIME, nullptr);
}

int DetachThread(VirtualHost& host, pthread_t thread) {
  ClientThread* const task = host.tasks().FindThread(thread);
  if (task == nullptr) return ESRCH;
  if (task->detached) return EINVAL;
  task->detached = true;
  return 0;
}

// The thread ends when it reaches a cancellation point, or at once if it waits in one.
int CancelThread(VirtualHost& host, pthread_t thread) {
  ClientThread* const task = host.tasks().FindThread(thread);
  if (task == nullptr) return ESRCH;
  task->cancellation.asked = true;
  return 0;
}

void TestCancel(VirtualHost& host) {
  const Cancellation& mine = host.tasks().current().cancellation;
  if (mine.asked && !mine.disabled) host.tasks().CancelCurrent();
}

int SetCancelState(VirtualHost& host, int state, int* old) {
  if (state != PTHREAD_CANCEL_ENABLE && state != PTHREAD_CANCEL_DISABLE) return EINVAL;
  Cancellation& mine = host.tasks().current().cancellation;
  if (old != nullptr) *old = mine.disabled ? PTHREAD_CANCEL_DISABLE : PTHREAD_CANCEL_ENABLE;
  mine.disabled = state == PTHREAD_CANCEL_DISABLE;
  if (mine.asynchronous) TestCancel(host);
  return 0;
}

int SetCancelType(VirtualHost& host, int type, int* old) {
  if (type != PTHREAD_CANCEL_DEFERRED && type != PTHREAD_CANCEL_ASYNCHRONOUS) return EINVAL;
  Cancellation& mine = host.tasks().current().cancellation;
  if (old != nullptr) {
    *old = mine.asynchronous ? PTHREAD_CANCEL_ASYNCHRONOUS : PTHREAD_CANCEL_DEFERRED;
  }
  mine.asynchronous = type == PTHREAD_CANCEL_ASYNCHRONOUS;
  if (mine.asynchronous) TestCancel(host);
  return 0;
}

int YieldTurn(VirtualHost& host) {
  if (host.program() != nullptr) {
    PlainCall call;
    host.waits().Yield();
    return call.Leave(0);
  }
  SetClient(Caller::kNone);
  host.waits().Yield();
  SetClient(Caller::kVirtual);
  return 0;
}

namespace {

template <typename Try>
int TryLock(Try real) {
  WorkInWorld();
  if (!InProgram()) return real();
  PlainCall call;
  return call.Leave(real());
}

}  // namespace
}  // namespace cmapsim::host

using namespace cmapsim;  // NOLINT(google-build-using-namespace): the C library's names follow

extern "C" {

int pthread_create(pthread_t* thread, const pthread_attr_t* attributes, void* (*start)(void*),
                   void* argument) noexcept {
  return OnThreads(
      LibcCall::pthread_create,
      [&](VirtualHost& host) { return CreateThread(host, thread, attributes, start, argument); },
      [&] {
        return InWorld() ? StartInWorld(thread, attributes, start, argument)
                         : Real().pthread_create(thread, attributes, start, argument);
      });
}

int pthread_spin_lock(pthread_spinlock_t* lock) noexcept {
  return OnThreads(
      LibcCall::pthread_spin_lock, [&](VirtualHost& host) { return LockSpin(host, lock); },
      [&] {
        // Only one thread of a world runs: the owner must get the turn.
        while (g_real_client.take_turns != nullptr) {
          if (Real().pthread_spin_trylock(lock) == 0) return 0;
          DelayReally(kMillisecond);
        }
        if (!InWorld()) return Real().pthread_spin_lock(lock);
        while (Real().pthread_spin_trylock(lock) != 0) AwaitUnlock(lock);
        return 0;
      });
}

int pthread_spin_unlock(pthread_spinlock_t* lock) noexcept {
  if (InClient()) return UnlockSpin(*CurrentHost(), lock);
  const int error = Real().pthread_spin_unlock(lock);
  if (g_world_client != nullptr) NoteUnlock(lock);
  return error;
}

// These never wait. But a program may call them until another thread has released the lock.

int pthread_rwlock_tryrdlock(pthread_rwlock_t* lock) noexcept {
  return TryLock([lock] { return Real().pthread_rwlock_tryrdlock(lock); });
}
int pthread_rwlock_trywrlock(pthread_rwlock_t* lock) noexcept {
  return TryLock([lock] { return Real().pthread_rwlock_trywrlock(lock); });
}
int pthread_spin_trylock(pthread_spinlock_t* lock) noexcept {
  return TryLock([lock] { return Real().pthread_spin_trylock(lock); });
}

int pthread_tryjoin_np(pthread_t thread, void** result) noexcept {
  WorkInWorld();
  if (!InClient()) return Real().pthread_tryjoin_np(thread, result);
  PlainCall call;
  const ClientThread* const task = call.host.tasks().FindThread(thread);
  const bool over = task == nullptr || task->finished || task->left;
  const int error = over ? JoinThread(call.host, thread, result) : EBUSY;
  call.Leave(0);
  return error;
}

// The process goes on after its first task has ended, until its last task ends.
void pthread_exit(void* result) {
  if (InClient()) {
    VirtualHost& host = *CurrentHost();
    ClientThread& me = host.tasks().current();
    // A program's first thread leaves its frames like any other thread: see preload.cc.
    if (me.number == 0 && host.program() == nullptr) {
      SetClient(Caller::kNone);
      host.waits().Until(
          kForever, [&host] { return !host.tasks().several(); }, "pthread_exit");
      SetClient(Caller::kVirtual);
      exit(0);
    }
    me.result = result;
    me.cancellation.disabled = true;  // its cleanup handlers run to their end
  }
  Real().pthread_exit(result);
  __builtin_unreachable();
}

int pthread_mutex_timedlock(pthread_mutex_t* mutex, const struct timespec* until) noexcept {
  if (!InClient()) {
    return ErrorOnlyInWorld(LibcCall::pthread_mutex_timedlock,
                            [&] { return Real().pthread_mutex_timedlock(mutex, until); });
  }
  return pthread_mutex_clocklock(mutex, CLOCK_REALTIME, until);
}

int pthread_cond_timedwait(pthread_cond_t* condition, pthread_mutex_t* mutex,
                           const struct timespec* until) {
  if (!InClient()) {
    return ErrorOnlyInWorld(LibcCall::pthread_cond_timedwait,
                            [&] { return Real().pthread_cond_timedwait(condition, mutex, until); });
  }
  return pthread_cond_clockwait(condition, mutex, ClockOf(condition), until);
}

}  // extern "C"
