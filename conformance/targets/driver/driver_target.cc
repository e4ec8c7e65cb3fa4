#include "conformance/targets/driver/driver_target.h"

#include <atomic>
#include <cstdio>

#include "sim/plan/trace/ending.h"

namespace cmapsim {
inline namespace targets {
namespace {

constexpr size_t kLastLines = 5;

}  // namespace

ErrorOr<std::unique_ptr<DriverTarget>> DriverTarget::Open(const TargetSpec& spec, bool talks) {
  WorkerOptions worker_options;
  worker_options.executable = "/bin/sh";
  worker_options.arguments = {"-c", "exec " + spec.driver};
  worker_options.path += ":" + CallersPath();
  worker_options.names_descriptors = false;
  worker_options.client = "the driver";
  // Python's hash order would otherwise differ from run to run.
  worker_options.variables = {"LD_PRELOAD=" + spec.worker,
                              std::string("CMAPSIM_DRIVER=") + (talks ? "talk" : "1"),
                              "PYTHONHASHSEED=0"};
  auto worker = WorkerProcess::Start(worker_options);
  if (!worker) return Error(worker.error());
  std::string said = (*worker)->information();
  if (LineOf(said, "reset") != "fork") {
    worker->reset();
    worker_options.variables.emplace_back("CMAPSIM_DRIVER_EACH=1");
    worker = WorkerProcess::Start(std::move(worker_options));
    if (!worker) return Error(worker.error());
  }
  TargetInfo info = InfoOf(spec, "simulated", said);
  info.version = LineOf(said, "version");
  return std::unique_ptr<DriverTarget>(
      new DriverTarget(std::move(info), std::move(*worker), std::move(said)));
}

// Prints the driver's last lines of output, for the first few plans that it did not finish.
void DriverTarget::PrintLastOutputLines(std::string_view trace) const {
  constexpr int kMostSaid = 3;
  static std::atomic<int> said = 0;
  const auto ending = EndingOf(trace);
  if (!ending || (ending->kind != EndingKind::kCrash && ending->kind != EndingKind::kExit)) return;
  const std::string lines = LogTail(kLastLines);
  if (lines.empty() || said.fetch_add(1) >= kMostSaid) return;
  std::fprintf(stderr, "cmapsim: the driver terminated (%.*s); its last output was:\n%s\n",
               static_cast<int>(ending->words.size()), ending->words.data(), lines.c_str());
}

std::string DriverTarget::introduction() const {
  std::string text(LineOf(hello_, "name"));
  const std::string_view version = LineOf(hello_, "version");
  const std::string_view language = LineOf(hello_, "language");
  if (!version.empty()) text.append(" ").append(version);
  if (!language.empty()) text.append(", ").append(language);
  return text;
}

ErrorOr<std::string_view> DriverTarget::Run(const Plan& plan, TraceLevel level) {
  auto trace = WorkerTarget::Run(plan, level);
  if (trace) PrintLastOutputLines(*trace);
  return trace;
}

}  // namespace targets
}  // namespace cmapsim
