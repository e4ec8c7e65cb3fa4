// The units of the fields of a cluster's plan: how a value is read, written and described.
//
//   units::Share().format(5000, plan) == "0.5%"
#pragma once

#include <functional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "conformance/cluster/plan_source.h"
#include "conformance/cluster/text/plan_fields.h"

namespace cmapsim {
inline namespace cluster {

inline constexpr int kMostPlannedRings = 8;

// A plan, as far as it has been read. The step that is being read is its last one.
struct PlanReading {
  std::string_view text;
  PlanSource& source;
  ClusterPlan plan = {};
  Nanos earliest = 0;  // no further step can come before this
};

[[nodiscard]] std::string FormatScalars(std::vector<std::string> texts);
// Formats the nodes as a list, even if there is only one.
[[nodiscard]] std::string FormatNodeList(const ClusterPlan& plan, NodeSet nodes);

namespace units {

template <typename Value>
struct Unit {
  std::string form;    // in the manual: "DURATION"
  std::string schema;  // JSON
  std::function<Value(const YamlNode&, PlanReading&)> read;
  std::function<std::string(const Value&, const ClusterPlan&)> format;

  // A member may be of a narrower type, or an enumeration.
  template <typename Member>
  void Read(const YamlNode& node, PlanReading& reading, Member& member) const {
    member = static_cast<Member>(read(node, reading));
  }
  [[nodiscard]] std::string Format(const auto& member, const ClusterPlan& plan) const {
    return format(static_cast<Value>(member), plan);
  }
};

inline constexpr std::string_view kBuilds[] = {"first", "other"};
inline constexpr std::string_view kKeptOrLost[] = {"kept", "lost"};
inline constexpr std::string_view kWaysToLeave[] = {"kill", "cpg_leave"};
inline constexpr std::string_view kCallsToLeave[] = {"cpg_leave", "cpg_finalize"};
enum class Among : uint8_t {
  kAll,
  kMembers,
  kTargets
};  // kTargets: the nodes that the step can act on
using TextCheck = void(const YamlNode&, const std::string&);
TextCheck CheckOwnPath;

Unit<int64_t> Number(const std::string& form, int least, int most);
Unit<int64_t> Choice(std::string_view what, std::span<const std::string_view> words);
Unit<int64_t> Ring();
Unit<int64_t> Share();  // in parts per million
Unit<int64_t> Rate();
Unit<Nanos> Duration();
Unit<Nanos> Instant();  // since the cluster formed
Unit<Nanos> Jump();
Unit<bool> Truth();
Unit<uint64_t> Seed();
Unit<NodeSet> Nodes(Among among);
Unit<std::string> Text(const std::string& form, std::string_view what);
Unit<std::string> Sections();
Unit<std::string> Calls();
Unit<std::string> Group();  // of CPG
Unit<std::string> Part();
Unit<std::string> Operation();
Unit<std::vector<std::string>> Texts(std::string_view what, TextCheck* check = nullptr);
Unit<std::vector<ClusterGlob>> Globs();

// Returns visit(unit, pointer to the member of ClusterStep).
auto VisitField(ClusterField field, const auto& visit) {
  switch (field) {
#define FIELD(type, name, usual, unit) \
  case ClusterField::name:             \
    return visit(unit, &ClusterStep::name);
#include "sim/cluster/plan/step_fields.inc"
  }
  __builtin_unreachable();
}

}  // namespace units
}  // namespace cluster
}  // namespace cmapsim
