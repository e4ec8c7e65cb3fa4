#include "testing/fuzz/inputs/key_changes.h"

#include <gtest/gtest.h>

#include <set>

#include "sim/core/process/files.h"
#include "sim/plan/yaml/plan_yaml.h"
#include "sim/service/cmap/configuration/configuration.h"
#include "sim/service/cmap/peer_step.h"
#include "sim/service/cmap/rules.h"
#include "testing/fuzz/inputs/mutator.h"

namespace cmapsim {
inline namespace fuzz {
namespace {

FuzzTarget ClusterTarget(const char* further_key = nullptr) {
  const char* const keys[] = {"nodelist.node.0.nodeid=uint32:1",
                              "nodelist.node.0.name=string:\"a\"",
                              "nodelist.node.0.ring0_addr=string:\"192.0.2.1\"",
                              "nodelist.local_node_pos=uint32:0",
                              "runtime.config.totem.token=uint32:3000",
                              "totem.transport=string:\"knet\"",
                              "app.1.size=uint8:1",
                              further_key,
                              nullptr};
  return *ReadTarget({.keys = keys, .run = [] {}}, InputFormat::kFormat2);
}

Plan WholePlan(const InputDecoder& decoder, std::span<const uint8_t> input) {
  Plan plan;
  decoder.SetFirstKeys(decoder.Decode(input, plan).first_keys, plan);
  return plan;
}

// Returns inputs of which each is a mutation of the one before.
std::vector<std::vector<uint8_t>> MutatedInputs(const InputDecoder& decoder, unsigned count) {
  const auto flip = [](uint8_t* data, size_t size, size_t /*most*/) {
    data[size / 2] ^= 0x55;
    return size;
  };
  std::vector<std::vector<uint8_t>> inputs;
  std::array<uint8_t, kHeaderSize + 128> bytes;
  for (size_t size = 0; inputs.size() < count;) {
    size = Mutate(decoder, bytes, size, inputs.size(), flip, {.is_replay = false});
    inputs.emplace_back(bytes.begin(), bytes.begin() + size);
  }
  return inputs;
}

TEST(KeyChanges, LetAnotherNodeJoinLeaveAndJoinAgain) {
  const KeyValues first = {{"nodelist.node.0.nodeid", Value::Integer(ValueType::kUInt32, 1)}};
  Plan plan;
  KeyChanges changes(first, plan);
  for (int i = 0; i < 3; ++i)
    changes.At(i * kSecond).Set("runtime.members.1.status", Value::String(""));
  std::vector<std::pair<uint32_t, bool>> members;
  for (const Step& step : plan.steps) {
    if (step.op == Op::kMember) members.emplace_back(step.node, step.joined);
  }
  EXPECT_EQ(members, decltype(members)({{2, true}, {2, false}, {2, true}}));
}

// Returns the number of nodes.
size_t ExpectRealCluster(const cmap::Service& service) {
  std::set<uint32_t> places;
  std::set<uint32_t> ids;
  std::set<std::string> addresses;
  service.ForEachKey(kIcmap, [&](std::string_view key, const cmap::ValueView& value) {
    const auto node = cmap::ParseNodeKey(key);
    if (!node) return;
    places.insert(node->place);
    EXPECT_EQ(value.type, node->field == "nodeid" ? ValueType::kUInt32 : ValueType::kString) << key;
    if (node->field == "nodeid") ids.insert(cmap::NumberOf(value.bytes));
    if (node->field == "ring0_addr") addresses.emplace(value.bytes);
  });
  EXPECT_EQ(*places.rbegin() + 1, places.size());
  EXPECT_EQ(ids.size(), places.size());
  EXPECT_EQ(addresses.size(), places.size());
  EXPECT_FALSE(ids.contains(0));
  EXPECT_TRUE(
      places.contains(cmap::NumberOf(service.Peek("nodelist.local_node_pos").value().bytes)));
  EXPECT_GE(cmap::NumberOf(service.Peek("runtime.config.totem.token").value().bytes), 30U);
  return places.size();
}

TEST(Format2, EachStateIsOneThatCorosyncAllowsAndReloadsAddAndRemoveNodes) {
  const FuzzTarget target = ClusterTarget();
  const InputDecoder decoder(target);
  std::set<int> growths;
  for (const auto& input : MutatedInputs(decoder, 3000)) {
    const Plan plan = WholePlan(decoder, input);
    const cmap::KeyTable first = cmap::FirstKeysOf(plan);
    cmap::Service service(first);
    size_t nodes = ExpectRealCluster(service);
    for (const Step& step : plan.steps) {
      EXPECT_FALSE(step.key && cmap::FreshCorosyncKeys().IsReadOnly(*step.key));
      if (step.op != Op::kReload) continue;
      static_cast<void>(cmap::CarryOut(service, -1, step));
      const size_t before = std::exchange(nodes, ExpectRealCluster(service));
      growths.insert(static_cast<int>(nodes - before));
    }
    ASSERT_FALSE(HasFailure()) << FormatPlan(plan);
  }
  EXPECT_TRUE(growths.contains(1) && growths.contains(-1));
}

TEST(Format2, PlansCanBeReadAgainAndAFurtherKeyChangesNone) {
  const FuzzTarget target = ClusterTarget();
  const FuzzTarget grown = ClusterTarget("new.key=uint8:0");
  const InputDecoder decoder(target);
  const InputDecoder later(grown);
  for (const auto& input : MutatedInputs(decoder, 300)) {
    const Plan plan = WholePlan(decoder, input);
    const auto read = ParsePlan(FormatPlan(plan), "plan");
    ASSERT_TRUE(read) << read.error();
    ASSERT_TRUE(read->steps == plan.steps) << FormatPlan(plan);
    ASSERT_TRUE(WholePlan(later, input).steps == plan.steps) << FormatPlan(plan);
  }
}

TEST(Format2, AStoredInputKeepsItsMeaning) {
  const std::string input = ReadWhole("fixtures/stored/fuzz-2/each-action").value();
  const FuzzTarget target = ClusterTarget();
  const Plan plan = WholePlan(InputDecoder(target),
                              {reinterpret_cast<const uint8_t*>(input.data()), input.size()});
  EXPECT_EQ(FormatPlan(plan), ReadWhole("fixtures/stored/fuzz-2/each-action.yaml").value());
}

TEST(Format3, ATargetOfFormat1CanHaveFailedAllocations) {
  const FuzzTarget target = *ReadTarget({.run = [] {}, .faults = CMAPSIM_ALLOCATIONS});
  Plan plan;
  const std::string input = FormatHeader({}) + "\x1c";
  EXPECT_EQ(InputDecoder(target).Decode(InputBytes(input), plan).failing_allocations.size(), 1U);
}

}  // namespace
}  // namespace fuzz
}  // namespace cmapsim
