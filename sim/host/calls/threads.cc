// Threads that a library starts, and their data. Each is a task.
#include <algorithm>
#include <atomic>
#include <bitset>
#include <climits>

#include "sim/host/calls/call_watch.h"
#include "sim/host/calls/carry_out.h"

// NOLINTNEXTLINE(bugprone-reserved-identifier): null without AddressSanitizer
extern "C" [[gnu::weak]] void __asan_handle_no_return();
// NOLINTNEXTLINE(bugprone-reserved-identifier): null without LeakSanitizer
extern "C" [[gnu::weak]] void __lsan_do_leak_check();

namespace cmapsim {
inline namespace host {
namespace {

constinit std::atomic<bool> g_has_started_other = false;
constinit bool g_skips_locals = false;

// The keys with a destructor that the program has made outside of a run. The C library runs such a
// destructor when the real thread ends, which is after the task's last turn. A sanitizer makes its
// own key before this library is initialised.
constinit std::bitset<PTHREAD_KEYS_MAX> g_has_late_destructor;
constinit bool g_is_initialised = false;
[[gnu::constructor]] void NoteInitialisation() { g_is_initialised = true; }

const size_t g_first_default_stack_size = DefaultStackSize();

// The other attributes of a library's thread, such as its priority, are the C library's defaults.
int CreateThread(VirtualHost& host, pthread_t* out, const pthread_attr_t* attributes,
                 void* (*start)(void*), void* argument) {
  // LeakSanitizer's own pthread_create spins until the thread runs, which needs the caller's turn.
  if (&__lsan_do_leak_check != nullptr && &__asan_handle_no_return == nullptr)
    host.NeedWorld("a thread with -fsanitize=leak instead of -fsanitize=address");
  host.RequireExact(!host.must_be_exact() || DefaultStackSize() == g_first_default_stack_size,
                    "a thread after pthread_setattr_default_np");
  size_t stack_size = 0;
  if (attributes != nullptr) {
    pthread_attr_getstacksize(attributes, &stack_size);
    host.RequireExact(!host.must_be_exact() || AreExactAttributes(*attributes),
                      "a thread with its own stack size, priority or processors");
  }
  // A worker reports no overflow of a thread's stack, so a library gets at least the default.
  if (host.code() == ClientCode::kLibrary) stack_size = std::max(stack_size, DefaultStackSize());
  ClientThread* const task = host.StartThread(
      [&host, start, argument] {
        WatchThisThread(host.code());
        SetClient(Caller::kClient);
        void* const result = start(argument);
        host.tasks().current().result = result;
      },
      stack_size);
  if (task == nullptr && host.code() == ClientCode::kFuzzTarget)
    host.LackResource("a thread", EAGAIN);
  if (task == nullptr) return EAGAIN;
  if (attributes != nullptr) {
    int state = PTHREAD_CREATE_JOINABLE;
    pthread_attr_getdetachstate(attributes, &state);
    task->detached = state == PTHREAD_CREATE_DETACHED;
    sigset_t blocked;
    if (pthread_attr_getsigmask_np(attributes, &blocked) == 0)
      task->blocked_signals = MaskOf(blocked);
  }
  *out = task->thread;
  host.NotifyOfThread(task->number);
  if (TraceWriter* const line = host.lines().Line("task")) line->Int(task->number).End();
  return 0;
}

}  // namespace

bool HasStartedOtherThread() { return g_has_started_other.exchange(false); }

void SkipLocalsOfMainThread() { g_skips_locals = true; }

int JoinThread(VirtualHost& host, pthread_t thread, void** result, Deadline until) {
  ClientThread* const task = host.tasks().FindThread(thread);
  if (task == nullptr) return ESRCH;
  if (task->detached) return EINVAL;
  if (task == &host.tasks().current()) return EDEADLK;
  if (!until.IsValid()) return EINVAL;
  const auto over = [task] { return task->finished; };
  ClientThread& me = host.tasks().current();
  me.joining = task;
  const WakeReason woken = host.waits().Until(until.ToVirtualTime(host), over, "pthread_join",
                                              OnSignal::kCancelOnly, EndedBy::kThread);
  me.joining = nullptr;
  if (woken != WakeReason::kReady) return ETIMEDOUT;
  task->joined = true;
  if (result != nullptr) *result = task->result;
  return 0;
}

int CancelThread(VirtualHost& host, pthread_t thread) {
  ClientThread* const task = host.tasks().FindThread(thread);
  if (task == &host.tasks().first()) host.NeedWorld("pthread_cancel of the main thread");
  if (task != nullptr) task->is_cancelled = true;
  return task == nullptr ? ESRCH : 0;
}

void ExitCancelledThread() {
  g_host->tasks().current().exits_at_return = false;
  // Make ASan unpoison the stack, because pthread_exit leaves frames without returning from them.
  if (&__asan_handle_no_return != nullptr) __asan_handle_no_return();
  pthread_exit(PTHREAD_CANCELED);
}

int DetachThread(VirtualHost& host, pthread_t thread) {
  ClientThread* const task = host.tasks().FindThread(thread);
  return task == nullptr ? ESRCH : std::exchange(task->detached, true) ? EINVAL : 0;
}

int YieldTurn(VirtualHost& host) {
  SetClient(Caller::kHarness);
  host.waits().Yield();
  SetClient(Caller::kClient);
  return 0;
}

}  // namespace host
}  // namespace cmapsim

using namespace cmapsim;  // NOLINT(google-build-using-namespace): the C library's names follow

extern "C" {

int pthread_create(pthread_t* out, const pthread_attr_t* attributes, void* (*start)(void*),
                   void* argument) noexcept {
  if (!InClient()) {
    g_has_started_other = true;
    return Real().pthread_create(out, attributes, start, argument);
  }
  HostCall call(LibcCall::pthread_create);
  int error = call.injected.error;
  if (error == 0) error = CreateThread(call.host, out, attributes, start, argument);
  call.host.lines().Result(call.id, error);
  call.Leave(0);
  return error;
}

void pthread_exit(void* result) {
  if (InClient() && g_host->RunningTask() == 0)
    g_host->NeedWorld("pthread_exit in the main thread");
  if (InClient()) g_host->tasks().current().result = result;
  Real().pthread_exit(result);
  __builtin_unreachable();
}

// A sanitizer calls these functions before any code of cmapsim can run.
#if !defined(__SANITIZE_ADDRESS__)

// Keys of client code have numbers that the C library never uses. Smaller numbers are keys that
// client code made while it was loaded.
constexpr pthread_key_t kFirstKey = 0x10000;

int pthread_key_create(pthread_key_t* out, void (*destructor)(void*)) noexcept {
  if (!InClient()) {
    const int error = Real().pthread_key_create(out, destructor);
    if (error == 0 && g_is_initialised) g_has_late_destructor[*out] = destructor != nullptr;
    return error;
  }
  const HarnessScope harness;
  Tasks& tasks = g_host->tasks();
  if (g_host->code() == ClientCode::kFuzzTarget && !g_host->runs_process()) {
    const int error = Real().pthread_key_create(out, nullptr);
    if (error == 0) g_has_late_destructor[*out] = false;
    if (error == 0 && destructor != nullptr) tasks.lasting_keys()[*out] = destructor;
    return error;
  }
  *out = kFirstKey + static_cast<pthread_key_t>(tasks.keys().size());
  tasks.keys().push_back({true, destructor});
  for (const auto& task : tasks.all()) task->values.push_back(nullptr);
  return 0;
}

int pthread_key_delete(pthread_key_t key) noexcept {
  if (InClient()) g_host->tasks().lasting_keys().erase(key);
  if (key < kFirstKey) return Real().pthread_key_delete(key);
  Tasks& tasks = g_host->tasks();
  if (key - kFirstKey >= tasks.keys().size() || !tasks.keys()[key - kFirstKey].used) return EINVAL;
  tasks.keys()[key - kFirstKey] = {};
  for (const auto& task : tasks.all()) task->values[key - kFirstKey] = nullptr;
  return 0;
}

int pthread_setspecific(pthread_key_t key, const void* value) noexcept {
  if (InClient() && key < PTHREAD_KEYS_MAX && g_has_late_destructor[key])
    g_host->RequireExact(g_host->RunningTask() == 0, "a pthread key from before the case");
  if (key < kFirstKey) return Real().pthread_setspecific(key, value);
  auto& values = g_host->tasks().current().values;
  if (key - kFirstKey >= values.size()) return EINVAL;
  values[key - kFirstKey] = const_cast<void*>(value);
  return 0;
}

void* pthread_getspecific(pthread_key_t key) noexcept {
  if (key < kFirstKey) return Real().pthread_getspecific(key);
  const auto& values = g_host->tasks().current().values;
  return key - kFirstKey < values.size() ? values[key - kFirstKey] : nullptr;
}

// The C++ library registers the destructor of a thread_local object with this function. The host
// runs it, because the task ends before the real thread does.
int __cxa_thread_atexit_impl(void (*run)(void*), void* object, void* library) noexcept {
  if (!InClient() && g_skips_locals && gettid() == getpid()) return 0;
  if (!InClient()) return Real().__cxa_thread_atexit_impl(run, object, library);
  const HarnessScope harness;
  g_host->tasks().current().destructors.push_back({run, object});
  return 0;
}

#endif  // !defined(__SANITIZE_ADDRESS__)

}  // extern "C"
