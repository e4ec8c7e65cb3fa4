#include <fmt/format.h>

#include <bit>
#include <string>

#include "conformance/cluster/judge/tools/tool_output.h"
#include "conformance/cluster/judge/votequorum/voting.h"
#include "sim/core/lists.h"
#include "sim/core/text.h"

namespace cmapsim {
inline namespace cluster {
namespace {

// Holds `corosync-quorumtool -s` against the membership and the quorum, which other judges have
// compared with the network and the model, and against the votes of the nodelist.
class QuorumtoolJudge : public EventJudge {
 public:
  using EventJudge::EventJudge;

  void TakeEvent(const ClusterEvent& event) override {
    if (!output_.TakeEvent(event)) return;
    const auto [is_quorate, members] = cluster_[event.node].quorum();
    output_.Expect("its exit status", std::to_string(event.As<ev::Status>().status),
                   is_quorate ? "0" : "2");
    ExpectField("Quorate", is_quorate ? "Yes" : "No");
    ExpectField("Nodes", std::popcount(members));
    output_.Expect("the quorum flag",
                   IsListed("Quorate", SplitAt(output_.After("Flags: "), ' ')) ? "Quorate" : "",
                   is_quorate ? "Quorate" : "");
    const int nodes = std::popcount(plan_.members());
    const auto voting = verdicts_.IsSuspended("quorum.votes")
                            ? std::nullopt
                            : VotingIn(cluster_.FileOf(event.node), nodes);
    for (const auto& [id, peer] : output_.peers()) {
      if (peer.peer == event.node) ExpectField("Node ID", id);
      // A member's row looks like "2 1 node2 (local)".
      std::string_view row = output_.After(fmt::format("{} ", id));
      const std::string& name = plan_.NameOf(peer.peer);
      output_.Expect("the state of " + name, StateOf(!row.empty(), row.ends_with("(local)")),
                     StateOf(Has(members, peer.peer), peer.peer == event.node));
      if (voting && !row.empty())
        output_.Expect("the votes of " + name, TakeTo(row, " "),
                       std::to_string(voting->VotesOf(Only(peer.peer))));
    }
    if (!voting || voting->features.device) return;
    ExpectField("Total votes", voting->VotesOf(members));
    if (!case_.rules.by_majority) return;
    ExpectField("Expected votes", nodes);
    ExpectField("Highest expected", nodes);
    ExpectField("Quorum",
                fmt::format("{}{}", nodes / 2 + 1, is_quorate ? "" : " Activity blocked"));
  }

  void Finish(Nanos now, bool whole) override {
    if (whole) output_.Finish(now, plan_.tools);
  }

 private:
  static std::string_view StateOf(bool is_member, bool is_local) {
    return is_local ? "local" : is_member ? "member" : "not a member";
  }
  void ExpectField(const std::string& name, const auto& value) {
    output_.Expect("`" + name + "`", output_.After(name + ": "), fmt::format("{}", value));
  }

  ToolOutput output_{Service::kQuorumtool, "members.answers/quorumtool", verdicts_};
};

}  // namespace

std::unique_ptr<EventJudge> MakeQuorumtoolJudge(ClusterJudgeState& all) {
  return std::make_unique<QuorumtoolJudge>(all);
}

}  // namespace cluster
}  // namespace cmapsim
