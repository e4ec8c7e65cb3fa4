#include "sim/host/machine/virtual_host.h"

#include <poll.h>

#include <algorithm>
#include <cerrno>

#include "sim/cmap/store.h"
#include "sim/host/calls/real_calls.h"
#include "sim/host/calls/socket_calls.h"
#include "sim/host/files/folder_tree.h"
#include "sim/host/machine/forked_children.h"
#include "sim/host/memory/stack_memory.h"
#include "sim/host/process/run_summary.h"
#include "sim/host/service/virtual_service.h"
#include "sim/plan/host_calls.h"

namespace cmapsim::inline host {

VirtualHost::VirtualHost(TraceWriter& trace, SharedState* shared)
    : trace_(trace),
      call_starts_(LibcCallNames().begin(), LibcCallNames().end()),
      shared_(shared),
      injector_(trace),
      outside_(descriptors_, shared),
      service_(std::make_unique<VirtualService>(*this)),
      folders_(std::make_unique<FolderTree>(clock_, descriptors_, tasks_, *service_)) {
  descriptors_.Reserve();
  tasks_.OnFinish([this](ClientThread& me) -> ClientThread& { return FinishTask(me); });
  g_current_host = this;
}

VirtualHost::~VirtualHost() { g_current_host = nullptr; }

void VirtualHost::EnterClient() {
  // A library that gets a broken reply, or another task's reply, may output old bytes of its stack.
  // They must not be bytes that the harness left there.
  if (!plan_->faults.empty() || !plan_->tasks.empty()) ForgetNearStack();
  if (!to_protect_.empty()) {
    for (RingBlock* block : to_protect_) block->Protect();
    to_protect_.clear();
  }
  Progress();
  last_event_ns_ = clock_.now_ns;
  SetClient(Caller::kVirtual);
}

void VirtualHost::LeaveClient() {
  EndForkedChild();
  SetClient(Caller::kNone);
  last_event_ns_ = clock_.now_ns;
}

void VirtualHost::BeginRun(const Plan& plan, const cmap::KeyTable& keys, TraceLevel level) {
  plan_ = &plan;
  level_ = level;
  clock_.now_ns = last_event_ns_ = 0;
  calls_ = idle_calls_ = still_calls_ = 0;
  horizon_ns_ = plan.horizon_ns > 0 ? plan.horizon_ns : kDefaultHorizon;
  reading_ns_ = plan.clock_reading_ns.value_or(0);
  worked_ns_ = owed_ns_ = 0;
  calls_of_turn_ = untraced_calls_ = 0;
  outputs_ = cmapsim_outputs;
  scheduler_.Clear();
  other_steps_.clear();
  client_random_ = Random(plan.seed);
  clock_.realtime_start_ns = kRealtimeStart;
  injector_.Begin(plan);
  tasks_.Begin();
  turns_.Begin(plan);
  signals_.Begin();
  keys_.clear();
  parked_ = nullptr;
  outside_.Begin(program_ != nullptr);
  posix_timers_.clear();
  if (program_ != nullptr) file_times_.Begin(kRealtimeStart);
  alarm_ = 0;
  timers_.Begin();
  alarm_ns_ = alarm_interval_ns_ = 0;
  next_task_ = 1;
  for (const Task& task : plan.tasks) next_task_ = std::max(next_task_, task.task + 1);
  shared_->calls.store(0, std::memory_order_relaxed);
  shared_->now_ns.store(0, std::memory_order_relaxed);
  trace_.Reset();
  service_->Begin(keys);
}

void VirtualHost::ChangePlan() {
  injector_.ReplaceFaults();
  horizon_ns_ = plan_->horizon_ns > 0 ? plan_->horizon_ns : kDefaultHorizon;
}

void VirtualHost::EndRun() {
  tasks_.EndOthers();
  to_protect_.clear();
  SetClient(Caller::kNone);
  ReleaseClientMappings();
  descriptors_.CloseAll();
  folders_->Begin();
  service_->EndRun();
}

EndingKind VirtualHost::Run(const Plan& plan, const cmap::KeyTable& keys, TraceLevel level,
                            const std::function<void()>& client) {
  BeginRun(plan, keys, level);
  if (setjmp(tasks_.first().base) == 0) {
    client();
    // Carries out what the client's last calls caused. For example, the service learns of a closed
    // connection even if no call follows.
    HappenDue();
    WriteEnding(EndingKind::kFinished, {});
  }
  EndRun();
  return ending_;
}

// Client code is left, and gets no errno: so a library cannot hide a deadlock by trying again.
void VirtualHost::End(EndingKind kind, std::string_view detail) {
  SetClient(Caller::kNone);
  WriteEnding(kind, detail);
  if (program_ != nullptr) program_->Leave();
  tasks_.Leave();
}

void VirtualHost::WriteEnding(EndingKind kind, std::string_view detail) {
  ending_ = kind;
  WriteRunSummary(*this);
  trace_.BeginLast(clock_.now_ns, '=').Word(EndingName(kind));
  if (!detail.empty()) trace_.Word(detail);
  trace_.EndLast();
}

void VirtualHost::ListCall(LibcCall call) {
  if (TraceWriter* const line = Line("nth")) {
    line->Field(LibcCallName(call), injector_.count(call) + 1).End();
  }
}

void VirtualHost::OnCall() {
  shared_->calls.store(++calls_, std::memory_order_relaxed);
  if (program_ != nullptr) {
    if (trace_.full()) End(EndingKind::kLimit, "trace");
  } else if (++idle_calls_ > kIdleCallsMax || ++still_calls_ > kStillCallsMax || trace_.full()) {
    // Only calls without end take a short plan so far. A long one may have so much work.
    constexpr size_t kStepsOfLongPlan = 500;
    if (idle_calls_ > kIdleCallsMax || plan_->steps.size() < kStepsOfLongPlan) {
      End(EndingKind::kLivelock, trace_.full() ? "trace-full" : "calls");
    }
    if (trace_.full()) End(EndingKind::kLimit, "trace");
    if (still_calls_ > 50 * kStillCallsMax) End(EndingKind::kLimit, "calls");
  }
  if (service_->has_queued()) service_->FlushQueues();
  if (scheduler_.NextTime().value_or(kForever) <= clock_.now_ns) HappenDue();
  // A task that never waits must also notice real processes and descriptors, give them time, and
  // let other tasks run.
  constexpr uint64_t kIdleCallsOfALook = 1000;
  constexpr Nanos kTimeForReal = 50 * kMillisecond;
  if (!outside_.Concerns() || idle_calls_ % kIdleCallsOfALook != kIdleCallsOfALook / 2) return;
  const bool patient = idle_calls_ > 10 * kIdleCallsOfALook;
  if (AwaitOutside(clock_.now_ns + (patient ? kTimeForReal : 0))) Yield();
}

// Whether the event also happens while the service is stopped, because another process causes it.
bool VirtualHost::PassesService(const Scheduler::Entry& entry) const {
  if (ClientTimers::Has(entry)) return true;
  if (entry.kind != static_cast<uint32_t>(Due::kOtherStep)) return false;
  const Op op = other_steps_[static_cast<size_t>(entry.a)]->op;
  return IsOfOthers(op) && EffectOf(op) != OpEffect::kOfCluster;
}

void VirtualHost::HappenDue() {
  while (const auto entry = scheduler_.PopDue(clock_.now_ns)) {
    if (!PassesService(*entry) && service_->KeepWhileStopped(*entry)) continue;
    if (ClientTimers::Has(*entry)) {
      timers_.NoteRung();
      Happen(*entry);
    } else {
      Happen(*entry);
      last_event_ns_ = std::max(last_event_ns_, clock_.now_ns);
    }
    Progress();
  }
}

void VirtualHost::Happen(const Scheduler::Entry& entry) {
  const int connection = static_cast<int>(entry.a);
  switch (static_cast<Due>(entry.kind)) {
    case Due::kServiceReadable:
      return service_->Readable(connection);
    case Due::kAccept:
      return service_->Accept(connection);
    case Due::kDelayed:
      return service_->SendDelayed(connection);
    case Due::kServiceStart:
      return service_->Start();
    case Due::kServiceContinue:
      return service_->ContinueProcess(entry.a);
    case Due::kStats:
      return service_->UpdateStats(entry.a);
    case Due::kSyncEnd:
      return service_->EndSync();
    case Due::kAlarm:
      return RingAlarm();
    case Due::kTimer:
      return RingTimer(static_cast<int>(entry.a));
    case Due::kPosixTimer:
      return RingPosixTimer(static_cast<int>(entry.a));
    case Due::kOtherStep:
      return CarryOut(*other_steps_[static_cast<size_t>(entry.a)]);
  }
}

void VirtualHost::OtherStep(const Step& step) {
  const auto index = static_cast<int64_t>(other_steps_.size());
  other_steps_.push_back(&step);
  scheduler_.At(clock_.now_ns + step.after_ns.value_or(0), static_cast<uint32_t>(Due::kOtherStep),
                index);
  HappenDue();
}

void VirtualHost::CarryOut(const Step& step) {
  // The work for steps of others is no hang of the client. Unlike timers, they come to an end.
  if (program_ == nullptr) shared_->calls.fetch_add(1, std::memory_order_relaxed);
  if (step.op == Op::kInput) {
    if (program_ != nullptr) program_->Input(step.value->bytes);
    trace_.Begin(clock_.now_ns, '@').Int(step.id).Word(OpName(step.op)).Word("CS_OK").End();
    return;
  }
  if (step.op == Op::kSignal) {
    trace_.Begin(clock_.now_ns, '@').Int(step.id).Word(OpName(step.op)).Word("CS_OK").End();
    return Raise(step.signal);
  }
  if (step.op != Op::kService) {
    const cmap::CsError result = service_->CarryOut(step);
    trace_.Begin(clock_.now_ns, '@')
        .Int(step.id)
        .Word(OpName(step.op))
        .Word(CsErrorName(static_cast<int64_t>(result)))
        .End();
    return;
  }
  trace_.Begin(clock_.now_ns, '@').Int(step.id).Word(OpName(step.op)).Word("CS_OK").End();
  switch (step.action) {
    case ServiceAction::kKill:
      return service_->Kill();
    case ServiceAction::kStop:
      return service_->Stop();
    case ServiceAction::kContinue:
      return service_->Continue();
    case ServiceAction::kStart:
      return service_->Start();
  }
}

void VirtualHost::Sleep(Nanos duration_ns) {
  const Nanos until_ns = clock_.now_ns + duration_ns;
  last_event_ns_ = until_ns;  // the plan asks for it: no stall
  WaitUntil(
      until_ns, [] { return false; }, "sleep");
}

int VirtualHost::Poll(struct pollfd* fds, int count, Nanos timeout_ns) {
  last_event_ns_ = clock_.now_ns + (timeout_ns < 0 ? 0 : timeout_ns);
  return PollDescriptors(*this, {fds, static_cast<size_t>(count)},
                         timeout_ns < 0 ? kForever : clock_.now_ns + timeout_ns);
}

void VirtualHost::ReleaseClientMappings() {
  for (const Mapping& mapping : client_mappings_) Real().munmap(mapping.begin, mapping.size);
  client_mappings_.clear();
}

void VirtualHost::Take(LibcCall call, Struck& struck) {
  struck = injector_.Take(call, clock_.now_ns);
  clock_.realtime_start_ns += struck.jump_ns;
  if (struck.signal != 0) RaiseHere(struck.signal);
  if (struck.delay_ns > 0) {
    last_event_ns_ = clock_.now_ns + struck.delay_ns;  // the plan asks for it: no stall
    WaitUntil(
        clock_.now_ns + struck.delay_ns, [] { return false; }, "delay");
  }
}

}  // namespace cmapsim::host
