// A stand-in is cmapsim's replacement for a real resource agent. The generic one only keeps the
// state of its resource. This table says what the stand-ins of certain agents do in addition;
// sim/cluster/init/agents implements that.
#pragma once

#include <algorithm>
#include <array>
#include <cstdint>
#include <functional>
#include <string>
#include <string_view>

#include "sim/cluster/plan/services.h"

namespace cmapsim {
inline namespace plan {

// How the stand-in of one real agent behaves.
struct StandInRow {
  enum Kind : uint8_t { kPlain, kPing, kInterface, kAttribute, kEnqueueServer, kHana };
  // Gives the value of a parameter of the resource. Empty: it has none.
  using Parameters = std::function<std::string(const std::string& name)>;

  std::string_view agent;  // the end of its name
  Kind kind;
  std::string_view parameters;  // that it reads, with spaces between them
  // The node attribute that it sets, or none.
  std::string (*attribute)(const Parameters& given, const std::string& id) = nullptr;
  int promoted_score = 10;
  int unpromoted_score = 5;
};

[[nodiscard]] inline std::string OrElse(const std::string& value, const std::string& usual) {
  return value.empty() ? usual : value;
}

// Each comment names the agent's source that the row follows.
inline constexpr auto kStandInRows = std::to_array<StandInRow>({
    // pacemaker 2.1, agents/ocf/Stateful.in. The generic stand-in assumes these scores too.
    {":pacemaker:Stateful", StandInRow::kPlain, ""},
    // pacemaker 2.1, agents/ocf/ping.in
    {":pacemaker:ping", StandInRow::kPing, "name host_list multiplier dampen failure_score",
     [](const StandInRow::Parameters& given, const std::string&) {
       return OrElse(given("name"), "pingd");
     }},
    // pacemaker 2.1, agents/ocf/attribute.in
    {":pacemaker:attribute", StandInRow::kAttribute, "name active_value inactive_value",
     [](const StandInRow::Parameters& given, const std::string& id) {
       return OrElse(given("name"), "opa-" + id);
     }},
    // resource-agents 4.12, heartbeat/ethmonitor
    {":heartbeat:ethmonitor", StandInRow::kInterface,
     "name multiplier interface repeat_count repeat_interval",
     [](const StandInRow::Parameters& given, const std::string&) {
       return OrElse(given("name"), "ethmonitor-" + given("interface"));
     }},
    // resource-agents 4.12, heartbeat/SAPInstance
    {":SAPInstance", StandInRow::kEnqueueServer, "IS_ERS InstanceName",
     [](const StandInRow::Parameters& given, const std::string&) {
       const std::string name = given("InstanceName");
       const bool sets = IsTrueInCib(given("IS_ERS")) && !name.empty();
       return sets ? "runs_ers_" + name.substr(0, name.find('_')) : "";
     }},
    // SAPHanaSR, ra/saphana-controller-lib, for two nodes whose replication is in sync
    {":SAPHana", StandInRow::kHana, "PREFER_SITE_TAKEOVER AUTOMATED_REGISTER", nullptr, 150, 100},
    {":SAPHanaController", StandInRow::kHana, "PREFER_SITE_TAKEOVER AUTOMATED_REGISTER", nullptr,
     150, 100},
});

// The row for an agent such as "ocf:pacemaker:ping". Null: the agent gets the generic stand-in.
[[nodiscard]] inline const StandInRow* FindStandIn(std::string_view agent) {
  const auto* const found = std::ranges::find_if(
      kStandInRows, [&](const StandInRow& row) { return agent.ends_with(row.agent); });
  return found == kStandInRows.end() ? nullptr : found;
}

// The types of the agents that are taken to write to the shared storage.
inline constexpr std::string_view kAgentsOfStorage[] = {
    "Filesystem", "LVM",    "LVM-activate", "ZFS",    "Lustre",
    "Raid1",      "mdraid", "vdo-vol",      "oraasm", "sfex"};

// Whether the resource needs the shared storage, and so fails on a node that is fenced from it.
[[nodiscard]] inline bool UsesStorage(const PlannedResource& resource) {
  return std::ranges::count(kAgentsOfStorage, StandInName(resource.agent)) != 0;
}

// Whether the resource is promoted by the generic stand-in's scores, which its agent may not have.
[[nodiscard]] inline bool HasAssumedScores(const PlannedResource& resource) {
  return resource.is_promotable && !resource.is_real && resource.scores.empty() &&
         FindStandIn(resource.agent) == nullptr;
}

}  // namespace plan
}  // namespace cmapsim
