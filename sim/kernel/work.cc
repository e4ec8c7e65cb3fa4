#include "sim/kernel/work.h"

#include <algorithm>
#include <utility>

#include "sim/kernel/clock.h"
#include "sim/kernel/closing.h"
#include "sim/kernel/scheduler.h"

namespace cmapsim {
inline namespace kernel {
namespace {

constexpr uint64_t kEvenCalls = 50'000;
constexpr uint64_t kCallsOfADoubling = 5'000;
constexpr Nanos kLongestStep = 16 * kSecond;
constexpr Nanos kMostOwed = 10 * kMillisecond;

// For corosync: after so many system calls others get the turn, and time passes.
constexpr uint64_t kBurst = 200;
constexpr Nanos kBurstTime = 200 * kMicrosecond;
constexpr Nanos kReading = 100;
// corosync polls a ready socket for as long as it synchronises, which can be many seconds. In a
// cluster such a thread stands still for longer and longer, until its node gets data.
constexpr Nanos kSpinning = 2 * kMillisecond;
constexpr Nanos kLongestRest = 20 * kMillisecond;

// Where work is free, so many calls and readings are in one turn. More are a busy wait.
constexpr uint64_t kFreeBurst = 4'000;
constexpr Nanos kFreeBurstTime = 100 * kMillisecond;

// What a reading costs in a busy wait. After two days of it the cost is 0 again, and the thread
// reaches the bound of calls.
Nanos SpinStep(const Work& work) {
  if (work.idle <= kEvenCalls) return 0;
  const uint64_t doublings = std::min<uint64_t>((work.idle - kEvenCalls) / kCallsOfADoubling, 62);
  const Nanos cost = TheWorld().of_program.call_cost;
  return cost <= (kLongestStep >> doublings) ? cost << doublings : 0;
}

// Others may run meanwhile. A signal for this thread ends the time.
void Pass(Nanos duration) {
  World& world = TheWorld();
  const Nanos before = world.now;
  Wait(kNothing, before + duration);
  world.of_program.worked += std::min(duration, world.now - before);
}

void CountBurst() {
  World& world = TheWorld();
  if (world.call_limit != 0 && ++world.no_wait > world.call_limit) {
    EndWorld(WorldEnd::kCalls, Own().index);
  }
  if (!HasCorosync() || Me().borrows) return;
  if (world.turns != 0 && Draw() % 1'000'000 < world.turns) Wait(kNothing, world.now);
  if (++world.burst < (world.free_work ? kFreeBurst : kBurst)) return;
  world.burst = 0;
  if (world.free_work) return Wait(kNothing, world.now + kFreeBurstTime);
  const Nanos busy = world.now - Me().waited;
  if (!world.is_cluster || busy < kSpinning) return Wait(kNothing, world.now + kBurstTime);
  Wait(kBusy | kData, world.now + std::min(busy / 8, kLongestRest));
}

}  // namespace

void CountSystemCall(bool in_turn) {
  Thread& me = Me();
  if (!me.of_program) return CountBurst();
  if (!in_turn) AwaitService();
  // A call of the C library has been paid for.
  me.work.AddCall(me.libc_call == 0 ? TheWorld().of_program.call_cost : 0);
  if (me.work.of_turn >= kCallsOfATurn && !in_turn) EndTurn(kEndTurn);
}

uint64_t CountReading() {
  Thread& me = Me();
  if (!me.of_program) return 0;
  if (me.work.owed == 0) me.work.AddCall(TheWorld().of_program.call_cost);
  if (SpinStep(me.work) > 0) return kSpins;
  return me.work.of_turn >= kCallsOfATurn ? uint64_t{kEndTurn} : 0;
}

void PayReading() {
  World& world = TheWorld();
  Thread& me = Me();
  if (!me.of_program) {
    if (world.free_work && ++world.readings < kFreeBurst) return;
    world.now += HasCorosync() ? kReading : 0;
    return;
  }
  world.of_program.worked += me.work.owed;
  world.now += std::exchange(me.work.owed, 0);
}

void EndTurn(uint64_t request) {
  const World& world = TheWorld();
  Thread& me = Me();
  Work& work = me.work;
  if (me.borrows || me.keeps_turn || world.closing != WorldEnd::kNone) return;
  work.of_turn = 0;
  if ((world.call_limit != 0 && work.still > world.call_limit) ||
      (world.idle_limit != 0 && work.idle > world.idle_limit)) {
    BeginClosing(WorldEnd::kCalls, Own().index);
    return Wait(kNothing, kNever);
  }
  if (request == kSpins) return Pass(std::exchange(work.owed, 0) + SpinStep(work));
  const Nanos due = NextDue();
  if (work.idle > kMostIdleCalls && due != kNever) work.owed = std::max(work.owed, due - world.now);
  if (work.owed >= kMostOwed || due <= world.now + work.owed) Pass(std::exchange(work.owed, 0));
}

}  // namespace kernel
}  // namespace cmapsim
