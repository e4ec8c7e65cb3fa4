// The times of real files as a program on the virtual host sees them: never later than its own
// clock.
//
//   FileTimes times;
//   times.Begin(kRealtimeStart);
//   times.NoteChange(status, host.RealtimeNow());      // client code has just opened it to write
//   times.Show(status, host.RealtimeNow());            // stat(2)
//
// A file that changes during the run shows an instant of virtual time: when client code opened it
// to write, or when client code first saw the change. It shows this instant until the next change.
//
// A file can be older than the run and still newer than the virtual clock. Such files show times in
// the day before the clock's start. They keep their order, and their times are the same in every
// run.
#pragma once

#include <sys/stat.h>

#include <array>
#include <map>
#include <utility>

#include "sim/core/time.h"

namespace cmapsim::inline program {

class FileTimes {
 public:
  // `clock_start_ns` is what the virtual real-time clock shows first.
  void Begin(Nanos clock_start_ns);
  void NoteChange(const struct stat& status, Nanos now_ns);
  void Show(struct stat& status, Nanos now_ns);

 private:
  struct Seen {
    std::array<Nanos, 3> real = {};  // of access, change of content, change of status
    std::array<Nanos, 3> shown = {};
  };

  [[nodiscard]] Nanos Older(Nanos real_ns) const;

  Nanos clock_start_ns_ = 0;
  Nanos run_start_ns_ = 0;  // by the real clock
  std::map<std::pair<dev_t, ino_t>, Seen> changed_;
};

}  // namespace cmapsim::program
