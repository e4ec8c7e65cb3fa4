// The client in a property.
#include <gtest/gtest.h>

#include <cmapsim/rapidcheck.hpp>

#include "client.h"

TEST(Client, SurvivesFaults) {
  EXPECT_TRUE(rc::check([](const cmapsim::Schedule& schedule) {
    const auto faults = *cmapsim::SomeFaults();
    cmapsim::Property([&] {
      schedule.Begin();
      for (const cmapsim::Fault& fault : faults) fault.Inject();
      UseCmap([] {});
    });
  }));
}
