// GoogleTest tests that have a simulated corosync. This header includes cmapsim/test.hpp.
//
//   #include <cmapsim/gtest.hpp>
//
//   CMAPSIM_TEST(Thermostat, FollowsTheTarget) {
//     cmapsim::Set("room.target", uint32_t{21});
//     Thermostat thermostat;
//     EXPECT_EQ(thermostat.target(), 21);
//   }
//
// EXPECT_*, ASSERT_*, FAIL and GTEST_SKIP work as in a TEST, and so do gtest_main, filters,
// sharding, RecordProperty, FRIEND_TEST and XML output.
//
// CMAPSIM_TEST_F(Fixture, Name) replaces TEST_F. The fixture is constructed and destroyed inside
// the test's world. Do not mix it with other test macros in one suite, because GoogleTest requires
// all tests in a suite to use the same class. SetUpTestSuite and TearDownTestSuite run outside any
// world, and each test gets a copy of the memory that SetUpTestSuite initialised.
//
// CMAPSIM_TEST_P(Fixture, Name) replaces TEST_P, and works with INSTANTIATE_TEST_SUITE_P.
//
// To run code outside the world before or after the test body, call cmapsim::RunTest([&] { ... })
// in an ordinary TEST.
#pragma once

#include <gtest/gtest.h>

#include <cmapsim/gtest_adapter.hpp>
#include <cmapsim/test.hpp>
#include <functional>
#include <memory>
#include <string>

namespace cmapsim {
namespace internal {

// The functions of testing::Test that a test body may call. Its other members, such as Run, would
// hide the user's functions.
struct FunctionsOfTest {
  static bool HasFailure() { return ::testing::Test::HasFailure(); }
  static bool HasFatalFailure() { return ::testing::Test::HasFatalFailure(); }
  static bool HasNonfatalFailure() { return ::testing::Test::HasNonfatalFailure(); }
  static bool IsSkipped() { return ::testing::Test::IsSkipped(); }
  template <typename Value>
  static void RecordProperty(const std::string& key, const Value& value) {
    ::testing::Test::RecordProperty(key, value);
  }
};

// Stands in for the fixture in the test program, where the fixture itself is not constructed.
template <typename Fixture>
class SuiteOf : public ::testing::Test {
 public:
  static void SetUpTestSuite() {
    IsSetUp() = true;
    if (IsOwn(Begin())) Begin()();
  }
  static void TearDownTestSuite() {
    if (IsOwn(End())) End()();
  }

 protected:
  // GoogleTest takes SetUpTestSuite and TearDownTestSuite from the first test of a suite. If that
  // test was defined by another macro, the fixture's own functions are never called.
  static bool LacksSetUp() { return !IsSetUp() && (IsOwn(Begin()) || IsOwn(End())); }

 private:
  using Function = void (*)();
  using Functions = ::testing::internal::SuiteApiResolver<Fixture>;  // also finds protected ones

  static Function Begin() { return Functions::GetSetUpCaseOrSuite(__FILE__, __LINE__); }
  static Function End() { return Functions::GetTearDownCaseOrSuite(__FILE__, __LINE__); }
  static bool IsOwn(Function function) {
    return function != nullptr && function != &Test::SetUpTestSuite &&
           function != &Test::TearDownTestSuite;
  }
  static bool& IsSetUp() {
    static bool is_set_up = false;
    return is_set_up;
  }
};

// Test::Run calls SetUp, the body and TearDown, and handles their failures and exceptions. It is
// private, but an explicit instantiation may name it.
namespace {
struct RunOfTest {
  friend void RunAsGoogleTestDoes(RunOfTest, ::testing::Test& test);
};
template <void (::testing::Test::*kRun)()>
struct DefinesRunOfTest {
  friend void RunAsGoogleTestDoes(RunOfTest, ::testing::Test& test) { (test.*kRun)(); }
};
template struct DefinesRunOfTest<&::testing::Test::Run>;

// Has the life cycle of GoogleTest's TestInfo::Run.
template <typename Test>
void RunFixture() {
  const std::unique_ptr<::testing::Test> test(new Test);
  if (!::testing::Test::HasFatalFailure() && !::testing::Test::IsSkipped())
    RunAsGoogleTestDoes(RunOfTest(), *test);
}
}  // namespace

}  // namespace internal

// Runs a test body in a new world, as part of the current GoogleTest test. Failures are reported to
// that test with their file and line. Inside a RapidCheck property, they also fail the case.
inline void RunTest(const std::function<void()>& body) {
  const ::testing::TestInfo* const test = ::testing::UnitTest::GetInstance()->current_test_info();
  const internal::Outcome outcome = internal::RunBody(
      test == nullptr ? "set-up" : std::string(test->test_suite_name()) + "." + test->name(), body);
  internal::TellCase(outcome);
  internal::TellTest(outcome);
}

namespace internal {

// Stands in for a parameterised fixture in the test program, where the fixture is not constructed.
// GetParam is static, so the fixture sees the parameter that GoogleTest sets for this class.
template <typename Fixture, typename Body>
class TestWithParamOf : public ::testing::TestWithParam<typename Fixture::ParamType> {
 public:
  static bool Register(const char* suite, const char* name, const char* file, int line) {
    const ::testing::internal::CodeLocation place(file, line);
    ::testing::UnitTest::GetInstance()
        ->parameterized_test_registry()
        .GetTestSuitePatternHolder<Fixture>(suite, place)
        ->AddTestPattern(suite, name, new ::testing::internal::TestMetaFactory<TestWithParamOf>,
                         place);
    return true;
  }

 private:
  void TestBody() override { RunTest(RunFixture<Body>); }
};

}  // namespace internal
}  // namespace cmapsim

// A test body may change the death test style, so each death test resets it to "fast". All of
// GoogleTest's death test macros expand to these two.
#if defined(EXPECT_EXIT) && defined(GTEST_DEATH_TEST_)
#undef EXPECT_EXIT
#undef ASSERT_EXIT
#define EXPECT_EXIT(statement, predicate, matcher)                                          \
  GTEST_DEATH_TEST_(statement, predicate, (::cmapsim::internal::ForkDeathTests(), matcher), \
                    GTEST_NONFATAL_FAILURE_)
#define ASSERT_EXIT(statement, predicate, matcher)                                          \
  GTEST_DEATH_TEST_(statement, predicate, (::cmapsim::internal::ForkDeathTests(), matcher), \
                    GTEST_FATAL_FAILURE_)
#endif

// The body is in the class that GoogleTest would define, which FRIEND_TEST names. The class that is
// registered with GoogleTest has the same name in another namespace.
#define CMAPSIM_TEST(suite, name)                                      \
  class suite##_##name##_Test : ::cmapsim::internal::FunctionsOfTest { \
   public:                                                             \
    static void CmapsimBody();                                         \
  };                                                                   \
  namespace suite##_##name##_Cmapsim {                                 \
    using Own = suite##_##name##_Test;                                 \
    namespace registered {                                             \
    GTEST_TEST(suite, name) { ::cmapsim::RunTest(Own::CmapsimBody); }  \
    }                                                                  \
  }                                                                    \
  void suite##_##name##_Test::CmapsimBody()

#define CMAPSIM_BODY_CLASS_(fixture, name)         \
  class fixture##_##name##_Test : public fixture { \
    void TestBody() override;                      \
  }

#define CMAPSIM_TEST_F(fixture, name)                                                          \
  CMAPSIM_BODY_CLASS_(fixture, name);                                                          \
  namespace fixture##_##name##_Cmapsim {                                                       \
    using Own = fixture##_##name##_Test;                                                       \
    using StandIn = ::cmapsim::internal::SuiteOf<fixture>;                                     \
    namespace registered {                                                                     \
    GTEST_TEST_(fixture, name, StandIn, ::testing::internal::GetTestTypeId()) {                \
      if (LacksSetUp()) {                                                                      \
        GTEST_FAIL()                                                                           \
            << "GoogleTest does not call the SetUpTestSuite or TearDownTestSuite of " #fixture \
               ", because the suite's first test uses a different macro; "                     \
               "use CMAPSIM_TEST_F for all tests in the suite";                                \
      }                                                                                        \
      ::cmapsim::RunTest(::cmapsim::internal::RunFixture<Own>);                                \
    }                                                                                          \
    }                                                                                          \
  }                                                                                            \
  void fixture##_##name##_Test::TestBody()

#define CMAPSIM_TEST_P(fixture, name)                                                   \
  CMAPSIM_BODY_CLASS_(fixture, name);                                                   \
  static const bool fixture##_##name##_CmapsimIsRegistered __attribute__((unused)) =    \
      ::cmapsim::internal::TestWithParamOf<fixture, fixture##_##name##_Test>::Register( \
          #fixture, #name, __FILE__, __LINE__);                                         \
  void fixture##_##name##_Test::TestBody()
