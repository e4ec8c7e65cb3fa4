// Handles cases during which one of our processes was killed: by the kernel's out-of-memory killer,
// by a limit of a container, or by a user. That says nothing about the target, unless the target
// did it.
//
//   KilledCase killed;
//   for (;;) {
//     auto trace = worker.Run(plan, level);
//     switch (killed.After(worker, trace, live)) { ... }    // done, again, or nobody can say
//   }
//
// The case is run once more with a fresh worker. A target that kills its own process does so each
// time at the same place. So three deaths at the same call with the same trace are blamed on the
// target. For all others the error names the cause, as far as the kernel tells it.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "conformance/targets/worker_process.h"
#include "sim/core/error_or.h"

namespace cmapsim {
inline namespace targets {

class KilledCase {
 public:
  enum class Next {
    kDone,   // the trace counts
    kAgain,  // with a fresh worker
    kError,  // error() says why
  };
  using Trace = ErrorOr<std::string_view>;

  KilledCase();
  // Says what to do after an attempt.
  [[nodiscard]] Next After(const WorkerProcess& worker, const Trace& trace, bool live);
  [[nodiscard]] const std::string& error() const { return error_; }
  // How often the process was killed.
  [[nodiscard]] int deaths() const { return deaths_; }

 private:
  int deaths_ = 0;
  bool same_place_ = true;  // so far
  std::string place_;       // of the first death
  std::string error_;
};

}  // namespace targets
}  // namespace cmapsim
