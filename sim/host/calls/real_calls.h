// The C library's own functions, not our definitions of the same names.
//
//   Real().read(fd, out, size);     // the kernel's read, whoever calls
#pragma once

#include <dirent.h>
#include <dlfcn.h>
#include <fcntl.h>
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

#include <csignal>
#include <cstdio>
#include <cstdlib>
#include <ctime>

#include "sim/host/machine/globals.h"

namespace cmapsim::inline host {

// Finds the next definition of the function after ours (RTLD_NEXT). If there is none, returns a
// function that ends the process.
[[nodiscard]] void* FindNext(const char* name);

// Converts to a pointer to the function of that name.
struct NextFunction {
  const char* name;
  template <typename Function>
  operator Function() const {  // NOLINT(google-explicit-constructor): its type is the pointer's
    return reinterpret_cast<Function>(FindNext(name));
  }
};

// A pointer for each row of interposed.inc whose definition calls the C library's function.
struct RealCalls {
#define INTERPOSED(how, name, ...) CMAPSIM_REAL_##how(name)
#define CMAPSIM_REAL(name) decltype(&::name) name = NextFunction{#name};
#define CMAPSIM_REAL_OnDescriptor CMAPSIM_REAL
#define CMAPSIM_REAL_OnHost CMAPSIM_REAL
#define CMAPSIM_REAL_OnSimulated CMAPSIM_REAL
#define CMAPSIM_REAL_OnThreads CMAPSIM_REAL
#define CMAPSIM_REAL_Uncounted CMAPSIM_REAL
#define CMAPSIM_REAL_AsClient CMAPSIM_REAL
#define CMAPSIM_REAL_Ignored CMAPSIM_REAL
#define CMAPSIM_REAL_ByHand CMAPSIM_REAL
#define CMAPSIM_REAL_Calls(name)
#define CMAPSIM_REAL_Composed(name)
#define CMAPSIM_REAL_SameAs(name)
#include "sim/host/calls/interposed.inc"
#undef INTERPOSED
  // Only programs have this one interposed.
  decltype(&::syscall) syscall = NextFunction{"syscall"};
  // The table has these as composed, because a header warns of their use or does not declare them.
  int (*gettimeofday)(struct timeval*, void*) = NextFunction{"gettimeofday"};
  int (*readdir_r)(DIR*, struct dirent*, struct dirent**) = NextFunction{"readdir_r"};
  void (*vsyslog)(int, const char*, __builtin_va_list) = NextFunction{"vsyslog"};
  int (*__cxa_thread_atexit_impl)(void (*)(void*), void*,
                                  void*) = NextFunction{"__cxa_thread_atexit_impl"};
};

// Looks up all pointers once, before main if possible.
[[nodiscard]] const RealCalls& LookUpRealCalls();
[[nodiscard]] inline const RealCalls& Real() {
  const RealCalls* const calls = g_real_calls.load(std::memory_order_acquire);
  return calls != nullptr ? *calls : LookUpRealCalls();
}

}  // namespace cmapsim::host
