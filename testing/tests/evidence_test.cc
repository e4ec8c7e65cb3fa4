// Tests that a unit test or a property passes only if its faults and steps have happened, and if
// not all of its cases have exited.
#include <corosync/cmap.h>
#include <gmock/gmock.h>
#include <unistd.h>

#include <chrono>
#include <cmapsim/gtest.hpp>
#include <cmapsim/rapidcheck.hpp>
#include <cstdlib>
#include <functional>
#include <string>
#include <utility>

namespace {

using namespace std::chrono_literals;
using testing::HasSubstr;

void ReadVersion() {
  cmap_handle_t handle = 0;
  if (cmap_initialize(&handle) != CS_OK) return;
  uint32_t version = 0;
  cmap_get_uint32(handle, "totem.version", &version);
  cmap_finalize(handle);
}

std::string MessageWithPlan(
    const std::string& plan, const std::function<void()>& rest = [] {}) {
  return cmapsim::Run("plan",
                      [&] {
                        cmapsim::UsePlan("cmapsim: 1\n" + plan + "\n");
                        rest();
                        cmapsim::Advance(2s);
                      })
      .message;
}

TEST(Steps, MustHappen) {
  EXPECT_EQ(MessageWithPlan("steps: [{op: service, action: kill, after: 2s}]"), "");
  EXPECT_THAT(MessageWithPlan("steps: [{op: service, action: kill, after: 1h}]"),
              HasSubstr("step 0, service, was never reached"));
}

TEST(Steps, MustNotBeRefusedOrUseless) {
  EXPECT_THAT(MessageWithPlan("steps: [{op: delete, by: peer, key: no.such, after: 1s}]"),
              HasSubstr("failed: CS_ERR_NOT_EXIST"));
  const std::string start = "steps: [{op: service, action: start, after: 1s}]";
  EXPECT_THAT(MessageWithPlan(start), HasSubstr("the service was already running"));
  EXPECT_EQ(MessageWithPlan(start, &cmapsim::Kill), "");
}

TEST(Steps, CanBeExempt) {
  const std::string late = "steps: [{op: service, action: kill, after: 1h";
  EXPECT_EQ(MessageWithPlan(late + ", optional: true}]"), "");
  EXPECT_EQ(MessageWithPlan(late + "}]\ngenerated: true"), "");
  EXPECT_EQ(MessageWithPlan(late + "}]", &cmapsim::AllowUnreachedFaults), "");
}

TEST(Exits, PassAUnitTestOnlyWithAnAllowedStatus) {
  const auto message = [](int status, const std::function<void()>& before) {
    return cmapsim::Run("exit",
                        [&] {
                          cmapsim::AllowExit(1);
                          cmapsim::AllowExit(-1);
                          before();
                          std::exit(status);
                        })
        .message;
  };
  EXPECT_EQ(message(1, [] {}), "");
  EXPECT_EQ(message(255, [] {}), "");
  EXPECT_THAT(message(0, [] {}), HasSubstr("exited instead of returning"));
  EXPECT_THAT(message(1, [] { cmapsim::OnCall(cmap_inc).Fail(CS_ERR_BUSY); }),
              HasSubstr("never injected"));
  EXPECT_THAT(message(1, [] { cmapsim::Inject("service.process.kill"), _exit(1); }),
              HasSubstr("never injected"));
  EXPECT_EQ(message(0, [] { std::quick_exit(1); }), "");
  EXPECT_THAT(message(0, [] { cmapsim::Inject("service.process.kill"), std::quick_exit(1); }),
              HasSubstr("never injected"));
}

// Runs a property whose body gets the number of its case. Returns the message of its failure, and
// what it has printed. GoogleTest is not notified, because the failure is expected.
std::pair<std::string, std::string> CheckProperty(const std::function<void(int)>& body) {
  auto& frameworks = cmapsim::internal::TheFrameworks();
  const auto tell = std::exchange(frameworks.googletest.tell, [](const auto& /*outcome*/) {});
  int number = 0;
  testing::internal::CaptureStderr();
  const auto result = rc::detail::checkTestable([&] {
    ++number;
    cmapsim::Property([&] { body(number); });
  });
  frameworks.googletest.tell = tell;
  rc::detail::FailureResult failure;
  result.match(failure);
  return {failure.description, testing::internal::GetCapturedStderr()};
}

std::string FailureOf(const std::function<void(int)>& body) { return CheckProperty(body).first; }

TEST(Properties, FailIfNoCaseReachesAFaultOfAllCases) {
  EXPECT_THAT(FailureOf([](int /*number*/) {
                cmapsim::OnCall(cmap_get_uint32).Fail(CS_ERR_BUSY);
                cmapsim::OnCall(cmap_get_uint32).Nth(2).Fail(CS_ERR_BUSY);
                ReadVersion();
              }),
              HasSubstr("requested the fault libcmap.call.error for call 2 of cmap_get_uint32,"));
  EXPECT_THAT(FailureOf([](int number) {
                cmapsim::AllowExit(1);
                for (int i = 0; i < number % 3; ++i) usleep(1);
                cmapsim::Inject("host.signal, signal: SIGURG, call: usleep", 2);
                cmapsim::Inject("host.signal, signal: SIGURG, call: poll");
                ReadVersion();
                if (number == 4) std::exit(1);
                if (number == 5) _exit(1);
                if (number == 6) std::quick_exit(1);
              }),
              HasSubstr("host.signal for occurrence 2 in usleep,"));
  EXPECT_THAT(FailureOf([](int /*number*/) { cmapsim::Inject("service.process.kill", 0); }),
              HasSubstr("service.process.kill"));
}

TEST(Properties, PassIfOneCaseReachesTheFaultOrOmitsIt) {
  EXPECT_EQ(FailureOf([](int number) {
              cmapsim::OnCall(cmap_get_uint32).Fail(CS_ERR_BUSY);
              if (number == 7) ReadVersion();
              cmapsim::OnCall(cmap_get).Nth(number).Fail(CS_ERR_BUSY);
              if (number != 9) cmapsim::Inject("host.pipe.errno, errno: EMFILE");
            }),
            "");
}

TEST(Properties, NeedNotReachExemptFaults) {
  EXPECT_EQ(
      FailureOf([](int /*number*/) {
        cmapsim::UsePlan("cmapsim: 1\ngenerated: true\nfaults: [{fault: service.process.kill}]");
        cmapsim::Inject("host.pipe.errno, errno: EMFILE, optional: true");
        cmapsim::Fault{"service.connection.close", 1}.Inject();
      }),
      "");
  EXPECT_EQ(FailureOf([](int /*number*/) {
              cmapsim::Inject("service.process.kill");
              cmapsim::AllowUnreachedFaults();
            }),
            "");
}

TEST(Properties, CountTheirAllowedExits) {
  const auto [failure, summary] = CheckProperty([](int number) {
    cmapsim::AllowExit(3);
    if (number == 4) std::exit(3);
    if (number == 5) _exit(3);
    if (number == 6) std::quick_exit(3);
  });
  EXPECT_EQ(failure, "");
  EXPECT_THAT(summary, HasSubstr("cases that ended with an allowed exit: 3\n"));
  EXPECT_THAT(summary, testing::Not(HasSubstr("in worlds")));
}

TEST(Properties, RunTheExitHandlersOfACase) {
  EXPECT_THAT(FailureOf([](int number) {
                cmapsim::AllowExit(0);
                std::atexit([] { CMAPSIM_CHECK(false); });
                if (number > 3) std::exit(0);
              }),
              HasSubstr("expected: false"));
  EXPECT_THAT(FailureOf([](int number) {
                cmapsim::AllowExit(0);
                std::at_quick_exit([] { CMAPSIM_CHECK(false); });
                if (number > 3) std::quick_exit(0);
              }),
              HasSubstr("expected: false"));
}

TEST(Properties, AreJudgedApartEvenIfTheyShareALambda) {
  const auto exits_from = [](int first) {
    return FailureOf([first](int number) {
      cmapsim::AllowExit(0);
      if (number >= first) std::exit(0);
    });
  };
  EXPECT_NE(FailureOf([](int /*number*/) { RC_FAIL("on purpose"); }), "");
  EXPECT_THAT(exits_from(1), HasSubstr("cases of the property exited"));
  EXPECT_EQ(exits_from(2), "");
}

TEST(Properties, FailIfAllCasesExit) {
  EXPECT_THAT(FailureOf([](int /*number*/) {
                cmapsim::AllowExit(0);
                std::exit(0);
              }),
              HasSubstr("cases of the property exited"));
}

}  // namespace
