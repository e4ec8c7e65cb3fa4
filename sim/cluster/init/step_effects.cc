#include "sim/cluster/init/step_effects.h"

#include <algorithm>
#include <map>
#include <set>
#include <span>

#include "sim/cluster/init/cluster_state.h"
#include "sim/cluster/init/links.h"
#include "sim/cluster/init/recorder.h"
#include "sim/cluster/plan/part_faults.h"

namespace cmapsim {
inline namespace init {
namespace {

void RecordNoEffect(int step, const std::string& why, bool is_partial = false) {
  Note(kNoNode, ev::NoEffect{step, is_partial, why});
}

bool NamesDisk(const ClusterPlan& plan, const ClusterStep& step) {
  return std::ranges::count(plan.disks, step.part) != 0;
}

}  // namespace

std::string StepEffects::NamesOf(NodeSet nodes) const {
  std::string names;
  for (const int node : NodesIn(nodes))
    names.append(names.empty() ? "" : " ").append(MachineAt(node).name.data());
  return names;
}

void StepEffects::Examine(const ClusterStep& step, int number) {
  Advance();
  const NodeSet nodes = step.nodes != 0 ? step.nodes : plan_.members();
  if (step.row().changes_network()) {
    if (const char* const why = WhyLinksWouldNotChange(plan_, step)) RecordNoEffect(number, why);
    return;
  }
  if (step.is_about_part()) return ExaminePart(step, number, nodes);
  if (step.has(StepRow::kSuspends) && step.duration == 0)
    return RecordNoEffect(number, "its duration (`for`) is 0");
  if (step.verb == Verb::kClock && step.jump == 0)
    return RecordNoEffect(number, "its clock offset (`by`) is 0");
  if (step.verb == Verb::kFreeze || step.verb == Verb::kClock || step.verb == Verb::kReload) {
    const bool reloads = step.verb == Verb::kReload;
    const std::string why = reloads ? "corosync is not running on " : "the power is off on ";
    const Dormant dormant = {{number, false, why + NamesOf(nodes)},
                             nodes,
                             step.verb == Verb::kFreeze ? WorldTime() + step.duration : kNever,
                             reloads};
    if (!HasWoken(dormant)) return dormant_.push_back(dormant);
  }
  ExamineNodes(step, number, nodes);
}

void StepEffects::ExamineNodes(const ClusterStep& step, int number, NodeSet nodes) {
  std::map<std::string_view, NodeSet> by_reason;
  NodeSet idle = 0;
  for (int i = 0; i < plan_.size(); ++i) {
    const std::string_view reason = Has(nodes, i) ? At(i).WhyNoEffect(step) : "";
    if (reason.empty()) continue;
    by_reason[reason] |= Only(i);
    idle |= Only(i);
  }
  if (step.has(StepRow::kStartsDaemon) && (!step.sections.empty() || step.build >= 0))
    return ExamineSettings(number, nodes);
  // Do not report a partial effect for `all` or for a list of nodes to start: both mean only the
  // nodes to which the step applies.
  const bool selects = (plan_.members() & ~nodes) == 0 || step.has(StepRow::kStartsDaemon);
  if (idle == 0 || (idle != nodes && selects)) return;
  std::string why;
  for (const auto& [reason, some] : by_reason)
    why.append(why.empty() ? "" : ", and ").append(reason).append(" on ").append(NamesOf(some));
  RecordNoEffect(number, why, /*is_partial=*/idle != nodes);
}

// For a `start` with `corosync` or `build`.
void StepEffects::ExamineSettings(int number, NodeSet nodes) const {
  const NodeSet running = nodes & plan_.Where([this](int i) { return At(i).runs_on(); });
  if (running != 0) {
    const auto starts_something = [&](int i) {
      return Has(nodes, i) && At(i).WhyNoEffect({.verb = Verb::kStart}).empty();
    };
    RecordNoEffect(
        number,
        "corosync is already running on " + NamesOf(running) +
            ", so its settings and build do not change; add a `stop` step first, or use `reload`",
        /*is_partial=*/plan_.Where(starts_something) != 0);
  } else if ((nodes & plan_.members()) == 0) {
    RecordNoEffect(number,
                   "machines in `hosts` do not run corosync, so there is nothing to configure",
                   /*is_partial=*/true);
  }
}

bool StepEffects::EndsFault(const ClusterStep& step, int number, NodeSet nodes) const {
  const auto before = static_cast<size_t>(number);
  std::set<std::string_view> operations = {step.operation};
  for (const ClusterStep& earlier : std::span(plan_.steps).first(before)) {
    if (step.operation.empty()) operations.insert(earlier.operation);
  }
  std::vector<std::string> parts = plan_.disks;
  for (const PlannedResource& resource : plan_.resources) parts.push_back(resource.id);
  std::erase_if(parts, [&](const std::string& part) { return !NamesPart(plan_, step, part); });
  const auto has_fault = [&](int node) {
    return std::ranges::any_of(parts, [&](const std::string& part) {
      return std::ranges::any_of(operations, [&](std::string_view operation) {
        return FaultAfter(plan_, before, part, operation, node) != PartFault();
      });
    });
  };
  return (nodes & plan_.Where(has_fault)) != 0;
}

void StepEffects::ExaminePart(const ClusterStep& step, int number, NodeSet nodes) {
  if (step.verb == Verb::kRepair || (step.verb == Verb::kSlow && step.duration == 0)) {
    if (!EndsFault(step, number, nodes))
      RecordNoEffect(number, step.part + " has no such fault on " + NamesOf(nodes));
    return;
  }
  bool crashes = false;
  for (const PlannedResource& resource : plan_.resources) {
    if (!CrashesResource(plan_, step, resource.id)) continue;
    crashes = true;
    if (plan_.Where([&](int i) { return Has(nodes, i) && At(i).Runs(resource); }) != 0) return;
  }
  if (crashes) return RecordNoEffect(number, step.part + " is not running on " + NamesOf(nodes));
  faults_.push_back(number);
}

bool StepEffects::HasWoken(const Dormant& dormant) const {
  const auto is_awake = [&](int i) {
    return dormant.needs_daemon ? At(i).runs() : !At(i).is_off();
  };
  return WorldTime() < dormant.until && (dormant.nodes & plan_.Where(is_awake)) != 0;
}

void StepEffects::Advance() {
  std::erase_if(dormant_, [this](const Dormant& dormant) { return HasWoken(dormant); });
}

void StepEffects::Finish() {
  Advance();
  for (const Dormant& dormant : dormant_) Note(kNoNode, dormant.otherwise);
  for (const int number : faults_) {
    const auto index = static_cast<size_t>(number);
    const ClusterStep& step = plan_.steps[index];
    if (NamesDisk(plan_, step)) {
      // The kernel does not count injected disk faults, so check only that the disk may be used.
      if (plan_.sbd.empty() && !plan_.has_commands())
        RecordNoEffect(number, "neither sbd nor a command uses " + step.part);
    } else if (index < TheCluster().was_injected.size() && !TheCluster().was_injected[index]) {
      RecordNoEffect(
          number,
          "no " + (step.operation.empty() ? "operation" : "`" + step.operation + "` operation") +
              " of " + step.part + " ran" + (step.nodes == 0 ? "" : " on " + NamesOf(step.nodes)) +
              " while the fault was active");
    }
  }
}

}  // namespace init
}  // namespace cmapsim
