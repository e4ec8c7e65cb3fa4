// The resource agent: a stand-in that only keeps a state, or a wrapper of the real agent. Both
// inject the plan's faults, and record each change.
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <optional>
#include <set>

#include "sim/cluster/init/agents/agents.h"
#include "sim/cluster/init/agents/hana.h"
#include "sim/cluster/init/cluster_state.h"
#include "sim/cluster/init/recorder.h"
#include "sim/cluster/plan/stand_in_rows.h"
#include "sim/core/process/files.h"
#include "sim/core/process/process.h"
#include "sim/core/text.h"
#include "sim/world/init/virtual_time.h"

namespace cmapsim {
inline namespace init {
namespace {

// Holds a file for each started instance, which contains one of the three states below.
constexpr char kStateDirectory[] = "/run/cmapsim-resources/";
constexpr std::string_view kRunning = "running";
constexpr std::string_view kPromotedState = "promoted";
constexpr std::string_view kFailed = "failed";

enum OcfStatus : uint8_t {
  kOcfSuccess = 0,
  kOcfError = 1,
  kOcfUnimplemented = 3,
  kOcfNotInstalled = 5,
  kOcfNotRunning = 7,
  kOcfPromoted = 8,
};

std::string Parameter(const std::string& name) {
  return OwnVariable(("OCF_RESKEY_" + name).c_str());
}

int NumberInVariable(const char* name, int otherwise) {
  return ParseNumber<int>(OwnVariable(name)).value_or(otherwise);
}

// The number of an instance: 0 for "db", 1 for "db:1" of a clone with `globally-unique`.
int InstanceIn(std::string_view name) {
  static_cast<void>(TakeTo(name, ":"));
  return ParseNumber<int>(name).value_or(0);
}

// The files of the resource's started instances on this node. They are sorted, because the order of
// a directory differs between machines.
std::set<std::string> StateFilesOf(const std::string& id) {
  std::error_code error;
  std::set<std::string> files;
  for (const auto& entry : std::filesystem::directory_iterator(kStateDirectory, error)) {
    const std::string file = entry.path().filename();
    if (ResourceOfInstance(file) == id && !file.ends_with('=')) files.insert(file);
  }
  return files;
}

class ResourceAgent {
 public:
  ResourceAgent(const ClusterPlan& plan, const PlannedResource& resource)
      : plan_(plan), resource_(resource) {}

  int Run(const std::string& action) {
    if (action == "monitor" && state_.empty() && !resource_.is_real) return kOcfNotRunning;
    const PartFault fault = AwaitFault(plan_, resource_.id, action);
    if (fault.fails || LacksStorageFor(action)) return kOcfError;
    if (action == "stop") RecordChange(ResourceChange::kStopping);
    if (action == "demote") RecordChange(ResourceChange::kDemoting);
    Sleep(fault.delay);
    state_ = FirstLineOf(file_);
    if (action == "monitor") return Monitor();
    const int status = resource_.is_real ? RunReal(action) : RunStandIn(action);
    if (status == kOcfSuccess) RecordSuccess(action);
    return status;
  }

 private:
  [[nodiscard]] bool LacksStorageFor(const std::string& action) const {
    return StatusOfNode(Backend().OwnNode()).lacks_storage &&
           (action == "start" || action == "monitor") && UsesStorage(resource_);
  }

  void RecordChange(ResourceChange change, int node = Backend().OwnNode()) const {
    const int promoted = NumberInVariable("OCF_RESKEY_CRM_meta_promoted_max", 0);
    Note(node, ev::Resource{change, InstanceIn(instance_),
                            NumberInVariable("OCF_RESKEY_CRM_meta_clone_max", 1), promoted,
                            resource_.id});
  }

  void EnterState(std::string_view state, ResourceChange change) {
    mkdir(kStateDirectory, ACCESSPERMS);
    std::ofstream(file_) << (state_ = state) << "\n";
    RecordChange(change);
  }

  void RecordSuccess(const std::string& action) {
    if (action == "migrate_from") {
      const int source = MachineNamed(OwnVariable("OCF_RESKEY_CRM_meta_migrate_source"));
      if (source >= 0) RecordChange(ResourceChange::kStopped, source);
    }
    if (action == "start" || action == "migrate_from")
      EnterState(kRunning, ResourceChange::kStarted);
    if (action == "promote") EnterState(kPromotedState, ResourceChange::kPromoted);
    if (action == "demote" && state_ == kPromotedState)
      EnterState(kRunning, ResourceChange::kDemoted);
    if (action != "stop") return;
    unlink(file_.c_str());
    RecordChange(ResourceChange::kStopped);
  }

  int Monitor() {
    auto hana = HanaReplication();
    if (hana && hana->Register()) SetScore(std::to_string(row_.unpromoted_score));
    if (hana && (state_ == kFailed ? hana->GiveUp() : !hana->can_run())) {
      SetScore(std::to_string(HanaInstance::kAsksForTakeover));
      if (state_ != kFailed) EnterState(kFailed, ResourceChange::kCrashed);
    }
    if (state_ == kFailed) return kOcfNotRunning;
    if (!resource_.is_real) {
      if (!SetAttribute(/*runs=*/true)) return kOcfError;
      return state_ == kPromotedState ? kOcfPromoted : kOcfSuccess;
    }
    const int status = RunReal("monitor");
    const bool runs = status == kOcfSuccess || status == kOcfPromoted;
    if (runs && state_.empty()) EnterState(kRunning, ResourceChange::kStarted);
    if (status == kOcfPromoted && state_ == kRunning)
      EnterState(kPromotedState, ResourceChange::kPromoted);
    if (status == kOcfNotRunning && !state_.empty()) EnterState(kFailed, ResourceChange::kCrashed);
    return status;
  }

  [[nodiscard]] int RunReal(const std::string& action) const {
    std::string_view agent = resource_.agent;
    if (TakeTo(agent, ":") == "lsb") {
      if (action != "start" && action != "stop" && action != "monitor") return kOcfUnimplemented;
      const std::string script =
          (agent.starts_with('/') ? "" : "/etc/init.d/") + std::string(agent);
      const int status = RunTool({script, action == "monitor" ? "status" : action});
      if (status == kNotFound) return kOcfNotInstalled;
      return status == 0                          ? kOcfSuccess
             : action == "monitor" && status <= 3 ? kOcfNotRunning
                                                  : kOcfError;
    }
    const std::string provider(TakeTo(agent, ":"));
    const std::string type(agent);
    setenv("OCF_RESOURCE_PROVIDER", provider.c_str(), 1);
    setenv("OCF_RESOURCE_TYPE", type.c_str(), 1);
    const int status = RunTool({"/usr/lib/ocf/resource.d/" + provider + "/" + type, action});
    return status == kNotFound ? kOcfNotInstalled : status;
  }

  [[nodiscard]] int RunStandIn(const std::string& action) const {
    if (action == "notify" || action == "validate-all") return kOcfSuccess;
    // Set the score of a new role before the delay, so that it reaches the CIB before the result.
    // Otherwise the scheduler judges each role by the previous role's score, and may flip for ever.
    const bool changes_role = action == "promote" || action == "demote";
    if (!changes_role) Sleep(kStandInTime);
    const int status = ChangeAttributes(action);
    if (changes_role) Sleep(kStandInTime);
    return status;
  }

  [[nodiscard]] int ChangeAttributes(const std::string& action) const {
    if (action == "promote" && state_ == kFailed) return kOcfNotRunning;
    const bool starts = action == "start";
    if ((starts || action == "stop") && !SetAttribute(starts)) return kOcfError;
    if (NumberInVariable("OCF_RESKEY_CRM_meta_promoted_max", 0) == 0) return kOcfSuccess;
    bool leads = action == "promote";
    if (auto hana = HanaReplication()) {
      if (starts && !hana->can_run()) return kOcfNotRunning;
      if (starts) hana->Start();
      if (action == "stop") hana->Stop();
      if (leads) hana->Promote();
      // Leave the score alone for a primary that stops, as in a restart, and for a former primary.
      if (hana->is_outdated() || (hana->is_primary() && action == "stop")) return kOcfSuccess;
      leads = hana->is_primary();
    }
    std::string score = std::to_string(leads ? row_.promoted_score : row_.unpromoted_score);
    for (const auto& [node, given] : resource_.scores) {
      if (node == MachineAt(Backend().OwnNode()).name.data()) score = given;
    }
    SetScore(action == "stop" ? "" : score);
    return kOcfSuccess;
  }

  // Sets the promotion score of this instance. An empty `score` deletes it.
  void SetScore(const std::string& score) const {
    static_cast<void>(RunTool({"crm_attribute", "--lifetime=reboot", "--name=master-" + instance_,
                               score.empty() ? "--delete" : "--update=" + score}));
  }

  [[nodiscard]] std::optional<HanaInstance> HanaReplication() const {
    if (row_.kind != StandInRow::kHana || resource_.is_real) return std::nullopt;
    const auto is_hana = [](const PlannedResource& one) {
      const StandInRow* const row = FindStandIn(one.agent);
      return row != nullptr && row->kind == StandInRow::kHana;
    };
    auto& all = TheCluster().replications;
    const auto before =
        static_cast<size_t>(std::count_if(plan_.resources.data(), &resource_, is_hana));
    return HanaInstance{all.at(before % all.size()), Backend().OwnNode(),
                        IsTrueInCib(Parameter("PREFER_SITE_TAKEOVER")),
                        IsTrueInCib(Parameter("AUTOMATED_REGISTER"))};
  }

  // Looks as often as ethmonitor does. Returns false if the interface stays down.
  [[nodiscard]] static bool AwaitInterface() {
    for (int left = NumberInVariable("OCF_RESKEY_repeat_count", 5);
         MachineAt(Backend().OwnNode()).down;) {
      if (--left <= 0) return false;
      Sleep(NumberInVariable("OCF_RESKEY_repeat_interval", 10) * kSecond);
    }
    return true;
  }

  // Updates the stand-in's node attribute. Returns false if a ping is below its `failure_score`.
  [[nodiscard]] bool SetAttribute(bool runs) const {
    const std::string name = row_.attribute == nullptr ? "" : row_.attribute(&Parameter, instance_);
    if (name.empty()) return true;
    const bool is_ping = row_.kind == StandInRow::kPing;
    int number = runs ? NumberInVariable("OCF_RESKEY_multiplier", 1) : 0;
    if (is_ping && runs) number *= CountHostsAnsweringPing(Parameter("host_list"));
    if (row_.kind == StandInRow::kInterface && runs && !AwaitInterface()) number = 0;
    const bool deletes = !runs && (is_ping || row_.kind == StandInRow::kInterface);
    const std::string value = deletes ? ""
                                      : OrElse(Parameter(runs ? "active_value" : "inactive_value"),
                                               std::to_string(number));
    const std::string last = file_ + "=";
    if (FirstLineOf(last) != value &&
        RunTool({"attrd_updater", "--name=" + name, deletes ? "--delete" : "--update-both=" + value,
                 "--delay=" + (is_ping ? OrElse(Parameter("dampen"), "5s") : "0")}) == 0) {
      mkdir(kStateDirectory, ACCESSPERMS);
      std::ofstream(last) << value << "\n";
    }
    return !is_ping || !runs || number >= NumberInVariable("OCF_RESKEY_failure_score", 0);
  }

  const ClusterPlan& plan_;
  const PlannedResource& resource_;
  const StandInRow& row_ = FindStandIn(resource_.agent) != nullptr ? *FindStandIn(resource_.agent)
                                                                   : kStandInRows.front();
  const std::string instance_ = OwnVariable("OCF_RESOURCE_INSTANCE");
  const std::string file_ = kStateDirectory + instance_;
  std::string state_ = FirstLineOf(file_);  // empty: it is stopped
};

}  // namespace

int RunResourceAgent(const ClusterPlan& plan, const std::string& action) {
  const std::string instance = OwnVariable("OCF_RESOURCE_INSTANCE");
  const PlannedResource added = {ResourceOfInstance(instance)};  // for ids not in the plan
  const PlannedResource* const known = plan.FindResource(added.id);
  return ResourceAgent(plan, known != nullptr ? *known : added).Run(action);
}

bool RunsResource(const Node& node, const std::string& id) {
  const OnNode here(node.index());
  return std::ranges::any_of(StateFilesOf(id), [](const std::string& file) {
    return FirstLineOf(kStateDirectory + file) != kFailed;
  });
}

void CrashResource(const Node& node, const std::string& id) {
  const OnNode here(node.index());
  for (const std::string& file : StateFilesOf(id)) {
    std::ofstream(kStateDirectory + file) << kFailed << "\n";
    Note(node.index(), ev::Resource{ResourceChange::kCrashed, InstanceIn(file), 0, 0, id});
  }
}

}  // namespace init
}  // namespace cmapsim
