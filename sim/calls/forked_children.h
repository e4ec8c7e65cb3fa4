// Keeps children that the target forks away from the run. They cannot write to the trace or answer
// for the worker, and they end when the worker ends.
//
//   DetachForkedChildren({{trace, kTraceFileSize}}, control_fd);  // once, by whom client code runs
//
// A child goes on in the library's code, and ends when that code returns to the harness.
#pragma once

#include <cstddef>
#include <initializer_list>

namespace cmapsim {
inline namespace calls {

struct SharedMemory {
  void* begin;
  size_t size;
};

// A child gets a private copy of each piece of memory, at most four. Its end of the channel is
// connected to nothing.
void DetachForkedChildren(std::initializer_list<SharedMemory> memory, int channel_fd);

// Ends the process if it is such a child. Otherwise does nothing.
void EndForkedChild();

}  // namespace calls
}  // namespace cmapsim
