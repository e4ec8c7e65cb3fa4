#include "sim/cluster/trace/pacemaker_log.h"

#include <gtest/gtest.h>

#include <string>
#include <vector>

namespace cmapsim {
inline namespace trace {
namespace {

std::string Read(const std::string& line) {
  const std::vector<std::string> names = {"alpha", "beta"};
  const auto event = EventInLog(line, names);
  return event ? FormatEvent(*event).substr(5) : "";
}

TEST(PacemakerLog, FollowsTheController) {
  const auto idle =
      NewControllerState("pacemaker-controld[7]: notice: State transition S_A -> S_IDLE | x")
          .value();
  EXPECT_FALSE(idle.is_busy);
  EXPECT_EQ(idle.is_coordinator, true);
  EXPECT_FALSE(NewControllerState("app[7]: State transition S_A -> S_IDLE"));
}

TEST(PacemakerLog, KnowsWhoAsksForFencing) {
  const std::string client =
      "pacemaker-fenced[7]: notice: Client stonith_admin.222 wants to fence ";
  EXPECT_EQ(Read(client + "(reboot) beta using any device"), "request 1 222\n");
  EXPECT_EQ(Read(client + "(on) beta using any device"), "");
  EXPECT_EQ(Read("sbd[7]: notice: servant_md: Received command reset from alpha"), "pill\n");
  EXPECT_EQ(Read("sbd[7]: notice: servant_md: Received command test from alpha"), "");
}

TEST(PacemakerLog, KnowsWhoIsToBeFencedAndWhetherThatHasWorked) {
  EXPECT_EQ(Read("pacemaker-schedulerd[7]: warning: Cluster node beta will be fenced: it is gone"),
            "wanted 1 : it is gone\n");
  EXPECT_EQ(Read("pacemaker-schedulerd[7]: warning: Cluster node x will be fenced: it is gone"),
            "");
  const std::string peer = "pacemaker-controld[7]: notice: Peer alpha was ";
  EXPECT_EQ(Read(peer + "terminated (reboot) by beta on behalf of c@beta: OK "), "fenced 0 1\n");
  EXPECT_EQ(Read(peer + "not terminated (off) by the cluster on behalf of c@beta: No device | e=1"),
            "fenced 0 0 : No device\n");
}

TEST(PacemakerLog, KnowsHowLongTheFencerWaitsForAWatchdog) {
  for (const std::string time : {"70s", "1m10s", "70000ms"}) {
    EXPECT_EQ(
        Read("pacemaker-fenced[7]: notice: Waiting " + time + " for beta to self-fence (off)"),
        "awaits-watchdog 1 70000000000\n");
  }
}

TEST(PacemakerLog, TellsOnlyOperationsThatFail) {
  const auto result = [](const std::string& operation, const std::string& words) {
    return Read("pacemaker-controld[7]: notice: Result of " + operation +
                " operation for db on alpha: " + words + " ");
  };
  EXPECT_EQ(result("stop", "Timed Out after 20s"), "fails : stop db Timed Out after 20s\n");
  EXPECT_EQ(result("monitor", "not running"), "fails : monitor db not running\n");
  EXPECT_EQ(result("monitor", "promoted (failed)"), "fails : monitor db promoted (failed)\n");
  for (const char* const words : {"ok", "OK", "Cancelled", "promoted", "Promoted"})
    EXPECT_EQ(result("monitor", words), "") << words;
  EXPECT_EQ(result("probe", "not running"), "");
}

TEST(PacemakerLog, TellsOfAChildOnlyWhenItIsKilled) {
  const std::string line =
      "pacemakerd[7]: error: pacemaker-based[9] is unresponsive to ipc after 5 tries";
  EXPECT_EQ(Read(line), "");
  EXPECT_EQ(Read(line + " but we found the pid so have it killed"),
            "unresponsive : pacemaker-based\n");
}

}  // namespace
}  // namespace trace
}  // namespace cmapsim
