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
          fmt::format("{}`{}` cannot run with --real-time, because {}; expected a plan "
                      "without it, or no --real-time",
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
        Refuse(place, {{step.verb == Verb::kClock, "clock", "all nodes have the machine's date"},
                       {step.loses_unsynced, "unsynced", "a node has no disk"}});
    if (!checked) return checked;
  }
  return Refuse(source.file.empty() ? "" : source.file + ": ",
                {{!plan.sbd.empty(), "sbd", "a node has no watchdog device"},
                 {plan.watchdog != 0, "watchdog", "a node has no watchdog device"},
                 {!plan.disks.empty(), "disks", "a node has no disk"},
                 {plan.turns != 0, "turns", "Linux schedules the threads"}});
}

}  // namespace cluster
}  // namespace cmapsim
