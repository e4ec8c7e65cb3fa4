// A *unit* is the type of a field's value in a cluster's plan: how the value is parsed from YAML,
// formatted and documented. Each function that returns a Unit makes the one for such values.
//
//   units::Share().format(5000, plan) == "0.5%"
#pragma once

#include <functional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "conformance/cluster/plan/plan_fields.h"
#include "conformance/cluster/plan/plan_source.h"

namespace cmapsim {
inline namespace cluster {

inline constexpr int kMostPlannedRings = 8;

// The parser's state: the plan as far as it has been read. Its last step is the one being read.
struct PlanReading {
  std::string_view text;
  PlanSource& source;
  ClusterPlan plan = {};
  Nanos earliest = 0;  // no further step can come before this
};

// Formats the texts as a YAML list on one line: "[a, b]".
[[nodiscard]] std::string FormatScalars(std::vector<std::string> texts);
// Formats the nodes as a list, even if there is only one.
[[nodiscard]] std::string FormatNodeList(const ClusterPlan& plan, NodeSet nodes);

namespace units {

// The parser, the formatter and the documentation of one type of value.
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
// Which machines a field may name: all, those with a corosync, or those that its step can act on.
enum class Among : uint8_t { kAll, kMembers, kTargets };
// A function that throws a Mistake at the YAML node if the text is not valid.
using TextCheck = void(const YamlNode&, const std::string&);
// Accepts only a path below /run, which the nodes do not share.
TextCheck CheckOwnPath;

Unit<int64_t> Number(const std::string& form, int least, int most);
// One of `words`, as its index. `what` names the value in error messages, here and below.
Unit<int64_t> Choice(std::string_view what, std::span<const std::string_view> words);
// The number of one of the cluster's redundant links.
Unit<int64_t> Ring();
Unit<int64_t> Share();  // in parts per million
// A bandwidth such as "10Mbit", in bits a second.
Unit<int64_t> Rate();
Unit<Nanos> Duration();
Unit<Nanos> Instant();  // since the cluster formed
// A duration with an optional sign, by which a clock is set forward or back.
Unit<Nanos> Jump();
Unit<bool> Truth();
Unit<uint64_t> Seed();
Unit<NodeSet> Nodes(Among among);
Unit<std::string> Text(const std::string& form, std::string_view what);
// Sections of corosync.conf.
Unit<std::string> Sections();
// The library calls of a step `call`.
Unit<std::string> Calls();
Unit<std::string> Group();  // of CPG
// The name of a resource, a fence device or a disk.
Unit<std::string> Part();
// An operation of the step's resource or fence device, such as "monitor".
Unit<std::string> Operation();
Unit<std::vector<std::string>> Texts(std::string_view what, TextCheck* check = nullptr);
// Texts such as "corosync 3.1.7", as their versions.
Unit<std::vector<std::string>> Releases();
// Patterns of the ids of findings, or of the rows of the failure table.
Unit<std::vector<ClusterGlob>> Globs();

// Calls visit(the field's unit, the pointer to its member of ClusterStep), and returns the result.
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
