// RapidCheck, with the client of docs/guides/client_tests.md.
#include <corosync/cmap.h>
#include <gtest/gtest.h>
#include <poll.h>

#include <algorithm>
#include <cmapsim/rapidcheck.hpp>
#include <fstream>
#include <functional>
#include <map>
#include <sstream>
#include <string>
#include <vector>

#include "fixtures/example_workspace/client/quota.h"

namespace {

void Check(const cmapsim::Schedule& schedule, const std::vector<cmapsim::Fault>& faults) {
  cmapsim::Property([&] {
    schedule.Begin();
    cmapsim::Set("app.quota", uint32_t{20});
    for (const cmapsim::Fault& fault : faults) fault.Inject();
    quota q;
    if (quota_open(&q) == 0) RC_ASSERT(q.value == 20U);
    quota_close(&q);
  });
}

TEST(Property, HoldsWithoutFaults) {
  EXPECT_TRUE(rc::check("the quota is the key's",
                        [](const cmapsim::Schedule& schedule) { Check(schedule, {}); }));
}

// The client takes every error for a missing key.
TEST(Property, FindsTheDefectOfTheClient) {
  EXPECT_FALSE(rc::check("the quota is the key's, or not known", Check));
}

// The first case moves the property to worlds, and the later ones start there.
TEST(Property, ChangesNoRealFile) {
  const std::string path = testing::TempDir() + "/changed_by_cases";
  std::ofstream(path) << "real";
  const auto content = [&] {
    std::string word;
    std::ifstream(path) >> word;
    return word;
  };
  EXPECT_TRUE(rc::check([&] {
    cmapsim::Property([&] {
      RC_ASSERT(content() == "real");
      std::ofstream(path) << "changed";
      RC_ASSERT(content() == "changed");
    });
  }));
  EXPECT_EQ(content(), "real");
}

// Returns the result of one case, whose body calls the function at once or through After.
rc::detail::CaseDescription CaseWith(bool later, void (*function)()) {
  const auto body = [&] {
    if (!later) return function();
    cmapsim::After(std::chrono::seconds(1), function);
    cmapsim::Advance(std::chrono::seconds(2));
  };
  return rc::detail::toProperty([&] { cmapsim::Property(body); })(rc::Random(), 0).value();
}

TEST(Property, GivesRapidCheckWhatItsMacrosSay) {
  using Type = rc::detail::CaseResult::Type;
  for (const bool later : {false, true}) {
    SCOPED_TRACE(later);
    EXPECT_EQ(CaseWith(later, [] { RC_PRE(false); }).result.type, Type::Discard);
    EXPECT_EQ(CaseWith(later, [] { RC_DISCARD("unfit"); }).result.type, Type::Discard);
    const auto passed = CaseWith(later, [] {
      RC_TAG(1, 2);
      RC_CLASSIFY(true, 3);
      RC_SUCCEED("enough");
    });
    EXPECT_EQ(passed.result.type, Type::Success);
    EXPECT_EQ(passed.tags, (std::vector<std::string>{"1", "2", "3"}));
    const auto failed = CaseWith(later, [] {
      RC_LOG("begun \xfc");
      RC_LOG() << std::string(3 << 20, '.');  // more than the report can hold
      RC_FAIL("wrong");
    });
    EXPECT_EQ(failed.result.type, Type::Failure);
    EXPECT_NE(failed.result.description.find("RC_FAIL(\"wrong\")"), std::string::npos);
    EXPECT_NE(failed.result.description.find("begun \\xfc\n..."), std::string::npos);
  }
}

// Returns how 2,000 generated faults are printed.
std::string Sample(int kinds) {
  std::ostringstream text;
  const auto faults = cmapsim::AnyFault(kinds);
  for (uint64_t seed = 0; seed < 2000; ++seed) text << faults(rc::Random(seed)).value() << "\n";
  return text.str();
}

TEST(Faults, AreOfTheChosenKinds) {
  const std::map<int, std::vector<std::string>> marks = {
      {CMAPSIM_DELAYS, {"reply.delay, delay: 1us", "pause, delay: 2h"}},
      {CMAPSIM_SIGNALS, {"CatchSignal(SIGURG, 0)", "CatchSignal(SIGWINCH, SA_RESTART)"}},
      {CMAPSIM_ERRORS, {"EINTR", "CS_ERR_TRY_AGAIN", "process.kill"}}};
  for (const auto& [chosen, unused] : marks) {
    const std::string sample = Sample(chosen);
    for (const auto& [kind, texts] : marks) {
      for (const std::string& text : texts)
        EXPECT_EQ(sample.find(text) != sample.npos, kind == chosen) << text;
    }
  }
}

TEST(Faults, ShrinkToFewerEarlierAndShorterOnes) {
  const auto fails = [](const std::vector<cmapsim::Fault>& faults) {
    return std::ranges::any_of(
        faults, [](const auto& one) { return one.delay - one.after > std::chrono::seconds(2); });
  };
  int shrunk = 0;
  for (uint64_t seed = 0; seed < 20; ++seed) {
    const auto faults = cmapsim::SomeFaults()(rc::Random(seed));
    if (!fails(faults.value())) continue;
    const auto least = rc::shrinkable::findLocalMin(faults, fails).first;
    ASSERT_EQ(least.size(), 1);
    EXPECT_EQ(least[0].nth, 1);
    EXPECT_TRUE(least[0].fault.ends_with("delay: 3s")) << least[0];
    ++shrunk;
  }
  EXPECT_GT(shrunk, 3);
}

TEST(Faults, ArePrintedAsStatementsOfAUnitTest) {
  const cmapsim::Fault kill = {.fault = "service.process.kill", .nth = 2};
  const std::string statement = "\nInject(\"service.process.kill\", 2);";
  EXPECT_EQ(rc::toString(kill), "AllowUnreachedFaults();" + statement);
  EXPECT_EQ(rc::toString(std::vector{kill, kill}),
            "AllowUnreachedFaults();" + statement + statement);
  EXPECT_NE(rc::toString(cmapsim::Schedule{}).find("\ngenerated: true\n"), std::string::npos);
}

TEST(Faults, FailAUnitTestThatNeverReachesThem) {
  const std::string kill = "service.process.kill";
  const std::string plan = "cmapsim: 1\nfaults: [{fault: " + kill + "}]\n";
  const std::string generated = plan + "generated: true\n";
  const auto passes = [](const std::function<void()>& body) {
    const cmapsim::Result result = cmapsim::Run("unreached", body);
    EXPECT_NE(result.passed, result.message.find("never injected") != std::string::npos);
    return result.passed;
  };
  EXPECT_FALSE(passes([&] { cmapsim::Inject(kill); }));
  EXPECT_FALSE(passes([&] { cmapsim::Inject(kill), cmapsim_end(); }));
  EXPECT_FALSE(passes([&] { cmapsim::InjectNow("service.connection.close"); }));
  EXPECT_FALSE(passes([&] { cmapsim::UsePlan(plan); }));
  EXPECT_FALSE(passes([&] { cmapsim::UsePlan(generated), cmapsim::Inject(kill); }));
  EXPECT_TRUE(passes([&] { cmapsim::UsePlan(generated); }));
  EXPECT_TRUE(passes([&] { cmapsim::AllowUnreachedFaults(), cmapsim::UsePlan(plan); }));
  EXPECT_TRUE(passes([&] { cmapsim::Inject(kill, 0); }));
  EXPECT_TRUE(passes([&] { cmapsim::Inject(kill + ", optional: true"); }));
  EXPECT_NO_THROW(cmapsim::Property([&] { cmapsim::Inject(kill); }));
}

TEST(Faults, CanAllBeInjected) {
  EXPECT_EQ(std::ranges::count(cmapsim::FairFaults(), "service.process.pause, delay: 1m"), 1);
  const cmapsim::Result result = cmapsim::Run("all", [] {
    cmapsim::AllowUnreachedFaults();
    for (const std::string& fault : cmapsim::FairFaults()) cmapsim::Inject(fault);
  });
  EXPECT_TRUE(result.passed) << result.message;
}

// Waits for a minute without any request. Returns the first result of a dispatch that is not CS_OK.
cs_error_t DispatchWhileIdle() {
  cmap_handle_t handle = 0;
  pollfd polled = {-1, POLLIN, 0};
  if (cmap_initialize(&handle) != CS_OK) return CS_OK;
  cs_error_t result = cmap_fd_get(handle, &polled.fd);
  while (result == CS_OK && cmapsim::Now() < std::chrono::minutes(1)) {
    if (poll(&polled, 1, 10'000) > 0) result = cmap_dispatch(handle, CS_DISPATCH_ALL);
  }
  cmap_finalize(handle);
  return result;
}

TEST(Faults, HitAClientThatIsIdle) {
  for (const std::string fault :
       {"service.process.kill", "service.process.restart, delay: 1s", "service.connection.close"}) {
    const cmapsim::Result result = cmapsim::Run("idle", [&] {
      cmapsim::After(std::chrono::seconds(5), [&] { cmapsim::InjectNow(fault); });
      CMAPSIM_CHECK(DispatchWhileIdle() == CS_ERR_LIBRARY);
      cmapsim::Advance(std::chrono::seconds(2));
      CMAPSIM_CHECK((cmapsim::ServiceState() == CMAPSIM_DEAD) == (fault == "service.process.kill"));
    });
    EXPECT_TRUE(result.passed) << fault << ": " << result.message;
  }
  EXPECT_TRUE(
      cmapsim::Run("over sockets", [] {
        cmapsim::AllowUnreachedFaults();
        cmapsim::Schedule{.seed = 1, .one_in = 0, .socket = true}.Begin();
        cmapsim::After(std::chrono::seconds(5), [] { cmapsim::InjectNow("service.process.kill"); });
        CMAPSIM_CHECK(DispatchWhileIdle() == CS_OK && cmapsim::ServiceState() == CMAPSIM_RUNNING);
      }).passed);
  EXPECT_FALSE(cmapsim::Run("late", [] { cmapsim::InjectNow("service.reply.drop"); }).passed);
  EXPECT_NE(
      Sample(CMAPSIM_ERRORS).find("After(1000ms, [] { InjectNow(\"service.connection.close\"); })"),
      std::string::npos);
}

TEST(Property, SaysWhichFaultsItHasHad) {
  testing::internal::CaptureStderr();
  rc::check("one fault comes", [] {
    cmapsim::Property([] {
      cmapsim::Inject("host.poll.errno, errno: EINTR", 0);
      cmapsim::Inject("service.process.kill, optional: true");
      for (int i = 0; i < 2; ++i) poll(nullptr, 0, 0);
    });
  });
  const std::string said = testing::internal::GetCapturedStderr();
  EXPECT_NE(said.find("in 100 cases"), said.npos) << said;
  EXPECT_NE(said.find(":\n  host.*.errno 100\nOK, passed"), said.npos) << said;
}

TEST(Faults, InterruptAWait) {
  EXPECT_FALSE(rc::check("poll never fails", [] {
    const auto faults = *cmapsim::SomeFaults(CMAPSIM_SIGNALS);
    cmapsim::Property([&] {
      for (const cmapsim::Fault& fault : faults) fault.Inject();
      for (int i = 0; i < 10; ++i) RC_ASSERT(poll(nullptr, 0, 1000) == 0);
    });
  }));
}

}  // namespace
