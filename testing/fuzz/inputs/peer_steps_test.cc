#include "testing/fuzz/inputs/peer_steps.h"

#include <gtest/gtest.h>

#include <string>
#include <vector>

#include "sim/plan/yaml/plan_yaml.h"
#include "testing/fuzz/inputs/key_changes.h"

namespace cmapsim {
inline namespace fuzz {
namespace {

class PeerSteps : public ::testing::Test {
 protected:
  Step& Record(int seconds, Op op, uint32_t node, bool joined = true) {
    Step& step = AppendStep(op, seconds * kSecond, recorded_);
    step.node = node;
    step.joined = joined;
    if (op == Op::kJoinGroup || op == Op::kSay) step.bytes = "x";
    return step;
  }

  void ExpectSteps(const std::string& steps) const {
    Plan plan;
    plan.steps = WithStepsOfPeers(recorded_);
    EXPECT_EQ(FormatPlan(plan),
              FormatPlan(ParsePlan("cmapsim: 1\nsteps: [" + steps + "]", "").value()));
  }

 private:
  std::vector<Step> recorded_;
};

TEST_F(PeerSteps, NodesWithPeersLeaveByOneCut) {
  Record(1, Op::kJoinGroup, 2);
  Record(1, Op::kJoinGroup, 3);
  for (const uint32_t node : {2, 3, 4}) Record(2, Op::kMember, node, false);
  for (const uint32_t node : {2, 3}) Record(3, Op::kMember, node);
  Record(4, Op::kSay, 3);
  ExpectSteps(R"({op: join_group, after: 1s, node: 2, cpg_group: x},
                 {op: join_group, after: 1s, node: 3, cpg_group: x, process: 1},
                 {op: cut, after: 2s, nodes: [[2, 3]]}, {op: member, after: 2s, node: 4, status: left},
                 {op: heal, after: 3s}, {op: say, after: 4s, process: 1, message: x})");
}

TEST_F(PeerSteps, ANodeWhoseProcessesHaveEndedIsKilled) {
  Record(1, Op::kJoinGroup, 2);
  Record(2, Op::kReset, 2);
  Record(2, Op::kMember, 2, false);
  ExpectSteps(R"({op: join_group, after: 1s, node: 2, cpg_group: x},
                 {op: member, after: 2s, node: 2, status: left})");
}

TEST_F(PeerSteps, AnAbsentNodeStartsBehindACutToBringItsPeer) {
  Record(1, Op::kJoinGroup, 2, false);
  Record(1, Op::kMember, 2);
  ExpectSteps(
      R"({op: cut, after: 1s, nodes: [[2]]}, {op: member, after: 1s, node: 2, status: joined},
                 {op: join_group, after: 1s, node: 2, cpg_group: x}, {op: heal, after: 1s})");
}

TEST_F(PeerSteps, AGroupThatTheProgramNeverJoinedIsLeftOut) {
  Record(1, Op::kJoinGroup, 2).optional = true;
  Record(2, Op::kLeaveGroup, 2);
  ExpectSteps("");
}

}  // namespace
}  // namespace fuzz
}  // namespace cmapsim
