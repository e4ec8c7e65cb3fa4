// Plans for searches: written ones, generated ones, those that inject a fault at each moment, and
// smaller ones.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <vector>

#include "conformance/cluster/judge/results/cluster_trace.h"
#include "conformance/cluster/plan/settings.h"
#include "conformance/spec/embedded.h"

namespace cmapsim {
inline namespace cluster {

// The plans of fixtures/clusters that `check --cluster` runs before it generates others.
extern const EmbeddedTexts kCheckedClusters;

// So many runs of one plan begin alike (run/common_start.h). The next ones begin otherwise,
// since defects may show while a cluster forms.
inline constexpr int64_t kRunsOfOneStart = 8;

// What the generator of plans must know about the tested builds and the user's plan.
struct GeneratorOptions {
  bool has_udpu = true;       // the builds have the udpu transport
  bool has_other = false;     // there is a second build
  bool needs_cipher = false;  // a build refuses `crypto_cipher: none`
  bool has_tools = true;      // the build or the machine has those of ClusterPlan::tools
  // The user's plan, after whose steps the generated ones come. Nothing: the cluster is generated,
  // too.
  // The plan keeps its `until`, and also its `ordered` if it has `jitter`.
  std::optional<ClusterPlan> base = {};
  Timing timing = {};      // of `base`
  uint64_t base_seed = 0;  // plans with equal values are the same through the steps of `base`
  std::vector<Verb> left_out = {};  // of kGeneratedFaults, with `base`
};

// The kinds of faults that follow the user's steps.
inline constexpr Verb kGeneratedFaults[] = {
    Verb::kCut,         Verb::kLatency, Verb::kJitter, Verb::kLoss,  Verb::kMtu,
    Verb::kRate,        Verb::kDown,    Verb::kKill,   Verb::kStop,  Verb::kKillCorosync,
    Verb::kKillProgram, Verb::kFreeze,  Verb::kPause,  Verb::kClock, Verb::kReload,
    Verb::kRejoin,      Verb::kFail};

// Generates a plan with random faults. The same seed and options give the same plan.
[[nodiscard]] ClusterPlan GenerateClusterPlan(uint64_t seed, const GeneratorOptions& options);

// Returns the function that generates the plan for each run of a search. Without a plan of the
// user, every second plan varies the configuration, and the others vary the faults. Neighbouring
// seeds share no plan.
[[nodiscard]] std::function<ClusterPlan(int64_t)> PlanSeries(uint64_t seed,
                                                             const GeneratorOptions& options);

// Inserts random calls of cfg, cpg and votequorum among the steps of a generated cluster's plan.
// With `has_plain_quorum` (no special options or votes), it may also add a quorum device.
void GenerateCalls(uint64_t seed, bool has_plain_quorum, ClusterPlan& plan);

// The plan's variation number `run`: the same steps come at another moment relative to the token
// and the monitors, another node starts first, and the date and the random numbers differ.
// Variation 0 is the plan itself.
[[nodiscard]] ClusterPlan VariedPlan(ClusterPlan plan, const Timing& timing, int64_t run);

// Copies of the plan that each repeat one of its faults just as a node enters a Phase: one for each
// fault and each such moment after the first step of `first_run`, the plan's own run.
[[nodiscard]] std::vector<ClusterPlan> SweptPlans(const ClusterPlan& plan,
                                                  const ClusterTrace& first_run);

// Minimises a plan: removes steps, settings and nodes while `shows` holds, which is called at most
// `runs` times. `given`: the user's plan that it was made from, whose steps, settings and nodes
// stay.
[[nodiscard]] ClusterPlan ShrinkClusterPlan(ClusterPlan first, int runs,
                                            const std::function<bool(const ClusterPlan&)>& shows,
                                            const std::optional<ClusterPlan>& given = {});

}  // namespace cluster
}  // namespace cmapsim
