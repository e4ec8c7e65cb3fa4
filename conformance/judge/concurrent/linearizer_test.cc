// Tests the search with a simple domain: a register.
#include "conformance/judge/concurrent/linearizer.h"

#include <gtest/gtest.h>

#include <string>
#include <vector>

#include "conformance/judge/index.h"

namespace cmapsim {
inline namespace judge {
namespace {

struct Access {
  enum class Kind { kWrite, kRead };
  Kind kind;
  int value;  // that was written, or that the read returned
};
constexpr Access::Kind kWrite = Access::Kind::kWrite;
constexpr Access::Kind kRead = Access::Kind::kRead;

// Holds what was written last; 0 before that.
struct Register {
  using State = int;
  using Operation = Index<Access>;

  const Table<Access>* accesses;

  static State Init() { return 0; }
  [[nodiscard]] bool Step(State& state, Operation operation) const {
    const Access& access = (*accesses)[operation];
    if (access.kind == kRead) return state == access.value;
    state = access.value;
    return true;
  }
  [[nodiscard]] bool OrderMatters(Operation a, Operation b) const {
    return (*accesses)[a].kind == kWrite || (*accesses)[b].kind == kWrite;
  }
};

// Tells whether an order explains the history. "(0 (1 )0 )1": the accesses 0 and 1 are made at
// once, and 0 returns first.
bool Explains(const std::vector<Access>& accesses, const std::string& history) {
  Table<Access> table;
  for (const Access& access : accesses) table.Add(access);
  Linearizer search(Register{&table});
  for (size_t i = 0; i < history.size(); i += 3) {
    const Index<Access> access(static_cast<size_t>(history[i + 1] - '0'));
    if (history[i] == '(') {
      search.BeginOperation(access);
    } else if (!search.Return(access)) {
      return false;
    }
  }
  return true;
}

TEST(RegisterSearch, AReadReturnsWhatWasWrittenLast) {
  EXPECT_TRUE(Explains({{kWrite, 1}, {kRead, 1}}, "(0 )0 (1 )1"));
  EXPECT_FALSE(Explains({{kWrite, 1}, {kRead, 0}}, "(0 )0 (1 )1"));
}

TEST(RegisterSearch, AReadBesideAWriteReturnsEitherValue) {
  EXPECT_TRUE(Explains({{kWrite, 1}, {kRead, 0}}, "(0 (1 )0 )1"));
  EXPECT_TRUE(Explains({{kWrite, 1}, {kRead, 1}}, "(0 (1 )1 )0"));
  EXPECT_FALSE(Explains({{kWrite, 1}, {kRead, 2}}, "(0 (1 )1 )0"));
}

TEST(RegisterSearch, ALaterReadSeesWhatAnEarlierOneSaw) {
  const std::string one_after_another = "(0 (1 )1 (2 )2 )0";
  EXPECT_TRUE(Explains({{kWrite, 1}, {kRead, 0}, {kRead, 1}}, one_after_another));
  EXPECT_FALSE(Explains({{kWrite, 1}, {kRead, 1}, {kRead, 0}}, one_after_another));
}

TEST(RegisterSearch, OfTwoWritesAtOnceEitherMayBeTheLast) {
  const std::string at_once = "(0 (1 )0 )1 (2 )2 (3 )3";
  EXPECT_TRUE(Explains({{kWrite, 1}, {kWrite, 2}, {kRead, 1}, {kRead, 1}}, at_once));
  EXPECT_TRUE(Explains({{kWrite, 1}, {kWrite, 2}, {kRead, 2}, {kRead, 2}}, at_once));
  EXPECT_FALSE(Explains({{kWrite, 1}, {kWrite, 2}, {kRead, 2}, {kRead, 1}}, at_once));
}

TEST(RegisterSearch, AWriteThatNeverReturnsMayTakeEffectLaterOrNever) {
  EXPECT_TRUE(Explains({{kWrite, 1}, {kRead, 0}, {kRead, 0}}, "(0 (1 )1 (2 )2"));
  EXPECT_TRUE(Explains({{kWrite, 1}, {kRead, 0}, {kRead, 1}}, "(0 (1 )1 (2 )2"));
}

TEST(Linearizer, KeepsTheLastStatesIfNoOrderExplainsAResult) {
  Table<Access> accesses;
  const Index<Access> write = accesses.Add({kWrite, 1});
  const Index<Access> read = accesses.Add({kRead, 2});
  Linearizer search(Register{&accesses});
  search.BeginOperation(write);
  ASSERT_TRUE(search.Return(write));
  search.BeginOperation(read);
  EXPECT_FALSE(search.Return(read));
  EXPECT_TRUE(search.Any([](int state) { return state == 1; }));
  EXPECT_FALSE(search.Any([](int state) { return state != 1; }));
}

TEST(Linearizer, KeepsOnlyStatesThatFit) {
  Table<Access> accesses;
  const Index<Access> one = accesses.Add({kWrite, 1});
  const Index<Access> two = accesses.Add({kWrite, 2});
  Linearizer search(Register{&accesses});
  search.BeginOperation(one);
  search.BeginOperation(two);
  ASSERT_TRUE(search.Return(one));
  ASSERT_TRUE(search.Return(two));
  EXPECT_EQ(search.size(), 2U);
  EXPECT_TRUE(search.KeepStatesIf([](int state) { return state == 2; }));
  EXPECT_EQ(search.size(), 1U);
  EXPECT_FALSE(search.KeepStatesIf([](int state) { return state == 1; }));
}

}  // namespace
}  // namespace judge
}  // namespace cmapsim
