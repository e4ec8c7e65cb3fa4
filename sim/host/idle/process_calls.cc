#include "sim/host/idle/process_calls.h"

#include <algorithm>

#include "sim/host/calls/host_call.h"
#include "sim/host/files/pipe.h"

namespace cmapsim {
inline namespace host {
namespace {

constinit pid_t g_latest_child = 0;

// Whether a wait for this child lets it exit. A thread that starts a child and then waits for it
// expects it to end, like a script. If another thread waits, or one was started after the fork, the
// child is more likely a helper that must keep running.
bool IsExpectedToEnd(VirtualHost& host, const Processes::Other& child) {
  return child.forking_task == host.RunningTask() &&
         child.last_task >= host.tasks().all().back()->number;
}

// Returns what the system call does, or -errno. `ended` gets the child.
pid_t WaitForChild(VirtualHost& host, pid_t wanted, int options, Processes::Other& ended) {
  constexpr Nanos kUntilExit = 10 * kMillisecond;
  Processes& processes = host.processes();
  const auto has_answer = [&] {
    const Processes::Other* const child = processes.FindChild(wanted);
    return child == nullptr || child->status.has_value();
  };
  while (!has_answer()) {
    if ((options & WNOHANG) != 0) return 0;
    const bool ends = IsExpectedToEnd(host, *processes.FindChild(wanted));
    const WakeReason woken = host.waits().Until(ends ? host.Now() + kUntilExit : kForever,
                                                has_answer, "waitpid", OnSignal::kRestart);
    if (woken == WakeReason::kInterrupted) return -EINTR;
    if (!has_answer()) processes.End(*processes.FindChild(wanted), 0);
  }
  const Processes::Other* const child = processes.FindChild(wanted);
  if (child == nullptr) return -ECHILD;
  ended.pid = child->pid;
  ended.status = child->status;
  if ((options & WNOWAIT) == 0) processes.Reap(ended.pid);
  return ended.pid;
}

// Plans have no name for waitpid(2), so it is counted as a kill(2). It must be counted, so that a
// busy loop around it is found as a livelock.
pid_t CountedWait(pid_t wanted, int options, Processes::Other& ended) {
  HostCall call(LibcCall::kill);
  const pid_t result = WaitForChild(call.host, wanted, options, ended);
  if (TraceWriter* const line = call.host.lines().Line("waitpid"))
    line->Int(wanted).Field("result", result).End();
  return static_cast<pid_t>(call.Leave(result));
}

}  // namespace

pid_t ContinueOn(ForkSide side) {
  HostCall call(LibcCall::fork);
  const auto fork = [&] {
    g_latest_child = call.host.processes().Fork(side);
    return g_latest_child;
  };
  return static_cast<pid_t>(call.Return(0, call.RunUnlessFaultInjected(fork)));
}

void PretendExec(VirtualHost& host, pid_t child) {
  Processes::Other* const other = host.processes().FindChild(child);
  if (other == nullptr) return;
  host.descriptors().ForEach([&](int fd, VirtualFile& file) {
    const PipeEnd* const end = file.As<PipeEnd>();
    if (end == nullptr || end->reads() || !host.descriptors().ClosesOnExec(fd)) return;
    const auto held = std::ranges::find(other->pipes, &file);
    if (held == other->pipes.end()) return;
    other->pipes.erase(held);
    host.descriptors().Release(file);
  });
}

const TaskWait* WaitAfterFork(VirtualHost& host) {
  const Processes::Other* const child = host.processes().FindChild(g_latest_child);
  if (child == nullptr || child->status || child->last_task < host.tasks().all().back()->number)
    return nullptr;
  const ClientThread* const task = host.tasks().Find(child->forking_task);
  return task == nullptr || task->finished ? nullptr : task->waiting;
}

bool CanChildWrite(VirtualHost& host, bool only_child) {
  std::vector<VirtualFile*> ends = host.processes().FindChild(g_latest_child)->pipes;
  if (only_child)
    host.descriptors().ForEach([&](int /*fd*/, VirtualFile& file) { std::erase(ends, &file); });
  return std::ranges::any_of(
      ends, [](VirtualFile* file) { return file->IsSocket() || !file->As<PipeEnd>()->reads(); });
}

bool EndChildOfReader(VirtualHost& host) {
  const TaskWait* const wait = WaitAfterFork(host);
  if (wait == nullptr || wait->ended_by != EndedBy::kProgramOrFork ||
      !CanChildWrite(host, /*only_child=*/true))
    return false;
  host.processes().End(*host.processes().FindChild(g_latest_child), 0);
  return true;
}

int Detach(VirtualHost& host, bool goes_to_root, bool silences_streams) {
  if (host.fuzz_hooks().forks(nullptr, ForkSide::kChildAlone) < 0) return -1;
  host.processes().BeginSession();
  if (goes_to_root && chdir("/") != 0) return -1;
  if (!silences_streams) return 0;
  const int null = open("/dev/null", O_RDWR);
  if (null < 0) return -1;
  for (const int stream : {STDIN_FILENO, STDOUT_FILENO, STDERR_FILENO}) dup2(null, stream);
  if (null > STDERR_FILENO) close(null);
  return 0;
}

int Spawn(pid_t* child) {
  const pid_t pid = ContinueOn(ForkSide::kParent);
  if (pid > 0 && child != nullptr) *child = pid;
  return pid < 0 ? errno : 0;
}

int FailCommand(VirtualHost& host) {
  host.pretended().Note(Pretence::kFailedCommand);
  return FailWithErrno(ENOSYS);
}

int QueueSignal(VirtualHost& host, pid_t process, int signal, sigval value) {
  if (process == host.processes().own() && value.sival_ptr != nullptr)
    host.NeedWorld("sigqueue that sends a value to the calling process");
  return process > 0 ? kill(process, signal) : FailWithErrno(ESRCH);
}

pid_t AwaitChild(pid_t wanted, int* status, int options, rusage* usage) {
  Processes::Other ended;
  const pid_t result = CountedWait(wanted, options, ended);
  if (result > 0 && status != nullptr) *status = *ended.status;
  if (result > 0 && usage != nullptr) *usage = {};
  return result;
}

int AwaitChild(idtype_t type, id_t id, siginfo_t* info, int options) {
  if (type != P_ALL && type != P_PID && type != P_PGID) return FailWithErrno(EINVAL);
  const auto pid = static_cast<pid_t>(id);
  Processes::Other ended;
  const pid_t result = CountedWait(type == P_ALL ? -1 : type == P_PID ? pid : -pid, options, ended);
  if (result >= 0 && info != nullptr) *info = result > 0 ? Processes::InfoOf(ended) : siginfo_t{};
  return result < 0 ? -1 : 0;
}

}  // namespace host
}  // namespace cmapsim
