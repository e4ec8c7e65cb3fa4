// Collects what one of corosync's status tools prints at the end of a plan with `tools`. Its text
// is what administrators and their scripts read, so that is what the judges parse. The tools run on
// one node, which the seed selects.
//
// `corosync-cfgtool -s` must show each link of the nodelist, with knet its IPv4 address, and the
// state of each node (links.status/cfgtool). Only its exit status is judged on a single node, or if
// the plan does not determine the links: after `add`, `remove`, `down`, a partly refused reload, or
// a command that changes settings.
// `corosync-quorumtool -s` must show the members, the local node and the quorum state, and the
// votes as far as the model of votequorum knows them (members.answers/quorumtool).
//
//   if (output.TakeEvent(event)) output.Expect("the node id", output.After("Node ID: "), "2");
#pragma once

#include <map>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "conformance/cluster/judge/verdicts.h"
#include "sim/cluster/plan/services.h"

namespace cmapsim {
inline namespace cluster {

class ToolOutput {
 public:
  // `id`: that of the findings about this tool.
  ToolOutput(Service tool, std::string id, Verdicts& verdicts)
      : tool_(tool), id_(std::move(id)), verdicts_(verdicts) {}

  // Returns true if the tool ends with this event, and no membership has changed meanwhile.
  bool TakeEvent(const ClusterEvent& event);
  // Blames a tool that has not ended. `is_wanted`: the plan has `tools`.
  void Finish(Nanos now, bool is_wanted);
  void LeaveOut(const std::string& why, NotJudgedReason reason = NotJudgedReason::kPartial);
  void Expect(const std::string& what, std::string_view shown, std::string_view wanted);

  // The rest of the first line that begins so. Empty: there is none.
  [[nodiscard]] std::string_view After(std::string_view begin) const;
  // Each has one blank between its words.
  [[nodiscard]] const std::vector<std::string>& lines() const { return lines_; }
  // All nodes, by their ids.
  [[nodiscard]] const std::map<uint32_t, ev::Peer>& peers() const { return peers_; }

 private:
  const Service tool_;
  const std::string id_;
  Verdicts& verdicts_;
  const std::string name_ = std::string(CommandOf(tool_).program) + " -s";
  TimeAndNode at_;
  bool runs_ = false;
  bool has_begun_ = false;
  bool is_calm_ = false;
  std::string lost_key_;  // one that the tools read, and that a refused reload has deleted
  std::vector<std::string> lines_;
  std::map<uint32_t, ev::Peer> peers_;
};

}  // namespace cluster
}  // namespace cmapsim
