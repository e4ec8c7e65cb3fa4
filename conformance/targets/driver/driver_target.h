// A Target whose client is a driver in a world: a program in any language.
//
//   auto target = DriverTarget::Open({.host = so, .command = {"/usr/bin/python3", "driver.py"}});
//
// docs/porting.md describes drivers. A preloaded library turns the driver's process into the worker
// (sim/driver/driver_process.cc).
#pragma once

#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "conformance/targets/worker_target.h"
#include "sim/core/error_or.h"

namespace cmapsim::inline targets {

struct DriverTargetOptions {
  std::string host;                  // path of libcmapsim_driver.so
  std::vector<std::string> command;  // a shell that executes the driver, with its arguments
  Transport transport = Transport::kShm;
  std::string shown;   // the command as the user gave it
  bool talks = false;  // the lines of both sides go to its log
};

class DriverTarget : public WorkerTarget {
 public:
  [[nodiscard]] static ErrorOr<std::unique_ptr<DriverTarget>> Open(DriverTargetOptions options);

  // What the driver calls itself: "ctypes 1, Python 3.11.2".
  [[nodiscard]] std::string introduction() const;
  [[nodiscard]] ErrorOr<std::string_view> Run(const Plan& plan, TraceLevel level) override;

 private:
  DriverTarget(TargetInfo info, std::unique_ptr<WorkerProcess> worker, std::string hello)
      : WorkerTarget(std::move(info), std::move(worker)), hello_(std::move(hello)) {}

  void SayLastLines(std::string_view trace) const;

  const std::string hello_;  // what the driver has said of itself
};

}  // namespace cmapsim::targets
