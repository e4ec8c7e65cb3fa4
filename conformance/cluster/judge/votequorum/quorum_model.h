// Follows a cluster through its memberships, and finds those whose quorum votequorum(5) forbids.
//
//   QuorumModel model(voting, timing.detect);
//   model.AdvanceTo(now);                       // before each of the calls below
//   model.ReportQuorum(node, members, quorate);
//   model.TakeBreaches();
//
// Nodes learn the expected votes from each other, also in memberships that no client hears of. So
// the model does not know a node's number, but bounds. They are narrow for a part that has come
// from one settled membership in one change, and otherwise those of the whole cluster.
//
// The model follows `add`, `remove`, and reloads of votes, expected votes and `two_node`. It
// accepts any vote of a quorum device, except for the final vote of cmapsim's built-in device.
#pragma once

#include <memory>
#include <optional>
#include <utility>
#include <vector>

#include "conformance/cluster/judge/votequorum/demand.h"

namespace cmapsim {
inline namespace cluster {

// A node that has reported a state of quorum which votequorum(5) forbids for its membership.
struct QuorumViolation {
  Nanos at = 0;
  int node = 0;
  NodeSet members = 0;
  RequiredQuorum demand;
};

class QuorumModel {
 public:
  // `grace`: how long a reload may take after the last daemon has begun it.
  QuorumModel(Voting voting, Nanos grace);

  void AdvanceTo(Nanos now);
  // All daemons that run have synchronised, and have told their clients.
  void MarkFormed();

  void Start(int node);
  // The node's daemon begins a clean shutdown.
  void Leave(int node);
  void End(int node);
  void SetReach(int node, NodeSet reach);
  void EnterPhase(int node, Phase phase);
  // The quorum that the node reports to its clients. `members` is 0 when they lose the daemon.
  void ReportQuorum(int node, NodeSet members, bool quorate);
  // The daemons are asked to reload these settings, whose `features` must be unchanged.
  void Reload(const Voting& voting);
  void MarkReloaded(int node);
  // The cluster has recovered, so a reload that all daemons have read is complete.
  void MarkRecovered();
  // The device has had time to vote for the membership that has this node, and for no other.
  void JudgeDevice(int favourite);

  [[nodiscard]] bool awaits_reload() const { return next_ && unread_ != 0; }
  [[nodiscard]] std::vector<QuorumViolation> TakeBreaches() { return std::exchange(breaches_, {}); }

 private:
  // A membership whose nodes have all synchronised, and all report the same members.
  struct Settled {
    MembershipFacts standing;
    std::optional<RequiredQuorum> demand;
    Nanos since = 0;
    std::optional<Nanos> until = {};
    bool is_quorate = false;
  };
  struct Voter {
    NodeSet reach = 0;
    bool is_ready = false;
    NodeSet members = 0;
    bool quorate = false;
    Nanos changed_at = 0;
    std::optional<Nanos> unreported_since = {};  // start of its first unreported membership
    std::shared_ptr<Settled> settled = {};
    int rings = 0;  // memberships entered since `settled`
  };

  Voter& At(int node) { return voters_.at(static_cast<size_t>(node)); }
  [[nodiscard]] bool is_silent() const { return next_ || downscales_; }
  [[nodiscard]] MembershipFacts FactsWithoutHistory(NodeSet members) const;
  void MarkChanged(int node);
  void ResetSettledMemberships();
  void UpdateFreshNodes();
  void LowerLeastExpected();
  void AdoptReload(Nanos grace);
  void SettleChangedMemberships();
  void Settle(NodeSet members);
  [[nodiscard]] std::shared_ptr<Settled> NextSettledMembership(NodeSet members, Nanos since);
  void JudgeQuorum(Nanos at, int node, const std::optional<RequiredQuorum>& demand);

  Voting voting_;
  const Nanos grace_;
  std::vector<Voter> voters_;
  Nanos now_ = 0;
  NodeSet running_ = 0;
  NodeSet leaving_ = 0;
  NodeSet stopped_ = 0;  // nodes that have ended after a clean shutdown
  NodeSet fresh_ = 0;
  NodeSet touched_ = 0;  // nodes that have changed since they were last judged as settled
  NodeSet counted_ = 0;  // nodes whose votes somebody may expect
  // The lower and upper bound of the expected votes of all nodes.
  int64_t least_expected_;
  int64_t most_expected_;
  // When a window of last_man_standing may have begun.
  std::optional<Nanos> window_begin_;
  bool downscales_ = false;
  std::optional<Voting> next_;  // the settings of a reload that is under way
  NodeSet unread_ = 0;
  std::vector<QuorumViolation> breaches_;
};

}  // namespace cluster
}  // namespace cmapsim
