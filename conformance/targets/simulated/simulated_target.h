// A Target that runs a client library on the virtual host.
//
//   auto target = SimulatedTarget::Open({.worker = worker, .library = "/usr/lib/libcmap.so.4"});
//   if (!target) std::cerr << target.error();
//
// A plan in which the library needs more than the virtual host has is run again in a world
// (sim/host/machine/virtual_host.h). Each plan decides that for itself.
//
// A raw system call on simulated resources, such as poll, needs a world too. Before Linux 5.11,
// only raw calls through syscall(2) are detected. If a file of the library refers to
// __vdso_clock_gettime, all plans run in a world, because the library could read the clock without
// a call that can be intercepted.
//
// Rare limits of the virtual host, besides those in docs/reference/check.md:
// - If the library truncates a mapped file in /dev/shm, the next access raises SIGSEGV (SIGBUS on
//   Linux) or kills the simulated service.
// - If it passes memory that it has never written to a real system call other than read, the call
//   can fail with EFAULT.
// - Its files are closed between cases.
// - A race in an inlined copy is not detected, because only a call of memcpy switches threads.
// - ASan checks its stack, globals and heap, including accesses by libqb and by functions such as
//   memcpy. clang links no sanitizer runtime into a library, so that of the installed clang is
//   loaded.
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
