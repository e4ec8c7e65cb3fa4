// Tests the cost of the search for an order of CMAP's operations, in worlds and not in time.

#include <gtest/gtest.h>

#include <deque>
#include <string>

#include "conformance/judge/concurrent/linearization.h"
#include "conformance/judge/concurrent/linearizer.h"
#include "sim/plan/plan.h"

namespace cmapsim {
inline namespace judge {
namespace {

Step SetOf(const std::string& key, uint64_t number) {
  Step step;
  step.op = Op::kSet;
  step.key = key;
  step.value = Value::Integer(ValueType::kUInt8, number);
  return step;
}

// The operations of a test, which are all open at once.
class CmapSearchTest : public testing::Test {
 protected:
  CmapSearchTest() {
    plan_.keys.emplace();
    history_.plan = &plan_;
    Step initialize;
    initialize.op = Op::kInitialize;
    Add(initialize, "CS_OK");
  }

  using Worlds = Linearizer<CmapModel>;

  Index<Operation> Add(const Step& step, std::string_view result, std::string_view value = {}) {
    steps_.push_back(step);
    TraceEvent& event = events_.emplace_back();
    event.word = result;
    if (!value.empty()) event.fields = {{"type", "uint8"}, {"len", "1"}, {"value", value}};
    Operation operation;
    operation.index = history_.operations.next();
    operation.step = &steps_.back();
    operation.result = result;
    operation.outputs = &event;
    operation.connection = Index<Operation>(0);
    operation.called = 1;
    operation.returned = 2;
    return history_.operations.Add(operation);
  }
  Index<Operation> AddGet(std::string_view value) {
    Step step;
    step.op = Op::kGet;
    step.key = "test.a";
    step.buffer_size = 1;
    return Add(step, value.empty() ? "CS_ERR_NOT_EXIST" : "CS_OK", value);
  }

  Worlds WithAllBegun() {
    Worlds worlds(CmapModel{&history_});
    EXPECT_TRUE(worlds.Return(kInitialize));
    for (const Operation& operation : history_.operations) {
      if (operation.index != kInitialize) worlds.BeginOperation(operation.index);
    }
    return worlds;
  }

  static constexpr Index<Operation> kInitialize{0};
  Plan plan_;
  History history_;
  std::deque<Step> steps_;
  std::deque<TraceEvent> events_;
};

TEST_F(CmapSearchTest, CallsOfOneTaskCostOneWorldEach) {
  for (int i = 0; i < 100; ++i) Add(SetOf("test.a", 1), "CS_OK");
  Worlds worlds(CmapModel{&history_});
  for (const Operation& operation : history_.operations) {
    worlds.BeginOperation(operation.index);
    ASSERT_TRUE(worlds.Return(operation.index));
  }
  EXPECT_EQ(worlds.work(), 101);
  EXPECT_EQ(worlds.size(), 1U);
}

TEST_F(CmapSearchTest, ChangesOfDifferentKeysAreNotTriedInEveryOrder) {
  for (int i = 0; i < 30; ++i) Add(SetOf("test." + std::to_string(i), 1), "CS_OK");
  const Index<Operation> get = AddGet({});
  Worlds worlds = WithAllBegun();
  EXPECT_TRUE(worlds.Return(get));
  EXPECT_LE(worlds.work(), 10);
}

TEST_F(CmapSearchTest, EqualWorldsAreMerged) {
  // 8 equal calls of cmap_set have 8! orders, but only 2^8 subsets that can be done.
  for (int i = 0; i < 8; ++i) Add(SetOf("test.a", 1), "CS_OK");
  const Index<Operation> get = AddGet("uint8:1");
  Worlds worlds = WithAllBegun();
  EXPECT_TRUE(worlds.Return(get));
  EXPECT_LE(worlds.work(), 3000);
  EXPECT_FALSE(worlds.gave_up());
}

TEST_F(CmapSearchTest, PastTheLimitEveryResultIsAccepted) {
  for (uint64_t i = 0; i < 30; ++i) Add(SetOf("test.a", i), "CS_OK");
  const Index<Operation> get = AddGet("uint8:200");
  Worlds worlds = WithAllBegun();
  EXPECT_TRUE(worlds.Return(get));
  EXPECT_TRUE(worlds.gave_up());
  EXPECT_LE(worlds.work(), kWorkLimit + 100);
}

}  // namespace
}  // namespace judge
}  // namespace cmapsim
