#include "sim/cluster/trace/events.h"

#include <gtest/gtest.h>

namespace cmapsim {
inline namespace trace {
namespace {

TEST(ClusterEvents, KeepTheLinesOfStoredTraces) {
  for (const std::string line :
       {"5 2 quorum 1 -9223372036854775807", "5 -1 step 0 2 : run: \"a: b\", on: beta",
        "5 0 held 9", "5 0 held 9 1", "5 0 got 7 1", "5 0 view 1 1000002", "5 0 view",
        "5 0 power 3 -1 : sh", "5 0 phase : ready", "5 0 report : in main", "5 0 report 1 7 : x",
        "5 0 fails : monitor vip not running", "5 0 finding 3 : group.leave hears that",
        "5 -1 left-out 1 :  a part of x\tit has not ended"})
    EXPECT_EQ(FormatEvent(ParseEvent(line).value()), line + "\n");
  EXPECT_EQ(ParseEvent("5 0 phase 9").value().As<ev::Phase>().phase, Phase::kReady);
  EXPECT_EQ(
      ParseEvent("5 0 fails : monitor vip not running").value().As<ev::OperationFails>().result,
      "not running");
  for (const char* const line : {"5 0 phase : steady", "5 0 nothing", "5 64 kill", "5 0 end x"})
    EXPECT_FALSE(ParseEvent(line)) << line;
}

}  // namespace
}  // namespace trace
}  // namespace cmapsim
