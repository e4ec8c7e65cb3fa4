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
// only, as GoogleTest asks for one class in each suite. SetUpTestSuite and TearDownTestSuite run in
// the test program, outside of every world. Each body gets a copy of what they leave in memory.
//
// CMAPSIM_TEST_P(Fixture, Name) does the same for TEST_P, and works with INSTANTIATE_TEST_SUITE_P.
//
// To run code before and after the body, call cmapsim::RunTest([&] { ... }) in a TEST.
#pragma once

#include <gtest/gtest.h>

#include <cmapsim/gtest_adapter.hpp>
#include <cmapsim/test.hpp>
#include <functional>
#include <string>

namespace cmapsim {
namespace internal {

// The class of a fixture's tests in the test program, where no object of the fixture is made.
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

template <typename Test>
void RunFixture() {
  Test test;
  test.RunAll();
}

}  // namespace internal

// Runs a body in a world of its own, as a part of the running GoogleTest test. Its failures are the
// test's, with their files and lines. In a property of RapidCheck they also fail the case.
inline void RunTest(const std::function<void()>& body) {
  const ::testing::TestInfo* const test = ::testing::UnitTest::GetInstance()->current_test_info();
  const internal::Outcome outcome = internal::RunBody(
      test == nullptr ? "set-up" : std::string(test->test_suite_name()) + "." + test->name(), body);
  internal::TellCase(outcome);
  internal::TellTest(outcome);
}

namespace internal {

// The class of a parameterised test in the test program, where no object of the fixture is made.
// GetParam is static, so the fixture finds the parameter that GoogleTest sets for this class.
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

// A body may set the style of its death tests itself, so each death test sets it back to "fast".
// All of GoogleTest's macros for death tests expand to these two.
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

#define CMAPSIM_TEST(suite, name)                                         \
  static void suite##_##name##_CmapsimBody();                             \
  TEST(suite, name) { ::cmapsim::RunTest(suite##_##name##_CmapsimBody); } \
  static void suite##_##name##_CmapsimBody()

#define CMAPSIM_BODY_CLASS_(fixture, name) \
  class fixture##_##name##_CmapsimBody : public fixture { \
   public: \
    void RunAll() { \
      SetUp(); \
      if (!HasFatalFailure() && !IsSkipped()) TestBody(); \
      TearDown(); \
    } \
 \
   private: \
    void TestBody() override; \
  }

#define CMAPSIM_TEST_F(fixture, name) \
  CMAPSIM_BODY_CLASS_(fixture, name); \
  GTEST_TEST_(fixture, name, ::cmapsim::internal::SuiteOf<fixture>,                          \
              ::testing::internal::GetTestTypeId()) {                                        \
    if (LacksSetUp()) {                                                                      \
      GTEST_FAIL() << "GoogleTest calls no SetUpTestSuite or TearDownTestSuite of " #fixture \
                      ", because the suite begins with a test of another macro; expected "   \
                      "CMAPSIM_TEST_F for all its tests";                                    \
    }                                                                                        \
    ::cmapsim::RunTest(::cmapsim::internal::RunFixture<fixture##_##name##_CmapsimBody>);     \
  }                                                                                          \
  void fixture##_##name##_CmapsimBody::TestBody()

#define CMAPSIM_TEST_P(fixture, name) \
  CMAPSIM_BODY_CLASS_(fixture, name); \
  static const bool fixture##_##name##_CmapsimIsRegistered __attribute__((unused)) = \
      ::cmapsim::internal::TestWithParamOf<fixture, fixture##_##name##_CmapsimBody>::Register( \
          #fixture, #name, __FILE__, __LINE__); \
  void fixture##_##name##_CmapsimBody::TestBody()
