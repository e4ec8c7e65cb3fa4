// For GoogleTest: cmapsim/test.hpp, and a TEST whose body has a simulated
// corosync.
//
//   #include <cmapsim/gtest.hpp>
//
//   CMAPSIM_TEST(Thermostat, FollowsTheTarget) {
//     cmapsim::Set("room.target", uint32_t{21});
//     Thermostat thermostat;
//     EXPECT_EQ(thermostat.target(), 21);
//   }
//
// EXPECT_, ASSERT_, FAIL and GTEST_SKIP work as in a TEST. So do gtest_main, filters, shards and
// XML.
//
// CMAPSIM_TEST_F(Fixture, Name) takes a class with SetUp and TearDown. Its object lives in the
// test's world, from its constructor to its destructor. A suite has tests of one of these macros
// only, as GoogleTest asks for one class in each suite.
//
// In a TEST_P, or to run code before and after the body, call cmapsim::RunTest([&] { ... }).
#pragma once

#include <gtest/gtest.h>

#include <cmapsim/test.hpp>
#include <cstdlib>
#include <functional>
#include <string>

namespace cmapsim {
namespace internal {

// In the body's process: sends GoogleTest's failures to the test program, which prints them.
class Forwarder : public ::testing::EmptyTestEventListener {
 public:
  static void Install() {
    if (std::getenv("CMAPSIM_NO_FORK") != nullptr) return;  // this is the test program
    ::testing::TestEventListeners& all = ::testing::UnitTest::GetInstance()->listeners();
    all.Release(all.default_result_printer());
    all.Release(all.default_xml_generator());
    all.Append(new Forwarder);
  }

 private:
  void OnTestPartResult(const ::testing::TestPartResult& part) override {
    if (part.passed()) return;
    const cmapsim_kind kind = part.skipped()          ? CMAPSIM_SKIPPED
                              : part.fatally_failed() ? CMAPSIM_FATAL
                                                      : CMAPSIM_FAILED;
    cmapsim_report(kind, part.file_name() == nullptr ? "" : part.file_name(), part.line_number(),
                   part.message());
  }
};

inline ::testing::TestPartResult::Type TypeOf(cmapsim_kind kind) {
  switch (kind) {
    case CMAPSIM_SKIPPED:
      return ::testing::TestPartResult::kSkip;
    case CMAPSIM_FATAL:
      return ::testing::TestPartResult::kFatalFailure;
    default:
      return ::testing::TestPartResult::kNonFatalFailure;
  }
}

template <typename Test>
void RunFixture() {
  Test test;
  test.RunAll();
}

}  // namespace internal

// Runs a body in a world of its own, as a part of the running GoogleTest test. Its failures are the
// test's, with their files and lines.
inline void RunTest(const std::function<void()>& body) {
  const ::testing::TestInfo* const test = ::testing::UnitTest::GetInstance()->current_test_info();
  const std::string name = std::string(test->test_suite_name()) + "." + test->name();
  const Result result = Run(name, [&body] {
    internal::Forwarder::Install();
    body();
  });
  for (const Failure& failure : result.failures) {
    ::testing::internal::AssertHelper(
        internal::TypeOf(failure.kind), failure.file.empty() ? nullptr : failure.file.c_str(),
        failure.file.empty() ? -1 : failure.line, failure.message.c_str()) = ::testing::Message();
  }
}

}  // namespace cmapsim

#define CMAPSIM_TEST(suite, name)                                         \
  static void suite##_##name##_CmapsimBody();                             \
  TEST(suite, name) { ::cmapsim::RunTest(suite##_##name##_CmapsimBody); } \
  static void suite##_##name##_CmapsimBody()

#define CMAPSIM_TEST_F(fixture, name)                                                    \
  class fixture##_##name##_CmapsimBody : public fixture {                                \
   public:                                                                               \
    void RunAll() {                                                                      \
      SetUp();                                                                           \
      if (!HasFatalFailure() && !IsSkipped()) TestBody();                                \
      TearDown();                                                                        \
    }                                                                                    \
                                                                                         \
   private:                                                                              \
    void TestBody() override;                                                            \
  };                                                                                     \
  TEST(fixture, name) {                                                                  \
    ::cmapsim::RunTest(::cmapsim::internal::RunFixture<fixture##_##name##_CmapsimBody>); \
  }                                                                                      \
  void fixture##_##name##_CmapsimBody::TestBody()
