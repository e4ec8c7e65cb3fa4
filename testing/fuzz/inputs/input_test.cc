#include "testing/fuzz/inputs/input.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <filesystem>
#include <set>

#include "sim/core/process/files.h"
#include "sim/core/random.h"
#include "sim/plan/fairness/fair_faults.h"
#include "sim/plan/trace/trace.h"
#include "sim/plan/yaml/plan_yaml.h"
#include "sim/service/cmap/rules.h"
#include "testing/fuzz/inputs/input_faults.h"

namespace cmapsim {
inline namespace fuzz {
namespace {

constexpr const char* kKeys[] = {"app.a=uint32:1", "app.node.1.name=string:\"x\"", nullptr};

ErrorOr<FuzzTarget> TargetWith(cmapsim_fuzz_target given) {
  given.run = [] {};
  return ReadTarget(given);
}

Plan DecodedPlan(const FuzzTarget& target, const std::string& bytes) {
  Plan plan;
  InputDecoder(target).Decode({reinterpret_cast<const uint8_t*>(bytes.data()), bytes.size()}, plan);
  return plan;
}

// The plans of seeded random inputs.
std::vector<Plan> RandomPlans(int count, size_t size, unsigned faults = 0) {
  const FuzzTarget target = *TargetWith({.keys = kKeys, .faults = faults});
  const InputDecoder decoder(target);
  Random random(1);
  std::vector<Plan> plans(static_cast<size_t>(count));
  std::vector<uint8_t> bytes(size);
  for (Plan& plan : plans) {
    for (uint8_t& byte : bytes) byte = static_cast<uint8_t>(random.Next());
    decoder.Decode(bytes, plan);
  }
  return plans;
}

TEST(Input, EachOneIsAPlanThatCanBeReadAgain) {
  for (const Plan& plan : RandomPlans(100, 96)) {
    const auto read = ParsePlan(FormatPlan(plan), "plan");
    ASSERT_TRUE(read) << read.error();
    EXPECT_TRUE(*read == plan) << FormatPlan(plan);
    for (const Step& step : plan.steps) {
      EXPECT_TRUE(!step.key || cmap::IsKeyName(*step.key)) << FormatPlan(plan);
      EXPECT_TRUE(!step.value || cmap::IsValueLength(step.value->type, step.value->bytes));
    }
  }
}

TEST(Input, EachOfTenThousandKeysCanBeChanged) {
  std::vector<std::string> texts;
  std::vector<const char*> keys;
  texts.reserve(kMostGivenKeys + 1);
  for (size_t i = 0; i <= kMostGivenKeys; ++i)
    keys.push_back(texts.emplace_back("app." + std::to_string(i) + "=uint8:0").c_str());
  keys.push_back(nullptr);
  EXPECT_FALSE(TargetWith({.keys = keys.data()}));
  keys[kMostGivenKeys] = nullptr;
  const auto changed = [&keys](const std::string& input) {
    return DecodedPlan(*TargetWith({.keys = keys.data()}), input).steps.at(0).key;
  };
  EXPECT_EQ(changed("\x01\x0f\x27"), "app.9999");
  keys[kMostKeysOfAByte] = nullptr;
  EXPECT_EQ(changed("\x01\x0f\x27"), "app.15");
}

TEST(Input, APastedKeyGetsItsRightForm) {
  const char* const keys[] = {"app.a=string:\"b (u8) = 1\"", "pool.size (u32) = 5", nullptr};
  EXPECT_EQ(TargetWith({.keys = keys}).error(),
            "keys[1], 'pool.size (u32) = 5', is in corosync-cmapctl's format; expected "
            "pool.size=uint32:5");
}

TEST(Input, AVeryLongOneStaysWithinTheLimits) {
  size_t most_steps = 0;
  for (const Plan& plan : RandomPlans(20, 100'000)) {
    std::set<std::string> keys;
    for (const Step& step : plan.steps) {
      if (!step.key) continue;
      keys.insert(*step.key);
      EXPECT_TRUE(step.key->starts_with("app.")) << *step.key;
    }
    EXPECT_LE(keys.size(), 2 + kMostNewKeys);
    EXPECT_LE(plan.faults.size(), kMostFaults);
    most_steps = std::max(most_steps, plan.steps.size());
  }
  EXPECT_EQ(most_steps, kMostSteps);
}

TEST(Input, TheTargetChoosesTheKindsOfFaults) {
  for (const unsigned kinds : {unsigned{CMAPSIM_NO_FAULTS}, 1U, 2U, 4U}) {
    unsigned seen = 0;
    for (const Plan& plan : RandomPlans(50, 128, kinds)) {
      for (const Fault& fault : plan.faults)
        seen |= static_cast<unsigned>(GroupOf(RowOf(fault.kind)));
      for (const Step& step : plan.steps) {
        if (step.op == Op::kSignal) seen |= CMAPSIM_SIGNALS;
        if (step.op != Op::kService) continue;
        const bool dies =
            step.action == ServiceAction::kKill || step.action == ServiceAction::kStart;
        seen |= dies ? CMAPSIM_ERRORS : CMAPSIM_DELAYS;
      }
    }
    EXPECT_EQ(seen, kinds & 7);
  }
}

// If this fails after a change of sim/plan/fairness, see input_faults.h: the lists must stay as
// they are.
TEST(Input, ItsFaultsAreTheFairOnes) {
  const InputFaults& lists = InputFaults::Get();
  std::vector<Fault> all;
  for (const auto& list : {lists.of_service, lists.errnos, lists.at_calls})
    all.insert(all.end(), list.begin(), list.end());
  for (const Fault& fault : all) EXPECT_TRUE(IsFair(fault)) << FaultName(fault);
  std::set<std::string> missing;
  for (const FaultRow& row : FaultTable()) {
    for (const Fault& fault : FaultsOfTests(row.kind)) {
      if (std::ranges::count(all, fault) == 0) missing.insert(FaultName(fault));
    }
  }
  // The virtual host lacks these calls and CPG, and a fuzzer never kills the service for good.
  const std::set<std::string> left_out = {"host.dup.errno",          "host.dup3.errno",
                                          "host.epoll_pwait2.errno", "host.sigtimedwait.errno",
                                          "host.socketpair.errno",   "service.multicast.refuse",
                                          "service.process.kill"};
  EXPECT_EQ(missing, left_out);
}

TEST(Input, StoredOnesKeepTheirMeaning) {
  int inputs = 0;
  for (const auto& entry : std::filesystem::directory_iterator("fixtures/stored/fuzz")) {
    std::filesystem::path path = entry.path();
    if (path.has_extension()) continue;
    const std::string bytes = ReadWhole(path).value();
    auto stored = ParsePlan(ReadWhole(path.replace_extension("yaml")).value(), path.native());
    ASSERT_TRUE(stored) << stored.error();
    FuzzTarget target;
    target.keys = target.first.added_keys = std::exchange(stored->added_keys, {});
    EXPECT_EQ(FormatPlan(DecodedPlan(target, bytes)), FormatPlan(*stored)) << path;
    ++inputs;
  }
  EXPECT_GE(inputs, 3);
  // These random inputs reach each row of the decoder's tables, so a changed row changes the
  // digest.
  std::string texts;
  for (const Plan& plan : RandomPlans(1000, 128)) texts += FormatPlan(plan);
  EXPECT_EQ(TraceDigest(texts), "ba7939316aa49a49f9969498cb3c1b3de6901dcb4902a5c86a4fe857208d2675");
}

TEST(FuzzTarget, AWrongKeyIsNamedWithItsPlaceAndTheRightForm) {
  const std::pair<const char*, const char*> kCases[] = {
      {"app.b", "keys[1], 'app.b', has no \"=\"; expected NAME=VALUE, such as app.a=uint32:1"},
      {"app.b =uint8:1", "has an invalid key name; expected 3 to 255 letters"},
      {"app.b=uint8:256", "has a value that is not valid for its type; expected an integer from 0"},
      {"app.b=1", "has a value that "},
      {"app.b=uint32!00", "has a value that corosync rejects"},
      {"app.a=uint8:1", "is a duplicate of keys[0]"},
  };
  for (const auto& [entry, said] : kCases) {
    const char* const keys[] = {"app.a=uint32:1", entry, nullptr};
    const auto target = TargetWith({.keys = keys});
    ASSERT_FALSE(target) << entry;
    EXPECT_NE(target.error().find(said), std::string::npos) << target.error();
  }
}

TEST(FuzzTarget, ItsOtherFieldsAreChecked) {
  EXPECT_FALSE(ReadTarget({}));
  EXPECT_FALSE(TargetWith({.faults = 8}));
  EXPECT_FALSE(TargetWith({.faults = CMAPSIM_NO_FAULTS | CMAPSIM_DELAYS}));
  EXPECT_FALSE(TargetWith({.reconnect_ns = 30}));
  EXPECT_EQ(TargetWith({})->quiet_ns, 15 * kSecond);
  EXPECT_EQ(TargetWith({.reconnect_ns = CMAPSIM_MINUTE})->quiet_ns, 65 * kSecond);
}

}  // namespace
}  // namespace fuzz
}  // namespace cmapsim
