#include "sim/service/model/votequorum.h"

#include <gtest/gtest.h>

#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace cmapsim::model {
namespace {

// The local node is the first one. testing/tests/cc_peers_test.sh compares with real daemons.
class VotequorumTest : public testing::Test {
 protected:
  void SetOption(const std::string& name, ValueType type, uint32_t number) {
    values_["quorum." + name] = Value::Integer(type, number);
  }
  void SetOption(const std::string& name, std::string_view text) {
    values_["quorum." + name] = Value::String(text);
  }
  void SetVotes(const std::vector<uint32_t>& votes) {
    for (uint32_t i = 0; i < votes.size(); ++i) {
      const std::string node = "nodelist.node." + std::to_string(i) + ".";
      values_[node + "nodeid"] = Value::Integer(ValueType::kUInt32, i + 1);
      values_[node + "quorum_votes"] = Value::Integer(ValueType::kUInt32, votes[i]);
    }
    cluster_ = ReadCluster(keys_);
  }
  // Returns whether all nodes together are quorate.
  bool Start(const std::vector<uint32_t>& votes) {
    SetVotes(votes);
    votes_.emplace(keys_, cluster_);
    return IsQuorateWith(NodeIds(cluster_.members));
  }
  bool IsQuorateWith(NodeIds members) {
    cluster_.members = std::move(members);
    static_cast<void>(votes_->BeginRing(cluster_));
    votes_->ExchangeVotes(cluster_);
    votes_->EndRing();
    return votes_->is_quorate();
  }

  KeyValues values_;
  const KeyReader keys_{[this](std::string_view key) -> std::optional<cmap::ValueView> {
    const auto at = values_.find(key);
    if (at == values_.end()) return std::nullopt;
    return cmap::ValueView{at->second.type, at->second.bytes};
  }};
  ClusterView cluster_;
  std::optional<Votequorum> votes_;
};

TEST_F(VotequorumTest, QuorumFollowsTheVotesAndNotTheNodes) {
  EXPECT_TRUE(Start({1, 1, 3}));
  EXPECT_FALSE(IsQuorateWith({1, 2}));
  EXPECT_EQ(votes_->Info(3)->node_state, unsigned{VOTEQUORUM_NODESTATE_DEAD});
  EXPECT_TRUE(IsQuorateWith({1, 3}));
}

TEST_F(VotequorumTest, NoVotesAreNoQuorum) { EXPECT_FALSE(Start({0})); }

TEST_F(VotequorumTest, WaitsForAllAgainAfterQuorumIsLost) {
  SetOption("wait_for_all", ValueType::kUInt8, 1);
  EXPECT_TRUE(Start({1, 1, 1}));
  EXPECT_TRUE(IsQuorateWith({1, 2}));
  EXPECT_FALSE(IsQuorateWith({1}));
  EXPECT_FALSE(IsQuorateWith({1, 2}));
  EXPECT_TRUE(IsQuorateWith({1, 2, 3}));
}

TEST_F(VotequorumTest, IgnoresAnOptionOfAnotherType) {
  SetOption("two_node", ValueType::kUInt32, 1);
  EXPECT_TRUE(Start({1, 1}));
  EXPECT_FALSE(IsQuorateWith({1}));
}

TEST_F(VotequorumTest, TheNamedNodeBreaksATie) {
  SetOption("auto_tie_breaker", ValueType::kUInt8, 1);
  for (const char* const node : {"highest", "4 2"}) {
    SetOption("auto_tie_breaker_node", node);
    EXPECT_TRUE(Start({1, 1, 1, 1}));
    EXPECT_FALSE(IsQuorateWith({1, 2})) << node;
    EXPECT_TRUE(IsQuorateWith({1, 2, 3, 4}));
    EXPECT_TRUE(IsQuorateWith({1, 4})) << node;
  }
}

TEST_F(VotequorumTest, ADeviceChangesTheQuorumWithoutANewRing) {
  SetOption("device.model", "net");
  EXPECT_TRUE(Start({1, 1}));
  EXPECT_FALSE(IsQuorateWith({1}));
  std::vector<bool> changes;
  votes_->on_quorum_change = [&] { changes.push_back(votes_->is_quorate()); };
  votes_->SetDeviceFlags(VOTEQUORUM_INFO_QDEVICE_CAST_VOTE);
  votes_->SetDeviceFlags(0);
  EXPECT_EQ(changes, (std::vector{true, false}));
}

TEST_F(VotequorumTest, EachMemberAnnouncesTheExpectedVotesOfAReload) {
  EXPECT_TRUE(Start({1, 1}));
  std::vector<uint32_t> expected;
  votes_->on_expected_votes = [&] { expected.push_back(votes_->expected()); };
  SetVotes({1, 1, 3});
  votes_->Reconfigure(keys_, cluster_, /*is_reload=*/true);
  EXPECT_EQ(expected, (std::vector<uint32_t>{5, 5}));
  EXPECT_FALSE(votes_->is_quorate());
}

}  // namespace
}  // namespace cmapsim::model
