// Ends the process if the report of a crash or a timeout hangs. A report allocates memory, in
// cmapsim and in libFuzzer, so it blocks forever if the signal has come while malloc held its lock.
//
//   const ReportDeadline deadline(kStatusOfCrash);    // first in the signal handler
//
// At the deadline the input is saved without any allocation, and the process exits.
#pragma once

#include <ctime>

namespace cmapsim {
inline namespace fuzz {

// libFuzzer's defaults.
inline constexpr int kStatusOfCrash = 77;
inline constexpr int kStatusOfTimeout = 70;

// Async-signal-safe. It does nothing while an earlier deadline is pending.
class ReportDeadline {
 public:
  explicit ReportDeadline(int status);
  ~ReportDeadline();
  ReportDeadline(const ReportDeadline&) = delete;
  ReportDeadline& operator=(const ReportDeadline&) = delete;

 private:
  timer_t timer_ = {};
  bool is_armed_ = false;
};

}  // namespace fuzz
}  // namespace cmapsim
