// Virtual time, the events that are scheduled in it, and the detection of stalls and livelocks.
//
//   time.At(time.Now() + kSecond, TimelineEventKind::kAccept, connection);
//   time.AdvanceTo(time.NextEvent());      // all tasks wait: waits.h decides that
//   time.RunDueEvents();                      // calls HostRun::RunEvent
//
// Events happen in the order of (instant, sequence). If none is pending, nothing new can reach the
// client, and the run may be a stall.
#pragma once

#include <cstdint>
#include <string_view>
#include <utility>
#include <vector>

#include "sim/core/scheduler.h"
#include "sim/core/time.h"
#include "sim/host/files/virtual_file.h"
#include "sim/plan/client/worker_protocol.h"
#include "sim/plan/plan.h"
#include "sim/plan/trace/trace.h"

namespace cmapsim {
inline namespace host {

inline constexpr Nanos kForever = INT64_MAX;
// What CLOCK_REALTIME and CLOCK_MONOTONIC show at the start of a run.
inline constexpr Nanos kRealtimeStart = 1'700'000'000 * kSecond;
inline constexpr Nanos kMonotonicStart = 1'000 * kSecond;

// The kinds of pending events. Brackets name the content of Scheduler::Entry::a.
enum class TimelineEventKind : uint32_t {
  kServiceReadable,  // something for the service to read arrived [connection]
  kAccept,           // [connection]
  kDelayed,          // a delayed reply or notification [connection]
  kOtherStep,        // a step of the peer or the service [index]
  kServiceStart,     // the service comes back
  kServiceContinue,  // the stopped service goes on [pid]
  kStats,            // the service looks at its statistics [pid]
  kSyncEnd,          // the service has synchronised with other members [pid]
  kOtherServices,    // a timer of cfg, CPG or quorum [a fuzzer's number for it]
  kAlarm,            // see VirtualHost::SetAlarm
  kCallback,         // see VirtualHost::CallAt
};

// The interface by which the parts of the virtual host carry out an event, or end the run.
class HostRun {
 public:
  virtual ~HostRun() = default;
  // Returns false if a stopped service keeps the event for later.
  virtual bool RunEvent(const Scheduler::Entry& event) = 0;
  // Writes the run's ending, and leaves client code.
  [[noreturn]] virtual void End(EndingKind kind, std::string_view detail) = 0;
  // Unless `is_exact`, a case of a property ends here, and runs in a world (calls/exact_calls.h).
  virtual void RequireExact(bool is_exact, std::string_view lacking) = 0;
};

// The virtual clock of a run, with its queue of pending events and its timers.
class Timeline {
 public:
  Timeline(HostRun& run, SharedState& shared) : run_(run), shared_(shared) {}

  void BeginRun(const Plan& plan);

  // Clocks -------------------------------------------------------------------------------------

  // Since the begin of the run.
  [[nodiscard]] Nanos Now() const { return now_ns_; }
  [[nodiscard]] Nanos RealtimeStart() const { return realtime_start_ns_; }
  // Faults set the real-time clock. Virtual time does not jump.
  void JumpRealtime(Nanos by_ns) { realtime_start_ns_ += by_ns; }
  // The time that passed by work, and not by waiting. It stands for processor time.
  [[nodiscard]] Nanos ProcessorTime() const { return worked_ns_; }
  // The instant at which a wait of this length ends. Below 0: it has no end.
  [[nodiscard]] Nanos After(Nanos timeout_ns) const {
    return timeout_ns < 0 ? kForever : now_ns_ + timeout_ns;
  }

  // Moves time forward because all tasks wait.
  void AdvanceTo(Nanos until_ns);
  // Moves time forward because a task works. This also counts as processor time.
  void AdvanceByWorkTo(Nanos until_ns);
  // The plan's `clock: {reading}`, and how far the next reading moves time.
  [[nodiscard]] Nanos reading_ns() const { return reading_ns_; }
  [[nodiscard]] Nanos ReadingStep() const;
  // Stops ReadingStep from growing. A busy wait on the clock of more than a moment is then a
  // livelock.
  void FreezeReadingStep() { keeps_step_ = true; }

  // Timers -------------------------------------------------------------------------------------

  // Wakes the file at that instant, in place of an earlier request. A timer is no event: like the
  // timeout of a wait, it does not keep a run from being a stall.
  void WakeAt(Nanos at_ns, VirtualFile& file);
  [[nodiscard]] Nanos NextWake() const { return wakes_.empty() ? kForever : wakes_.front().first; }

  // Events -------------------------------------------------------------------------------------

  void At(Nanos at_ns, TimelineEventKind due, int64_t which = 0) {
    pending_.At(at_ns, static_cast<uint32_t>(due), which);
    if (due != TimelineEventKind::kStats) ++besides_statistics_;
  }
  // Whether all pending events, if any, are updates of statistics. Those repeat for ever while a
  // client tracks one, so they must not hide a deadlock.
  [[nodiscard]] bool has_only_statistics() const { return besides_statistics_ == 0; }
  [[nodiscard]] Nanos NextEvent() const { return pending_.NextTime().value_or(kForever); }
  void RunDueEvents() {
    if (NextEvent() <= now_ns_) PopAndRunDueEvents();
  }

  // Stalls and livelocks -----------------------------------------------------------------------

  // The plan itself asks to wait until `until_ns`. That is no stall, so the horizon counts from
  // there.
  void Expect(Nanos until_ns) { last_event_ns_ = until_ns; }
  [[nodiscard]] bool Expects(Nanos until_ns) const { return until_ns <= last_event_ns_; }
  // Whether only the client's own timeouts are pending, and this instant is past the
  // horizon.
  [[nodiscard]] bool IsStalledUntil(Nanos next_ns) const {
    return pending_.empty() && next_ns - last_event_ns_ > horizon_ns_;
  }

  struct Calls {
    uint64_t idle = 0;   // since the last progress
    uint64_t still = 0;  // since time last moved by a wait
  };
  [[nodiscard]] Calls& calls() { return calls_; }
  // Call this after progress that an endless loop cannot repeat for ever: bytes were read, or a
  // chunk was taken.
  void Progress() { calls_.idle = 0; }

 private:
  void PopAndRunDueEvents();
  void MoveTo(Nanos until_ns);

  HostRun& run_;
  SharedState& shared_;
  Nanos now_ns_ = 0;
  Nanos realtime_start_ns_ = kRealtimeStart;
  Nanos worked_ns_ = 0;
  Nanos reading_ns_ = 0;
  Nanos last_event_ns_ = 0;
  Nanos horizon_ns_ = kDefaultHorizon;
  bool keeps_step_ = false;
  Calls calls_;
  std::vector<std::pair<Nanos, VirtualFile*>> wakes_;  // the earliest first
  Scheduler pending_;
  int64_t besides_statistics_ = 0;  // of the pending events
};

}  // namespace host
}  // namespace cmapsim
