#include "conformance/programs/runner/run_check.h"

#include <fcntl.h>
#include <unistd.h>

#include <utility>
#include <vector>

#include "sim/core/machine/memory_file.h"
#include "sim/core/process/process.h"
#include "sim/world/memory/memory_limit.h"

namespace cmapsim {
inline namespace programs {
namespace {

// A check that hangs must not hang the search.
constexpr int kCheckSeconds = 60;
constexpr char kNoMemoryForCheck[] =
    "cannot allocate memory for the input files of the --check command";
constexpr char kCheckHangs[] = "the --check command timed out after 60 s";
// After the command has lost this many snapshots, such as by exec, each run gets a new world.
constexpr int kMostSnapshots = 3;

// `how`: "status 1"
std::string TextOfFailedCheck(const std::string& how, std::string output) {
  while (output.ends_with('\n')) output.pop_back();
  output.erase(0, output.rfind('\n') + 1);
  return "the --check command failed with " + how + (output.empty() ? "" : ": " + output);
}

}  // namespace

RunCheck::RunCheck(const std::string& command, std::shared_ptr<SandboxHost> host)
    : host_(std::move(host)) {
  plan_.horizon_ns = kDay;
  fcntl(said_.fd(), F_SETFL, O_APPEND);
  spec_.files.changes = FileSpec::kPrivate;
  spec_.bounds = {
      .until_ns = kDay, .real_limit_ns = kCheckSeconds * kSecond, .memory_limit = MemoryLimit()};
  spec_.output = spec_.errors = said_.fd();
  // The first process of the world keeps these descriptors, whatever the check's processes close.
  std::vector<std::string> paths;
  for (const MemoryFile& file : files_) {
    constexpr int kFirstOfCheck = 100;
    const int number = kFirstOfCheck + static_cast<int>(paths.size());
    spec_.descriptors.emplace_back(file.fd(), number);
    paths.push_back("/proc/" + std::to_string(kFirstNumber) + "/fd/" + std::to_string(number));
  }
  spec_.variables = OwnVariables({"CMAPSIM_OUTPUT=" + paths[0], "CMAPSIM_ERRORS=" + paths[1],
                                  "CMAPSIM_KEYS=" + paths[2], "CMAPSIM_TRACE=" + paths[3]});
  // The snapshot fixes the environment, so the ending is read from a file. Without `exit` the shell
  // would exec its last command, which a snapshot cannot undo.
  const std::string script =
      "read -r CMAPSIM_ENDING <" + paths[4] + "; export CMAPSIM_ENDING; " + command + "\nexit";
  spec_.entry = ExecEntry{"/bin/sh", {"sh", "-c", script}, /*own_input=*/true};
}

ErrorOr<void> RunCheck::Start(const SnapshotSpec& snapshot, const std::string& directory) {
  world_.reset();
  if (!said_.Fill({})) return Error(kNoMemoryForCheck);
  spec_.snapshot = snapshot;
  spec_.files.earlier = directory;
  return World::Start(host_, spec_, std::cref(plan_)).map([this](std::unique_ptr<World> world) {
    world_ = std::move(world);
  });
}

ErrorOr<RunResult> RunCheck::Run(const std::string& directory) {
  const auto has_snapshot = [this] { return world_ && world_->snapshot() != nullptr; };
  const auto run = [this] { return world_->Run(); };
  if (!has_snapshot() && snapshots_ < kMostSnapshots) {
    ++snapshots_;
    auto taken = Start({SnapshotPoint::kFunction, std::string(kAtStart)}, {}).and_then(run);
    if (!taken) return taken;
  }
  if (has_snapshot() && world_->Restore(plan_, directory).value_or(false)) return run();
  return Start({}, directory).and_then(run);
}

std::string RunCheck::Of(const ProgramOutcome& run, const std::string& directory) {
  if (!files_[0].Fill(run.output) || !files_[1].Fill(run.errors) || !files_[2].Fill(run.keys) ||
      !files_[3].Fill(run.trace) || !files_[4].Fill(run.ending.text + "\n")) {
    return kNoMemoryForCheck;
  }
  const auto ended = Run(directory);
  if (!ended) return "cannot run the --check command: " + ended.error();
  const RunEnding& how = ended->ending;
  if (how.status == 0) return {};
  if (how.limit == RunLimit::kRealTime) return kCheckHangs;
  return TextOfFailedCheck(how.status ? "status " + std::to_string(*how.status) : how.text,
                           said_.Read());
}

}  // namespace programs
}  // namespace cmapsim
