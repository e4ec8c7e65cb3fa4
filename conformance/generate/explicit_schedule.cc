#include "conformance/generate/explicit_schedule.h"

#include "sim/plan/trace/line.h"

namespace cmapsim {
inline namespace generate {

Plan ExplicitSchedule(Plan plan, std::string_view trace) {
  plan.schedule = {};
  while (!trace.empty()) {
    const TraceLine line = TakeLine(trace);
    if (line.mark != '|' || line.Word(0) != "switch") continue;
    // Skip a task switch that follows a wait, because it happens without the schedule too.
    const int64_t at = NumberIn(line.rest, "at").value_or(-1);
    if (at < 1) continue;
    const auto to = static_cast<int32_t>(NumberIn(line.rest, "to").value_or(-1));
    plan.schedule.switches.push_back({at, to});
  }
  return plan;
}

}  // namespace generate
}  // namespace cmapsim
