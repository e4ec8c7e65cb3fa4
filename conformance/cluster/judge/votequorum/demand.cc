#include "conformance/cluster/judge/votequorum/demand.h"

#include <fmt/format.h>

#include <bit>

namespace cmapsim {
inline namespace cluster {
namespace {

// A demand by the count of votes, named after the rule that explains the value of `expected`.
RequiredQuorum DemandByVotes(const Voting& voting, bool quorate, int64_t votes, int64_t expected) {
  std::string rule = quorate ? "majority" : "minority";
  const auto differs_with = [&](int64_t other) { return (2 * votes > other) != quorate; };
  if (differs_with(voting.expected())) {
    rule = quorate ? "last_man_standing" : "never_decreases";
  } else if (differs_with(voting.listed())) {
    rule = voting.features.tracking ? "override-tracking" : "override";
  }
  return {quorate, rule, fmt::format("it has {} of {} expected votes", votes, expected)};
}

// The demand of auto_tie_breaker on a partition that has about half of the votes, but no majority.
std::optional<RequiredQuorum> DemandOnTie(const Voting& voting, const MembershipFacts& standing) {
  if (standing.before == 0 || 2 * voting.VotesOf(standing.before) <= standing.most) {
    return std::nullopt;
  }
  const std::optional<int> breaker = voting.TieBreakerOf(standing.before);
  if (!breaker) return std::nullopt;
  if (!Has(standing.members, *breaker)) {
    return RequiredQuorum{false, "tie_loser", "it has neither a majority nor the tie-breaker node"};
  }
  // With `lowest` and `highest`, votequorum(5) does not say who replaces a missing tie breaker.
  const bool is_list = !voting.features.tie_breaker_node.ends_with("est");
  const bool decides = is_list || breaker == voting.TieBreakerOf(~NodeSet{0});
  const bool is_half =
      standing.least == standing.most && 2 * voting.VotesOf(standing.members) == standing.most;
  // With an odd number of nodes the tie breaker needs wait_for_all. Only corosync's log says so.
  const bool works = voting.listed() % 2 == 0 || voting.waits_for_all();
  if (!decides || !is_half || !works || !standing.was_quorate) return std::nullopt;
  return RequiredQuorum{true, "tie_breaker",
                        "it has half of the votes and includes the tie-breaker node"};
}

}  // namespace

std::optional<RequiredQuorum> DemandOn(const Voting& voting, const MembershipFacts& standing) {
  const VotingFeatures& features = voting.features;
  const int64_t votes =
      voting.VotesOf(standing.members) + (standing.has_device == true ? features.device_votes : 0);
  if (voting.waits_for_all() && standing.is_fresh) {
    return RequiredQuorum{
        false, "wait_for_all",
        "wait_for_all is set, and none of these nodes has seen the whole cluster since starting"};
  }
  // After a loss of quorum, demand nothing: votequorum(5) defines wait_for_all only for the first.
  const bool may_wait = voting.waits_for_all() && votes < standing.most && !standing.was_quorate;
  if (2 * votes > standing.most) {
    return may_wait ? std::nullopt
                    : std::optional(DemandByVotes(voting, true, votes, standing.most));
  }
  if (2 * (votes + (standing.has_device ? 0 : features.device_votes)) > standing.least)
    return std::nullopt;
  if (voting.two_node && std::popcount(standing.members) <= 2) {
    if (features.tie_breaker) return std::nullopt;
    if (std::popcount(standing.before) > 2) {
      return RequiredQuorum{false, "two_node_disabled",
                            "two_node no longer applies once more than two nodes have joined"};
    }
    const auto nodes = std::ssize(voting.votes) - std::popcount(voting.unlisted);
    if (nodes > 2 || votes == 0 || may_wait) return std::nullopt;
    return RequiredQuorum{true, "two_node", "one vote is enough with two_node"};
  }
  if (features.tie_breaker && votes >= standing.least / 2) {
    return voting.has_one_vote_each() ? DemandOnTie(voting, standing) : std::nullopt;
  }
  return DemandByVotes(voting, false, votes, standing.least);
}

}  // namespace cluster
}  // namespace cmapsim
