// A Target that runs a client library on the virtual host.
//
//   auto target = SimulatedTarget::Open({.worker = worker, .library = "/usr/lib/libcmap.so.4"});
//   if (!target) std::cerr << target.error();
//
// A plan in which the library needs more than the virtual host has is run again in a world
// (sim/host/machine/virtual_host.h). Each plan decides that for itself.
#pragma once

#include <functional>
#include <memory>
#include <string>
#include <string_view>
#include <utility>

#include "conformance/targets/worker_target.h"
#include "sim/core/error_or.h"

namespace cmapsim {
inline namespace targets {

class SimulatedTarget : public WorkerTarget {
 public:
  [[nodiscard]] static ErrorOr<std::unique_ptr<SimulatedTarget>> Open(const TargetSpec& spec);

  [[nodiscard]] ErrorOr<std::string_view> Run(const Plan& plan, TraceLevel level) override;
  void Renew() override;
  [[nodiscard]] std::string LogTail(size_t lines) const override {
    return WorkerTarget::LogTail(lines) + (in_worlds_ != nullptr ? in_worlds_->LogTail(lines) : "");
  }
  [[nodiscard]] std::string Output() const override {
    return ran_in_world_ ? in_worlds_->Output() : WorkerTarget::Output();
  }
  [[nodiscard]] bool has_needed_world() const { return in_worlds_ != nullptr; }
  // `told` gets what the virtual host lacks, such as "socketpair", and the plan, when the library
  // first needs a world.
  void OnNeedOfWorld(std::function<void(std::string_view, const Plan&)> told) {
    told_ = std::move(told);
  }
  // `told` gets each of TargetInfo::calls_without_row that a run has made, at least once.
  void OnCallWithoutRow(std::function<void(const std::string&)> told) {
    told_of_call_ = std::move(told);
  }

 private:
  SimulatedTarget(TargetInfo info, std::unique_ptr<WorkerProcess> worker, std::string executable)
      : WorkerTarget(std::move(info), std::move(worker)), executable_(std::move(executable)) {}

  // `is_bypass`: the library works past the C library.
  [[nodiscard]] ErrorOr<std::string_view> RunInWorld(const Plan& plan, TraceLevel level,
                                                     const std::string& lacking, bool is_bypass);
  // Gives an error unless the library connects and finalizes.
  [[nodiscard]] ErrorOr<void> TryConnection();

  const std::string executable_;
  bool reads_vdso_ = false;
  bool is_sanitized_ = false;
  bool has_tried_worlds_ = false;
  bool ran_in_world_ = false;  // the last plan
  std::function<void(std::string_view, const Plan&)> told_;
  std::function<void(const std::string&)> told_of_call_ = [](const std::string&) {};
  std::unique_ptr<SimulatedTarget> in_worlds_;  // null until a plan needs it
};

}  // namespace targets
}  // namespace cmapsim
