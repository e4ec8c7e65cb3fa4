#include "conformance/cluster/pacemaker/pacemaker_story.h"

#include <fmt/format.h>

#include <algorithm>
#include <bit>

#include "sim/core/lists.h"

namespace cmapsim {
inline namespace cluster {
namespace {

std::string FenceSentence(const std::string& node, const std::string& target,
                          const ev::Fence& fence) {
  using enum FenceEffect;
  constexpr std::pair<FenceEffect, std::string_view> kSentences[] = {
      {kReboot, "{} fences {}: reboot"}, {kOff, "{} fences {}: off"},
      {kOn, "{} switches {} on"},        {kStorageOff, "{} fences {} from the storage"},
      {kStorageOn, "{} unfences {}"},    {kNothing, "{} detects that {} is writing a crash dump"}};
  const std::string device = fence.device.empty() ? "" : ", with " + fence.device;
  for (const auto& [effect, sentence] : kSentences) {
    if (effect == fence.effect) return fmt::format(fmt::runtime(sentence), node, target) + device;
  }
  return fmt::format("{} fails to fence {}: {}", node, target, fence.device);
}

std::string_view VerbOfChange(ResourceChange change) {
  using enum ResourceChange;
  constexpr std::pair<ResourceChange, std::string_view> kVerbs[] = {{kStarted, "starts"},
                                                                    {kStopped, "stops"},
                                                                    {kCrashed, "fails"},
                                                                    {kPromoted, "is promoted"},
                                                                    {kDemoted, "is demoted"}};
  const auto* const found = std::ranges::find(kVerbs, change, [](auto& one) { return one.first; });
  return found == std::end(kVerbs) ? "" : found->second;
}

}  // namespace

std::string CauseOfPowerOff(const ClusterTrace& trace, const ev::Power& power) {
  switch (power.cause) {
    case PowerCause::kFenced:
      return "fenced by " + trace.NameOf(power.by);
    case PowerCause::kWatchdog:
      return "reset by its watchdog";
    case PowerCause::kRestart:
      return "reset locally by " + power.program;
    case PowerCause::kPowerOff:
      return "powered off locally by " + power.program;
    case PowerCause::kCrash:
      return "brought down by a kernel crash that " + power.program + " triggered";
    default:
      return "reset by the plan";
  }
}

std::string PacemakerStory::EndWantedFencings(const ClusterTrace& trace, NodeSet nodes,
                                              const std::string& why) {
  std::string text;
  for (auto& [ends, is_open] : wanted_fencings_) {
    if (!Has(nodes, ends.first) || !std::exchange(is_open, false)) continue;
    AddListed(text, trace.NameOf(ends.first) + " does not fence " + trace.NameOf(ends.second));
  }
  return text.empty() ? text : text + ": " + why;
}

std::string PacemakerStory::TakeEvent(const ClusterTrace& trace, const ClusterEvent& event) {
  const bool changes = states_.TakeEvent(event);
  if (const auto* const end = event.If<ev::Rest>()) {
    NodeSet targets = 0;
    for (const auto& [ends, is_open] : wanted_fencings_) targets |= is_open ? Only(ends.second) : 0;
    const std::string dropped = "pacemaker has dropped the request, and " + trace.NamesOf(targets) +
                                (std::has_single_bit(targets) ? " is" : " are") + " in the cluster";
    const bool are_back = std::ranges::all_of(wanted_fencings_, [&](const auto& fencing) {
      const auto [node, target] = fencing.first;
      return !fencing.second || Has(states_.cluster()[node].last_quorum.members, target);
    });
    return EndWantedFencings(trace, ~NodeSet{0},
                             are_back && end->rest == Rest::kAtRest
                                 ? dropped
                                 : "the run ended first, and pacemaker logged no reason");
  }
  if (event.node == kNoNode) return {};
  const std::string node = trace.NameOf(event.node);
  switch (event.kind) {
    case EventKind::kPower:
      return node + " is off: " + CauseOfPowerOff(trace, event.As<ev::Power>());
    case EventKind::kKill:
      return EndWantedFencings(trace, Only(event.node), node + " lost power first");
    case EventKind::kUnresponsive:
      return node + " kills " + event.As<ev::Unresponsive>().program + ", which is not responding";
    case EventKind::kBoot:
      return node + " boots";
    case EventKind::kStart:
      std::erase_if(wanted_fencings_, [](const auto& fencing) { return !fencing.second; });
      return {};
    case EventKind::kFence: {
      const auto& fence = event.As<ev::Fence>();
      for (auto& [ends, is_open] : wanted_fencings_)
        is_open = is_open && ends.second != fence.target;
      return FenceSentence(node, trace.NameOf(fence.target), fence);
    }
    case EventKind::kResource: {
      const auto& told = event.As<ev::Resource>();
      const std::string_view verb = VerbOfChange(told.change);
      return changes && !verb.empty() ? fmt::format("{} {} on {}", told.id, verb, node) : "";
    }
    case EventKind::kCoordinator:
      coordinators_ &= ~Only(event.node);
      if (!event.As<ev::Coordinator>().is_it) return {};
      coordinators_ |= Only(event.node);
      return node + " is the DC";
    case EventKind::kFenceWanted: {
      const auto& wanted = event.As<ev::FenceWanted>();
      if (!wanted_fencings_.try_emplace({event.node, wanted.target}, true).second) return {};
      return fmt::format("{} wants to fence {}: {}", node, trace.NameOf(wanted.target), wanted.why);
    }
    case EventKind::kFenceDeclined:
      return EndWantedFencings(trace, Only(event.node), event.As<ev::FenceDeclined>().why);
    case EventKind::kFenceResult: {
      const auto& [target, succeeds, why] = event.As<ev::FenceResult>();
      const auto fencing = wanted_fencings_.find({event.node, target});
      const bool was_open =
          fencing != wanted_fencings_.end() && std::exchange(fencing->second, false);
      if (!was_open && !Has(coordinators_, event.node)) return {};
      if (succeeds) return fmt::format("{} considers {} fenced", node, trace.NameOf(target));
      return fmt::format("{} could not fence {}: {}", node, trace.NameOf(target), why);
    }
    case EventKind::kOperationFails: {
      const auto& [operation, instance, result, id] = event.As<ev::OperationFails>();
      return fmt::format("the {} operation of {} on {} fails: {}", operation, instance, node,
                         result);
    }
    default:
      return {};
  }
}

}  // namespace cluster
}  // namespace cmapsim
