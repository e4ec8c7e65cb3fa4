#include "tools/commands/service_companion.h"

#include <gtest/gtest.h>
#include <unistd.h>

#include <string>

#include "sim/core/invariant.h"

namespace cmapsim {
inline namespace tools {
namespace {

TEST(ServiceCompanion, PassesABrokenInvariantToTheCommand) {
  const ServiceCompanion service({.plan = {}, .name = "test-" + std::to_string(getpid())});
  EXPECT_TRUE(service.Check());
  EXPECT_EXIT(service([](const std::string&) { CheckInvariant(false, "it is broken"); }),
              testing::ExitedWithCode(2), "");
  ASSERT_FALSE(service.Check());
  EXPECT_TRUE(service.Check().error().starts_with("internal error: it is broken;"));
}

}  // namespace
}  // namespace tools
}  // namespace cmapsim
