// An adopted process: one that was started on the real machine, and then becomes the program of a
// new world. It maps the kernel into its own memory and calls it (sim/kernel/adoption.h). From then
// on it is a process of the world like any other, and so are its threads and children.
#pragma once

#include <array>
#include <atomic>
#include <cstdint>

namespace cmapsim {
inline namespace kernel {

struct AdoptedProcess {
  // Set by the outside.
  bool expected;
  bool is_plan_client;  // as in sim/server/leader.h

  std::atomic<uint32_t> thread;  // the index that it may take, plus 1
  std::atomic<int> pid;          // Linux's; 0: it has not come yet
  std::atomic<bool> leaves;      // it goes back to the real machine
  bool ended;
  int ran_last;  // the program's thread that had the turn last: an index
  int backlog;   // the service's thread, if it polls for room after each call of the program; or 0

  // What it says of its own end.
  std::array<char, 64> ending;  // as in a trace; empty: its wait status tells
  std::array<char, 192> left;   // the fields of the trace's line `left`
};

// The abstract name of the socket on which the service takes its requests (sim/server/leader.h).
inline constexpr char kRequestSocket[] = "\0cmapsim-orders";

// The kernel's entry is this function, too. It returns 0 or -errno.
enum class Visit : long { kBegins = 1, kEnds = 2 };
using VisitFunction = long (*)(Visit visit, const char* vdso);

}  // namespace kernel
}  // namespace cmapsim
