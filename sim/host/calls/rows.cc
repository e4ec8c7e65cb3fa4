// Defines the calls that are one row of interposed.inc.
#include <cstring>

#include "sim/host/calls/carry_out.h"
#include "sim/host/idle/idle_calls.h"
#include "sim/host/idle/process_calls.h"
#include "sim/injection/definitions.h"
#include "sim/injection/signal_actions.h"

using namespace cmapsim;  // NOLINT(google-build-using-namespace): the C library's names follow

// NOLINTBEGIN(bugprone-macro-parentheses): names, and lists of them
#define CMAPSIM_IF(condition, name, parameters, ...)                   \
  CMAPSIM_DEFINE(name, parameters) {                                   \
    [[maybe_unused]] VirtualPath at;                                   \
    if (!(condition)) return Real().name parameters;                   \
    [[maybe_unused]] VirtualHost& host = *g_host;                      \
    return static_cast<decltype(Real().name parameters)>(__VA_ARGS__); \
  }
#define CMAPSIM_BODY(...) [&]([[maybe_unused]] HostCall& call, auto& file) { return (__VA_ARGS__); }
#define CMAPSIM_CALL(name, ...)      \
  [&] {                              \
    HostCall call(counted_as::name); \
    __VA_ARGS__;                     \
  }()
// `traced` is evaluated before HostCall is constructed, which may let other tasks run.
#define CMAPSIM_TRACED(name, traced, ...)                                                     \
  [&](int64_t argument) {                                                                     \
    HostCall call(counted_as::name);                                                          \
    return call.Return(argument, call.RunUnlessFaultInjected([&] { return (__VA_ARGS__); })); \
  }(static_cast<int64_t>(traced))

#define CMAPSIM_AsClient(name, parameters, ...) \
  CMAPSIM_IF(InClient(), name, parameters, __VA_ARGS__)
#define CMAPSIM_OnHost(name, parameters, ...) \
  CMAPSIM_AsClient(name, parameters, CMAPSIM_TRACED(name, __VA_ARGS__))
#define CMAPSIM_ErrorOnHost(name, parameters, ...) \
  CMAPSIM_AsClient(name, parameters, AsError([&] { return CMAPSIM_TRACED(name, __VA_ARGS__); }))
#define CMAPSIM_ON(On, name, parameters, ...)                                           \
  CMAPSIM_IF(IsVirtualFd(CMAPSIM_FIRST parameters, counted_as::name), name, parameters, \
             On(counted_as::name, CMAPSIM_FIRST parameters, CMAPSIM_BODY(__VA_ARGS__)))
#define CMAPSIM_OnFile(...) CMAPSIM_ON(OnFile, __VA_ARGS__)
#define CMAPSIM_OnSocket(...) CMAPSIM_ON(OnSocket, __VA_ARGS__)
#define CMAPSIM_OnPath(name, parameters, directory, path, ...) \
  CMAPSIM_IF(IsVirtual(directory, path, at), name, parameters, \
             OnPath(counted_as::name, at, CMAPSIM_BODY(__VA_ARGS__)))
#define CMAPSIM_ChangesPath(name, parameters, directory, path, ...)                     \
  CMAPSIM_IF(IsVirtualPathToChange(directory, path, at, #name " of a real file"), name, \
             parameters, OnPath(counted_as::name, at, CMAPSIM_BODY(__VA_ARGS__)))
#define CMAPSIM_OnThreads(name, parameters, ...)                                            \
  CMAPSIM_AsClient(name, parameters,                                                        \
                   CMAPSIM_CALL(name, const int injected = call.injected.error;             \
                                const int error = injected != 0 ? injected : (__VA_ARGS__); \
                                host.lines().Result(call.id, error); call.Leave(0); return error))
#define CMAPSIM_OwnLine(name, parameters, ...) \
  CMAPSIM_AsClient(name, parameters, CMAPSIM_CALL(name, return call.Leave(__VA_ARGS__)))
#define CMAPSIM_WorldIf(name, parameters, condition)         \
  CMAPSIM_DEFINE(name, parameters) {                         \
    if (InClient() && (condition)) g_host->NeedWorld(#name); \
    return Real().name parameters;                           \
  }
#define CMAPSIM_World(name, parameters) CMAPSIM_WorldIf(name, parameters, true)
#define CMAPSIM_IdleIf(name, parameters, condition) \
  CMAPSIM_WorldIf(name, parameters, !g_host->has_idle_machine() && (condition))
#define CMAPSIM_Idle(name, parameters) CMAPSIM_IdleIf(name, parameters, true)
#define CMAPSIM_InProcess(name, parameters, ...) \
  CMAPSIM_AsClient(name, parameters, host.runs_process() ? (__VA_ARGS__) : host.NeedWorld(#name))
#define CMAPSIM_IdleOrWorld(name, parameters, ...) \
  CMAPSIM_AsClient(name, parameters,               \
                   host.has_idle_machine() ? void() : void(host.NeedWorld(#name)), __VA_ARGS__)
#define CMAPSIM_IdleOrReal(name, parameters, ...)                        \
  CMAPSIM_IF(InClient() && g_host->has_idle_machine(), name, parameters, \
             [](int result) { return result < 0 ? FailWithErrno(-result) : result; }(__VA_ARGS__))
#define CMAPSIM_ByHand(name)

#define INTERPOSED(how, name, ...) CMAPSIM_##how(name __VA_OPT__(, ) __VA_ARGS__)
#include "sim/host/calls/interposed.inc"
#undef INTERPOSED
// NOLINTEND(bugprone-macro-parentheses)
