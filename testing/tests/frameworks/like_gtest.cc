// Ordinary features of GoogleTest, without corosync. like_gtest_test.sh builds this file with
// and without PLAIN, and the results must be equal. Lines that begin with "event" are compared.
#include <gmock/gmock.h>
#include <gtest/gtest-spi.h>
#include <gtest/gtest.h>

#include <cstdio>
#include <cstdlib>
#include <stdexcept>
#include <thread>
#include <vector>

#ifdef PLAIN
#define CMAPSIM_TEST TEST
#define CMAPSIM_TEST_F TEST_F
#define CMAPSIM_TEST_P TEST_P
#else
#include <cmapsim/gtest.hpp>
#endif

namespace {

void Event(const char* what) {
  std::printf("event %s: %s\n", testing::UnitTest::GetInstance()->current_test_info()->name(),
              what);
  std::fflush(stdout);
}

CMAPSIM_TEST(Bodies, Passes) { EXPECT_EQ(1, 1); }
CMAPSIM_TEST(Bodies, FailsTwice) {
  EXPECT_EQ(1, 2);
  ASSERT_TRUE(false);
  Event("after a fatal failure");
}
CMAPSIM_TEST(Bodies, Skips) { GTEST_SKIP() << "on purpose"; }
CMAPSIM_TEST(Bodies, DISABLED_IsLeftOut) { Event("disabled"); }

CMAPSIM_TEST(Bodies, FailsAndSkips) {
  ADD_FAILURE_AT("elsewhere.cc", 7) << "<&]]>";
  if (HasFailure()) GTEST_SKIP();
}
CMAPSIM_TEST(Bodies, RecordsProperties) {
  RecordProperty("colour", "red");
  RecordProperty("empty", "");
  RecordProperty("colour", "green");
  throw std::runtime_error("thrown");
}
CMAPSIM_TEST(Bodies, FailsInAThread) {
  std::thread([] {
    SCOPED_TRACE("in the thread");
    FAIL();
  }).join();
}
CMAPSIM_TEST(Bodies, ExpectsFailures) {
  EXPECT_NONFATAL_FAILURE(ADD_FAILURE() << "expected", "expected");
  EXPECT_NO_FATAL_FAILURE(Event("subroutine"));
  SUCCEED();
}
CMAPSIM_TEST(Bodies, Dies) {
  EXPECT_EXIT(std::_Exit(3), testing::ExitedWithCode(3), "");
  EXPECT_DEATH({}, "");
}

struct Mock {
  MOCK_METHOD(void, Call, (int));
};
CMAPSIM_TEST(Bodies, MissesACall) {
  Mock mock;
  EXPECT_CALL(mock, Call(1));
}

class Secret {
  FRIEND_TEST(Bodies, IsAFriend);
  FRIEND_TEST(Suite, First);
  FRIEND_TEST(Life, Runs);
  static const char* Text() { return "body"; }
};
CMAPSIM_TEST(Bodies, IsAFriend) { Event(Secret::Text()); }

enum class Step { kNone, kConstructor, kSetUp, kBody, kTearDown };
enum class Way { kThrows, kFails, kSkips };
struct Problem {
  Step step;
  Way way;
};

// SetUp and TearDown are private, and the object is larger than a stack.
class Life : public testing::TestWithParam<Problem> {
 protected:
  Life() { Take(Step::kConstructor, "constructor"); }
  ~Life() override { Event("destructor"); }

  void Take(Step step, const char* name) {
    Event(name);
    large_[0] = 1;
    if (GetParam().step != step) return;
    if (GetParam().way == Way::kThrows) throw std::runtime_error("thrown");
    if (GetParam().way == Way::kSkips) GTEST_SKIP();
    FAIL();
  }

 private:
  void SetUp() override { Take(Step::kSetUp, "SetUp"); }
  void TearDown() override { Take(Step::kTearDown, "TearDown"); }

  volatile char large_[32 << 20];
};

CMAPSIM_TEST_P(Life, Runs) { Take(Step::kBody, Secret::Text()); }

std::vector<Problem> AllProblems() {
  std::vector<Problem> all = {{Step::kNone, Way::kFails}};
  for (const Step step : {Step::kConstructor, Step::kSetUp, Step::kBody, Step::kTearDown}) {
    for (const Way way : {Way::kThrows, Way::kFails, Way::kSkips}) all.push_back({step, way});
  }
  return all;
}
INSTANTIATE_TEST_SUITE_P(All, Life, testing::ValuesIn(AllProblems()));

class Suite : public testing::Test {
 protected:
  static void SetUpTestSuite() { std::puts("event: SetUpTestSuite"); }
  static void TearDownTestSuite() { std::puts("event: TearDownTestSuite"); }

 private:
  void SetUp() override { Event("private SetUp"); }
  void TearDown() override { RecordProperty("torn_down", 1); }
};

CMAPSIM_TEST_F(Suite, First) { Event(Secret::Text()); }
CMAPSIM_TEST_F(Suite, Second) { Event("body"); }

class Listener : public testing::EmptyTestEventListener {
  void OnTestPartResult(const testing::TestPartResult& part) override {
    if (part.passed()) return;
    std::printf("listener: %s\n", part.skipped() ? "skip" : "failure");
    std::fflush(stdout);
  }
};

}  // namespace

int main(int argc, char** argv) {
  testing::InitGoogleTest(&argc, argv);
  testing::UnitTest::GetInstance()->listeners().Append(new Listener);
  return RUN_ALL_TESTS();
}
