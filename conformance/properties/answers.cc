// Lets each request meet each error code of the service, a long delay, a signal, errnos and a
// failed allocation. The steps after it show whether it had an effect.
#include <cerrno>

#include "conformance/generate/faults/fault_points.h"
#include "conformance/properties/registry.h"
#include "sim/plan/trace/trace.h"

namespace cmapsim {
inline namespace generate {
namespace suite {
namespace {

constexpr char kKey[] = "test.a";
constexpr size_t kAnswersPerCase = 4;

// It comes last in its case, because an errno may break the connection.
AimedFault PickFinalFault(Script& s) {
  switch (s.plan().seed % 5) {
    case 0:
      return {.kind = DispatchRow::kDelay,
              .fault = Fault{
                  .kind = s.Pick({FaultKind::kServiceReplyDelay, FaultKind::kServiceProcessPause}),
                  .delay_ns = s.OneIn(8) ? kHour
                              : s.live() ? 6 * kSecond
                                         : 90 * kSecond}};
    case 1:
      return HostFails(LibcCall::malloc, ENOMEM);
    case 2:
      return {.kind = DispatchRow::kSignal};
    default:
      return HostFails(LibcCall::kCount, 0);
  }
}

// The same fault several times, which a library that tries again meets at each try.
void InjectRepeatedly(Script& s, AimedFault aim) {
  aim.at_first = true;
  for (int times = s.Pick({2, 3, 5, 5}); times > 0; --times) s.Inject(aim);
}

AimedFault ErrorReply(int32_t code) {
  return {.kind = DispatchRow::kError,
          .fault = Fault{.kind = FaultKind::kServiceReplyError, .number = code}};
}

AimedFault PickRetryableFault(Script& s) {
  if (s.OneIn(4))
    return s.Pick({HostFails(LibcCall::malloc, ENOMEM), AimedFault{.kind = DispatchRow::kSignal}});
  return ErrorReply(
      *ParseCsError(s.OneIn(3) ? s.Pick({"CS_ERR_BUSY", "CS_ERR_INTERRUPT", "CS_ERR_NO_MEMORY"})
                               : "CS_ERR_TRY_AGAIN"));
}

// Calls `request` up to five times, and gives it a function that injects a fault into the step it
// has added last. The plan's seed is the number of the case, and selects the faults.
void RepeatWithErrorReplies(
    Script& s, const std::function<void(const std::function<void()>& inject)>& request) {
  s.Connect();
  s.Add(ContextSet(7));
  const size_t first = s.plan().seed * kAnswersPerCase;
  if (first >= AllAnswers().size() && s.plan().seed % 3 == 0) {
    request([&] { InjectRepeatedly(s, PickRetryableFault(s)); });
  } else {
    for (size_t i = first; i < first + kAnswersPerCase; ++i) {
      request([&] { s.Inject(ErrorReply(AllAnswers()[i % AllAnswers().size()])); });
    }
    request([&] { s.Inject(PickFinalFault(s)); });
  }
  s.Add(ContextGet());
}

Value NewNumber(Script& s) { return Value::Integer(ValueType::kUInt32, 7 * s.NextNumber() + 3); }

// The request is made twice, and the key is read after each time.
template <Step (*kRequest)(Script&)>
void InjectIntoRequestOnTrackedKey(Script& s) {
  RepeatWithErrorReplies(s, [&](const auto& inject) {
    if (s.trackers() == 0) s.TrackAll();
    s.Add(ByPeer(Set(kKey, NewNumber(s))));
    const Step step = kRequest(s);
    s.Add(step);
    inject();
    if (!ChangesKey(step.op)) {
      // Change the value and read it again, because only then does a stale reply show.
      s.Add(ByPeer(Set(kKey, NewNumber(s))));
      s.Add(kRequest(s));
    }
    s.Add(Get(kKey, 64));
    s.Add(step);
    s.Add(Get(kKey, 64));
    s.Add(Dispatch(kDispatchAll));
  });
}

Step SetAny(Script& s) { return Set(kKey, s.AnyValue(2)); }
Step SetTyped(Script& s) { return ByShortcut(SetAny(s)); }
Step GetAny(Script& s) { return Get(kKey, s.OneIn(4) ? std::nullopt : std::optional(8)); }
Step GetNumber(Script& s) {
  const Value value = s.AnyValue(2);
  if (value.type == ValueType::kBinary) return GetTyped(ValueType::kUInt32, kKey);
  s.Add(ByPeer(Set(kKey, value)));
  return GetTyped(value.type, kKey);
}
Step GetString(Script& s) {
  s.Add(ByPeer(Set(kKey, Value::String("text " + std::to_string(s.NextNumber())))));
  return GetTyped(ValueType::kString, kKey);
}
template <Op kOp>
Step StepOnTestKey(Script& /*s*/) {
  return OnKey(kOp, kKey);
}

// The request is repeated in a whole iteration over three keys.
template <Op kOp>
void InjectIntoIteration(Script& s) {
  for (const char* key : {"test.a", "test.b", "test.c"}) s.Add(ByPeer(Set(key, NewNumber(s))));
  RepeatWithErrorReplies(s, [&](const auto& inject) {
    const auto add = [&](const Step& step, bool gets_fault) {
      s.Add(step);
      if (!gets_fault || step.op != kOp) return;
      inject();
      // Finalize the iterator before the retry, because the first call may have succeeded.
      if (kOp == Op::kIterInit) s.Add(IterFinalize(0));
      s.Add(step);
    };
    add(IterInit(0, "test."), true);
    const uint32_t chosen = s.Below(4);
    for (uint32_t i = 0; i < 4; ++i) add(IterNext(0), i == chosen);
    add(IterFinalize(0), true);
  });
}

// A change after each call shows whether the tracker exists.
template <Op kOp>
void InjectIntoTracking(Script& s) {
  int32_t slot = 0;
  RepeatWithErrorReplies(s, [&](const auto& inject) {
    for (const Step& step :
         {TrackAdd(slot, kKey, kTrackAll), TrackDelete(slot), TrackDelete(slot)}) {
      const bool is_first = s.plan().steps.size() < 3 || s.plan().steps.rbegin()[2].op != step.op;
      s.Add(step);
      if (step.op == kOp && is_first) inject();
      s.Add(ByPeer(Set(kKey, NewNumber(s))));
      s.Add(Dispatch(kDispatchAll));
    }
    ++slot;
  });
}

// The read shows which map the connection has.
void InjectIntoChoiceOfMap(Script& s) {
  int32_t slot = 0;
  RepeatWithErrorReplies(s, [&](const auto& inject) {
    s.Add(InitializeMap(kStatsMap, ++slot));
    inject();
    s.Add(Get("stats.ipcs.global.active", 8, slot));
    s.Add(Finalize(slot));
  });
}

// Each connection is refused, late, or hit by an error of the host. The one after it must work.
void InjectIntoConnecting(Script& s) {
  const bool by_map = s.OneIn(3);
  const bool is_busy = s.OneIn(6);
  for (int32_t slot = 1; slot <= (is_busy ? 5 : s.Between(1, 3)); ++slot) {
    s.Add(by_map ? InitializeMap(kIcmap, slot) : Initialize(slot));
    if (!is_busy) {
      s.Inject({.kind = s.Pick({DispatchRow::kError, DispatchRow::kError, DispatchRow::kError,
                                DispatchRow::kSignal, DispatchRow::kDelay})});
    } else if (slot == 1) {
      InjectRepeatedly(s,
                       {.kind = DispatchRow::kError,
                        .fault = Fault{.kind = FaultKind::kServiceAcceptRefuse, .number = EAGAIN}});
    }
    s.Add(Set(kKey, NewNumber(s), slot));
    s.Add(Finalize(slot));
  }
  s.Connect();
  s.Add(Get(kKey, 8));
}

// Calls that may allocate memory.
void InjectIntoAllocatingCalls(Script& s) {
  s.Connect();
  s.Add(ContextSet(1));
  s.Add(ByPeer(Set(kKey, Value::String("text"))));
  s.Repeat(1, s.live() ? 1 : 4, [&] {
    const Step step =
        s.Pick({Get(kKey, 64), GetTyped(ValueType::kString, kKey), TrackAdd(0, kKey, kTrackAll),
                Set(kKey, Value::String("other")), IterInit(0, "test."), Dispatch(kDispatchAll),
                ContextSet(7 + s.NextNumber()), ContextGet(), FdGet()});
    s.Add(step);
    s.Inject(HostFails(LibcCall::malloc, ENOMEM));
    s.Add(ContextGet());
    s.Add(step);
    s.Add(ByPeer(Set(kKey, Value::String(std::to_string(s.NextNumber())))));
  });
}

}  // namespace

void AddAnswerProperties(std::vector<Property>& out) {
  const PropertyAdder add(out, "answers", TargetNeeds::kVirtualClock);
  const auto add_request = [&](std::string_view name, const std::string& function,
                               void (*write)(Script&)) {
    add(name,
        function + " receives a late reply or an error reply, or one of its system calls fails",
        {function + ".returns"}, write);
  };
  add_request("set", "cmap_set", &InjectIntoRequestOnTrackedKey<&SetAny>);
  add_request("set-typed", "cmap_set", &InjectIntoRequestOnTrackedKey<&SetTyped>);
  add_request("get", "cmap_get", &InjectIntoRequestOnTrackedKey<&GetAny>);
  add_request("get-typed", "cmap_get", &InjectIntoRequestOnTrackedKey<&GetNumber>);
  add_request("get-string", "cmap_get", &InjectIntoRequestOnTrackedKey<&GetString>);
  add_request("delete", "cmap_delete", &InjectIntoRequestOnTrackedKey<&StepOnTestKey<Op::kDelete>>);
  add_request("inc", "cmap_inc", &InjectIntoRequestOnTrackedKey<&StepOnTestKey<Op::kInc>>);
  add_request("dec", "cmap_dec", &InjectIntoRequestOnTrackedKey<&StepOnTestKey<Op::kDec>>);
  add_request("iter-init", "cmap_iter_init", &InjectIntoIteration<Op::kIterInit>);
  add_request("iter-next", "cmap_iter_next", &InjectIntoIteration<Op::kIterNext>);
  add_request("iter-finalize", "cmap_iter_finalize", &InjectIntoIteration<Op::kIterFinalize>);
  add_request("track-add", "cmap_track_add", &InjectIntoTracking<Op::kTrackAdd>);
  add_request("track-delete", "cmap_track_delete", &InjectIntoTracking<Op::kTrackDelete>);
  add_request("initialize-map", "cmap_initialize_map", &InjectIntoChoiceOfMap);
  const PropertyAdder add_fault(out, "faults", TargetNeeds::kVirtualClock);
  add_fault("connect", "a failed connection attempt leaks nothing, and the next attempt succeeds",
            {id::cmap_initialize_returns}, &InjectIntoConnecting);
  add_fault("allocations",
            "a call that runs out of memory returns an error, leaks nothing, and can be retried",
            {id::cmap_get_returns}, &InjectIntoAllocatingCalls);
}

}  // namespace suite
}  // namespace generate
}  // namespace cmapsim
