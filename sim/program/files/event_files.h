// eventfd, timerfd and signalfd: descriptors that count.
//
//   descriptors.Open(std::make_unique<EventCounter>(0, EFD_SEMAPHORE));
//   auto timer = std::make_unique<TimerFile>(time, CLOCK_MONOTONIC);
//   timer->Set(2 * kSecond, 2 * kSecond);                  // virtual time
//   descriptors.Open(std::make_unique<SignalFile>(signals, SignalBit(SIGTERM)));
#pragma once

#include <sys/types.h>

#include <cstdint>
#include <ctime>

#include "sim/core/time.h"
#include "sim/host/files/virtual_file.h"
#include "sim/host/machine/timeline.h"
#include "sim/host/tasks/signals.h"

namespace cmapsim::inline program {

class EventCounter final : public VirtualFile {
 public:
  EventCounter(uint64_t count, bool semaphore) : count_(count), semaphore_(semaphore) {}

  short Readiness(const ClientThread& asker) override;
  // A write always has eight bytes, whose value may have to wait for room.
  bool CanWrite(size_t) override { return CanAdd(wanted_); }
  ssize_t Read(ClientThread& reader, char* out, size_t size, int flags) override;
  ssize_t Write(std::string_view bytes) override;
  int GoToKernel() override;

 private:
  [[nodiscard]] bool CanAdd(uint64_t more) const { return more <= UINT64_MAX - 1 - count_; }

  uint64_t count_;
  uint64_t wanted_ = 0;  // what the last write that had to wait would add
  bool semaphore_;
};

// Like the kernel's timerfd, it rings once, and then only counts expirations until it is read. So a
// timer that is never read costs nothing.
class TimerFile final : public VirtualFile {
 public:
  TimerFile(Timeline& time, clockid_t clock) : time_(time), clock_(clock) {}
  ~TimerFile() override;

  [[nodiscard]] clockid_t clock() const { return clock_; }
  // Rings at this instant of virtual time (kNever: not at all), then at each interval (0: only
  // once).
  static constexpr Nanos kNever = -1;
  void Set(Nanos at_ns, Nanos interval_ns);
  [[nodiscard]] Nanos Left() const;
  [[nodiscard]] Nanos interval_ns() const { return interval_ns_; }
  // Call this when the timeline's entry is due.
  void Ring();

  short Readiness(const ClientThread& asker) override;
  ssize_t Read(ClientThread& reader, char* out, size_t size, int flags) override;

 private:
  void Arm();

  Timeline& time_;
  clockid_t clock_;
  Nanos at_ns_ = kNever;  // the next expiration, or the last one if it is in the past
  Nanos interval_ns_ = 0;
  bool rung_ = false;
  uint64_t entry_ = 0;  // the timeline's number; 0: none
};

class SignalFile final : public VirtualFile {
 public:
  SignalFile(Signals& signals, uint64_t wanted) : signals_(signals), wanted_(wanted) {}

  void SetWanted(uint64_t wanted) { wanted_ = wanted; }

  short Readiness(const ClientThread& asker) override;
  ssize_t Read(ClientThread& reader, char* out, size_t size, int flags) override;

 private:
  Signals& signals_;
  uint64_t wanted_;
};

}  // namespace cmapsim::program
