// What a DC answers at the end of a run, as XML: the actions that crm_simulate proposes with
// quorum, the bans and failures that crm_mon lists, and the present configuration.
//
//   SchedulerAnswer(output).WhyStopped("vip", false) == "it is banned on alpha (not-alpha)"
#pragma once

#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "conformance/cluster/pacemaker/xml.h"
#include "sim/core/time.h"

namespace cmapsim {
inline namespace cluster {

// Parses that XML, and tells where resources run, where they could run, and why they are stopped.
class SchedulerAnswer {
 public:
  SchedulerAnswer() = default;
  explicit SchedulerAnswer(const std::string& output);

  // Whether crm_simulate has answered.
  [[nodiscard]] bool exists() const { return !online_.empty(); }
  // Whether crm_mon and cibadmin have answered, too.
  [[nodiscard]] bool is_whole() const {
    return exists() && status_.Child("nodes") != nullptr && !configuration_.children.empty();
  }
  // Whether the scheduler proposes to start, move, recover or promote the resource.
  [[nodiscard]] bool Starts(const std::string& id) const { return starts_.contains(id); }
  [[nodiscard]] bool Fences(const std::string& node) const { return fences_.contains(node); }
  // The nodes on which a primitive, a group or a clone runs.
  [[nodiscard]] std::set<std::string> NodesOf(const std::string& id, bool promoted = false) const;
  // Whether the resource has failed, by default in any operation. Nothing: no answer of crm_mon.
  [[nodiscard]] std::optional<bool> HasFailed(const std::string& id,
                                              const std::string& operation = {}) const;
  // Whether the CIB keeps the primitive from the node, even after a cleanup.
  [[nodiscard]] bool Excludes(const std::string& id, const std::string& node) const;
  // The nodes from which no setting, fail count or mandatory colocation keeps a primitive, a group
  // or a clone. Resource sets and utilization may leave fewer.
  [[nodiscard]] std::set<std::string> PossibleNodes(const std::string& id, bool promoted) const;
  // Whether the CIB has the primitive, and its meta attributes let it start.
  [[nodiscard]] bool IsEnabled(const std::string& id) const;
  [[nodiscard]] bool IgnoresQuorum() const {
    return !IdOfProperty("no-quorum-policy", "ignore").empty();
  }
  [[nodiscard]] bool NeedsFencing() const {
    return !IdOfProperty("stonith-enabled", "true").empty();
  }
  // Whether fencing is enabled without a device or sbd, so that nothing starts that needs it.
  [[nodiscard]] bool LacksFenceDevice() const;
  // The property that keeps all resources as they are, or stopped. Empty: there is none.
  [[nodiscard]] std::string WhyAllStopped() const;
  // The setting that makes the primitive, or its group or clone, unmanaged. Empty: there is none.
  [[nodiscard]] std::string WhyUnmanaged(const std::string& id) const;
  // Why the primitive is stopped, with the ids of the constraints and settings. With `promoted`:
  // why it runs but is not promoted. Resource sets, utilization and finite scores are not analysed.
  [[nodiscard]] std::string WhyStopped(const std::string& id, bool promoted) const;
  // What a failure of the primitive on the node does until a cleanup. A failure-timeout that
  // depends on a rule is not taken into account.
  struct Lasting {
    std::string why = {};  // empty: nothing lasts
    bool is_ban = false;   // the only effect is a ban from the node
    bool operator==(const Lasting&) const = default;
  };
  [[nodiscard]] Lasting WhyCleanupIsNeeded(const std::string& id, const std::string& node) const;

 private:
  using Path = std::vector<const XmlElement*>;  // from a primitive to its outermost clone or group
  using StopReason = std::pair<std::string, std::string>;  // a sentence, and the id behind it

  std::set<std::string> ReadPlaces(const XmlElement& resource, bool promoted);
  [[nodiscard]] std::string IdOfProperty(const std::string& name, const std::string& value) const;
  // The id of symmetric-cluster=false, if that is set and no location allows the node.
  [[nodiscard]] std::string LacksLocation(const Path& path, const std::string& node) const;
  [[nodiscard]] Path MetaAttributesOf(Path path) const;  // the nvpairs that apply
  // The setting by which failures ban the primitive from the node. Empty: they do not.
  [[nodiscard]] std::string ReachedThreshold(const Path& path, const std::string& node) const;
  [[nodiscard]] std::string OnFailPolicyOf(const Path& path, const std::string& operation,
                                           Nanos interval) const;
  [[nodiscard]] StopReason ReasonInAttributes(const Path& path, bool promoted) const;
  [[nodiscard]] StopReason ClusterWideStopReason(const Path& path, bool promoted) const;
  [[nodiscard]] StopReason ReasonInSettings(const Path& path, const std::string& node,
                                            bool promoted) const;
  [[nodiscard]] StopReason ReasonOnNode(const Path& path, const std::string& node,
                                        bool promoted) const;
  [[nodiscard]] StopReason ReasonInOtherResources(const Path& path, const std::string& node,
                                                  bool promoted) const;

  XmlElement status_;
  XmlElement configuration_;
  XmlElement constraints_;
  std::map<std::string, XmlElement> online_;  // the online nodes, by name
  std::set<std::string> starts_;
  std::set<std::string> fences_;
  std::map<std::pair<std::string, bool>, std::set<std::string>> places_;  // the results of NodesOf
};

}  // namespace cluster
}  // namespace cmapsim
