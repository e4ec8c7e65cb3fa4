#include "conformance/cluster/pacemaker/resource_states.h"

#include <algorithm>
#include <bit>

#include "conformance/cluster/judge/results/cluster_trace.h"

namespace cmapsim {
inline namespace cluster {
namespace {

// The node's fenced instances count again, unless others have taken their place.
void Unfence(int node, ResourceState& state) {
  for (auto& [key, instance] : state.instances) {
    const auto counts = [](const auto& one) { return !one.second.is_fenced; };
    const bool is_replaced = std::ranges::count_if(state.instances, counts) >= state.most ||
                             (instance.is_promoted && state.now().promoted != 0);
    if (key.first == node && !is_replaced) instance.is_fenced = false;
  }
}

}  // namespace

Outages ResourceState::OutagesIn(Nanos begin, Nanos end) const {
  Outages outages;
  Nanos present = 0;
  bool has_run = false;
  for (size_t i = 0; i < placements.size(); ++i) {
    outages.lasts = ReachableOn(placements[i]) == 0;
    has_run = has_run || !outages.lasts;
    const Nanos until = i + 1 < placements.size() ? placements[i + 1].since : end;
    const Nanos length = std::max<Nanos>(until - std::max(placements[i].since, begin), 0);
    present = outages.lasts && has_run ? present + length : 0;
    outages.total += outages.lasts && has_run ? length : 0;
    outages.longest = std::max(outages.longest, present);
  }
  return outages;
}

ResourceStates::ResourceStates(const ClusterTrace& trace) {
  for (const ClusterEvent& event : trace.events) TakeEvent(event);
}

const ResourceState& ResourceStates::Of(const std::string& id) const {
  static const ResourceState never_run;
  return all_.contains(id) ? all_.at(id) : never_run;
}

NodeSet ResourceStates::frozen() const {
  NodeSet nodes = 0;
  for (const auto& [node, until] : frozen_until_) nodes |= Only(node);
  return nodes;
}

bool ResourceStates::TakeEvent(const ClusterEvent& event) {
  while (!frozen_until_.empty()) {
    const auto first =
        std::ranges::min_element(frozen_until_, {}, [](auto& one) { return one.second; });
    const Nanos until = first->second;
    if (until > event.at) break;
    frozen_until_.erase(first);
    UpdatePlacements(until);
  }
  cluster_.TakeEvent(event);
  if (event.node == kNoNode) return false;
  bool changes = false;
  if (event.kind == EventKind::kResource) {
    changes = ChangeInstance(event, event.As<ev::Resource>());
  } else if (const auto* clients = event.If<ev::ReachedFrom>()) {
    clients_[clients->id] = event.node;
  } else if (const auto* held = event.If<ev::Held>(); held && held->is_frozen) {
    frozen_until_[event.node] = std::max(frozen_until_[event.node], held->until);
  } else if (event.kind == EventKind::kKill) {
    frozen_until_.erase(event.node);
    for (auto& [id, state] : all_)
      std::erase_if(state.instances,
                    [&](const auto& one) { return one.first.first == event.node; });
  } else if (const auto* fence = event.If<ev::Fence>();
             fence && fence->effect == FenceEffect::kStorageOff) {
    for (auto& [id, state] : all_) {
      for (auto& [key, instance] : state.instances)
        instance.is_fenced = instance.is_fenced || key.first == fence->target;
    }
  } else if (fence != nullptr && fence->effect == FenceEffect::kStorageOn) {
    for (auto& [id, state] : all_) Unfence(fence->target, state);
  } else if (event.kind != EventKind::kReach) {
    return false;
  }
  UpdatePlacements(event.at);
  return changes;
}

bool ResourceStates::ChangeInstance(TimeAndNode at, const ev::Resource& told) {
  const ResourceChange change = told.change;
  const std::pair key(at.node, told.instance);
  if (change == ResourceChange::kStarted) {
    ResourceState& state = all_[told.id];
    state.most = told.most;
    state.most_promoted = told.most_promoted;
    state.instances[key] = {.since = at.at};
    return true;
  }
  const auto state = all_.find(told.id);
  if (state == all_.end() || !state->second.instances.contains(key)) return false;
  ResourceState::Instance& instance = state->second.instances[key];
  if (change == ResourceChange::kPromoted) {
    state->second.most_promoted = told.most_promoted;
    instance.is_promoted = instance.leads = true;
    instance.since = at.at;
  }
  if (change == ResourceChange::kDemoting) instance.leads = false;
  if (change == ResourceChange::kDemoted) instance.is_promoted = false;
  if (change == ResourceChange::kStopping) instance.serves = instance.leads = false;
  if (change == ResourceChange::kCrashed) instance = {.serves = false, .has_crashed = true};
  if (change == ResourceChange::kStopped) state->second.instances.erase(key);
  return true;
}

void ResourceStates::UpdatePlacements(Nanos at) {
  const NodeSet active = ~frozen();
  for (auto& [id, state] : all_) {
    Placement placement = {at};
    for (const auto& [key, instance] : state.instances) {
      if (instance.is_fenced) continue;
      placement.serving |= instance.serves ? Only(key.first) & active : 0;
      placement.promoted |= instance.leads ? Only(key.first) & active : 0;
    }
    if (clients_.contains(id))
      placement.unreached = placement.serving & ~cluster_[clients_[id]].reach;
    const Placement& last = state.now();
    if (placement.serving != last.serving || placement.promoted != last.promoted ||
        placement.unreached != last.unreached)
      state.placements.push_back(placement);
  }
}

int BusiestNode(const ClusterTrace& trace, NodeSet among) {
  ResourceStates states;
  const Nanos formed = trace.formed();
  for (const ClusterEvent& event : trace.events) {
    if (event.at <= formed) states.TakeEvent(event);
  }
  const auto load = [&](int node) {
    return std::ranges::count_if(states.all(), [&](const auto& one) {
      return Has(one.second.ReachableOn(one.second.now()), node);
    });
  };
  int busiest = std::countr_zero(among);
  for (const int node : NodesIn(among)) {
    if (load(node) > load(busiest)) busiest = node;
  }
  return busiest;
}

std::string FormatDowntimes(const ClusterTrace& trace) {
  if (trace.First(EventKind::kResource) == nullptr) return {};
  const ResourceStates states(trace);
  std::string text;
  for (const auto& [id, state] : states.all()) {
    const Outages outages = state.OutagesIn(trace.formed(), trace.events.back().at);
    text += (text.empty() ? "downtime: " : ", ") + id + " " + FormatTenths(outages.total);
    if (outages.lasts) text += " and still down";
  }
  return text;
}

}  // namespace cluster
}  // namespace cmapsim
