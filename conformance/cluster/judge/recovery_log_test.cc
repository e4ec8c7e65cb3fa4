#include "conformance/cluster/judge/recovery_log.h"

#include <gtest/gtest.h>

#include <initializer_list>
#include <string>

#include "sim/trace/cluster/corosync_log.h"

namespace cmapsim {
inline namespace cluster {
namespace {

void Log(RecoveryLog& log, std::initializer_list<const char*> lines) {
  for (const char* const line : lines) {
    log.Take({{5, 0}, MeaningOfLog(std::string("debug   [TOTEM ] ") + line).value()});
  }
}

TEST(RecoveryLog, FindsAMessageThatNobodySentAgain) {
  for (const bool is_whole : {false, true}) {
    RecoveryLog log;
    Log(log, {"entering RECOVERY state.", "previous ringid (1.9)",
              "aru 1b high delivered 1b received flag 0", "previous ringid (2.9)",
              "aru 90 high delivered 90 received flag 0", "previous ringid (1.9)",
              "aru 1d high delivered 1d received flag 0", "with my old ring seqno 1d"});
    if (is_whole) Log(log, {"with my old ring seqno 1c"});
    Log(log, {"entering OPERATIONAL state."});
    EXPECT_EQ(log.HasMissed(0, 0, 9), !is_whole);
    EXPECT_FALSE(log.HasMissed(0, 6, 9));
    EXPECT_FALSE(log.HasMissed(1, 0, 9));
  }
}

TEST(RecoveryLog, CountsBrokenRecoveriesUpToATimeout) {
  RecoveryLog log;
  for (int i = 0; i < 10; ++i) {
    EXPECT_FALSE(log.keeps_node_out());
    Log(log, {"entering GATHER state from 14(join during recovery)."});
  }
  EXPECT_TRUE(log.keeps_node_out());
  Log(log, {"entering GATHER state from 0(consensus timeout)."});
  EXPECT_FALSE(log.keeps_node_out());
}

}  // namespace
}  // namespace cluster
}  // namespace cmapsim
