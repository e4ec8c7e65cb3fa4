#include "conformance/cluster/judge/recovery_log.h"

#include <gtest/gtest.h>

#include <initializer_list>
#include <string>

#include "sim/cluster/trace/corosync_log.h"

namespace cmapsim {
inline namespace cluster {
namespace {

void Log(RecoveryLog& log, std::initializer_list<const char*> lines) {
  ObservedCluster cluster;
  for (const char* const line : lines) {
    const ev::Says says = MeaningOfLog(std::string("debug   [TOTEM ] ") + line).value();
    log.TakeEvent({{5, 0}, says}, cluster);
    if (says.phase != Phase::kNone) cluster.TakeEvent({{5, 0}, ev::Phase{says.phase}});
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
    EXPECT_EQ(log.IdOfStall("a", Only(0), 6), std::nullopt);
    Log(log, {"entering GATHER state from 14(join during recovery)."});
  }
  EXPECT_EQ(log.IdOfStall("a", Only(0), 6), "a/failed-list");
  Log(log, {"entering GATHER state from 0(consensus timeout)."});
  EXPECT_EQ(log.IdOfStall("a", Only(0), 6), std::nullopt);
}

TEST(RecoveryLog, CountsJoinsUpToATimeoutOrACommit) {
  const char* const join = "entering GATHER state from 11(merge during join).";
  for (const char* const last : {join, "entering GATHER state from 0(", "entering COMMIT state."}) {
    RecoveryLog log;
    for (int i = 0; i < 199; ++i) Log(log, {join, "entering GATHER state from 3("});
    EXPECT_EQ(log.IdOfStall("a", Only(0), 6), std::nullopt);
    Log(log, {last, join});
    EXPECT_EQ(log.IdOfStall("a", Only(0), 6).value_or(""), last == join ? "a/join-storm" : "");
    EXPECT_EQ(log.IdOfStall("a", Only(1), 6), std::nullopt);
  }
}

TEST(RecoveryLog, KnowsAnEarlyEndOnlyAfterABrokenRecovery) {
  const char* const early = "retrans flag count 7 token aru 0 install seq 0 aru b 17";
  const char* const right = "retrans flag count 4 token aru 17 install seq 17 aru 17 17";
  for (const bool has_broken_off : {false, true}) {
    for (const char* const end : {early, right}) {
      RecoveryLog log;
      if (has_broken_off) Log(log, {"entering RECOVERY state.", "entering GATHER state from 5("});
      Log(log, {"entering RECOVERY state.", end, "A new membership"});
      const bool is_known = has_broken_off && end == early;
      EXPECT_EQ(log.IdOfStall("a", Only(0), 6).value_or(""), is_known ? "a/old-count" : "");
      EXPECT_EQ(log.HasEndedEarly(Only(0), 0, 9), is_known);
      EXPECT_FALSE(log.HasEndedEarly(Only(0), 6, 9));
      EXPECT_FALSE(log.HasEndedEarly(Only(1), 0, 9));
      Log(log, {"Completed service synchronization"});
      EXPECT_EQ(log.IdOfStall("a", Only(0), 5).has_value(), is_known);
      EXPECT_EQ(log.IdOfStall("a", Only(0), 6), std::nullopt);
    }
  }
}

}  // namespace
}  // namespace cluster
}  // namespace cmapsim
