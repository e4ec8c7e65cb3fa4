#include "testing/unit/hosted/libcmap_calls.h"

#include <corosync/cmap.h>
#include <dlfcn.h>

#include <deque>
#include <string_view>
#include <utility>

#include "sim/host/machine/virtual_host.h"
#include "sim/injection/cmap_handles.h"
#include "sim/injection/cmap_lines.h"
#include "sim/injection/definitions.h"

namespace cmapsim {
inline namespace unit {
namespace {

constinit TraceWriter* g_trace = nullptr;
constinit int64_t g_next_call = 0;
HandleNames g_handles;
HandleNames g_trackers;
HandleNames g_iterators;
// The function of libcmap that this thread is in, without cmap_. Empty in a callback.
thread_local constinit std::string_view t_function;

std::deque<Tracked> g_tracked;

// Null if the process has not loaded libcmap. A program may have loaded it with RTLD_LOCAL.
void* FindInLibcmap(const char* name) {
  const HarnessScope harness;
  if (void* const next = dlsym(RTLD_NEXT, name)) return next;
  void* const library = dlopen("libcmap.so.4", RTLD_LAZY | RTLD_NOLOAD);
  // The dlsym of libcmapsim_tests.so would return its wrapper.
  const auto find = reinterpret_cast<decltype(&dlsym)>(dlvsym(RTLD_NEXT, "dlsym", "GLIBC_2.2.5"));
  return library == nullptr ? nullptr : find(library, name);
}

void WriteCallLine(char mark, int64_t call, const auto& fields) {
  const HarnessScope harness;
  TraceWriter& line = g_trace->BeginLine(g_host->Now(), mark);
  fields(line.By(g_host->RunningTask()).Int(call));
  line.End();
}

// A call that libcmap makes of its own functions is a part of the outer one.
bool IsCallOfBody() { return InClient() && t_function.empty(); }

cs_error_t CallAndTrace(Op function, const char* key, const auto& real, const auto& inputs,
                        const auto& outputs) {
  const std::string_view name = OpName(function);
  const int64_t call = g_next_call++;
  WriteCallLine('>', call, [&](TraceWriter& line) { inputs(line.Word(name)); });
  const auto injected = static_cast<cs_error_t>(g_host->BeginLibcmapCall(function, key));
  t_function = name;
  const cs_error_t result = injected != 0 ? injected : real();
  t_function = {};
  WriteCallLine('<', call, [&](TraceWriter& line) {
    line.Word(CsErrorName(result));
    if (result == CS_OK) outputs(line);
  });
  g_host->EndLibcmapCall();
  return result;
}

void NotifyAndTrace(cmap_handle_t handle, cmap_track_handle_t track, int32_t event, const char* key,
                    cmap_notify_value new_value, cmap_notify_value old_value, void* given) {
  const Tracked& tracked = *static_cast<const Tracked*>(given);
  WriteCallLine('!', tracked.call, [&](TraceWriter& line) {
    line.Named("handle", "h", g_handles.Of(handle)).Named("track", "k", g_trackers.Of(track));
    AddNotification(line, event, key, new_value, old_value);
  });
  const std::string_view outer = std::exchange(t_function, {});
  // A wait in the callback is not a wait of cmap_dispatch.
  const int signal = std::exchange(g_host->tasks().current().raises_in_libcmap, 0);
  tracked.notify(handle, track, event, key, new_value, old_value, Inverted(tracked.user_data));
  g_host->tasks().current().raises_in_libcmap = signal;
  t_function = outer;
  WriteCallLine('~', tracked.call, [](TraceWriter& /*line*/) {});
}

}  // namespace

void BeginLibcmapCalls(TraceWriter& trace, int64_t first_number) {
  g_trace = &trace;
  g_next_call += first_number;
}

bool IsLibcmapAllocatingForItself() { return !t_function.empty() && t_function != "get_string"; }

}  // namespace unit
}  // namespace cmapsim

using namespace cmapsim;  // NOLINT(google-build-using-namespace): libcmap's names follow

// NOLINTBEGIN(bugprone-macro-parentheses): types, and lists of names
// The pointer has no guard, because the virtual host could switch threads while one is held.
#define PASS_ON_UNLESS_OF_BODY(name, parameters)                                      \
  static constinit decltype(&::name) real = nullptr;                                  \
  if (real == nullptr) real = reinterpret_cast<decltype(real)>(FindInLibcmap(#name)); \
  if (real == nullptr) return CS_ERR_LIBRARY;                                         \
  if (!IsCallOfBody()) return real parameters

#define TRACED(name, parameters, inputs, outputs)                          \
  CMAPSIM_DEFINE(cmap_##name, parameters) {                                \
    PASS_ON_UNLESS_OF_BODY(cmap_##name, parameters);                       \
    return CallAndTrace(                                                   \
        OpNamed(#name), KeyIn parameters, [&] { return real parameters; }, \
        [&]([[maybe_unused]] TraceWriter& line) { inputs; },               \
        [&]([[maybe_unused]] TraceWriter& line) {                          \
          outputs;                                                         \
          ForgetEndedTrackers{#name} parameters;                           \
        });                                                                \
  }
#include "sim/injection/cmap_calls.inc"
// NOLINTEND(bugprone-macro-parentheses)

extern "C" cs_error_t cmap_track_add(cmap_handle_t handle, const char* key, int32_t mask,
                                     cmap_notify_fn_t notify, void* user_data,
                                     cmap_track_handle_t* track) {
  PASS_ON_UNLESS_OF_BODY(cmap_track_add, (handle, key, mask, notify, user_data, track));
  Tracked* tracked = nullptr;
  const auto call = [&] {
    return real(handle, key, mask, notify == nullptr ? nullptr : &NotifyAndTrace, tracked, track);
  };
  return CallAndTrace(
      Op::kTrackAdd, key, call,
      [&](TraceWriter& line) {
        HANDLE.Field("key", KeyText(key)).Field("track", int64_t{mask});
        tracked = &g_tracked.emplace_back(Tracked{notify, Inverted(user_data), g_next_call - 1});
      },
      [&](TraceWriter& line) {
        line.Named("track", "k", g_trackers.Of(*track));
        UserDataOfTrackers()[handle][*track] = user_data;
      });
}
