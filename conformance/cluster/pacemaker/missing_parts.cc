#include "conformance/cluster/pacemaker/missing_parts.h"

#include <fmt/format.h>

#include <algorithm>
#include <bit>

#include "sim/cluster/trace/events.h"
#include "sim/core/text.h"

namespace cmapsim {
inline namespace cluster {

namespace {

// pacemaker 2.1.7 and later write a time or 0 in place of these words.
bool SaysOffline(const std::string& value) {
  return value == "false" || value == "offline" || value == "0";
}

void AddMissingNode(const ClusterPlan& plan, const Cib& cib, int node, MissingParts& missing) {
  const std::string& name = plan.NameOf(node);
  const auto has_name = [&](const CibNode& one) { return LowerCase(one.name) == LowerCase(name); };
  const auto listed = std::ranges::find_if(cib.nodes, has_name);
  const auto states =
      cib.status.All("node_state", "uname", listed == cib.nodes.end() ? name : listed->name);
  for (const XmlElement* const element : cib.root.All("node", "uname", name)) {
    if (IsTrueInCib(ValueInSets(*element, "instance_attributes", "standby")))
      missing.in_standby |= Only(node);
  }
  const bool is_unlisted = !cib.nodes.empty() && listed == cib.nodes.end();
  // A node without a state counts as offline only if other nodes have one, because a CIB from the
  // disk has no status at all.
  const bool is_unseen = states.empty() && !cib.status.All("node_state").empty();
  const bool lacks_vote =
      is_unlisted || is_unseen || (!states.empty() && SaysOffline(states[0]->Get("in_ccm")));
  if (!lacks_vote && (states.empty() || !SaysOffline(states[0]->Get("crmd")))) return;
  missing.nodes |= Only(node);
  if (lacks_vote) missing.voters |= Only(node);
  missing.notes.push_back(fmt::format(
      "{}: {} {}, but the simulation starts that node, so the results may be too optimistic",
      plan.cib, name,
      is_unlisted ? "is in corosync.conf but not in the CIB" : "is offline in the CIB's status"));
}

// Whether a location constraint may add to the resource's promotion scores.
bool HasLocationForPromotion(const Cib& cib, const PlannedResource& resource) {
  return std::ranges::any_of(cib.root.All("rsc_location"), [&](const XmlElement* location) {
    bool is_for_promotion = false;
    XmlElement(*location).ForEach(
        [&](const XmlElement& one) { is_for_promotion |= IsPromotedRole(one.Get("role")); });
    return is_for_promotion &&
           (location->Get("rsc").empty() || resource.IsNamedBy(location->Get("rsc")));
  });
}

void AddPermanentScores(const ClusterPlan& plan, const Cib& cib, const PlannedResource& resource,
                        MissingParts& missing) {
  const std::string name = "master-" + resource.id;
  for (int node = 0; node < std::popcount(plan.members()); ++node) {
    if (std::ranges::count(resource.scores, plan.NameOf(node), &PlannedKey::key) != 0) continue;
    for (const XmlElement* const element : cib.root.All("node", "uname", plan.NameOf(node))) {
      for (const XmlElement* const pair : element->All("nvpair")) {
        if (ResourceOfInstance(pair->Get("name")) != name) continue;
        const bool forbids =
            pair->Get("value") == "-INFINITY" ||
            (pair->Get("value").starts_with('-') && !HasLocationForPromotion(cib, resource));
        if (forbids) missing.unpromotable[resource.id] |= Only(node);
        missing.notes.push_back(fmt::format(
            "{}:{}: {} has the promotion score {}={}{}, but the stand-in agent for {} sets its own "
            "score; to choose the scores yourself, set `scores` in a plan",
            cib.file, pair->line, plan.NameOf(node), pair->Get("name"), pair->Get("value"),
            forbids ? " (which forbids promotion there)" : "", resource.id));
      }
    }
  }
}

void AddUnfencedDlm(const Cib& cib, const PlannedResource& resource, MissingParts& missing) {
  const auto sections = cib.root.All("crm_config");
  const std::string enabled =
      sections.empty() ? "" : ValueInSets(*sections[0], "cluster_property_set", "stonith-enabled");
  if (enabled.empty() || IsTrueInCib(enabled)) return;
  const XmlElement& primitive = *cib.root.All("primitive", "id", resource.id).at(0);
  const bool starts =
      IsTrueInCib(ValueInSets(primitive, "instance_attributes", "allow_stonith_disabled"));
  missing.unfenced_dlms.push_back(resource.id);
  missing.notes.push_back(fmt::format(
      "{}:{}: with stonith-enabled=false, {}; the stand-in agent for {} keeps running instead, so "
      "the results are wrong for all resources that need the DLM",
      cib.file, primitive.line,
      starts ? "the real DLM blocks when a node is lost" : "the real DLM does not start",
      resource.id));
}

}  // namespace

std::vector<CibNode> StaleNodesOf(const ClusterPlan& plan, const Cib& cib) {
  std::vector<CibNode> stale = cib.nodes;
  for (const std::string& name : plan.NamesOf(plan.members()))
    std::erase_if(stale, [&](auto& node) { return LowerCase(node.name) == LowerCase(name); });
  return stale;
}

MissingParts MissingPartsOf(const ClusterPlan& plan, const Cib& cib) {
  MissingParts missing;
  for (int node = 0; node < std::popcount(plan.members()); ++node)
    AddMissingNode(plan, cib, node, missing);
  for (const PlannedResource& resource : plan.resources) {
    if (resource.is_real || !resource.is_enabled) continue;
    if (resource.is_promotable) AddPermanentScores(plan, cib, resource, missing);
    if (resource.agent == "ocf:pacemaker:controld") AddUnfencedDlm(cib, resource, missing);
  }
  if (cib.denies_sbd && !plan.sbd.empty()) {
    missing.notes.push_back(plan.cib +
                            ": have-watchdog=false indicates that your cluster does not use sbd, "
                            "but the simulation starts sbd, so the results may be too optimistic");
  }
  return missing;
}

}  // namespace cluster
}  // namespace cmapsim
