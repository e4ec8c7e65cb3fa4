#include "testing/fuzz/services/library_calls.h"

#include <algorithm>
#include <utility>

#include "sim/core/fnv.h"
#include "sim/host/calls/real_calls.h"
#include "sim/host/files/event_files.h"
#include "sim/plan/client/cmap_api.h"
#include "sim/runtime/calls/definitions.h"
#include "sim/runtime/calls/hosted/hosted_wrapper.h"
#include "sim/runtime/defects/workarounds.h"
#include "testing/fuzz/engine/refusal.h"
#include "testing/fuzz/learning/learning.h"
#include "testing/fuzz/search/callbacks.h"
#include "testing/fuzz/search/counters.h"
#include "testing/fuzz/search/missed_code.h"
#include "testing/fuzz/search/running_input.h"
#include "testing/fuzz/search/search_summary.h"

namespace cmapsim {
inline namespace fuzz {
namespace {

constinit CmapApi g_libcmap;
std::vector<const void*> g_given_pointers;
void* g_glib = nullptr;
std::vector<int> g_wakeups;  // the eventfds that GLib has opened in this input

void RecordTrackedKeys(const char* key, int32_t mask) {
  if (key == nullptr || (mask & CMAP_TRACK_PREFIX) != 0) {
    SearchSummary::Get().MarkKeysSeenByPrefix(key == nullptr ? "" : key);
    LearnPrefix(key == nullptr ? "" : key);
  } else {
    RunningInput::Current()->RecordKeyRead(key);
    LearnKey(key, ValueType::kUnset);
  }
}

void RecordCallAsEvidence(Op op, const CallArguments& arguments, cs_error_t result) {
  const HarnessScope harness;
  TestedByInput& tested = RunningInput::Current()->tested();
  const char* const key = op == Op::kIterNext ? arguments.listed_key : arguments.key;
  const bool reads = key != nullptr && EffectOf(op) == OpEffect::kReads;
  const bool counts = EffectOf(op) == OpEffect::kCounts;
  tested.calls.set(Fnv(reads ? key : "", Fnv(OpName(op))) % tested.calls.size());
  if (MakesConnection(op) && result == CS_OK) {
    RunningInput::Current()->RecordConnection();
    LearnConnection(ClientLibrary::kCmap);
  }
  if (op == Op::kIterInit) LearnPrefix(key == nullptr ? "" : key);
  if (op == Op::kTrackAdd && result == CS_OK) RecordTrackedKeys(key, arguments.mask);
  if (key == nullptr) return;
  if (reads) {
    RunningInput::Current()->RecordKeyRead(key);
    LearnKey(key, RowOf(op).type);
  } else if (result == CS_OK && (op == Op::kIterNext || counts)) {
    SearchSummary::Get().MarkKeySeen(key);
  }
  if (counts || op == Op::kDelete) LearnKey(key, ValueType::kUnset);
}

class FuzzWrapper final : public HostedWrapper {
 public:
  FuzzWrapper() : HostedWrapper(/*gets_inner_calls=*/false) {}

  // Returns whether the thread kept its turn before the call.
  static bool BeforeLibrary(const LibraryCall& call) {
    RecordWhetherCallerHasCounters(call.return_address);
    const Op op = *call.function.op;
    RunningInput::Current()->RecordCall(op == Op::kFinalize || op == Op::kTrackDelete);
    // No other thread may run during cmap_initialize. After a failed set-up libqb closes its socket
    // twice, and another thread could have got that descriptor's number in between.
    bool& keeps_turn = g_host->tasks().current().keeps_turn;
    return std::exchange(keeps_turn, keeps_turn || call.function.Connects());
  }
  static void AfterLibrary(const LibraryCall& call, cs_error_t result, bool kept_turn) {
    g_host->tasks().current().keeps_turn = kept_turn;
    RecordCallAsEvidence(*call.function.op, call.arguments, result);
  }

 private:
  void OnCallbackAdded(std::string_view role, const ClientCallback& callback) override {
    RecordCallbackRegistered(role, callback.function());
    AddLeakCheckRoot(callback.user_data());
  }
  void OnCallback(const ClientCallback& callback, const char* key) override {
    const HarnessScope harness;
    if (key != nullptr) SearchSummary::Get().MarkKeySeen(key);
    RunningInput::Current()->RecordCallback();
    RecordCallbackReached(callback.function());
  }
  void OnJumpOutOf(const WrappedFunction& function) override {
    if (function.Connects()) g_host->tasks().current().keeps_turn = false;
  }
};

// NOLINTBEGIN(bugprone-macro-parentheses): types, and lists of names
// A model stands in for the other libraries (services/connections.h).
#define WRAPPED(function, effect, kind, parameters, ...)                                     \
  cs_error_t Wrapped_##function(CMAPSIM_TYPED(function, CMAPSIM_LIST parameters)) {          \
    if (!InClient()) return g_libcmap.function parameters;                                   \
    return CMAPSIM_WRAP(InstanceOf<FuzzWrapper>(), g_libcmap.function, function, parameters, \
                        __VA_ARGS__);                                                        \
  }
#include "sim/runtime/functions/libcmap.inc"
#undef WRAPPED

Functions WrappedFunctions() {
#define WRAPPED(function, ...) {#function, Address(&Wrapped_##function)},
  return {
#include "sim/runtime/functions/libcmap.inc"
#undef WRAPPED
  };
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
      wrapped.merge(WrappedFunctions());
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

int64_t CountLibcmapCalls() { return InstanceOf<FuzzWrapper>().calls(); }

HandleRecord& HandlesOfInput() { return TheCallWrapper().handles(); }

void AddLeakCheckRoot(const void* pointer) { g_given_pointers.push_back(pointer); }

Memory LeakCheckRoots() { return MemoryOf(g_given_pointers.data(), g_given_pointers.size()); }

bool HasOpenMainContext() {
  return std::ranges::any_of(g_wakeups, [](int fd) {
    VirtualFile* const file = g_host->descriptors().Find(fd);
    return file != nullptr && file->As<EventFile>() != nullptr;
  });
}

void BeginLibraryCalls(int64_t first_call) {
  InstanceOf<FuzzWrapper>().BeginRun(RunningInput::Current()->trace());
  InstanceOf<FuzzWrapper>().SkipNumbers(first_call);
  g_given_pointers.clear();
  g_wakeups.clear();
}

}  // namespace fuzz

CallWrapper& runtime::TheCallWrapper() { return InstanceOf<FuzzWrapper>(); }

}  // namespace cmapsim
