// The virtual host's versions of eventfd(2), timerfd_create(2) and signalfd(2).
//
//   descriptors.Open(std::make_unique<EventFile>(0, /*is_semaphore=*/false));
#pragma once

#include <cstdint>

#include "sim/host/files/virtual_file.h"
#include "sim/host/machine/timeline.h"
#include "sim/host/tasks/signals.h"
#include "sim/host/tasks/tasks.h"

namespace cmapsim {
inline namespace host {

class EventFile final : public VirtualFile {
 public:
  static constexpr Kind kKind = Kind::kEvents;
  EventFile(uint64_t count, bool is_semaphore)
      : VirtualFile(kKind), count_(count), is_semaphore_(is_semaphore) {}

  short Readiness() override;
  ssize_t Read(char* out, size_t size, bool peek) override;
  ssize_t Write(std::string_view bytes) override;
  bool CanWrite() override { return refused_ <= kMostCount - count_; }

 private:
  static constexpr uint64_t kMostCount = UINT64_MAX - 1;

  uint64_t count_;
  uint64_t refused_ = 0;  // the last number that did not fit
  const bool is_semaphore_;
};

class TimerFile final : public VirtualFile {
 public:
  static constexpr Kind kKind = Kind::kTimer;
  TimerFile(Timeline& time, clockid_t clock) : VirtualFile(kKind), time_(time), clock_(clock) {}
  ~TimerFile() override { time_.WakeAt(kForever, *this); }

  [[nodiscard]] clockid_t clock() const { return clock_; }
  // `due_ns` is in virtual time, and kForever stops the timer. An interval of 0 is none.
  void Set(Nanos due_ns, Nanos interval_ns);
  // The time until it expires next, or 0 if it does not.
  [[nodiscard]] Nanos TimeUntilExpiration() const;
  [[nodiscard]] Nanos interval_ns() const { return interval_ns_; }

  short Readiness() override { return Expirations() > 0 ? POLLIN : short{0}; }
  ssize_t Read(char* out, size_t size, bool peek) override;

 private:
  [[nodiscard]] int64_t Expirations() const;  // that have not been read
  [[nodiscard]] Nanos NextExpiration() const;

  Timeline& time_;
  const clockid_t clock_;
  Nanos due_ns_ = kForever;  // of the first expiration that has not been read
  Nanos interval_ns_ = 0;
};

// A signalfd. It reads the pending signals of the process, and those of the task that asks.
class SignalFile final : public VirtualFile {
 public:
  static constexpr Kind kKind = Kind::kSignals;
  SignalFile(Signals& signals, Tasks& tasks, uint64_t mask)
      : VirtualFile(kKind), signals_(signals), tasks_(tasks), mask_(mask) {}

  void SetSignals(uint64_t mask) { mask_ = mask; }

  short Readiness() override;
  ssize_t Read(char* out, size_t size, bool peek) override;
  int BytesToRead() override;

 private:
  Signals& signals_;
  Tasks& tasks_;
  uint64_t mask_;
  uint64_t seen_ = 0;  // the signals that were pending at the last look
};

}  // namespace host
}  // namespace cmapsim
