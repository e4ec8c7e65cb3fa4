#include "conformance/judge/model/map_model.h"

#include <gtest/gtest.h>

namespace cmapsim {
inline namespace judge {
namespace {

Plan WithKeys(std::vector<FirstKey> keys) {
  Plan plan;
  plan.keys = std::move(keys);
  return plan;
}

Step Of(Op op, const std::string& key) {
  Step step;
  step.op = op;
  step.key = key;
  return step;
}

Step Set(const std::string& key, const Value& value) {
  Step step = Of(Op::kSet, key);
  step.value = value;
  return step;
}

Value UInt8(uint8_t number) { return Value::Integer(ValueType::kUInt8, number); }

TEST(MapModelTest, AResetRestoresTheFirstKeys) {
  const Plan plan = WithKeys({{"test.a", Value::String("on"), true}});
  MapModel map(plan, false);
  EXPECT_EQ(map.Find("test.a").value->bytes, std::string("on\0", 3));
  map.ApplyStep(Of(Op::kDelete, "test.a"));
  map.Reset();
  EXPECT_EQ(map.Find("test.a").presence, MapModel::Presence::kPresent);
}

TEST(MapModelTest, TheServicesOwnKeysAreUnknownUntilTheyAreTouched) {
  const Plan plan;
  MapModel map(plan, false);
  EXPECT_EQ(map.Find("totem.token").presence, MapModel::Presence::kUnknown);
  EXPECT_EQ(map.Find("test.a").presence, MapModel::Presence::kAbsent);
  EXPECT_EQ(map.RefusalOf(Set("totem.token", UInt8(1))), RefusalReason::kUnknown);
  EXPECT_FALSE(map.ApplyStep(Set("totem.token", UInt8(1))).certain);
  EXPECT_TRUE(map.ApplyStep(Set("totem.token", UInt8(1))).unchanged);
}

TEST(MapModelTest, ADaemonHasKeysBesideTheFirstKeys) {
  const Plan plan = WithKeys({});
  EXPECT_EQ(MapModel(plan, true).Find("totem.token").presence, MapModel::Presence::kUnknown);
  EXPECT_EQ(MapModel(plan, false).Find("totem.token").presence, MapModel::Presence::kAbsent);
}

TEST(MapModelTest, StringsAreStoredWithTheirNul) {
  EXPECT_EQ(StoredValueOf(Value::String("on"))->bytes, std::string("on\0", 3));
  EXPECT_EQ(StoredValueOf(Value::String(std::string("on\0", 3)))->bytes, std::string("on\0", 3));
  EXPECT_FALSE(StoredValueOf(Value::String(std::string("o\0n", 3))).has_value());
  EXPECT_EQ(StoredValueOf(Value::Binary(""))->bytes, "");
  EXPECT_FALSE(StoredValueOf({ValueType::kUInt32, "ab"}).has_value());
  EXPECT_FALSE(StoredValueOf({static_cast<ValueType>(77), ""}).has_value());
}

TEST(MapModelTest, KeyNamesHaveLimitedLengthAndCharacters) {
  EXPECT_FALSE(KeyLengthFits("ab"));
  EXPECT_TRUE(KeyLengthFits("abc"));
  EXPECT_TRUE(KeyLengthFits(std::string(255, 'k')));
  EXPECT_FALSE(KeyLengthFits(std::string(256, 'k')));
  EXPECT_TRUE(KeyCharactersFit("aZ09._-/:"));
  EXPECT_FALSE(KeyCharactersFit("a b"));
}

}  // namespace
}  // namespace judge
}  // namespace cmapsim
