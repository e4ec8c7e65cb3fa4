#include "conformance/cluster/run/common_start.h"

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <memory>
#include <utility>

#include "conformance/cluster/plan/plan_text.h"
#include "conformance/targets/interruption.h"
#include "sim/core/machine/runfiles.h"
#include "sim/core/process/proc.h"
#include "sim/world/files/writable.h"
#include "sim/world/sandboxed/sandbox_host.h"

namespace cmapsim {
inline namespace cluster {
namespace {

// Returns the plan without all that has no effect on a run before it reaches `place`.
ClusterPlan PlanUpTo(int place, ClusterPlan plan) {
  plan.steps.resize(static_cast<size_t>(place));
  // At `place`, the last step has waited but not yet acted, so keep only its timing.
  if (place > 0) plan.steps.back() = plan.steps.back().Moment();
  plan.oracles.clear();
  plan.allow.clear();
  plan.until = 0;
  if (place == 0) plan.seed = plan.forming_seed();
  return plan;
}

// Whether the cluster is probably idle at the place, as it is after a timed wait. A step that waits
// for a phase, or does not wait at all, acts while the nodes are busy.
bool IsAtRest(int place, const ClusterPlan& plan) {
  if (place == 0) return plan.rest_after_forming() >= kClusterTick;
  const ClusterStep& step = plan.steps[static_cast<size_t>(place - 1)];
  return step.wait > 0 || (step.when == Phase::kNone && step.after > 0);
}

// A checkpoint cannot hold the log of system calls, the record of which data was synced, or files
// of the real machine. Runs that need one of these, and runs in real time, use none.
bool CanHaveCheckpoints(const WorldSpec& spec) {
  return !std::get<ClusterEntry>(spec.entry).is_real && spec.files.changes == FileSpec::kPrivate &&
         WritableDirectories().empty() && spec.files.coverage.empty() && !spec.files.tracks_syncs &&
         !spec.recording.logs;
}

// A checkpoint cannot tell files without a type apart, such as eventfds and epoll instances. No run
// inherits one, so that runs with and without a checkpoint are alike.
void WithholdUntypedDescriptors() {
  for (const int fd : NumberedEntriesOf("/proc/self/fd")) {
    struct stat status = {};
    if (fd > STDERR_FILENO && fstat(fd, &status) == 0 && (status.st_mode & S_IFMT) == 0)
      fcntl(fd, F_SETFD, FD_CLOEXEC);
  }
}

// The source tree has a separate first process for clusters. An installation has only one for all
// worlds, which can run clusters too and is found as WorldFiles().init.
EncodedScenario ScenarioForFirstProcess(const ClusterScenario& scenario) {
  constexpr char kOfClusters[] = "sim/cluster/first_process";
  return {EncodeScenario(scenario), scenario.plan.seed, scenario.plan.forming_seed(),
          FindShippedFile(kOfClusters) ? kOfClusters : WorldFiles().init};
}

}  // namespace

std::optional<int> CommonCheckpoint(const ClusterPlan& plan, const ClusterPlan& other) {
  const auto differs = std::ranges::mismatch(plan.steps, other.steps).in1;
  for (auto place = static_cast<int>(differs - plan.steps.begin()); place >= 0; --place) {
    if (IsAtRest(place, plan) && IsAtRest(place, other) &&
        PlanUpTo(place, plan) == PlanUpTo(place, other))
      return place;
  }
  return std::nullopt;
}

ErrorOr<RunResult> RunFromCommonStart(const CommonStart& start, const ClusterPlan& plan,
                                      WorldSpec spec, const ClusterScenario& scenario,
                                      const World::Follower& follows, CheckpointUse& taken) {
  WithholdUntypedDescriptors();
  const EncodedScenario encoded = ScenarioForFirstProcess(scenario);
  if (start.store == nullptr || !CanHaveCheckpoints(spec)) {
    if (start.store != nullptr)
      taken.obstacle = "checkpoints do not support --writable, coverage builds or `unsynced: lost`";
    return RunWorld(spec, std::cref(encoded), follows);
  }
  // The key includes the timing, because that is derived from the whole plan: a step after the
  // place may change a timeout.
  const std::string timing = std::to_string(scenario.timing.token) + " " +
                             std::to_string(scenario.timing.detect) + " " +
                             std::to_string(scenario.timing.patience) + "\n";
  const auto key = [&](int place) { return timing + FormatClusterPlan(PlanUpTo(place, plan)); };
  std::unique_ptr<CheckpointStore::Lease> from;
  for (auto place = static_cast<int>(plan.steps.size()); place >= 0 && from == nullptr; --place) {
    if (!IsAtRest(place, plan)) continue;
    from = start.store->Find(key(place));
    if (from != nullptr) taken.place = place;
  }
  if (auto into = start.place > taken.place ? start.store->Reserve(key(*start.place)) : nullptr) {
    spec.checkpoint = {.from = from ? from->fd() : -1, .into = into->fd(), .place = *start.place};
    const auto saving =
        RunWorld(spec, std::cref(encoded), [](std::string_view) { return !WasInterrupted(); });
    if (saving && saving->saved) {
      into->MarkComplete();
      from = std::move(into);
      taken.place = start.place;
    } else {
      taken.obstacle = saving ? saving->checkpoint_obstacle : saving.error();
      into->Reject(taken.obstacle);
    }
  }
  if (from != nullptr) {
    spec.checkpoint = {.from = from->fd()};
    auto run = RunWorld(spec, std::cref(encoded), follows);
    if (run && run->checkpoint_obstacle.empty()) return run;
    taken = {.obstacle = run ? run->checkpoint_obstacle : run.error()};
    from->Reject(taken.obstacle);
  }
  spec.checkpoint = {};
  return RunWorld(spec, std::cref(encoded), follows);
}

}  // namespace cluster
}  // namespace cmapsim
