// The threads of a program that is in a deadlock, hangs or spins, and the report about them:
//
//   thread 0 waits in pthread_mutex_lock for a mutex that thread 1 holds
//     in body at lock_order.c:16 (test+0x1797)
//
// LinesOf (conformance/debug/unwind.h) writes that report with libdw. The libraries of unit tests
// and fuzzers must not load libdw and its four dependencies into each of the user's programs, so
// they call LinesFromStackPrinter, which runs the same function in another process.
#pragma once

#include <sys/types.h>
#include <sys/ucontext.h>

#include <array>
#include <cstdint>
#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace cmapsim {
inline namespace stacks {

// Its path below the root (sim/core/machine/runfiles.h).
inline constexpr std::string_view kStackPrinter = "conformance/debug/stack_printer";

// A thread that does not move while its stack is read.
struct StuckThread {
  std::string title;  // "thread 0 is running"
  pid_t pid = 0;      // as /proc has it; 0: its stack cannot be read
  std::string program = {};
  // cmapsim's own files in the process, whose frames are left out.
  std::string kernel = {};
  std::string preload = {};
  std::array<greg_t, REG_RIP + 1> registers = {};
  uint64_t stack_end = 0;  // the frames above this address are not the user's; 0: all are
  int memory = -1;         // in the stack printer: an inherited descriptor of /proc/PID/mem
};

// The titles of threads. `holder` and `joined` are names such as "thread 1"; an empty `holder` has
// ended.
[[nodiscard]] std::string TitleOfRunning(std::string_view thread, bool has_turn);
[[nodiscard]] std::string TitleOfWaiting(std::string_view thread, std::string_view call);
[[nodiscard]] std::string TitleOfLocking(std::string_view thread, std::string_view call,
                                         std::string_view holder);
[[nodiscard]] std::string TitleOfJoining(std::string_view thread, std::string_view call,
                                         std::string_view joined);

// Returns the lines of the report. If the program `printer` cannot run, the lines have no stacks,
// and the last one says so.
[[nodiscard]] std::vector<std::string> LinesFromStackPrinter(const std::string& printer,
                                                             std::span<const StuckThread> threads);
// These two take frames of the form "0x1234 /path/of/module", the innermost first.
// Returns lines such as "in Read at sampler.c:39 (sampler+0x24ab)". If `printer` cannot run, they
// have only the files and offsets.
[[nodiscard]] std::vector<std::string> DescribeFrames(const std::string& printer,
                                                      std::vector<std::string> frames);
// Returns "/src/nodes.c:17 in main". Empty if no frame is the user's, or `printer` cannot run.
[[nodiscard]] std::string DescribeFirstFrameOfUser(const std::string& printer,
                                                   std::vector<std::string> frames);
// In the stack printer: the threads that LinesFromStackPrinter has passed.
[[nodiscard]] std::vector<StuckThread> StuckThreadsIn(std::span<char* const> arguments);

}  // namespace stacks
}  // namespace cmapsim
