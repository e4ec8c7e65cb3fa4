// Gives the judge of a cluster the call stacks of processes that crash, fail, spin or hang.
#pragma once

#include <map>
#include <string>
#include <utility>

#include "conformance/cluster/judge/cluster_judge.h"
#include "sim/world/stops/watcher.h"
#include "sim/world/world.h"

namespace cmapsim {
inline namespace cluster {

class StackReader : public WorldWatcher {
 public:
  // `follow` gives the judge the events so far. `debugger` gets all stops too, unless it is null.
  StackReader(ClusterJudge& judge, World::Follower follow, std::string daemon,
              WorldWatcher* debugger)
      : judge_(judge),
        follow_(std::move(follow)),
        daemon_(std::move(daemon)),
        debugger_(debugger) {}

  StopRequest Request() override;
  void OnStop(WorldStop& stop) override;
  bool GoesOn(const WorldMoment& moment) override;

 private:
  void ReadStack(const WorldStop& stop);
  void ReadFailure(const WorldStop& stop);

  ClusterJudge& judge_;
  const World::Follower follow_;
  const std::string daemon_;
  WorldWatcher* const debugger_;
  std::map<std::pair<int, FailedCommand>, Nanos> failed_at_;  // by node and command
  std::map<std::pair<int, std::string>, int> failures_;       // by node and program
};

}  // namespace cluster
}  // namespace cmapsim
