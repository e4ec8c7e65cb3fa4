// A program's work takes virtual time, and ends its turn.
//
//   clock: {reading: 1us}      a plan's option; for programs it is what each interposed call costs
//
// So a thread that never waits does not stop the others, and time moves evenly while a program
// works. The time is owed until it makes a difference: when the program reads a clock, when
// something is due, and after ten milliseconds. A wait cancels what is owed. So a program that
// sleeps for an hour wakes after an hour, and not some microseconds later.
//
// After kCallsOfATurn calls without a wait another task gets the turn.
//
// A program can also wait busily, for a clock, a timer or another task. One microsecond a call
// would take too many calls for that. So time moves faster then. That depends only on counts of
// calls, which are the same in each run:
// - After kEvenCalls calls without progress, readings of a clock cost more: each kCallsOfADoubling
//   more calls double the cost. A busy wait of an hour takes 150,000 calls, and ends at most a
//   thousandth late. After two days of busy waiting the cost is as before, and the run ends as a
//   livelock.
// - After kIdleCallsOfSearch calls without progress, each turn ends at the next instant at which
//   something is due. In a search such a run is a livelock by then.
#pragma once

#include <cstdint>

#include "sim/core/time.h"
#include "sim/host/machine/program.h"
#include "sim/host/machine/virtual_host.h"
#include "sim/program/outside/outside.h"

namespace cmapsim::inline program {

// A run is a livelock after so many calls without progress, or without a wait. `cmapsim run` sets
// its own bound.
inline constexpr uint64_t kIdleCallsOfSearch = 250'000;
inline constexpr uint64_t kStillCallsOfSearch = 1'000'000;

class ProgramWork final : public ProgramTime {
 public:
  // `paced`: virtual time passes no faster than real time.
  ProgramWork(VirtualHost& host, Outside& outside, bool paced)
      : host_(host), time_(host.time()), outside_(outside), paced_(paced) {}

  // Ends the run where virtual time would pass this instant. `asked`: the user has set it, so this
  // ending comes before a stall, and a program that waits for ever is just idle until then.
  void SetUntil(Nanos until_ns, bool asked) {
    until_ns_ = until_ns;
    until_is_asked_ = asked;
  }
  // The run is a livelock after this many calls without a wait. 0: never.
  void SetCallLimit(uint64_t most) { most_.idle = most_.still = most == 0 ? UINT64_MAX : most; }

  void Work() override;
  void ReadClock() override { PayWork(SpinStep()); }
  void Move(Nanos to_ns, bool by_waiting) override;
  void EndTurn() override { calls_of_turn_ = 0; }
  void WaitInVain(EndingKind kind, Nanos until_ns) override;

 private:
  void TraceLess();
  [[nodiscard]] Nanos SpinStep() const;
  void PayWork(Nanos spun_ns);
  void EndAtUntil();

  VirtualHost& host_;
  Timeline& time_;
  Outside& outside_;
  const bool paced_;
  Nanos until_ns_ = kForever;
  bool until_is_asked_ = false;
  Timeline::Calls most_ = {kIdleCallsOfSearch, kStillCallsOfSearch};

  Nanos owed_ns_ = 0;     // work for which no virtual time has passed yet
  Nanos unpaced_ns_ = 0;  // virtual time for which no real time has passed yet
  uint64_t calls_of_turn_ = 0;
  uint64_t outputs_ = cmapsim_outputs;
  uint64_t untraced_calls_ = 0;
  bool lines_wanted_ = false;  // by the run, while calls are not traced
};

}  // namespace cmapsim::program
