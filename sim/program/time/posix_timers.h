// The timers of timer_create(2): each sends a signal, or runs a function in a thread of its own,
// when virtual time comes to it.
#pragma once

#include <csignal>
#include <cstdint>
#include <ctime>
#include <vector>

#include "sim/core/time.h"
#include "sim/host/machine/program.h"
#include "sim/host/machine/virtual_host.h"

namespace cmapsim::inline program {

class PosixTimers final : public ProgramTimers {
 public:
  explicit PosixTimers(VirtualHost& host) : host_(host) {}

  int Create(clockid_t clock, const struct sigevent* event, timer_t* out) override;
  int Set(timer_t name, int flags, const itimerspec* value, itimerspec* old) override;
  int Get(timer_t name, itimerspec* value) override;
  int GetOverrun(timer_t name) override;
  int Delete(timer_t name) override;
  void Ring(int index) override;

 private:
  struct Timer {
    bool used = false;
    clockid_t clock = 0;
    struct sigevent event = {};
    Nanos at_ns = -1;  // when it expires next; -1: never
    Nanos interval_ns = 0;
    uint64_t entry = 0;  // its number in the timeline; 0: none
    int overruns = 0;    // since its last signal was sent, while that was pending
    int task = -1;       // SIGEV_THREAD_ID: the task that gets the signal; -1: the process
  };

  [[nodiscard]] Timer* Find(timer_t name);

  VirtualHost& host_;
  std::vector<Timer> timers_;
};

}  // namespace cmapsim::program
