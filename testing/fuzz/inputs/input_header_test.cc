#include "testing/fuzz/inputs/input_header.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <array>
#include <string>

#include "sim/core/process/files.h"
#include "sim/core/random.h"
#include "sim/plan/fairness/possible_changes.h"
#include "sim/plan/yaml/plan_yaml.h"
#include "testing/fuzz/inputs/mutator.h"

namespace cmapsim {
inline namespace fuzz {
namespace {

constexpr InputUse kSearch = {.is_replay = false};

FuzzTarget TargetWithReadOnlyKeys(InputFormat format = InputFormat::kFormat1) {
  const char* const keys[] = {"runtime.config.totem.token=uint32:3000",
                              "app.1.size=uint8:1",
                              "totem.cluster_name=string:\"a\"",
                              "nodelist.node.0.nodeid=uint32:1",
                              "stats.srp.orf_token_rx=uint64:0",
                              "app.fixed=uint16:1",
                              nullptr};
  FuzzTarget target = *ReadTarget({.keys = keys, .run = [] {}}, format);
  target.first.added_keys.back().read_only = true;
  return target;
}

Plan PlanOfInput(const InputDecoder& decoder, const std::string& input, const InputUse& use = {}) {
  Plan plan;
  decoder.SetFirstKeys(decoder.Decode(InputBytes(input), plan, use).first_keys, plan);
  return plan;
}

std::string RandomActions(Random& random) {
  std::string bytes(64, '\0');
  for (char& byte : bytes) byte = static_cast<char>(random.Next());
  return bytes;
}

std::string MutationOf(const InputDecoder& decoder, std::string input, unsigned seed,
                       const InputUse& use, size_t room = 128) {
  const auto flip = [](uint8_t* data, size_t size, size_t /*most*/) {
    data[size / 2] ^= 0x55;
    return size;
  };
  const size_t size = input.size();
  input.resize(std::max(size, room));
  input.resize(
      Mutate(decoder, {reinterpret_cast<uint8_t*>(input.data()), room}, size, seed, flip, use));
  return input;
}

TEST(InputHeader, AReplayUsesItAndASearchNarrowsIt) {
  const InputHeader stored = {InputFormat::kFormat2, CMAPSIM_DELAYS | CMAPSIM_ALLOCATIONS,
                              kGivenPlan};
  const std::string input = FormatHeader(stored) + "abc";
  InputUse use = {true, {kNewestFormat, CMAPSIM_DELAYS | CMAPSIM_ERRORS, kGivenFiles}};
  const ParsedInput replayed = ParseInput(InputBytes(input), InputFormat::kFormat1, use);
  EXPECT_EQ(replayed.header, stored);
  EXPECT_EQ(replayed.actions.size(), 3U);
  use.is_replay = false;
  EXPECT_EQ(ParseInput(InputBytes(input), InputFormat::kFormat1, use).header,
            (InputHeader{InputFormat::kFormat2, CMAPSIM_DELAYS, kGivenFiles}));
}

TEST(InputHeader, EachFlippedBitIsNoticed) {
  for (size_t bit = 0; bit < 8 * kHeaderSize; ++bit) {
    std::string input = FormatHeader({InputFormat::kFormat2, CMAPSIM_DELAYS, kGivenPlan});
    input[bit / 8] = static_cast<char>(input[bit / 8] ^ 1 << bit % 8);
    const ParsedInput parsed = ParseInput(InputBytes(input), InputFormat::kFormat1);
    EXPECT_EQ(parsed.state, bit < 32 ? HeaderState::kMissing : HeaderState::kDamaged);
    EXPECT_EQ(parsed.header, InputHeader{bit < 32 ? InputFormat::kFormat1 : InputFormat::kFormat3});
  }
}

TEST(InputHeader, ADamagedOneCanStillNameFormat4) {
  std::string input = FormatHeader({InputFormat::kFormat4});
  input.back() ^= 1;
  EXPECT_EQ(ParseInput(InputBytes(input), InputFormat::kFormat1).header.format,
            InputFormat::kFormat4);
}

TEST(Format3, AStoredInputKeepsItsMeaningInATargetOfEitherFormat) {
  const std::string input = ReadWhole("fixtures/stored/fuzz-3/each-action").value();
  EXPECT_EQ(input.substr(0, kHeaderSize), FormatHeader({InputFormat::kFormat3, 0x207, 0}));
  for (const InputFormat format : {InputFormat::kFormat1, InputFormat::kFormat2}) {
    const FuzzTarget target = TargetWithReadOnlyKeys(format);
    EXPECT_EQ(FormatPlan(PlanOfInput(InputDecoder(target), input)),
              ReadWhole("fixtures/stored/fuzz-3/each-action.yaml").value());
  }
}

TEST(Format3, ATranslationOfFormat2HasTheSamePlan) {
  const FuzzTarget target = TargetWithReadOnlyKeys(InputFormat::kFormat2);
  const InputDecoder decoder(target);
  Random random(1);
  for (int i = 0; i < 200; ++i) {
    const std::string old = RandomActions(random);
    const std::string translated =
        FormatHeader({}) + decoder.InNewestFormat(InputBytes(old), InputFormat::kFormat2);
    ASSERT_EQ(FormatPlan(PlanOfInput(decoder, translated)),
              FormatPlan(PlanOfInput(decoder, old, kSearch)));
  }
}

TEST(Format3, ATranslationOfFormat1HasTheSameChangesAndFaults) {
  const FuzzTarget target = TargetWithReadOnlyKeys();
  const InputDecoder decoder(target);
  // Set app.1.size, add the uint8 app.1.x, set that, delete app.1.size, and inject an error.
  const std::string old(
      "\xa0\x01\x07\xac\x01\x00x\x00\x01\x09\xa0\x06\x08\xae\x01\x18\x00\x00\x00\x00", 20);
  const Plan plan = PlanOfInput(decoder, old);
  ASSERT_EQ(plan.steps.size(), 4U);
  const std::string translated =
      FormatHeader({}) + decoder.InNewestFormat(InputBytes(old), InputFormat::kFormat1);
  EXPECT_EQ(FormatPlan(PlanOfInput(decoder, translated)), FormatPlan(plan));
}

TEST(Format3, NeitherASeedNorItsMutationsMakeAnImpossibleChange) {
  for (const InputFormat format : {InputFormat::kFormat1, InputFormat::kFormat2}) {
    const FuzzTarget target = TargetWithReadOnlyKeys(format);
    const InputDecoder decoder(target);
    const PossibleChanges possible(target.first, {}, /*real_corosync=*/false);
    const auto is_possible = [&](const std::string& input, const InputUse& use) {
      return std::ranges::all_of(PlanOfInput(decoder, input, use).steps,
                                 [&](const Step& step) { return possible.Allows(step); });
    };
    Random random(1);
    int impossible_replays = 0;
    for (unsigned i = 0; i < 200; ++i) {
      const std::string seed = i == 0   ? "\n"
                               : i == 1 ? ActionThatChanges("app.fixed", std::nullopt, false)
                                        : RandomActions(random);
      impossible_replays += is_possible(seed, {}) ? 0 : 1;
      ASSERT_TRUE(is_possible(seed, kSearch));
      const std::string mutation = MutationOf(decoder, seed, i, kSearch);
      ASSERT_TRUE(mutation.starts_with(FormatHeader({})));
      ASSERT_TRUE(is_possible(mutation, {}));
    }
    EXPECT_GT(impossible_replays, 0);
  }
}

TEST(Format3, MinimisingKeepsTheHeaderOrItsAbsence) {
  const FuzzTarget target = TargetWithReadOnlyKeys();
  const InputDecoder decoder(target);
  const std::string header = FormatHeader({kNewestFormat, CMAPSIM_DELAYS, kGivenArguments});
  Random random(1);
  for (unsigned i = 0; i < 50; ++i) {
    const std::string actions = RandomActions(random);
    EXPECT_TRUE(MutationOf(decoder, header + actions, i, {}, kHeaderSize + i).starts_with(header));
    const std::string bare = MutationOf(decoder, actions, i, {}, 1 + i);
    EXPECT_EQ(ParseInput(InputBytes(bare), InputFormat::kFormat1).state, HeaderState::kMissing);
  }
}

}  // namespace
}  // namespace fuzz
}  // namespace cmapsim
