// A step of a cluster's plan, and the row that describes its kind (steps.inc).
#pragma once

#include <algorithm>
#include <array>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "sim/cluster/trace/terms.h"
#include "sim/core/time.h"

namespace cmapsim {
inline namespace plan {

// The kind of a step, such as kKill or kCut.
enum class Verb : uint8_t {
#define STEP(verb, ...) k##verb,
#include "sim/cluster/plan/steps.inc"
};

// Identifies a member of ClusterStep that a plan can set.
enum class ClusterField : uint8_t {
#define FIELD(type, name, ...) name,
#include "sim/cluster/plan/step_fields.inc"
};

// A key that a step can have in a plan's text, and the member of ClusterStep that it sets.
struct NamedField {
  std::string_view name;
  ClusterField field;
  bool is_needed = false;
};
// Each step can have these. It waits for all but the last, in this order.
inline constexpr NamedField kMomentFields[] = {{"after", ClusterField::after},
                                               {"when", ClusterField::when},
                                               {"at", ClusterField::at},
                                               {"nth", ClusterField::nth},
                                               {"settled", ClusterField::settled},
                                               {"wait", ClusterField::wait},
                                               {"optional", ClusterField::optional}};

// Describes one kind of step: what it acts on, its properties, its fields and its help text.
struct StepRow {
  // A part is a resource, a fence device or a disk.
  enum Target : uint8_t { kLinks, kInterface, kMachine, kDaemon, kNodelist, kPart };
  // What the judges ask for.
  enum Property : uint16_t {
    kJustifiesMembership = 1 << 0,
    kJustifiesFencing = 1 << 1,  // of its nodes, even if they reach a majority
    kIsFailure = kJustifiesMembership | kJustifiesFencing,
    kCutsLinks = 1 << 2,
    kRestoresLinks = 1 << 3,
    kLosesShare = 1 << 4,  // of the packets, which totem tolerates if it is small
    kEndsSilently = 1 << 5,
    kLeavesCleanly = 1 << 6,
    kStartsDaemon = 1 << 7,  // with its `sections`
    kReloadsSections = 1 << 8,
    kSuspends = 1 << 9,  // for its `duration`
    kNeedsTalk = 1 << 10,
    kIsCommand = 1 << 11,  // only its recorded effects count
    kListsNodes = 1 << 12,
    kKillsDaemon = 1 << 13,
    kChangesGroup = 1 << 14,
  };

  Verb verb;
  Target target;
  int properties;
  std::vector<NamedField> fields;  // the first has the name of the step
  std::string_view help;

  [[nodiscard]] std::string_view name() const { return fields.front().name; }
  [[nodiscard]] bool changes_network() const { return target == kLinks || target == kInterface; }
};
// The rows of all kinds of steps, in the order of Verb.
[[nodiscard]] const std::vector<StepRow>& StepRows();
// The row of the step that plans write with this name, such as "kill". Null: there is none.
[[nodiscard]] const StepRow* FindStepRow(std::string_view name);

// One action of a plan, such as a fault, a repair or a command, with the moment for which it waits.
struct ClusterStep {
  Verb verb = Verb::kHeal;
#define FIELD(type, name, usual, unit) type name{usual};
#include "sim/cluster/plan/step_fields.inc"
  std::vector<NodeSet> parts = {};  // of a cut into several; `nodes` has all of them
  bool one_way = false;             // from `others` to `nodes`

  [[nodiscard]] const StepRow& row() const { return StepRows()[static_cast<size_t>(verb)]; }
  [[nodiscard]] bool has(StepRow::Property property) const {
    return (row().properties & property) != 0;
  }
  [[nodiscard]] bool changes_links() const { return row().target == StepRow::kLinks; }
  // For a step that changes links: whether it is about this one.
  [[nodiscard]] bool Concerns(int from, int to) const {
    if (!parts.empty()) {
      const auto has_both = [&](NodeSet part) { return Has(part, from) && Has(part, to); };
      return !has_both(~nodes) && std::ranges::none_of(parts, has_both);
    }
    if (nodes == 0) return true;
    const NodeSet ends = others != 0 ? others : ~nodes;
    return (Has(ends, from) && Has(nodes, to)) || (!one_way && Has(nodes, from) && Has(ends, to));
  }
  // A cut from all others, which ends earlier cuts.
  [[nodiscard]] bool is_partition() const { return has(StepRow::kCutsLinks) && others == 0; }
  [[nodiscard]] bool is_about_part() const { return row().target == StepRow::kPart; }
  [[nodiscard]] bool changes_nodelist() const { return row().target == StepRow::kNodelist; }
  [[nodiscard]] bool reloads() const {
    return has(StepRow::kReloadsSections) || changes_nodelist();
  }
  // The nodes that the nodelist lacks after this step.
  [[nodiscard]] NodeSet Unlisted(NodeSet before) const {
    if (!changes_nodelist()) return before;
    return has(StepRow::kListsNodes) ? before & ~nodes : before | nodes;
  }
  // A step that comes at the same moment, and has nothing else of this one.
  [[nodiscard]] ClusterStep Moment() const {
    return {.after = after, .when = when, .at = at, .nth = nth, .settled = settled, .wait = wait};
  }
  [[nodiscard]] bool is_on(int node) const { return nodes == 0 || Has(nodes, node); }
  bool operator==(const ClusterStep&) const = default;
};

}  // namespace plan
}  // namespace cmapsim
