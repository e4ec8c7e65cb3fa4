// The lists of what the virtual host is known to do exactly as Linux and a world do. A case of a
// property needs a world for anything else. Libraries and fuzzers do not use these lists.
//
//   host.RequireExact(IsExactMutex(*mutex), "a robust mutex");
//   RequireExactCall(host, {SYS_openat, {AT_FDCWD, path}});
//
// A call with a few exact arguments, such as fcntl(2), has its list next to its implementation.
#pragma once

#include <pthread.h>

#include "sim/host/calls/harmless_calls.h"

namespace cmapsim {
inline namespace host {

// For a system call that would reach Linux. It is exempt if `code`, the address of its instruction,
// is in a sanitizer, which must be able to finish its report.
void RequireExactCall(VirtualHost& host, const RealSystemCall& call, const void* code = nullptr);
// For a descriptor that a call uses. A world numbers descriptors differently, so one that is closed
// here may belong to another file there. `call` is the name for the message.
void RequireExactDescriptor(VirtualHost& host, int fd, std::string_view call);

[[nodiscard]] bool IsExactMutex(const pthread_mutex_t& mutex);
[[nodiscard]] bool IsExactLock(const pthread_rwlock_t& lock);
[[nodiscard]] bool AreExactAttributes(const pthread_attr_t& attributes);
// Whether only simulated calls send this signal. Linux itself sends the others, such as SIGSEGV,
// and does not know the simulated handlers.
[[nodiscard]] bool IsExactSignal(int signal);
[[nodiscard]] bool IsExactClock(clockid_t clock);

}  // namespace host
}  // namespace cmapsim
