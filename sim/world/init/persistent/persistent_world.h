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

// While this lives and `free` is true, system calls cost no virtual time, and only waits do. Then
// the times of a case do not depend on what the service's own timers do meanwhile. Outside of a
// world it does nothing.
class ZeroCostCalls {
 public:
  explicit ZeroCostCalls(bool free);
  ~ZeroCostCalls();
  ZeroCostCalls(const ZeroCostCalls&) = delete;
  ZeroCostCalls& operator=(const ZeroCostCalls&) = delete;

 private:
  bool before_ = false;
};

// While this lives, the calling thread is woken only by the writes of threads that also have
// one, and its writes wake only those. That saves thread switches: usually each write makes all
// threads that wait for data poll again. Outside of a world it does nothing.
class SeparateWakeups {
 public:
  explicit SeparateWakeups(bool aside = true);
  ~SeparateWakeups();
  SeparateWakeups(const SeparateWakeups&) = delete;
  SeparateWakeups& operator=(const SeparateWakeups&) = delete;

 private:
  bool before_ = false;
};

// Whether the calling process runs in a world, under cmapsim's kernel.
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

// Marks the most recently created thread as the plan's task (client thread) with this number.
void NameNewTask(int task);
// The task number of the calling thread, as given by NameNewTask.
[[nodiscard]] int OwnTask();
// Switches to the thread of this task if it can run. With -1, `random_number` chooses one of the
// tasks that can.
void GiveTurnToTask(int task, uint64_t random_number);

// Whether the process has no thread left in the kernel's table. This needs no system call.
[[nodiscard]] bool HasEnded(pid_t process);

// What a process group waits for.
struct GroupWaitState {
  Nanos left_ns = -1;    // until one of its threads wakes by itself; -1: none does
  bool busy = false;     // a thread makes calls and does not wait
  bool stopped = false;  // the group's leader is stopped, by a signal or for computing too long
  int stop_signal = 0;   // the signal, if it was one
};
// Returns whether the threads of a process group are busy, stopped or waiting, and for how long.
[[nodiscard]] GroupWaitState LookAtGroup(pid_t group);

// Advances virtual time at once, for all processes. A timer that was due meanwhile fires once.
void JumpTime(Nanos duration_ns);
// Like JumpTime, but for the process `suspended` it is as if its machine had slept meanwhile: only
// CLOCK_BOOTTIME and the date show it.
void SkipTime(Nanos duration_ns, pid_t suspended);
// Like SkipTime, but for time that has already passed: hides it from the clocks of `suspended`.
void HideTime(Nanos duration_ns, pid_t suspended);

// Reseeds the scheduler, advances the clock to a whole millisecond, and lets the others finish.
void BeginAnew(uint64_t seed);
// Saves the world if the command that started it wants a checkpoint. The call then returns again in
// each world that is restored from it.
void OfferCheckpoint();
// Lets a debugger stop the world here, if it wants to. Called before a client calls its library.
void OfferStopAtCall();
// The path of the preloaded library (WorldFiles::preload) in the world's processes and debugger.
[[nodiscard]] std::string NameOfPreload();
// Whether the world has used so much time, or so many processes, that it should be replaced.
[[nodiscard]] bool IsWorn();

}  // namespace init
}  // namespace cmapsim
