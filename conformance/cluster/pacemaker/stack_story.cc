#include "conformance/cluster/pacemaker/stack_story.h"

#include <fmt/format.h>

#include "sim/core/text.h"

namespace cmapsim {
inline namespace cluster {
namespace {

std::string FenceSentence(const std::string& node, const std::string& target,
                          const ClusterEvent& event) {
  const std::string device = event.text.empty() ? "" : ", with " + event.text;
  switch (static_cast<FenceEffect>(event.number(1))) {
    case FenceEffect::kReboot:
      return fmt::format("{} fences {}: reboot{}", node, target, device);
    case FenceEffect::kOff:
      return fmt::format("{} fences {}: off{}", node, target, device);
    case FenceEffect::kOn:
      return fmt::format("{} switches {} on{}", node, target, device);
    case FenceEffect::kStorageOff:
      return fmt::format("{} fences {}: from the storage{}", node, target, device);
    case FenceEffect::kStorageOn:
      return fmt::format("{} unfences {}{}", node, target, device);
    case FenceEffect::kNothing:
      return fmt::format("{} hears that {} writes a dump{}", node, target, device);
    default:
      return fmt::format("{} fails to fence {}: {}", node, target, event.text);
  }
}

std::string_view VerbOfChange(ResourceChange change) {
  switch (change) {
    case ResourceChange::kStarted:
      return "starts";
    case ResourceChange::kPromoted:
      return "is promoted";
    case ResourceChange::kDemoted:
      return "is demoted";
    case ResourceChange::kStopped:
      return "stops";
    case ResourceChange::kCrashed:
      return "fails";
    default:
      return {};
  }
}

}  // namespace

std::string CauseOfPowerOff(const ClusterTrace& trace, const ClusterEvent& event) {
  switch (static_cast<PowerCause>(event.number(0))) {
    case PowerCause::kFenced:
      return "fenced by " + trace.NameOf(static_cast<int>(event.number(1)));
    case PowerCause::kWatchdog:
      return "reset by its watchdog";
    case PowerCause::kRestart:
      return "reset by its own " + event.text;
    case PowerCause::kPowerOff:
      return "switched off by its own " + event.text;
    case PowerCause::kCrash:
      return "crashed by its own " + event.text;
    default:
      return "reset by the plan";
  }
}

std::string StackStory::Take(const ClusterTrace& trace, const ClusterEvent& event) {
  const bool changes = states_.Take(event);
  if (event.kind < EventKind::kPower || event.node == kNoNode) return {};
  const std::string node = trace.NameOf(event.node);
  const std::string target = trace.NameOf(static_cast<int>(event.number(0)));
  switch (event.kind) {
    case EventKind::kPower:
      return node + " is off: " + CauseOfPowerOff(trace, event);
    case EventKind::kBoot:
      wishes_.clear();
      return node + " boots";
    case EventKind::kFence:
      return FenceSentence(node, target, event);
    case EventKind::kResource: {
      const std::string_view verb = VerbOfChange(static_cast<ResourceChange>(event.number(0)));
      return changes && !verb.empty() ? fmt::format("{} {} on {}", event.text, verb, node) : "";
    }
    case EventKind::kCoordinator:
      coordinators_ = event.number(0) != 0 ? coordinators_ | Only(event.node)
                                           : coordinators_ & ~Only(event.node);
      return event.number(0) != 0 ? node + " is the DC" : "";
    case EventKind::kFenceWanted: {
      const std::string wish = fmt::format("{} wants to fence {}", node, target);
      return wishes_.insert(wish).second ? wish + ": " + event.text : "";
    }
    case EventKind::kFenceResult:
      if (!Has(coordinators_, event.node)) return {};
      if (event.number(1) != 0) return fmt::format("{} considers {} fenced", node, target);
      return fmt::format("{} could not fence {}: {}", node, target, event.text);
    case EventKind::kOperationFails: {
      std::string_view result = event.text;
      const std::string_view operation = TakeTo(result, " ");
      const std::string_view resource = TakeTo(result, " ");
      return fmt::format("the {} of {} on {} gives: {}", operation, resource, node, result);
    }
    default:
      return {};
  }
}

}  // namespace cluster
}  // namespace cmapsim
