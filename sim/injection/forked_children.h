// Keeps children that the target forks away from the run. They cannot write to the trace or answer
// for the worker, and they end when the worker ends.
//
//   DetachForkedChildren({{trace, kTraceFileSize}}, control_fd);  // once, before client code runs
//
// A child goes on in the library's code, and ends when that code returns to the harness.
#pragma once

#include <cstddef>
#include <initializer_list>

namespace cmapsim {
inline namespace injection {

// A range of shared memory that a forked child must not change for its parent.
struct SharedMemory {
  void* begin;
  size_t size;
};

// From now on, each forked child gets a private copy of each range in `memory`, at most four, and
// its `channel_fd` is connected to nothing.
void DetachForkedChildren(std::initializer_list<SharedMemory> memory, int channel_fd);

// Ends the process if it is a child that the target has forked. Otherwise does nothing.
void EndForkedChild();

}  // namespace injection
}  // namespace cmapsim
