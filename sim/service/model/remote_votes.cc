#include "sim/service/model/remote_votes.h"

#include <algorithm>
#include <span>

namespace cmapsim::model {

void RemoteVotes::Save(const Votequorum& local, Saved& saved) const {
  saved.count = 0;
  const auto add = [&saved](uint32_t id, const Votequorum& votes, Votequorum::Report report) {
    if (saved.count < saved.nodes.size())
      saved.nodes[saved.count++] = {id, votes.members().front(), report};
  };
  for (const Votequorum::Node& node : local.nodes()) {
    if (node.is_member && !Has(node.id))
      add(node.id, local,
          {node.votes, std::max(node.own_expected, local.expected()), local.is_quorate()});
  }
  for (const auto& [id, votes] : nodes_) add(id, votes, votes.report());
}

void RemoteVotes::Restore(const Saved& saved, const KeyReader& keys) {
  ClusterView view = ReadCluster(keys);
  const std::span all(saved.nodes.data(), saved.count);
  Votequorum::Reports reports;
  for (const Saved::Node& node : all) reports[node.id] = node.report;
  for (const Saved::Node& node : all) {
    if (view.Find(node.id) == nullptr) continue;
    view.local_id = node.id;
    view.members.clear();
    for (const Saved::Node& other : all) {
      if (other.ring == node.ring) view.members.push_back(other.id);
    }
    std::ranges::sort(view.members);
    Votequorum& votes = nodes_.emplace(node.id, Votequorum(keys, view)).first->second;
    static_cast<void>(votes.BeginRing(view));
    votes.ExchangeVotes(view, reports);
    votes.EndRing();
    votes.Assume(node.report);
  }
}

void RemoteVotes::Separate(uint32_t id, const Votequorum& last) {
  nodes_.emplace(id, last.AsSeenBy(id));
}

void RemoteVotes::Start(uint32_t id, const KeyReader& keys) {
  ClusterView listed = ReadCluster(keys);
  listed.local_id = id;
  nodes_.emplace(id, Votequorum(keys, listed));
}

void RemoteVotes::FormRings(const ClusterView& listed, const OtherNodes& others) {
  std::erase_if(nodes_, [&listed](const auto& each) { return listed.Find(each.first) == nullptr; });
  Votequorum::Reports reports;
  for (const auto& [id, votes] : nodes_) reports[id] = votes.report();
  ClusterView view = listed;
  for (auto& [id, votes] : nodes_) {
    view.members.clear();
    for (const auto& [other, report] : reports) {
      if (others.CanTalk(id, other)) view.members.push_back(other);
    }
    if (view.members == votes.members()) continue;
    static_cast<void>(votes.BeginRing(view));
    votes.ExchangeVotes(view, reports);
    votes.EndRing();
  }
}

Votequorum::Reports RemoteVotes::TakeReportsOf(const NodeIds& members) {
  Votequorum::Reports reports;
  for (const uint32_t id : members) {
    if (const auto node = nodes_.extract(id)) reports[id] = node.mapped().report();
  }
  return reports;
}

}  // namespace cmapsim::model
