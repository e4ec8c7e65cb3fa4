// The common part of targets that run plans in a worker process: everything except the start of the
// worker.
#pragma once

#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "conformance/targets/target.h"
#include "conformance/targets/worker_process.h"
#include "sim/core/error_or.h"

namespace cmapsim {
inline namespace targets {

// All that is needed to open a target. Each kind of target takes what concerns it.
struct TargetSpec {
  std::string worker;        // path of the worker; for a DriverTarget, of libcmapsim_driver.so
  std::string library = {};  // its directory is searched first for the libraries that it needs
  std::string driver = {};   // a shell command that makes the calls, in place of a library
  std::string library_sha256 = {};
  std::string version = {};               // of the library; empty: unknown
  std::string libqb = {};                 // the version of its libqb; empty: unknown
  std::string libqb_directory = {};       // as in TargetInfo
  std::string corosync = {};              // path of the daemon
  std::string corosync_library_dir = {};  // the daemon's own libraries; empty: the system's
  Transport transport = Transport::kShm;

  // The rest is for a LiveTarget.
  // "corosync", "served", or kByCommand and the command that starts another service; see Daemon.
  std::string service = "corosync";
  std::vector<std::string> not_offered = {};  // by the service (service_offer.h)
  // Waits three times as long before it decides that a client makes no progress. Used for repeated
  // cases.
  bool patient = false;
  bool real_time = false;  // on the machine's clock, and not in a world
};

class WorkerTarget : public Target {
 public:
  [[nodiscard]] const TargetInfo& info() const override { return info_; }
  [[nodiscard]] ErrorOr<std::string_view> Run(const Plan& plan, TraceLevel level) override;
  // For benchmarks. Runs the plan `repeat` times in one worker, and returns the last trace.
  [[nodiscard]] ErrorOr<std::string_view> RunRepeated(const Plan& plan, TraceLevel level,
                                                      uint32_t repeat);
  [[nodiscard]] std::string unprepared() const override { return worker_->unprepared(); }
  [[nodiscard]] LostDaemons AwaitCleanUp() override;
  [[nodiscard]] std::string Output() const override { return worker_->Output(); }
  void Renew() override { worker_->End(); }
  // The worker's process, for measuring it.
  [[nodiscard]] pid_t worker_pid() const { return worker_->pid(); }
  // The next run is in a new worker, which the debugger gets.
  void UseDebugger(WorkerDebugger* debugger) {
    Renew();
    worker_->UseDebugger(debugger);
  }
  // The last lines that the client printed.
  [[nodiscard]] virtual std::string LogTail(size_t lines) const { return worker_->LogTail(lines); }
  // What the worker said when it was ready.
  [[nodiscard]] const std::string& information() const { return worker_->information(); }

 protected:
  WorkerTarget(TargetInfo info, std::unique_ptr<WorkerProcess> worker)
      : info_(std::move(info)), worker_(std::move(worker)) {}
  [[nodiscard]] const std::string& called_imports() const { return worker_->called_imports(); }
  // Returns the options of a worker for this library.
  [[nodiscard]] static WorkerOptions OptionsFor(const std::string& executable,
                                                const std::string& library,
                                                const std::string& libqb_directory);
  // Returns the rest of the line that begins with `name` and ": ". Empty: there is none.
  [[nodiscard]] static std::string_view LineOf(std::string_view information, std::string_view name);
  // Splits "a, b".
  [[nodiscard]] static std::vector<std::string> ListOf(std::string_view text);
  // What the spec says of the client, and what its worker `said`. The target is called "<client>,
  // <how>, <transport>", and its service is "sim".
  [[nodiscard]] static TargetInfo InfoOf(const TargetSpec& spec, std::string_view how,
                                         std::string_view said);

 private:
  [[nodiscard]] LostDaemons ReceiveLostDaemons();
  // Fails if cmapsim's own service has exited during the run or the clean-up.
  [[nodiscard]] ErrorOr<void> CheckOwnService(std::string_view trace);

  TargetInfo info_;
  std::unique_ptr<WorkerProcess> worker_;
  Plan plan_;
  LostDaemons lost_own_services_;  // CheckOwnService has received them before AwaitCleanUp
};

}  // namespace targets
}  // namespace cmapsim
