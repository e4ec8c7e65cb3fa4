// RapidCheck, with the client of docs/guides/client_tests.md.
#include <gtest/gtest.h>

#include <cmapsim/rapidcheck.hpp>
#include <vector>

#include "fixtures/example_workspace/client/quota.h"

namespace {

void Check(const cmapsim::Schedule& schedule, const std::vector<cmapsim::Fault>& faults) {
  cmapsim::Property([&] {
    schedule.Begin();
    cmapsim::AllowLeaks();  // libqb leaks if a connection fails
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

}  // namespace
