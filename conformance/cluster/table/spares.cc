#include "conformance/cluster/table/spares.h"

#include <fmt/format.h>

#include <algorithm>
#include <bit>

#include "conformance/cluster/judge/votequorum/demand.h"
#include "sim/core/lists.h"

namespace cmapsim {
inline namespace cluster {
namespace {

constexpr size_t kMostSpareNames = 4;

// How many of the `present` nodes may go at once, whichever they are: those with the most votes go
// first, and of those the tie breaker. A quorum device votes for the rest. -1: they have no quorum.
int NodesToSpare(const Voting& voting, NodeSet all, NodeSet present) {
  std::vector<int> order = NodesIn(present);
  std::ranges::stable_sort(order, std::greater(), [&](int node) {
    return std::pair(voting.VotesOf(Only(node)), voting.TieBreakerOf(all) == node);
  });
  const int64_t expected =
      std::max(voting.expected(), voting.listed() + voting.features.device_votes);
  MembershipFacts rest = {.members = present,
                          .least = expected,
                          .most = expected,
                          .before = all,
                          .was_quorate = true,
                          .has_device = true};
  const auto is_quorate = [&] {
    return rest.members != 0 && DemandOn(voting, rest).value_or(RequiredQuorum()).quorate;
  };
  if (present != all && !is_quorate()) return -1;
  int gone = 0;
  for (const int node : order) {
    rest.members &= ~Only(node);
    if (!is_quorate()) break;
    ++gone;
  }
  return gone;
}

std::string NamesOfNodes(const ClusterPlan& plan, NodeSet nodes) {
  return Few(plan.NamesOf(nodes), kMostSpareNames);
}

std::string_view FateWithoutQuorum(const UserFiles& files) {
  const ClusterPlan& plan = files.plan;
  const std::string policy = files.Property("no-quorum-policy");
  if (files.guesses_watchdog) return "lose quorum, and Proxmox HA resets them";
  if (plan.watchdog != 0) return "are reset by their watchdogs";
  if (plan.cib.empty()) return "lose quorum";
  if (HasDisklessSbd(plan)) return "are reset by sbd";
  constexpr std::pair<std::string_view, std::string_view> kPolicies[] = {
      {"ignore", "continue without quorum"},
      {"freeze", "keep their resources, but do not take over any others"},
      {"demote", "demote or stop their resources"},
      {"suicide", "fence themselves"}};
  for (const auto& [name, words] : kPolicies) {
    if (name == policy) return words;
  }
  return "stop their resources";
}

std::string SpareVotes(const UserFiles& files, const Voting& voting) {
  const NodeSet present = files.plan.members() & ~files.missing.voters;
  const int all = std::popcount(present);
  const int spare = NodesToSpare(voting, files.plan.members(), present);
  const std::string missing = NamesOfNodes(files.plan, files.missing.voters);
  if (spare < 0) return "redundancy: none; there is no quorum without " + missing;
  // A node in standby or without pacemaker votes, but cannot be the last node that runs resources.
  const NodeSet idle = (files.missing.nodes | files.missing.in_standby) & present;
  const int working = all - std::popcount(idle);
  std::string text = fmt::format("redundancy: {} of {} may fail", std::clamp(working - 1, 0, spare),
                                 Count(all, "node"));
  if (!missing.empty()) text += " (not counting " + missing + ")";
  if (idle != 0 && working - 1 <= spare)
    return text + "; no resource can run on " + NamesOfNodes(files.plan, idle);
  if (voting.features.device) text += " while the quorum device is available";
  if (spare + 1 == all)
    return text + (spare > 0 && voting.waits_for_all()
                       ? "; if the last node then reboots, it waits for all the others"
                       : "");
  if (voting.features.last_man_standing && all > 3) text += ", or more if they fail one at a time";
  const bool are_equal = voting.has_one_vote_each() && !voting.features.tie_breaker;
  return text + fmt::format("; {}if {} node fails, the rest {}", are_equal ? "" : "at worst, ",
                            spare == 0 ? "a" : "another", FateWithoutQuorum(files));
}

void AppendResourcesWithOneNode(const UserFiles& files, const SchedulerAnswer& answer,
                                std::string& text) {
  const ClusterPlan& plan = files.plan;
  InOrder<std::string, std::vector<std::string>> by_place;
  for (const PlannedResource& resource : plan.resources) {
    if (resource.is_fence_device() || answer.NodesOf(resource.id).empty()) continue;
    std::set<std::string> nodes = answer.PossibleNodes(resource.id, resource.is_promotable);
    const auto scores = files.missing.unpromotable.find(resource.id);
    const bool had_nodes = !nodes.empty();
    const NodeSet unpromotable = scores == files.missing.unpromotable.end() ? 0 : scores->second;
    for (const int node : NodesIn(files.missing.nodes | unpromotable))
      nodes.erase(plan.NameOf(node));
    if (!had_nodes || nodes.size() > 1) continue;
    by_place[(resource.is_promotable ? " can be promoted " : " can run ") +
             (nodes.empty() ? "nowhere" : "only on " + *nodes.begin())]
        .push_back(resource.id);
  }
  for (const auto& [place, ids] : by_place)
    AddListed(text, Few(ids, kMostSpareNames) + place, "; ");
}

// A watchdog is a second way to fence. A device that cuts off the storage counts for each node.
void AppendSingleFenceDevices(const UserFiles& files, std::string& text) {
  const ClusterPlan& plan = files.plan;
  const auto cuts_storage = [](const PlannedResource& one) {
    return MethodOfFenceAgent(one.agent) == "storage";
  };
  if (files.TurnsOff("stonith-enabled") ||
      ParseInterval(files.Property("stonith-watchdog-timeout")) != 0)
    return;
  const auto of_storage = std::ranges::count_if(plan.resources, cuts_storage);
  std::vector<std::string> names;
  for (int node = 0; node < std::popcount(plan.members()); ++node) {
    const auto fences = [&](const FenceDevice& device) { return Has(device.targets, node); };
    if (std::ranges::count_if(files.devices, fences) + of_storage == 1)
      names.push_back(plan.NameOf(node));
  }
  if (names.empty()) return;
  const bool are_all = std::ssize(names) == std::popcount(plan.members());
  AddListed(text,
            "only one fence device for " + (are_all ? "each node" : Few(names, kMostSpareNames)),
            "; ");
}

}  // namespace

std::vector<std::string> SparesOf(const UserFiles& files, const SchedulerAnswer& answer) {
  const ClusterPlan& plan = files.plan;
  std::vector<std::string> lines;
  if (files.voting) lines.push_back(SpareVotes(files, *files.voting));
  if (std::has_single_bit(plan.members())) return lines;
  std::string single = plan.links().size() == 1 ? "corosync has only one link" : "";
  AppendSingleFenceDevices(files, single);
  AppendResourcesWithOneNode(files, answer, single);
  if (const auto& dlms = files.missing.unfenced_dlms; !dlms.empty())
    AddListed(single, Few(dlms, kMostSpareNames) + " cannot work without fencing", "; ");
  if (!single.empty()) lines.push_back("single points of failure: " + single);
  return lines;
}

}  // namespace cluster
}  // namespace cmapsim
