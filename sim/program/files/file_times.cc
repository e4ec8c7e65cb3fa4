#include "sim/program/files/file_times.h"

#include <ctime>

#include "sim/host/calls/real_calls.h"
#include "sim/host/machine/timer_settings.h"

namespace cmapsim::inline program {
namespace {

std::array<struct timespec*, 3> TimesOf(struct stat& status) {
  return {&status.st_atim, &status.st_mtim, &status.st_ctim};
}

}  // namespace

void FileTimes::Begin(Nanos clock_start_ns) {
  struct timespec now = {};
  // The kernel takes the times of files from this clock, which lags behind CLOCK_REALTIME.
  Real().clock_gettime(CLOCK_REALTIME_COARSE, &now);
  run_start_ns_ = ToNanos(now);
  clock_start_ns_ = clock_start_ns;
  changed_.clear();
}

// Maps real times after the virtual clock's start to times in the day before the start, in the same
// order.
Nanos FileTimes::Older(Nanos real_ns) const {
  if (real_ns < clock_start_ns_) return real_ns;
  __extension__ using Wide = __int128;
  const Nanos later_ns = real_ns - clock_start_ns_;
  return clock_start_ns_ - kDay + static_cast<Nanos>(Wide{kDay} * later_ns / (later_ns + kDay));
}

void FileTimes::NoteChange(const struct stat& status, Nanos now_ns) {
  struct stat copy = status;
  Seen& seen = changed_[{status.st_dev, status.st_ino}];
  size_t i = 0;
  for (const struct timespec* const time : TimesOf(copy)) {
    seen.real[i] = ToNanos(*time);
    seen.shown[i++] = now_ns;
  }
}

void FileTimes::Show(struct stat& status, Nanos now_ns) {
  Seen* seen = nullptr;
  size_t i = 0;
  for (struct timespec* const time : TimesOf(status)) {
    const Nanos real_ns = ToNanos(*time);
    if (real_ns < run_start_ns_) {
      *time = ToTimespec(Older(real_ns));
    } else {
      if (seen == nullptr) seen = &changed_[{status.st_dev, status.st_ino}];
      if (seen->real[i] != real_ns) {
        seen->real[i] = real_ns;
        seen->shown[i] = now_ns;
      }
      *time = ToTimespec(seen->shown[i]);
    }
    ++i;
  }
}

}  // namespace cmapsim::program
