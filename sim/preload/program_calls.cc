// Binds the wrapper of library calls (sim/runtime/calls/wrapper.h) to the processes of a world.
//
// The definitions below come before the libraries' in the dynamic linker's order, and call those.
// Calls through pointers from dlsym(3), as Python makes them, come here too (program_symbols.cc).
//
// For the faults `libcmap.call.*`, even a delay of 0 and an ignored signal count as injected.
#include "sim/preload/program_calls.h"

#include <dlfcn.h>
#include <sys/auxv.h>

#include <cerrno>
#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <utility>

#include "sim/injection/caller.h"
#include "sim/injection/counted/world_client.h"
#include "sim/preload/facts/leak_check.h"
#include "sim/preload/world_program.h"
#include "sim/runtime/calls/definitions.h"
#include "sim/runtime/calls/handle_notes.h"
#include "sim/world/kernel/shared/memory.h"

namespace cmapsim {
inline namespace preload {
namespace {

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
void CountFailedCallAsBusy(const LibraryCall& call, cs_error_t result, const Work& before) {
  Work& work = RunningThread().work;
  if (!HasFailed(result, call.arguments.key) || work.idle <= before.idle) return;
  const uint64_t busy = before.busy + (work.idle - before.idle);
  const bool was_work = std::exchange(work.busy, busy) != busy;
  // The kernel checks `busy` only at the end of a turn. If turns always end inside a call, the
  // kernel never sees this count, so end a turn here.
  const bool is_due = busy > kMostIdleCalls && busy / kCallsOfATurn != before.busy / kCallsOfATurn;
  if (was_work && is_due) CallKernel(kEndTurn);
}

// Returns nothing unless `cmapsim run` will read the notes. A search reads its traces instead.
std::optional<HandleNotes> NotesForRun() {
  const ProgramState& state = TheProgram();
  if (state.takes_notes || TheAdopted().expected || state.notes_size > state.notes.size() / 2)
    return std::nullopt;
  // NOLINTNEXTLINE(performance-no-int-to-ptr)
  return HandleNotes(reinterpret_cast<const char*>(getauxval(AT_EXECFN)),
                     [](void* /*context*/, std::string_view part) { TheProgram().Note(part); });
}

// The count is in shared memory, so that the command gets it however the process ends.
// cpg_finalize closes its connection even if its request to corosync fails.
void CountConnections(const LibraryCall& call, cs_error_t result) {
  const bool has_effect =
      call.function.Disconnects() ? result != CS_ERR_BAD_HANDLE : result == CS_OK;
  if (!has_effect || !IsMainProcessOfProgram() || call.IsPartOfConnecting()) return;
  auto& left = g_world_client->shared.connections_left;
  if (call.function.Connects()) {
    ++left;
    if (const auto notes = NotesForRun()) notes->Opened(*call.arguments.opened, call.origin());
  } else if (call.function.Disconnects() &&
             left > 0) {  // a constructor's connection is not counted
    --left;
    if (const auto notes = NotesForRun()) notes->Closed(call.arguments.connection);
  }
}

class WorldWrapper final : public CallWrapper {
 public:
  struct AtEntry {
    Work work = {};
    std::optional<HandleRecord::Closed> closed = {};
    std::optional<int64_t> misuse = {};  // the number of the call, if its handle is a mistake
  };

  WorldWrapper() : CallWrapper(/*gets_inner_calls=*/true) {}

  // Connections are also recorded before main, because a constructor may connect.
  [[nodiscard]] static bool Observes(const WrappedFunction& function) {
    if (InWorld()) return true;
    if (!function.Connects() && !function.Disconnects()) return false;
    const int error = errno;
    const bool is_counted = IsCountedInWorld();
    errno = error;
    return is_counted;
  }

  [[nodiscard]] AtEntry BeforeLibrary(const LibraryCall& call) {
    if (!InWorld()) return {};
    if (call.function.op == Op::kTrackAdd) TheProgram().tracks = true;
    if (call.function.op == Op::kDispatch) TheProgram().dispatches = true;
    if (call.is_of_client) RunningThread().awaits_reply = !call.function.dispatches;
    AtEntry entry = {.work = RunningThread().work};
    if (call.function.Connects() || call.injected != 0) return entry;
    entry.closed = handles().FindClosed(call.used());
    // Set has_misuse_ now, so that libcmap's calls of its own functions are left out.
    if (IsMisuse(call) && !std::exchange(has_misuse_, true))
      entry.misuse = TheProgram().next_call - 1;
    return entry;
  }

  void AfterLibrary(const LibraryCall& call, cs_error_t result, const AtEntry& entry) {
    if (!InWorld()) return;
    if (entry.misuse) has_misuse_ = result == CS_ERR_BAD_HANDLE;
    CountConnections(call, result);
    if (result == CS_ERR_BAD_HANDLE) NoteWrongHandle(call, entry);
    if (call.is_of_client) RunningThread().awaits_reply = false;
    if (call.is_of_client && call.function.op) CountFailedCallAsBusy(call, result, entry.work);
  }

  [[nodiscard]] bool IsLocalNode(uint32_t id) const override {
    return MachineAt(RunningThread().node).id == id;
  }

 private:
  // Whether the connection is wrong before any fault. Cleanup code may pass 0 or finalize twice,
  // and a dispatching thread may outlive its connection.
  [[nodiscard]] bool IsMisuse(const LibraryCall& call) const {
    const HandleId connection = call.used().OfConnection();
    if (!call.function.op || connection.connection == 0 || TheProgram().injections > 0)
      return false;
    return !handles().Knows(connection) ||
           (SendsRequest(*call.function.op) && handles().FindClosed(connection));
  }

  void NoteWrongHandle(const LibraryCall& call, const AtEntry& entry) {
    const HarnessScope harness;
    if (entry.closed && call.is_of_client && !std::exchange(has_used_closed_, true)) {
      if (const auto notes = NotesForRun())
        notes->UsedClosedHandle(call.origin(), entry.closed->closer);
    }
    if (!entry.misuse) return;
    TheProgram().Note(
        std::string(entry.closed ? "misused closed " : "misused unknown ") +
        std::to_string(*entry.misuse) + " " + g_world_client->program.name.data() + " calls " +
        std::string(call.function.name) + " with a handle that " +
        (entry.closed ? "it has already finalized" : "cmap_initialize never returned") +
        "; the call returns CS_ERR_BAD_HANDLE\n");
  }

  // A run with faults of libcmap numbers the calls even if it has no trace.
  std::optional<int64_t> NumberCall(const LibraryCall& call) override {
    WorldClient& client = *g_world_client;
    if (client.before_connecting != nullptr && call.function.Connects())
      std::exchange(client.before_connecting, nullptr)();
    const bool follows = client.traces || client.of_program.has_libcmap_faults();
    if (!follows || !RunningThread().of_program) return std::nullopt;
    return TheProgram().next_call++;
  }
  // All processes of a world count together.
  int64_t NumberHandle(HandleKind kind, int64_t /*in_this_process*/) override {
    ProgramState& state = TheProgram();
    return ++(kind == HandleKind::kConnection ? state.handles
              : kind == HandleKind::kIterator ? state.iterators
                                              : state.trackers);
  }
  TraceWriter* BeginLine(char mark) override {
    if (!g_world_client->traces) return nullptr;
    TraceWriter& line = WorldLine(mark).By(WorldTask());
    RunningThread().keeps_turn = true;  // until the line ends: others write to the trace too
    return &line;
  }
  void EndLine(TraceWriter& line) override {
    line.End();
    RunningThread().keeps_turn = false;
  }
  int BeginFaults(LibraryFunction function, const char* key) override {
    return BeginLibcmapCall(function, key);
  }
  void EndFaults() override { EndLibcmapCall(); }
  int& SignalOfCall() override { return RunningThread().raises_in_libcmap; }
  void OnJumpOutOf(const WrappedFunction& /*function*/) override {
    if (InWorld()) RunningThread().awaits_reply = false;
  }
  void OnAbort(std::string_view reason) override {
    if (g_world_client != nullptr) TheProgram().Note("aborted " + std::string(reason) + "\n");
  }

  bool has_misuse_ = false;
  bool has_used_closed_ = false;
};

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
  // If dlsym returned this library's wrapper, FunctionsFromDlsym has the real function.
  const auto at = FunctionsFromDlsym().find(name);
  return at == FunctionsFromDlsym().end() ? found : at->second;
}

}  // namespace

// If a library was loaded with RTLD_LOCAL, it can only be found through one of its functions that
// the program has looked up, or through the module of the caller. The former comes first: where a
// library ends one function by a jump to another, the caller seems to be this library.
void* FindFunction(const char* name, void* caller) {
  if (void* const next = dlsym(RTLD_NEXT, name)) return next;
  if (const auto at = FunctionsFromDlsym().find(name); at != FunctionsFromDlsym().end())
    return at->second;
  for (const auto& [known, address] : FunctionsFromDlsym()) {
    if (void* const found = FindInModuleOf(address, name)) return found;
  }
  return FindInModuleOf(caller, name);
}

void RememberFunction(const char* name, void* function) {
  FunctionsFromDlsym().try_emplace(name, function);
}

}  // namespace preload

CallWrapper& runtime::TheCallWrapper() { return InstanceOf<WorldWrapper>(); }

}  // namespace cmapsim

using namespace cmapsim;  // NOLINT(google-build-using-namespace): corosync's names follow

// NOLINTBEGIN(bugprone-macro-parentheses): types, and lists of names
#define WRAPPED(function, effect, kind, parameters, ...)                                   \
  CMAPSIM_DEFINE(function, parameters) {                                                   \
    static const auto real = reinterpret_cast<decltype(&::function)>(                      \
        FindFunction(#function, __builtin_return_address(0)));                             \
    if (real == nullptr) return CS_ERR_LIBRARY;                                            \
    if (!WorldWrapper::Observes(CMAPSIM_WRAPPED(function))) return real parameters;        \
    const cs_error_t result =                                                              \
        CMAPSIM_WRAP(InstanceOf<WorldWrapper>(), real, function, parameters, __VA_ARGS__); \
    if (result == CS_OK) OnSuccess parameters;                                             \
    return result;                                                                         \
  }
#include "sim/runtime/functions/functions.inc"
// NOLINTEND(bugprone-macro-parentheses)
