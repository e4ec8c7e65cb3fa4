#include "sim/injection/counted/world_client.h"

#include <linux/futex.h>
#include <sys/syscall.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <climits>
#include <map>
#include <utility>

#include "sim/injection/call_lines.h"
#include "sim/injection/counted/live_client.h"
#include "sim/injection/counted/real_calls.h"
#include "sim/injection/turns.h"
#include "sim/world/kernel/shared/memory.h"
#include "sim/world/kernel/shared/record.h"

uint64_t cmapsim_outputs = 0;

namespace cmapsim {
inline namespace injection {
namespace {

// Calls whose result is a descriptor that the virtual host would have made.
bool ReturnsNewDescriptor(LibcCall call) {
  using enum LibcCall;
  constexpr LibcCall kOpening[] = {socket,         accept,   open,         dup,          eventfd,
                                   timerfd_create, signalfd, epoll_create, epoll_create1};
  return std::ranges::count(kOpening, call) != 0;
}

bool PreparesChild(LibcCall call) {
  using enum LibcCall;
  constexpr LibcCall kPreparing[] = {pipe, pipe2, socketpair, fork, posix_spawn};
  return std::ranges::count(kPreparing, call) != 0;
}

// The events that epolls wait for. The key is the epoll's descriptor and the watched descriptor.
auto& EpollInterests() {
  static auto* const watched = new std::map<std::pair<int, int>, struct epoll_event>;
  return *watched;
}

// Asks Linux, because closing a descriptor removes it from an epoll without a call of epoll_ctl.
bool IsStillWatched(int epoll, int fd) {
  struct epoll_event none = {};
  const int error = errno;
  const bool is_added = Real().epoll_ctl(epoll, EPOLL_CTL_ADD, fd, &none) == 0;
  const bool is_watched = !is_added && errno == EEXIST;
  if (is_added) Real().epoll_ctl(epoll, EPOLL_CTL_DEL, fd, nullptr);
  errno = error;
  return is_watched;
}

Turns& OwnTurns() {
  static auto* const turns = new Turns;
  return *turns;
}

void SwitchTo(const Thread& next, int64_t at) {
  // The first switches are traced even without the host level, because the notes on a program's
  // plan need them.
  static int64_t switches = 0;
  if (g_world_client->traces || (!TheAdopted().expected && ++switches <= kMaxSteps)) {
    TraceSwitch(&WorldLine('|').Word("switch"), RunningThread().task, next.task, at);
  }
  CallKernel(kSwitch, &next - UsedThreads().data());
}

// Gives the turn to the thread that the plan's schedule chooses.
void TakeTurns() {
  if (t_ignores_schedule) return;
  const auto turn = OwnTurns().Before(g_world_client->calls);
  if (!turn) return;
  const Thread& me = RunningThread();
  const auto is_candidate = [&](const Thread& thread) {
    const bool woken = thread.needs_poll || thread.deadline <= TheClock().now;
    const bool can_run = thread.state == State::kReady || (thread.state == State::kWaits && woken);
    return can_run && thread.pid == me.pid && (turn->task < 0 || thread.task == turn->task);
  };
  // This must not allocate, because signal handlers make counted calls too.
  const auto count = static_cast<uint64_t>(std::ranges::count_if(UsedThreads(), is_candidate));
  if (count == 0) return;
  uint64_t skipped = turn->random_number % count;
  for (const Thread& thread : UsedThreads()) {
    if (is_candidate(thread) && skipped-- == 0) return SwitchTo(thread, g_world_client->calls);
  }
}

// Ends the current interposed call. It notes the faults that the service has injected meanwhile,
// and raises the signal of a fault if no wait in the call has done so.
void EndCall() {
  Thread& me = RunningThread();
  me.libc_call = 0;
  const WorldClient& client = *g_world_client;
  if (client.around_call != nullptr) client.around_call();
  if (TheProgram().unnoted_injections > 0 && client.note_injections != nullptr &&
      client.program.is_client && me.of_program) {
    const HarnessScope harness;
    const int error = errno;
    client.note_injections();
    errno = error;
  }
  const int signal = std::exchange(me.raises, 0);
  if (signal == 0) return;
  const int before = errno;
  RaiseReally(signal);
  errno = before;
}

bool IsCalledByCoverageRuntime() {
  return g_coverage_runtime_calls != nullptr && g_coverage_runtime_calls();
}

// Begins a line of the host level. Null: the trace leaves it out.
TraceWriter* HostLine() {
  const Thread& me = RunningThread();
  if (!g_world_client->traces || !me.of_program || me.work.idle > kMostIdleCalls) return nullptr;
  if (IsCalledByCoverageRuntime()) return nullptr;
  TraceWriter& line = WorldLine('|');
  return IsMainProcessOfProgram() ? &line
                                  : &line.Word("in").Word(g_world_client->program.name.data());
}

void ChargeCall() {
  Thread& me = RunningThread();
  if (!me.of_program) return;
  if (std::exchange(g_world_client->outputs, cmapsim_outputs) != cmapsim_outputs)
    me.work.NoteData();
  me.work.AddCall(TheProgram().call_cost);
  if (me.work.of_turn >= kCallsOfATurn) CallKernel(kEndTurn);
}

void CountWork(LibcCall call) {
  WorldClient& client = *g_world_client;
  Thread& me = RunningThread();
  ChargeCall();
  if (me.work.idle > kMostIdleCalls) ++TheProgram().untraced;
  if (client.last_task > 0 && IsMainProcessOfProgram() && OwnTurns().armed()) TakeTurns();
  if (client.trace.full() && !TheStops().request.only_counts_lines) CallKernel(kTraceIsFull);
  ++client.shared.calls;
  me.libc_call = static_cast<int>(call) + 1;
}

// Adds to `all` the faults that this injector has for the call that `counts` has counted last.
void Inject(Injector& injector, const CallCounts& counts, LibcCall call, InjectedFaults& all) {
  if (!injector.armed(call)) return;
  injector.SetCounts(counts);
  const InjectedFaults injected = injector.Take(call, SyncTraceAndGetTime(), &IsIgnoredByLinux);
  if (all.error == 0) all.error = injected.error;
  if (injected.most >= 0) {
    all.most = injected.most;
    all.short_of = injected.short_of;
    all.short_index = injected.short_index;
    all.short_occurrence = injected.short_occurrence;
  }
  all.end = all.end || injected.end;
  if (injected.ready) all.revents = injected.revents;
  all.ready = all.ready || injected.ready;
  all.delay_ns += injected.delay_ns;
  TheClock().jumped += injected.jump_ns;
  if (injected.signal != 0) all.signal = injected.signal;
}

void LoadAddedFaults(WorldClient& client) {
  client.faults_size = TheScenario().faults_size;
  client.plan.faults = FaultsOf(TheMemory()).faults;
  client.of_first.BeginAddedFaults();
  client.of_program.BeginAddedFaults();
}

void CallFutex(pthread_spinlock_t* lock, int operation, int value) {
  const HarnessScope harness;
  const int error = errno;
  syscall(SYS_futex, lock, operation, value, nullptr);
  errno = error;
}

struct ThreadStart {
  void* (*start)(void*);
  void* argument;
};

void* RunThread(void* given) {
  const ThreadStart start = *static_cast<ThreadStart*>(given);
  delete static_cast<ThreadStart*>(given);
  SetClient(Caller::kClient);
  return start.start(start.argument);
}

}  // namespace

bool IsMainProcessOfProgram() { return RunningThread().process == TheInit().program; }

UntimedCalls::UntimedCalls() {
  if (g_world_client == nullptr) return;
  work_ = RunningThread().work;
  calls_ = TheScheduler().calls;
  keeps_turn_ = std::exchange(RunningThread().keeps_turn, true);
}

UntimedCalls::~UntimedCalls() {
  if (g_world_client == nullptr) return;
  RunningThread().work = work_;
  TheScheduler().calls = calls_;
  RunningThread().keeps_turn = keeps_turn_;
}

void SetCounted(int fd) {
  auto& all = g_world_client->counted_fds;
  if (fd < 0 || static_cast<size_t>(fd) >= all.size()) return;
  if (!IsCounted(fd) && IsMainProcessOfProgram()) ++TheProgram().open_fds;
  all[static_cast<size_t>(fd)] = true;
}

void SetUncounted(int fd) {
  if (!IsCounted(fd)) return;
  if (IsMainProcessOfProgram()) --TheProgram().open_fds;
  g_world_client->counted_fds[static_cast<size_t>(fd)] = false;
}

TraceWriter& WorldLine(char mark) {
  OfferStop(StopReason::kLine);
  TraceWriter& trace = g_world_client->trace;
  const Nanos now = TheClock().now - TheInit().program_start;
  trace.Follow();
  const auto untraced = static_cast<int64_t>(std::exchange(TheProgram().untraced, 0));
  if (untraced > 0) trace.BeginLine(now, '|').Word("untraced").Field("calls", untraced).End();
  return trace.BeginLine(now, mark);
}

TraceWriter* WorldLine(LibcCall call) {
  EndCall();
  TraceWriter* const line = HostLine();
  return line == nullptr ? nullptr : &line->Word(LibcCallName(call));
}

int32_t WorldTask() {
  return IsMainProcessOfProgram() ? RunningThread().task : RunningThread().number;
}

void AwaitUnlock(pthread_spinlock_t* lock) {
  int& spinners = TheProgram().spinners;
  ++spinners;
  CallFutex(lock, FUTEX_WAIT, *lock);
  --spinners;
}

void WakeSpinLockWaiters(pthread_spinlock_t* lock) {
  if (TheProgram().spinners > 0) CallFutex(lock, FUTEX_WAKE, INT_MAX);
}

void ChargeUncountedCall() {
  if (InWorld()) ChargeCall();
}

InjectedFaults CountInWorld(LibcCall call) {
  if (IsCalledByCoverageRuntime()) return {};
  WorldClient& client = *g_world_client;
  if (client.before_child != nullptr && PreparesChild(call))
    std::exchange(client.before_child, nullptr)();
  ProgramState& state = TheProgram();
  const auto index = static_cast<size_t>(call);
  const bool first = IsMainProcessOfProgram();
  const int before = errno;
  // End the previous call now, because a call that wrote no trace line has not been ended yet.
  if (!Allocates(call)) EndCall();
  SetClient(Caller::kHarness);
  ++client.calls;
  // Allocations take no time and switch no thread, because they are very frequent and never wait.
  if (!Allocates(call)) CountWork(call);
  ++client.program.counts[index];
  if (first) ++state.counts[index];
  if (call == LibcCall::connect) client.program.is_client = true;
  if (client.note_place != nullptr) client.note_place(call);
  if (TraceWriter* const line = client.lists_calls && !Allocates(call) ? HostLine() : nullptr) {
    const CallCounts& counts = first ? state.counts : client.program.counts;
    line->Word("nth").Field(LibcCallName(call), counts[index]).End();
  }
  if (client.faults_size != TheScenario().faults_size) LoadAddedFaults(client);
  InjectedFaults injected;
  if (first) Inject(client.of_first, state.counts, call, injected);
  Inject(client.of_program, client.program.counts, call, injected);
  if (injected.delay_ns > 0) SleepUninterrupted(injected.delay_ns);
  const int signal = std::exchange(injected.signal, 0);
  if (!Allocates(call)) RunningThread().raises = signal;
  SetClient(Caller::kClient);
  // An allocation writes no line, so EndCall does not follow it, and its signal is raised here.
  if (Allocates(call) && signal != 0) RaiseReally(signal);
  errno = before;
  return injected;
}

Nanos SyncTraceAndGetTime() {
  g_world_client->trace.Follow();
  return TheClock().now - TheInit().program_start;
}

bool InjectsInClient(FaultKind kind) {
  const HarnessScope harness;
  WorldClient& client = *g_world_client;
  if (client.faults_size != TheScenario().faults_size) LoadAddedFaults(client);
  const int64_t nth = ++TheProgram().points[static_cast<size_t>(kind)];
  return client.of_program.Inject(kind, nth, SyncTraceAndGetTime()) != nullptr;
}

int BeginLibcmapCall(LibraryFunction function, const char* key) {
  const HarnessScope harness;
  const int before = errno;
  WorldClient& client = *g_world_client;
  if (client.faults_size != TheScenario().faults_size) LoadAddedFaults(client);
  if (!client.of_program.has_libcmap_faults()) return 0;
  const InjectedFaults injected =
      client.of_program.TakeLibcmapCall(function, key, SyncTraceAndGetTime());
  if (injected.delay_ns > 0) SleepUninterrupted(injected.delay_ns);
  if (injected.error != 0) {
    // A loop that retries the call makes no other call. Let time pass and other threads run.
    ChargeCall();
    if (client.trace.full() && !TheStops().request.only_counts_lines) CallKernel(kTraceIsFull);
  }
  RunningThread().raises_in_libcmap = injected.signal;
  errno = before;
  return injected.error;
}

void EndLibcmapCall() {
  const int signal = std::exchange(RunningThread().raises_in_libcmap, 0);
  if (signal == 0) return;
  const int before = errno;
  RaiseReally(signal);
  errno = before;
}

void NoteRealCall(LibcCall call, const char* path, int64_t result) {
  if (result >= 0 && ReturnsNewDescriptor(call)) SetCounted(static_cast<int>(result));
  if (TraceWriter* const line = WorldLine(call)) line->Word(path).Field("result", result).End();
}

void NoteRealCall(LibcCall call, const int64_t* argument, int64_t result) {
  if (call == LibcCall::fork && result == 0) {
    ++g_world_client->program.processes;
    return;
  }
  if (result >= 0 && ReturnsNewDescriptor(call)) SetCounted(static_cast<int>(result));
  if (call == LibcCall::send) g_world_client->last_send_was_refused = result == -EAGAIN;
  // Leave the line of mmap to descriptors.cc, because its result, an address, must not be traced.
  TraceWriter* const line = call == LibcCall::mmap ? nullptr : WorldLine(call);
  if (line == nullptr) return;
  if (argument != nullptr) line->Int(*argument);
  line->Field("result", result).End();
}

void NoteMapping(const void* address, size_t size, bool is_there, bool has_file) {
  if (!TheAdopted().expected) return;
  SetClient(Caller::kHarness);
  auto& mappings = g_world_client->mappings;
  const auto begin = reinterpret_cast<uintptr_t>(address);
  constexpr size_t kPage = 4096;
  size = (size + kPage - 1) & ~(kPage - 1);
  const auto is_inside = [&](const auto& one) {
    return one.first <= begin && begin + size <= one.first + one.second.size;
  };
  const auto is_covered = [&](const auto& one) {
    return begin <= one.first && one.first + one.second.size <= begin + size;
  };
  if (!is_there) {
    std::erase_if(mappings, is_covered);
  } else if (const auto outer = std::ranges::find_if(mappings, is_inside);
             outer != mappings.end()) {
    outer->second.has_file |= has_file;
  } else {
    mappings[begin] = {size, has_file};
  }
  SetClient(Caller::kClient);
}

void RecordEpollInterest(int epoll, int operation, int fd, const struct epoll_event* event) {
  SetClient(Caller::kHarness);
  if (operation == EPOLL_CTL_DEL) {
    EpollInterests().erase({epoll, fd});
  } else if (event != nullptr) {
    EpollInterests()[{epoll, fd}] = *event;
  }
  SetClient(Caller::kClient);
}

int ReportAllReadyInEpoll(int epoll, struct epoll_event* events, int most, short revents) {
  int count = 0;
  for (const auto& [fds, event] : EpollInterests()) {
    if (fds.first != epoll || count == most || !IsStillWatched(epoll, fds.second)) continue;
    events[count++] = {static_cast<uint16_t>(revents), event.data};
  }
  return count;
}

void ScheduleTurns(const Plan& plan) { OwnTurns().BeginRun(plan); }

void SetPairCounted(const int* fds) {
  SetCounted(fds[0]);
  SetCounted(fds[1]);
}

int StartInWorld(pthread_t* thread, const pthread_attr_t* attributes, void* (*start)(void*),
                 void* argument, decltype(&pthread_create) create) {
  SetClient(Caller::kHarness);
  if (create == nullptr) create = Real().pthread_create;
  auto* const given = new ThreadStart{start, argument};
  Thread& me = RunningThread();
  me.keeps_turn = true;  // until the new thread has its number
  const int error = create(thread, attributes, &RunThread, given);
  me.keeps_turn = false;
  if (error != 0) delete given;
  for (Thread& each : UsedThreads()) {
    if (error != 0 || each.state == State::kFree || each.number != TheProcesses().last_number)
      continue;
    each.task = ++g_world_client->last_task;
    if (IsMainProcessOfProgram() && OwnTurns().RunsAtCreation(each.task))
      SwitchTo(each, Switch::kAtCreation);
    break;
  }
  SetClient(Caller::kClient);
  return error;
}

}  // namespace injection
}  // namespace cmapsim
