// Sends signals to client code (signals.h), and runs its handlers.
//
//   delivery.SetAlarm(kSecond, 0);
//   delivery.RaiseHere(SIGPIPE);
//   if (delivery.IsDue(task)) delivery.Deliver();    // at the end of a call, or while it waits
#pragma once

#include <csignal>
#include <cstdint>

#include "sim/host/machine/program.h"
#include "sim/host/machine/timeline.h"
#include "sim/host/tasks/signals.h"
#include "sim/host/tasks/tasks.h"

namespace cmapsim::inline host {

class SignalDelivery {
 public:
  SignalDelivery(HostRun& run, Timeline& time, Tasks& tasks, Signals& signals, Program* program)
      : run_(run), time_(time), tasks_(tasks), signals_(signals), program_(program) {}

  void Begin() { alarm_ = {}; }

  // Raise sends a signal to the process, RaiseFor to one task, and RaiseHere to the running task,
  // or to the process if that task blocks it.
  void Raise(int signal);
  void RaiseFor(ClientThread& task, int signal);
  void RaiseHere(int signal);
  // Sends a signal to the process, with the sender's siginfo_t.
  void Send(const siginfo_t& info);
  // How many signals have come that make a stopped process go on.
  [[nodiscard]] uint64_t continues() const { return continues_; }

  // Raises SIGALRM after `first_ns` (0: never), and then at each interval.
  void SetAlarm(Nanos first_ns, Nanos interval_ns);
  [[nodiscard]] Nanos AlarmLeft() const { return std::max<Nanos>(alarm_.at_ns - time_.Now(), 0); }
  [[nodiscard]] Nanos AlarmInterval() const { return alarm_.interval_ns; }
  // For Due::kAlarm.
  void RingAlarm();

  // Whether the task has a signal to handle.
  [[nodiscard]] bool IsDue(const ClientThread& task) const { return signals_.Concerns(task); }
  // Handles the running task's signals. Returns whether that ends a wait of this kind.
  bool Deliver(OnSignal on_signal = OnSignal::kResume);
  // Ends the run with the signal's name.
  void EndBy(EndingKind kind, int signal);

 private:
  struct Alarm {
    uint64_t event = 0;  // its number in the timeline; 0: none
    Nanos at_ns = 0;
    Nanos interval_ns = 0;
  };

  // Whether the signal counts as often as a program sends it. Only the process has a queue.
  [[nodiscard]] bool Queues(int signal) const {
    return program_ != nullptr && signal >= Signals::kFirstRealTime;
  }
  void WakeSignalFiles();
  void RunHandler(int signal, const struct sigaction& action);

  HostRun& run_;
  Timeline& time_;
  Tasks& tasks_;
  Signals& signals_;
  Program* const program_;
  Alarm alarm_;
  uint64_t continues_ = 0;
};

}  // namespace cmapsim::host
