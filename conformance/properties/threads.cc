// Tests what the judge explains by an order of the calls (conformance/judge/concurrent): several
// tasks at once, on one handle and on several; signal handlers that call cmap functions; and faults
// of the client's host and of the service. Nobody knows whether a call with a fault had an effect,
// so the judge decides by later results.

#include <cerrno>
#include <csignal>

#include "conformance/properties/registry.h"

namespace cmapsim {
inline namespace generate {
namespace suite {
namespace {

// How many kinds of calls AnyCallOfKinds chooses from.
constexpr uint32_t kSets = 1;
constexpr uint32_t kRequests = 6;
constexpr uint32_t kRequestsAndDispatches = 9;

Step AnyCallOfKinds(Script& s, uint32_t kinds, int32_t connection = 0) {
  const std::string key = s.Pick({"test.a", "test.b", "test.read-only"});
  const uint32_t number = s.Below(4);
  const uint32_t kind = s.Below(kinds);
  if (kind == 0) return Set(key, Small(10 + number), connection);
  if (kind == 1) return Get(key, 16, connection);
  if (kind == 2) return OnKey(Op::kInc, key, connection);
  if (kind == 3) return Delete(key, connection);
  if (kind == 4) return Set(key, Value::String(std::string(number, 's')), connection);
  if (kind == 5) return OnKey(Op::kDec, key, connection);
  if (kind == 6) return Dispatch(kDispatchOneNonblocking, connection);
  return kind == 7 ? Dispatch(kDispatchAll, connection) : FdGet(connection);
}

// Gives the plan the keys of AnyCallOfKinds, and opens connections.
void SetKeysAndConnect(Script& s, int32_t connections) {
  // In live runs the key stays writable, because no client can make a daemon's key read-only.
  s.plan().keys = {{"test.a", Small(1)}, {"test.read-only", Small(7), !s.live()}};
  for (int32_t i = 0; i < connections; ++i) s.Add(Initialize(i));
}

// Dispatches pending events, reads the keys, and finalizes the connections.
void ReadKeysAndFinalize(Script& s, int32_t connections) {
  for (int32_t i = 0; i < connections; ++i) s.Add(Dispatch(kDispatchAll, i));
  for (int32_t i = 0; i < connections; ++i) {
    s.Add(Get("test.a", 16, i));
    s.Add(Get("test.b", 16, i));
    s.Add(Dispatch(kDispatchOneNonblocking, i));
    s.Add(Finalize(i));
  }
}

// Two or three tasks make calls. `connection_of` says on which connection a task makes the next.
void CallConcurrently(Script& s, int32_t tasks, size_t most, uint32_t kinds,
                      const std::function<int32_t(int32_t task)>& connection_of) {
  s.AddConcurrently([&] {
    s.Repeat(1, most, [&] {
      const int32_t task = s.Between(0, 2) % tasks;
      s.AddTo(task, AnyCallOfKinds(s, kinds, connection_of(task)));
    });
  });
}

// The tasks make requests over one connection.
void RequestOverSharedHandle(Script& s) {
  SetKeysAndConnect(s, 1);
  CallConcurrently(s, s.Between(2, 3), 12, kRequests, [](int32_t) { return 0; });
  ReadKeysAndFinalize(s, 1);
}

// The tasks also dispatch, and so take events from one queue.
void DispatchOverSharedHandle(Script& s) {
  SetKeysAndConnect(s, 1);
  s.TrackAll();
  CallConcurrently(s, s.Between(2, 3), 12, kRequestsAndDispatches, [](int32_t) { return 0; });
  ReadKeysAndFinalize(s, 1);
}

// Each task has a connection and a tracker of its own.
void CallOverSeparateHandles(Script& s) {
  const int32_t tasks = s.Between(2, 3);
  SetKeysAndConnect(s, tasks);
  for (int32_t i = 0; i < tasks; ++i) s.TrackAll(i);
  CallConcurrently(s, tasks, 12, kRequestsAndDispatches, [](int32_t task) { return task; });
  ReadKeysAndFinalize(s, tasks);
}

// All tasks connect at the same time.
void InitializeAtOnce(Script& s) {
  const int32_t tasks = s.Between(2, 3);
  SetKeysAndConnect(s, 0);
  s.AddConcurrently([&] {
    for (int32_t i = 0; i < tasks; ++i) s.AddTo(i, Initialize(i));
    s.Repeat(0, 6, [&] {
      const int32_t task = s.Between(0, 2) % tasks;
      s.AddTo(task, AnyCallOfKinds(s, kSets, task));
    });
    for (int32_t i = 0; i < tasks; ++i) s.AddTo(i, Finalize(i));
  });
}

// One task dispatches BLOCKING while another changes keys and dispatches too. The service's death
// may end the wait.
void BlockingInOtherTask(Script& s) {
  SetKeysAndConnect(s, 1);
  s.TrackAll();
  s.AddConcurrently([&] {
    s.AddTo(1, Dispatch(kDispatchBlocking));
    s.Repeat(0, 8, [&] { s.Add(AnyCallOfKinds(s, kRequestsAndDispatches)); });
    if (s.OneIn(2)) s.Add(TrackDelete(0));
    if (s.OneIn(2)) s.ServiceLater(ServiceAction::kKill, kSecond);
  });
}

// A connection is finalized while another task dispatches on it.
template <int32_t kMode>
void FinalizeDuringOtherTasksCalls(Script& s) {
  SetKeysAndConnect(s, 1);
  s.TrackAll();
  s.AddConcurrently([&] {
    s.AddTo(1, Dispatch(kMode));
    s.AddTo(1, Dispatch(kDispatchOneNonblocking));
    s.Repeat(0, 4, [&] { s.Add(AnyCallOfKinds(s, kSets)); });
    if (s.OneIn(2)) s.Add(Sleep(kSecond));
    s.Add(Finalize());
  });
}

// A signal handler makes requests between the task's calls and during them, over the same handle or
// another one.
void CallFromSignalHandler(Script& s) {
  Step& handler = s.Add(On(Op::kSigaction, 0));
  handler.signal = SIGUSR1;
  handler.restart = s.OneIn(2);
  std::vector<Step>& handled = handler.on_callback.emplace_back().steps;
  const int32_t connection = s.Between(0, 1);
  s.Repeat(0, 3, [&] { handled.push_back(AnyCallOfKinds(s, kRequests, connection)); });
  s.plan().faults = {{.kind = FaultKind::kHostSignal, .nth = s.Between(30, 69), .number = SIGUSR1}};
  SetKeysAndConnect(s, 2);
  s.TrackAll();
  s.Repeat(1, 8, [&] { s.Add(AnyCallOfKinds(s, kRequestsAndDispatches)); });
  ReadKeysAndFinalize(s, 2);
}

// Adds faults of the client's host, and such that a correct service can cause.
void AddAnyFaults(Script& s, size_t most) {
  const auto failing = [](LibcCall call, int32_t number) {
    return Fault{.kind = FaultKind::kHostErrno, .call = call, .number = number};
  };
  const Fault faults[] = {failing(LibcCall::send, EINTR),
                          failing(LibcCall::recv, EINTR),
                          failing(LibcCall::poll, EINTR),
                          failing(LibcCall::writev, EINTR),
                          failing(LibcCall::send, EAGAIN),
                          failing(LibcCall::send, EPIPE),
                          failing(LibcCall::recv, ECONNRESET),
                          failing(LibcCall::writev, ENOBUFS),
                          {.kind = FaultKind::kServiceReplyError, .number = 6},
                          {.kind = FaultKind::kServiceReplyDelay, .delay_ns = 3 * kSecond},
                          {.kind = FaultKind::kServiceConnectionClose},
                          {.kind = FaultKind::kServiceProcessKill}};
  s.Repeat(1, most, [&] {
    Fault& fault = s.plan().faults.emplace_back(s.Pick(faults));
    fault.nth = s.Between(1, 16);
  });
}

void FaultsInOneTask(Script& s) {
  AddAnyFaults(s, 3);
  SetKeysAndConnect(s, 1);
  s.TrackAll();
  s.Repeat(1, 12, [&] { s.Add(AnyCallOfKinds(s, kRequestsAndDispatches)); });
  ReadKeysAndFinalize(s, 1);
}

void FaultsInSeveralTasks(Script& s) {
  AddAnyFaults(s, 2);
  const int32_t connections = s.Between(1, 2);
  SetKeysAndConnect(s, connections);
  s.TrackAll();
  CallConcurrently(s, s.Between(2, 3), 10, kRequestsAndDispatches,
                   [&](int32_t) { return s.Between(0, connections - 1); });
  ReadKeysAndFinalize(s, connections);
}

}  // namespace

void AddThreadProperties(std::vector<Property>& out) {
  const PropertyAdder add(out, "threads", TargetNeeds::kTasks);
  add("one-handle", "requests that several threads make on one handle are linearizable",
      {id::cmap_set_returns, id::cmap_get_returns}, &RequestOverSharedHandle);
  add("one-handle-dispatched",
      "several threads use one handle to make requests and to dispatch events",
      {id::cmap_track_add_notify_fn, id::cmap_dispatch_all}, &DispatchOverSharedHandle);
  add("several-handles", "each of several threads uses its own handle",
      {id::cmap_initialize_returns, id::cmap_track_add_notify_fn}, &CallOverSeparateHandles);
  add("initialize-at-once", "several threads open their first connections concurrently",
      {id::cmap_initialize_returns}, &InitializeAtOnce);
  add("blocking-beside",
      "one thread waits in CS_DISPATCH_BLOCKING mode while another changes keys, deletes trackers "
      "and calls cmap_dispatch",
      {id::cmap_dispatch_blocking}, &BlockingInOtherTask);
  add("finalize-beside-one",
      "one thread finalizes a connection while another calls cmap_dispatch with CS_DISPATCH_ONE",
      {id::cmap_finalize_returns, id::undocumented_dispatch_finalize_in_another_task},
      &FinalizeDuringOtherTasksCalls<kDispatchOne>);
  add("finalize-beside-all",
      "one thread finalizes a connection while another calls cmap_dispatch with CS_DISPATCH_ALL",
      {id::cmap_finalize_returns}, &FinalizeDuringOtherTasksCalls<kDispatchAll>);
  add("finalize-beside-blocking",
      "one thread finalizes a connection while another calls cmap_dispatch with "
      "CS_DISPATCH_BLOCKING",
      {id::cmap_finalize_returns, id::undocumented_dispatch_finalize_in_another_task},
      &FinalizeDuringOtherTasksCalls<kDispatchBlocking>);
  add("finalize-beside-one-nonblocking",
      "one thread finalizes a connection while another calls cmap_dispatch with "
      "CS_DISPATCH_ONE_NONBLOCKING",
      {id::cmap_finalize_returns}, &FinalizeDuringOtherTasksCalls<kDispatchOneNonblocking>);
  const PropertyAdder add_in_one_task(out, "threads", TargetNeeds::kVirtualClock);
  add_in_one_task("handlers", "a signal handler makes requests while a call is in progress",
                  {id::cmap_set_returns, id::cmap_get_returns}, &CallFromSignalHandler);
}

void AddFaultProperties(std::vector<Property>& out) {
  const PropertyAdder add(out, "faults", TargetNeeds::kVirtualClock);
  const Clauses clauses = {id::cmap_initialize_returns, id::cmap_set_returns};
  add("one-task",
      "after a fault, later results are consistent with each failed call either taking effect or "
      "not",
      clauses, &FaultsInOneTask);
  const PropertyAdder add_with_tasks(out, "faults", TargetNeeds::kTasks);
  add_with_tasks("several-tasks", "faults are injected while several threads make calls", clauses,
                 &FaultsInSeveralTasks);
}

}  // namespace suite
}  // namespace generate
}  // namespace cmapsim
