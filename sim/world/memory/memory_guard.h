// Measures the resident memory of other processes. RLIMIT_DATA cannot serve as the limit, because
// sanitizers and some language runtimes reserve far more memory than they use.
//
//   MemoryGuard guard(uint64_t{2} << 30);
//   while (IsRunning(child)) {
//     if (guard.IsDue() && guard.Check({child})) kill(child, SIGKILL);
//   }
//
// Anonymous, shared and swapped memory counts. Mapped files do not, because Linux can drop them.
#pragma once

#include <sys/types.h>

#include <cstdint>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "sim/core/time.h"

namespace cmapsim {
inline namespace world {

// What has exceeded the limit.
struct MemoryExcess {
  bool is_program = false;  // the processes of the program together, or else a single process
  std::string name = {};    // of that single process
};

class MemoryGuard {
 public:
  // `limit` is in bytes; 0 means no limit.
  explicit MemoryGuard(uint64_t limit);

  // Whether it is time for the next Check. This is cheap, and short runs are never measured.
  [[nodiscard]] bool IsDue() const;
  // Measures `roots` and their descendants. The processes in `program` share the limit; they are
  // named by their pids in their own namespace. Each other process has the whole limit.
  [[nodiscard]] std::optional<MemoryExcess> Check(const std::vector<pid_t>& roots,
                                                  const std::set<pid_t>& program = {});

  [[nodiscard]] uint64_t limit() const { return limit_; }

 private:
  uint64_t limit_;
  Nanos due_ns_;
};

}  // namespace world
}  // namespace cmapsim
