// Wraps a client's calls of the functions in functions.inc, and their callbacks. It writes them to
// the trace, injects the faults `libcmap.call.*`, and records the client's handles.
//
//   0 > 5 set handle=h1 key=test.a value=uint8:1
//   0 < 5 CS_OK
//
// The lines have the form of a plan's steps (sim/plan/client/client_task.cc), and their numbers
// follow those of the plan's steps.
//
// A binding derives from CallWrapper, and makes the client call its definitions (definitions.h):
//
//   sim/preload/program_calls.cc            is preloaded into the processes of a world
//   testing/unit/hosted/libcmap_calls.cc    interposes for a property on the virtual host
//   testing/fuzz/services/library_calls.cc  rebinds the imports of a fuzzer
#pragma once

#include <corosync/corotypes.h>

#include <array>
#include <cstdint>
#include <forward_list>
#include <map>
#include <new>
#include <optional>
#include <string_view>
#include <utility>

#include "sim/injection/caller.h"
#include "sim/plan/client/trace_writer.h"
#include "sim/runtime/calls/functions.h"
#include "sim/runtime/calls/handle_record.h"

namespace cmapsim {
inline namespace runtime {

class CallWrapper;
class ClientCallback;

// The callbacks that a client has passed when it opened a connection. Each may be null.
using ConnectionCallbacks = std::array<const ClientCallback*, 3>;

// The arguments of a call that matter to more than its lines in the trace.
struct CallArguments {
  uint64_t connection = 0;
  uint64_t object = 0;               // the iterator or tracker
  const uint64_t* opened = nullptr;  // where the call stores a new handle
  const char* key = nullptr;         // or a prefix
  const char* listed_key = nullptr;  // where the call stores a key
  int32_t mask = 0;                  // CMAP_TRACK_*
  const void* user_data = nullptr;   // of the new handle's callbacks
};

// The call in which a thread runs a library's code.
struct RunningCall {
  const WrappedFunction* function = nullptr;  // null: it runs the client's code, such as a callback
  uintptr_t frame = 0;                        // of the wrapper
  const uint64_t* opened = nullptr;
};
// Hooks of malloc read it, so reading it must not allocate.
[[gnu::tls_model("initial-exec"),
  gnu::visibility("hidden")]] inline thread_local constinit RunningCall t_running_call;

// Whether a thread that is in this call, which may be null, allocates what the caller does not own.
[[nodiscard]] inline bool AllocatesForItself(const WrappedFunction* function) {
  return function != nullptr && !function->allocates_for_caller;
}

// One call, from its beginning to its return.
struct LibraryCall {
  const WrappedFunction& function;
  CallArguments arguments;
  const void* return_address;
  uintptr_t frame;

  RunningCall outer = {};
  // The client has made it, and not the library, the harness or a signal handler that interrupts
  // the library. Only such a call has lines, faults and wrapped callbacks.
  bool is_of_client = false;
  std::optional<int64_t> number = {};           // nothing: it has neither lines nor faults
  ConnectionCallbacks callbacks = {};           // of the connection that it opens
  std::array<void*, 5> wrapped_callbacks = {};  // space for the struct that the library gets
  cs_error_t injected = {};                     // unless it is 0, the library is not called

  [[nodiscard]] CallOrigin origin() const { return {function.name, return_address}; }
  // The handle that it takes, or the connection on which it opens one.
  [[nodiscard]] HandleId used() const {
    const bool opens = function.effect == HandleEffect::kOpens;
    return {function.library, arguments.connection, opens ? HandleKind::kConnection : function.kind,
            arguments.object};
  }
  // Whether it is the library's own call for the same connection, as in cmap_initialize_map.
  [[nodiscard]] bool IsPartOfConnecting() const {
    return function.Connects() && outer.opened == arguments.opened;
  }
};

// A callback that the client has given to a library. It lasts for the whole run, because an event
// may still be in flight when its tracker is deleted.
class ClientCallback {
 public:
  ClientCallback(void* function, const LibraryCall& call)
      : function_(function),
        inverted_(~reinterpret_cast<uintptr_t>(call.arguments.user_data)),
        call_(call.number),
        library_(call.function.library) {}

  [[nodiscard]] void* function() const { return function_; }
  // NOLINTNEXTLINE(performance-no-int-to-ptr)
  [[nodiscard]] void* user_data() const { return reinterpret_cast<void*>(~inverted_); }
  // The number of the call that has registered it.
  [[nodiscard]] std::optional<int64_t> call() const { return call_; }
  [[nodiscard]] ClientLibrary library() const { return library_; }

 private:
  void* function_;
  uintptr_t inverted_;  // with a plain pointer, LeakSanitizer would miss a leak of the user data
  std::optional<int64_t> call_;
  ClientLibrary library_;
};

// One line of a call or a callback. It is written as the harness, so that interposed calls pass
// through. It converts to false if the trace leaves it out.
class CallLine {
 public:
  CallLine(CallWrapper& wrapper, char mark, std::optional<int64_t> call, ClientLibrary library);
  ~CallLine();
  CallLine(const CallLine&) = delete;
  CallLine& operator=(const CallLine&) = delete;

  explicit operator bool() const { return text_ != nullptr; }
  CallLine& Word(std::string_view word);
  CallLine& Field(std::string_view name, std::string_view value);
  CallLine& Field(std::string_view name, int64_t number);
  // Adds a field such as handle=h1. Handles are numbered by their first appearance.
  CallLine& Handle(HandleKind kind, uint64_t value);

 private:
  CallWrapper& wrapper_;
  const ClientLibrary library_;
  TraceWriter* const text_;
  const HarnessScope harness_;
};

inline constexpr LibraryFunction kMulticastFunction = *FindLibraryFunction("cpg_mcast_joined");

// Aborts the process if another thread is inside cpg_mcast_joined on the same handle. libqb's ring
// of requests allows only one writer. For other calls it does nothing.
class OnlySender {
 public:
  OnlySender(CallWrapper& wrapper, const LibraryCall& call)
      : wrapper_(call.function.id == kMulticastFunction && call.is_of_client ? &wrapper : nullptr) {
    if (wrapper_ != nullptr) Enter(call.arguments.connection);
  }
  ~OnlySender() {
    if (wrapper_ != nullptr) Leave(*wrapper_);
  }
  OnlySender(const OnlySender&) = delete;
  OnlySender& operator=(const OnlySender&) = delete;

  // The current thread is no longer in such a call.
  static void Leave(CallWrapper& wrapper);

 private:
  void Enter(uint64_t connection);

  CallWrapper* const wrapper_;
};

class CallWrapper {
 public:
  // The phases of a call, in their order (definitions.h).
  void Begin(LibraryCall& call);
  void EnterLibrary(LibraryCall& call);
  void RecordHandles(const LibraryCall& call, cs_error_t result);
  static void LeaveLibrary(const LibraryCall& call) { t_running_call = call.outer; }
  void End(const LibraryCall& call);
  // Call this before a longjmp(3) to this stack pointer. A signal handler may leave a call so.
  static void BeforeJump(uintptr_t stack);

  // `role` names the callback for the user, as in "notify_fn of cmap_track_add".
  [[nodiscard]] ClientCallback& AddCallback(const LibraryCall& call, std::string_view role,
                                            void* function);
  // Calls `run`, which calls the client's function. `key` is that of the event, or null.
  void RunCallback(const ClientCallback& callback, const char* key, const auto& fields,
                   const auto& run) {
    if (CallLine line(*this, '!', callback.call(), callback.library()); line) fields(line);
    OnCallback(callback, key);
    const RunningCall dispatch = std::exchange(t_running_call, {});
    // A wait in the callback is not a wait of the dispatch.
    const int signal = std::exchange(SignalOfCall(), 0);
    run();
    SignalOfCall() = signal;
    t_running_call = dispatch;
    const CallLine end(*this, '~', callback.call(), callback.library());
  }

  // The callbacks of other libraries than libcmap have no user data, so their handle identifies
  // them. They stay known after the connection is closed, as another thread may be dispatching.
  [[nodiscard]] ConnectionCallbacks CallbacksOf(const HandleId& connection) const;
  // Whether this id is that of the node on which the client runs.
  [[nodiscard]] virtual bool IsLocalNode(uint32_t /*id*/) const { return true; }

  [[nodiscard]] HandleRecord& handles() { return handles_; }
  [[nodiscard]] const HandleRecord& handles() const { return handles_; }
  // The number in the connection's name, such as 1 for h1. 0: it is not in the trace.
  [[nodiscard]] int64_t NumberInTrace(const HandleId& connection) const;
  // Forgets all handles and callbacks, for another run in this process.
  void Reset();

 protected:
  // With symbol interposition, a library's calls of its own functions also reach the wrapper.
  explicit CallWrapper(bool gets_inner_calls) : gets_inner_calls_(gets_inner_calls) {}
  ~CallWrapper() = default;

  // Returns nothing if the call is to have neither lines nor faults.
  [[nodiscard]] virtual std::optional<int64_t> NumberCall(const LibraryCall& call) = 0;
  [[nodiscard]] virtual int64_t NumberHandle(HandleKind kind, int64_t in_this_process) = 0;
  // Writes the time, the mark and the thread. Returns null if there is no trace.
  [[nodiscard]] virtual TraceWriter* BeginLine(char mark) = 0;
  virtual void EndLine(TraceWriter& line) { line.End(); }
  // Applies the delay of the call's faults, and returns the error that replaces the call, or 0.
  [[nodiscard]] virtual int BeginFaults(LibraryFunction function, const char* key) = 0;
  // Raises SignalOfCall, if no wait has got it.
  virtual void EndFaults() = 0;
  // The signal of a fault, which the next wait of this thread's call gets.
  [[nodiscard]] virtual int& SignalOfCall() = 0;

  virtual void OnCallbackAdded(std::string_view /*role*/, const ClientCallback& /*callback*/) {}
  virtual void OnCallback(const ClientCallback& /*callback*/, const char* /*key*/) {}
  // The client jumps out of a call of this function, so that call never returns.
  virtual void OnJumpOutOf(const WrappedFunction& /*function*/) {}
  // The wrapper is about to abort the client, and has printed this reason.
  virtual void OnAbort(std::string_view /*reason*/) {}

 private:
  friend CallLine;
  friend OnlySender;

  const bool gets_inner_calls_;
  HandleRecord handles_;
  std::array<std::map<std::pair<ClientLibrary, uint64_t>, int64_t>, kHandleWords.size()> numbers_;
  std::forward_list<ClientCallback> callbacks_;
  std::map<HandleId, ConnectionCallbacks> callbacks_by_connection_;
  // By connection, t_running_call of the thread that is inside cpg_mcast_joined, or null.
  std::map<uint64_t, const RunningCall*> senders_;
};

// Each binding defines this for its own shared library.
[[nodiscard, gnu::visibility("hidden")]] CallWrapper& TheCallWrapper();

// Returns the one object of a binding. Other libraries may call it in their constructors and
// destructors, so it is made at its first use and never destroyed. It is not on the heap, because
// that allocation would count as the client's.
template <typename Binding>
[[nodiscard]] Binding& InstanceOf() {
  alignas(Binding) static char storage[sizeof(Binding)];
  static Binding* const binding = new (storage) Binding;
  return *binding;
}

}  // namespace runtime
}  // namespace cmapsim
