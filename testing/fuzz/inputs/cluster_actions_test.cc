#include "testing/fuzz/inputs/cluster_actions.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <array>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "sim/core/process/files.h"
#include "testing/fuzz/inputs/input.h"
#include "testing/fuzz/inputs/mutator.h"

namespace cmapsim {
inline namespace fuzz {
namespace {

using namespace std::string_literals;

FuzzTarget ProgramThatUses(UsedServices services) {
  FuzzTarget target = *ReadTarget({.run = [] {}});
  target.is_main = true;
  target.services = services;
  return target;
}

std::vector<ClusterAction> DecodeClusterActions(const std::string& actions, Plan& plan,
                                                unsigned faults = kAllFaultKinds,
                                                UsedServices services = {true, true, true}) {
  const FuzzTarget target = ProgramThatUses(services);
  const std::string input = FormatHeader({kNewestFormat, faults}) + actions;
  return InputDecoder(target).Decode(InputBytes(input), plan).cluster_actions;
}

// Users store inputs, so this table must never change.
TEST(ClusterActions, EachByteKeepsItsVerb) {
  const auto verbs_of = [](InputFormat format) {
    std::vector<int> verbs;
    for (uint8_t byte = 0; byte < 32; ++byte) {
      const ClusterVerbRow* const row = RowOfVerbByte(byte, format);
      verbs.push_back(row == nullptr ? -1 : static_cast<int>(row->verb));
    }
    return verbs;
  };
  std::vector expected = {-1, -1, -1, -1, -1, -1, -1, -1, -1, -1, 0,  0,  1,  2,  3,  3,
                          4,  5,  5,  5,  6,  7,  7,  8,  9,  10, 10, 10, 10, 11, 12, 12};
  EXPECT_EQ(verbs_of(InputFormat::kFormat3), expected);
  std::ranges::copy(std::array{13, 13, 13, 14, 14, 15}, expected.begin());
  EXPECT_EQ(verbs_of(InputFormat::kFormat4), expected);
}

TEST(ClusterActions, AReservedVerbOfFormat3GetsNoMeaningInATranslation) {
  const FuzzTarget target = ProgramThatUses({true, true, true});
  const std::string old = "\x46\3\1x\x46\x0c\1\2\3"s;
  Plan plan;
  const auto actions = DecodeClusterActions(
      InputDecoder(target).InNewestFormat(InputBytes(old), InputFormat::kFormat3), plan);
  ASSERT_EQ(actions.size(), 1U);
  EXPECT_EQ(actions[0].verb, ClusterVerb::kPartition);
  EXPECT_EQ(actions[0].choice, 3);
}

constexpr char kStoredInput[] = "fixtures/stored/fuzz-4/new-actions";

TEST(Format4, AStoredInputKeepsItsMeaning) {
  const std::string input = ReadWhole(kStoredInput).value();
  const FuzzTarget target = ProgramThatUses({true, true, true});
  Plan plan;
  const auto actions = InputDecoder(target).Decode(InputBytes(input), plan).cluster_actions;
  ASSERT_EQ(actions.size(), 2U);
  EXPECT_EQ(actions[0].verb, ClusterVerb::kAllJoin);
  EXPECT_EQ(actions[0].at_ns, 1100 * kMillisecond);
  EXPECT_EQ(actions[0].group, 2);
  const auto message = ComposeMessage(actions[1], {}, {.node = 1}, {.node = 2});
  ASSERT_TRUE(message);
  EXPECT_EQ(message->bytes, "hi" + std::string(9998, '\0'));
}

// Returns the cluster of the stored input: five nodes with generated ids, and the second is local.
model::ClusterView ClusterOfShape(std::vector<FirstKey> given) {
  FuzzTarget target = ProgramThatUses({.quorum = true});
  target.has_cluster_keys = true;
  target.first.added_keys = std::move(given);
  const InputDecoder decoder(target);
  Plan plan;
  const std::string input = ReadWhole(kStoredInput).value();
  const cmap::KeyTable keys =
      decoder.FirstKeysWith(decoder.Decode(InputBytes(input), plan).first_keys);
  const model::KeyReader reader([&keys](std::string_view key) { return keys.Find(key); });
  model::ClusterView cluster = ReadCluster(reader);
  EXPECT_EQ(reader.Number("runtime.votequorum.this_node_id"), cluster.local_id);
  EXPECT_EQ(reader.Has("runtime.members.1.status"), cluster.IsMember(1));
  for (const uint32_t id : cluster.members)
    EXPECT_EQ(reader.Text(model::PrefixOfMember(id) + "status"), "joined");
  return cluster;
}

TEST(ClusterShape, ChoosesTheNodesAndTheLocalOne) {
  const model::ClusterView cluster = ClusterOfShape({});
  EXPECT_EQ(cluster.members.size(), 5U);
  EXPECT_EQ(cluster.local_id, 3232261122U);
  EXPECT_EQ(cluster.Find(cluster.local_id)->links.at(0).address, "192.168.100.2");
}

TEST(ClusterShape, KeepsWhatTheUsersKeysFix) {
  std::vector<FirstKey> given = {{"nodelist.node.1.nodeid", Value::Integer(ValueType::kUInt32, 7)}};
  EXPECT_EQ(ClusterOfShape(given).members, (model::NodeIds{1, 7}));
  EXPECT_EQ(ClusterOfShape(given).local_id, 7U);
  given.push_back({"nodelist.local_node_pos", Value::Integer(ValueType::kUInt32, 0)});
  EXPECT_EQ(ClusterOfShape(given).local_id, 1U);
}

TEST(ClusterActions, HaveTheirTimesFieldsAndEdits) {
  Plan plan;
  const auto actions = DecodeClusterActions(
      "\x06\x0c\1\2\3"
      "\xc6\x19\4\5\6\7\x08\x09\2hi"
      "\xe6\x1e\0\0\0\0\1\0\1!"s,
      plan);
  ASSERT_EQ(actions.size(), 2U);
  EXPECT_EQ(actions[0].verb, ClusterVerb::kPartition);
  EXPECT_EQ(actions[0].at_ns, 0);
  EXPECT_EQ((std::array{actions[0].node, actions[0].group, actions[0].choice}),
            (std::array<uint8_t, 3>{1, 2, 3}));
  EXPECT_EQ(actions[1].at_ns, 1100 * kMillisecond);
  ASSERT_EQ(actions[1].edits.size(), 2U);
  EXPECT_EQ(actions[1].edits[0].ids, 7);
  EXPECT_EQ(actions[1].edits[0].position, 0x908);
  EXPECT_EQ(actions[1].edits[0].bytes, "hi");
  EXPECT_EQ(actions[1].edits[1].bytes, "!");
}

TEST(ClusterActions, ASingleNodeGetsOthersOnlyIfAnActionNeedsThem) {
  Plan plan;
  EXPECT_EQ(DecodeClusterActions("\x46\x15\0\0\0"s, plan).size(), 1U);
  EXPECT_TRUE(plan.steps.empty());
  DecodeClusterActions("\x46\x0a\0\0\0"s, plan);
  ASSERT_EQ(plan.steps.size(), 2U);
  EXPECT_EQ(plan.steps[1].node, 3U);
  EXPECT_EQ(plan.steps[1].after_ns, 0);
}

TEST(ClusterActions, NeedTheirKindOfFaultAndTheirService) {
  const std::string copy_and_shutdown = "\x46\x18\0\0\0\x46\x17\0\0\0"s;
  Plan plan;
  EXPECT_EQ(DecodeClusterActions(copy_and_shutdown, plan, CMAPSIM_MESSAGES).at(0).verb,
            ClusterVerb::kCopy);
  EXPECT_EQ(DecodeClusterActions(copy_and_shutdown, plan, CMAPSIM_ERRORS).at(0).verb,
            ClusterVerb::kShutdown);
  EXPECT_TRUE(DecodeClusterActions(copy_and_shutdown, plan, 0).empty());
  EXPECT_TRUE(
      DecodeClusterActions(copy_and_shutdown, plan, kAllFaultKinds, {.quorum = true}).empty());
}

TEST(ClusterActions, TheMutatorWritesEachVerb) {
  const FuzzTarget target = ProgramThatUses({true, true, true});
  const InputDecoder decoder(target);
  const auto keep = [](uint8_t* /*data*/, size_t size, size_t /*most*/) { return size; };
  std::set<ClusterVerb> verbs;
  for (unsigned seed = 0; seed < 200; ++seed) {
    std::array<uint8_t, 138> bytes;
    const size_t size = Mutate(decoder, bytes, 0, seed, keep, {.is_replay = false});
    Plan plan;
    for (const ClusterAction& action : decoder.Decode({bytes.data(), size}, plan).cluster_actions)
      verbs.insert(action.verb);
  }
  // kShape and the two edits are no actions of their own.
  EXPECT_EQ(verbs.size(), static_cast<size_t>(ClusterVerb::kResize) - 2);
}

PeerMessage EditedCopyOf(const std::string& sent, MessageEdit edit) {
  const ClusterAction action = {.verb = ClusterVerb::kEditedCopy, .edits = {std::move(edit)}};
  return ComposeMessage(action, {&sent, 1}, {1, 0x4242, "a"}, {2, 0x5151, "bee"}).value();
}

TEST(ClusterActions, TheMutatorWritesSmallNumbersIntoHeaders) {
  const FuzzTarget target = ProgramThatUses({.cpg = true});
  const InputDecoder decoder(target);
  const auto keep = [](uint8_t* /*data*/, size_t size, size_t /*most*/) { return size; };
  std::set<char> types;
  for (unsigned seed = 0; seed < 2000; ++seed) {
    std::array<uint8_t, 138> bytes;
    const size_t size = Mutate(decoder, bytes, 0, seed, keep, {.is_replay = false});
    Plan plan;
    for (const ClusterAction& action : decoder.Decode({bytes.data(), size}, plan).cluster_actions) {
      if (action.edits.empty()) continue;
      const std::string message = EditedCopyOf(std::string(32, 'x'), action.edits[0]).bytes;
      if (message.size() == 32 && message[6] > 0 && message[6] < 24) types.insert(message[6]);
    }
  }
  EXPECT_GE(types.size(), 16U);
}

TEST(PeerMessage, GetsTheIdentityOfItsSender) {
  const PeerMessage message = EditedCopyOf("\1\0\0\0\0\0\0\1BB\0\0a\0\0\0"s, {.ids = 2});
  EXPECT_EQ(message.bytes, "\1\0\0\0\0\0\0\2QQ\0\0bee\0"s);
  EXPECT_FALSE(message.is_faithful_copy);
}

TEST(PeerMessage, IsOverwrittenCutOrPadded) {
  EXPECT_EQ(EditedCopyOf("abcdefgh", {0, 0x2001, "XY"}).bytes, "abcdXYgh");
  EXPECT_EQ(EditedCopyOf("abcdefgh", {0, 0x1801, "XY"}).bytes, "abcdXY");
  EXPECT_EQ(EditedCopyOf("abcdefgh", {0, 0x1003, "XY"}).bytes, "abcdefgh\0\0\0\0"s);
  EXPECT_EQ(EditedCopyOf("abc", {.size = 5}).bytes, "abc\0\0"s);
  EXPECT_TRUE(EditedCopyOf("stuvwxyz", {0, 0x2001, "wx"}).is_faithful_copy);
}

TEST(PeerMessage, IsNoFaithfulCopyIfTheOriginalIdentifiesTheProgram) {
  for (const std::string& sent : {"x\0\0\0\1"s, "x\1"s, "node=1"s, "xBB"s, "pid 16962"s, "from a"s})
    EXPECT_FALSE(EditedCopyOf(sent, {}).is_faithful_copy) << sent;
  EXPECT_TRUE(EditedCopyOf("\2\0\0\0hello"s, {}).is_faithful_copy);
}

TEST(PeerMessage, TheMutatorGivesItAComparedSize) {
  const FuzzTarget target = ProgramThatUses({.cpg = true});
  const InputDecoder decoder(target);
  const auto keep = [](uint8_t* /*data*/, size_t size, size_t /*most*/) { return size; };
  const std::string copy = FormatHeader({}) + "\x46\x18\0\0\0"s;
  const std::array<uint32_t, 1> compared = {70'001};
  std::set<size_t> sizes;
  for (unsigned seed = 0; seed < 100; ++seed) {
    std::array<uint8_t, 138> bytes;
    std::ranges::copy(copy, bytes.begin());
    const size_t size =
        Mutate(decoder, bytes, copy.size(), seed, keep, {.is_replay = false}, {.sizes = compared});
    Plan plan;
    for (const ClusterAction& action : decoder.Decode({bytes.data(), size}, plan).cluster_actions) {
      if (!action.edits.empty() && action.edits[0].size) sizes.insert(*action.edits[0].size);
    }
  }
  EXPECT_EQ(sizes, (std::set<size_t>{70'000, 70'001, 70'002}));
}

TEST(PeerMessage, ACopyNeedsAnOriginal) {
  EXPECT_FALSE(ComposeMessage({.verb = ClusterVerb::kCopy}, {}, {}, {}));
  const ClusterAction own = {.verb = ClusterVerb::kOwnMessage, .edits = {{.bytes = "own"}}};
  EXPECT_EQ(ComposeMessage(own, {}, {}, {})->bytes, "own");
}

}  // namespace
}  // namespace fuzz
}  // namespace cmapsim
