// Follows a call that a fault has hit, and later calls of its connection (judge/contract.h).
#include "conformance/judge/sequential/rules.h"

namespace cmapsim {
inline namespace judge {
namespace {

constexpr std::string_view kLibraryError = "CS_ERR_LIBRARY";

// A library may connect again by itself. It has done so if it hides the loss from the call.
void FollowConnectionLoss(RunState& state, Call& call, Excuse excuse) {
  const bool closed = call.hits().Has(FaultMeaning::kCuts);
  if (!closed && !call.hits().Has(FaultMeaning::kRestarts)) return;
  if (!AsksService(call.step->op)) return;
  const bool recovered = call.result != kLibraryError && excuse == Excuse::kNone;
  // After a failed system call the reply may be stale, so it does not prove that the service is up.
  const bool had_failed_call = call.connection != nullptr && call.connection->had_failed_call;
  if (recovered && !closed && !had_failed_call) state.service.NoteAnswer();
  call.surely_dead = !recovered || state.service.SurelyDead();
  call.died = call.died && !recovered;
  if (call.connection == nullptr) return;
  state.Break(*call.connection);
  state.iterators.MarkPositionsUncertain(call.connection);
  if (recovered) call.connection->epoch = state.service.epoch();
}

void AssumeEffect(RunState& state, const Call& call) {
  const Step& step = *call.step;
  if (call.connection == nullptr) return;
  const OpEffect effect = EffectOf(step.op);
  if (effect == OpEffect::kTracks || effect == OpEffect::kUntracks)
    return MarkTrackerUncertain(state, call);
  if (effect == OpEffect::kIterates) return MarkIteratorUncertain(state, call);
  if (!ChangesKey(step.op) || LacksArgument(step) || !call.connection->modelled) return;
  if (state.service.SurelyDead() || HasToFail(state.map.RefusalOf(step))) return;
  if (state.assumed.Choose(2) == 0) return;
  // A stopped service makes the change only when it continues, so mark the key as doubtful.
  if (state.service.PerhapsStopped()) state.map.Doubt(*step.key);
  state.Change(step, call.outputs->at_ns);
}

// Tells whether the call is the first to show that its connection has failed for good.
bool ShowsBrokenConnection(const Call& call) {
  return call.result == kLibraryError && call.connection != nullptr &&
         call.connection->had_failed_call && NeedsService(call.step->op) && !call.surely_dead &&
         !call.died;
}

}  // namespace

bool JudgedByFault(RunState& state, Call& call) {
  const Op op = call.step->op;
  const Excuse excuse = ExcuseFor(call.hits(), call.result);
  FollowConnectionLoss(state, call, excuse);
  const bool fails = excuse == Excuse::kNone && ShowsBrokenConnection(call);
  if (call.connection != nullptr && call.hits().HasErrno()) call.connection->had_failed_call = true;
  if (fails) {
    AssumeEffect(state, call);
    state.Break(*call.connection);
    call.surely_dead = true;
  }
  if (excuse == Excuse::kNone) return false;
  // No fault excuses a second callback in a dispatch ONE_NONBLOCKING.
  if (op == Op::kDispatch && call.step->mode == kDispatchOneNonblocking && call.callbacks > 1) {
    return false;
  }
  JudgeExcused(call, *call.operation, excuse);
  if (MakesConnection(op) || op == Op::kFinalize) MarkHandleUnknown(state, call.step->connection);
  if (op == Op::kDispatch && call.connection != nullptr)
    state.delivery.DoubtStaleEvents(*call.connection);
  if (excuse != Excuse::kNoEffect) AssumeEffect(state, call);
  return true;
}

}  // namespace judge
}  // namespace cmapsim
