#include "conformance/cluster/judge/votequorum/quorum_model.h"

#include <algorithm>
#include <bit>

#include "conformance/cluster/judge/verdicts.h"

namespace cmapsim {
inline namespace cluster {

QuorumModel::QuorumModel(Voting voting, Nanos grace)
    : voting_(std::move(voting)),
      grace_(grace),
      voters_(voting_.features.ids.size()),
      least_expected_(voting_.expected()),
      most_expected_(least_expected_) {}

void QuorumModel::AdvanceTo(Nanos now) {
  if (std::exchange(now_, now) == now) return;
  LowerLeastExpected();
  // A change of only two_node takes effect sooner, because new votes must be sent to the others.
  const bool is_local = next_ && next_->two_node != voting_.two_node &&
                        next_->votes == voting_.votes && next_->expected() == most_expected_ &&
                        least_expected_ == most_expected_ && next_->unlisted == voting_.unlisted;
  AdoptReload(is_local ? 5 * kLogDelay : grace_);
  SettleChangedMemberships();
}

void QuorumModel::MarkRecovered() {
  AdoptReload(0);
  SettleChangedMemberships();
}

void QuorumModel::SettleChangedMemberships() {
  for (const int node : NodesIn(touched_)) {
    if (Has(touched_, node) && At(node).is_ready) Settle(At(node).members);
  }
}

void QuorumModel::MarkFormed() {
  for (const int node : NodesIn(running_)) At(node).changed_at = now_ - kLogDelay;
  Settle(running_);
}

void QuorumModel::Start(int node) {
  End(node);
  stopped_ &= ~Only(node);
  running_ |= Only(node);
  fresh_ |= Only(node);
  counted_ |= Only(node);
  most_expected_ = std::max(most_expected_, voting_.VotesOf(counted_));
  UpdateFreshNodes();
}

void QuorumModel::Leave(int node) {
  leaving_ |= Only(node);
  // votequorum(5) calls allow_downscale incomplete, so nothing is judged until all nodes are back.
  if (voting_.features.downscale) downscales_ = true;
}

void QuorumModel::End(int node) {
  At(node) = {.reach = At(node).reach};
  stopped_ |= leaving_ & Only(node);
  for (NodeSet* const set : {&running_, &leaving_, &fresh_, &touched_, &unread_}) {
    *set &= ~Only(node);
  }
}

void QuorumModel::SetReach(int node, NodeSet reach) {
  At(node).reach = reach;
  UpdateFreshNodes();
}

void QuorumModel::EnterPhase(int node, Phase phase) {
  Voter& voter = At(node);
  MarkChanged(node);
  voter.is_ready = phase == Phase::kReady;
  if (voter.settled && !voter.settled->until) voter.settled->until = now_;
  if (phase == Phase::kReady) voter.unreported_since.reset();
  if (phase != Phase::kMembership) return;
  ++voter.rings;
  voter.unreported_since = voter.unreported_since.value_or(now_);
  window_begin_ = window_begin_.value_or(now_);
}

void QuorumModel::ReportQuorum(int node, NodeSet members, bool quorate) {
  MarkChanged(node);
  At(node).members = members;
  At(node).quorate = quorate;
  // A member that the model has not seen start, such as the daemon of a command, is not judged.
  if (members == 0 || (members & ~counted_) != 0) return;
  if ((members & ~fresh_) != 0) fresh_ &= ~members;
  JudgeQuorum(now_, node, DemandOn(voting_, FactsWithoutHistory(members)));
}

void QuorumModel::Reload(const Voting& voting) {
  ResetSettledMemberships();
  if (!next_ && voting == voting_) return;
  next_ = voting;
  unread_ = running_;
}

void QuorumModel::MarkReloaded(int node) {
  ResetSettledMemberships();
  unread_ &= ~Only(node);
}

void QuorumModel::JudgeDevice(int favourite) {
  for (const int node : NodesIn(running_)) {
    MembershipFacts standing = FactsWithoutHistory(At(node).members);
    standing.has_device = Has(standing.members, favourite);
    JudgeQuorum(now_, node, DemandOn(voting_, standing));
  }
}

void QuorumModel::MarkChanged(int node) {
  touched_ |= Only(node);
  At(node).changed_at = now_;
}

// A reload resets the expected votes to those of the file, so the settled bounds no longer hold.
void QuorumModel::ResetSettledMemberships() {
  for (const int node : NodesIn(running_)) {
    At(node).settled.reset();
    MarkChanged(node);
  }
}

// A node is fresh until the links let it meet all nodes, or one that is not fresh.
void QuorumModel::UpdateFreshNodes() {
  for (NodeSet before = 0; std::exchange(before, fresh_) != fresh_;) {
    for (const int node : NodesIn(fresh_)) {
      const NodeSet met = (At(node).reach & running_) | Only(node);
      const bool has_all = voting_.VotesOf(met) + voting_.features.device_votes >= least_expected_;
      if (has_all || (met & ~fresh_) != 0) fresh_ &= ~Only(node);
    }
  }
}

void QuorumModel::LowerLeastExpected() {
  const Nanos window = voting_.features.window - kLogDelay;
  if (!voting_.features.last_man_standing || !window_begin_ || now_ < *window_begin_ + window) {
    return;
  }
  for (const int node : NodesIn(running_)) {
    const Voter& voter = At(node);
    if (voter.quorate)
      least_expected_ = std::min<int64_t>(least_expected_, std::popcount(voter.members));
    // Assume the minimum if a membership that no client has seen may have lasted a whole window.
    if (voter.unreported_since && now_ >= *voter.unreported_since + window) least_expected_ = 1;
  }
}

void QuorumModel::AdoptReload(Nanos grace) {
  const auto is_done = [&](int node) {
    return At(node).is_ready && now_ >= At(node).changed_at + grace;
  };
  if (!next_ || unread_ != 0 || !std::ranges::all_of(NodesIn(running_), is_done)) return;
  // The nodes change their votes one by one, and expect the greatest sum that they have seen.
  int64_t seen = 0;
  bool has_new_votes = false;
  for (const int node : NodesIn(counted_)) {
    const int64_t before = voting_.VotesOf(Only(node));
    const int64_t after = next_->VotesOf(Only(node));
    seen += std::max(before, after);
    has_new_votes = has_new_votes || before != after;
  }
  if (has_new_votes || voting_.features.tracking) {
    most_expected_ = std::max({most_expected_, seen, next_->expected()});
  } else {
    counted_ = running_;
    most_expected_ = std::max(next_->expected(), next_->VotesOf(running_));
  }
  least_expected_ =
      voting_.features.tracking ? std::min(least_expected_, next_->expected()) : next_->expected();
  voting_ = *std::exchange(next_, std::nullopt);
  fresh_ = 0;
  for (const int node : NodesIn(running_)) At(node).settled.reset();
  touched_ = running_;
  LowerLeastExpected();
}

MembershipFacts QuorumModel::FactsWithoutHistory(NodeSet members) const {
  return {.members = members,
          .least = std::max(least_expected_, voting_.VotesOf(members)),
          .most = most_expected_ + voting_.features.device_votes,
          .is_fresh = (members & ~fresh_) == 0};
}

void QuorumModel::Settle(NodeSet members) {
  if (members == 0 || (members & ~running_) != 0) return;
  const std::vector<int> nodes = NodesIn(members);
  std::shared_ptr<Settled> settled = At(nodes.front()).settled;
  Nanos since = 0;
  for (const int node : nodes) {
    const Voter& voter = At(node);
    if (!voter.is_ready || voter.members != members || now_ < voter.changed_at + kLogDelay) return;
    since = std::max(since, voter.changed_at);
    if (voter.settled != settled || voter.rings != 0) settled.reset();
  }
  if (members == running_ && leaving_ == 0 && voting_.VotesOf(members) >= voting_.expected()) {
    least_expected_ = std::max(least_expected_, voting_.expected());
    downscales_ = false;
    // A tie does not restart the window of last_man_standing. So with a tie breaker, an earlier
    // window may still end during a tie, and must be remembered.
    if (!voting_.features.tie_breaker) window_begin_.reset();
  }
  if (!settled || settled->standing.members != members)
    settled = NextSettledMembership(members, since);
  settled->is_quorate = std::ranges::all_of(nodes, [&](int node) { return At(node).quorate; });
  touched_ &= ~members;
  for (const int node : nodes) {
    At(node).settled = settled;
    At(node).rings = 0;
    JudgeQuorum(since, node, settled->demand);
  }
}

std::shared_ptr<QuorumModel::Settled> QuorumModel::NextSettledMembership(NodeSet members,
                                                                         Nanos since) {
  MembershipFacts standing = FactsWithoutHistory(members);
  const std::shared_ptr<Settled> last = At(std::countr_zero(members)).settled;
  const auto comes_from_last = [&](int node) {
    return At(node).settled == last && At(node).rings == 1;
  };
  if (last && std::ranges::all_of(NodesIn(members), comes_from_last)) {
    const MembershipFacts& past = last->standing;
    const VotingFeatures& features = voting_.features;
    standing.before = past.members;
    standing.was_quorate = last->is_quorate;
    standing.most = past.most;
    if (!features.last_man_standing) standing.least = past.least;
    const int64_t votes = voting_.VotesOf(past.members);
    const bool had_lost = past.before != 0 && past.before != past.members;
    if (features.last_man_standing && !features.downscale && voting_.has_one_vote_each() &&
        had_lost && last->is_quorate && 2 * votes > past.most &&
        last->until.value_or(0) >= last->since + features.window) {
      standing.most = votes;
    }
  }
  if (is_silent())
    return std::make_shared<Settled>(Settled{FactsWithoutHistory(members), {}, since});
  return std::make_shared<Settled>(Settled{standing, DemandOn(voting_, standing), since});
}

void QuorumModel::JudgeQuorum(Nanos at, int node, const std::optional<RequiredQuorum>& demand) {
  if (is_silent() || !demand || demand->quorate == At(node).quorate) return;
  // Demand quorum only if it holds without the daemons that are ending. Those unload votequorum
  // first, and may never send their votes to a new membership.
  const NodeSet ending = leaving_ | stopped_;
  if (demand->quorate && (At(node).members & ending) != 0) {
    const auto without = DemandOn(voting_, FactsWithoutHistory(At(node).members & ~ending));
    if (!without || !without->quorate) return;
  }
  breaches_.push_back({at, node, At(node).members, *demand});
}

}  // namespace cluster
}  // namespace cmapsim
