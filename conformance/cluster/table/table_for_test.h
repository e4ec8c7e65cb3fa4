// The files of a cluster that a test makes up.
#pragma once

#include <string>

#include "conformance/cluster/pacemaker/cib_for_test.h"
#include "conformance/cluster/plan/plan_text.h"
#include "conformance/cluster/table/user_files.h"

namespace cmapsim {
inline namespace cluster {

inline std::string Board(const std::string& id, const std::string& pairs) {
  return Primitive(id, SetOf("instance", pairs), "class='stonith' type='fence_ipmilan'");
}
inline std::string Boards() {
  return Board("ipmi-a", Pair("pcmk_host_list", "a")) +
         Board("ipmi-b", Pair("pcmk_host_map", "B:7") + Pair("pcmk_delay_max", "5s"));
}
inline std::string Monitored(const std::string& id) {
  return Primitive(id, "<operations><op name='monitor' interval='10s'/></operations>");
}

// `fields`: of the plan, with its nodes. `quorum`: the lines of that section.
inline UserFiles FilesWith(const std::string& fields, const std::string& cib,
                           const std::string& quorum = "two_node: 1") {
  const auto plan = ParseClusterPlan(
      "cmapsim: 1\ncib: " + FileWith("cib.xml", cib) + "\n" + fields + "\n", "a.yaml", {});
  EXPECT_TRUE(plan) << plan.error();
  return ReadUserFiles(plan.value(), "quorum {\n" + quorum + "\n}\n").value();
}

// `events`: after time 0.
inline ClusterTrace TraceOf(const UserFiles& files, std::vector<ClusterEvent> before,
                            const std::vector<ClusterEvent>& events = {}) {
  ClusterTrace trace = {{}, std::move(before)};
  for (const PlannedNode& node : files.plan.nodes) trace.names.push_back(node.name);
  trace.events.emplace_back(TimeAndNode(), ev::Formed());
  trace.events.insert(trace.events.end(), events.begin(), events.end());
  return trace;
}
inline ClusterEvent At(int seconds, int node, auto fields) {
  return {{seconds * kSecond, node}, std::move(fields)};
}
inline ClusterEvent Runs(const std::string& id, int node, int most = 1, int most_promoted = 0) {
  return At(0, node, ev::Resource{ResourceChange::kStarted, 0, most, most_promoted, id});
}

}  // namespace cluster
}  // namespace cmapsim
