// The virtual host as the engine of a test's body. libcmapsim_cases.so (../hosted) offers this,
// and functions of the C library and of libcmap.
//
//   engine.Clear();                          // in the test program
//   if (fork() == 0) engine.Run(client);     // the state that is left is shared with the parent
//   engine.Trace(); engine.Lacking();        // in the test program, after the child has ended
//
// Both engines define the C library's functions, so each needs a library of its own. This one is
// preloaded behind libcmapsim_tests.so, and each passes on the calls that are not of its client.
#pragma once

#include <cstdint>
#include <functional>
#include <string_view>

#include "testing/unit/engines/test_engine.h"

namespace cmapsim {
inline namespace unit {

class HostEngine : public TestEngine {
 public:
  virtual void Clear() = 0;
  // Calls `client`, which must end the process. Returns if the virtual host ends the run first, as
  // at a deadlock. If the run needs a world, the process exits before that call has any effect.
  virtual void Run(const std::function<void()>& client) = 0;
  // What the run has needed a world for, such as "fork". Empty: nothing.
  [[nodiscard]] virtual std::string_view Lacking() = 0;
  // The message of a broken invariant, if that has ended the run.
  [[nodiscard]] virtual std::string_view InternalError() = 0;
  // The number of interposed calls so far.
  [[nodiscard]] virtual uint64_t CountCalls() = 0;
  // Allows system calls on a real descriptor that the harness has opened in this run.
  virtual void AllowDescriptor(int fd) = 0;
  // The run needs a world if it has inherited this real descriptor.
  virtual void CheckRead(int fd) = 0;
};

inline constexpr int kFirstVirtualDescriptor = 64;
inline constexpr Nanos kEpochOfTests = 1'800'000'000 * kSecond;  // the wall clock of a new world
inline constexpr char kHostEngineFile[] = "libcmapsim_cases.so";
// The name of a function without parameters that returns a HostEngine*. Call it once.
inline constexpr char kHostEngineFunction[] = "cmapsim_make_host_engine";

}  // namespace unit
}  // namespace cmapsim
