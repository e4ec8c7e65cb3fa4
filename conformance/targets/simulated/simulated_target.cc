#include "conformance/targets/simulated/simulated_target.h"

#include <algorithm>
#include <filesystem>
#include <string_view>
#include <vector>

#include "sim/core/machine/runfiles.h"
#include "sim/core/process/files.h"
#include "sim/core/text.h"
#include "sim/host/process/imports.h"
#include "sim/plan/trace/ending.h"
#include "sim/plan/trace/line.h"
#include "sim/plan/trace/trace.h"
#include "sim/world/corosync/build_environment.h"
#include "sim/world/corosync/build_tree.h"

namespace cmapsim {
inline namespace targets {
namespace {

// Returns the loaded files of a worker that belong to the target: the library, libqb and corosync's
// other libraries. Files in the library's directory belong to it too, unless that is the system's
// directory.
std::vector<std::string> OwnFiles(const std::vector<std::string>& files,
                                  const std::string& library) {
  namespace fs = std::filesystem;
  std::vector<std::string> own;
  const fs::path directory = fs::path(library).parent_path();
  const bool of_system = IsOfSystem(library);
  for (const fs::path file : files) {
    const std::string name = file.filename();
    const bool known =
        name.starts_with("libcmap") || name.starts_with("libqb") || name.starts_with("libcorosync");
    if (known || file == library || (!of_system && file.parent_path() == directory)) {
      own.push_back(file);
    }
  }
  return own;
}

// The runtimes of Go and of rustix read the clock without the C library, and without a system call.
bool NamesClockOfVdso(const std::string& file) {
  return ReadWhole(file).value_or("").find("__vdso_clock_gettime") != std::string::npos;
}

}  // namespace

ErrorOr<std::unique_ptr<SimulatedTarget>> SimulatedTarget::Open(const TargetSpec& spec) {
  WorkerOptions options = OptionsFor(spec.worker, spec.library, spec.libqb_directory);
  auto worker = WorkerProcess::Start(options);
  if (!worker) return Error(worker.error());
  const std::string& said = (*worker)->information();
  TargetInfo info = InfoOf(spec, "simulated", said);
  const std::vector<std::string> files = OwnFiles(ListOf(LineOf(said, "files")), info.library);
  const auto unknown = UnknownImports(files);
  if (!unknown) info.calls_without_row = {"imports that cannot be read: " + unknown.error()};
  if (unknown && !unknown->empty()) {
    for (const UnknownImport& one : *unknown) {
      info.calls_without_row.push_back(one.symbol + " of " + one.file);
      options.arguments.push_back("--watch-import=" + one.symbol);
    }
    worker = WorkerProcess::Start(std::move(options));
    if (!worker) return Error(worker.error());
  }
  std::unique_ptr<SimulatedTarget> target(
      new SimulatedTarget(std::move(info), std::move(*worker), spec.worker));
  target->reads_vdso_ = std::ranges::any_of(files, &NamesClockOfVdso);
  target->is_sanitized_ =
      std::ranges::any_of(files, [](const std::string& file) { return IsSanitized(file, ""); });
  return target;
}

ErrorOr<std::string_view> SimulatedTarget::Run(const Plan& plan, TraceLevel level) {
  if (reads_vdso_) return RunInWorld(plan, level, "the vDSO clock", /*is_bypass=*/true);
  ran_in_world_ = false;
  auto trace = WorkerTarget::Run(plan, level);
  for (const std::string& name : SplitWords(called_imports())) {
    for (const std::string& call : info().calls_without_row) {
      if (call.starts_with(name + " ")) told_of_call_(call);
    }
  }
  const auto ending = trace ? EndingOf(*trace) : std::nullopt;
  if (ending && ending->kind == EndingKind::kHang && plan.schedule.at_copies) {
    // Run again without task switches at copies: a task that was preempted at a copy may hold a
    // lock on which another task spins.
    Plan without = plan;
    without.schedule.at_copies = false;
    return Run(without, level);
  }
  if (!ending || ending->kind != EndingKind::kLimit || ending->detail != "world") return trace;
  // A sanitized library gets a new worker, because the case may have ended inside the sanitizer's
  // runtime, whose locks the worker cannot restore.
  if (is_sanitized_) WorkerTarget::Renew();
  return RunInWorld(plan, level, std::string(SummaryIn(*trace, "lacks")),
                    !SummaryIn(*trace, "bypassed").empty());
}

ErrorOr<std::string_view> SimulatedTarget::RunInWorld(const Plan& plan, TraceLevel level,
                                                      const std::string& lacking, bool is_bypass) {
  if (told_ && !lacking.empty()) std::exchange(told_, nullptr)(lacking, plan);
  if (in_worlds_ == nullptr) {
    const std::filesystem::path root = RootOfFile(executable_, kSimulatedWorker);
    auto worker = WorkerProcess::Start(
        OptionsFor(root / kGuestWorker, info().library, info().libqb_directory));
    if (!worker) return Error(worker.error());
    in_worlds_.reset(new SimulatedTarget(info(), std::move(*worker), executable_));
  }
  if (is_bypass && !std::exchange(has_tried_worlds_, true)) {
    if (const auto works = in_worlds_->TryConnection(); !works) {
      return Error("cmapsim cannot run this library, which needs " + lacking +
                   ": even without a fault, " + works.error() +
                   "; check the library with --service=corosync --real-time");
    }
  }
  ran_in_world_ = true;
  return in_worlds_->WorkerTarget::Run(plan, level);
}

void SimulatedTarget::Renew() {
  WorkerTarget::Renew();
  if (in_worlds_ != nullptr) in_worlds_->Renew();
}

ErrorOr<void> SimulatedTarget::TryConnection() {
  Plan plan;
  for (const Op op : {Op::kInitialize, Op::kFinalize}) plan.steps.emplace_back().op = op;
  NumberSteps(plan);
  const auto trace = WorkerTarget::Run(plan, TraceLevel::kApi);
  if (!trace) return Error(trace.error());
  const auto events = ParseTrace(*trace);
  const auto succeeds = [](const TraceEvent& event) {
    return event.mark == '<' && event.word == "CS_OK";
  };
  if (events && std::ranges::count_if(*events, succeeds) == std::ssize(plan.steps)) return {};
  return Error("cmap_initialize or cmap_finalize fails in the simulation");
}

}  // namespace targets
}  // namespace cmapsim
