#include "conformance/cluster/judge/votequorum/voting.h"

#include <algorithm>
#include <map>

#include "conformance/cluster/plan/settings.h"
#include "sim/core/text.h"

namespace cmapsim {
inline namespace cluster {
namespace {

class VotingKeys {
 public:
  explicit VotingKeys(const ConfigurationFile& file) : values_(file.Keys()) {
    for (const auto& node : file.Nodes()) {
      if (!node.settings.empty()) nodes_ = std::max(nodes_, node.position + 1);
    }
  }

  static std::string OfNode(int position, const std::string& name) {
    return "nodelist.node." + std::to_string(position) + "." + name;
  }
  [[nodiscard]] bool Has(const std::string& key) const { return values_.contains(key); }
  [[nodiscard]] std::string Text(const std::string& key, const std::string& otherwise) const {
    return Has(key) ? values_.at(key) : otherwise;
  }
  int64_t Number(const std::string& key, int64_t otherwise = 0) {
    if (!Has(key)) return otherwise;
    const auto number = ParseNumber<uint32_t>(values_.at(key));
    is_clear_ = is_clear_ && number;
    return number.value_or(0);
  }
  [[nodiscard]] int nodes() const { return nodes_; }
  // Whether each value that Number has read was a number.
  [[nodiscard]] bool is_clear() const { return is_clear_; }

 private:
  std::map<std::string, std::string> values_;
  int nodes_ = 0;
  bool is_clear_ = true;
};

VotingFeatures FeaturesIn(VotingKeys& keys) {
  VotingFeatures features;
  if (keys.Has("quorum.wait_for_all")) features.wait_for_all = keys.Number("quorum.wait_for_all");
  features.last_man_standing = keys.Number("quorum.last_man_standing") != 0;
  features.window =
      keys.Number("quorum.last_man_standing_window", features.window / kMillisecond) * kMillisecond;
  features.tie_breaker = keys.Number("quorum.auto_tie_breaker") != 0;
  features.tie_breaker_node = keys.Text("quorum.auto_tie_breaker_node", features.tie_breaker_node);
  features.downscale = keys.Number("quorum.allow_downscale") != 0;
  features.tracking = features.downscale || keys.Number("quorum.expected_votes_tracking") != 0;
  features.device = keys.Has("quorum.device.model");
  if (features.device) features.device_votes = keys.Number("quorum.device.votes", keys.nodes() - 1);
  return features;
}

}  // namespace

int64_t Voting::VotesOf(NodeSet nodes) const {
  int64_t sum = 0;
  for (size_t i = 0; i < votes.size(); ++i) sum += Has(nodes, static_cast<int>(i)) ? votes[i] : 0;
  return sum;
}

bool Voting::has_one_vote_each() const { return std::ranges::count(votes, 1) == std::ssize(votes); }

std::optional<int> Voting::TieBreakerOf(NodeSet nodes) const {
  std::map<int64_t, int> by_id;
  for (size_t i = 0; i < features.ids.size(); ++i) {
    if (Has(nodes, static_cast<int>(i))) by_id[features.ids[i]] = static_cast<int>(i);
  }
  if (by_id.empty() || by_id.contains(0)) return std::nullopt;
  if (features.tie_breaker_node == "lowest") return by_id.begin()->second;
  if (features.tie_breaker_node == "highest") return by_id.rbegin()->second;
  for (std::string_view list = features.tie_breaker_node; !list.empty();) {
    const auto found = by_id.find(ParseNumber<int64_t>(TakeTo(list, " ")).value_or(0));
    if (found != by_id.end()) return found->second;
  }
  return std::nullopt;
}

std::optional<Voting> VotingIn(std::string_view text, int machines) {
  constexpr int kMostListed = 64;
  VotingKeys keys{ConfigurationFile(text)};
  if (keys.Text("quorum.provider", "") != "corosync_votequorum" || keys.nodes() < machines ||
      keys.nodes() > kMostListed) {
    return std::nullopt;
  }
  Voting voting = {.expected_votes = keys.Number("quorum.expected_votes"),
                   .two_node = keys.Number("quorum.two_node") != 0,
                   .features = FeaturesIn(keys)};
  for (int i = 0; i < keys.nodes(); ++i) {
    const std::string own = VotingKeys::OfNode(i, "quorum_votes");
    if (keys.Has("quorum.votes") && !keys.Has(own)) return std::nullopt;
    voting.votes.push_back(keys.Number(own, 1));
    if (i < machines) voting.features.ids.push_back(keys.Number(VotingKeys::OfNode(i, "nodeid")));
  }
  return keys.is_clear() ? std::optional(voting) : std::nullopt;
}

}  // namespace cluster
}  // namespace cmapsim
