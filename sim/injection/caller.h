// Whose code runs on this thread. Each interposed call asks that first: the calls of client code
// are counted and subject to faults, and those of the harness go to the C library.
//
//   SetClient(Caller::kClient);
//   api.cmap_finalize(handle);
//   SetClient(Caller::kHarness);
#pragma once

#include <cstdint>

namespace cmapsim {
inline namespace injection {

// Whose code a thread runs: cmapsim's own (the harness), or the code under test (the client).
// kOutsideRun is a fuzz target's code around its run. It gets the C library's functions, but its
// system calls are watched: the watch reads only the low byte, which is that of kClient.
enum class Caller : uint16_t { kHarness = 0, kClient = 1, kOutsideRun = 0x101 };

// It is in the initial thread-local storage, because malloc reads it too, and so reading it must
// not allocate.
inline thread_local constinit Caller t_client __attribute__((tls_model("initial-exec"))) =
    Caller::kHarness;

[[nodiscard]] inline bool InClient() { return t_client == Caller::kClient; }
[[nodiscard]] inline bool InHarness() { return t_client == Caller::kHarness; }
inline void SetClient(Caller caller) { t_client = caller; }

// As long as this object exists, its thread counts as the harness.
class HarnessScope {
 public:
  HarnessScope() { SetClient(Caller::kHarness); }
  ~HarnessScope() { SetClient(before_); }
  HarnessScope(const HarnessScope&) = delete;
  HarnessScope& operator=(const HarnessScope&) = delete;

 private:
  const Caller before_ = t_client;
};

}  // namespace injection
}  // namespace cmapsim
