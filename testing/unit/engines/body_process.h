// What the test program sets up for the process of a body, in a world or on the virtual host.
#pragma once

#include <cstdint>
#include <string>

#include "sim/core/time.h"
#include "testing/unit/forked_body.h"
#include "testing/unit/reports.h"

namespace cmapsim {
inline namespace unit {

// The path of libcmapsim_tests.so, as LD_PRELOAD has it.
[[nodiscard]] std::string PathOfTestHost();

// Reports in memory that forked processes share.
class SharedReports : public Reports {
 public:
  SharedReports();
  ~SharedReports();
  SharedReports(const SharedReports&) = delete;
  SharedReports& operator=(const SharedReports&) = delete;

  void CopyTo(BodyEnd& end) const;
};

// A file in memory that takes what a body's process writes on a standard stream.
class CapturedStream {
 public:
  CapturedStream();
  ~CapturedStream();
  CapturedStream(const CapturedStream&) = delete;
  CapturedStream& operator=(const CapturedStream&) = delete;

  // Call this in the body's process.
  void Replace(int stream) const;
  [[nodiscard]] bool IsTooLong() const;
  [[nodiscard]] std::string Read() const;

 private:
  const int fd_;
};

// The programs that a body starts get their library from the world.
void RemoveTestHostFromEnvironment();
// Call this directly after the fork.
void PrepareProcessOfBody(const CapturedStream& errors);

// The memory that a body may use, in bytes; 0: no limit. Ends the program if the variable is wrong.
[[nodiscard]] uint64_t MemoryLimitOfTests();
// The same for the CPU time that it may use without a system call.
[[nodiscard]] Nanos CpuLimitOfTests();

}  // namespace unit
}  // namespace cmapsim
