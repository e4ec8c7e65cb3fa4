// A guest: a process that was started on the real host, and then becomes the program of a new
// world (world.h). The body of a test is one, and so is a copy of a driver.
//
// Its owner makes the world (guest_world.h). The guest maps the kernel into its own memory and
// calls it (visit.h). From then on it is a process of the world like any other, and so are its
// threads and children.
//
// Beside a guest the service is as quick as that of the virtual host: it does all that it can after
// each system call of the program. Then the same thread goes on, if it can.
#pragma once

#include <array>
#include <atomic>
#include <cstdint>

namespace cmapsim {
inline namespace kernel {

struct AdoptedProcess {
  // Set by the owner.
  std::array<char, 4096> kernel;  // its path; empty: the world has no guest
  bool is_plan_client;            // as in sim/server/leader.h

  std::atomic<uint32_t> thread;  // the index that the guest may take, plus 1
  std::atomic<int> pid;          // Linux's; 0: it has not come yet
  std::atomic<bool> leaves;      // it goes back to the real host
  bool ended;
  int ran_last;  // the program's thread that had the turn last: an index
  int backlog;   // the service's thread, if it looks for room after each call of the program; or 0

  // What the guest says of its own end.
  std::array<char, 64> ending;  // as in a trace; empty: its wait status tells
  std::array<char, 192> left;   // the fields of the trace's line `left`

  [[nodiscard]] bool exists() const { return kernel[0] != '\0'; }
};

// The abstract name of the socket on which the leader of the service takes the guest's orders
// (sim/server/leader.h).
inline constexpr char kRequestSocket[] = "\0cmapsim-orders";

// The kernel's entry is this function, too. It returns 0 or -errno.
enum class Visit : long { kBegins = 1, kEnds = 2 };
using VisitFunction = long (*)(Visit visit, const char* vdso);

}  // namespace kernel
}  // namespace cmapsim
