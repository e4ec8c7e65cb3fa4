#include "sim/host/machine/virtual_host.h"

#include <poll.h>

#include <algorithm>
#include <cerrno>
#include <cstdio>
#include <cstdlib>
#include <cstring>
#include <utility>

#include "sim/host/calls/call_watch.h"
#include "sim/host/calls/real_calls.h"
#include "sim/host/idle/idle_calls.h"
#include "sim/host/memory/stack_memory.h"
#include "sim/host/memory/target_memory.h"
#include "sim/host/process/run_summary.h"
#include "sim/injection/forked_children.h"
#include "sim/plan/host_calls.h"
#include "sim/service/cmap/store.h"

namespace cmapsim {
inline namespace host {

VirtualHost::VirtualHost(TraceWriter& trace, SharedState* shared, ClientCode code, FuzzHooks hooks)
    : code_(code),
      fuzz_hooks_(std::move(hooks)),
      trace_(trace),
      shared_(shared),
      injector_(trace),
      time_(*this, *shared),
      lines_(trace, time_),
      delivery_(*this, time_, tasks_, signals_),
      waits_(*this, time_, tasks_, delivery_, lines_),
      service_(time_, lines_, injector_) {
  if (code == ClientCode::kFuzzTarget) time_.FreezeReadingStep();
  descriptors_.BeforeClose([this](int fd, VirtualFile& file) { HoldForPolls(fd, file); });
  g_host = this;
}

VirtualHost::~VirtualHost() { g_host = nullptr; }

void VirtualHost::EnterClient() {
  if (code_ == ClientCode::kLibrary) WatchThisThread(code_);
  // A library that gets a broken reply, or another task's reply, may output old bytes of its stack.
  // Clear the stack, so that these are not bytes that the harness left there.
  if (!plan_->faults.empty() || !plan_->tasks.empty()) ClearNearStack();
  service_.rings().ProtectUnmapped();
  time_.Progress();
  time_.Expect(Now());
  still_at_entry_ = time_.calls().still;
  SetClient(Caller::kClient);
}

void VirtualHost::LeaveClient() {
  EndForkedChild();
  SetClient(Caller::kHarness);
  time_.Expect(Now());
}

void VirtualHost::BeginMachine() {
  has_idle_machine_ = runs_process() && IsThisThreadWatched() && !ForgoesIdleMachine();
  pretended_ = {};
  if (has_idle_machine_) BeginIdleMachine(*this);
}

void VirtualHost::BeginProcess() {
  static const auto& nothing = *new Plan;
  time_.BeginRun(nothing);
  client_random_ = Random(nothing.seed);
  BeginMachine();
  is_in_process_ = has_idle_machine_;
}

void VirtualHost::EndProcess() {
  is_in_process_ = false;
  descriptors_.CloseAll();
}

void VirtualHost::LackResource(const char* resource, int error) const {
  if (fuzz_hooks_.lacks_resource != nullptr) fuzz_hooks_.lacks_resource(resource, error);
  std::fprintf(stderr, "cmapsim: cannot get %s: %s\n", resource, std::strerror(error));
  std::abort();
}

void VirtualHost::OnUncountedCall(bool has_read) {
  constexpr uint64_t kCallsOfATurn = 1000;
  constexpr uint64_t kMostCalls = 4 * kIdleCallsMax;  // a program may probe 65,536 numbers or names
  if (!is_running_) return;
  if (std::exchange(fruitless_at_ns_, Now()) != Now() || has_read) fruitless_calls_ = 0;
  if (++fruitless_calls_ > kMostCalls) End(EndingKind::kLivelock, "calls");
  // The loop may be waiting for another thread.
  if (fruitless_calls_ % kCallsOfATurn == 0) waits_.Yield();
}

void VirtualHost::BeginRun(const Plan& plan, const cmap::KeyTable& keys, TraceLevel level) {
  plan_ = &plan;
  is_running_ = true;
  calls_ = locks_ = fruitless_calls_ = 0;
  shared_->calls.store(0, std::memory_order_relaxed);
  other_steps_.clear();
  lacking_ = {};
  is_bypassed_ = false;
  client_random_ = Random(plan.seed);
  seeded_random_.reset();
  alarm_ = {};
  next_task_ = 1;
  for (const Task& task : plan.tasks) next_task_ = std::max(next_task_, task.task + 1);

  trace_.Reset();
  lines_.SetWanted(level == TraceLevel::kHost);
  injector_.BeginRun(plan);
  time_.BeginRun(plan);
  tasks_.BeginRun();
  signals_.BeginRun();
  waits_.BeginRun(plan);
  processes_.BeginRun();
  service_.BeginRun(plan, keys);
  if (runs_process() && descriptors_.Find(STDIN_FILENO) == nullptr) descriptors_.OpenInput();
  if (!is_in_process_) BeginMachine();
  if (plan.watch_process && code_ == ClientCode::kLibrary) SetUpWatchedSignals(OwnSignals(plan));
}

// Gives the process the signal handlers and the mask that the library must leave unchanged. The
// alarm of `own` is not set, because a library that uses alarms runs in a world.
void VirtualHost::SetUpWatchedSignals(const OwnSignals& own) {
  RestoreSettings();
  for (const int signal : own.handled) signals_.SetAction(signal, own.action);
  tasks_.current().blocked_signals = MaskOf(own.blocked);
}

ProcessState VirtualHost::CaptureProcessState() {
  ProcessState state = {.mask = tasks_.current().blocked_signals,
                        .settings = DigestOfSettings(),
                        .random = seeded_random_.has_value()};
  for (int signal = 1; signal <= kSignalMax; ++signal)
    state.handlers += DigestOfAction(signal, signals_.action(signal));
  descriptors_.ForEach([&](int fd, const VirtualFile& file) {
    state.descriptors +=
        DigestOfDescriptor(fd, descriptors_.ClosesOnExec(fd), file.IsSocket() && !file.nonblocking);
  });
  for (int fd = 0; fd < Descriptors::kFirst; ++fd) {
    if (fd <= STDERR_FILENO || descriptors_.IsOwn(fd))
      state.descriptors += DigestOfRealDescriptor(fd);
  }
  return state;
}

std::optional<MemoryInUse> VirtualHost::LiveMemory() {
  if (TargetArena() == nullptr) return std::nullopt;
  size_t bytes = TargetArena()->live_bytes();
  for (const Mapping& mapping : client_mappings_) bytes += mapping.size;
  return MemoryInUse{"bytes", static_cast<int64_t>(bytes)};
}

void VirtualHost::EndRun() {
  tasks_.EndOthers();
  SetClient(Caller::kHarness);
  for (const Mapping& mapping : client_mappings_) Real().munmap(mapping.begin, mapping.size);
  client_mappings_.clear();
  is_in_process_ ? descriptors_.CloseAllButFiles() : descriptors_.CloseAll();
  service_.EndRun();
  is_running_ = false;
}

EndingKind VirtualHost::Run(const Plan& plan, const cmap::KeyTable& keys, TraceLevel level,
                            const std::function<void()>& client) {
  BeginRun(plan, keys, level);
  if (setjmp(tasks_.first().base) == 0) {
    client();
    // Carries out what the client's last calls caused. For example, the service learns of a closed
    // connection even if no call follows.
    time_.RunDueEvents();
    if (TargetArena() != nullptr) TargetArena()->EndQuarantine();
    WriteEnding(EndingKind::kFinished, {});
  }
  EndRun();
  return ending_;
}

// The interposed call does not return an error, so a library cannot hide a deadlock by retrying.
void VirtualHost::End(EndingKind kind, std::string_view detail) {
  SetClient(Caller::kHarness);
  WriteEnding(kind, detail);
  const bool exits = kind == EndingKind::kExit || kind == EndingKind::kCrash;
  if (exits && fuzz_hooks_.before_exit != nullptr) fuzz_hooks_.before_exit();
  const bool is_stuck =
      kind == EndingKind::kDeadlock || kind == EndingKind::kStall || kind == EndingKind::kLivelock;
  if (is_stuck && fuzz_hooks_.is_stuck != nullptr) fuzz_hooks_.is_stuck(kind);
  tasks_.Leave();
}

void VirtualHost::WriteEnding(EndingKind kind, std::string_view detail) {
  ending_ = kind;
  WriteRunSummary(*this);
  if (code_ == ClientCode::kLibrary && !lacking_.empty())
    trace_.BeginLine(Now(), '|').Word("lacks").Word(lacking_).End();
  if (is_bypassed_) trace_.BeginLine(Now(), '|').Word("bypassed").Word("yes").End();
  trace_.BeginLast(Now(), '=').Word(EndingName(kind));
  if (!detail.empty()) trace_.Word(detail);
  trace_.EndLast();
}

bool VirtualHost::IsSkippedLock(LibcCall call) {
  using enum LibcCall;
  constexpr LibcCall kLocks[] = {pthread_mutex_lock,
                                 pthread_mutex_trylock,
                                 pthread_mutex_timedlock,
                                 pthread_mutex_unlock,
                                 pthread_rwlock_rdlock,
                                 pthread_rwlock_wrlock,
                                 pthread_rwlock_unlock,
                                 pthread_spin_lock,
                                 pthread_cond_signal,
                                 pthread_cond_broadcast,
                                 sem_post,
                                 sem_wait};
  return code_ == ClientCode::kFuzzTarget && std::ranges::count(kLocks, call) > 0 &&
         ++locks_ % kLocksOfACall != 0;
}

// Called when the run has made too many calls or filled the trace. For a short plan, or without
// progress, that is a livelock. A long plan may really have so much work, so it is allowed more
// calls, and then ends as a limit. But a single call of a library never has so much work between
// two callbacks.
void VirtualHost::HandleCallOrTraceLimit() {
  constexpr size_t kStepsOfLongPlan = 500;
  const bool spins_in_call =
      code_ == ClientCode::kLibrary && time_.calls().still > still_at_entry_ + kStillCallsMax / 2;
  if (time_.calls().idle > kIdleCallsMax || plan_->steps.size() < kStepsOfLongPlan ||
      spins_in_call) {
    End(EndingKind::kLivelock, trace_.full() ? "trace-full" : "calls");
  }
  if (trace_.full()) End(EndingKind::kLimit, "trace");
  if (time_.calls().still > 50 * kStillCallsMax) End(EndingKind::kLimit, "calls");
}

void VirtualHost::CallAt(Nanos at_ns, std::function<void()> function) {
  callback_ = std::move(function);
  time_.At(at_ns, TimelineEventKind::kCallback);
}

VirtualHost::Alarm VirtualHost::SetAlarm(Alarm alarm) {
  if (alarm.at_ns != kForever) time_.At(alarm.at_ns, TimelineEventKind::kAlarm);
  return std::exchange(alarm_, alarm);
}

bool VirtualHost::RunEvent(const Scheduler::Entry& event) {
  if (static_cast<TimelineEventKind>(event.kind) == TimelineEventKind::kAlarm) {
    if (alarm_.at_ns > Now()) return false;  // the alarm was cancelled or postponed
    fuzz_hooks_.before_alarm();
    const Nanos interval_ns = alarm_.interval_ns;
    SetAlarm({interval_ns > 0 ? Now() + interval_ns : kForever, interval_ns});
    delivery_.Raise(SIGALRM);
    return true;
  }
  if (static_cast<TimelineEventKind>(event.kind) == TimelineEventKind::kCallback) {
    std::exchange(callback_, nullptr)();
    return true;
  }
  if (static_cast<TimelineEventKind>(event.kind) != TimelineEventKind::kOtherStep)
    return service_.RunEvent(event);
  // A stopped service postpones the steps that it must carry out itself. Steps such as a signal or
  // a kill come from another process, and so happen anyway.
  const Step& step = *other_steps_[static_cast<size_t>(event.a)];
  const bool passes = HappensOutsideClient(step.op) && EffectOf(step.op) != OpEffect::kOfCluster;
  if (!passes && service_.PostponeIfStopped(event)) return false;
  CarryOut(step);
  return true;
}

void VirtualHost::OtherStep(const Step& step) {
  const auto index = static_cast<int64_t>(other_steps_.size());
  other_steps_.push_back(&step);
  time_.At(Now() + step.after_ns.value_or(0), TimelineEventKind::kOtherStep, index);
  time_.RunDueEvents();
}

void VirtualHost::CarryOut(const Step& step) {
  // Count the step as a call, so that the time spent on it is not taken for a hang of the client.
  shared_->calls.fetch_add(1, std::memory_order_relaxed);
  const bool of_map = step.op != Op::kInput && step.op != Op::kSignal && step.op != Op::kService;
  const cmap::CsError result = of_map ? service_.CarryOut(step) : cmap::CsError::kOk;
  TraceWriter& line = trace_.BeginLine(Now(), '@').Int(step.id).Word(OpName(step.op));
  line.Word(CsErrorName(static_cast<int64_t>(result))).End();

  if (step.op == Op::kSignal) delivery_.Raise(step.signal);
  if (step.op != Op::kService) return;
  switch (step.action) {
    case ServiceAction::kKill:
      return service_.Kill();
    case ServiceAction::kStop:
      return service_.Stop();
    case ServiceAction::kContinue:
      return service_.Continue();
    case ServiceAction::kStart:
      return service_.Start();
  }
}

void VirtualHost::Sleep(Nanos duration_ns) {
  time_.Expect(Now() + duration_ns);
  waits_.Sleep(Now() + duration_ns, "sleep");
}

int VirtualHost::Poll(struct pollfd* fds, int count, Nanos timeout_ns) {
  time_.Expect(Now() + std::max<Nanos>(timeout_ns, 0));
  return AwaitDescriptors({fds, static_cast<size_t>(count)}, timeout_ns);
}

// As on Linux, a poll keeps its files open, so closing a descriptor does not wake it. It sees that
// the descriptor is closed only when one of those files, its timeout or a signal has woken it.
int VirtualHost::AwaitDescriptors(std::span<pollfd> fds, Nanos timeout_ns) {
  ClientThread& me = tasks_.current();
  ReleasePolledFiles(me);  // a signal's handler may have left the last poll by longjmp
  int count = 0;
  const auto ready = [&] {
    count = me.polled_files.empty() || IsPollWoken(me, fds) ? descriptors_.Poll(fds) : 0;
    return count > 0;
  };
  const WakeReason woken = waits_.Until(time_.After(timeout_ns), ready, "poll",
                                        OnSignal::kInterrupt, EndedBy::kAnyone, fds);
  if (woken != WakeReason::kReady && !me.polled_files.empty()) count = descriptors_.Poll(fds);
  ReleasePolledFiles(me);
  return woken == WakeReason::kInterrupted && count == 0 ? -EINTR : count;
}

void VirtualHost::HoldForPolls(int fd, VirtualFile& file) {
  for (const auto& task : tasks_.all()) {
    const auto* const fds = task->AwaitedSubject<std::span<pollfd>>();
    if (fds != nullptr && std::ranges::count(*fds, fd, &pollfd::fd) > 0 &&
        task->polled_files.try_emplace(fd, &file).second)
      file.Hold();
  }
}

bool VirtualHost::IsPollWoken(const ClientThread& task, std::span<const pollfd> fds) {
  return std::ranges::any_of(fds, [&](pollfd one) {
    const auto held = task.polled_files.find(one.fd);
    if (held == task.polled_files.end()) return descriptors_.Poll({&one, 1}) > 0;
    return (held->second->AllReadiness() & (one.events | POLLERR | POLLHUP)) != 0;
  });
}

void VirtualHost::ReleasePolledFiles(ClientThread& task) {
  for (const auto& [fd, file] : task.polled_files) descriptors_.Release(*file);
  task.polled_files.clear();
}

bool VirtualHost::StartTask(int32_t number, std::function<void()> body) {
  return tasks_.Find(number) == nullptr && tasks_.Create(number, std::move(body)) != nullptr;
}

bool VirtualHost::JoinTask(int32_t number) {
  ClientThread* const task = tasks_.Find(number);
  if (task == nullptr) return false;
  waits_.Until(
      kForever, [task] { return task->finished; }, "join");
  return true;
}

RestPeriod VirtualHost::RestNeeded() {
  return {injector_.count(LibcCall::pthread_create) > 0 ? kVirtualRest : 0,
          injector_.recovered_ns()};
}

void VirtualHost::InjectFaults(LibcCall call, InjectedFaults& injected) {
  injected = injector_.Take(
      call, Now(), [this](int signal) { return signals_.Ignored(signal, tasks_.current()); });
  time_.JumpRealtime(injected.jump_ns);
  if (injected.signal != 0) delivery_.RaiseHere(injected.signal);
  if (injected.delay_ns <= 0) return;
  time_.Expect(Now() + injected.delay_ns);
  waits_.Sleep(Now() + injected.delay_ns, "delay");
}

int VirtualHost::BeginLibcmapCall(LibraryFunction function, const char* key) {
  if (!injector_.has_libcmap_faults()) return 0;
  const HarnessScope harness;
  const InjectedFaults injected = injector_.TakeLibcmapCall(function, key, Now());
  if (injected.delay_ns > 0) {
    time_.Expect(Now() + injected.delay_ns);
    waits_.Sleep(Now() + injected.delay_ns, "delay");
  }
  if (injected.error != 0) {
    // A loop that retries the call makes no other call. Let other tasks run, and find a livelock.
    shared_->calls.store(++calls_, std::memory_order_relaxed);
    if (++time_.calls().idle > kIdleCallsMax || trace_.full()) HandleCallOrTraceLimit();
    if (tasks_.several()) waits_.TakeTurns(injector_.calls() + 1);
  }
  tasks_.current().raises_in_libcmap = injected.signal;
  return injected.error;
}

void VirtualHost::EndLibcmapCall() {
  ClientThread& me = tasks_.current();
  if (me.raises_in_libcmap == 0) return;
  const HarnessScope harness;
  delivery_.RaiseFor(me, std::exchange(me.raises_in_libcmap, 0));
  OnReturn();
}

}  // namespace host
}  // namespace cmapsim
