#include "conformance/cluster/runner/repeats.h"

#include <algorithm>
#include <cstdio>
#include <optional>

#include "conformance/cluster/clauses.h"
#include "conformance/cluster/plan_text.h"
#include "conformance/cluster/runner/in_processes.h"
#include "conformance/fixed/read_file.h"
#include "conformance/report/progress.h"
#include "conformance/report/results/compare_ids.h"
#include "conformance/search/lists.h"
#include "sim/core/sha256.h"

namespace cmapsim {
inline namespace cluster {
namespace {

constexpr int64_t kRepeats = 8;

// Variation 0 is the plan itself.
ClusterPlan WithOtherDelays(ClusterPlan plan, int64_t variation) {
  plan.seed += static_cast<uint64_t>(variation);
  if (variation != 0 && plan.jitter == 0) {
    plan.jitter = plan.latency / 2;
    plan.ordered = true;
  }
  return plan;
}

class Repeater {
 public:
  explicit Repeater(int jobs) : jobs_(jobs) {}

  [[nodiscard]] const ErrorOr<void>& done() const { return done_; }

  // Runs all variations of a plan that has shown the id. With `seeks` it runs the plan itself and
  // its variations, until one shows the id.
  RepeatedRuns Repeat(const std::string& id, const std::string& text, const Builds& builds,
                      bool seeks) {
    RepeatedRuns repeats;
    const auto plan = ParseClusterPlan(
        text, id,
        [](const std::string&) -> ErrorOr<std::vector<std::string>> { return Error(""); });
    if (!plan || !done_) return repeats;
    const auto run_one = [&](int64_t i) {
      const auto run = RunCluster(WithOtherDelays(*plan, seeks ? i : i + 1), builds);
      const bool shows =
          run && std::ranges::count(run->trace.findings(), id, &ev::Finding::id) != 0;
      const Verdict verdict = shows                  ? Verdict::kFail
                              : run && !run->problem ? Verdict::kPass
                                                     : Verdict::kSkipped;
      return std::string(1, static_cast<char>(verdict));
    };
    progress_.Begin("repeating");
    done_ = InProcesses(kRepeats, jobs_, run_one, [&](int64_t i, const std::string& result) {
      const Verdict verdict =
          result.size() == 1 ? static_cast<Verdict>(result[0]) : Verdict::kSkipped;
      repeats.runs += verdict != Verdict::kSkipped ? 1 : 0;
      repeats.showing += verdict == Verdict::kFail ? 1 : 0;
      progress_.Update(i + 1, kRepeats);
      return !seeks || repeats.showing == 0;
    });
    progress_.End();
    return repeats;
  }

 private:
  const int jobs_;
  Progress progress_{stderr};
  ErrorOr<void> done_;
};

// Nothing: the daemon or a library of its own is gone, or has been built again. Such a program is
// never started.
std::optional<Builds> BuildsOf(const RecordedTarget& old) {
  const auto is_intact = [](const std::string& path, const std::string& sha256) {
    const auto bytes = ReadFile(path);
    return bytes && Sha256Hex(*bytes) == sha256;
  };
  if (!is_intact(old.target.library, old.target.library_sha256)) return std::nullopt;
  BuildOptions options = {old.target.library};
  for (const std::string_view role : {"libknet", "libqb"}) {
    const FileIdentity* const file = old.identity.Find(role);
    if (file == nullptr || file->path.starts_with("/lib") || file->path.starts_with("/usr/lib"))
      continue;
    if (!is_intact(file->path, file->sha256)) return std::nullopt;
    AddListed(options.libraries, file->path.substr(0, file->path.rfind('/')), ":");
  }
  const auto builds = FindBuilds(options);
  return builds ? std::optional(*builds) : std::nullopt;
}

}  // namespace

ErrorOr<void> RepeatFindings(RecordedTarget& results, const Builds& builds,
                             const RecordedTarget* old, int jobs) {
  Repeater repeater(jobs);
  const std::optional<Builds> old_builds = old ? BuildsOf(*old) : std::nullopt;
  for (ClusterFinding& finding : results.clusters.findings) {
    if (old != nullptr && FindingWithId(*old, finding.id) != nullptr) continue;
    const bool is_fixed = !finding.fixed_plans.empty();
    // Only a fixed plan can show that a known defect is back.
    if (finding.is_expected && !(is_fixed && old_builds)) continue;
    if (finding.is_expected || finding.is_rare()) {
      finding.repeats = repeater.Repeat(finding.id, finding.plan, builds, /*seeks=*/false);
    }
    if (!old_builds) continue;
    finding.on_old_build = repeater.Repeat(finding.id, finding.plan, *old_builds, /*seeks=*/true);
    results.clusters.old_build_sha256 = old_builds->sha256;
  }
  if (old == nullptr) return repeater.done();
  ClusterTally& tally = results.clusters;
  for (const ClusterFinding& earlier : old->clusters.findings) {
    const bool is_judged = tally.clauses.contains(std::string(ClauseOfId(earlier.id)));
    if (!is_judged || std::ranges::count(tally.findings, earlier.id, &Finding::id) != 0) continue;
    tally.absent[earlier.id] = repeater.Repeat(earlier.id, earlier.plan, builds, /*seeks=*/true);
  }
  return repeater.done();
}

}  // namespace cluster
}  // namespace cmapsim
