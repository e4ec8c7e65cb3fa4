// A Target whose client is a driver in a world: a program in any language.
//
//   auto target = DriverTarget::Open({.worker = so, .driver = "python3 driver.py"});
//
// docs/guides/porting.md describes drivers. A preloaded library turns the driver's process into the
// worker (sim/preload/driver/driver_process.cc).
//
// corosync's cmap_get copies the whole value into a zero-length buffer, which can corrupt a
// driver's heap. If the value is longer than 16 bytes, and the driver exits, hangs or exceeds a
// limit in that call, the judge counts this as corosync's known crash.
//
// Against a real corosync a driver runs in real time, which needs namespaces. Without them that
// target is skipped, unless the user has specified the daemon.
#pragma once

#include <memory>
#include <string>
#include <string_view>

#include "conformance/targets/worker_target.h"
#include "sim/core/error_or.h"

namespace cmapsim {
inline namespace targets {

class DriverTarget : public WorkerTarget {
 public:
  // `talks`: the lines of both sides go to the driver's log.
  [[nodiscard]] static ErrorOr<std::unique_ptr<DriverTarget>> Open(const TargetSpec& spec,
                                                                   bool talks = false);

  // What the driver calls itself: "ctypes 1, Python 3.11.2".
  [[nodiscard]] std::string introduction() const;
  [[nodiscard]] ErrorOr<std::string_view> Run(const Plan& plan, TraceLevel level) override;

 private:
  DriverTarget(TargetInfo info, std::unique_ptr<WorkerProcess> worker, std::string hello)
      : WorkerTarget(std::move(info), std::move(worker)), hello_(std::move(hello)) {}

  void PrintLastOutputLines(std::string_view trace) const;

  const std::string hello_;  // what the driver has said of itself
};

}  // namespace targets
}  // namespace cmapsim
