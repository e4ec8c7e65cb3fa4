#include "conformance/cluster/run/in_processes.h"

#include <sched.h>
#include <signal.h>
#include <sys/prctl.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <cstdio>
#include <map>
#include <memory>
#include <vector>

#include "conformance/targets/interruption.h"
#include "sim/core/machine/memory_file.h"
#include "sim/core/real_machine.h"

namespace cmapsim {
inline namespace cluster {
namespace {

// A world stays on the processor on which it starts. So if the jobs need all processors, each is
// pinned to one, or two worlds could share a processor while another is idle.
void PinToProcessor(int job, int jobs) {
  cpu_set_t allowed;
  if (sched_getaffinity(0, sizeof allowed, &allowed) != 0 || jobs < CPU_COUNT(&allowed)) return;
  const int processor = CpuForJob(job);
  CPU_ZERO(&allowed);
  CPU_SET(processor, &allowed);
  sched_setaffinity(0, sizeof allowed, &allowed);
}

// Blocks SIGCHLD, so that Await can wait for it. Other signals, such as Ctrl-C, end that wait too.
class ChildSignal {
 public:
  ChildSignal() {
    sigemptyset(&child_);
    sigaddset(&child_, SIGCHLD);
    sigprocmask(SIG_BLOCK, &child_, &before_);
  }
  ~ChildSignal() { Unblock(); }
  ChildSignal(const ChildSignal&) = delete;
  ChildSignal& operator=(const ChildSignal&) = delete;

  void Unblock() const { sigprocmask(SIG_SETMASK, &before_, nullptr); }
  // The wait has a timeout, so that a signal that came just before it is still noticed.
  void Await() const {
    const timespec bound = {.tv_sec = 1, .tv_nsec = 0};
    sigtimedwait(&child_, nullptr, &bound);
  }

 private:
  sigset_t child_;
  sigset_t before_;
};

struct Job {
  pid_t pid = -1;
  int64_t number = 0;
  std::unique_ptr<MemoryFile> result;

  ~Job() {
    if (pid <= 0) return;
    kill(pid, SIGKILL);
    waitpid(pid, nullptr, 0);
  }
};

}  // namespace

ErrorOr<void> InProcesses(int64_t count, int jobs, const std::function<std::string(int64_t)>& work,
                          const std::function<bool(int64_t, const std::string&)>& take) {
  std::vector<Job> running(static_cast<size_t>(jobs));
  std::map<int64_t, std::string> done;
  std::fflush(nullptr);
  const ChildSignal children;
  for (int64_t begun = 0, taken = 0; taken < count;) {
    for (Job& job : running) {
      if (job.pid > 0 || begun == count) continue;
      job.number = begun++;
      job.result = std::make_unique<MemoryFile>("cmapsim-result");
      job.pid = fork();
      if (job.pid < 0) return SystemError("starting a process");
      if (job.pid > 0) continue;
      children.Unblock();
      prctl(PR_SET_PDEATHSIG, SIGKILL);
      PinToProcessor(static_cast<int>(&job - running.data()), jobs);
      _exit(job.result->Fill(work(job.number)) ? 0 : 1);
    }
    int status = 0;
    const pid_t pid = waitpid(-1, &status, WNOHANG);
    // After Ctrl-C, return at once: an interrupted child has no result, and the others may take
    // minutes. ~Job kills them, but must not signal a child that was just reaped.
    if (WasInterrupted()) {
      const auto ended = std::ranges::find(running, pid, &Job::pid);
      if (ended != running.end()) ended->pid = -1;
      return {};
    }
    if (pid == 0) children.Await();
    if (pid < 0 && errno != EINTR) return SystemError("waiting for a run");
    const auto job = std::ranges::find(running, pid, &Job::pid);
    if (pid <= 0 || job == running.end()) continue;
    job->pid = -1;
    if (status != 0) return Error("a worker process was killed or ran out of memory");
    done[job->number] = job->result->Read();
    for (; done.contains(taken); done.erase(taken++)) {
      if (!take(taken, done[taken])) return {};
    }
  }
  return {};
}

}  // namespace cluster
}  // namespace cmapsim
