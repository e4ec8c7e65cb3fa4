#include "sim/host/idle/processes.h"

#include <sys/wait.h>

#include <algorithm>
#include <cerrno>
#include <utility>

#include "sim/host/files/pipe.h"
#include "sim/host/idle/socket_pair.h"
#include "sim/host/machine/virtual_host.h"

namespace cmapsim {
inline namespace host {
namespace {

constexpr pid_t kInitPid = 1;
// The shell that has started the program. Linux gives out only lower numbers, so no call with this
// one or a later one can reach a process of the machine.
constexpr pid_t kShellPid = 1 << 22;

// Whether the signal ends the other process. Any other signal is assumed to go to a handler that
// lets the process live on.
bool IsTerminationSignal(int signal) {
  constexpr int kEnding[] = {SIGKILL, SIGTERM, SIGINT, SIGQUIT, SIGABRT, SIGSEGV};
  return std::ranges::count(kEnding, signal) > 0;
}

}  // namespace

void Processes::BeginRun() {
  ancestors_.clear();
  children_.clear();
  session_ = last_pid_ = kShellPid;
  ExpectChildren(0);
}

void Processes::ExpectChildren(int count) {
  expected_children_ = count;
  group_ = own_ = count > 0 ? ++last_pid_ : kClientPid;
}

pid_t Processes::parent() const {
  if (ancestors_.empty()) return kShellPid;
  return ancestors_.back().status ? kInitPid : ancestors_.back().pid;
}

bool Processes::Exists(pid_t process) const {
  const auto lives = [process](const Other& each) { return each.pid == process && !each.status; };
  return process == own_ || process == kInitPid || process == kShellPid ||
         std::ranges::any_of(ancestors_, lives) ||
         std::ranges::count(children_, process, &Other::pid) > 0;
}

bool Processes::HasLivingFork() const {
  const auto lives = [](const Other& each) { return !each.status; };
  return std::ranges::any_of(ancestors_, lives) || std::ranges::any_of(children_, lives);
}

Processes::Other Processes::CopyOfProgram(pid_t pid) {
  Other copy;
  copy.pid = pid;
  copy.forking_task = host_.RunningTask();
  copy.last_task = host_.tasks().all().back()->number;
  copy.handled_signals = host_.tasks().current().blocked_signals;
  for (int signal = 1; signal <= kSignalMax; ++signal) {
    const auto handler = host_.signals().action(signal).sa_handler;
    if (handler == SIG_DFL) continue;
    (handler == SIG_IGN ? copy.ignored_signals : copy.handled_signals) |= SignalBit(signal);
  }
  host_.descriptors().ForEach([&copy](int /*fd*/, VirtualFile& file) {
    if (file.As<PipeEnd>() != nullptr || file.As<PairedSocket>() != nullptr)
      copy.pipes.emplace_back(&file)->Hold();
  });
  return copy;
}

void Processes::BecomeChild() {
  ancestors_.push_back(CopyOfProgram(own_));
  own_ = --expected_children_ == 0 ? kClientPid : ++last_pid_;
  children_.clear();
  host_.SetAlarm({});
  host_.delivery().Discard(~uint64_t{0});
  // Mark the other threads as finished, because a child has only the thread that has forked.
  for (const auto& task : host_.tasks().all()) {
    if (task.get() != &host_.tasks().current() && !task->finished)
      host_.tasks().NoteFinished(*task);
  }
}

pid_t Processes::Fork(ForkSide side) {
  host_.pretended().Note(IsChild(side) ? Pretence::kContinuedAsChild
                                       : Pretence::kContinuedAsParent);
  if (IsChild(side)) {
    BecomeChild();
    if (side == ForkSide::kChildAlone) End(ancestors_.back(), 0);
    return 0;
  }
  children_.push_back(CopyOfProgram(++last_pid_));
  if (side == ForkSide::kParentAlone) End(children_.back(), 0);
  return last_pid_;
}

void Processes::End(Other& other, int status) {
  other.status = status;
  for (VirtualFile* const pipe : std::exchange(other.pipes, {})) host_.descriptors().Release(*pipe);
  if (std::ranges::count(children_, other.pid, &Other::pid) == 0) return;
  host_.signals().NoteEndOfChild(InfoOf(other));
  const struct sigaction& action = host_.signals().action(SIGCHLD);
  if (action.sa_handler == SIG_IGN || (action.sa_flags & SA_NOCLDWAIT) != 0) Reap(other.pid);
  if (action.sa_handler != SIG_IGN) host_.delivery().Raise(SIGCHLD);
}

void Processes::Reap(pid_t child) {
  std::erase_if(children_, [child](const Other& each) { return each.pid == child; });
}

// If the receiver handles a termination signal, it is assumed to clean up and exit with 0.
void Processes::DeliverTo(Other& other, int signal) {
  if (signal == 0 || other.status || !IsTerminationSignal(signal)) return;
  if ((other.ignored_signals & SignalBit(signal)) != 0) return;
  End(other, (other.handled_signals & SignalBit(signal)) != 0 ? 0 : signal);
}

// A child may have made a group of its own, whose number is the child's.
int Processes::Signal(pid_t process, int signal) {
  const bool is_for_group = process == 0 || process == -group_;
  bool has_reached = is_for_group || process == own_;
  if (has_reached && signal != 0) host_.delivery().RaiseHere(signal);
  for (size_t i = children_.size(); i-- > 0;) {
    const pid_t child = children_[i].pid;
    if (!is_for_group && process != -1 && process != child && process != -child) continue;
    has_reached = true;
    DeliverTo(children_[i], signal);
  }
  for (Other& ancestor : ancestors_) {
    if (process != ancestor.pid || ancestor.status) continue;
    has_reached = true;
    DeliverTo(ancestor, signal);
  }
  if (has_reached) return 0;
  return !Exists(process) ? -ESRCH : signal == 0 ? 0 : -EPERM;
}

// setsid(2). Linux refuses it to the leader of a group, which the program is until it forks. It is
// allowed here, because a program that a script has started would not be the leader.
pid_t Processes::BeginSession() {
  if (session_ == own_) return -EPERM;
  session_ = group_ = own_;
  return session_;
}

int Processes::SetGroup(pid_t process, pid_t group) {
  if (group < 0) return -EINVAL;
  if (process != 0 && process != own_) return process > 0 && FindChild(process) ? 0 : -ESRCH;
  if (session_ == own_) return -EPERM;
  group_ = group == 0 ? own_ : group;
  return 0;
}

Processes::Other* Processes::FindChild(pid_t wanted) {
  const bool takes_any = wanted == -1 || wanted == 0 || wanted == -group_;
  Other* found = nullptr;
  for (Other& child : children_) {
    if (!takes_any && wanted != child.pid && wanted != -child.pid) continue;
    if (child.status) return &child;
    found = &child;
  }
  return found;
}

siginfo_t Processes::InfoOf(const Other& ended) {
  const int status = *ended.status;
  siginfo_t info = {};
  info.si_signo = SIGCHLD;
  info.si_code = WIFEXITED(status) ? int{CLD_EXITED} : int{CLD_KILLED};
  info.si_pid = ended.pid;
  info.si_status = WIFEXITED(status) ? WEXITSTATUS(status) : WTERMSIG(status);
  return info;
}

}  // namespace host
}  // namespace cmapsim
