#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <bit>
#include <utility>

#include "conformance/cluster/generate/variations.h"
#include "sim/core/random.h"

namespace cmapsim {
inline namespace cluster {
namespace {

// {0} is the id of a node, and {1} the number of nodes.
constexpr std::array kHarmlessCalls = std::to_array<std::string_view>({
    "cpg_join app; cpg_dispatch 5s; cpg_mcast_joined 3000; cpg_leave app; cpg_dispatch 5s",
    "cpg_join app; cpg_mcast_joined 100; sleep 2s; cpg_membership_get app; cpg_finalize",
    "cpg_join app; cpg_iteration_initialize 3 app; sleep 1s",
    "cpg_join other; cpg_dispatch 5s; cpg_leave other",
    "votequorum_trackstart 3; votequorum_getinfo {0}; sleep 3s; votequorum_trackstop",
    "quorum_trackstart 3; quorum_getquorate; sleep 3s",
    "corosync_cfg_trackstart; corosync_cfg_node_status_get {0}; corosync_cfg_get_node_addrs {0}",
});
// These calls change the votes, so the model of votequorum judges nothing after them.
constexpr std::array kVotingCalls = std::to_array<std::string_view>(
    {"votequorum_setexpected {1}", "votequorum_setexpected {0}", "votequorum_setvotes {0} 2"});

class CallGenerator {
 public:
  CallGenerator(uint64_t seed, ClusterPlan& plan) : random_(seed), plan_(plan) {}

  void Generate(bool has_plain_quorum) {
    const bool calls = Chance(30);
    const bool votes = Chance(4);
    for (ClusterStep& step : std::exchange(plan_.steps, {})) {
      if (step.verb == Verb::kRejoin) step.by_cpg_leave = Chance(50);
      if (calls && std::popcount(step.nodes) == 1 && Chance(30)) EndByCall(step);
      plan_.steps.push_back(std::move(step));
      if (calls && Chance(25)) AddCalls(kHarmlessCalls[random_.Below(kHarmlessCalls.size())]);
      if (votes && Chance(25)) AddCalls(kVotingCalls[random_.Below(kVotingCalls.size())]);
    }
    if (has_plain_quorum && !votes && Chance(20)) AddDevice();
  }

 private:
  bool Chance(uint64_t percent) { return random_.Below(100) < percent; }
  int AnyNode() { return static_cast<int>(random_.Below(plan_.nodes.size())); }

  void AddCalls(std::string_view calls) {
    const int node = AnyNode();
    const int id = AnyNode() + 1;
    plan_.steps.push_back({.verb = Verb::kCall,
                           .nodes = Only(node),
                           .calls = fmt::format(fmt::runtime(calls), id, plan_.size())});
  }

  void EndByCall(ClusterStep& step) {
    if (step.verb == Verb::kStop) {
      step.calls = fmt::format("corosync_cfg_try_shutdown {}", random_.Below(3));
    } else if (step.verb == Verb::kKill) {
      step.calls = fmt::format("corosync_cfg_kill_node {}", std::countr_zero(step.nodes) + 1);
      step.nodes = Only(AnyNode());
    } else {
      return;
    }
    step.verb = Verb::kCall;
  }

  // A device with one vote suits only an even number of nodes. With an odd number it gets the
  // default, which is one vote less than there are nodes.
  void AddDevice() {
    plan_.corosync += fmt::format("quorum {{\n  device {{\n    model: cmapsim\n{}  }}\n}}\n",
                                  plan_.size() % 2 == 0 ? "    votes: 1\n" : "");
  }

  Random random_;
  ClusterPlan& plan_;
};

}  // namespace

void GenerateCalls(uint64_t seed, bool has_plain_quorum, ClusterPlan& plan) {
  CallGenerator(seed, plan).Generate(has_plain_quorum);
}

}  // namespace cluster
}  // namespace cmapsim
