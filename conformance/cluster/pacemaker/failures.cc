#include "conformance/cluster/pacemaker/failures.h"

#include <fmt/format.h>

#include <algorithm>
#include <bit>
#include <optional>
#include <utility>

#include "sim/core/lists.h"
#include "sim/core/random.h"

namespace cmapsim {
inline namespace cluster {
namespace {

// Longer than fencing takes with any usual delay.
constexpr Nanos kLongHang = 180 * kSecond;

void AddLinkFailures(const ClusterPlan& plan, std::vector<ClusterFailure>& failures) {
  const int members = std::popcount(plan.members());
  // Add no failure for a single link, because the row "is cut off" already covers its loss.
  const std::vector<int> links = plan.links().size() > 1 ? plan.links() : std::vector<int>();
  for (int node = 0; node < members && members > 1; ++node) {
    for (const int ring : links) {
      failures.push_back({fmt::format("link {} of {{}} fails", ring),
                          {.verb = Verb::kCut, .nodes = Only(node), .ring = ring},
                          node});
    }
    // Skip this with only two machines, where cutting their link is the same as cutting one off.
    for (int other = node + 1; other < plan.size() && plan.size() > 2; ++other) {
      failures.push_back({fmt::format("{} loses {}", plan.NameOf(node), plan.NameOf(other)),
                          {.verb = Verb::kCut, .nodes = Only(node), .others = Only(other)}});
    }
  }
}

std::optional<ClusterStep> RepairOf(const ClusterStep& step) {
  if (step.verb == Verb::kKill || step.verb == Verb::kKillCorosync ||
      step.verb == Verb::kKillProgram)
    return ClusterStep{.verb = Verb::kStart, .nodes = step.nodes};
  if (step.verb == Verb::kCut) return ClusterStep{.verb = Verb::kHeal};
  if (step.part.starts_with('/')) return ClusterStep{.verb = Verb::kRepair, .part = step.part};
  return std::nullopt;
}

}  // namespace

std::vector<ClusterFailure> SingleFailures(const ClusterPlan& plan, const ResourceStates& placed) {
  std::vector<ClusterFailure> failures;
  for (int node = 0; node < plan.size(); ++node) {
    failures.push_back({"{} dies", {.verb = Verb::kKill, .nodes = Only(node)}, node});
    if (!Has(plan.members(), node)) continue;
    failures.push_back(
        {"{} hangs", {.verb = Verb::kFreeze, .nodes = Only(node), .duration = kLongHang}, node});
    if (plan.size() > 1)
      failures.push_back({"{} is cut off", {.verb = Verb::kCut, .nodes = Only(node)}, node});
  }
  AddLinkFailures(plan, failures);
  for (size_t i = 0; i < plan.disks.size(); ++i) {
    const std::string name = plan.disks.size() == 1 ? "the disk" : fmt::format("disk {}", i + 1);
    failures.push_back({name + " fails", {.verb = Verb::kFail, .part = plan.disks[i]}});
    for (int node = 0; node < std::popcount(plan.members()); ++node) {
      failures.push_back({"{} loses " + name,
                          {.verb = Verb::kFail, .nodes = Only(node), .part = plan.disks[i]},
                          node});
    }
  }
  for (const PlannedResource& resource : plan.resources) {
    const ResourceState& state = placed.Of(resource.id);
    const bool is_placed = placed.all().contains(resource.id);
    if (resource.is_fence_device() || (!is_placed && !placed.all().empty())) continue;
    const NodeSet nodes = state.ReachableOn(state.now());
    failures.push_back({resource.id + " fails",
                        {.verb = Verb::kFail, .nodes = nodes & -nodes, .part = resource.id}});
  }
  return failures;
}

ClusterPlan WithGeneratedFailures(ClusterPlan plan, uint64_t seed,
                                  const std::vector<Verb>& left_out) {
  Random random(seed);
  std::vector<ClusterStep> failures;
  for (const ClusterFailure& one : SingleFailures(plan, {})) failures.push_back(one.step);
  for (int node = 0; node < std::popcount(plan.members()); ++node) {
    failures.push_back({.verb = Verb::kKillCorosync, .nodes = Only(node)});
    for (int program = 1; program <= std::ssize(plan.ProgramsOf(node)); ++program)
      failures.push_back({.verb = Verb::kKillProgram, .nodes = Only(node), .program = program});
  }
  std::erase_if(failures, [&](const ClusterStep& step) { return IsListed(step.verb, left_out); });
  if (failures.empty()) return plan;
  // The second failure comes while the cluster deals with the first, or after that.
  const auto add = [&](ClusterStep step) {
    constexpr uint64_t kLongest[] = {1'000, 15'000, 15'000, 90'000};
    const uint64_t longest = kLongest[random.Below(std::size(kLongest))];
    step.wait = static_cast<Nanos>(100 + random.Below(longest)) * kMillisecond;
    plan.steps.push_back(std::move(step));
  };
  std::vector<ClusterStep> repairs;
  for (uint64_t left = 2 + random.Below(3); left > 0; --left) {
    const ClusterStep& step = failures[random.Below(failures.size())];
    add(step);
    const std::optional<ClusterStep> repair = RepairOf(step);
    if (repair && random.Below(3) == 0) {
      add(*repair);
    } else if (repair && std::ranges::count(repairs, *repair) == 0) {
      repairs.push_back(*repair);
    }
  }
  if (random.Below(3) != 0) std::ranges::for_each(repairs, add);
  return plan;
}

}  // namespace cluster
}  // namespace cmapsim
