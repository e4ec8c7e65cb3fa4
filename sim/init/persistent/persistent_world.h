// For a world that lasts over many cases. Its first process is a program of cmapsim's own
// (OwnInitEntry), which starts a service and its clients, and controls them with these functions.
//
//   const ZeroCostCalls free_work(true);
//   if (LookAtGroup(client).left_ns < 0) ...             // only others can wake the client
//   SkipTime(kDay, daemon);
#pragma once

#include <sys/types.h>

#include <cstdint>
#include <string>

#include "sim/core/time.h"

namespace cmapsim {
inline namespace init {

// While this lives and `free` is true, only waits take time. Then the times of a case do not depend
// on what the service's own timers do meanwhile. Outside of a world it does nothing.
class ZeroCostCalls {
 public:
  explicit ZeroCostCalls(bool free);
  ~ZeroCostCalls();
  ZeroCostCalls(const ZeroCostCalls&) = delete;
  ZeroCostCalls& operator=(const ZeroCostCalls&) = delete;

 private:
  bool before_ = false;
};

// Each write makes all threads that wait for data poll again, at the cost of a switch. While this
// lives, the thread waits only for what others write under an Aside, and wakes only those. Outside
// of a world it does nothing.
class Aside {
 public:
  explicit Aside(bool aside = true);
  ~Aside();
  Aside(const Aside&) = delete;
  Aside& operator=(const Aside&) = delete;

 private:
  bool before_ = false;
};

[[nodiscard]] bool IsInWorld();

// While this lives, the other threads of this process stand still.
class OtherThreadsPaused {
 public:
  OtherThreadsPaused();
  ~OtherThreadsPaused();
  OtherThreadsPaused(const OtherThreadsPaused&) = delete;
  OtherThreadsPaused& operator=(const OtherThreadsPaused&) = delete;
};

// Returns when no other process has anything to do at this instant.
void LetOthersFinish();

// Gives the thread that began last the number of a task.
void NameNewTask(int task);
[[nodiscard]] int OwnTask();
// Gives the turn to this task if it can run. -1: `random_number` chooses one of those that can.
void GiveTurnToTask(int task, uint64_t random_number);

// Reads the kernel's table of threads, and so needs no system call.
[[nodiscard]] bool HasEnded(pid_t process);

// What a process group waits for.
struct GroupWaitState {
  Nanos left_ns = -1;    // until one of its threads wakes by itself; -1: none does
  bool busy = false;     // a thread makes calls and does not wait
  bool stopped = false;  // the group's leader is stopped, by a signal or for computing too long
  int stop_signal = 0;   // the signal, if it was one
};
[[nodiscard]] GroupWaitState LookAtGroup(pid_t group);

// Moves time at once, for all processes. A timer that was due meanwhile fires once.
void JumpTime(Nanos duration_ns);
// Like JumpTime, but for the process `suspended` it is as if its machine had slept meanwhile: only
// CLOCK_BOOTTIME and the date show it.
void SkipTime(Nanos duration_ns, pid_t suspended);
// Like SkipTime, but for time that has already passed: hides it from the clocks of `suspended`.
void HideTime(Nanos duration_ns, pid_t suspended);

// Reseeds the scheduler, advances the clock to a whole millisecond, and lets the others finish.
void BeginAnew(uint64_t seed);
// Saves the world if the outside wants a checkpoint, and returns in each world that is restored.
void OfferCheckpoint();
// A client is about to enter its library, where a debugger may want to stop the world.
void OfferStopAtCall();
// The name that WorldFiles::preload has in each process of the world, and in its debugger.
[[nodiscard]] std::string NameOfPreload();
// Whether the world has used so much time, or so many processes, that it should be replaced.
[[nodiscard]] bool IsWorn();

}  // namespace init
}  // namespace cmapsim
