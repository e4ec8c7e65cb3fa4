#include "testing/fuzz/library_calls.h"

#include <algorithm>
#include <deque>
#include <tuple>
#include <type_traits>
#include <utility>

#include "sim/core/fnv.h"
#include "sim/host/calls/real_calls.h"
#include "sim/host/files/event_files.h"
#include "sim/injection/cmap_lines.h"
#include "sim/injection/definitions.h"
#include "sim/plan/client/cmap_api.h"
#include "sim/runtime/defects/workarounds.h"
#include "testing/fuzz/memory/connection_heap.h"
#include "testing/fuzz/openers.h"
#include "testing/fuzz/program/learning.h"
#include "testing/fuzz/refusal.h"
#include "testing/fuzz/running_input.h"
#include "testing/fuzz/search/callbacks.h"
#include "testing/fuzz/search/counters.h"
#include "testing/fuzz/search/missed_code.h"
#include "testing/fuzz/search/search_summary.h"

namespace cmapsim {
inline namespace fuzz {
namespace {

class HandleNames {
 public:
  int64_t Of(uint64_t raw) {
    return seen_.try_emplace(raw, static_cast<int64_t>(seen_.size()) + 1).first->second;
  }

 private:
  std::map<uint64_t, int64_t> seen_;
};

constinit CmapApi g_libcmap;
constinit int64_t g_first_call = 0;
constinit int64_t g_next_call = 0;
HandleNames g_handles;
HandleNames g_trackers;
HandleNames g_iterators;
std::deque<Tracked> g_tracked;
std::map<cmap_handle_t, OpenHandles> g_open_handles;
std::vector<const void*> g_given_pointers;
void* g_glib = nullptr;
std::vector<int> g_wakeups;  // the eventfds that GLib has opened in this input

template <typename Fields>
void WriteLine(char mark, int64_t call, Fields fields) {
  const HarnessScope harness;
  TraceWriter& line = RunningInput::Current()->trace().BeginLine(g_host->Now(), mark);
  fields(line.By(g_host->RunningTask()).Int(call));
  line.End();
}

// The key or prefix among the arguments of a call of libcmap, which is its first string, or null.
const char* KeyAmongArguments() { return nullptr; }
template <typename First, typename... Rest>
const char* KeyAmongArguments([[maybe_unused]] First first, [[maybe_unused]] Rest... rest) {
  if constexpr (std::is_convertible_v<First, const char*>) {
    return first;
  } else {
    return KeyAmongArguments(rest...);
  }
}

void RecordCallAsEvidence(std::string_view function, const char* name, cs_error_t result) {
  TestedByInput& tested = RunningInput::Current()->tested();
  const bool reads = name != nullptr && function.starts_with("get");
  tested.calls.set(Fnv(reads ? name : "", Fnv(function)) % tested.calls.size());
  if (function.starts_with("initialize") && result == CS_OK) {
    tested.has_connected = true;
    if (RunningInput::purpose() != RunPurpose::kTrial) TheEvidence().has_connected = true;
    LearnConnection();
  }
  if (function == "iter_init") LearnPrefix(name == nullptr ? "" : name);
  if (name == nullptr) return;
  if (reads) {
    RunningInput::Current()->RecordKeyRead(name);
    LearnKey(name,
             ParseValueType(function.substr(function.find('_') + 1)).value_or(ValueType::kUnset));
  } else if (result == CS_OK &&
             (function == "iter_next" || function == "inc" || function == "dec")) {
    SearchSummary::Get().MarkKeySeen(name);
  }
  if (function == "inc" || function == "dec" || function == "delete")
    LearnKey(name, ValueType::kUnset);
}

// Counts the open connections, iterators and trackers. One counts as released even if the call
// that releases it fails, because the client can do no more than try.
void UpdateOpenHandleCounts(std::string_view function, cmap_handle_t handle, cs_error_t result) {
  const auto give_back = [](size_t& count) { count -= count > 0 ? 1 : 0; };
  if (!g_host->runs_process()) return;
  if (function.starts_with("initialize")) g_open_handles[handle].connections = 1;
  if (function == "finalize") g_open_handles.erase(handle);
  if (function == "iter_init" && result == CS_OK) ++g_open_handles[handle].iterators;
  if (function == "track_add" && result == CS_OK) ++g_open_handles[handle].trackers;
  if (function == "iter_finalize" && result != CS_ERR_BAD_HANDLE)
    give_back(g_open_handles[handle].iterators);
  if (function == "track_delete" && result != CS_ERR_BAD_HANDLE)
    give_back(g_open_handles[handle].trackers);
}

// Records a call that opens or closes a handle, which is its last argument. Returns `result`.
template <typename Handle, typename... Rest>
cs_error_t UpdateOpeners(std::string_view function, const void* caller, cs_error_t result,
                         Handle handle, Rest... rest) {
  using enum HandleKind;
  [[maybe_unused]] const auto last = std::get<sizeof...(Rest)>(std::tuple(handle, rest...));
  if (!InClient()) return result;
  if constexpr (std::is_pointer_v<Handle>) {
    if (result == CS_OK) RecordOpened(kConnection, *handle, 0, caller);
  } else if constexpr (std::is_same_v<decltype(last), uint64_t* const>) {
    if (result == CS_OK && (function == "iter_init" || function == "track_add"))
      RecordOpened(function == "iter_init" ? kIterator : kTracker, handle, *last, caller);
  } else if constexpr (std::is_same_v<decltype(last), const uint64_t>) {
    if (function == "finalize") RecordClosed(kConnection, handle, 0);
    if (function == "iter_finalize") RecordClosed(kIterator, handle, last);
    if (function == "track_delete") RecordClosed(kTracker, handle, last);
  }
  return result;
}

template <typename Handle, typename Call, typename Inputs, typename Outputs>
cs_error_t TraceCall(Op function, [[maybe_unused]] Handle handle, const char* its_key, Call real,
                     Inputs inputs, Outputs outputs) {
  if (!InClient()) return real();
  const std::string_view name = OpName(function);
  const LibcmapScope inside(true);
  const int64_t call = g_next_call++;
  if (name != "finalize" && name != "track_delete") ++RunningInput::Current()->tested().call_count;
  RunningInput::Current()->RecordUseOfLibcmap();
  WriteLine('>', call, [&](TraceWriter& line) { inputs(line.Word(name)); });
  const auto injected = static_cast<cs_error_t>(g_host->BeginLibcmapCall(function, its_key));
  // No other thread may run during cmap_initialize. After a failed set-up libqb closes its socket
  // twice, and another thread could have got that descriptor's number in between.
  bool& keeps_turn = g_host->tasks().current().keeps_turn;
  const bool before = std::exchange(keeps_turn, keeps_turn || name.starts_with("initialize"));
  const cs_error_t result = injected != 0 ? injected : real();
  keeps_turn = before;
  WriteLine('<', call, [&](TraceWriter& line) {
    RecordCallAsEvidence(name, its_key, result);
    if constexpr (!std::is_pointer_v<Handle>) {
      UpdateOpenHandleCounts(name, handle, result);
    } else if (result == CS_OK) {
      UpdateOpenHandleCounts(name, *handle, result);
    }
    line.Word(CsErrorName(result));
    if (result == CS_OK) outputs(line);
  });
  g_host->EndLibcmapCall();
  return result;
}

void TraceCallback(cmap_handle_t handle, cmap_track_handle_t track, int32_t event, const char* key,
                   cmap_notify_value new_value, cmap_notify_value old_value, void* user_data) {
  const Tracked& tracker = *static_cast<const Tracked*>(user_data);
  WriteLine('!', tracker.call, [&](TraceWriter& line) {
    line.Named("handle", "h", g_handles.Of(handle)).Named("track", "k", g_trackers.Of(track));
    SearchSummary::Get().MarkKeySeen(key);
    AddNotification(line, event, key, new_value, old_value);
  });
  RunningInput::Current()->tested().has_called_back = true;
  RunningInput::Current()->RecordUseOfLibcmap();
  const LibcmapScope inside(false);
  // A wait in the callback is not a wait of cmap_dispatch.
  const int signal = std::exchange(g_host->tasks().current().raises_in_libcmap, 0);
  RecordCallbackReached(Address(tracker.notify));
  tracker.notify(handle, track, event, key, new_value, old_value, tracker.user_data);
  g_host->tasks().current().raises_in_libcmap = signal;
  WriteLine('~', tracker.call, [](TraceWriter& /*line*/) {});
}

cs_error_t AddTracker(cmap_handle_t handle, const char* key, int32_t mask, cmap_notify_fn_t notify,
                      void* user_data, cmap_track_handle_t* track) {
  RecordWhetherCallerHasCounters(__builtin_return_address(0));
  if (InClient() && notify != nullptr) {
    RecordCallbackRegistered("notify_fn of cmap_track_add", Address(notify));
    AddLeakCheckRoot(user_data);
    user_data = &g_tracked.emplace_back(Tracked{notify, user_data, g_next_call});
    notify = &TraceCallback;
  }
  const cs_error_t result = TraceCall(
      Op::kTrackAdd, handle, key,
      [&] { return g_libcmap.cmap_track_add(handle, key, mask, notify, user_data, track); },
      [&](TraceWriter& line) {
        line.Named("handle", "h", g_handles.Of(handle))
            .Field("key", KeyText(key))
            .Field("track", int64_t{mask});
      },
      [&](TraceWriter& line) {
        line.Named("track", "k", g_trackers.Of(*track));
        if (key == nullptr || (mask & CMAP_TRACK_PREFIX) != 0) {
          SearchSummary::Get().MarkKeysSeenByPrefix(key == nullptr ? "" : key);
          LearnPrefix(key == nullptr ? "" : key);
        } else {
          RunningInput::Current()->RecordKeyRead(key);
          LearnKey(key, ValueType::kUnset);
        }
      });
  return UpdateOpeners("track_add", __builtin_return_address(0), result, handle, track);
}

// NOLINTBEGIN(bugprone-macro-parentheses): types, and lists of names
#define TRACED(name, parameters, inputs, outputs)                                              \
  cs_error_t Traced_##name(CMAPSIM_TYPED(cmap_##name, CMAPSIM_LIST parameters)) {              \
    RecordWhetherCallerHasCounters(__builtin_return_address(0));                               \
    const cs_error_t traced = TraceCall(                                                       \
        OpNamed(#name), handle, KeyAmongArguments parameters,                                  \
        [&] { return g_libcmap.cmap_##name parameters; },                                      \
        [&]([[maybe_unused]] TraceWriter& line) { inputs; },                                   \
        [&]([[maybe_unused]] TraceWriter& line) { outputs; });                                 \
    return UpdateOpeners(#name, __builtin_return_address(0), traced, CMAPSIM_LIST parameters); \
  }
#include "sim/injection/cmap_calls.inc"
#undef TRACED

Functions TracedFunctions() {
#define TRACED(name, ...) {"cmap_" #name, Address(&Traced_##name)},
  return {
      {"cmap_track_add", Address(&AddTracker)},
#include "sim/injection/cmap_calls.inc"
  };
#undef TRACED
}
// NOLINTEND(bugprone-macro-parentheses)

int OpenWakeup(unsigned count, int flags) {
  const int fd = eventfd(count, flags);
  return InClient() ? g_wakeups.emplace_back(fd) : fd;
}

// Outside of `run`, libqb would connect to the machine's own corosync.
int ConnectForLibqb(int fd, const sockaddr* address, socklen_t size) {
  if (InClient()) return ConnectAndRecordRefusal(fd, address, size);
  RefuseWithStackTrace(
      "the program tried to connect outside `run`, where it would reach this machine's real "
      "corosync; call cmap_initialize inside `run` or `main`, not in a constructor");
}

void* HandleOf(const LoadedFile& file) { return dlopen(file.path(), RTLD_LAZY | RTLD_NOLOAD); }

}  // namespace

void WrapLibraryCalls(const std::vector<LoadedFile>& files) {
  Functions wrapped;
  for (const LoadedFile& file : files) {
    if (file.IsNamed("libcmap.so")) {
      static_cast<void>(ResolveCmapApi(HandleOf(file), g_libcmap));
      ReplaceUnsafeGetters(g_libcmap);
      wrapped.merge(TracedFunctions());
    } else if (file.IsNamed("libqb.so")) {
      SkipSpinLocks(file);
      ProtectStandardInput(file, &InClient);
      file.Rebind({{"connect", Address(&ConnectForLibqb)}});
    } else if (file.IsNamed("libglib-2.0.so")) {
      g_glib = HandleOf(file);
      file.Rebind({{"eventfd", Address(&OpenWakeup)}});
    }
  }
  for (const LoadedFile& file : files) file.Rebind(wrapped);
}

// A GLib that is built with sysprof takes a lock and reads the clock in a thread's first iteration.
void PrepareThreadForLibraries() {
  if (g_glib == nullptr || g_host->runs_process()) return;
  void* const context = reinterpret_cast<void* (*)()>(dlsym(g_glib, "g_main_context_new"))();
  reinterpret_cast<int (*)(void*, int)>(dlsym(g_glib, "g_main_context_iteration"))(context, 0);
  reinterpret_cast<void (*)(void*)>(dlsym(g_glib, "g_main_context_unref"))(context);
}

int64_t CountLibcmapCalls() { return g_next_call - g_first_call; }

OpenHandles CountOpenHandles() {
  OpenHandles all;
  for (const auto& [handle, open] : g_open_handles)
    all = {all.connections + open.connections, all.iterators + open.iterators,
           all.trackers + open.trackers};
  return all;
}

void AddLeakCheckRoot(const void* pointer) { g_given_pointers.push_back(pointer); }

Memory LeakCheckRoots() { return MemoryOf(g_given_pointers.data(), g_given_pointers.size()); }

bool HasOpenMainContext() {
  return std::ranges::any_of(g_wakeups, [](int fd) {
    VirtualFile* const file = g_host->descriptors().Find(fd);
    return file != nullptr && file->As<EventFile>() != nullptr;
  });
}

void BeginLibraryCalls(int64_t first_call) {
  g_next_call = g_first_call = first_call;
  g_handles = g_trackers = g_iterators = {};
  g_tracked.clear();
  g_open_handles.clear();
  ResetOpeners();
  g_given_pointers.clear();
  g_wakeups.clear();
}

}  // namespace fuzz
}  // namespace cmapsim
