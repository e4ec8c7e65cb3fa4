// Defines the interposed calls that are one row of interposed.inc. A definition takes its types
// from the C library's own declaration:
//
//   INTERPOSED(OnDescriptor, shutdown, (fd, how), ShutdownSocket)
//
// becomes
//
//   namespace cmapsim::inline host { int ShutdownSocket(VirtualHost& host, int fd, int how); }
//   extern "C" int shutdown(int fd, int how) noexcept {
//     return OnDescriptor(LibcCall::shutdown, fd,
//                         [&](HostCall& call) { return ShutdownSocket(call.host, fd, how); },
//                         [&](size_t) { return Real().shutdown(fd, how); });
//   }
#include <algorithm>
#include <cstddef>
#include <tuple>
#include <type_traits>

#include "sim/host/calls/c11_threads.h"
#include "sim/host/calls/interpose.h"
#include "sim/host/calls/real_calls.h"
#include "sim/host/calls/same_types.h"

namespace cmapsim::inline host {
namespace {

// A plan's faults count these functions under the name of another function.
namespace counted {
using enum LibcCall;
constexpr LibcCall accept4 = accept;
constexpr LibcCall getitimer = setitimer;
constexpr LibcCall pthread_clockjoin_np = pthread_join;
constexpr LibcCall pthread_mutex_clocklock = pthread_mutex_timedlock;
constexpr LibcCall pthread_cond_clockwait = pthread_cond_timedwait;
constexpr LibcCall pthread_rwlock_clockrdlock = pthread_rwlock_rdlock;
constexpr LibcCall pthread_rwlock_clockwrlock = pthread_rwlock_wrlock;
}  // namespace counted

// Passes on the result of a real call. In a world, remembers two descriptors that it has opened,
// what an epoll waits for, and the end of a mapping.
template <typename Result, typename... Given>
Result Remember([[maybe_unused]] LibcCall call, Result result, [[maybe_unused]] Given... given) {
  if constexpr ((std::is_same_v<Given, int*> || ...)) {
    const bool opens =
        call == LibcCall::pipe || call == LibcCall::pipe2 || call == LibcCall::socketpair;
    if (opens && result == 0 && InWorld()) NotePair(std::get<int*>(std::tuple(given...)));
  }
  if constexpr ((std::is_same_v<Given, struct epoll_event*> || ...)) {
    if (result == 0 && InWorld()) NoteWatched(given...);
  }
  if constexpr (std::is_same_v<std::tuple<Given...>, std::tuple<void*, size_t>>) {
    if (call == LibcCall::munmap && result == 0 && InWorld()) NoteMapping(given..., false);
  }
  return result;
}

}  // namespace
}  // namespace cmapsim::host

using namespace cmapsim;  // NOLINT(google-build-using-namespace): the C library's names follow

// NOLINTBEGIN(bugprone-macro-parentheses): names, and lists of them

// Declares the host's function, then begins the definition as CMAPSIM_DEFINE does.
#define CMAPSIM_DEFINE_WITH(function, name, parameters)                     \
  namespace cmapsim::inline host {                                          \
  decltype(SignatureOf(&::name))::Result function(                          \
      VirtualHost& host CMAPSIM_MORE_TYPED(name, CMAPSIM_LIST parameters)); \
  }                                                                         \
  CMAPSIM_DEFINE(name, parameters)

#define CMAPSIM_OnDescriptor(name, parameters, function)                                  \
  CMAPSIM_DEFINE_WITH(function, name, parameters) {                                       \
    return OnDescriptor(                                                                  \
        counted::name, CMAPSIM_FIRST parameters,                                          \
        [&](HostCall& call) { return function(call.host CMAPSIM_MORE parameters); },      \
        [&](size_t) {                                                                     \
          return Remember(counted::name, Real().name parameters CMAPSIM_MORE parameters); \
        });                                                                               \
  }
#define CMAPSIM_OnHost(name, parameters, traced, function)                                \
  CMAPSIM_DEFINE_WITH(function, name, parameters) {                                       \
    return OnHost(                                                                        \
        counted::name, static_cast<int64_t>(traced),                                      \
        [&](HostCall& call) { return function(call.host CMAPSIM_MORE parameters); },      \
        [&](size_t) {                                                                     \
          return Remember(counted::name, Real().name parameters CMAPSIM_MORE parameters); \
        });                                                                               \
  }
#define CMAPSIM_OnSimulated(name, parameters, traced, function)                              \
  CMAPSIM_DEFINE_WITH(function, name, parameters) {                                          \
    if (!InClient()) {                                                                       \
      return OnlyInWorld(counted::name, -1, [&] { return Real().name parameters; });         \
    }                                                                                        \
    HostCall call(counted::name);                                                            \
    const int failed = call.struck.error;                                                    \
    return call.Return(traced,                                                               \
                       failed != 0 ? -failed : function(call.host CMAPSIM_MORE parameters)); \
  }
#define CMAPSIM_OnThreads(name, parameters, function)                                             \
  CMAPSIM_DEFINE_WITH(function, name, parameters) {                                               \
    return OnThreads(                                                                             \
        counted::name, [&](VirtualHost& host) { return function(host CMAPSIM_MORE parameters); }, \
        [&] { return Real().name parameters; });                                                  \
  }
#define CMAPSIM_Uncounted(name, parameters, function)               \
  CMAPSIM_DEFINE_WITH(function, name, parameters) {                 \
    if (!InClient()) return Real().name parameters;                 \
    PlainCall call;                                                 \
    return call.Leave(function(call.host CMAPSIM_MORE parameters)); \
  }
#define CMAPSIM_AsClient(name, parameters, function)                                               \
  CMAPSIM_DEFINE_WITH(function, name, parameters) {                                                \
    return InClient() ? function(*CurrentHost() CMAPSIM_MORE parameters) : Real().name parameters; \
  }
#define CMAPSIM_Ignored(name, parameters)    \
  CMAPSIM_DEFINE(name, parameters) {         \
    if (!InClient()) Real().name parameters; \
  }
#define CMAPSIM_Calls(name, parameters, expression) \
  CMAPSIM_DEFINE(name, parameters) { return expression; }

#define CMAPSIM_ByHand(name)
#define CMAPSIM_Composed(name)
// Defines `name` as a jump to `other`, which works for any parameters.
#define CMAPSIM_SameAs(name, other)                                                  \
  __asm__(".pushsection .text\n.globl " #name "\n.type " #name ", @function\n" #name \
          ":\njmp " #other "@PLT\n.size " #name ", .-" #name "\n.popsection");

#define INTERPOSED(how, name, ...) CMAPSIM_##how(name __VA_OPT__(, ) __VA_ARGS__)
#include "sim/host/calls/interposed.inc"
#undef INTERPOSED
// NOLINTEND(bugprone-macro-parentheses)
