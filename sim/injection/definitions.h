// Definitions that take their types from the C library's own declaration of the function.
//
//   CMAPSIM_DEFINE(setpgid, (process, group)) { return 0; }
//   // extern "C" int setpgid(pid_t process, pid_t group) noexcept { return 0; }
//
// The names of the parameters are a list in brackets, of at most six.
#pragma once

#include <cerrno>
#include <cstdarg>
#include <cstddef>
#include <tuple>
#include <utility>

#include "sim/plan/host_calls.h"

namespace cmapsim {
inline namespace injection {

// The result type and the parameter types of a function.
template <typename R, typename... P>
struct Signature {
  using Result = R;
  template <size_t index>
  using Parameter = std::tuple_element_t<index, std::tuple<P...>>;
};
// Deduces the Signature of a function. It is only used in decltype.
template <typename R, typename... P>
Signature<R, P...> SignatureOf(R (*)(P...));

// Runs `call`, which fails with -1 and errno. Returns that errno or 0, and restores errno.
template <typename Call>
int AsError(Call call) {
  const int before = errno;
  const auto result = call();
  const int error = std::exchange(errno, before);
  return result < 0 ? error : 0;
}

// The name under which faults count a function. Some count as another one.
namespace counted_as {
using enum LibcCall;
inline constexpr LibcCall accept4 = accept;
inline constexpr LibcCall faccessat = access;
inline constexpr LibcCall fchmod = chmod;
inline constexpr LibcCall fchmodat = chmod;
inline constexpr LibcCall fchown = chown;
inline constexpr LibcCall fchownat = chown;
inline constexpr LibcCall fstatat = stat;
inline constexpr LibcCall getitimer = setitimer;
inline constexpr LibcCall mkdirat = mkdir;
inline constexpr LibcCall posix_spawnp = posix_spawn;
inline constexpr LibcCall pthread_clockjoin_np = pthread_join;
inline constexpr LibcCall pthread_cond_clockwait = pthread_cond_timedwait;
inline constexpr LibcCall pthread_mutex_clocklock = pthread_mutex_timedlock;
inline constexpr LibcCall pthread_rwlock_clockrdlock = pthread_rwlock_rdlock;
inline constexpr LibcCall pthread_rwlock_clockwrlock = pthread_rwlock_wrlock;
inline constexpr LibcCall pthread_sigmask = sigprocmask;
inline constexpr LibcCall raise = pthread_kill;
inline constexpr LibcCall sem_clockwait = sem_timedwait;
inline constexpr LibcCall signal = sigaction;
inline constexpr LibcCall unlinkat = unlink;
}  // namespace counted_as

}  // namespace injection
}  // namespace cmapsim

// NOLINTBEGIN(bugprone-macro-parentheses): names, and lists of them
#define CMAPSIM_LIST(...) __VA_ARGS__
#define CMAPSIM_FIRST(first, ...) first
#define CMAPSIM_MORE(...) __VA_OPT__(, ) __VA_ARGS__  // behind another argument

// The parameters with the types that `name` has for them: int fd, int how.
#define CMAPSIM_TYPED(name, ...)                                                          \
  __VA_OPT__(CMAPSIM_SEVENTH(__VA_ARGS__, CMAPSIM_TYPED6, CMAPSIM_TYPED5, CMAPSIM_TYPED4, \
                             CMAPSIM_TYPED3, CMAPSIM_TYPED2, CMAPSIM_TYPED1, )(name, __VA_ARGS__))
#define CMAPSIM_SEVENTH(a, b, c, d, e, f, seventh, ...) seventh
#define CMAPSIM_TYPE(name, index) decltype(cmapsim::SignatureOf(&::name))::Parameter<index>
#define CMAPSIM_TYPED1(name, a) CMAPSIM_TYPE(name, 0) a
#define CMAPSIM_TYPED2(name, a, b) CMAPSIM_TYPED1(name, a), CMAPSIM_TYPE(name, 1) b
#define CMAPSIM_TYPED3(name, a, b, c) CMAPSIM_TYPED2(name, a, b), CMAPSIM_TYPE(name, 2) c
#define CMAPSIM_TYPED4(name, a, b, c, d) CMAPSIM_TYPED3(name, a, b, c), CMAPSIM_TYPE(name, 3) d
#define CMAPSIM_TYPED5(name, a, b, c, d, e) \
  CMAPSIM_TYPED4(name, a, b, c, d), CMAPSIM_TYPE(name, 4) e
#define CMAPSIM_TYPED6(name, a, b, c, d, e, f) \
  CMAPSIM_TYPED5(name, a, b, c, d, e), CMAPSIM_TYPE(name, 5) f

// The one argument that may follow `last` in a function with "...".
#define CMAPSIM_ARGUMENT_AFTER(last, type)      \
  __extension__({                               \
    va_list arguments;                          \
    va_start(arguments, last);                  \
    const auto given = va_arg(arguments, type); \
    va_end(arguments);                          \
    given;                                      \
  })

#define CMAPSIM_DEFINE(name, parameters)                           \
  extern "C" decltype(cmapsim::SignatureOf(&::name))::Result name( \
      CMAPSIM_TYPED(name, CMAPSIM_LIST parameters)) noexcept(noexcept(::name parameters))
// NOLINTEND(bugprone-macro-parentheses)
