#include "conformance/cluster/table/run/margins.h"

#include <algorithm>
#include <cmath>
#include <functional>

#include "conformance/cluster/generate/variations.h"
#include "conformance/cluster/run/in_processes.h"
#include "conformance/cluster/table/rows.h"

namespace cmapsim {
inline namespace cluster {
namespace {

constexpr int64_t kFinestMs = 100;
constexpr int64_t kLargestMs = 180'000;
// Each value is tried at this many moments, and is safe only if none leads to fencing. The number
// is small enough for the store to keep a checkpoint for each moment.
constexpr int64_t kMoments = 4;

using StepsOfFault = std::function<std::vector<ClusterStep>(NodeSet node, Nanos value)>;

class Bisection {
 public:
  Bisection(const UserFiles& files, const std::vector<int>& nodes, const Builds& builds,
            const SearchLimits& limits)
      : files_(files), nodes_(nodes), builds_(builds), limits_(limits) {}

  // Bisects to within 5 %. The middle is geometric, since margins range from a second to minutes.
  ErrorOr<Margin> Find(const std::string& what, const StepsOfFault& fault) {
    Margin margin = {what};
    for (int64_t value = kLargestMs; value > margin.safe_ms && value != margin.fenced_ms;) {
      const auto fences = LeadsToFencing(fault, value * kMillisecond);
      if (!fences) return Error(what + ": " + fences.error());
      (*fences ? margin.fenced_ms : margin.safe_ms) = value;
      if (margin.fenced_ms * 20 <= margin.safe_ms * 21) break;
      const auto product = std::max(margin.safe_ms, kFinestMs) * margin.fenced_ms;
      value = std::llround(std::sqrt(static_cast<double>(product)) / kFinestMs) * kFinestMs;
    }
    return margin;
  }

 private:
  ErrorOr<bool> LeadsToFencing(const StepsOfFault& fault, Nanos value) {
    const auto work = [&](int64_t moment) -> std::string {
      const NodeSet node = Only(nodes_[static_cast<size_t>(moment) % nodes_.size()]);
      ClusterPlan plan = PlannedRow{.kind = {}, .steps = fault(node, value)}.PlanOf(files_.plan);
      plan.boot = kNeverBoots;
      const auto run =
          RunCluster(VariedPlan(plan, files_.timing, moment), builds_, {.start = {&store_, 1}});
      if (!run) return run.error();
      const Nanos formed = run->trace.formed();
      const bool fences = std::ranges::any_of(run->trace.events, [&](const ClusterEvent& event) {
        return event.at > formed &&
               (event.kind == EventKind::kFence || event.kind == EventKind::kFenceResult ||
                event.kind == EventKind::kPower);
      });
      return fences ? kFenced : run->problem ? run->problem->line : kSafe;
    };
    std::string last;
    const auto done = InProcesses(kMoments, limits_.jobs, work, [&](int64_t, auto& result) {
      last = result;
      return last == kSafe;
    });
    if (!done) return Error(done.error());
    if (limits_.Stops()) return Error(SearchLimits::WhyStopped());
    if (last != kSafe && last != kFenced) return Error(last);
    return last == kFenced;
  }

  // The results of a run. Any other result says why the run is not judged.
  static constexpr char kSafe[] = "0";
  static constexpr char kFenced[] = "1";

  const UserFiles& files_;
  const std::vector<int>& nodes_;
  const Builds& builds_;
  const SearchLimits& limits_;
  CheckpointStore store_;
};

}  // namespace

ErrorOr<std::vector<Margin>> FindMargins(const UserFiles& files, const std::vector<int>& nodes,
                                         const Builds& builds, const SearchLimits& limits) {
  using Steps = std::vector<ClusterStep>;
  const ClusterPlan& plan = files.plan;
  const StepsOfFault pause = [](NodeSet node, Nanos value) -> Steps {
    return {{.verb = Verb::kFreeze, .nodes = node, .duration = value}};
  };
  const StepsOfFault cut = [](NodeSet node, Nanos value) -> Steps {
    return {{.verb = Verb::kCut, .nodes = node}, {.verb = Verb::kHeal, .wait = value}};
  };
  const StepsOfFault slow = [&](NodeSet, Nanos value) {
    Steps steps;
    for (const std::string& disk : plan.disks)
      steps.push_back({.verb = Verb::kSlow, .duration = value, .part = disk});
    // This step changes nothing. Its wait keeps the run going until sbd has finished one round,
    // which takes two slow reads.
    steps.push_back({.verb = Verb::kHeal, .wait = 3 * value});
    return steps;
  };
  std::vector<std::pair<std::string, const StepsOfFault*>> wanted = {
      {"the longest pause of a node without fencing", &pause}};
  if (plan.size() > 1) wanted.emplace_back("the longest cut without fencing", &cut);
  if (!plan.OfSbd("SBD_DEVICE").empty())
    wanted.emplace_back("the slowest sbd disk without fencing", &slow);
  Bisection bisection(files, nodes, builds, limits);
  std::vector<Margin> margins;
  for (const auto& [what, fault] : wanted) {
    const auto margin = bisection.Find(what, *fault);
    if (!margin) return Error(margin.error());
    margins.push_back(*margin);
  }
  return margins;
}

}  // namespace cluster
}  // namespace cmapsim
