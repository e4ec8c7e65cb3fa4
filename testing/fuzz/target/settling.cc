#include "testing/fuzz/target/settling.h"

#include "sim/plan/fairness/fair_faults.h"
#include "testing/fuzz/engine/refusal.h"
#include "testing/fuzz/services/library_calls.h"

namespace cmapsim {
inline namespace fuzz {

void Settling::Prepare(const FuzzTarget& target) {
  if (target.settled == nullptr || thread_) return;
  if (!thread_.emplace().Start()) Refuse("cannot create a thread for `settled`");
  thread_->Prepare(&PrepareThreadForLibraries);
  sem_post(&thread_->turn());
  thread_->AwaitEnd();
}

void Settling::SetHandlers(VirtualHost& host) {
  for (const int signal : {kInterruptingSignal, kRestartingSignal}) {
    struct sigaction action = {};
    action.sa_handler = &HandleFaultSignal;
    action.sa_flags = signal == kRestartingSignal ? SA_RESTART : 0;
    host.signals().SetAction(signal, action);
  }
}

void Settling::EndPlan(RunningInput& input) {
  if (input.target().settled == nullptr) return KillService(input);
  ClientThread& task = input.host().StartThreadOn(*thread_, [this, &input] { Settle(input); });
  task.keeps_turn = true;
  task.blocked_signals = ~uint64_t{0};  // signals must go to the client's threads
}

void Settling::KillService(RunningInput& input) const {
  Step& step = input.AddLaterStep(Op::kService);
  step.action = ServiceAction::kKill;
  input.host().CarryOut(step);
  if (hooks_.after != nullptr) hooks_.after(input);
  // Hang up the event sockets, so that `run` can return. Over sockets the client waits on a
  // datagram socket, for which Linux never reports a hang-up, and that is not the client's defect.
  VirtualService& service = input.host().service();
  for (int i = 0; i < service.connection_count(); ++i) {
    if (ServiceDatagrams* const events = service.connection(i).events) events->HangUp();
  }
}

void Settling::Settle(RunningInput& input) const {
  VirtualHost& host = input.host();
  host.waits().AwaitRest("settled");
  if (input.has_returned()) return;
  input.tested().has_settled = true;
  WatchSystemCallsOrWarn();
  if (hooks_.before != nullptr) hooks_.before();
  SetClient(Caller::kClient);
  input.target().settled();
  SetClient(Caller::kHarness);
  ClientThread& me = host.tasks().current();
  // `settled` often stops the client with raise(3). That signal is pending only for this task and
  // would be lost when the task ends, so resend it to the whole process.
  for (int signal = 1; signal <= kSignalMax; ++signal) {
    if ((me.pending_signals.mask & SignalBit(signal)) != 0) host.delivery().Raise(signal);
  }
  me.pending_signals.mask = 0;
  if (hooks_.after != nullptr) hooks_.after(input);
  me.destructors.clear();  // the thread is reused, so its thread_local objects must survive
}

std::string_view Settling::Advice(RunningInput& input, EndingKind ending) {
  if (ending == EndingKind::kCrash)
    return ". A signal handler or SIG_IGN takes effect only if it is set inside `run`";
  if (ending != EndingKind::kDeadlock && ending != EndingKind::kStall) return {};
  if (!input.later_steps().empty()) {
    return ". cmapsim killed corosync to end the input, but `run` did not return. If the client "
           "keeps running after corosync dies, provide a `settled` function that stops the client";
  }
  if (!input.tested().has_settled || input.has_returned()) return {};
  return ". `settled` was called, but `run` did not return. `settled` runs in a separate thread, "
         "so it must wake the client's event loop";
}

}  // namespace fuzz
}  // namespace cmapsim
