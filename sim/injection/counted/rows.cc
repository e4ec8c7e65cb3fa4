// Defines the calls that are one row of counted.inc.
#include <algorithm>
#include <tuple>
#include <type_traits>

#include "sim/injection/counted/counting.h"
#include "sim/injection/definitions.h"
#include "sim/injection/times.h"

namespace cmapsim {
inline namespace injection {
namespace {

// Passes on the result of a real call, and records its effect: which descriptors an epoll watches,
// and in a world also a new pipe or socket pair, or the removal of a mapping.
template <typename Result, typename... Given>
Result RecordEffectOf([[maybe_unused]] LibcCall call, Result result,
                      [[maybe_unused]] Given... given) {
  if constexpr ((std::is_same_v<Given, int*> || ...)) {
    const bool opens = call == LibcCall::pipe2 || call == LibcCall::socketpair;
    if (opens && result == 0 && InWorld()) SetPairCounted(std::get<int*>(std::tuple(given...)));
  }
  if constexpr ((std::is_same_v<Given, struct epoll_event*> || ...)) {
    if (result == 0 && (InWorld() || (InClient() && g_real_client.faults)))
      RecordEpollInterest(given...);
  }
  if constexpr (std::is_same_v<std::tuple<Given...>, std::tuple<void*, size_t>>) {
    if (call == LibcCall::munmap && result == 0 && InWorld()) NoteMapping(given..., false);
  }
  return result;
}

template <typename RealCall>
auto CountedOnlyInWorld(LibcCall id, std::invoke_result_t<RealCall> failed, RealCall real) {
  if (!InWorld()) return real();
  if (const int error = CountRealCall(id).error; error != 0) {
    NoteRealCall(id, kNoArgument, -error);
    errno = error;
    return failed;
  }
  const auto result = real();
  if constexpr (std::is_integral_v<decltype(result)>) {
    NoteRealCall(id, kNoArgument, static_cast<int64_t>(result));
  }
  return result;
}

}  // namespace
}  // namespace injection
}  // namespace cmapsim

using namespace cmapsim;  // NOLINT(google-build-using-namespace): the C library's names follow

// NOLINTBEGIN(bugprone-macro-parentheses): names, and lists of them
#define CMAPSIM_REAL(name, parameters)                                                       \
  [&](Faults = {}) {                                                                         \
    return RecordEffectOf(counted_as::name, Real().name parameters CMAPSIM_MORE parameters); \
  }
#define CMAPSIM_RETURNS(name, parameters, ...) \
  CMAPSIM_DEFINE(name, parameters) { return __VA_ARGS__; }

#define CMAPSIM_Always(name, parameters, traced)                                       \
  CMAPSIM_RETURNS(name, parameters,                                                    \
                  !InClient() ? Real().name parameters                                 \
                              : Always(counted_as::name, static_cast<int64_t>(traced), \
                                       CMAPSIM_REAL(name, parameters)))
#define CMAPSIM_Plain(name, parameters) \
  CMAPSIM_RETURNS(name, parameters, Counted(counted_as::name, CMAPSIM_REAL(name, parameters)))
#define CMAPSIM_OnDescriptor(name, parameters) \
  CMAPSIM_RETURNS(                             \
      name, parameters,                        \
      OnDescriptor(counted_as::name, CMAPSIM_FIRST parameters, CMAPSIM_REAL(name, parameters)))
#define CMAPSIM_WITH_SIZE(name, parameters) \
  [&](size_t most) {                        \
    size = most;                            \
    return Real().name parameters;          \
  }
#define CMAPSIM_Writes(name, parameters)                                                      \
  CMAPSIM_RETURNS(name, parameters, OnDescriptor(counted_as::name, fd, [&](Faults injected) { \
                    return WriteAtMost(injected, size, CMAPSIM_WITH_SIZE(name, parameters));  \
                  }))
#define CMAPSIM_Reads(name, parameters, flags)                                                \
  CMAPSIM_RETURNS(name, parameters, OnDescriptor(counted_as::name, fd, [&](Faults injected) { \
                    return ReadAtMost(injected, fd, size, flags,                              \
                                      CMAPSIM_WITH_SIZE(name, parameters));                   \
                  }))
#define CMAPSIM_OnPath(name, parameters, directory, path) \
  CMAPSIM_RETURNS(name, parameters,                       \
                  OnPath(counted_as::name, directory, path, CMAPSIM_REAL(name, parameters)))
#define CMAPSIM_OnThreads(name, parameters) \
  CMAPSIM_RETURNS(name, parameters, OnThreads(counted_as::name, CMAPSIM_REAL(name, parameters)))
#define CMAPSIM_InWorld(name, parameters, failed) \
  CMAPSIM_RETURNS(name, parameters,               \
                  CountedOnlyInWorld(counted_as::name, failed, CMAPSIM_REAL(name, parameters)))
#define CMAPSIM_ErrorInWorld(name, parameters)                                            \
  CMAPSIM_RETURNS(name, parameters,                                                       \
                  InWorld() ? OnThreads(counted_as::name, CMAPSIM_REAL(name, parameters)) \
                            : Real().name parameters)
#define CMAPSIM_Works(name, parameters) \
  CMAPSIM_RETURNS(name, parameters, ChargeUncountedCall(), Real().name parameters)
#define CMAPSIM_ByHand(name)

#define COUNTED(how, name, ...) CMAPSIM_##how(name __VA_OPT__(, ) __VA_ARGS__)
#include "sim/injection/counted/counted.inc"
#undef COUNTED
// NOLINTEND(bugprone-macro-parentheses)
