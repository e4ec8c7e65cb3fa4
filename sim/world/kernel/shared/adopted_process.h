// An adopted process: one that was started on the real machine, and then becomes the program of a
// new world. It maps the kernel into its own memory and calls it (sim/world/kernel/adoption.h).
// From then on it is a process of the world like any other, and so are its threads and children.
#pragma once

#include <array>
#include <atomic>
#include <cstdint>

namespace cmapsim {
inline namespace kernel {

// What the outside, the first process and the adopted process tell each other in shared memory.
struct AdoptedProcess {
  // Set by the outside.
  bool expected;
  bool is_plan_client;  // as in PlannedServiceOptions

  std::atomic<uint32_t> thread;  // the index of the Thread reserved for it, plus 1; a futex
  std::atomic<int> pid;          // Linux's pid; 0: the process has not entered yet
  std::atomic<bool> leaves;      // the process is returning to the real machine
  bool ended;
  int ran_last;  // the program's thread that had the turn last: an index
  int backlog;   // the service's thread, if it must poll for space after each program call; or 0

  // The kernel calls it when the adopted process, or a fork of it, exits, crashes or is closed. It
  // must make no system call. Null: there is none.
  void (*before_end)();
  // After a successful system call with one of these numbers, the adopted process continues at
  // `after_call`. RCX then has the address behind the call, and R11 its number.
  std::array<bool, 512> watched_calls;
  void (*after_call)();

  // Written by the adopted process when it ends.
  std::array<char, 64> ending;  // as in a trace; empty: its wait status gives the ending
  std::array<char, 192> left;   // the fields of the trace's line `left`
};

// The abstract name of the socket on which the service takes its requests
// (sim/service/server/planned_service.h).
inline constexpr char kRequestSocket[] = "\0cmapsim-orders";

// Why an adopted process calls the kernel: to enter the world (kBegins), or to leave it (kEnds).
enum class Visit : long { kBegins = 1, kEnds = 2 };
// The kernel's entry point, as an adopted process calls it. It returns 0 or -errno.
using VisitFunction = long (*)(Visit visit, const char* vdso);

}  // namespace kernel
}  // namespace cmapsim
