#include "conformance/cluster/run/real_time/refusals.h"

#include <fmt/format.h>

#include <string>
#include <string_view>

namespace cmapsim {
inline namespace cluster {
namespace {

struct SimulatedPart {
  bool is_used;
  std::string_view name;
  std::string_view why;
};

ErrorOr<void> Refuse(const std::string& place, std::initializer_list<SimulatedPart> parts) {
  for (const auto& [is_used, name, why] : parts) {
    if (is_used) {
      return Error(
          fmt::format("{}`{}` cannot be used with --real-time, because {}; remove it from the "
                      "plan, or run without --real-time",
                      place, name, why));
    }
  }
  return {};
}

}  // namespace

ErrorOr<void> CheckRealTime(const ClusterPlan& plan, const PlanSource& source) {
  for (size_t i = 0; i < plan.steps.size(); ++i) {
    const ClusterStep& step = plan.steps[i];
    const std::string place = i < source.steps.size() ? source.Place(source.steps[i]) : "";
    auto checked =
        Refuse(place, {{step.verb == Verb::kClock, "clock", "all nodes share this machine's clock"},
                       {step.loses_unsynced, "unsynced", "the nodes have no disks"}});
    if (!checked) return checked;
  }
  return Refuse(
      source.file.empty() ? "" : source.file + ": ",
      {{!plan.sbd.empty(), "sbd", "the nodes have no watchdog device"},
       {plan.watchdog != 0, "watchdog", "the nodes have no watchdog device"},
       {!plan.disks.empty(), "disks", "the nodes have no disks"},
       {plan.turns != 0, "turns", "cmapsim does not control thread scheduling in real time"}});
}

}  // namespace cluster
}  // namespace cmapsim
