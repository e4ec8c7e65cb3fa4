// Thread-specific data: values by key, destructors of thread_local objects, and attributes. See
// interposed.inc.
#include <pthread.h>

#include <cerrno>

#include "sim/host/calls/interpose.h"
#include "sim/host/calls/real_calls.h"

using namespace cmapsim;  // NOLINT(google-build-using-namespace): the C library's names follow

extern "C" {

// The sanitizer calls these functions before any code of cmapsim can run.
#if !defined(__SANITIZE_ADDRESS__)

// Keys of client code have numbers that the C library never uses. Smaller numbers are keys that
// client code made while it was loaded.
constexpr pthread_key_t kFirstKey = 0x10000;

int pthread_key_create(pthread_key_t* out, void (*destructor)(void*)) noexcept {
  if (!InClient()) return Real().pthread_key_create(out, destructor);
  SetClient(Caller::kNone);
  VirtualHost& host = *CurrentHost();
  host.tasks().keys().push_back({true, destructor});
  for (const auto& task : host.tasks().all()) task->values.resize(host.tasks().keys().size());
  *out = kFirstKey + static_cast<pthread_key_t>(host.tasks().keys().size() - 1);
  SetClient(Caller::kVirtual);
  return 0;
}

int pthread_key_delete(pthread_key_t key) noexcept {
  if (key < kFirstKey) return Real().pthread_key_delete(key);
  VirtualHost& host = *CurrentHost();
  if (key - kFirstKey >= host.tasks().keys().size() || !host.tasks().keys()[key - kFirstKey].used)
    return EINVAL;
  host.tasks().keys()[key - kFirstKey] = {};
  for (const auto& task : host.tasks().all()) task->values[key - kFirstKey] = nullptr;
  return 0;
}

int pthread_setspecific(pthread_key_t key, const void* value) noexcept {
  if (key < kFirstKey) return Real().pthread_setspecific(key, value);
  auto& values = CurrentHost()->tasks().current().values;
  if (key - kFirstKey >= values.size()) return EINVAL;
  values[key - kFirstKey] = const_cast<void*>(value);  // as the C library has it
  return 0;
}

void* pthread_getspecific(pthread_key_t key) noexcept {
  if (key < kFirstKey) return Real().pthread_getspecific(key);
  const auto& values = CurrentHost()->tasks().current().values;
  return key - kFirstKey < values.size() ? values[key - kFirstKey] : nullptr;
}

// The C++ library registers the destructor of a thread_local object with this function.
int __cxa_thread_atexit_impl(void (*run)(void*), void* object, void* library) noexcept {
  if (!InClient()) return Real().__cxa_thread_atexit_impl(run, object, library);
  // For a program's first thread, exit(3) runs these destructors before all exit handlers. For
  // other threads the virtual host runs them, because the task ends before the real thread does.
  VirtualHost& host = *CurrentHost();
  if (host.program() != nullptr && host.tasks().current().number == 0) {
    SetClient(Caller::kNone);
    const int result = Real().__cxa_thread_atexit_impl(run, object, library);
    SetClient(Caller::kVirtual);
    return result;
  }
  SetClient(Caller::kNone);
  CurrentHost()->tasks().current().destructors.push_back({run, object});
  SetClient(Caller::kVirtual);
  return 0;
}

// The C library treats a detached thread as joinable (see Tasks::CreateWith), so this corrects the
// attribute.
int pthread_getattr_np(pthread_t thread, pthread_attr_t* out) noexcept {
  const int error = Real().pthread_getattr_np(thread, out);
  if (error != 0 || !InClient()) return error;
  const ClientThread* const task = CurrentHost()->tasks().FindThread(thread);
  if (task != nullptr && task->detached) {
    pthread_attr_setdetachstate(out, PTHREAD_CREATE_DETACHED);
  }
  return 0;
}

#endif  // !defined(__SANITIZE_ADDRESS__)

}  // extern "C"
