// Finds the C library's own functions, which cmapsim's definitions of the same names hide. This
// header also includes the declarations of all functions in the tables of interposed calls.
//
//   decltype(&::read) real = NextFunction{"read"};
#pragma once

#include <dirent.h>
#include <dlfcn.h>
#include <fcntl.h>
#include <malloc.h>
#include <poll.h>
#include <pthread.h>
#include <sched.h>
#include <semaphore.h>
#include <spawn.h>
#include <sys/epoll.h>
#include <sys/eventfd.h>
#include <sys/ioctl.h>
#include <sys/mman.h>
#include <sys/random.h>
#include <sys/select.h>
#include <sys/signalfd.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/time.h>
#include <sys/timerfd.h>
#include <sys/times.h>
#include <sys/uio.h>
#include <sys/wait.h>
#include <syslog.h>
#include <unistd.h>

#include <atomic>
#include <csignal>
#include <cstdint>
#include <cstdio>
#include <cstdlib>
#include <ctime>
#include <new>

// No header declares these. The first five work before any symbol can be looked up.
extern "C" {
void* __libc_malloc(size_t);
void* __libc_calloc(size_t, size_t);
void* __libc_realloc(void*, size_t);
void __libc_free(void*);
void* __libc_memalign(size_t, size_t);
void __syslog_chk(int priority, int flag, const char* format, ...);
void __vsyslog_chk(int priority, int flag, const char* format, va_list arguments);
int __cxa_thread_atexit_impl(void (*run)(void*), void* object, void* library) noexcept;
}

namespace cmapsim {
inline namespace injection {

// Finds the next definition of the function after ours. An older C library lacks some functions,
// such as epoll_pwait2 before glibc 2.35, and programs that run with it do not call them.
[[nodiscard]] inline void* FindNext(const char* name) {
  void (*const lacking)() = [] {
    std::fputs("cmapsim: the program called a function that this C library does not provide\n",
               stderr);
    std::abort();
  };
  void* const function = dlsym(RTLD_NEXT, name);
  return function != nullptr ? function : reinterpret_cast<void*>(lacking);
}

// The count of a semaphore, where the C library keeps it.
[[nodiscard]] inline int32_t& ValueOf(sem_t* semaphore) {
  return *reinterpret_cast<int32_t*>(semaphore);
}

// Converts implicitly to a pointer to the C library's own function of this name.
struct NextFunction {
  const char* name;
  template <typename Function>
  operator Function() const {  // NOLINT(google-explicit-constructor): its type is the pointer's
    return reinterpret_cast<Function>(FindNext(name));
  }
};

// `Calls` is a struct of such pointers. Null until they are looked up.
template <typename Calls>
[[gnu::visibility("hidden")]] inline constinit std::atomic<const Calls*> g_real_calls = nullptr;

// The slow path of RealOf: looks the functions up once, and stores them in g_real_calls.
template <typename Calls>
[[nodiscard, gnu::noinline, gnu::visibility("hidden")]] const Calls& LookUpRealCalls() {
  // A static with a guard would crash: ThreadSanitizer calls sigaction while it starts, before its
  // own __cxa_guard_acquire works. Threads that come here together store the same pointers.
  alignas(Calls) static constinit char storage[sizeof(Calls)] = {};
  const Calls* const real = new (storage) Calls;
  g_real_calls<Calls>.store(real, std::memory_order_release);
  return *real;
}

// Returns the struct `Calls` of pointers to the C library's functions, looked up at the first use.
template <typename Calls>
[[nodiscard]] const Calls& RealOf() {
  const Calls* const calls = g_real_calls<Calls>.load(std::memory_order_acquire);
  return calls != nullptr ? *calls : LookUpRealCalls<Calls>();
}

}  // namespace injection
}  // namespace cmapsim
