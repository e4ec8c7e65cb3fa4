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
std::optional<Builds> BuildsOf(const RecordedTarget& baseline) {
  const auto is_intact = [](const std::string& path, const std::string& sha256) {
    const auto bytes = ReadFile(path);
    return bytes && Sha256Hex(*bytes) == sha256;
  };
  if (!is_intact(baseline.target.library, baseline.target.library_sha256)) return std::nullopt;
  BuildOptions options = {baseline.target.library};
  for (const std::string_view role : {"libknet", "libqb"}) {
    const FileIdentity* const file = baseline.identity.Find(role);
    if (file == nullptr || file->path.starts_with("/lib") || file->path.starts_with("/usr/lib"))
      continue;
    if (!is_intact(file->path, file->sha256)) return std::nullopt;
    AddListed(options.libraries, file->path.substr(0, file->path.rfind('/')), ":");
  }
  const auto builds = FindBuilds(options);
  return builds ? std::optional(*builds) : std::nullopt;
}

}  // namespace

ErrorOr<void> RepeatFindings(ClusterResults& results, const Builds& builds,
                             const RecordedTarget* baseline, int jobs) {
  Repeater repeater(jobs);
  const std::optional<Builds> old_builds = baseline ? BuildsOf(*baseline) : std::nullopt;
  for (ClusterCause& cause : results.causes) {
    if (baseline != nullptr && FindCauseOfId(*baseline, cause.id) != nullptr) continue;
    const bool is_fixed = !cause.fixed_plans.empty();
    // Only a fixed plan can show that a known defect is back.
    if (cause.is_expected && !(is_fixed && old_builds)) continue;
    if (cause.is_expected || (!is_fixed && cause.runs < kCommonRuns)) {
      cause.repeats = repeater.Repeat(cause.id, cause.plan, builds, /*seeks=*/false);
    }
    if (!old_builds) continue;
    cause.on_baseline = repeater.Repeat(cause.id, cause.plan, *old_builds, /*seeks=*/true);
    results.baseline_sha256 = old_builds->sha256;
  }
  if (baseline == nullptr) return repeater.done();
  for (const ShownPlan& plan : baseline->plans) {
    for (const std::string& id : plan.clauses) {
      const bool is_judged = results.clauses.contains(ClauseOfId(id));
      if (!is_judged || std::ranges::count(results.causes, id, &ClusterCause::id) != 0) continue;
      results.absent[id] = repeater.Repeat(id, plan.text, builds, /*seeks=*/true);
    }
  }
  return repeater.done();
}

}  // namespace cluster
}  // namespace cmapsim
