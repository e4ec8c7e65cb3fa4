#include "sim/world/kernel/work.h"

#include <algorithm>
#include <array>
#include <cerrno>
#include <utility>

#include "sim/world/kernel/clock.h"
#include "sim/world/kernel/closing.h"
#include "sim/world/kernel/scheduler.h"
#include "sim/world/kernel/stops.h"

namespace cmapsim {
inline namespace kernel {
namespace {

// In a busy wait, the cost of reading a clock doubles each kCallsOfADoubling calls after the first
// kEvenCalls. So an hour takes about 150,000 calls, and ends 0.1 % late at most.
constexpr uint64_t kEvenCalls = 50'000;
constexpr uint64_t kCallsOfADoubling = 5'000;
// More calls than this between two clock reads count as work, and not as a wait for the clock.
constexpr uint64_t kCallsOfWork = 64;
constexpr Nanos kLongestStep = 16 * kSecond;  // the highest cost of one reading
// A thread pays for its calls in portions of at most this size, since each payment ends its turn.
constexpr Nanos kMostOwed = 10 * kMillisecond;

// A thread of the service counts as spinning once it has not waited for this long.
constexpr Nanos kSpinning = 2 * kMillisecond;

// What a reading costs in a busy wait. After two days of it the cost is 0 again, and the thread
// reaches the bound of calls.
Nanos SpinStep(const Work& work) {
  if (work.busy <= kEvenCalls) return 0;
  const uint64_t doublings = std::min<uint64_t>((work.busy - kEvenCalls) / kCallsOfADoubling, 62);
  const Nanos cost = TheProgram().call_cost;
  return cost <= (kLongestStep >> doublings) ? cost << doublings : 0;
}

// Lets `duration` pass as this thread's work. Others may run meanwhile, and a signal cuts it short.
void SpendTime(Nanos duration) {
  const Nanos before = TheClock().now;
  Wait(kNothing, before + duration);
  TheProgram().worked += std::min(duration, TheClock().now - before);
}

void CountCallInTimeSlice(long result) {
  if (TheConfig().call_limit != 0 && ++TheScheduler().no_wait > TheConfig().call_limit) {
    StopFor(StopReason::kEnd, Own().index);
    EndWorld(WorldEnd::kCalls, Own().index);
  }
  SchedulerState& scheduler = TheScheduler();
  const SchedulingPolicy& policy = scheduler.policy;
  const Nanos& now = TheClock().now;
  Thread& me = Me();
  if (me.of_init) ++scheduler.calls_at_move;
  if (policy.calls_per_slice == 0 || me.borrows || (me.of_init && result != -EAGAIN)) return;
  const bool may_be_preempted = scheduler.preemptions != 0 && !me.of_init;
  if (may_be_preempted && RandomNumber() % 1'000'000 < scheduler.preemptions) Wait(kNothing, now);
  if (++me.slice < policy.calls_per_slice) return;
  me.slice = 0;
  const Nanos busy = now - me.waited;
  if (policy.spin_backoff_max_ns == 0 || busy < kSpinning)
    return Wait(kNothing, now + policy.slice_cost_ns);
  Wait(kBusy | kData, now + std::min(busy / 8, policy.spin_backoff_max_ns));
}

// read and write are missing: their handlers know the kind of descriptor, and count for themselves.
bool CarriesBytes(int call) {
  constexpr std::array kCalls = {SYS_sendto,  SYS_sendmsg,  SYS_sendmmsg, SYS_recvfrom,
                                 SYS_recvmsg, SYS_recvmmsg, SYS_pread64,  SYS_pwrite64,
                                 SYS_preadv,  SYS_pwritev,  SYS_readv,    SYS_writev};
  return std::ranges::find(kCalls, call) != kCalls.end();
}

}  // namespace

void NoteWork() {
  Work& work = Me().work;
  if (TheConfig().call_limit == 0 || work.idle <= TheConfig().call_limit / 2) work.busy = 0;
}

void CountSystemCall(long result) {
  Thread& me = Me();
  const bool has_data = result > 0 && CarriesBytes(me.call);
  if (!me.of_program) {
    me.work.idle = has_data ? 0 : me.work.idle + 1;
    return CountCallInTimeSlice(result);
  }
  if (has_data) NoteWork();
  // After EINTR keep the turn, or another thread would take the signal that has ended the call.
  const bool in_turn = result == -EINTR;
  if (!in_turn) AwaitService();
  // A system call inside an interposed call is free, because that call has been charged.
  me.work.AddCall(me.libc_call == 0 ? TheProgram().call_cost : 0);
  if (me.work.of_turn >= kCallsOfATurn && !in_turn) EndTurn(kEndTurn);
}

uint64_t CountReading() {
  Thread& me = Me();
  if (!me.of_program) return 0;
  const uint64_t before = std::exchange(Own().idle_at_reading, me.work.idle);
  if (me.work.idle > before + kCallsOfWork) NoteWork();
  if (me.work.owed == 0) me.work.AddCall(TheProgram().call_cost);
  if (SpinStep(me.work) > 0) return kSpins;
  return me.work.of_turn >= kCallsOfATurn ? uint64_t{kEndTurn} : 0;
}

void PayReading() {
  Thread& me = Me();
  if (!me.of_program) {
    const SchedulingPolicy& policy = TheScheduler().policy;
    if (me.of_init) return;
    if (policy.free_clock_reads != 0 && ++TheScheduler().readings < policy.free_clock_reads) return;
    TheClock().now += policy.clock_read_cost_ns;
    return;
  }
  TheProgram().worked += me.work.owed;
  TheClock().now += std::exchange(me.work.owed, 0);
}

void EndTurn(uint64_t request) {
  Thread& me = Me();
  Work& work = me.work;
  if (me.borrows || me.keeps_turn || TheEnd().closing != WorldEnd::kNone) return;
  work.of_turn = 0;
  StopIfSpinning();
  if ((TheConfig().call_limit != 0 && work.still > TheConfig().call_limit) ||
      (TheConfig().idle_limit != 0 && work.busy > TheConfig().idle_limit)) {
    BeginClosing(WorldEnd::kCalls, Own().index);
    return Wait(kNothing, kNever);
  }
  if (request == kSpins) return SpendTime(std::exchange(work.owed, 0) + SpinStep(work));
  const Nanos due = NextDue();
  if (work.busy > kMostIdleCalls && due != kNever)
    work.owed = std::max(work.owed, due - TheClock().now);
  if (work.owed >= kMostOwed || due <= TheClock().now + work.owed)
    SpendTime(std::exchange(work.owed, 0));
}

}  // namespace kernel
}  // namespace cmapsim
