// Writes a program's calls of libcmap to its trace. The lines have the form of a plan's steps
// (sim/plan/client/client_task.cc), and their numbers follow those of the plan's steps.
//
//   0 > 5 set handle=h1 key=test.a value=uint8:1
//   0 < 5 CS_OK
//
// The definitions below come before libcmap's in the dynamic linker's order, and call libcmap's.
// They also inject the faults `libcmap.call.*`. A call that libcmap makes of its own functions is
// part of the outer one. Calls through pointers from dlsym(3), as Python makes them, come here too
// (program_symbols.cc).
//
// For these faults, even a delay of 0 and an ignored signal count as injected.
#include "sim/preload/program_calls.h"

#include <corosync/cmap.h>
#include <dlfcn.h>

#include <cerrno>
#include <cstdint>
#include <deque>
#include <functional>
#include <map>
#include <string>
#include <string_view>
#include <utility>

#include "sim/injection/caller.h"
#include "sim/injection/cmap_handles.h"
#include "sim/injection/cmap_lines.h"
#include "sim/injection/counted/world_client.h"
#include "sim/injection/definitions.h"
#include "sim/plan/plan.h"
#include "sim/plan/trace/trace.h"
#include "sim/preload/facts/leak_check.h"
#include "sim/preload/world_program.h"
#include "sim/world/kernel/shared/memory.h"

namespace cmapsim {
inline namespace preload {
namespace {

thread_local bool t_in_library = false;
thread_local bool t_in_get_string = false;

// Names by first appearance: h1, h2. All processes of a world count together.
class Names {
 public:
  explicit Names(int64_t ProgramState::*last) : last_(last) {}
  int64_t Of(uint64_t raw) {
    const auto [at, fresh] = seen_.try_emplace(raw, static_cast<int64_t>(seen_.size()) + 1);
    if (fresh) at->second = ++(TheProgram().*last_);
    return at->second;
  }

 private:
  int64_t ProgramState::*last_;
  std::map<uint64_t, int64_t> seen_;
};
Names g_handles(&ProgramState::handles);
Names g_trackers(&ProgramState::trackers);
Names g_iterators(&ProgramState::iterators);

// A run with faults of libcmap follows the calls even if its trace leaves them out.
TraceWriter& BeginCallLine(char mark) {
  static constinit TraceWriter discarded;
  return g_world_client->traces ? WorldLine(mark) : discarded;
}

// One line of a call. It is written as the harness, so that interposed calls pass through.
class CallLine {
 public:
  CallLine(char mark, int64_t call) : line_(BeginCallLine(mark).By(WorldTask()).Int(call)) {
    RunningThread().keeps_turn = true;  // until the line ends: others write to the trace too
  }
  ~CallLine() {
    line_.End();
    RunningThread().keeps_turn = false;
  }
  CallLine(const CallLine&) = delete;
  CallLine& operator=(const CallLine&) = delete;

  [[nodiscard]] TraceWriter& text() { return line_; }

 private:
  TraceWriter& line_;
  const HarnessScope harness_;
};

// Makes the call, and records for the end of the run how many connections the program has open, and
// whether it has tracked or dispatched.
template <typename Real>
cs_error_t CountConnections(std::string_view name, Real real) {
  if (name == "track_add") TheProgram().tracks = true;
  if (name == "dispatch") TheProgram().dispatches = true;
  const bool opens = name.starts_with("initialize");
  if ((!opens && name != "finalize") || !IsMainProcessOfProgram()) return real();
  // cmap_initialize calls cmap_initialize_map, which must not count as a second connection.
  const bool before = std::exchange(t_in_library, true);
  const cs_error_t result = real();
  t_in_library = before;
  if (result == CS_OK) g_world_client->shared.connections_left += opens ? 1 : -1;
  return result;
}

enum class HandleState : uint8_t { kOpen, kClosed, kNeverOpened };

// What cmap_initialize has given this process. A child of fork inherits it, as it does the handles.
auto& HandleStates() {
  static auto* const states = new std::map<cmap_handle_t, HandleState>;
  return *states;
}

// This also works before main, because a constructor may connect.
void SetHandleState(cmap_handle_t handle, HandleState state) {
  const int error = errno;
  if (IsCountedInWorld()) {
    const HarnessScope harness;
    HandleStates()[handle] = state;
  }
  errno = error;
}

// Makes a call that returns a handle. libcmap stores one even if it then fails to connect.
template <typename Real>
cs_error_t WatchHandle(Op /*function*/, Real real, cmap_handle_t* handle, auto... /*others*/) {
  const cs_error_t result = real();
  if (handle != nullptr)
    SetHandleState(*handle, result == CS_OK ? HandleState::kOpen : HandleState::kNeverOpened);
  return result;
}

// Makes a call that takes a handle, and notes the first wrong one before any fault. Cleanup code
// may pass 0 or finalize twice, and a dispatching thread may outlive its connection.
template <typename Real>
cs_error_t WatchHandle(Op function, Real real, cmap_handle_t handle, auto... /*others*/) {
  static bool is_noted = false;
  bool is_wrong = false;
  bool is_closed = false;
  if (InWorld() && !is_noted && handle != 0 && TheProgram().injections == 0) {
    const HarnessScope harness;
    const auto known = HandleStates().find(handle);
    is_closed = known != HandleStates().end() && known->second == HandleState::kClosed;
    // Set is_noted now, so that libcmap's calls of its own functions are left out.
    is_noted = is_wrong = known == HandleStates().end() || (is_closed && SendsRequest(function));
  }
  const int64_t call = is_wrong ? TheProgram().next_call - 1 : 0;
  const cs_error_t result = real();
  if (function == Op::kFinalize && result == CS_OK) SetHandleState(handle, HandleState::kClosed);
  if (!is_wrong || result != CS_ERR_BAD_HANDLE) return result;
  const HarnessScope harness;
  TheProgram().Note(std::string(is_closed ? "misused closed " : "misused unknown ") +
                    std::to_string(call) + " " + g_world_client->program.name.data() +
                    " calls cmap_" + std::string(OpName(function)) + " with a handle that " +
                    (is_closed ? "it has already finalized" : "cmap_initialize never returned") +
                    "; the call returns CS_ERR_BAD_HANDLE\n");
  return result;
}

// Only cmap_get_string has the arguments of the second function. A unit test follows its blocks
// itself.
void OnSuccess(auto... /*arguments*/) {}
void OnSuccess(cmap_handle_t /*handle*/, const char* /*key*/, char** text) {
  if (InWorld() && !TheAdopted().expected) ReallocateForSanitizer(*text);
}

// CS_ERR_NOT_EXIST counts as a failure only if the thread's last call got it for the same key.
bool HasFailed(cs_error_t result, const char* key) {
  thread_local size_t t_absent = 0;  // the key's hash if the last call got CS_ERR_NOT_EXIST
  const bool is_absent = result == CS_ERR_NOT_EXIST && key != nullptr;
  const size_t absent = is_absent ? std::hash<std::string_view>()(key) : 0;
  if (std::exchange(t_absent, absent) == absent && is_absent) return true;
  return result != CS_OK && result != CS_ERR_NOT_EXIST && result != CS_ERR_NO_SECTIONS;
}

// The kernel counts each request as useful work (sim/world/kernel/work.h). But a program that
// repeats a failing request waits busily for the service, so such a call counts as busy here.
template <typename Real>
cs_error_t CountCall(std::string_view name, const char* key, Real real) {
  const Work before = RunningThread().work;
  const cs_error_t result = CountConnections(name, real);
  Work& work = RunningThread().work;
  if (!HasFailed(result, key) || work.idle <= before.idle) return result;
  const uint64_t busy = before.busy + (work.idle - before.idle);
  const bool was_work = std::exchange(work.busy, busy) != busy;
  // The kernel checks `busy` only at the end of a turn. If turns always end inside a call, the
  // kernel never sees this count, so end a turn here.
  const bool is_due = busy > kMostIdleCalls && busy / kCallsOfATurn != before.busy / kCallsOfATurn;
  if (was_work && is_due) CallKernel(kEndTurn);
  return result;
}

// `inputs` and `outputs` add fields to the lines of the call and of its return with CS_OK.
template <typename Real, typename Inputs, typename Outputs>
cs_error_t Traced(Op function, const char* key, Real real, Inputs inputs, Outputs outputs) {
  if (t_in_library || !InWorld()) return real();
  const std::string_view name = OpName(function);
  if (g_world_client->before_connecting != nullptr && name.starts_with("initialize")) {
    std::exchange(g_world_client->before_connecting, nullptr)();
  }
  const bool follows = g_world_client->traces || g_world_client->of_program.has_libcmap_faults();
  if (!follows || !RunningThread().of_program) return CountCall(name, key, real);
  const int64_t call = TheProgram().next_call++;
  {
    CallLine line('>', call);
    inputs(line.text().Word(name));
  }
  const auto injected = static_cast<cs_error_t>(BeginLibcmapCall(function, key));
  t_in_library = true;
  t_in_get_string = name == "get_string";
  const cs_error_t result = CountCall(name, key, [&] { return injected != 0 ? injected : real(); });
  t_in_library = t_in_get_string = false;
  {
    CallLine line('<', call);
    line.text().Word(CsErrorName(result));
    if (result == CS_OK) outputs(line.text());
  }
  EndLibcmapCall();
  return result;
}

// The functions that dlsym found for the program.
std::map<std::string, void*, std::less<>>& FunctionsFromDlsym() {
  static auto* const functions = new std::map<std::string, void*, std::less<>>;
  return *functions;
}

// Looks for a function in the module that has `address`, and in those that it was linked with.
void* FindInModuleOf(const void* address, const char* name) {
  Dl_info module = {};
  if (dladdr(address, &module) == 0) return nullptr;
  void* const handle = dlopen(module.dli_fname, RTLD_LAZY | RTLD_NOLOAD);
  void* const found = handle == nullptr ? nullptr : dlsym(handle, name);
  // If dlsym returned this library's wrapper, FunctionsFromDlsym has libcmap's own function.
  const auto at = FunctionsFromDlsym().find(name);
  return at == FunctionsFromDlsym().end() ? found : at->second;
}

void OnNotify(cmap_handle_t handle, cmap_track_handle_t track, int32_t event, const char* key,
              cmap_notify_value new_value, cmap_notify_value old_value, void* user_data) {
  const auto* const tracked = static_cast<const Tracked*>(user_data);
  AddNotification(CallLine('!', tracked->call)
                      .text()
                      .Named("handle", "h", g_handles.Of(handle))
                      .Named("track", "k", g_trackers.Of(track)),
                  event, key, new_value, old_value);
  t_in_library = false;
  // A wait in the callback is not a wait of cmap_dispatch.
  const int signal = std::exchange(RunningThread().raises_in_libcmap, 0);
  tracked->notify(handle, track, event, key, new_value, old_value, Inverted(tracked->user_data));
  RunningThread().raises_in_libcmap = signal;
  t_in_library = true;
  const CallLine end('~', tracked->call);
}

}  // namespace

// If libcmap was loaded with RTLD_LOCAL, it can only be found through
// a function of libcmap that the program has looked up, or through the module of the caller. The
// first one comes first: where libcmap ends one function by a jump to another, the caller seems to
// be this library.
void* FindFunction(const char* name, void* caller) {
  if (void* const next = dlsym(RTLD_NEXT, name)) return next;
  if (const auto at = FunctionsFromDlsym().find(name); at != FunctionsFromDlsym().end())
    return at->second;
  if (!FunctionsFromDlsym().empty())
    return FindInModuleOf(FunctionsFromDlsym().begin()->second, name);
  return FindInModuleOf(caller, name);
}

bool IsAllocatingForLibcmap() { return t_in_library && !t_in_get_string; }

void RememberFunction(const char* name, void* function) {
  FunctionsFromDlsym().try_emplace(name, function);
}

}  // namespace preload
}  // namespace cmapsim

using namespace cmapsim;  // NOLINT(google-build-using-namespace): libcmap's names follow

// NOLINTBEGIN(bugprone-macro-parentheses): types, and lists of names
#define REAL(name)                                                                           \
  static const auto real =                                                                   \
      reinterpret_cast<decltype(&::name)>(FindFunction(#name, __builtin_return_address(0))); \
  if (real == nullptr) return CS_ERR_LIBRARY

#define TRACED(name, parameters, inputs, outputs)                                      \
  CMAPSIM_DEFINE(cmap_##name, parameters) {                                            \
    REAL(cmap_##name);                                                                 \
    const cs_error_t result = Traced(                                                  \
        OpNamed(#name), KeyIn parameters,                                              \
        [&] {                                                                          \
          return WatchHandle(OpNamed(#name),                                           \
                             [&] { return real parameters; } CMAPSIM_MORE parameters); \
        },                                                                             \
        [&]([[maybe_unused]] TraceWriter& line) { inputs; },                           \
        [&]([[maybe_unused]] TraceWriter& line) {                                      \
          outputs;                                                                     \
          ForgetEndedTrackers{#name} parameters;                                       \
        });                                                                            \
    if (result == CS_OK) OnSuccess parameters;                                         \
    return result;                                                                     \
  }
#include "sim/injection/cmap_calls.inc"
// NOLINTEND(bugprone-macro-parentheses)

extern "C" cs_error_t cmap_track_add(cmap_handle_t handle, const char* key, int32_t track_type,
                                     cmap_notify_fn_t notify, void* user_data,
                                     cmap_track_handle_t* track) {
  REAL(cmap_track_add);
  Tracked* tracked = nullptr;
  const auto call = [&] {
    return tracked == nullptr ? real(handle, key, track_type, notify, user_data, track)
                              : real(handle, key, track_type, &OnNotify, tracked, track);
  };
  return Traced(
      Op::kTrackAdd, key, [&] { return WatchHandle(Op::kTrackAdd, call, handle); },
      [&](TraceWriter& line) {
        HANDLE.Field("key", KeyText(key)).Field("track", int64_t{track_type});
        if (notify == nullptr) return;
        static auto& all = *new std::deque<Tracked>;
        tracked =
            &all.emplace_back(Tracked{notify, Inverted(user_data), TheProgram().next_call - 1});
      },
      [&](TraceWriter& line) {
        line.Named("track", "k", g_trackers.Of(*track));
        UserDataOfTrackers()[handle][*track] = user_data;
      });
}
