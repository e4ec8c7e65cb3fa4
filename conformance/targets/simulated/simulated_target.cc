#include "conformance/targets/simulated/simulated_target.h"

#include <algorithm>
#include <array>
#include <filesystem>
#include <string_view>
#include <vector>

#include "sim/host/process/imports.h"
#include "sim/trace/ending.h"
#include "sim/trace/line.h"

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
  const bool of_system =
      std::ranges::any_of(std::array{"/usr/lib/", "/lib/", "/usr/lib64/", "/lib64/"},
                          [&](const char* begin) { return library.starts_with(begin); });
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

std::vector<std::string> CallsWithoutRow(const std::vector<std::string>& files) {
  const auto missing = UnknownImports(files);
  if (!missing) return {"imports that cannot be read: " + missing.error()};
  std::vector<std::string> calls;
  for (const UnknownImport& one : *missing) calls.push_back(one.symbol + " of " + one.file);
  return calls;
}

}  // namespace

ErrorOr<std::unique_ptr<SimulatedTarget>> SimulatedTarget::Open(const TargetSpec& spec) {
  auto worker = WorkerProcess::Start(OptionsFor(spec.worker, spec.library));
  if (!worker) return Error(worker.error());
  const std::string& said = (*worker)->information();
  TargetInfo info = InfoOf(spec, "simulated", said);
  info.calls_without_row = CallsWithoutRow(OwnFiles(ListOf(LineOf(said, "files")), info.library));
  return std::unique_ptr<SimulatedTarget>(
      new SimulatedTarget(std::move(info), std::move(*worker), spec.worker));
}

ErrorOr<std::string_view> SimulatedTarget::Run(const Plan& plan, TraceLevel level) {
  auto trace = WorkerTarget::Run(plan, level);
  const auto ending = trace ? EndingOf(*trace) : std::nullopt;
  if (!ending || ending->kind != EndingKind::kLimit || ending->detail != "world") return trace;
  if (const std::string_view lacking = SummaryIn(*trace, "lacks"); told_ && !lacking.empty())
    std::exchange(told_, nullptr)(lacking);
  if (in_worlds_ == nullptr) {
    const auto sim = std::filesystem::path(executable_).parent_path().parent_path();
    auto worker = WorkerProcess::Start(OptionsFor(sim / "process/guest_worker", info().library));
    if (!worker) return Error(worker.error());
    in_worlds_.reset(new SimulatedTarget(info(), std::move(*worker), executable_));
  }
  return in_worlds_->WorkerTarget::Run(plan, level);
}

}  // namespace targets
}  // namespace cmapsim
