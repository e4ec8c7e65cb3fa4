// Carries out a plan's steps with one loaded libcmap and writes the API level of the trace.
//
//   ClientTask task(api, world, trace);
//   task.Run(plan);      // returns when every step is done
//
// The same code runs a library on the virtual host and beside a real corosync; only the
// ClientEnvironment differs. The virtual host may leave a blocked call by longjmp, and then Run
// never returns. So all state belongs to the task object and not to the frames of Run, and Reset
// gives it back.
//
// Details that docs/reference/plans.md and traces.md leave out:
// - A successful call overwrites its slot. `set` with the value null passes length 1 and uint8.
// - `join` returns CS_ERR_NOT_EXIST if the task has not started. Threads that the target creates
//   are tasks too, numbered after those of the plan.
// - A signal goes to a task that has not blocked it. SIGSTOP, SIGTSTP, SIGTTIN and SIGTTOU stop the
//   client; if no SIGCONT follows, the run ends as a deadlock with the signal's name.
// - After iter_next, get_value= appears for a connection's counter, and get_strlen= for a string
//   that does not end at its last byte.
#pragma once

#include <array>
#include <cstdint>
#include <deque>
#include <functional>
#include <initializer_list>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "sim/plan/client/cmap_api.h"
#include "sim/plan/client/outputs.h"
#include "sim/plan/client/process_state.h"
#include "sim/plan/client/trace_writer.h"
#include "sim/plan/plan.h"
#include "sim/plan/trace/trace.h"

struct pollfd;

namespace cmapsim {
inline namespace client {

// How long library and service get to come to rest, in virtual time.
inline constexpr Nanos kVirtualRest = 100 * kMillisecond;

// The pause that the client makes before it looks for events, because a thread of the library, or
// the service, may still be at work when a call has returned.
struct RestPeriod {
  Nanos duration_ns = 0;   // 0: no pause is needed
  Nanos recovered_ns = 0;  // it counts from this time at the earliest, because of a fault
};

// What a ClientTask needs from the machine that it runs on: time, waits, threads and other actors.
class ClientEnvironment {
 public:
  virtual ~ClientEnvironment() = default;
  [[nodiscard]] virtual Nanos Now() = 0;
  // Called directly before and after every call into the library; around callbacks in the reverse
  // order. Calls of the C library are interposed between EnterClient and LeaveClient.
  virtual void EnterClient() = 0;
  virtual void LeaveClient() = 0;
  // Carries out a step of the peer or of the service (`by: peer`, or op kService). The world then
  // writes the "@" line of the trace: before this returns if the step has no `after`, later
  // otherwise.
  virtual void OtherStep(const Step& step) = 0;
  virtual void Sleep(Nanos duration_ns) = 0;
  // poll(2) as client code would call it. `timeout_ns` -1: for ever.
  virtual int Poll(struct pollfd* fds, int count, Nanos timeout_ns) = 0;
  // StartTask carries out `body` in another task. It returns false if that task exists already.
  // JoinTask waits for the end of a task. It returns false if there is no task of that number. A
  // world without tasks always returns false.
  // NOLINTNEXTLINE(performance-unnecessary-value-param): a world that has tasks keeps it.
  virtual bool StartTask(int32_t /*number*/, std::function<void()> /*body*/) { return false; }
  virtual bool JoinTask(int32_t /*number*/) { return false; }
  // The number of the running task.
  [[nodiscard]] virtual int32_t RunningTask() { return 0; }
  // The client is about to call fork(2) or pthread_cancel(3), which must work as on Linux.
  virtual void RequireRealProcess() {}
  // cmap_initialize has returned an error. By default, a closed descriptor 0 is opened again.
  virtual void AfterFailedConnect();
  // Takes all free descriptors below kFirstFreeDescriptor, by default with real files. Returns
  // false, and takes none, if the process may not have so many.
  [[nodiscard]] virtual bool OpenFiles();
  [[nodiscard]] virtual RestPeriod RestNeeded() { return {}; }
  // Returns the state of the process. The default implementation asks Linux.
  [[nodiscard]] virtual ProcessState CaptureProcessState();
  // Returns how much memory the library has now, if that is known.
  [[nodiscard]] virtual std::optional<MemoryInUse> LiveMemory() { return std::nullopt; }
  // Sets the effective ids of the process. Returns false if it cannot be another user.
  [[nodiscard]] virtual bool ActAs(uint32_t /*user*/, uint32_t /*group*/) { return false; }
};

// The client of a plan: it makes the steps' calls of libcmap, and traces calls and callbacks.
class ClientTask {
 public:
  ClientTask(const CmapApi& api, ClientEnvironment& world, TraceWriter& trace);

  // Carries out all steps. Writes everything but the ending.
  void Run(const Plan& plan);
  // Clears the state of the run before, but keeps the memory.
  void Reset();

  // For the notify trampoline.
  void OnNotify(cmap_handle_t handle, cmap_track_handle_t track, int32_t event, const char* key,
                const cmap_notify_value& new_value, const cmap_notify_value& old_value,
                void* user_data);
  // For the signal handler.
  void OnSignal(int signal);

 private:
  struct Tracker {
    const Step* step = nullptr;  // the track_add that made it
    cmap_track_handle_t handle = 0;
    int64_t callbacks = 0;
  };
  struct Handler {
    const Step* step = nullptr;  // the sigaction that set it
    int64_t runs = 0;
  };
  // A name in the trace, and whether a line lists it: an output that a call wrote to, for example.
  struct Listed {
    std::string_view name;
    bool is_listed;
  };
  class Names {  // h1, h2, ... by first appearance
   public:
    int64_t Of(uint64_t raw);
    void Clear() { seen_.clear(); }

   private:
    std::vector<uint64_t> seen_;
  };

  // A handle that the library has issued, and not taken back.
  struct OpenHandle {
    enum Kind : uint8_t { kConnection, kTracker, kIterator };
    cmap_handle_t connection;
    Kind kind = kConnection;
    uint64_t number = 0;  // of a tracker or an iterator

    auto operator<=>(const OpenHandle&) const = default;
  };
  static constexpr int32_t kNoSlot = -1;

  void RunSteps(const std::vector<Step>& steps);
  void RunStep(const Step& step);
  void RunReaction(const std::vector<Reaction>& reactions, int64_t nth);
  // Returns the duration of the rest, or 0.
  Nanos AwaitRest();
  void StartTask(const Step& step);
  void Sigaction(const Step& step);
  [[nodiscard]] cmap_handle_t Handle(const Step& step);
  // Begins a line of the running task.
  TraceWriter& BeginLine(char mark);
  TraceWriter& BeginCall(const Step& step);
  TraceWriter& BeginCallOnConnection(const Step& step);
  // Adds `issued` to the call's line if the step passes an open handle that it has not got by its
  // slot: as a number, from an empty slot, or as an old handle that was issued again.
  void MarkIfIssued(TraceWriter& call, const OpenHandle& handle, int32_t slot);
  void MarkIfIteratorIsIssued(TraceWriter& call, const Step& step);
  // The text of a key that the library returned, for the trace. Valid until scratch_ is used again.
  std::string_view TraceTextOfKey(std::string_view key);
  // The text of a value, which is valid as long.
  std::string_view TextOf(ValueType type, std::string_view bytes);
  // The listed names with commas between them. Valid until scratch_ is used again.
  std::string_view ListOf(std::initializer_list<Listed> names);
  TraceWriter& BeginCallWithKey(const Step& step, std::string_view field = "key");
  TraceWriter& BeginCallWithValue(const Step& step);
  TraceWriter& BeginReturn(const Step& step, int64_t result);
  // Ends the line of a return. After an error, the line names the outputs that the call wrote to.
  void EndReturn(TraceWriter& line, int64_t result, std::initializer_list<Listed> outputs);
  // For Plan::watch_process. SaveProcessState looks at the process before a step, and
  // AppendProcessChanges adds to a line what the library has changed since.
  void SaveProcessState(const Step& step);
  TraceWriter& AppendProcessChanges(TraceWriter& line);
  void Sleep(const Step& step);
  void Initialize(const Step& step);
  void FdGet(const Step& step);
  void ContextGet(const Step& step);
  void CallOnConnection(const Step& step);  // finalize, dispatch, context_set
  void ChangeKey(const Step& step);
  void Get(const Step& step);
  // The functions for one type, such as set_uint8 and get_string.
  void SetTyped(const Step& step);
  void GetTyped(const Step& step);
  void GetString(const Step& step);
  int64_t CallTypedAccessor(const Step& step, void* output);
  void FreeAsClient(void* memory);
  void IterInit(const Step& step);
  void IterNext(const Step& step);
  struct ListedValue {
    int64_t result;
    ValueType type = ValueType::kUnset;
    int64_t size = 0;
    std::optional<int64_t> text_length = {};  // of a string that does not end at its last byte
    std::optional<int64_t> counter = {};      // the value of a connection's counter
  };
  // Gets the key that cmap_iter_next has returned.
  ListedValue GetIteratedKey(const Step& step, const std::string& name);
  void IterFinalize(const Step& step);
  [[nodiscard]] cmap_iter_handle_t IterHandle(const Step& step);
  void TrackAdd(const Step& step);
  void TrackDelete(const Step& step);
  void PollStep(const Step& step);
  void Fork(const Step& step);
  void OpenFiles(const Step& step);
  void CancelDispatch(const Step& step);

  const CmapApi& api_;
  ClientEnvironment& world_;
  TraceWriter& trace_;
  const Plan* plan_ = nullptr;
  // All tasks share these. Calls hold references to the elements, so these must not move.
  std::deque<cmap_handle_t> handles_;  // by connection slot
  std::deque<Tracker> trackers_;       // by tracker slot
  std::deque<cmap_iter_handle_t> iterators_;
  std::array<Handler, 32> handlers_;  // by signal
  Names handle_names_, track_names_, iter_names_, fd_names_, process_names_, address_names_;
  std::multimap<OpenHandle, int32_t> open_;  // with the slot that got it
  bool has_rested_ = false;                  // and only scheduled steps of others since
  std::optional<ProcessState> process_;      // only the library has run since
  int looks_left_ = 0;                       // at the process
  int running_handlers_ = 0;
  Outputs outputs_;
  std::string scratch_;
};

}  // namespace client
}  // namespace cmapsim
