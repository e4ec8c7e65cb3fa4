#include "sim/world/spin_guard.h"

#include <linux/futex.h>
#include <sched.h>
#include <signal.h>
#include <sys/syscall.h>
#include <unistd.h>

#include <atomic>
#include <string>
#include <string_view>
#include <utility>

#include "sim/core/process/proc.h"

namespace cmapsim {
inline namespace world {
namespace {

bool IsHalted(const Thread& thread) {
  const char state = StatOf(ProcOf(thread.pid) + "/task/" + std::to_string(thread.tid)).state;
  return std::string_view("TZX?").find(state) != std::string_view::npos;
}

}  // namespace

bool SpinGuard::Check() {
  const int turn = std::atomic_ref<int>(scheduler_.running).load();
  const uint64_t calls = std::atomic_ref<uint64_t>(scheduler_.calls).load();
  Thread& thread = scheduler_.threads[static_cast<size_t>(turn)];
  const Nanos used_ns = ProcessCpuTime(thread.pid);
  const bool same = std::exchange(turn_, turn) == turn;
  if (std::exchange(calls_, calls) != calls || !same) since_ns_ = used_ns;
  // Give less time to a service that has looped once, because it is likely to loop again. Clients
  // are forks of the first process, so a thread of another program belongs to the service.
  const bool of_service = thread.program != scheduler_.threads[0].program;
  if (used_ns - since_ns_ <= limit_ns_ / (of_service && service_looped_ ? 8 : 1)) return true;
  if (turn_ == 0) return false;
  service_looped_ = service_looped_ || of_service;
  return TakeTurnFrom(thread);
}

bool SpinGuard::TakeTurnFrom(Thread& busy) {
  kill(busy.pid, SIGSTOP);
  while (!IsHalted(busy)) sched_yield();
  if (scheduler_.calls != calls_ || scheduler_.running != turn_) {  // it has just made progress
    kill(busy.pid, SIGCONT);
    return true;
  }
  for (Thread& thread : scheduler_.threads) {
    if (thread.state != State::kFree && thread.pid == busy.pid) thread.stopped = true;
  }
  if (!busy.state.ChangeTo(State::kReady)) return false;
  scheduler_.running = 0;
  scheduler_.threads[0].go = kHasTurn;
  syscall(SYS_futex, &scheduler_.threads[0].go, FUTEX_WAKE, 1);
  return true;
}

}  // namespace world
}  // namespace cmapsim
