// Tests cmap_initialize, cmap_finalize and cmap_fd_get. Also tests every function with finalized
// handles, and with handles that were never issued.

#include "conformance/properties/registry.h"

namespace cmapsim {
inline namespace generate {
namespace suite {
namespace {

Step DispatchWithoutWaiting(Script& s) {
  return Dispatch(s.Pick({kDispatchAll, kDispatchOneNonblocking}));
}

// Opens several connections. Each has its own handle and gets only its own events.
void InitializeSeveral(Script& s) {
  const int32_t connections = s.Between(1, 5);
  for (int32_t i = 0; i < connections; ++i) {
    s.Connect(i);
    s.TrackAll(i);
  }
  s.Changes(0, 5, {.connections = connections});
  if (s.OneIn(2)) s.Add(Finalize(s.Between(0, connections - 1)));
}

// The service is killed, restarted or stopped. Returns whether it is stopped.
bool KillRestartOrStopService(Script& s) {
  const uint32_t how = s.Below(3);
  s.Add(OfService(how == 2 ? ServiceAction::kStop : ServiceAction::kKill));
  if (how == 1) s.Start();
  return how == 2;
}

void InitializeServiceGone(Script& s) {
  if (s.Below(5) > 2) s.Connect(1);
  if (KillRestartOrStopService(s)) s.ServiceLater(ServiceAction::kContinue, s.AnyDelay(kHour));
  s.Connect(0);
  s.Add(Set("test.a", Small(1)));
}

void InitializeWithDelayedAccept(Script& s) {
  const int64_t nth = s.Below(3);
  s.AddFault(FaultKind::kServiceAcceptDelay, nth, s.AnyDelay(kHour));
  const int32_t connections = s.Between(1, 5);
  for (int32_t i = 0; i < connections; ++i) s.Connect(i);
  s.Add(Set("test.a", Small(1)));
}

void InitializeAgain(Script& s) {
  const bool dispatches = s.OneIn(2);
  for (int32_t times = s.Between(1, 5); times > 0; --times) {
    s.Add(Initialize());
    s.TrackAll();
    s.Changes(0, 3);
    if (dispatches) s.Add(DispatchWithoutWaiting(s));
    s.Add(Finalize());
  }
}

void FinalizeWithEventsPending(Script& s) {
  s.Add(Initialize());
  s.TrackAll();
  s.Changes(1, 8);
  if (s.OneIn(2)) s.Add(Dispatch(kDispatchOneNonblocking));
  s.Add(Finalize());
  const Step dispatch = DispatchWithoutWaiting(s);
  s.AddTimes(s.Below(5), dispatch);
}

void FinalizeTwice(Script& s) {
  s.Connect();
  const uint32_t more = s.Below(3);
  if (more > 0) s.TrackAll();
  if (more > 1) s.Connect(1);
  s.AddTimes(s.Between(2, 6), Finalize());
}

void FinalizeServiceGone(Script& s) {
  s.Add(Initialize());
  s.TrackAll();
  s.Changes(0, 3);
  KillRestartOrStopService(s);
  const Step dispatch = DispatchWithoutWaiting(s);
  s.AddTimes(s.Below(5) % 3, dispatch);
  s.AddTimes(2, Finalize());
}

// cmap_fd_get returns the same descriptor each time. poll on it tells when a dispatch would not
// wait.
void FdGetAndPoll(Script& s) {
  s.Connect();
  s.AddTimes(s.Below(3), FdGet());
  s.Add(Poll(0));
  s.TrackAll();
  s.Changes(0, 4);
  s.Add(Poll(0));
  s.Add(DispatchWithoutWaiting(s));
  s.Add(Poll(0));
  if (s.LaterChanges(0, 3) > 0) s.Add(Poll(-1));
  s.SleepUntilQuiet();
  s.Add(Dispatch(kDispatchAll));
  s.Add(Poll(kMillisecond));
  s.Add(FdGet());
}

// Deletes one tracker, or two in turn, while events of theirs are pending.
void FdGetDeletedTracker(Script& s) {
  s.Connect();
  s.TrackAll();
  if (s.OneIn(2)) s.TrackAll();
  s.Add(FdGet());
  s.Changes(0, 4);
  for (const int32_t tracker : {0, 1}) {
    if (tracker < s.trackers()) s.Add(TrackDelete(tracker));
    s.Add(Poll(0));
  }
  s.Add(DispatchWithoutWaiting(s));
}

void FdGetServiceGone(Script& s) {
  s.Connect();
  s.TrackAll();
  s.Changes(0, 3);
  s.Add(FdGet());
  s.Kill();
  s.Add(Poll(0));
  if (s.OneIn(2)) s.Add(Dispatch(kDispatchAll));
  s.Add(FdGet());
  s.Add(Poll(0));
}

// Lists of steps that use some functions correctly or wrongly. RepeatCallsToExposeLeaks makes the
// connection and the keys that they need.
std::vector<std::vector<Step>> UsesOfFunctions() {
  const Value value = Small(1);
  const Value text = Value::String("a text");
  const auto unknown = [](Step step) { return WithHandle(std::move(step), 12345); };
  return {
      {Set("test.a", text), Set("test.a", value)},
      {Set("test !", value)},
      {Get("test.a", 8), Get("test.a", std::nullopt)},
      {Get("test.s", 2), Get("test.none", 8)},
      {Set("test.b", value), Delete("test.b"), Delete("test.b")},
      {OnKey(Op::kInc, "test.a"), OnKey(Op::kDec, "test.a"), OnKey(Op::kInc, "test.s")},
      {GetTyped(ValueType::kString, "test.s"), GetTyped(ValueType::kString, "test.a")},
      {GetTyped(ValueType::kString, "test.none"), GetTyped(ValueType::kInt64, "test.s")},
      {GetTyped(ValueType::kUInt8, "test.a"), ByShortcut(Set("test.c", text))},
      {IterInit(0, "test."), IterNext(0), IterFinalize(0)},
      {IterInit(0, std::nullopt), IterFinalize(0), IterNext(0), IterFinalize(0)},
      {TrackAdd(1, "test.a", kTrackAll), TrackDelete(1), TrackDelete(1)},
      {TrackAdd(1, "test.a", 64), TrackAdd(1, "", 0)},
      {ContextSet(1), ContextGet(), FdGet(), unknown(FdGet()), unknown(ContextGet())},
      {Dispatch(kDispatchOneNonblocking), Dispatch(kDispatchAll)},
      {ByPeer(Set("test.p", text)), ByPeer(Delete("test.p")), Dispatch(kDispatchAll)},
      {unknown(Finalize()), unknown(Dispatch(kDispatchAll)), unknown(Get("test.a", 8))},
      {Initialize(1), Finalize(1)},
      {InitializeMap(1, 1), Get("stats.srp.uptime", 8, 1), Finalize(1)},
  };
}

// Repeats the same calls many times. A library that leaks memory then leaves more blocks than one
// that only keeps some for reuse.
void RepeatCallsToExposeLeaks(Script& s) {
  constexpr int kTimes = 40;
  static const std::vector<std::vector<Step>> uses = UsesOfFunctions();
  const uint32_t use = s.Below(uses.size() + 1);
  if (use == uses.size()) {
    s.Kill();
    s.AddTimes(kTimes, Initialize(1));
    s.Start();
    s.Connect();
    return;
  }
  s.Connect();
  s.Add(Set("test.a", Small(1)));
  s.Add(Set("test.s", Value::String("a text")));
  s.Track("test.p", kTrackAll);
  for (int i = 0; i < kTimes; ++i) {
    for (const Step& step : uses[use]) s.Add(step);
  }
}

// Returns a call of any function that takes a handle, on connection 1.
Step AnyCallWithHandle(Script& s) {
  constexpr Op kOps[] = {Op::kDispatch,     Op::kFinalize,   Op::kFdGet,      Op::kTrackAdd,
                         Op::kTrackDelete,  Op::kSet,        Op::kGet,        Op::kDelete,
                         Op::kInc,          Op::kDec,        Op::kIterInit,   Op::kIterNext,
                         Op::kIterFinalize, Op::kContextSet, Op::kContextGet, Op::kDispatch};
  const Op op = s.Pick(kOps);
  const int32_t mode = s.Pick(kDispatchModes);
  if (op == Op::kDispatch) return Dispatch(mode, 1);
  if (op == Op::kTrackAdd) return TrackAdd(8, "test.a", kTrackAll, 1);
  if (op == Op::kSet) return Set("test.a", Small(1), 1);
  if (op == Op::kGet) return Get("test.a", 16, 1);
  if (op == Op::kContextSet) return ContextSet(7, 1);
  return ChangesKey(op) ? OnKey(op, "test.a", 1) : On(op, 1);
}

// Another connection may be open, with an event pending.
void PerhapsConnect(Script& s) {
  if (!s.OneIn(2)) return;
  s.Connect();
  s.TrackAll();
  s.Add(ByPeer(s.StepFor({})));
}

void CallWithNeverIssuedHandle(Script& s) {
  PerhapsConnect(s);
  const std::optional<uint64_t> handle = s.BadHandle();
  s.Repeat(1, 12, [&] { s.Add(AnyCallWithHandle(s)).raw_handle = handle; });
}

// A later connection may have taken the handle's place in the library's table.
void CallWithFinalizedHandle(Script& s) {
  s.Add(Initialize(1));
  s.Add(IterInit(0, std::nullopt, 1));
  s.TrackAll(1);
  s.Add(ByPeer(s.StepFor({})));
  s.Add(Finalize(1));
  PerhapsConnect(s);
  s.Repeat(1, 12, [&] { s.Add(AnyCallWithHandle(s)); });
}

}  // namespace

void AddLifecycleProperties(std::vector<Property>& out) {
  const PropertyAdder add(out, "lifecycle");
  add("initialize/several", "each of several connections receives only its own events",
      {id::cmap_initialize_returns, id::cmap_initialize_connects, id::cmap_initialize_several,
       id::cmap_initialize_handle_identifies},
      &InitializeSeveral);
  add("initialize/service-gone",
      "cmap_initialize is called after the service was killed, suspended or restarted",
      {id::cmap_initialize_returns, id::cmap_initialize_errors_CS_ERR_LIBRARY},
      &InitializeServiceGone);
  add("initialize/late", "the service is slow to answer cmap_initialize",
      {id::cmap_initialize_returns}, &InitializeWithDelayedAccept);
  add("initialize/again", "the client repeatedly finalizes its connection and opens a new one",
      {id::cmap_initialize_returns, id::cmap_finalize_returns, id::cmap_finalize_closes,
       id::undocumented_memory_left},
      &InitializeAgain);
  add("many-times",
      "no function leaks when it is called repeatedly with valid and invalid arguments",
      {id::undocumented_memory_left, id::cmap_finalize_closes}, &RepeatCallsToExposeLeaks);
  add("finalize/events-pending", "pending events are not dispatched after cmap_finalize",
      {id::cmap_finalize_returns, id::cmap_finalize_no_more_callbacks}, &FinalizeWithEventsPending);
  add("finalize/twice", "a connection is finalized twice", {id::cmap_finalize_bad_handle},
      &FinalizeTwice);
  add("finalize/service-gone",
      "cmap_finalize is called after the service was killed, suspended or restarted",
      {id::cmap_finalize_returns, id::undocumented_shared_files_left,
       id::undocumented_shared_files_kept},
      &FinalizeServiceGone);
  add("fd_get/poll", "the descriptor can be polled for pending events",
      {id::cmap_fd_get_returns, id::cmap_fd_get_poll}, &FdGetAndPoll);
  add("fd_get/deleted-tracker",
      "the client polls the descriptor while events of deleted trackers are pending",
      {id::cmap_fd_get_returns, id::cmap_fd_get_poll, id::undocumented_fd_get_deleted_tracker},
      &FdGetDeletedTracker);
  add("fd_get/service-gone", "the client polls the descriptor after the service was killed",
      {id::cmap_fd_get_returns}, &FdGetServiceGone);
  add("bad-handle", "every function rejects a handle that was never issued",
      {id::cmap_finalize_bad_handle, id::cmap_get_returns, id::undocumented_invalid_handle},
      &CallWithNeverIssuedHandle);
  add("finalized-handle", "every function rejects a finalized handle",
      {id::cmap_finalize_no_more_callbacks, id::cmap_finalize_bad_handle,
       id::undocumented_invalid_handle},
      &CallWithFinalizedHandle);
}

}  // namespace suite
}  // namespace generate
}  // namespace cmapsim
